//! The commands for a stack of Docker Swarm.

use super::command::{argument, path_or};
use super::start_variables::{NodeStarts, StartVariables};
use super::target::seen_from;
use crate::base::prelude::*;
use model::launch::StackDeploy;
use model::swarm::deploy_command;
use reading::source::Sources;

pub(super) const STOP_SERVICE: &str = "`docker service scale STACK_SERVICE=0`";

/// How to deploy the stack of `node`, as the part of a sentence that begins with a verb.
pub(super) fn deploy_stack(model: &Model, sources: &Sources, node: &Node) -> String {
    let known = node.process.and_then(|at| deploy_command(model, at.deployment));
    // The files alone would lack what the other program fills in.
    if let Some(command) = known.filter(|command| command.is_rendered) {
        let (file, line) = sources.line(command.span);
        return format!(
            "deploy the stack as {}:{} does",
            argument(sources.name(file), "your script"),
            line + 1
        );
    }

    let StartVariables { assignments, to_export, .. } =
        NodeStarts::new(model, sources, &[node]).variables(|_| false);
    let arguments = match known.zip(model.deployment_of(node.process)) {
        Some((command, project)) => arguments(sources, command, project),
        None => "-c COMPOSE_FILE STACK".to_owned(),
    };
    let reminder = to_export.map(|what| format!(", after you export {what}")).unwrap_or_default();
    format!("run `{assignments}docker stack deploy {arguments}`{reminder}")
}

/// `-c stack.yml shop`, for the folder of the first file.
fn arguments(sources: &Sources, command: &StackDeploy, project: &Deployment) -> String {
    let mut words = Vec::new();
    for file in &project.files {
        words.push(format!(
            "-c {}",
            path_or(&seen_from(&project.folder, sources.name(*file)), "COMPOSE_FILE")
        ));
    }
    words.push(argument(command.name.as_deref().unwrap_or_default(), "STACK").into_owned());
    words.join(" ")
}
