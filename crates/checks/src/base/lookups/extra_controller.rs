//! A controller for which the quorum has no place, as when a host is copied to get another broker.

use super::voter_lists::is_own_host;
use crate::base::prelude::*;
use kraftlint_model::network::node_links::initial_voters;

/// Do its `peers` fill every place among the static or initial voters of the `witness`, none of which has its address?
pub(crate) fn is_extra<'m>(
    model: &Model,
    node: &Node,
    witness: &Node,
    peers: impl Iterator<Item = &'m Node>,
) -> bool {
    let Some(voters) = voters(witness).filter(|_| node.is_controller()) else { return false };
    let others = peers.filter(|other| *other != node && other.is_controller());
    let taken: HashSet<i32> = others.filter_map(Node::id).collect();
    voters.iter().all(|(id, host)| taken.contains(id) && !is_at(model, node, host))
}

/// The same by its own list and by each known list of its `peers`. Only then is it certain that it has never voted.
pub(crate) fn is_extra_in_all_lists(model: &Model, node: &Node, peers: &[&Node]) -> bool {
    let witnesses = peers.iter().copied().filter(|peer| voters(peer).is_some());
    [node].into_iter().chain(witnesses).all(|witness| is_extra(model, node, witness, peers.iter().copied()))
}

/// Do its static or initial voters have its id at its own address?
pub(crate) fn has_own_place(model: &Model, node: &Node) -> bool {
    let voters = voters(node).unwrap_or_default();
    voters.iter().any(|(id, host)| node.id() == Some(*id) && is_at(model, node, host))
}

/// A node that advertises nothing is taken to be at the address of its id. If two are, their listeners decide.
fn is_at(model: &Model, node: &Node, host: &str) -> bool {
    let is_other =
        |own: &str| !own.is_empty() && !address::is_wildcard(own) && !own.eq_ignore_ascii_case(host);
    let listeners = node.controller_listeners().unwrap_or_default();
    let listens_elsewhere = listeners.first().and_then(Listener::host).is_some_and(is_other);
    let is_contested =
        node.process.is_none() && model.nodes_claiming(&address::to_lower_case(host)).len() > 1;
    is_own_host(model, node, host) && !(is_contested && listens_elsewhere)
}

/// The id and the host of each, if all are known.
fn voters(node: &Node) -> Option<Vec<(i32, &str)>> {
    match node.voters() {
        Some((_, list)) if list.may_have_more || list.is_empty() => None,
        Some((_, list)) => list.iter().map(|voter| voter.id.zip(voter.host())).collect(),
        None => initial_voters::entries(node)?
            .iter()
            .map(|one| one.id.zip(one.address.host.known_str()))
            .collect(),
    }
}
