//! Whether the firewalls let one node connect to another.

use std::net::Ipv4Addr;

use super::rules::{AddressRange, Firewall, FirewallRule};
use crate::Model;
use crate::kafka::node::Node;
use crate::network::stack::NetworkStack;

const DEFAULT_BROKER_PORT: u16 = 9092;

/// Two addresses with this many leading bits in common are assumed to be in one network.
const SAME_NETWORK_PREFIX_BITS: u32 = 16;

/// A firewall rule that blocks a connection between two nodes, or may block it.
#[derive(Debug, Clone, Copy)]
pub struct FirewallBlock<'m> {
    /// The blocking rule, or an earlier rule that may allow the connection.
    pub rule: &'m FirewallRule,
    /// The firewall that contains `rule`.
    pub firewall: &'m Firewall,
    /// The address of the node that connects, if it is known.
    pub caller: Option<Ipv4Addr>,
    is_certain: bool,
}

impl FirewallBlock<'_> {
    /// Whether the files prove that the connection fails.
    pub fn is_certain(&self) -> bool {
        self.is_certain
    }
}

impl Model {
    /// Returns the rule that blocks, or may block, a connection from `from` to `port` on the machine of `to`.
    pub fn firewall_between<'m>(
        &'m self,
        from: &'m Node,
        to: &'m Node,
        port: u16,
    ) -> Option<FirewallBlock<'m>> {
        let (caller_firewalls, target_firewalls) = (self.firewalls_of(from), self.firewalls_of(to));
        if caller_firewalls.is_empty() && target_firewalls.is_empty() {
            return None;
        }
        // A connection within one machine passes no firewall.
        if !is_remote(to, from) && !self.is_on_unlisted_hosts(to) {
            return None;
        }

        let target = node_address(to, None);
        let connection = Connection { caller: node_address(from, target.known()), target, port };
        let incoming = target_firewalls
            .iter()
            .filter_map(|firewall| connection.blocked_by(firewall, &firewall.incoming));
        let outgoing = caller_firewalls
            .iter()
            .filter_map(|firewall| connection.blocked_by(firewall, &firewall.outgoing));

        // KL240 is about the controller's machine, so a block by the caller's firewall is never reported as certain.
        let possible_blocks = outgoing.map(|block| FirewallBlock { is_certain: false, ..block });
        // A certain block is preferred, because `false` sorts first.
        let mut block = incoming.chain(possible_blocks).min_by_key(|block| !block.is_certain)?;
        // If nothing here opens a port for Kafka, the missing inventory probably does.
        if self.is_on_unlisted_hosts(to) && !opens_kafka_port(block.firewall, to) {
            block.is_certain = false;
        }
        Some(block)
    }

    /// The firewalls that connections between this node and other machines must pass.
    pub fn firewalls_of<'m>(&'m self, node: &'m Node) -> &'m [Firewall] {
        // Docker's rules for a published port come before those of the firewall.
        if matches!(node.stack, NetworkStack::Container | NetworkStack::Unknown) {
            return &[];
        }
        match (node.machine_setup.firewalls.as_deref().unwrap_or_default(), &node.host) {
            ([], Some(host)) => {
                self.hosts.firewalls.get(&host.machine).map(Vec::as_slice).unwrap_or_default()
            }
            (from_scripts, _) => from_scripts,
        }
    }
}

/// Whether the firewall has a rule that allows incoming connections to 9092 or to one of the node's listener ports.
fn opens_kafka_port(firewall: &Firewall, node: &Node) -> bool {
    let mut ports = node.listener_ports().into_iter().chain([DEFAULT_BROKER_PORT]);
    ports.any(|port| firewall.incoming.iter().any(|rule| rule.allows() && rule.ports.contains(&port)))
}

/// Whether the files show that connections from `peer` to `node` cross from one machine to another.
fn is_remote(node: &Node, peer: &Node) -> bool {
    match (&node.host, &peer.host) {
        (Some(own), Some(other)) => own.machine != other.machine,
        (None, None) => node.is_on_other_machine_than(peer) || node.is_template_for_all_voters(),
        _ => false,
    }
}

/// A TCP connection that is checked against firewall rules.
struct Connection {
    caller: Address,
    target: Address,
    port: u16,
}

impl Connection {
    /// Evaluates `rules` in order, and returns the block that they cause or may cause.
    fn blocked_by<'m>(&self, firewall: &'m Firewall, rules: &'m [FirewallRule]) -> Option<FirewallBlock<'m>> {
        let block =
            |rule, is_certain| FirewallBlock { rule, firewall, caller: self.caller.known(), is_certain };

        let (mut may_allow, mut may_block) = (None, None);
        for rule in rules {
            match (self.matches(rule), rule.allows()) {
                (RuleMatch::No, _) => {}
                (RuleMatch::Perhaps, true) => may_allow = may_allow.or(Some(rule)),
                (RuleMatch::Perhaps, false) => may_block = may_block.or(Some(rule)),
                (RuleMatch::Yes, true) => break,
                // An earlier rule that may allow the connection makes the block uncertain.
                (RuleMatch::Yes, false) => {
                    return Some(block(may_allow.unwrap_or(rule), may_allow.is_none()));
                }
            }
        }
        may_block.map(|rule| block(rule, false))
    }

    fn matches(&self, rule: &FirewallRule) -> RuleMatch {
        if !rule.ports.contains(&self.port) {
            return RuleMatch::No;
        }
        let at_best = if rule.is_certain { RuleMatch::Yes } else { RuleMatch::Perhaps };
        at_best.min(self.caller.matches(&rule.callers, rule)).min(self.target.matches(&rule.targets, rule))
    }
}

/// Whether a rule applies to a connection. The variants are ordered, so that `min` combines several conditions.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum RuleMatch {
    No,
    Perhaps,
    Yes,
}

/// The address of a node in the network between the nodes.
#[derive(Clone, Copy)]
enum Address {
    Known(Ipv4Addr),
    /// The node's machine has this address, but may use another one for Kafka. This can match an allow rule, but never proves a block.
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

    /// Returns whether this address is in `network`, which is the source or the destination range of `rule`.
    fn matches(self, network: &AddressRange, rule: &FirewallRule) -> RuleMatch {
        let Some(network) = network else { return RuleMatch::Yes };
        match self {
            Address::Known(address) if network.contains(&address) => RuleMatch::Yes,
            Address::Known(_) => RuleMatch::No,
            Address::Likely(address) if rule.allows() && network.contains(&address) => RuleMatch::Yes,
            Address::Likely(address) if !rule.allows() && !network.contains(&address) => RuleMatch::No,
            Address::Likely(_) | Address::Unknown => RuleMatch::Perhaps,
        }
    }
}

/// Returns the node's IP address in the voter list, or else its address with the longest common prefix with `peer`.
fn node_address(node: &Node, peer: Option<Ipv4Addr>) -> Address {
    let as_voter = node.host_as_voter();
    if let Some(address) = as_voter.and_then(machine_address) {
        return Address::Known(address);
    }

    let distance = |own: &Ipv4Addr| peer.map_or(u32::MAX, |peer| own.to_bits() ^ peer.to_bits());
    let listeners = node.advertised_and_opened_listeners();
    let inventory_address = node.host.as_ref().and_then(|host| host.address.as_deref());
    let hosts = listeners.filter_map(|listener| listener.host()).chain(inventory_address);

    // An address outside the peer's /16 network may be a public one, or only be for clients.
    match hosts.filter_map(machine_address).min_by_key(distance) {
        Some(address) if distance(&address).leading_zeros() >= SAME_NETWORK_PREFIX_BITS => {
            Address::Known(address)
        }
        Some(address) => Address::Likely(address),
        None => Address::Unknown,
    }
}

/// Parses `host` as an IPv4 address, unless it is a loopback address or `0.0.0.0`.
fn machine_address(host: &str) -> Option<Ipv4Addr> {
    host.parse().ok().filter(|address: &Ipv4Addr| !address.is_loopback() && !address.is_unspecified())
}
