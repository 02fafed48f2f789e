//! Parses a ufw rule as `parser.py` in ufw 0.36.2 does, and turns it into firewall changes.

use super::changes::{FirewallChange, FirewallEntry, FirewallEntryKind, FirewalldStore, INCOMING, OUTGOING};
use super::values::{
    ineffective_rules, is_port_list, limit_to_addresses, may_be_tcp, parse_network, rules_for_ports,
};
use kraftlint_model::network::firewall::{FirewallAction, FirewallRule, IneffectiveRuleReason};
use kraftlint_reading::source::Span;

/// The most ports that iptables accepts in one rule. A range counts as two.
const MAX_PORTS: usize = 15;

/// The parts of a rule such as `allow in on eth0 proto tcp from 10.0.0.0/24 to any port 9093`. Omitted parts are empty.
#[derive(Default)]
pub(super) struct UfwRule<'p> {
    pub(super) verb: &'p str,
    pub(super) direction: &'p str,
    pub(super) interface: &'p str,
    pub(super) protocol: &'p str,
    pub(super) source: &'p str,
    pub(super) source_ports: &'p str,
    pub(super) target: &'p str,
    pub(super) ports: &'p str,
}

/// What a command does with its rule.
#[derive(Clone, Copy)]
pub(super) enum UfwOperation {
    Append,
    Prepend,
    /// Inserts the rule at a position whose meaning depends on the rules that the machine already has.
    Insert,
    Delete,
}

impl UfwOperation {
    fn to_changes(self, entry: FirewallEntry) -> Vec<FirewallChange> {
        match self {
            UfwOperation::Append => vec![FirewallChange::Add(entry)],
            UfwOperation::Prepend => {
                vec![FirewallChange::Add(FirewallEntry { kind: FirewallEntryKind::First, ..entry })]
            }
            // The rule may come before all others, and certainly applies if none of them matches.
            UfwOperation::Insert => {
                let uncertain_rules = entry.rules.iter().map(FirewallRule::uncertain).collect();
                vec![FirewallChange::AddUntracked(uncertain_rules), FirewallChange::Add(entry)]
            }
            UfwOperation::Delete => vec![FirewallChange::Remove(entry)],
        }
    }
}

/// The end of a connection that a `port` clause refers to.
#[derive(Clone, Copy)]
enum Side {
    From,
    To,
}

impl<'p> UfwRule<'p> {
    /// Parses the `words` of a rule. Returns `None` if ufw rejects them.
    pub(super) fn parse(words: &[&'p str]) -> Option<UfwRule<'p>> {
        let (verb, mut rest) = words.split_first()?;
        let mut rule = UfwRule { verb, ..UfwRule::default() };
        if let [direction @ ("in" | "out"), after @ ..] = rest {
            (rule.direction, rest) = (*direction, after);
            if let ["on", interface, after @ ..] = rest {
                (rule.interface, rest) = (*interface, after);
            }
        }
        if let ["log" | "log-all", after @ ..] = rest {
            rest = after;
        }

        // The short form, as in `allow 9092/tcp`.
        if let ([short], "") = (rest, rule.interface) {
            (rule.ports, rule.protocol) = short.split_once('/').unwrap_or((short, ""));
            return Some(rule);
        }
        rule.with_clauses(rest)
    }

    /// Adds clauses such as `from 10.0.0.7` and `port 9092`. A port belongs to the last `from` or `to` before it.
    fn with_clauses(mut self, words: &[&'p str]) -> Option<UfwRule<'p>> {
        let mut side = None;
        for clause in words.chunks(2) {
            match (clause, side) {
                (&["proto", protocol], _) if self.protocol.is_empty() => self.protocol = protocol,
                (&["from", source], _) if self.source.is_empty() => {
                    (side, self.source) = (Some(Side::From), source)
                }
                (&["to", target], _) if self.target.is_empty() => {
                    (side, self.target) = (Some(Side::To), target)
                }
                // `9092/tcp` is only valid in the short form.
                (&["port", ports], _) if ports.contains('/') => return None,
                (&["port" | "app", ports], Some(Side::From)) => self.source_ports = ports,
                (&["port" | "app", ports], Some(Side::To)) => self.ports = ports,
                _ => return None,
            }
        }
        // The long form needs `from`, `to` or an interface.
        if side.is_none() && self.interface.is_empty() {
            return None;
        }
        Some(self)
    }

    /// Returns the changes that applying `operation` to this rule makes.
    pub(super) fn to_changes(&self, operation: UfwOperation, place: Span) -> Vec<FirewallChange> {
        let Some(zone) = zone_of_direction(self.direction) else { return Vec::new() };
        if self.interface == "lo" || !may_be_tcp(self.protocol) {
            return Vec::new();
        }
        let Some(action) = parse_action(self.verb) else { return vec![FirewallChange::unknown(place)] };

        let mut rule = limit_to_addresses(self.source, self.target, &FirewallRule::for_all(action, place));
        if self.has_invalid_ports() {
            return vec![FirewallChange::AddUntracked(ineffective_rules(
                self.ports,
                &rule,
                IneffectiveRuleReason::Refused,
            ))];
        }
        // A node connects from a random port, so a rule for one source port does not match.
        if self.source_ports.parse::<u16>().is_ok() {
            let rules = ineffective_rules(self.source_ports, &rule, IneffectiveRuleReason::SourcePort);
            return vec![FirewallChange::AddUntracked(rules)];
        }

        // It is unknown which interface and source port a connection uses, so a rule that is limited to some may not match.
        let includes_tcp = is_any(self.protocol) || self.protocol == "tcp";
        rule.is_certain &= self.interface.is_empty() && is_any(self.source_ports) && includes_tcp;
        let rules = rules_for_ports(self.ports, &rule);
        operation.to_changes(FirewallEntry {
            zone: zone.to_owned(),
            key: self.key(),
            kind: FirewallEntryKind::Last,
            store: FirewalldStore::Both,
            rules,
        })
    }

    /// Returns `true` if ufw rejects the destination ports, such as `9092-9094`, or a list without a protocol.
    fn has_invalid_ports(&self) -> bool {
        if !is_port_list(self.ports) {
            // A name is an application profile. `9092/tcp` is refused here, because the protocol is a separate part.
            return self.ports.split_once('/').is_some_and(|(ports, _)| is_port_list(ports));
        }

        // A list or range of ports needs an explicit protocol.
        let max_separators = if is_any(self.protocol) { 0 } else { MAX_PORTS - 1 };
        self.ports.matches([',', ':']).count() > max_separators
            || !self.ports.split(',').all(is_valid_port_or_range)
    }

    /// Returns the key that identifies the rule. It omits the action, because ufw treats rules that only differ in that as the same.
    fn key(&self) -> String {
        let [source, target] = [self.source, self.target]
            .map(|text| parse_network(text).map_or_else(|| text.to_owned(), |range| format!("{range:?}")));
        let parts = [self.interface, self.protocol, &source, self.source_ports, &target, self.ports];
        parts.map(|part| if is_any(part) { "any" } else { part }).join(" ")
    }
}

/// Returns `true` for a port such as `9092`, or an ascending range such as `9092:9094`.
fn is_valid_port_or_range(text: &str) -> bool {
    let parse_port = |text: &str| text.parse::<u16>().ok().filter(|port| *port > 0);
    let Some((first, last)) = text.split_once(':') else { return parse_port(text).is_some() };
    matches!((parse_port(first), parse_port(last)), (Some(first), Some(last)) if first < last)
}

fn is_any(part: &str) -> bool {
    matches!(part, "" | "any")
}

pub(super) fn parse_action(verb: &str) -> Option<FirewallAction> {
    match verb {
        "allow" | "limit" => Some(FirewallAction::Allow),
        "deny" | "reject" => Some(FirewallAction::Deny),
        _ => None,
    }
}

/// Returns the zone for the rules of a `direction`, or `None` for forwarded connections.
pub(super) fn zone_of_direction(direction: &str) -> Option<&'static str> {
    match direction.to_lowercase().as_str() {
        "routed" | "forward" => None,
        "out" | "outgoing" | "output" => Some(OUTGOING),
        _ => Some(INCOMING),
    }
}
