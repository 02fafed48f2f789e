//! KL126: explains a stray argument that is really the next command, which YAML has joined to `kafka-storage format`.

use super::folded_lines::FoldedScript;
use crate::base::prelude::*;
use kraftlint_knowledge::script;

pub(crate) fn explain(cx: &Context<'_>, found: &mut [Finding]) {
    for finding in found.iter_mut().filter(|finding| finding.code == Code::KL126) {
        let Some(folded) = script_with_joined_command(cx, finding) else { continue };
        let help = format!(
            "{} Otherwise this command is passed to kafka-storage format as arguments, and the node does not start.",
            folded.advice()
        );
        finding.advice = vec![help.into()];
        if let Some(header) = folded.header {
            finding.push_related(header, "joins the lines below with spaces");
        }
    }
}

/// The command of the finding's container, if the finding points to a program at the start of a joined line.
fn script_with_joined_command(cx: &Context<'_>, finding: &Finding) -> Option<FoldedScript> {
    let place = finding.primary.span;
    let process = cx.process_of(cx.model.node(*finding.nodes.first()?)?)?;
    let script = script::inline_script(&Vec::from_iter(process.words().cloned()))?;
    let folded = FoldedScript::of(cx, &script)?;
    let join = *folded.joins.iter().find(|join| {
        let space = script.slice().range(**join..*join + 1).span();
        (space.file, space.end) == (place.file, place.start)
    })?;
    folded.is_between_commands(join).then_some(folded)
}
