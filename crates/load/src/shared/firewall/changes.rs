//! The changes to a firewall, and what they add up to.

use std::net::Ipv4Addr;
use std::ops::RangeInclusive;

use crate::shared::prelude::*;
use model::firewall::{Firewall, Manager, Passage, Rule};

/// How the names of services and profiles start that have no port of Kafka.
const OTHER_SERVICES: [&str; 12] = [
    "apache f", "cockpit", "dhcp", "dns", "http", "nginx", "ntp", "openssh", "smtp", "snmp", "ssh", "zabbix",
];

#[derive(Clone)]
pub(crate) enum Change {
    /// A task turns it on.
    Start(Span),
    /// A task only works if it is on.
    Use(Span),
    Stop,
    /// Whether it lets through what no rule is for.
    AllowsRest(bool),
    Add(Rule),
    /// A rule that goes before all others.
    Prepend(Rule),
}

/// In the order of their tasks.
pub(crate) type Changes = Vec<(Manager, Change)>;

impl Change {
    pub(crate) fn unknown(place: Span) -> Change {
        Change::Add(Rule::for_all(Passage::Unknown, place))
    }

    pub(crate) fn denies(&self) -> bool {
        matches!(self, Change::Add(rule) if rule.passage == Passage::Denied)
    }
}

/// Something that may open any port in any firewall.
pub(crate) fn unknown(place: Span) -> Changes {
    Vec::from([Manager::Ufw, Manager::Firewalld].map(|manager| (manager, Change::unknown(place))))
}

/// The firewalls that are on in the end.
pub(crate) fn firewalls(changes: &Changes) -> Vec<Firewall> {
    [Manager::Ufw, Manager::Firewalld].into_iter().filter_map(|manager| firewall(manager, changes)).collect()
}

fn firewall(manager: Manager, changes: &Changes) -> Option<Firewall> {
    let mut rules = Vec::new();
    let (mut started, mut is_stopped, mut allows_rest) = (None, false, false);
    for (_, change) in changes.iter().filter(|(own, _)| *own == manager) {
        match change {
            Change::Start(place) => (started, is_stopped) = (Some(*place), false),
            Change::Use(place) => started = started.or(Some(*place)),
            Change::Stop => is_stopped = true,
            Change::AllowsRest(allows) => allows_rest = *allows,
            Change::Add(rule) => rules.push(rule.clone()),
            Change::Prepend(rule) => rules.insert(0, rule.clone()),
        }
    }

    rules.push(Rule::for_all(if allows_rest { Passage::Open } else { Passage::Closed }, started?));
    (!is_stopped).then_some(Firewall { manager, rules })
}

/// The rules for `9092,9093`, `9092:9094/tcp`, `9092-9094/tcp` or `ssh`. An empty text means all ports.
pub(super) fn for_ports(written: &str, rule: &Rule) -> Vec<Change> {
    // The shell makes several words of `{9092,9093}/tcp`.
    if let Some((list, end)) = written.strip_prefix('{').and_then(|rest| rest.split_once('}'))
        && !list.contains('{')
        && !end.contains('{')
    {
        return list.split(',').flat_map(|item| for_ports(&(item.replace("..", "-") + end), rule)).collect();
    }

    let (ports, protocol) = written.split_once('/').unwrap_or((written, ""));
    if !may_be_tcp(protocol) || OTHER_SERVICES.iter().any(|name| ports.to_lowercase().starts_with(name)) {
        return Vec::new();
    }

    let mut changes = Vec::new();
    for part in ports.split(',') {
        match port_range(part.trim()) {
            Some(ports) => changes.push(Change::Add(Rule { ports, ..rule.clone() })),
            None if rule.passage == Passage::Denied => {}
            None => changes.push(Change::Add(Rule { passage: Passage::Unknown, ..rule.clone() })),
        }
    }
    changes
}

pub(super) fn may_be_tcp(protocol: &str) -> bool {
    !matches!(protocol, "ah" | "dccp" | "esp" | "gre" | "icmp" | "igmp" | "sctp" | "udp" | "vrrp")
}

fn port_range(text: &str) -> Option<RangeInclusive<u16>> {
    if text.is_empty() {
        return Some(0..=u16::MAX);
    }
    let (first, last) = text.split_once([':', '-']).unwrap_or((text, text));
    Some(first.parse().ok()?..=last.parse().ok()?)
}

/// A rule that lets `source` reach all ports.
pub(super) fn allowing(source: &str, place: Span) -> Rule {
    Rule { callers: network(source), ..Rule::for_all(Passage::Open, place) }
}

/// The addresses of `10.0.0.0/24` or `10.0.0.7`.
fn network(text: &str) -> Option<RangeInclusive<Ipv4Addr>> {
    let (address, bits) = text.split_once('/').unwrap_or((text, "32"));
    let address = address.parse::<Ipv4Addr>().ok()?.to_bits();
    let free = u32::MAX.checked_shr(bits.parse().ok()?).unwrap_or(0);
    Some(Ipv4Addr::from_bits(address & !free)..=Ipv4Addr::from_bits(address | free))
}

/// Gives the first of these options that a task has, or an empty text.
pub(super) type Options<'o> = &'o dyn Fn(&[&str]) -> String;

pub(super) fn is_true(option: &str) -> bool {
    matches!(option.to_lowercase().as_str(), "true" | "yes" | "on" | "1")
}
