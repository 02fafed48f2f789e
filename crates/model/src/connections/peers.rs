//! What answers at an address that a node asks: that of a voter, of another broker, or in a probe.

use super::answer::{Answer, Route, Wanted};
use crate::{Aspect, Cluster, Model, Node, Resolved, Stack, Through};
use knowledge::kafka::address;
use reading::sort::Order as _;

/// Among more nodes than this, it stays unknown which others are behind `localhost`.
const MOST_ON_A_HOST: usize = 64;

/// A node that connects to others of its cluster.
#[derive(Clone, Copy)]
pub struct Peer<'m> {
    /// The model that has the node.
    pub model: &'m Model,
    /// Its cluster.
    pub cluster: &'m Cluster,
    /// The node that asks.
    pub node: &'m Node,
    /// Whom it looks for.
    pub wanted: Wanted,
}

impl<'m> Peer<'m> {
    /// What answers at this address. Behind `localhost` is each node that may run on the same host.
    pub fn route(self, host: &str, port: u16) -> Route<'m> {
        let routes = self.candidates(host, port);
        if routes.is_empty() {
            return Route::Unknown;
        }
        self.wanted.best(routes.into_iter().map(unknown_on_host))
    }

    /// The listener that the files show at this address. For `localhost`, it must be on the same host.
    pub fn answer(self, host: &str, port: u16) -> Option<Answer<'m>> {
        let mut answers = self.candidates(host, port).into_iter().filter_map(Route::answer);
        answers.find(|answer| !address::is_loopback(host) || self.is_beside(answer.node))
    }

    /// A route for each node that may be at this address.
    fn candidates(self, host: &str, port: u16) -> Vec<Route<'m>> {
        let Peer { model, cluster, node, wanted } = self;
        match model.resolve(node, host) {
            Resolved::Node(other) => vec![wanted.on_port(other, port)],
            Resolved::Own if address::is_loopback(host) => self.on_localhost(port),
            Resolved::Own => vec![wanted.on_port(node, port)],
            Resolved::Outside(host) => {
                let mut there = model.claimed_by(cluster, &host);
                there.retain(|other| !matches!(model.through(other, port), Through::No));
                there.into_iter().map(|other| wanted.on_host_port(model, other, port)).collect()
            }
            Resolved::OtherService | Resolved::Unknown => Vec::new(),
        }
    }

    /// Does `other` certainly have the same `localhost`?
    fn is_beside(self, other: &Node) -> bool {
        self.model.same_stack(self.node, other) == Some(true)
            || self.node.machine().is_some_and(|own| other.machine() == Some(own))
    }

    fn on_localhost(self, port: u16) -> Vec<Route<'m>> {
        let Peer { model, cluster, node, wanted } = self;
        if cluster.nodes.len() > MOST_ON_A_HOST {
            return vec![wanted.on_port(node, port), Route::Unknown];
        }

        let members = cluster.nodes.iter().filter_map(|at| model.node(*at));
        let mut near: Vec<&Node> = members.filter(|other| model.may_share_host(node, other)).collect();
        near.order_by_key(|other| *other != node);
        near.into_iter().map(|other| wanted.on_port(other, port)).collect()
    }
}

/// Outside of a container, a node that is not in the files may have the port.
fn unknown_on_host(route: Route<'_>) -> Route<'_> {
    match route {
        Route::NoListener(node) if node.stack != Stack::Container => Route::Unknown,
        route => route,
    }
}

/// Is `host` a copy of the node's own workload, with a number that none of them has? Then nobody answers.
pub fn is_missing_copy(model: &Model, node: &Node, host: &str) -> bool {
    let Some(set) = model.pod(node).and_then(|pod| pod.set.as_ref()) else { return false };
    let (Some(ordinal), Some(count)) = (set.ordinal_in(host), model.replicas(node)) else { return false };

    let exists = ordinal.checked_sub(set.first).is_some_and(|place| place < count);
    count > 0 && !exists && !model.is_in_doubt(node, Aspect::Count, None)
}
