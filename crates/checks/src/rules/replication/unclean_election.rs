//! KL315: a replica that lacks messages may become the leader.

use crate::base::lookups::object_storage::replaces_replicas;
use crate::base::prelude::*;

const KEY: &str = "unclean.leader.election.enable";

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    if replaces_replicas(cx) {
        return;
    }
    // With one broker, there is no other replica.
    if cx.members().filter(|n| n.is_broker()).count() < 2 {
        return;
    }
    let help = "If all in-sync replicas are down, an out-of-sync replica becomes the leader, and the acknowledged \
         messages that it lacks are lost. Remove the setting, and turn it on only for topics that can \
         afford to lose messages.";
    let is_on = |value: Option<&str>| value.is_some_and(|v| v.trim().eq_ignore_ascii_case("true"));
    let mut on = cx.members().filter_map(|node| {
        let setting = node.settings.get(KEY)?;
        is_on(setting.value.known_str()).then_some((node, setting))
    });
    let Some((first, setting)) = on.next() else { return };
    let mut finding = Finding::at(Code::KL315, setting.place(), format!("{KEY} is on for all topics"))
        .label("may lose messages")
        .help(help)
        .node(first)
        .key(KEY);
    for (node, setting) in on {
        finding = finding.node(node).related_value(setting.place(), format!("also on {node}"));
    }
    out.push(finding);
}
