//! Finds the links of a cluster, and the node that each address refers to.

use super::members::LinkMembers;
use super::reachability::LinkTracer;
use super::{
    AddressSource, LinkAddress, LinkBarrier, LinkOutcome, NodeLink, PeerIndex, UnknownRoute, initial_voters,
    link_address,
};
use crate::network::client_connections::{AddressTarget, WantedRole};
use crate::{Cluster, Model, NetworkStack, Node, ResolvedHost};
use kraftlint_knowledge::kafka::address;
use kraftlint_reading::hash::HashMap;

/// All links of one cluster. Each list is in the order of the nodes.
#[derive(Default)]
pub struct ClusterLinks<'m> {
    /// One for each entry in the voters, or else the bootstrap servers, of each node.
    pub listed: Vec<NodeLink<'m>>,
    /// One for each entry in the `--initial-controllers` of each controller.
    pub initial: Vec<NodeLink<'m>>,
    /// One for each controller whose address is in no list of voters that could be read.
    pub to_controllers: Vec<NodeLink<'m>>,
    /// One for each broker whose listener for other brokers is known.
    pub to_brokers: Vec<NodeLink<'m>>,
}

impl<'m> ClusterLinks<'m> {
    /// Follows each link once.
    // RENAME new
    pub fn of(model: &'m Model, cluster: &'m Cluster) -> ClusterLinks<'m> {
        let members = LinkMembers::of(model, cluster);
        ClusterLinks {
            listed: listed(&members, link_address::readable),
            initial: listed(&members, |node| initial_voters::entries(node).unwrap_or_default()),
            to_controllers: to_controllers(&members),
            to_brokers: to_brokers(&members),
        }
    }

    /// The links that end at a controller.
    pub fn of_quorum(&self) -> impl Iterator<Item = &NodeLink<'m>> + Clone {
        self.listed.iter().chain(&self.to_controllers)
    }

    /// The links for the voters or bootstrap servers that `node` lists.
    pub fn listed_on(&self, node: &Node) -> &[NodeLink<'m>] {
        let start = self.listed.partition_point(|link| link.from.at < node.at);
        let end = self.listed.partition_point(|link| link.from.at <= node.at);
        self.listed.get(start..end).unwrap_or_default()
    }

    /// The link by which the other brokers reach `node`.
    pub fn to_broker(&self, node: &Node) -> Option<&NodeLink<'m>> {
        let at = self.to_brokers.binary_search_by_key(&Some(node.at), |link| link.to.map(|to| to.at));
        self.to_brokers.get(at.ok()?)
    }
}

/// Returns a link for each of the `entries` of each node that connects to controllers.
fn listed<'m>(
    members: &LinkMembers<'m>,
    entries: impl Fn(&'m Node) -> Vec<LinkAddress<'m>>,
) -> Vec<NodeLink<'m>> {
    let mut links = Vec::new();
    let mut cache = SearchCache::default();

    for &from in members.nodes.iter().filter(|node| node.needs_controllers()) {
        let list = entries(from);
        for asked in &list {
            let entry = Entry { members, from, asked, list: &list };
            let IntendedNode { to, is_identified } = entry.intended_node(&mut cache);
            let way = to.map_or(LinkOutcome::Unknown(UnknownRoute::Node), |to| entry.trace(to));
            links.push(NodeLink { from, asked: *asked, to, is_identified, way });
        }
    }
    links
}

fn to_controllers<'m>(members: &LinkMembers<'m>) -> Vec<NodeLink<'m>> {
    let mut unlisted = members.controllers.clone();
    unlisted.retain(|node| !is_listed(members, node));
    unlisted.retain(|node| node.is_meant_as_controller() && node.quorum_list().is_some());
    if unlisted.is_empty() {
        return Vec::new();
    }

    let peers = PeerIndex::new(members.model, members.cluster, Node::needs_controllers);
    unlisted
        .into_iter()
        .filter_map(|to| Some(from_peer(members, &peers, to, controller_address(to)?)))
        .collect()
}

/// Whether the node's voter list shows how other nodes reach it. For a container, `localhost` does not tell other projects that.
fn is_listed(members: &LinkMembers<'_>, node: &Node) -> bool {
    let Some((_, voters)) = node.voters() else { return false };
    if members.is_one_deployment || node.stack != NetworkStack::Container {
        return !voters.is_empty();
    }
    voters.iter().any(|voter| !voter.host().is_some_and(address::is_loopback))
}

/// The advertised address of the node's first controller listener, or else the address that it binds to.
fn controller_address(node: &Node) -> Option<LinkAddress<'_>> {
    let opened = *node.controller_listeners()?.first()?;
    if let Some((setting, advertised)) = node.advertised()
        && let Some(listener) = advertised.named(opened.name)
    {
        return Some(LinkAddress::advertised(AddressSource::Controller, setting, listener));
    }
    Some(LinkAddress::advertised(AddressSource::Controller, node.listeners()?.0, opened))
}

fn to_brokers<'m>(members: &LinkMembers<'m>) -> Vec<NodeLink<'m>> {
    let peers = PeerIndex::new(members.model, members.cluster, Node::serves_clients);
    let brokers = members.nodes.iter().copied().filter(|node| node.serves_clients());
    brokers.filter_map(|to| Some(from_peer(members, &peers, to, broker_address(to)?))).collect()
}

fn broker_address(node: &Node) -> Option<LinkAddress<'_>> {
    let mut all = node.advertised_listeners().into_iter();
    let advertised = all.find(|one| node.is_between_brokers(one.listener.name))?;
    Some(LinkAddress::advertised(AddressSource::Broker, advertised.setting, advertised.listener))
}

/// Traces an address that `to` advertises. All nodes use the same address, so one node in another network stack represents them.
fn from_peer<'m>(
    members: &LinkMembers<'m>,
    peers: &PeerIndex<'m>,
    to: &'m Node,
    asked: LinkAddress<'m>,
) -> NodeLink<'m> {
    let from = match asked.source {
        AddressSource::Broker => peers.elsewhere(members.model, to),
        _ => peers.apart_from(members.model, to).filter(|peer| members.model.together(peer, to)),
    };
    let from = from.unwrap_or(to);
    NodeLink {
        from,
        asked,
        to: Some(to),
        is_identified: true,
        way: LinkTracer::follow(members, from, &asked, to),
    }
}

/// The node that an entry refers to. The fields are those of [`NodeLink`].
#[derive(Clone, Copy)]
struct IntendedNode<'m> {
    to: Option<&'m Node>,
    is_identified: bool,
}

/// Search results, by the text of the entry. A search among many nodes gives the same result for each node that lists the entry.
type SearchCache<'m> = HashMap<&'m str, IntendedNode<'m>>;

/// An entry in the list of controllers of the node `from`.
struct Entry<'e, 'm> {
    members: &'e LinkMembers<'m>,
    from: &'m Node,
    asked: &'e LinkAddress<'m>,
    list: &'e [LinkAddress<'m>],
}

impl<'m> Entry<'_, 'm> {
    fn trace(&self, to: &'m Node) -> LinkOutcome<'m> {
        LinkTracer::follow(self.members, self.from, self.asked, to)
    }

    fn intended_node(&self, cache: &mut SearchCache<'m>) -> IntendedNode<'m> {
        let with_id = self.asked.id.map_or(&[][..], |id| self.members.with_id(Some(id)));
        let direct_match = match with_id {
            [] => self.by_name(),
            [only] => Some(*only),
            // Several nodes with this id are alternatives, or one of them has a wrong id.
            _ => self.by_name().filter(|node| node.id() == self.asked.id),
        };
        if direct_match.is_some() {
            return IntendedNode { to: direct_match, is_identified: true };
        }

        let cached = *cache.entry(self.asked.entry.as_str()).or_insert_with(|| self.search(with_id));
        match cached.to {
            Some(to) if !self.members.model.together(self.from, to) => self.search(with_id),
            _ => cached,
        }
    }

    /// Searches the cluster by machine, then among the controllers `with_id` of the entry, and finally by port.
    fn search(&self, with_id: &[&'m Node]) -> IntendedNode<'m> {
        let on_machine = self.by_machine().filter(|node| with_id.is_empty() || node.id() == self.asked.id);
        match on_machine.or_else(|| self.best(with_id.iter().copied())) {
            Some(node) => IntendedNode { to: Some(node), is_identified: true },
            None => IntendedNode { to: self.by_port(), is_identified: false },
        }
    }

    /// Finds the node by a host whose meaning depends on the caller: a container name, or `localhost`.
    fn by_name(&self) -> Option<&'m Node> {
        let Entry { members, from, asked, .. } = *self;
        let host = asked.host()?;

        match members.model.resolve(from, host) {
            ResolvedHost::Node(node) => Some(node),
            ResolvedHost::Own if !address::is_loopback(host) => Some(from),
            ResolvedHost::Own => {
                let all = [from].into_iter().chain(members.at_port(asked.port()?).iter().copied());
                self.on_machine(all.filter(|node| members.model.may_share_host(from, node)))
            }
            ResolvedHost::Outside(_) | ResolvedHost::OtherService | ResolvedHost::Unknown => None,
        }
    }

    /// Finds the node among the members of the cluster that claim the entry's host.
    fn by_machine(&self) -> Option<&'m Node> {
        let members = self.members;
        let ResolvedHost::Outside(host) = members.model.resolve(self.from, self.asked.host()?) else {
            return None;
        };
        self.on_machine(
            members.model.claimed_by(members.cluster, &host).into_iter().filter(|node| members.has(node)),
        )
    }

    /// Picks the intended node among the `nodes` on one machine. There may be none, because a node need not name its machine.
    fn on_machine(&self, nodes: impl Iterator<Item = &'m Node>) -> Option<&'m Node> {
        let found = self.best(nodes)?;
        let is_intended = match self.trace(found) {
            LinkOutcome::Reaches(..)
            | LinkOutcome::Blocked(LinkBarrier::WrongPort { listener: Some(_), .. }) => true,
            _ => found.may_be_controller() && (!self.is_on_shared_machine() || !self.has_other_entry(found)),
        };
        is_intended.then_some(found)
    }

    /// Picks a controller by its port, when neither the id nor the host identifies one.
    fn by_port(&self) -> Option<&'m Node> {
        let members = self.members;
        let candidates = if self.asked.id.is_some() { members.with_id(None) } else { &members.controllers };
        let best = self.best(candidates.iter().copied())?;

        // If all entries have the same port, each controller must accept it, so pick the one with the worst outcome.
        let has_one_port = self.list.iter().all(|other| other.port() == self.asked.port());
        if has_one_port && self.list.len() >= members.controllers.len() {
            return candidates.iter().copied().min_by_key(|node| std::cmp::Reverse(rank(&self.trace(node))));
        }

        let are_all_in_files = members.controllers.len() >= self.list.len() || best.is_for_each_voter();
        (are_all_in_files || !matches!(self.trace(best), LinkOutcome::Blocked(_))).then_some(best)
    }

    /// The candidate to which the connection gets furthest. Ties go to a controller, and then to a node that no other entry refers to.
    fn best(&self, candidates: impl Iterator<Item = &'m Node>) -> Option<&'m Node> {
        let mut missed = Vec::new();
        for node in candidates.filter(|node| self.members.model.together(self.from, node)) {
            match self.trace(node) {
                LinkOutcome::Reaches(..) => return Some(node),
                way => missed.push((node, rank(&way))),
            }
        }
        let best = missed
            .into_iter()
            .min_by_key(|(node, rank)| (*rank, !node.may_be_controller(), self.has_other_entry(node)));
        best.map(|(node, _)| node)
    }

    /// Whether another entry in the list has the same host.
    fn is_on_shared_machine(&self) -> bool {
        self.list.iter().filter(|other| other.host() == self.asked.host()).count() > 1
    }

    /// Whether the node's id, or else its controller port, suggests that it belongs to another entry.
    fn has_other_entry(&self, node: &Node) -> bool {
        if self.asked.id.is_some() && node.id().is_some() {
            return node.id() != self.asked.id;
        }
        let mut ports =
            self.list.iter().filter_map(LinkAddress::port).filter(|port| Some(*port) != self.asked.port());
        ports.any(|port| {
            matches!(
                WantedRole::Controller.on_host_port(self.members.model, node, port),
                AddressTarget::Controller(_)
            )
        })
    }
}

/// Ranks an outcome by how far the connection gets. A lower rank means that it gets further.
fn rank(way: &LinkOutcome<'_>) -> u8 {
    match way {
        LinkOutcome::Reaches(..) => 0,
        LinkOutcome::Unknown(_) => 1,
        LinkOutcome::Blocked(
            LinkBarrier::BoundToLoopback(_)
            | LinkBarrier::BoundElsewhere(_)
            | LinkBarrier::PublishedElsewhere(_),
        ) => 2,
        LinkOutcome::Blocked(LinkBarrier::WrongPort { through, listener })
            if through.is_some() || listener.is_some() =>
        {
            3
        }
        LinkOutcome::Blocked(_) => 4,
    }
}
