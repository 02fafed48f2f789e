//! Without an inventory: a template gives one id to all hosts of a group.

use super::finding::WHY;
use crate::base::prelude::*;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    let (Some(quorum), Some(setting), Some(id @ 0..)) =
        (node.group_quorum_span, node.id_setting(), node.id())
    else {
        return;
    };

    let message = format!("{node} gives node id {id} to every host");
    out.push(
        Finding::at(Code::KL101, setting.place(), message)
            // The group may have only one host.
            .severity(Severity::Warning)
            .key(setting.key())
            .label("the same on each host")
            .related(quorum, "generated for a group of hosts")
            .help(WHY)
            .advise(
                "Take the id from a variable that differs for each host, and that matches the voter list.",
            ),
    );
}
