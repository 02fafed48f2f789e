//! How many brokers a cluster has.

use super::object_storage::replaces_replicas;
use crate::base::prelude::*;

/// The brokers of a cluster, if the files show all of them.
pub(crate) struct Brokers<'m> {
    pub(crate) nodes: Vec<&'m Node>,
    /// More than there are nodes if a service runs several containers.
    pub(crate) count: u32,
}

impl<'m> Brokers<'m> {
    /// `None` if there may be more of them, if a node's roles are unknown, or if their number does not limit replicas.
    pub(crate) fn of(cx: &OneCluster<'m>) -> Option<Brokers<'m>> {
        if replaces_replicas(cx) {
            return None;
        }

        let cluster = cx.cluster;
        let is_listed = cluster.is_declared
            || cluster.is_complete && cx.members().all(|node| node.operator_member.is_some());
        if !is_listed && (!cluster.is_complete || has_stray_broker(cx)) {
            return None;
        }
        let (mut nodes, mut count) = (Vec::new(), 0u32);
        for node in cx.nodes(cluster) {
            let roles = node.roles().filter(|r| r.broker || r.controller)?;
            // A template or a loop makes several nodes of one text.
            if node.process.is_none()
                && node.id_setting().is_some_and(|id| id.value.known_str().is_none())
                && (!roles.controller
                    || node.voters().is_some_and(|(_, voters)| voters.iter().count() > cluster.nodes.len()))
            {
                return None;
            }
            if roles.broker {
                count = count.saturating_add(cx.model.instance_count(node)?);
                nodes.push(node);
            }
        }
        (count > 0).then_some(Brokers { nodes, count })
    }

    /// `only 1 broker`
    pub(crate) fn describe(&self) -> String {
        format!(
            "only {}",
            crate::base::english::count(usize::try_from(self.count).unwrap_or(usize::MAX), "broker")
        )
    }
}

/// Does its project have another broker, which lacks its quorum and so is in no cluster yet?
fn has_stray_broker(cx: &OneCluster<'_>) -> bool {
    let Some(at) = cx.members().find_map(|node| node.process) else { return false };
    let strays = cx.brokers_without_quorum.get(&at.deployment);
    strays.into_iter().flatten().any(|node| cx.cluster_of(node) != Some(cx.at))
}
