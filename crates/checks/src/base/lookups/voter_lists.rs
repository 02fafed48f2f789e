//! The static voter lists of nodes, and where their addresses lead.

use knowledge::kafka::address::is_loopback;
use knowledge::kafka::setting::Setting;
use knowledge::kafka::voter::{Voter, Voters};
use model::quorum::may_be_controller;
use model::{Model, Node, Resolved};

/// A node with its voter list.
pub(crate) struct Listed<'m> {
    pub(crate) node: &'m Node,
    pub(crate) setting: &'m Setting,
    pub(crate) voters: Voters<'m>,
}

impl<'m> Listed<'m> {
    pub(crate) fn node(&self) -> &'m Node {
        self.node
    }

    pub(crate) fn voters(&self) -> impl Iterator<Item = Voter<'m>> {
        self.voters.iter()
    }

    /// The list as it is written.
    pub(crate) fn text(&self) -> &'m str {
        self.setting.value.as_str()
    }

    /// Its entry with the id of `voter`, which may be from another list.
    pub(crate) fn entry_for(&self, voter: &Voter<'_>) -> Option<Voter<'m>> {
        self.voters.get(voter.id?)
    }
}

/// Those of the nodes that have a static voter list.
pub(crate) fn listed<'m>(nodes: impl Iterator<Item = &'m Node>) -> Vec<Listed<'m>> {
    let listed = nodes.filter(|node| node.is_kraft()).filter_map(|node| {
        let (setting, voters) = node.voters()?;
        (!voters.is_empty()).then_some(Listed { node, setting, voters })
    });
    listed.collect()
}

/// What the address of a voter resolves to on the node that lists it.
pub(crate) fn leads_to<'m, 'h>(model: &'m Model, from: &Node, voter: &Voter<'h>) -> Resolved<'m, 'h> {
    match voter.host() {
        Some(host) => model.resolve(from, host),
        None => Resolved::Unknown,
    }
}

pub(crate) fn is_on_loopback(voter: &Voter<'_>) -> bool {
    voter.host().is_some_and(is_loopback)
}

/// Does the host of `voter` identify the node that lists it? `localhost` does not, since it fits every node.
pub(crate) fn is_own_address(model: &Model, node: &Node, voter: &Voter<'_>) -> bool {
    match leads_to(model, node, voter) {
        Resolved::Own => !is_on_loopback(voter),
        Resolved::Outside(host) => model.claims(node, &host),
        Resolved::Node(_) | Resolved::OtherService | Resolved::Unknown => false,
    }
}

/// The ids of the voters, if there are controllers here and all of them list the same.
pub(crate) fn agreed_voters<'m>(nodes: impl Iterator<Item = &'m Node>) -> Option<Vec<i32>> {
    let controllers = nodes.filter(|node| may_be_controller(node));
    let mut lists = controllers.map(Node::voter_ids);
    let first = lists.next()?;
    lists.all(|ids| ids == first).then_some(first)?
}
