//! The nodes of one cluster, and what their own settings say about where they are.

use std::borrow::Cow;
use std::cell::OnceCell;
use std::net::Ipv4Addr;

use super::host_comparison::{
    adds_domain, are_distinct_interfaces, are_same_host, differ_within_one_network, first_label, hosts_differ,
};
use super::{LinkBarrier, LinkOutcome, UnknownRoute, link_address};
use crate::{Cluster, Model, Node, ResolvedHost};
use kraftlint_knowledge::kafka::address;
use kraftlint_knowledge::kafka::listener::Listener;
use kraftlint_knowledge::kafka::voter::Voter;
use kraftlint_reading::hash::HashMap;

/// The nodes of a cluster, indexed for tracing the links between them.
pub(super) struct LinkMembers<'m> {
    pub(super) model: &'m Model,
    pub(super) cluster: &'m Cluster,
    pub(super) nodes: Vec<&'m Node>,
    /// The KRaft nodes that may be controllers.
    pub(super) controllers: Vec<&'m Node>,
    /// The controllers, by node id. Those with an unknown id are under `None`.
    by_id: HashMap<Option<i32>, Vec<&'m Node>>,
    /// Whether all nodes are in one project.
    pub(super) is_one_deployment: bool,
    /// Whether the cluster has controllers on other machines, whose files were not read.
    pub(super) has_unseen_machines: bool,
    /// The index behind [`Self::at_port`].
    by_port: OnceCell<HashMap<u16, Vec<&'m Node>>>,
    /// The first voter with each host (lower case).
    voters_by_host: OnceCell<HashMap<Cow<'m, str>, Voter<'m>>>,
    /// The number of controllers whose voter entry has one of their own addresses, and of those with [a similar name](has_similar_name).
    voters_at_own_address: OnceCell<(usize, usize)>,
}

impl<'m> LinkMembers<'m> {
    pub(super) fn new(model: &'m Model, cluster: &'m Cluster) -> LinkMembers<'m> {
        let nodes = Vec::from_iter(cluster.nodes.iter().filter_map(|at| model.node(*at)));
        let mut controllers = nodes.clone();
        controllers.retain(|node| node.is_kraft() && node.may_be_controller());

        let mut by_id: HashMap<_, Vec<_>> = HashMap::default();
        for node in &controllers {
            by_id.entry(node.id()).or_default().push(*node);
        }

        let mut members = LinkMembers {
            model,
            cluster,
            is_one_deployment: model.is_in_one_project(cluster),
            has_unseen_machines: false,
            nodes,
            controllers,
            by_id,
            by_port: OnceCell::new(),
            voters_by_host: OnceCell::new(),
            voters_at_own_address: OnceCell::new(),
        };
        members.has_unseen_machines = (!cluster.is_complete && members.lists_unseen_machines())
            || members.controllers.iter().any(|node| model.is_on_unlisted_hosts(node));
        members
    }

    /// The controllers with this id.
    pub(super) fn with_id(&self, id: i32) -> &[&'m Node] {
        self.by_id.get(&Some(id)).map_or(&[], Vec::as_slice)
    }

    /// The controllers whose id is unknown.
    pub(super) fn with_unknown_id(&self) -> &[&'m Node] {
        self.by_id.get(&None).map_or(&[], Vec::as_slice)
    }

    /// The controllers that serve the quorum on this port; if there are none, one node with another listener there.
    pub(super) fn at_port(&self, port: u16) -> &[&'m Node] {
        self.by_port.get_or_init(|| self.index_ports()).get(&port).map_or(&[], Vec::as_slice)
    }

    fn index_ports(&self) -> HashMap<u16, Vec<&'m Node>> {
        let mut by_port: HashMap<_, Vec<_>> = HashMap::default();
        for &node in &self.controllers {
            for port in node.controller_listeners().iter().flatten().filter_map(Listener::port) {
                by_port.entry(port).or_default().push(node);
            }
        }
        for &node in &self.nodes {
            for port in node.listener_ports() {
                by_port.entry(port).or_insert_with(|| vec![node]);
            }
        }
        by_port
    }

    pub(super) fn contains(&self, node: &Node) -> bool {
        self.cluster.nodes.binary_search(&node.node_ref).is_ok()
    }

    /// Whether the first controller lists more controllers on other machines than the nodes in the files can account for.
    fn lists_unseen_machines(&self) -> bool {
        let Some(node) = self.controllers.first() else { return false };
        let mut unseen = link_address::readable_quorum_entries(node);
        unseen.retain(|entry| entry.id.is_none_or(|id| self.with_id(id).is_empty()));
        unseen.retain(|entry| entry.host().is_some_and(|host| self.is_other_machine(node, host)));
        unseen.len() > self.with_unknown_id().len()
    }

    /// Whether `host`, as used by `node`, is the address of another machine.
    fn is_other_machine(&self, node: &Node, host: &str) -> bool {
        let ResolvedHost::Outside(host) = self.model.resolve(node, host) else { return false };
        if !address::is_single_label_host(&host) {
            let is_service = matches!(
                self.model.resolve(node, first_label(&host)),
                ResolvedHost::Node(_) | ResolvedHost::OwnStack
            );
            return !is_service && !self.model.claims(node, &host);
        }

        // A plain name may be a missing service, unless a node of another project has it.
        let mut owners = self.model.nodes_claiming(&host).iter().filter_map(|at| self.model.node(*at));
        owners.any(|owner| owner.project() != node.project())
            && !self.model.names_only_unrelated_containers(node, &host)
    }

    /// Returns a barrier if `host`, the address of the voter `node`, belongs to another cluster instead of this one.
    pub(super) fn owner_in_other_cluster(
        &self,
        node: &'m Node,
        host: &str,
        port: u16,
    ) -> Option<LinkBarrier<'m>> {
        let model = self.model;
        // Unrelated clusters often use the same short names, and the same names of Kubernetes Services.
        let is_local_name =
            || address::is_single_label_host(host) || host.split('.').any(|label| label == "svc");
        if model.claims(node, host) || is_local_name() || node.has_address(host) {
            return None;
        }
        let owner = model.cluster_nodes_claiming(self.cluster, host).into_iter().find(|other| {
            !self.contains(other)
                && !model.may_be_unused(other)
                && is_for_own_quorum(other, host, port)
                && machine_addresses(model, other).any(|address| address.eq_ignore_ascii_case(host))
        })?;

        // Nodes with an IP address or a full name in common are two configurations of one machine.
        let is_on_owners_machine = machine_addresses(model, node)
            .any(|own| !address::is_single_label_host(own) && owner.has_address(own));
        if is_on_owners_machine
            || node.advertised_and_opened_listeners().any(|listener| listener.host().is_none())
        {
            return None;
        }

        // A dedicated controller often has no address in its settings. Its machine is then only in question if the owner is a
        // broker, and the brokers of this cluster are elsewhere.
        let has_machine = |node: &&Node| machine_addresses(model, node).next().is_some();
        if !has_machine(&node) && (owner.is_controller() || !self.nodes.iter().any(has_machine)) {
            return None;
        }

        let own_address = machine_addresses(model, node).find(|own| {
            hosts_differ(own, host)
                && (own.parse::<Ipv4Addr>().is_err() || are_distinct_interfaces(own, host))
        });
        Some(LinkBarrier::OtherCluster { owner, own_address })
    }

    /// Returns an outcome if the addresses of the voter `node` suggest that it is not on the machine `host`.
    pub(super) fn evidence_of_other_host(&self, node: &'m Node, host: &str) -> Option<LinkOutcome<'m>> {
        let mut bound = node.controller_listeners().unwrap_or_default();
        bound.retain(has_specific_host);
        if bound.is_empty() && self.model.claims(node, host) {
            // A node that advertises nothing claims whatever its own voter says.
            return match node.advertised() {
                Some(_) => None,
                None => self.check_address_of_peer(node, host, &listeners_with_specific_host(node)),
            };
        }

        let mut listeners = if bound.is_empty() { listeners_with_specific_host(node) } else { bound };
        if listeners.iter().any(|listener| listener.host.as_str().eq_ignore_ascii_case(host)) {
            return None;
        }

        // An address that another broker also advertises was probably copied, so it does not show where the node is.
        listeners.retain(|listener| !self.is_advertised_by_other(node, listener.host.as_str()));
        for listener in &listeners {
            if let Some(voter) = self.voter_at(listener.host.as_str())
                && voter.id != node.id()
            {
                return Some(LinkOutcome::Blocked(LinkBarrier::AtOtherVoter(voter, *listener)));
            }
        }

        if let Some(process) = self.model.process_of(node) {
            listeners.retain(|listener| !process.has_host_name(listener.host.as_str()));
        }
        self.check_address_of_peer(node, host, &listeners)
            .or_else(|| self.check_other_address(node, host, &listeners))
    }

    /// Returns a blocked outcome if `host` belongs to another node of the cluster, and one of `listeners` has a similar address.
    fn check_address_of_peer(
        &self,
        node: &'m Node,
        host: &str,
        listeners: &[Listener<'m>],
    ) -> Option<LinkOutcome<'m>> {
        let listener =
            listeners.iter().find(|listener| differ_within_one_network(listener.host.as_str(), host))?;
        let mut claimants = self.model.cluster_nodes_claiming(self.cluster, host).into_iter();
        let peer = claimants
            .find(|other| self.contains(other) && other.id() != node.id() && other.has_address(host))?;
        if node.has_address(host) {
            return None;
        }

        // One machine may have two names, but two nodes on it cannot listen on the same port.
        let ports = node.listener_ports();
        let is_on_other_machine =
            node.process.is_none() && peer.listener_ports().iter().any(|port| ports.contains(port));
        Some(LinkOutcome::Blocked(if is_on_other_machine {
            LinkBarrier::OtherNode(peer)
        } else {
            LinkBarrier::AtOtherAddress(*listener)
        }))
    }

    /// Returns an outcome if the node has a different address than `host`, the address in its voter entry.
    ///
    /// The quorum may have its own network, so the difference is only suspicious if other voters match the addresses of their nodes.
    fn check_other_address(
        &self,
        node: &'m Node,
        host: &str,
        listeners: &[Listener<'m>],
    ) -> Option<LinkOutcome<'m>> {
        let count_voters = |is_at: fn(&Node, &str) -> bool| {
            self.controllers
                .iter()
                .filter(|voter| voter.host_as_voter().is_some_and(|host| is_at(voter, host)))
                .count()
        };
        let (matching_voters, similar_voters) = *self
            .voters_at_own_address
            .get_or_init(|| (count_voters(Node::has_address), count_voters(has_similar_name)));
        // If the whole quorum has a domain of its own, the first labels still show which voter is which node.
        let is_expected = match matching_voters {
            0 => similar_voters == 0 || has_similar_name(node, host),
            _ => node.has_address(host),
        };
        if is_expected || self.by_id.get(&node.id()).is_some_and(|controllers| controllers.len() > 1) {
            return None;
        }

        // The address is only taken for a mistake if at least two voters match their nodes, and at most one does not.
        let is_only_mismatch = matching_voters > 1 && matching_voters + 1 >= self.controllers.len();
        match listeners.iter().find(|listener| differ_within_one_network(listener.host.as_str(), host)) {
            Some(listener) if is_only_mismatch => {
                Some(LinkOutcome::Blocked(LinkBarrier::AtOtherAddress(*listener)))
            }
            _ => Some(LinkOutcome::Unknown(UnknownRoute::SecondAddress(
                addresses(node).find(|address| hosts_differ(address, host))?,
            ))),
        }
    }

    /// Returns the first voter with this host in any node's voter list.
    fn voter_at(&self, host: &str) -> Option<Voter<'m>> {
        let by_host = self.voters_by_host.get_or_init(|| {
            let mut by_host = HashMap::default();
            for (_, voters) in self.nodes.iter().copied().filter_map(Node::voters) {
                for voter in voters.iter() {
                    by_host.entry(address::to_lower_case(voter.address.host.as_str())).or_insert(voter);
                }
            }
            by_host
        });
        by_host.get(&*address::to_lower_case(host)).copied()
    }

    /// Whether another broker advertises `host` with one of the ports that `node` advertises it with.
    fn is_advertised_by_other(&self, node: &Node, host: &str) -> bool {
        let ports = advertised_ports(node, host);
        let mut claimants =
            self.model.cluster_nodes_claiming(self.cluster, &address::to_lower_case(host)).into_iter();
        claimants.any(|other| {
            other != node && advertised_ports(other, host).iter().any(|port| ports.contains(port))
        })
    }
}

/// The ports that a broker advertises with this host.
pub(super) fn advertised_ports(node: &Node, host: &str) -> Vec<u16> {
    let listeners = node.advertised_listeners().into_iter().map(|advertised| advertised.listener);
    listeners
        .filter(|listener| listener.host.as_str().eq_ignore_ascii_case(host))
        .filter_map(|listener| listener.port())
        .collect()
}

/// Whether the name `host` has the same first label as one of the node's addresses.
fn has_similar_name(node: &Node, host: &str) -> bool {
    !address::is_ip(host)
        && addresses(node).any(|own| first_label(own).eq_ignore_ascii_case(first_label(host)))
}

/// Whether `host:port`, an address on the machine of `owner`, is used by the owner's cluster: the owner lists it, or is a
/// controller with that port. Otherwise two clusters may just share a machine.
fn is_for_own_quorum(owner: &Node, host: &str, port: u16) -> bool {
    let entries = owner.quorum_addresses().unwrap_or_default();
    let mut controller_listeners = owner.controller_listeners().into_iter().flatten();
    entries.iter().any(|entry| entry.port == port && entry.host.eq_ignore_ascii_case(host))
        || (owner.is_controller() && controller_listeners.any(|listener| listener.port() == Some(port)))
}

impl Node {
    /// Whether the node's listeners or its inventory give it the address `host`.
    pub fn has_address(&self, host: &str) -> bool {
        // An inventory's `mq1` does not stand for `mq1.staging.example` if the node advertises `mq1.prod.example`.
        let has_full_name = |short| addresses(self).any(|full| adds_domain(full, short));
        addresses(self).any(|address| are_same_host(address, host) && !has_full_name(address))
    }
}

/// The addresses of the node's machine. A container's `hostname` is one if it has a domain, and the project has no other node.
fn machine_addresses<'m>(model: &'m Model, node: &'m Node) -> impl Iterator<Item = &'m str> {
    let hostname = model.process_of(node).and_then(|process| process.instance.hostname()?.known_str());
    let is_only_node = || node.project().is_some_and(|project| model.nodes_of(project).nth(1).is_none());
    let full_hostname = hostname.filter(|name| name.contains('.') && is_only_node());
    addresses(node).filter(move |address| {
        !address::stays_on_machine(address)
            && (Some(*address) == full_hostname
                || matches!(model.resolve(node, address), ResolvedHost::Outside(_)))
    })
}

/// The hosts of the node's listeners, followed by its address and name in the inventory.
fn addresses(node: &Node) -> impl Iterator<Item = &str> {
    let from_inventory = node.host.iter().flat_map(|host| host.address.iter().chain([&host.name]));
    listeners_with_specific_host(node)
        .into_iter()
        .map(|listener| listener.host.as_str())
        .chain(from_inventory.map(String::as_str))
}

/// The listeners whose host is known and is neither loopback nor a wildcard. Advertised listeners come first.
fn listeners_with_specific_host(node: &Node) -> Vec<Listener<'_>> {
    node.advertised_and_opened_listeners().filter(has_specific_host).collect()
}

fn has_specific_host(listener: &Listener<'_>) -> bool {
    listener.host().is_some_and(|host| !address::is_wildcard(host) && !address::is_loopback(host))
}
