//! KL114 without an inventory: a template counts its nodes from one number, and its voters from another.

use crate::base::prelude::*;
use kraftlint_model::HostNumbering;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    let Some(HostNumbering { first_node, first_voter, place }) = node.numbering else {
        return;
    };
    if first_node == first_voter || !node.is_controller() {
        return;
    }

    let counter = match first_node {
        0 => "loop.index0".to_owned(),
        1 => "loop.index".to_owned(),
        _ => format!("loop.index0 + {first_node}"),
    };
    let message =
        format!("{node} numbers the node ids from {first_node}, but the voter ids from {first_voter}");
    let finding = Finding::new(Code::KL114, place, message)
        // No play is known to use the template.
        .severity(Severity::Warning)
        .label(format!("{first_voter} for the first host"))
        .related_if(node.id_setting(), format!("{first_node} for the first host"))
        .help(format!("No controller has the id that the list gives its host, and at least one refuses to start. Write `{counter}` for the id of a voter."))
        .key("controller.quorum.voters");
    out.push(finding);
}
