//! The command `ufw`, as its `parser.py` reads it in 0.36.2, and the module of community.general that runs it.

use super::changes::{FirewallChange, FirewallEntry, FirewallEntryKind, FirewalldStore, OUTGOING};
use super::values::{TaskOptions, for_addresses, for_ports, is_numeric, is_true, lost, may_be_tcp, network};
use crate::shared::prelude::*;
use kraftlint_model::network::firewall::{FirewallAction, FirewallRule, IneffectiveRuleReason};
use kraftlint_reading::text::Holes as _;

/// The parts of a rule. Those that it does not have are empty.
#[derive(Default)]
struct Parts<'p> {
    verb: &'p str,
    direction: &'p str,
    interface: &'p str,
    protocol: &'p str,
    source: &'p str,
    source_ports: &'p str,
    target: &'p str,
    ports: &'p str,
}

#[derive(Clone, Copy)]
enum Operation {
    Append,
    Prepend,
    /// Its position depends on the rules that the machine already has.
    Insert,
    Delete,
}

pub(super) fn of_task(option: TaskOptions<'_>, place: Span) -> Vec<FirewallChange> {
    let mut changes = match option(&["state"]).as_str() {
        "" | "reloaded" => Vec::new(),
        "enabled" => vec![FirewallChange::Start],
        "disabled" => vec![FirewallChange::Stop],
        "reset" => vec![FirewallChange::Reset, FirewallChange::Stop],
        _ => vec![FirewallChange::Start, FirewallChange::may_open(place)],
    };

    let (direction, default) = (option(&["direction"]), option(&["default", "policy"]));
    if !default.is_empty() {
        changes.extend(policy(&default, &direction, place));
    }

    let parts = Parts {
        verb: &option(&["rule"]),
        direction: if option(&["interface_out", "if_out"]).is_empty() { &direction } else { OUTGOING },
        interface: &option(&["interface", "if", "interface_in", "if_in", "interface_out", "if_out"]),
        protocol: &option(&["proto", "protocol"]),
        source: &option(&["from_ip", "from", "src"]),
        source_ports: &option(&["from_port"]),
        target: &option(&["to_ip", "to", "dest"]),
        ports: &option(&["to_port", "port", "name", "app"]),
    };
    if parts.verb.is_empty() || is_true(&option(&["route"])) {
        return changes;
    }

    let delete = option(&["delete"]);
    let operation = match (option(&["insert"]).as_str(), option(&["insert_relative_to"]).as_str()) {
        _ if is_true(&delete) => Operation::Delete,
        ("", _) => Operation::Append,
        ("1", "" | "zero") | ("0", "first-ipv4") => Operation::Prepend,
        _ => Operation::Insert,
    };
    if delete.as_str().has_hole() {
        changes.push(FirewallChange::unknown(place));
    }
    changes.extend(parts.changes(operation, place));
    changes
}

pub(super) fn of_command(arguments: &[&str], place: Span) -> Vec<FirewallChange> {
    if arguments.contains(&"--dry-run") {
        return Vec::new();
    }
    let mut words = Vec::from_iter(arguments.iter().copied().filter(|word| !word.starts_with('-')));
    if let Some(at) = words.iter().position(|word| *word == "comment") {
        words.drain(at..words.len().min(at + 2));
    }

    match words.strip_prefix(&["rule"]).unwrap_or(&words) {
        ["enable"] => vec![FirewallChange::Start],
        ["disable"] => vec![FirewallChange::Stop],
        ["reset"] => vec![FirewallChange::Reset, FirewallChange::Stop],
        ["default", verb] => Vec::from_iter(policy(verb, "", place)),
        ["default", verb, direction, ..] => Vec::from_iter(policy(verb, direction, place)),
        [] | ["app" | "help" | "logging" | "reload" | "route" | "show" | "status" | "version", ..] => {
            Vec::new()
        }
        ["delete", rule @ ..] => of_rule(rule, Operation::Delete, place),
        ["prepend", rule @ ..] | ["insert", "1", rule @ ..] => of_rule(rule, Operation::Prepend, place),
        ["insert", _, rule @ ..] => of_rule(rule, Operation::Insert, place),
        rule => of_rule(rule, Operation::Append, place),
    }
}

fn policy(verb: &str, direction: &str, place: Span) -> Option<FirewallChange> {
    let zone = zone(direction)?.to_owned();
    let rule = match action(verb) {
        Some(FirewallAction::Deny) => FirewallRule::for_all(FirewallAction::DenyRest, place),
        Some(_) if !direction.has_hole() => FirewallRule::for_all(FirewallAction::Allow, place),
        _ => FirewallRule::for_all(FirewallAction::Allow, place).uncertain(),
    };
    Some(FirewallChange::Add(FirewallEntry {
        zone,
        key: String::new(),
        kind: FirewallEntryKind::Policy,
        store: FirewalldStore::Both,
        rules: vec![rule],
    }))
}

fn of_rule(words: &[&str], operation: Operation, place: Span) -> Vec<FirewallChange> {
    if let Some(parts) = Parts::parse(words) {
        return parts.changes(operation, place);
    }

    // A variable or a template may stand for any number of words.
    let is_plain =
        |word: &&str| word.chars().all(|sign| sign.is_ascii_alphanumeric() || "./:,-".contains(sign));
    match words.first().copied().and_then(action) {
        Some(action) if words.iter().all(is_plain) => {
            vec![FirewallChange::Loose(lost(
                &words.join(" "),
                &FirewallRule::for_all(action, place),
                IneffectiveRuleReason::Refused,
            ))]
        }
        _ => vec![FirewallChange::unknown(place)],
    }
}

impl<'p> Parts<'p> {
    /// Returns `None` if ufw refuses these words in this order.
    fn parse(words: &[&'p str]) -> Option<Parts<'p>> {
        let (verb, mut rest) = words.split_first()?;
        let mut parts = Parts { verb, ..Parts::default() };
        if let [direction @ ("in" | "out"), after @ ..] = rest {
            (parts.direction, rest) = (*direction, after);
            if let ["on", interface, after @ ..] = rest {
                (parts.interface, rest) = (*interface, after);
            }
        }
        if let ["log" | "log-all", after @ ..] = rest {
            rest = after;
        }

        if let ([short], "") = (rest, parts.interface) {
            (parts.ports, parts.protocol) = short.split_once('/').unwrap_or((short, ""));
            return Some(parts);
        }
        parts.with_clauses(rest)
    }

    /// A port belongs to the last `from` or `to` before it.
    fn with_clauses(mut self, words: &[&'p str]) -> Option<Parts<'p>> {
        let mut side = "";
        for clause in words.chunks(2) {
            match (clause, side) {
                (&["proto", protocol], _) if self.protocol.is_empty() => self.protocol = protocol,
                (&["from", source], _) if self.source.is_empty() => (side, self.source) = ("from", source),
                (&["to", target], _) if self.target.is_empty() => (side, self.target) = ("to", target),
                (&["port", ports], _) if ports.contains('/') => return None,
                (&["port" | "app", ports], "from") => self.source_ports = ports,
                (&["port" | "app", ports], "to") => self.ports = ports,
                _ => return None,
            }
        }
        if side.is_empty() && self.interface.is_empty() {
            return None;
        }
        Some(self)
    }

    fn changes(&self, operation: Operation, place: Span) -> Vec<FirewallChange> {
        let Some(zone) = zone(self.direction) else { return Vec::new() };
        if self.interface == "lo" || !may_be_tcp(self.protocol) {
            return Vec::new();
        }
        let Some(action) = action(self.verb) else { return vec![FirewallChange::unknown(place)] };

        let mut rule = for_addresses(self.source, self.target, &FirewallRule::for_all(action, place));
        if self.has_bad_ports() {
            return vec![FirewallChange::Loose(lost(self.ports, &rule, IneffectiveRuleReason::Refused))];
        }
        // A node calls from a random port.
        if self.source_ports.parse::<u16>().is_ok() {
            return vec![FirewallChange::Loose(lost(
                self.source_ports,
                &rule,
                IneffectiveRuleReason::SourcePort,
            ))];
        }
        rule.is_certain &= self.interface.is_empty()
            && is_any(self.source_ports)
            && (is_any(self.protocol) || self.protocol == "tcp");

        let rules = for_ports(self.ports, &rule);
        let entry = FirewallEntry {
            zone: zone.to_owned(),
            key: self.key(),
            kind: FirewallEntryKind::Last,
            store: FirewalldStore::Both,
            rules,
        };
        match operation {
            Operation::Append => vec![FirewallChange::Add(entry)],
            Operation::Prepend => {
                vec![FirewallChange::Add(FirewallEntry { kind: FirewallEntryKind::First, ..entry })]
            }
            Operation::Insert => {
                vec![
                    FirewallChange::Loose(entry.rules.iter().map(FirewallRule::uncertain).collect()),
                    FirewallChange::Add(entry),
                ]
            }
            Operation::Delete => vec![FirewallChange::Remove(entry)],
        }
    }

    fn has_bad_ports(&self) -> bool {
        if !is_numeric(self.ports) {
            return self.ports.split_once('/').is_some_and(|(ports, _)| is_numeric(ports));
        }
        let number = |text: &str| text.parse::<u16>().ok().filter(|port| *port > 0);
        let is_valid = |part: &str| match part.split_once(':') {
            Some((first, last)) => number(first).is_some() && number(first) < number(last),
            None => number(part).is_some(),
        };

        // iptables takes up to 15 ports, and only for one protocol.
        let most_separators = if is_any(self.protocol) { 0 } else { 14 };
        self.ports.matches([',', ':']).count() > most_separators || !self.ports.split(',').all(is_valid)
    }

    /// Two rules are the same if only their actions differ.
    fn key(&self) -> String {
        let [source, target] = [self.source, self.target]
            .map(|text| network(text).map_or_else(|| text.to_owned(), |known| format!("{known:?}")));
        let parts = [self.interface, self.protocol, &source, self.source_ports, &target, self.ports];
        parts.map(|part| if is_any(part) { "any" } else { part }).join(" ")
    }
}

fn is_any(part: &str) -> bool {
    matches!(part, "" | "any")
}

fn action(verb: &str) -> Option<FirewallAction> {
    match verb {
        "allow" | "limit" => Some(FirewallAction::Allow),
        "deny" | "reject" => Some(FirewallAction::Deny),
        _ => None,
    }
}

/// Returns `None` for connections that the machine only passes on.
fn zone(direction: &str) -> Option<&'static str> {
    match direction.to_lowercase().as_str() {
        "routed" | "forward" => None,
        "out" | "outgoing" | "output" => Some(OUTGOING),
        _ => Some("in"),
    }
}
