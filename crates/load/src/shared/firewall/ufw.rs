//! The module `ufw` of community.general, and the command that it runs.

use super::changes::{Change, Options, allowing, for_ports, is_true, may_be_tcp};
use crate::shared::prelude::*;
use model::firewall::{Passage, Rule};

/// The parts of a rule. Those that it does not have are empty.
struct Parts<'p> {
    verb: &'p str,
    ports: &'p str,
    protocol: &'p str,
    source: &'p str,
    target: &'p str,
    interface: &'p str,
}

pub(super) fn of_task(option: Options<'_>, place: Span) -> Vec<Change> {
    let mut changes = match option(&["state"]).as_str() {
        "" | "reloaded" => Vec::new(),
        "enabled" => vec![Change::Start(place)],
        _ => vec![Change::Stop],
    };
    let is_incoming =
        !is_outwards(&option(&["direction"])) && option(&["interface_out", "if_out"]).is_empty();
    if !is_incoming || is_true(&option(&["route"])) || is_true(&option(&["delete"])) {
        return changes;
    }

    let policy = option(&["default", "policy"]);
    if !policy.is_empty() {
        changes.push(Change::AllowsRest(!forbids(&policy)));
    }
    let parts = Parts {
        verb: &option(&["rule"]),
        ports: &option(&["to_port", "port", "name", "app"]),
        protocol: &option(&["proto", "protocol"]),
        source: &option(&["from_ip", "from", "src"]),
        target: &option(&["to_ip", "to", "dest"]),
        interface: &option(&["interface", "if", "interface_in", "if_in"]),
    };
    changes.extend(parts.rules(place));
    changes
}

pub(super) fn of_command(arguments: &[&str], place: Span) -> Vec<Change> {
    let words = arguments.iter().copied().take_while(|word| *word != "comment");
    let words = Vec::from_iter(words.filter(|word| !word.starts_with('-') && !matches!(*word, "in" | "log")));
    if words.iter().any(|word| is_outwards(word)) {
        return Vec::new();
    }

    let after = |key: &str| words.iter().copied().skip_while(|word| *word != key).nth(1);
    match words.as_slice() {
        ["enable"] => vec![Change::Start(place)],
        ["disable" | "reset"] => vec![Change::Stop],
        ["default", policy, ..] => vec![Change::AllowsRest(!forbids(policy))],
        ["delete", "deny" | "reject", ..] => vec![Change::Prepend(Rule::for_all(Passage::Unknown, place))],
        [] | ["app" | "delete" | "logging" | "reload" | "route" | "show" | "status" | "version", ..] => {
            Vec::new()
        }
        ["prepend", rule @ ..] | ["insert", "1", rule @ ..] if rule.first() == Some(&"allow") => {
            let first = |change| if let Change::Add(rule) = change { Change::Prepend(rule) } else { change };
            of_command(rule, place).into_iter().map(first).collect()
        }
        [verb @ ("allow" | "deny" | "limit" | "reject"), rest @ ..] => {
            let ports = match rest {
                [ports] | [.., "port" | "app", ports] | [.., "port", ports, "proto", _] => ports,
                _ => "",
            };
            let [protocol, source, target, interface] =
                ["proto", "from", "to", "on"].map(|key| after(key).unwrap_or_default());
            Parts { verb, ports, protocol, source, target, interface }.rules(place)
        }
        _ => vec![Change::unknown(place)],
    }
}

impl Parts<'_> {
    fn rules(&self, place: Span) -> Vec<Change> {
        if self.verb.is_empty() || self.interface == "lo" || !may_be_tcp(self.protocol) {
            return Vec::new();
        }
        if !forbids(self.verb) {
            return for_ports(self.ports, &allowing(self.source, place));
        }

        // A rule for some callers or networks is probably not for the peers.
        let is_for_all =
            [self.source, self.target, self.interface].iter().all(|part| matches!(*part, "" | "any"));
        if !is_for_all || self.ports.is_empty() {
            return Vec::new();
        }
        for_ports(self.ports, &Rule::for_all(Passage::Denied, place))
    }
}

fn forbids(verb: &str) -> bool {
    matches!(verb, "deny" | "reject")
}

fn is_outwards(direction: &str) -> bool {
    matches!(direction, "out" | "outgoing" | "routed")
}
