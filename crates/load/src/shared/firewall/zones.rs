//! Makes one list of rules from the zones of firewalld.
//!
//! A caller gets the zone of its address, else that of the network interface, else the default zone.

use super::changes::{FirewallChange, FirewallEntry, FirewallEntryKind};
use crate::shared::prelude::*;
use kraftlint_model::network::firewall::{FirewallAction, FirewallRule};

/// The zones that come with firewalld, and only let a few services in.
const STRICT: [&str; 8] = ["block", "dmz", "drop", "external", "home", "internal", "public", "work"];

/// Each source repeats the rules of its zone. Beyond this number, the firewall counts as not understood.
const MOST_RULES: usize = 20_000;

/// The `entries` are sorted by their kind. `started` is where the firewall is turned on.
pub(super) fn rules(entries: &[FirewallEntry], default_zone: &str, started: Span) -> Vec<FirewallRule> {
    let (bindings, contents) =
        entries.split_at(entries.partition_point(|entry| entry.kind < FirewallEntryKind::First));
    let mut zones: HashMap<&str, Vec<FirewallRule>> = HashMap::default();
    for entry in contents {
        zones.entry(&entry.zone).or_default().extend_from_slice(&entry.rules);
    }
    let of_zone =
        |zone: &str, place| zones.get(zone).into_iter().flatten().cloned().chain(built_in(zone, place));

    let mut rules = Vec::new();
    for binding in bindings.iter().filter(|binding| binding.zone != default_zone) {
        for callers in &binding.rules {
            rules.extend(of_zone(&binding.zone, callers.place).map(|rule| for_callers(rule, callers)));

            // Up to firewalld 0.9, most zones could pass the rest on to the next one.
            let is_certain = callers.is_certain && matches!(binding.zone.as_str(), "block" | "drop");
            rules.push(FirewallRule { action: FirewallAction::Deny, is_certain, ..callers.clone() });
            if rules.len() > MOST_RULES {
                return FirewallChange::unknown(callers.place).rules().to_vec();
            }
        }
    }

    // The settings of the network may put an interface into any other zone.
    let bound: HashSet<&str> =
        bindings.iter().map(|binding| binding.zone.as_str()).chain([default_zone]).collect();
    for entry in contents.iter().filter(|entry| !bound.contains(entry.zone.as_str())) {
        rules.extend(entry.rules.iter().map(FirewallRule::uncertain));
    }

    rules.extend(of_zone(default_zone, started));
    rules
}

/// What a zone lets in without any command.
fn built_in(zone: &str, place: Span) -> Option<FirewallRule> {
    if STRICT.contains(&zone) {
        return None;
    }
    Some(FirewallRule {
        is_certain: zone == "trusted",
        ..FirewallRule::for_all(FirewallAction::Allow, place)
    })
}

fn for_callers(rule: FirewallRule, binding: &FirewallRule) -> FirewallRule {
    let callers = match (&rule.callers, &binding.callers) {
        (Some(own), Some(bound)) => Some(*own.start().max(bound.start())..=*own.end().min(bound.end())),
        (own, bound) => own.as_ref().or(bound.as_ref()).cloned(),
    };
    FirewallRule { callers, is_certain: rule.is_certain && binding.is_certain, ..rule }
}
