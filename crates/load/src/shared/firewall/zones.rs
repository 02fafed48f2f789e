//! Flattens firewalld's zones into a single list of rules.
//!
//! A connection gets the zone of its source address, or else that of its network interface, or else the default zone.

use super::changes::{FirewallChange, FirewallEntry};
use crate::shared::prelude::*;
use kraftlint_model::network::firewall::{FirewallAction, FirewallRule};

/// The built-in zones that only allow a few services, or none.
const STRICT_ZONES: [&str; 8] = ["block", "dmz", "drop", "external", "home", "internal", "public", "work"];

/// The number of rules above which the firewall is treated as unknown. Each source address repeats the rules of its zone.
const MAX_RULES: usize = 20_000;

/// Returns the rules for incoming connections, in the order in which they are tried.
///
/// The `entries` must be sorted by kind. `start_place` is where the firewall is turned on.
/// If the bindings produce more than [`MAX_RULES`] rules, the result only says that any port may be open or closed.
pub(super) fn flatten(entries: &[FirewallEntry], default_zone: &str, start_place: Span) -> Vec<FirewallRule> {
    // A binding assigns a source address or an interface to a zone. Sorting by kind puts the bindings first.
    let (bindings, zone_entries) =
        entries.split_at(entries.partition_point(|entry| entry.kind.is_zone_binding()));
    let mut zones: HashMap<&str, Vec<FirewallRule>> = HashMap::default();
    for entry in zone_entries {
        zones.entry(&entry.zone).or_default().extend_from_slice(&entry.rules);
    }
    let rules_of_zone =
        |zone: &str, place| zones.get(zone).into_iter().flatten().cloned().chain(built_in_rule(zone, place));

    let mut rules = Vec::new();
    for binding in bindings.iter().filter(|binding| binding.zone != default_zone) {
        for bound_callers in &binding.rules {
            rules.extend(
                rules_of_zone(&binding.zone, bound_callers.place)
                    .map(|rule| limit_to_binding(rule, bound_callers)),
            );

            // The zone blocks the remaining connections from these callers. That is only certain for `block` and `drop`: up to
            // firewalld 0.9, other zones could pass them on to the next zone.
            let is_certain = bound_callers.is_certain && matches!(binding.zone.as_str(), "block" | "drop");
            rules.push(FirewallRule { action: FirewallAction::Deny, is_certain, ..bound_callers.clone() });
            if rules.len() > MAX_RULES {
                return FirewallChange::unknown(bound_callers.place).added_rules().to_vec();
            }
        }
    }

    // The network configuration may assign an interface to a zone that no command binds.
    let bound_zones: HashSet<&str> =
        bindings.iter().map(|binding| binding.zone.as_str()).chain([default_zone]).collect();
    for entry in zone_entries.iter().filter(|entry| !bound_zones.contains(entry.zone.as_str())) {
        rules.extend(entry.rules.iter().map(FirewallRule::uncertain));
    }

    rules.extend(rules_of_zone(default_zone, start_place));
    rules
}

/// Returns the rule for what a zone allows by default.
///
/// A strict zone allows nothing, `trusted` allows everything, and any other zone may allow anything.
fn built_in_rule(zone: &str, place: Span) -> Option<FirewallRule> {
    if STRICT_ZONES.contains(&zone) {
        return None;
    }
    Some(FirewallRule {
        is_certain: zone == "trusted",
        ..FirewallRule::for_all(FirewallAction::Allow, place)
    })
}

/// Limits a rule of a zone to the source addresses that `binding` assigns to that zone.
fn limit_to_binding(rule: FirewallRule, binding: &FirewallRule) -> FirewallRule {
    let callers = match (&rule.callers, &binding.callers) {
        (Some(a), Some(b)) => Some(*a.start().max(b.start())..=*a.end().min(b.end())),
        (a, b) => a.as_ref().or(b.as_ref()).cloned(),
    };
    FirewallRule { callers, is_certain: rule.is_certain && binding.is_certain, ..rule }
}
