//! Who claims an address outside the projects: a node does by what it advertises, by what it binds to, or by the
//! folder in which its files were collected.

use std::net::Ipv4Addr;

use super::{HostPortTarget, is_local};
use crate::kafka::node::Node;
use crate::model::{Cluster, Model};
use crate::table::{NodeRef, ProcessRef};
use kraftlint_knowledge::kafka::address;

impl Model {
    /// The nodes that claim the outside address `host` (lower case): they advertise it, bind to it, or are in a folder named after it.
    pub fn claimed(&self, host: &str) -> &[NodeRef] {
        self.places.claims.get(host).map_or(&[], Vec::as_slice)
    }

    /// The broker that a container reaches with a private IP address and a port that its own project publishes.
    ///
    /// This only applies if that listener advertises localhost: any other address would show where the broker really is.
    pub fn behind_own_host(&self, from: ProcessRef, host: &str, port: u16) -> Option<&Node> {
        host.parse::<Ipv4Addr>().ok().filter(|ip| ip.is_private() && self.claimed(host).is_empty())?;
        self.nodes_of(from.deployment).find(|node| {
            let HostPortTarget::To(published, target) = self.through(node, port) else { return false };
            !is_local(published)
                && node.advertised_listeners().iter().any(|advertised| {
                    advertised.opened.port() == Some(target)
                        && advertised.listener.host().is_some_and(address::is_loopback)
                })
        })
    }

    /// Does the node claim the outside address `host` (lower case)?
    pub fn claims(&self, node: &Node, host: &str) -> bool {
        self.claimed(host).binary_search(&node.at).is_ok()
    }

    /// The nodes of `cluster` that claim the outside address `host` (lower case); if there are none, a few of other clusters.
    pub fn claimed_by(&self, cluster: &Cluster, host: &str) -> Vec<&Node> {
        const FEW: usize = 16;
        let all = self.claimed(host);
        // Many clusters may use one private address, so go through the shorter list. Both are sorted.
        let here: Vec<&Node> = if all.len() <= cluster.nodes.len() {
            let is_here = |n: &&NodeRef| cluster.nodes.binary_search(n).is_ok();
            all.iter().filter(is_here).filter_map(|n| self.node(*n)).collect()
        } else {
            let is_claimed = |n: &&NodeRef| all.binary_search(n).is_ok();
            cluster.nodes.iter().filter(is_claimed).filter_map(|n| self.node(*n)).collect()
        };
        if here.is_empty() { all.iter().take(FEW).filter_map(|n| self.node(*n)).collect() } else { here }
    }
}
