//! Explains a finding in a Swarm stack that seems to contradict the `.env` beside it.

use crate::base::prelude::*;
use kraftlint_model::compose::launch::StackDeploy;

/// Points to the `docker stack deploy` from each finding whose value uses a variable that only `.env` sets.
pub(crate) fn point_to_commands(found: &mut [Finding], model: &Model) {
    // KL008 says that itself.
    for finding in found.iter_mut().filter(|finding| finding.code != Code::KL008) {
        let Some(command) = command_of(finding, model) else { continue };
        let place = finding.primary.span;
        let mut skipped = command.unloaded_dotenv_variables.iter();
        if let Some((name, _)) = skipped.find(|(_, usage)| usage.contains(place) || place.contains(*usage)) {
            finding.push_related(command.span, format!("does not read .env, which sets {name}"));
        }
    }
}

fn command_of<'m>(finding: &Finding, model: &'m Model) -> Option<&'m StackDeploy> {
    let node = model.node(*finding.nodes.first()?)?;
    model.stack_deploy(node.process?.deployment)
}
