//! Turns `ufw` commands, as in ufw 0.36.2, and tasks of Ansible's `community.general.ufw` module into firewall changes.

use super::changes::{FirewallChange, FirewallEntry, FirewallEntryKind, FirewalldStore, OUTGOING};
use super::ufw_rule::{UfwOperation, UfwRule, parse_action, zone_of_direction};
use super::values::{TaskOptions, ineffective_rules, is_true};
use crate::shared::prelude::*;
use kraftlint_model::network::firewall::{FirewallAction, FirewallRule, IneffectiveRuleReason};
use kraftlint_reading::text::Holes as _;

/// Returns the changes that an Ansible task makes.
pub(super) fn task_changes(option: TaskOptions<'_>, place: Span) -> Vec<FirewallChange> {
    let mut changes = match option(&["state"]).as_str() {
        "" | "reloaded" => Vec::new(),
        "enabled" => vec![FirewallChange::Start],
        "disabled" => vec![FirewallChange::Stop],
        "reset" => vec![FirewallChange::Reset, FirewallChange::Stop],
        // An unknown state may or may not turn the firewall on.
        _ => vec![FirewallChange::Start, FirewallChange::may_open_any_port(place)],
    };

    let (direction, default) = (option(&["direction"]), option(&["default", "policy"]));
    if !default.is_empty() {
        changes.extend(default_policy_change(&default, &direction, place));
    }

    let rule = UfwRule {
        verb: &option(&["rule"]),
        direction: if option(&["interface_out", "if_out"]).is_empty() { &direction } else { OUTGOING },
        interface: &option(&["interface", "if", "interface_in", "if_in", "interface_out", "if_out"]),
        protocol: &option(&["proto", "protocol"]),
        source: &option(&["from_ip", "from", "src"]),
        source_ports: &option(&["from_port"]),
        target: &option(&["to_ip", "to", "dest"]),
        ports: &option(&["to_port", "port", "name", "app"]),
    };
    // A routing rule only affects forwarded connections.
    if rule.verb.is_empty() || is_true(&option(&["route"])) {
        return changes;
    }

    let delete = option(&["delete"]);
    let operation = match (option(&["insert"]).as_str(), option(&["insert_relative_to"]).as_str()) {
        _ if is_true(&delete) => UfwOperation::Delete,
        ("", _) => UfwOperation::Append,
        // Both forms mean the first position.
        ("1", "" | "zero") | ("0", "first-ipv4") => UfwOperation::Prepend,
        _ => UfwOperation::Insert,
    };
    // With `delete: "{{ unknown }}"`, the task may add the rule or delete it.
    if delete.as_str().has_hole() {
        changes.push(FirewallChange::unknown(place));
    }
    changes.extend(rule.to_changes(operation, place));
    changes
}

/// Returns the changes that a `ufw` command with these `arguments` makes.
pub(super) fn command_changes(arguments: &[&str], place: Span) -> Vec<FirewallChange> {
    if arguments.contains(&"--dry-run") {
        return Vec::new();
    }
    let mut words = Vec::from_iter(arguments.iter().copied().filter(|word| !word.starts_with('-')));
    // Drop `comment` and the text after it.
    if let Some(index) = words.iter().position(|word| *word == "comment") {
        words.drain(index..words.len().min(index + 2));
    }

    match words.strip_prefix(&["rule"]).unwrap_or(&words) {
        ["enable"] => vec![FirewallChange::Start],
        ["disable"] => vec![FirewallChange::Stop],
        ["reset"] => vec![FirewallChange::Reset, FirewallChange::Stop],
        ["default", verb] => Vec::from_iter(default_policy_change(verb, "", place)),
        ["default", verb, direction, ..] => Vec::from_iter(default_policy_change(verb, direction, place)),
        [] | ["app" | "help" | "logging" | "reload" | "route" | "show" | "status" | "version", ..] => {
            Vec::new()
        }
        ["delete", rule @ ..] => rule_changes(rule, UfwOperation::Delete, place),
        ["prepend", rule @ ..] | ["insert", "1", rule @ ..] => {
            rule_changes(rule, UfwOperation::Prepend, place)
        }
        ["insert", _, rule @ ..] => rule_changes(rule, UfwOperation::Insert, place),
        rule => rule_changes(rule, UfwOperation::Append, place),
    }
}

/// Returns the change for a command such as `ufw default deny incoming`, or `None` if it is about forwarded connections.
fn default_policy_change(verb: &str, direction: &str, place: Span) -> Option<FirewallChange> {
    let zone = zone_of_direction(direction)?.to_owned();
    let rule = match parse_action(verb) {
        Some(FirewallAction::Deny) => FirewallRule::for_all(FirewallAction::DenyByDefault, place),
        Some(_) if !direction.has_hole() => FirewallRule::for_all(FirewallAction::Allow, place),
        // The verb or the direction is unknown, so the command may or may not allow incoming connections.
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

/// Returns the changes for the `words` of a rule, such as `allow 9092/tcp`.
fn rule_changes(words: &[&str], operation: UfwOperation, place: Span) -> Vec<FirewallChange> {
    if let Some(rule) = UfwRule::parse(words) {
        return rule.to_changes(operation, place);
    }

    // A variable or a template may stand for any number of words, so ufw only certainly rejects a rule without them.
    let is_literal = |word: &&str| word.chars().all(|c| c.is_ascii_alphanumeric() || "./:,-".contains(c));
    match words.first().copied().and_then(parse_action) {
        Some(action) if words.iter().all(is_literal) => {
            let rule = FirewallRule::for_all(action, place);
            vec![FirewallChange::AddUntracked(ineffective_rules(
                &words.join(" "),
                &rule,
                IneffectiveRuleReason::Refused,
            ))]
        }
        _ => vec![FirewallChange::unknown(place)],
    }
}
