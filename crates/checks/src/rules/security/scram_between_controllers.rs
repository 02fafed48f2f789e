//! KL716: several controllers that log in to each other with SCRAM.
//!
//! Seen on real clusters (`oracle/kafka/boot`), with 3.9.2 and 4.3.1: each controller refuses the others until it has
//! read the users from the metadata, which it only does once a leader is elected.

use crate::base::lookups::calls::CalledRole;
use crate::base::prelude::*;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let mut calls = cx.calls(CalledRole::Controllers).iter().filter(|call| call.is_answered());
    let ids: HashSet<i32> = calls.clone().filter_map(|call| call.node.id()).collect();
    let found = calls.find_map(|call| {
        let (mechanism, by) = call.mechanism().filter(|(m, _)| m.starts_with("SCRAM-"))?;
        let controllers = ids.len().max(call.node.voters().map_or(0, |(_, voters)| voters.len()));
        let needs_others = controllers > 1 && !has_own_users(call.node);
        needs_others.then_some((call, mechanism, by?))
    });
    let Some((call, mechanism, by)) = found else { return };
    let message =
        format!("the controllers authenticate to each other with {mechanism}, so they cannot elect a leader");
    let finding = Finding::at(Code::KL716, by.place(), message)
        .label("the users are in the cluster's metadata")
        .help(
            "SCRAM authentication needs a leader, but electing a leader needs authentication. So once all \
             controllers are down, the cluster cannot restart. Use PLAIN with TLS, or client certificates, \
             between controllers.",
        )
        .node(call.node)
        .key(by.key());
    out.push(finding);
}

/// Does a class of the user's own know the users?
fn has_own_users(node: &Node) -> bool {
    node.settings.iter().any(|s| s.key().ends_with("sasl.server.callback.handler.class"))
}
