//! Which nodes own an address outside the container networks. A node *claims* the addresses that it advertises or binds to, its names
//! in an inventory, and the names of the folders in which its files were collected.

use std::net::Ipv4Addr;

use super::{HostPortTarget, is_loopback_only};
use crate::kafka::node::Node;
use crate::model::{Cluster, Model};
use crate::table::{NodeRef, ProcessRef};
use kraftlint_knowledge::kafka::address;

impl Model {
    /// The nodes that claim the outside address `host` (lower case): they advertise it, bind to it, or are in a folder named after it.
    pub fn nodes_claiming(&self, host: &str) -> &[NodeRef] {
        self.host_names.claims.get(host).map_or(&[], Vec::as_slice)
    }

    /// The broker that a container reaches at an unclaimed private IP address, on a port that the container's own project publishes.
    ///
    /// This only applies if the listener on that port advertises `localhost`: any other address would show where the broker really is.
    pub fn broker_on_callers_host(&self, from: ProcessRef, host: &str, port: u16) -> Option<&Node> {
        let ip: Ipv4Addr = host.parse().ok()?;
        if !ip.is_private() || !self.nodes_claiming(host).is_empty() {
            return None;
        }

        self.nodes_of(from.deployment).find(|node| {
            let HostPortTarget::Mapped(mapping, container_port) = self.host_port_target(node, port) else {
                return false;
            };
            !is_loopback_only(mapping)
                && node.advertised_listeners().iter().any(|advertised| {
                    advertised.opened_listener.port() == Some(container_port)
                        && advertised.listener.host().is_some_and(address::is_loopback)
                })
        })
    }

    /// Whether the node claims the outside address `host` (lower case).
    pub fn claims(&self, node: &Node, host: &str) -> bool {
        self.nodes_claiming(host).binary_search(&node.node_ref).is_ok()
    }

    /// The nodes of `cluster` that claim the outside address `host` (lower case); if there are none, a few nodes of other clusters.
    pub fn cluster_nodes_claiming(&self, cluster: &Cluster, host: &str) -> Vec<&Node> {
        const MAX_FROM_OTHER_CLUSTERS: usize = 16;
        let claimants = self.nodes_claiming(host);
        // Many clusters may use one private address, so iterate over the shorter list. Both lists are sorted.
        let members = cluster.nodes.as_slice();
        let (shorter, longer) =
            if claimants.len() <= members.len() { (claimants, members) } else { (members, claimants) };
        let in_both = shorter.iter().filter(|at| longer.binary_search(at).is_ok());
        let in_cluster: Vec<&Node> = in_both.filter_map(|at| self.node(*at)).collect();
        if !in_cluster.is_empty() {
            return in_cluster;
        }
        claimants.iter().take(MAX_FROM_OTHER_CLUSTERS).filter_map(|at| self.node(*at)).collect()
    }
}
