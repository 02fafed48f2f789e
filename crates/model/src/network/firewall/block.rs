//! Whether the firewalls let one node connect to another.

use std::net::Ipv4Addr;

use super::rules::{AddressRange, Firewall, FirewallRule};
use crate::Model;
use crate::kafka::node::Node;
use crate::network::stack::NetworkStack;

/// A rule that keeps one node from a port of another, or may do so.
#[derive(Debug, Clone, Copy)]
pub struct FirewallBlock<'m> {
    /// The rule that decides.
    pub rule: &'m FirewallRule,
    /// The firewall that has it.
    pub firewall: &'m Firewall,
    /// The address of the node that connects, if it is known.
    pub caller: Option<Ipv4Addr>,
    is_certain: bool,
}

impl FirewallBlock<'_> {
    /// Do the files show that the connection fails?
    pub fn is_certain(&self) -> bool {
        self.is_certain
    }
}

impl Model {
    /// What stands in the way when `from` connects to `port` on the machine of `to`.
    pub fn firewall_between<'m>(
        &'m self,
        from: &'m Node,
        to: &'m Node,
        port: u16,
    ) -> Option<FirewallBlock<'m>> {
        let (at_start, at_end) = (self.firewalls_of(from), self.firewalls_of(to));
        if at_start.is_empty() && at_end.is_empty() || !is_remote(to, from) && !self.is_on_unlisted_hosts(to)
        {
            return None;
        }

        let target = address(to, None);
        let connection = Connection { caller: address(from, target.known()), target, port };
        let incoming = at_end.iter().filter_map(|firewall| connection.wall(firewall, &firewall.incoming));
        let outgoing = at_start.iter().filter_map(|firewall| connection.wall(firewall, &firewall.outgoing));

        // KL240 is about the machine of the controller, so that of the caller only raises a doubt.
        let doubts = outgoing.map(|wall| FirewallBlock { is_certain: false, ..wall });
        let mut wall = incoming.chain(doubts).min_by_key(|wall| !wall.is_certain)?;
        // If nothing here opens a port for Kafka, the missing inventory probably does.
        wall.is_certain &= !self.is_on_unlisted_hosts(to) || opens_a_port(wall.firewall, to);
        Some(wall)
    }

    /// The firewalls that connections between this node and other machines must pass.
    pub fn firewalls_of<'m>(&'m self, node: &'m Node) -> &'m [Firewall] {
        // Docker's rules for a published port come before those of the firewall.
        if matches!(node.stack, NetworkStack::Container | NetworkStack::Unknown) {
            return &[];
        }
        match (node.scripted.firewalls.as_deref().unwrap_or_default(), &node.host) {
            ([], Some(host)) => {
                self.hosts.firewalls.get(&host.machine).map(Vec::as_slice).unwrap_or_default()
            }
            (of_scripts, _) => of_scripts,
        }
    }
}

/// Does it open Kafka's usual port, or one of the node's?
fn opens_a_port(firewall: &Firewall, node: &Node) -> bool {
    let mut ports = node.listener_ports().into_iter().chain([9092]);
    ports.any(|port| firewall.incoming.iter().any(|rule| rule.allows() && rule.ports.contains(&port)))
}

fn is_remote(node: &Node, peer: &Node) -> bool {
    match (&node.host, &peer.host) {
        (Some(own), Some(other)) => own.machine != other.machine,
        (None, None) => node.is_on_other_machine_than(peer) || node.is_for_each_voter(),
        _ => false,
    }
}

struct Connection {
    caller: Address,
    target: Address,
    port: u16,
}

impl Connection {
    fn wall<'m>(&self, firewall: &'m Firewall, rules: &'m [FirewallRule]) -> Option<FirewallBlock<'m>> {
        let wall =
            |rule, is_certain| FirewallBlock { rule, firewall, caller: self.caller.known(), is_certain };

        let (mut may_allow, mut may_block) = (None, None);
        for rule in rules {
            match (self.fit(rule), rule.allows()) {
                (Fit::No, _) => {}
                (Fit::Perhaps, true) => may_allow = may_allow.or(Some(rule)),
                (Fit::Perhaps, false) => may_block = may_block.or(Some(rule)),
                (Fit::Yes, true) => break,
                (Fit::Yes, false) => return Some(wall(may_allow.unwrap_or(rule), may_allow.is_none())),
            }
        }
        may_block.map(|rule| wall(rule, false))
    }

    fn fit(&self, rule: &FirewallRule) -> Fit {
        if !rule.ports.contains(&self.port) {
            return Fit::No;
        }
        let at_best = if rule.is_certain { Fit::Yes } else { Fit::Perhaps };
        at_best.min(self.caller.fit(&rule.callers, rule)).min(self.target.fit(&rule.targets, rule))
    }
}

/// Does a rule apply to a connection?
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Fit {
    No,
    Perhaps,
    Yes,
}

/// The address of a node in the network between the nodes.
#[derive(Clone, Copy)]
enum Address {
    Known(Ipv4Addr),
    /// Its machine has this one, but may have another for Kafka. It is enough to pass a firewall, but proves no fault.
    Likely(Ipv4Addr),
    Unknown,
}

impl Address {
    fn known(self) -> Option<Ipv4Addr> {
        match self {
            Address::Known(address) => Some(address),
            Address::Likely(_) | Address::Unknown => None,
        }
    }

    fn fit(self, network: &AddressRange, rule: &FirewallRule) -> Fit {
        let Some(network) = network else { return Fit::Yes };
        match self {
            Address::Known(address) if network.contains(&address) => Fit::Yes,
            Address::Known(_) => Fit::No,
            Address::Likely(address) if rule.allows() && network.contains(&address) => Fit::Yes,
            Address::Likely(address) if !rule.allows() && !network.contains(&address) => Fit::No,
            Address::Likely(_) | Address::Unknown => Fit::Perhaps,
        }
    }
}

/// A node that is not a voter calls from the address that is nearest to its `peer`.
fn address(node: &Node, peer: Option<Ipv4Addr>) -> Address {
    let as_voter = node.voters().and_then(|(_, voters)| voters.get(node.id()?)?.host());
    if let Some(address) = as_voter.and_then(of_machine) {
        return Address::Known(address);
    }

    let distance = |own: &Ipv4Addr| peer.map_or(u32::MAX, |peer| own.to_bits() ^ peer.to_bits());
    let listeners = node.advertised().into_iter().chain(node.listeners()).flat_map(|(_, all)| all.iter());
    let managed_at = node.host.as_ref().and_then(|host| host.address.as_deref());
    let hosts = listeners.filter_map(|listener| listener.host()).chain(managed_at);

    // An address outside the peer's /16 network may be a public one, or only be for clients.
    match hosts.filter_map(of_machine).min_by_key(distance) {
        Some(address) if distance(&address).leading_zeros() >= 16 => Address::Known(address),
        Some(address) => Address::Likely(address),
        None => Address::Unknown,
    }
}

fn of_machine(host: &str) -> Option<Ipv4Addr> {
    host.parse().ok().filter(|address: &Ipv4Addr| !address.is_loopback() && !address.is_unspecified())
}
