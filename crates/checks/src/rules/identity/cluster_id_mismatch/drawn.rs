//! KL133: one node draws a new cluster id, and another one takes its id from elsewhere.

use super::given::GivenClusterId;
use crate::base::advice::existing_data::OTHER_CLUSTER_ID;
use crate::base::prelude::*;
use crate::rules::identity::generated_ids::HELP;
use kraftlint_knowledge::kafka::cluster_id::{IdSource, IdValue};
use kraftlint_knowledge::script::FormatCall;

pub(super) fn beside_other(cx: &Context<'_>, ids: &[GivenClusterId<'_>]) -> Option<Finding> {
    let of_nodes = || ids.iter().filter_map(|given| Some((given.node?, given)));
    let (node, drawn) = of_nodes().find(|(node, given)| always_draws(node, given))?;
    let only_user = only_user(cx, node, drawn.id.span);
    let (other, given) = of_nodes().find(|(other, given)| {
        let differs = is_fixed(given) || only_user.is_some_and(|format| cannot_learn(other, given, format));
        differs && cx.model.run_together(node, other)
    })?;

    let theirs = if is_fixed(given) { "has a fixed one" } else { "takes its id from elsewhere" };
    let message = format!("{node} is formatted with a random cluster id, but {other} {theirs}");
    let finding = Finding::new(Code::KL133, drawn.id.span, message)
        // Somebody may have copied the other id from the formatted node.
        .severity(Severity::Warning)
        .label("a new id")
        .related(given.secret.unwrap_or(given.id.span), format!("the id of {other}"))
        .key("cluster.id")
        .help(HELP)
        .precaution(OTHER_CLUSTER_ID);
    Some(finding.node(node).node(other))
}

fn always_draws(node: &Node, given: &GivenClusterId<'_>) -> bool {
    let mut of_same_kind = node.cluster_ids.iter().filter(|id| id.source == given.id.source);
    matches!(given.id.value, IdValue::Random) && of_same_kind.all(|id| matches!(id.value, IdValue::Random))
}

/// The id on a disk may be the one that was drawn.
fn is_fixed(given: &GivenClusterId<'_>) -> bool {
    given.value().is_some() && given.id.source != IdSource::Meta
}

/// The format command, if it draws the id itself, and no command such as `tee` passes it on.
fn only_user<'m>(cx: &Context<'_>, node: &'m Node, draw: Span) -> Option<&'m FormatCall> {
    let commands = match cx.model.scripts.get(draw.file) {
        Some(script) => &script.actions.commands,
        None => &cx.process_of(node)?.actions().commands,
    };
    if commands.iter().any(|command| draw.contains(command.span) && !command.has_word("random-uuid")) {
        return None;
    }
    node.format_calls.iter().find(|format| format.span.contains(draw))
}

/// `other` could only get the id that `format` draws from the formatted disk.
fn cannot_learn(other: &Node, given: &GivenClusterId<'_>, format: &FormatCall) -> bool {
    let (own, theirs) = (format.span, given.id.span);
    if !matches!(given.id.value, IdValue::Unknown) {
        return false;
    }
    if theirs.file == own.file && theirs.start < own.start {
        return true;
    }

    // Further nodes join such a controller later, with the id that it runs with.
    let starts_alone = format.standalone.is_some() && theirs.file != own.file;
    !starts_alone
        && !format.mentions_meta_properties
        && !other.format_calls.iter().any(|format| format.mentions_meta_properties)
}
