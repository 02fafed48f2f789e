//! The nodes of one cluster, and what their own settings say about where they are.

use std::borrow::Cow;
use std::cell::OnceCell;
use std::net::Ipv4Addr;

use super::{LinkBarrier, LinkOutcome, UnknownRoute, link_address};
use crate::{Cluster, Model, Node, ResolvedHost};
use kraftlint_knowledge::kafka::address;
use kraftlint_knowledge::kafka::listener::Listener;
use kraftlint_knowledge::kafka::voter::Voter;
use kraftlint_reading::hash::HashMap;

pub(super) struct LinkMembers<'m> {
    pub(super) model: &'m Model,
    pub(super) cluster: &'m Cluster,
    pub(super) nodes: Vec<&'m Node>,
    /// Those that may be controllers.
    pub(super) controllers: Vec<&'m Node>,
    by_id: HashMap<Option<i32>, Vec<&'m Node>>,
    pub(super) is_one_deployment: bool,
    /// They list controllers on other machines, whose files are not here.
    pub(super) has_unseen_machines: bool,
    by_port: OnceCell<HashMap<u16, Vec<&'m Node>>>,
    /// By host in lower case.
    voters_by_host: OnceCell<HashMap<Cow<'m, str>, Voter<'m>>>,
    voters_at_own_address: OnceCell<usize>,
}

impl<'m> LinkMembers<'m> {
    pub(super) fn of(model: &'m Model, cluster: &'m Cluster) -> LinkMembers<'m> {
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
        members.has_unseen_machines = !cluster.complete && members.lists_unseen_machines()
            || members.controllers.iter().any(|node| model.is_on_unlisted_hosts(node));
        members
    }

    /// The controllers with this id; with `None`, those whose id is unknown.
    pub(super) fn with_id(&self, id: Option<i32>) -> &[&'m Node] {
        self.by_id.get(&id).map_or(&[], Vec::as_slice)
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

    pub(super) fn has(&self, node: &Node) -> bool {
        self.cluster.nodes.binary_search(&node.at).is_ok()
    }

    fn lists_unseen_machines(&self) -> bool {
        let Some(node) = self.controllers.first() else { return false };
        let mut unseen = link_address::readable(node);
        unseen.retain(|one| one.id.is_none() || self.with_id(one.id).is_empty());
        unseen.retain(|one| one.host().is_some_and(|host| self.is_other_machine(node, host)));
        unseen.len() > self.with_id(None).len()
    }

    fn is_other_machine(&self, node: &Node, host: &str) -> bool {
        let ResolvedHost::Outside(host) = self.model.resolve(node, host) else { return false };
        if !address::is_plain(&host) {
            let is_service = matches!(
                self.model.resolve(node, first_label(&host)),
                ResolvedHost::Node(_) | ResolvedHost::Own
            );
            return !is_service && !self.model.claims(node, &host);
        }

        // A plain name may be a missing service, unless a node of another project has it.
        let mut owners = self.model.claimed(&host).iter().filter_map(|at| self.model.node(*at));
        owners.any(|owner| owner.project() != node.project()) && !self.model.is_of_other_setup(node, &host)
    }

    /// What shows that the voter `node` is not at `host`, the address of a machine.
    pub(super) fn is_elsewhere(&self, node: &'m Node, host: &str) -> Option<LinkOutcome<'m>> {
        let mut bound = node.controller_listeners().unwrap_or_default();
        bound.retain(names_host);
        if bound.is_empty() && self.model.claims(node, host) {
            // A node that advertises nothing claims whatever its own voter says.
            return match node.advertised() {
                Some(_) => None,
                None => self.has_address_of_peer(node, host, &named_listeners(node)),
            };
        }
        let mut own = if bound.is_empty() { named_listeners(node) } else { bound };
        if own.iter().any(|listener| listener.host.as_str().eq_ignore_ascii_case(host)) {
            return None;
        }

        // An address that it has copied does not show where it is.
        own.retain(|listener| !self.is_shared(node, listener.host.as_str()));
        for listener in &own {
            if let Some(voter) = self.voter_at(listener.host.as_str())
                && voter.id != node.id()
            {
                return Some(LinkOutcome::Blocked(LinkBarrier::AtOtherVoter(voter, *listener)));
            }
        }

        if let Some(process) = self.model.process_of(node) {
            own.retain(|listener| !process.is_called(listener.host.as_str()));
        }
        self.has_address_of_peer(node, host, &own).or_else(|| self.has_other_address(node, host, &own))
    }

    /// Is `host` the address of another node of the cluster?
    fn has_address_of_peer(
        &self,
        node: &'m Node,
        host: &str,
        own: &[Listener<'m>],
    ) -> Option<LinkOutcome<'m>> {
        let listener = own.iter().find(|listener| are_neighbours(listener.host.as_str(), host))?;
        let mut there = self.model.claimed_by(self.cluster, host).into_iter();
        let peer = there.find(|other| self.has(other) && other.id() != node.id() && is_at(other, host))?;
        if is_at(node, host) {
            return None;
        }

        // One machine may have two names, but has each port once.
        let ports = node.listener_ports();
        let is_apart =
            node.process.is_none() && peer.listener_ports().iter().any(|port| ports.contains(port));
        Some(LinkOutcome::Blocked(if is_apart {
            LinkBarrier::OtherNode(peer)
        } else {
            LinkBarrier::AtOtherAddress(*listener)
        }))
    }

    /// The quorum may have a network of its own, so another address is only suspect if other voters do fit.
    fn has_other_address(&self, node: &'m Node, host: &str, own: &[Listener<'m>]) -> Option<LinkOutcome<'m>> {
        let fitting = *self.voters_at_own_address.get_or_init(|| {
            self.controllers
                .iter()
                .filter(|one| host_as_voter(one).is_some_and(|host| is_at(one, host)))
                .count()
        });
        if fitting == 0 || is_at(node, host) || self.with_id(node.id()).len() > 1 {
            return None;
        }

        let is_odd_one = fitting > 1 && fitting + 1 >= self.controllers.len();
        match own.iter().find(|listener| are_neighbours(listener.host.as_str(), host)) {
            Some(listener) if is_odd_one => {
                Some(LinkOutcome::Blocked(LinkBarrier::AtOtherAddress(*listener)))
            }
            _ => Some(LinkOutcome::Unknown(UnknownRoute::SecondAddress(
                addresses(node).find(|own| differ(own, host))?,
            ))),
        }
    }

    fn voter_at(&self, host: &str) -> Option<Voter<'m>> {
        let by_host = self.voters_by_host.get_or_init(|| {
            let mut by_host = HashMap::default();
            for (_, voters) in self.nodes.iter().copied().filter_map(Node::voters) {
                for voter in voters.iter() {
                    by_host.entry(address::lower(voter.address.host.as_str())).or_insert(voter);
                }
            }
            by_host
        });
        by_host.get(&*address::lower(host)).copied()
    }

    /// Does another broker advertise the same address at `host`?
    fn is_shared(&self, node: &Node, host: &str) -> bool {
        let own = advertised_ports(node, host);
        let mut there = self.model.claimed_by(self.cluster, &address::lower(host)).into_iter();
        there
            .any(|other| other != node && advertised_ports(other, host).iter().any(|port| own.contains(port)))
    }
}

/// The ports that a broker advertises with this host.
pub(super) fn advertised_ports(node: &Node, host: &str) -> Vec<u16> {
    let all = node.advertised_listeners().into_iter().map(|advertised| advertised.listener);
    all.filter(|one| one.host.as_str().eq_ignore_ascii_case(host)).filter_map(|one| one.port()).collect()
}

fn host_as_voter(node: &Node) -> Option<&str> {
    node.voters()?.1.get(node.id()?)?.host()
}

fn is_at(node: &Node, host: &str) -> bool {
    addresses(node).any(|own| are_same(own, host))
}

/// Those of its listeners, then those in its inventory.
fn addresses(node: &Node) -> impl Iterator<Item = &str> {
    let of_host = node.host.iter().flat_map(|host| host.address.iter().chain([&host.name]));
    named_listeners(node)
        .into_iter()
        .map(|listener| listener.host.as_str())
        .chain(of_host.map(String::as_str))
}

/// The advertised ones first.
fn named_listeners(node: &Node) -> Vec<Listener<'_>> {
    let all = node.advertised().into_iter().chain(node.listeners()).flat_map(|(_, all)| all.iter());
    all.filter(names_host).collect()
}

fn names_host(listener: &Listener<'_>) -> bool {
    listener.host().is_some_and(|host| !address::is_wildcard(host) && !address::is_loopback(host))
}

/// Are these two addresses of the same kind, but not the same? A name may stand for any IP address.
pub(super) fn differ(one: &str, other: &str) -> bool {
    let is_specific = |host| !address::is_wildcard(host) && !address::stays_on_machine(host);
    is_specific(one)
        && is_specific(other)
        && !are_same(one, other)
        && address::is_ip(one) == address::is_ip(other)
}

/// Are these two IP addresses of which neither can stand for the other? A cloud maps public addresses to private ones.
pub(super) fn exclude_each_other(one: &str, other: &str) -> bool {
    let (Ok(one), Ok(other)) = (one.parse::<Ipv4Addr>(), other.parse::<Ipv4Addr>()) else { return false };
    one != other && one.is_private() == other.is_private()
}

/// Are these two addresses in one network, or two names in one domain? A machine seldom has both.
fn are_neighbours(one: &str, other: &str) -> bool {
    if !differ(one, other) {
        return false;
    }
    match address::is_ip(one) {
        true => one.split('.').take(2).eq(other.split('.').take(2)),
        false => one.split('.').skip(1).eq(other.split('.').skip(1)),
    }
}

/// A name may lack its domain.
fn are_same(one: &str, other: &str) -> bool {
    one == other || !address::is_ip(one) && first_label(one).eq_ignore_ascii_case(first_label(other))
}

pub(super) fn first_label(host: &str) -> &str {
    host.split('.').next().unwrap_or(host)
}
