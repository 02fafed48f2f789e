//! Parses the ports, addresses and task options that ufw and firewalld have in common.

use std::net::{Ipv4Addr, Ipv6Addr};
use std::ops::RangeInclusive;

use kraftlint_model::network::firewall::{AddressRange, FirewallAction, FirewallRule, IneffectiveRuleReason};
use kraftlint_reading::text::Holes as _;

/// Name prefixes of firewalld services and ufw application profiles that do not include a Kafka port.
const NON_KAFKA_SERVICES: [&str; 12] = [
    "apache f", "cockpit", "dhcp", "dns", "http", "nginx", "ntp", "openssh", "smtp", "snmp", "ssh", "zabbix",
];

/// Returns copies of `rule` for the ports in `9092,9093`, `9092:9094` or `9092-9094`. An empty text means all ports.
///
/// The ports of a named service are unknown, so it gives an uncertain rule, or none if it is unrelated to Kafka, like `ssh`.
pub(super) fn rules_for_ports(written: &str, rule: &FirewallRule) -> Vec<FirewallRule> {
    let mut rules = Vec::new();
    for part in written.to_lowercase().split(',').map(str::trim) {
        if let Some(ports) = parse_port_range(part) {
            rules.push(FirewallRule { ports, ..rule.clone() });
        } else if may_affect_kafka(part, rule) {
            rules.push(rule.uncertain());
        }
    }
    rules
}

/// Returns `true` if a rule for the named `service` may open or close a Kafka port.
///
/// Any unfamiliar service may open one. A service is only assumed to close one if its name suggests Kafka or is partly unknown.
fn may_affect_kafka(service: &str, rule: &FirewallRule) -> bool {
    if rule.allows() {
        return !NON_KAFKA_SERVICES.iter().any(|name| service.starts_with(name));
    }
    service.has_hole() || service.contains("kafka") || service.contains("kraft")
}

/// Returns rules that explain why the ports in `text` stay closed, although `rule` was meant to open them.
pub(super) fn ineffective_rules(
    text: &str,
    rule: &FirewallRule,
    reason: IneffectiveRuleReason,
) -> Vec<FirewallRule> {
    if !rule.allows() {
        return Vec::new();
    }
    let ranges = text.split([' ', ',', '/']).filter(|word| is_port_list(word)).filter_map(parse_port_range);
    ranges
        .map(|ports| FirewallRule {
            ports,
            action: FirewallAction::Ineffective(reason),
            is_certain: true,
            ..rule.clone()
        })
        .collect()
}

/// Returns `true` if `text` looks like a port, or a list or range of ports. It need not be valid.
pub(super) fn is_port_list(text: &str) -> bool {
    !text.is_empty() && text.chars().all(|character| character.is_ascii_digit() || ",:-".contains(character))
}

/// Returns `true` unless `protocol` is a known protocol other than TCP.
pub(super) fn may_be_tcp(protocol: &str) -> bool {
    !matches!(protocol, "ah" | "dccp" | "esp" | "gre" | "icmp" | "igmp" | "sctp" | "udp" | "vrrp")
}

fn parse_port_range(text: &str) -> Option<RangeInclusive<u16>> {
    if matches!(text, "" | "any") {
        return Some(0..=u16::MAX);
    }
    let (first, last) = text.split_once([':', '-']).unwrap_or((text, text));
    let (first, last): (u16, u16) = (first.parse().ok()?, last.parse().ok()?);
    // firewalld also takes the higher port first.
    Some(first.min(last)..=first.max(last))
}

/// Returns `rule` limited to these source and destination addresses. It becomes uncertain if either cannot be parsed.
pub(super) fn limit_to_addresses(source: &str, target: &str, rule: &FirewallRule) -> FirewallRule {
    let (callers, targets) = (parse_network(source), parse_network(target));
    let is_certain = rule.is_certain && callers.is_some() && targets.is_some();
    FirewallRule { callers: callers.flatten(), targets: targets.flatten(), is_certain, ..rule.clone() }
}

/// Parses `10.0.0.0/24`, `10.0.0.7` or `any`. Returns `None` for an invalid text, and `Some(None)` for all addresses.
pub(super) fn parse_network(text: &str) -> Option<AddressRange> {
    if matches!(text, "" | "any" | "0.0.0.0/0") {
        return Some(None);
    }
    let (address, prefix_length) = text.split_once('/').unwrap_or((text, "32"));
    if address.parse::<Ipv6Addr>().is_ok() {
        // IPv6 is not modelled. No node has the address 0.0.0.0, so the rule can only match a node whose address is unknown.
        return Some(Some(Ipv4Addr::UNSPECIFIED..=Ipv4Addr::UNSPECIFIED));
    }

    let address = address.parse::<Ipv4Addr>().ok()?.to_bits();
    let host_mask = u32::MAX.checked_shr(prefix_length.parse().ok()?).unwrap_or(0);
    Some(Some(Ipv4Addr::from_bits(address & !host_mask)..=Ipv4Addr::from_bits(address | host_mask)))
}

/// Looks up an option of an Ansible task by its aliases. Returns the value of the first one present, or an empty string.
pub(super) type TaskOptions<'o> = &'o dyn Fn(&[&str]) -> String;

/// Returns `true` if the value of a task option is a true Boolean, such as `yes`.
pub(super) fn is_true(option: &str) -> bool {
    matches!(option.to_lowercase().as_str(), "true" | "yes" | "on" | "1")
}
