//! KL631: a listener has entries for ids that no broker has, while brokers lack theirs.
//!
//! Source: `validateBrokerIDs` in strimzi-kafka-operator `ListenersValidator.java`.

use super::resources::clusters;
use crate::base::prelude::*;
use kraftlint_model::kubernetes::strimzi_details::ListenerHosts;
use kraftlint_model::{StrimziCluster, StrimziListener};

pub(super) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for cluster in clusters(cx) {
        for listener in cluster.listeners.iter().flatten() {
            let found = for_other_ids(cx, cluster, listener);
            out.extend(found.map(|finding| cx.about(cx.model.node(cluster.node), finding)));
        }
    }
}

/// A spare entry alone does no harm: it may be for the next broker.
fn for_other_ids(cx: &Context<'_>, cluster: &StrimziCluster, listener: &StrimziListener) -> Option<Finding> {
    let hosts = hosts_of(cluster, listener)?;
    // KL643 reports the brokers without a host.
    if hosts.brokers.is_empty() || (needs_hosts(listener) && !hosts.has_template) {
        return None;
    }

    let mut ids: Vec<i32> = brokers(cx, cluster).into_iter().map(Node::id).collect::<Option<_>>()?;
    let stray = hosts.brokers.iter().find(|entry| !ids.contains(&entry.id))?;
    ids.retain(|id| hosts.brokers.iter().all(|entry| entry.id != *id));
    if ids.is_empty() {
        return None;
    }

    let (name, id) = (listener.name.as_ref()?, stray.id);
    let message = format!(
        "the listener {name} of {} has an entry for broker {id}, but none for {}",
        cluster.name,
        describe(&ids)
    );
    let finding =
        Finding::at(Code::KL631, stray.written.slice(), message).label("no broker has this id").help(
            "Use the brokers' node ids, which are the numbers at the end of their pod names. Strimzi \
             ignores this entry, including its host and port.",
        );
    Some(finding.key("listeners"))
}

pub(super) fn needs_hosts(listener: &StrimziListener) -> bool {
    matches!(listener.kind.as_str(), "ingress" | "tlsroute")
}

pub(super) fn hosts_of<'m>(
    cluster: &'m StrimziCluster,
    listener: &StrimziListener,
) -> Option<&'m ListenerHosts> {
    cluster.details.listeners.iter().find(|hosts| hosts.port == listener.number)
}

/// Empty unless all of them are known.
pub(super) fn brokers<'m>(cx: &Context<'m>, cluster: &StrimziCluster) -> Vec<&'m Node> {
    let is_member = |node: &&Node| {
        node.operator_member
            .as_ref()
            .is_some_and(|member| member.first_node == cluster.node && member.has_all_nodes)
    };
    let members = cx.model.nodes.since(cluster.node).iter().take_while(is_member);
    members.filter(|node| node.serves_clients()).collect()
}

/// `brokers 3 and 4`
pub(super) fn describe(ids: &[i32]) -> String {
    let noun = if ids.len() == 1 { "broker" } else { "brokers" };
    format!("{noun} {}", join_names(&Vec::from_iter(ids.iter().map(i32::to_string))))
}
