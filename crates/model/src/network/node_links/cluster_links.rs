//! Collects the links of a cluster: from each node to the controllers that it lists, and to the address that each node advertises.

use super::intended_node::{IntendedNode, IntendedNodeCache, ListedController};
use super::members::LinkMembers;
use super::reachability::LinkTracer;
use super::{
    AddressSource, LinkAddress, LinkOutcome, NodeLink, PeerIndex, UnknownRoute, initial_voters, link_address,
};
use crate::{Cluster, Model, NetworkStack, Node};
use kraftlint_knowledge::kafka::address;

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
    pub fn new(model: &'m Model, cluster: &'m Cluster) -> ClusterLinks<'m> {
        let members = LinkMembers::new(model, cluster);
        ClusterLinks {
            listed: listed_links(&members, link_address::readable_quorum_entries),
            initial: listed_links(&members, |node| initial_voters::entries(node).unwrap_or_default()),
            to_controllers: links_to_controllers(&members),
            to_brokers: links_to_brokers(&members),
        }
    }

    /// The links that end at a controller.
    pub fn quorum_links(&self) -> impl Iterator<Item = &NodeLink<'m>> + Clone {
        self.listed.iter().chain(&self.to_controllers)
    }

    /// The links for the voters or bootstrap servers that `node` lists.
    pub fn listed_on(&self, node: &Node) -> &[NodeLink<'m>] {
        let start = self.listed.partition_point(|link| link.from.node_ref < node.node_ref);
        let end = self.listed.partition_point(|link| link.from.node_ref <= node.node_ref);
        self.listed.get(start..end).unwrap_or_default()
    }

    /// The link by which the other brokers reach `node`.
    pub fn to_broker(&self, node: &Node) -> Option<&NodeLink<'m>> {
        let at =
            self.to_brokers.binary_search_by_key(&Some(node.node_ref), |link| link.to.map(|to| to.node_ref));
        self.to_brokers.get(at.ok()?)
    }
}

/// Returns a link for each of the `entries` of each node that connects to controllers.
fn listed_links<'m>(
    members: &LinkMembers<'m>,
    entries: impl Fn(&'m Node) -> Vec<LinkAddress<'m>>,
) -> Vec<NodeLink<'m>> {
    let mut links = Vec::new();
    let mut cache = IntendedNodeCache::default();

    for &from in members.nodes.iter().filter(|node| node.needs_controllers()) {
        let list = entries(from);
        for asked in &list {
            let entry = ListedController { members, from, asked, list: &list };
            let IntendedNode { to, is_identified } = entry.intended_node(&mut cache);
            let outcome = to.map_or(LinkOutcome::Unknown(UnknownRoute::Node), |to| entry.trace(to));
            links.push(NodeLink { from, address: *asked, to, is_identified, outcome });
        }
    }
    links
}

/// Returns a link to each controller whose address is in no readable voter list, as in a dynamic quorum.
fn links_to_controllers<'m>(members: &LinkMembers<'m>) -> Vec<NodeLink<'m>> {
    let mut unlisted = members.controllers.clone();
    unlisted.retain(|node| !is_listed(members, node));
    unlisted.retain(|node| node.is_meant_as_controller() && node.quorum_list().is_some());
    if unlisted.is_empty() {
        return Vec::new();
    }

    let peers = PeerIndex::new(members.model, members.cluster, Node::needs_controllers);
    unlisted
        .into_iter()
        .filter_map(|to| Some(link_from_peer(members, &peers, to, controller_address(to)?)))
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

/// Returns a link to each broker's inter-broker listener.
fn links_to_brokers<'m>(members: &LinkMembers<'m>) -> Vec<NodeLink<'m>> {
    let peers = PeerIndex::new(members.model, members.cluster, Node::serves_clients);
    let brokers = members.nodes.iter().copied().filter(|node| node.serves_clients());
    brokers.filter_map(|to| Some(link_from_peer(members, &peers, to, broker_address(to)?))).collect()
}

/// Returns the address that the node advertises for its inter-broker listener.
fn broker_address(node: &Node) -> Option<LinkAddress<'_>> {
    let mut listeners = node.advertised_listeners().into_iter();
    let advertised = listeners.find(|entry| node.is_inter_broker_listener(entry.listener.name))?;
    Some(LinkAddress::advertised(AddressSource::Broker, advertised.setting, advertised.listener))
}

/// Traces an address that `to` advertises. All nodes use the same address, so one node in another network stack represents them.
fn link_from_peer<'m>(
    members: &LinkMembers<'m>,
    peers: &PeerIndex<'m>,
    to: &'m Node,
    asked: LinkAddress<'m>,
) -> NodeLink<'m> {
    let from = match asked.source {
        AddressSource::Broker => peers.concurrent_node_in_other_stack(members.model, to),
        _ => peers.node_in_other_stack(members.model, to).filter(|peer| members.model.run_together(peer, to)),
    };
    let from = from.unwrap_or(to);
    NodeLink {
        from,
        address: asked,
        to: Some(to),
        is_identified: true,
        outcome: LinkTracer::follow(members, from, &asked, to),
    }
}
