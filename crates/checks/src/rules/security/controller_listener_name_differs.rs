//! KL235: nodes that call the controller listener by different names. From 3.9 on, nodes look up the leader's address by that name.
//!
//! Source: booted clusters of 3.6.2, 3.8.1, 3.9.2 and 4.3.1. Brokers with another name work with static voters.

use super::majority::by_count;
use crate::base::lookups::calls::{CalledRole, NodeCall};
use crate::base::prelude::*;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let looks_up = VersionSet::since((3, 9, 0));
    let calls: Vec<&NodeCall<'_>> = cx
        .calls(CalledRole::Controllers)
        .iter()
        .filter(|c| c.node.versions.intersects(looks_up))
        .filter(|c| c.node.is_controller() || c.node.voters().is_none_or(|(_, voters)| voters.is_empty()))
        .collect();
    let controllers = calls.iter().filter(|c| c.node.is_controller()).filter_map(|c| {
        let names = c.node.controller_listeners()?.iter().map(|l| l.name.to_owned()).collect::<Vec<_>>();
        (!names.is_empty()).then_some((c, names))
    });
    let found = by_count(controllers, |(_, names)| names.clone()).into_iter().find_map(|(leader, names)| {
        let wrong = |c: &&&NodeCall<'_>| !names.contains(&c.listener) && c.node != leader.node;
        Some((calls.iter().find(|c| wrong(c) && c.reaches(cx.model, leader))?, leader))
    });
    let Some((call, leader)) = found else { return };
    let (Some((setting, _)), Some((theirs, _))) =
        (call.node.controller_names(), leader.node.controller_names())
    else {
        return;
    };
    let is_certain = [call, leader].iter().all(|c| c.node.versions.is_subset_of(looks_up));
    let message = format!(
        "{} calls the controller listener {}, but {} calls it {}",
        call.node.title(),
        call.listener,
        leader.node.title(),
        leader.listener
    );
    let finding = Finding::at(Code::KL235, setting.place(), message)
        .label("differs from the other nodes")
        .related_value(theirs.place(), format!("on {}", leader.node.title()))
        .severity(if is_certain { Severity::Error } else { Severity::Warning })
        .help(
            "From Kafka 3.9 on, a node looks up the address of the leader by this name, and stops if \
             the leader does not have it.",
        )
        .advise(
            "Use the same name in controller.listener.names, listeners and \
             listener.security.protocol.map on every node.",
        )
        .node(call.node)
        .node(leader.node)
        .harm(ClusterDamage::Misnames { caller: call.node.node_ref, server: leader.node.node_ref })
        .key(setting.key());
    out.push(finding);
}
