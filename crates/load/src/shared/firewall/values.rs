//! The ports, addresses and options in the commands and tasks of both firewalls.

use std::net::{Ipv4Addr, Ipv6Addr};
use std::ops::RangeInclusive;

use kraftlint_model::network::firewall::{AddressRange, FirewallAction, FirewallRule, IneffectiveRuleReason};
use kraftlint_reading::text::Holes as _;

/// How the names of services and profiles start that have no port of Kafka.
const OTHER_SERVICES: [&str; 12] = [
    "apache f", "cockpit", "dhcp", "dns", "http", "nginx", "ntp", "openssh", "smtp", "snmp", "ssh", "zabbix",
];

/// The rules for `9092,9093`, `9092:9094`, `9092-9094` or `ssh`. An empty text means all ports.
pub(super) fn for_ports(written: &str, rule: &FirewallRule) -> Vec<FirewallRule> {
    let mut rules = Vec::new();
    for part in written.to_lowercase().split(',').map(str::trim) {
        if let Some(ports) = port_range(part) {
            rules.push(FirewallRule { ports, ..rule.clone() });
        } else if may_be_kafka(part, rule) {
            rules.push(rule.uncertain());
        }
    }
    rules
}

fn may_be_kafka(service: &str, rule: &FirewallRule) -> bool {
    if rule.allows() {
        return !OTHER_SERVICES.iter().any(|name| service.starts_with(name));
    }
    service.has_hole() || service.contains("kafka") || service.contains("kraft")
}

/// Rules that explain why the ports in `text` stay closed, although `rule` was meant to open them.
pub(super) fn lost(text: &str, rule: &FirewallRule, loss: IneffectiveRuleReason) -> Vec<FirewallRule> {
    if !rule.allows() {
        return Vec::new();
    }
    let ranges = text.split([' ', ',', '/']).filter(|word| is_numeric(word)).filter_map(port_range);
    ranges
        .map(|ports| FirewallRule {
            ports,
            action: FirewallAction::Lost(loss),
            is_certain: true,
            ..rule.clone()
        })
        .collect()
}

/// Is it meant as a port, or as a list or range of ports?
pub(super) fn is_numeric(text: &str) -> bool {
    !text.is_empty() && text.chars().all(|sign| sign.is_ascii_digit() || ",:-".contains(sign))
}

pub(super) fn may_be_tcp(protocol: &str) -> bool {
    !matches!(protocol, "ah" | "dccp" | "esp" | "gre" | "icmp" | "igmp" | "sctp" | "udp" | "vrrp")
}

fn port_range(text: &str) -> Option<RangeInclusive<u16>> {
    if matches!(text, "" | "any") {
        return Some(0..=u16::MAX);
    }
    let (first, last) = text.split_once([':', '-']).unwrap_or((text, text));
    let (first, last): (u16, u16) = (first.parse().ok()?, last.parse().ok()?);
    // firewalld also takes the higher port first.
    Some(first.min(last)..=first.max(last))
}

/// Limits a rule to these addresses.
pub(super) fn for_addresses(source: &str, target: &str, rule: &FirewallRule) -> FirewallRule {
    let (callers, targets) = (network(source), network(target));
    let is_certain = rule.is_certain && callers.is_some() && targets.is_some();
    FirewallRule { callers: callers.flatten(), targets: targets.flatten(), is_certain, ..rule.clone() }
}

/// The addresses of `10.0.0.0/24`, `10.0.0.7` or `any`.
pub(super) fn network(text: &str) -> Option<AddressRange> {
    if matches!(text, "" | "any" | "0.0.0.0/0") {
        return Some(None);
    }
    let (address, bits) = text.split_once('/').unwrap_or((text, "32"));
    if address.parse::<Ipv6Addr>().is_ok() {
        // No node has this address, so the rule can only fit one whose address is unknown.
        return Some(Some(Ipv4Addr::UNSPECIFIED..=Ipv4Addr::UNSPECIFIED));
    }

    let address = address.parse::<Ipv4Addr>().ok()?.to_bits();
    let free = u32::MAX.checked_shr(bits.parse().ok()?).unwrap_or(0);
    Some(Some(Ipv4Addr::from_bits(address & !free)..=Ipv4Addr::from_bits(address | free)))
}

/// Gives the first of these options that a task has, or an empty text.
pub(super) type TaskOptions<'o> = &'o dyn Fn(&[&str]) -> String;

pub(super) fn is_true(option: &str) -> bool {
    matches!(option.to_lowercase().as_str(), "true" | "yes" | "on" | "1")
}
