//! Resolves the addresses in a node's own definition, such as in its health check. See `node_links` for connections between nodes.

use super::answer::{AnsweringListener, WantedRole};
use crate::{Cluster, Model, Node, ResolvedHost};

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
