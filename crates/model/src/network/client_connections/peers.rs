//! Resolves the addresses in a node's own definition, such as in its health check. See `node_links` for connections between nodes.

use super::answer::{AnsweringListener, WantedRole};
use crate::{Cluster, DoubtAspect, Model, Node, ResolvedHost};

/// The listener that answers a health check of `node` that connects to `host:port`.
pub fn answer_to_probe<'m>(
    model: &'m Model,
    cluster: &Cluster,
    node: &'m Node,
    host: &str,
    port: u16,
) -> Option<AnsweringListener<'m>> {
    match model.resolve(node, host) {
        ResolvedHost::Node(other) => WantedRole::Broker.on_port(other, port).answer(),
        ResolvedHost::OwnStack => WantedRole::Broker.on_port(node, port).answer(),
        ResolvedHost::Outside(host) => {
            let mut claimants = model.cluster_nodes_claiming(cluster, &host).into_iter();
            claimants.find_map(|other| WantedRole::Broker.on_host_port(model, other, port).answer())
        }
        ResolvedHost::OtherService | ResolvedHost::Unknown => None,
    }
}

impl Model {
    /// Whether `host` names a pod of the node's own StatefulSet with an ordinal that does not exist.
    pub fn names_missing_pod(&self, node: &Node, host: &str) -> bool {
        let Some(set) = self.pod(node).and_then(|pod| pod.stateful_set.as_ref()) else { return false };
        let (Some(ordinal), Some(count)) = (set.ordinal_in(host), self.replicas(node)) else { return false };

        let exists = ordinal.checked_sub(set.first_ordinal).is_some_and(|index| index < count);
        count > 0 && !exists && !self.is_in_doubt(node, DoubtAspect::Count, None)
    }
}
