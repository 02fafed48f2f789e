//! Who claims an address outside the projects: a node does by what it advertises, by what it binds to, or by the
//! folder in which its files were collected.

use std::borrow::Cow;
use std::net::Ipv4Addr;

use super::{Through, is_local};
use crate::node::Node;
use crate::table::{NodeRef, ProcessRef};
use crate::tables::{Cluster, Model};
use knowledge::kafka::address;
use reading::source::path;

impl Model {
    /// The nodes that claim the outside address `host` (lower case).
    #[must_use]
    pub fn claimed(&self, host: &str) -> &[NodeRef] {
        self.places.claims.get(host).map_or(&[], Vec::as_slice)
    }

    /// The broker that a container means with a private IP address and a port that its own project publishes. Only if that listener
    /// advertises localhost: another address would show where the broker really is.
    #[must_use]
    pub fn behind_own_host(&self, from: ProcessRef, host: &str, port: u16) -> Option<&Node> {
        const FEW: usize = 16;
        host.parse::<Ipv4Addr>().ok().filter(|ip| ip.is_private() && self.claimed(host).is_empty())?;
        self.nodes_of(from.deployment).take(FEW).find(|node| {
            let Through::To(published, target) = self.through(node, port) else { return false };
            !is_local(published)
                && node.advertised_listeners().iter().any(|advertised| {
                    advertised.opened.port() == Some(target)
                        && advertised.listener.host().is_some_and(address::is_loopback)
                })
        })
    }

    /// Does the node claim the outside address `host` (lower case)?
    #[must_use]
    pub fn claims(&self, node: &Node, host: &str) -> bool {
        self.claimed(host).binary_search(&node.at).is_ok()
    }

    /// The nodes of `cluster` that claim the outside address `host` (lower case); if there are none, a few of other clusters.
    #[must_use]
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

/// The outside addresses that a node claims as its own.
pub(super) fn claims(node: &Node) -> impl Iterator<Item = Cow<'_, str>> {
    let listeners = node.advertised().into_iter().chain(node.listeners()).flat_map(|(_, all)| all.iter());
    // Files that an operator collects from a host are usually in a folder, or a file, with its name.
    // The folders above the one that is checked say nothing.
    let depth = node.name.bytes().filter(|b| *b == b'/').count() + 1;
    let folders = node.folder.rsplit('/').take(depth);
    let parts = folders.chain(node.process.is_none().then(|| path::file_name(&node.name)));
    let parts = parts
        .filter(|part| !matches!(*part, "" | "." | ".." | "config" | "kraft" | "conf" | "etc" | "server"));
    // A broker that only advertises localhost may still name its machine as a voter.
    let is_unnamed = node.process.is_none() && node.is_broker() && !node.says_where_it_is();
    let voters = is_unnamed.then(|| node.voters()).flatten().into_iter().flat_map(|(_, all)| all.iter());
    let own = voters.filter(|v| v.id.is_some() && v.id == node.id()).filter_map(|v| v.host());
    let hosts = listeners.filter_map(|l| l.host()).chain(parts).chain(own);
    hosts.filter(|host| !address::is_wildcard(host) && !address::is_loopback(host)).map(address::lower)
}
