//! The static voter lists of nodes, and where their addresses lead.

use kraftlint_knowledge::kafka::address::is_loopback;
use kraftlint_knowledge::kafka::setting::Setting;
use kraftlint_knowledge::kafka::voter::{Voter, VoterList};
use kraftlint_model::kafka::quorum::ControllerAddress;
use kraftlint_model::{HostPortTarget, Model, Node, ResolvedHost};
use kraftlint_reading::hash::HashSet;

/// A node with its voter list.
pub(crate) struct NodeWithVoters<'m> {
    pub(crate) node: &'m Node,
    pub(crate) setting: &'m Setting,
    pub(crate) voters: VoterList<'m>,
}

impl<'m> NodeWithVoters<'m> {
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
pub(crate) fn listed<'m>(nodes: impl Iterator<Item = &'m Node>) -> Vec<NodeWithVoters<'m>> {
    let listed = nodes.filter(|node| node.needs_controllers()).filter_map(|node| {
        let (setting, voters) = node.voters()?;
        (!voters.is_empty()).then_some(NodeWithVoters { node, setting, voters })
    });
    listed.collect()
}

/// What the address of a voter resolves to on the node that lists it.
pub(crate) fn leads_to<'m, 'h>(model: &'m Model, from: &Node, voter: &Voter<'h>) -> ResolvedHost<'m, 'h> {
    match voter.host() {
        Some(host) => model.resolve(from, host),
        None => ResolvedHost::Unknown,
    }
}

pub(crate) fn is_on_loopback(voter: &Voter<'_>) -> bool {
    voter.host().is_some_and(is_loopback)
}

/// Does the host of `voter` identify the node that lists it? `localhost` does not, since it fits every node.
pub(crate) fn is_own_address(model: &Model, node: &Node, voter: &Voter<'_>) -> bool {
    voter.host().is_some_and(|host| is_own_host(model, node, host))
}

/// The same for any host in its settings.
pub(crate) fn is_own_host(model: &Model, node: &Node, host: &str) -> bool {
    match model.resolve(node, host) {
        ResolvedHost::OwnStack => !is_loopback(host),
        ResolvedHost::Outside(host) => model.claims(node, &host),
        ResolvedHost::Node(_) | ResolvedHost::OtherService | ResolvedHost::Unknown => false,
    }
}

/// The ids of the voters, if there are controllers here and all of them list the same.
pub(crate) fn agreed_voters<'m>(nodes: impl Iterator<Item = &'m Node>) -> Option<Vec<i32>> {
    let controllers = nodes.filter(|node| node.may_be_controller());
    let mut lists = controllers.map(Node::voter_ids);
    let first = lists.next()?;
    lists.all(|ids| ids == first).then_some(first)?
}

/// Does its list of controllers have the node itself, at the port of a controller listener that it opens?
pub(crate) fn is_listed_as_controller(model: &Model, node: &Node) -> bool {
    let ports = node.controller_listeners().unwrap_or_default();
    let is_own = |entry: &ControllerAddress<'_>| match model.resolve(node, &entry.host) {
        ResolvedHost::OwnStack => true,
        ResolvedHost::Outside(host) => {
            model.claims(node, &host) || entry.id.is_some() && model.nodes_claiming(&host).is_empty()
        }
        ResolvedHost::Node(_) | ResolvedHost::OtherService | ResolvedHost::Unknown => false,
    };
    let is_at_port = |entry: &ControllerAddress<'_>| {
        let inner = if let HostPortTarget::Mapped(_, target) = model.host_port_target(node, entry.port) {
            target
        } else {
            entry.port
        };
        ports.iter().any(|listener| [Some(entry.port), Some(inner)].contains(&listener.port()))
    };

    let mut entries = node.quorum_addresses().unwrap_or_default();
    entries.retain(|entry| entry.id == node.id() || entry.id.is_none() && !is_loopback(&entry.host));
    entries.iter().any(|entry| is_own(entry) && is_at_port(entry))
}

/// A list that is made of the ids of the nodes has a shared one twice.
pub(crate) fn lists_id_twice(node: &Node) -> bool {
    node.voters().is_some_and(|(_, voters)| voters.iter().filter(|voter| voter.id == node.id()).count() > 1)
}

/// The first id above `taken` that no node has, and no list. `None` if an id is unknown.
pub(crate) fn free_id<'m>(nodes: impl Iterator<Item = &'m Node>, taken: i32) -> Option<i32> {
    let mut used = HashSet::default();
    for node in nodes {
        used.insert(node.id()?);
        used.extend(node.voter_ids().unwrap_or_default());
    }
    (taken..i32::MAX).find(|id| !used.contains(id))
}

/// Returns a controller whose voter list has only itself, although another controller lists it as one of several voters.
pub(crate) fn lone_voter<'m>(nodes: &[&'m Node]) -> Option<&'m Node> {
    let controllers = || nodes.iter().copied().filter(|node| node.is_controller());
    let among_several: HashSet<i32> =
        controllers().filter_map(Node::voter_ids).filter(|ids| ids.len() > 1).flatten().collect();
    controllers().find(|node| {
        node.id().is_some_and(|id| among_several.contains(&id) && node.voter_ids() == Some(vec![id]))
    })
}
