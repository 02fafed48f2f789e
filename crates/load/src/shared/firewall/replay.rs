//! Applies the firewall changes of one machine in order, to get its final rules.

use super::changes::{
    FirewallChange, FirewallEntry, FirewallEntryKind, FirewallStep, OUTGOING, uncertain_opposites,
};
use super::zones;
use crate::shared::prelude::*;
use kraftlint_model::network::firewall::{
    Firewall, FirewallAction, FirewallManager, FirewallRule, IneffectiveRuleReason,
};
use kraftlint_reading::text::Holes as _;

/// Returns the firewalls that are on after all `steps`.
pub(crate) fn final_firewalls(steps: &[FirewallStep]) -> Vec<Firewall> {
    let mut firewalls = Vec::new();
    for manager in [FirewallManager::Ufw, FirewallManager::Firewalld] {
        let manager_steps = || steps.iter().filter(|step| step.manager == manager);
        let is_always_on = manager_steps().any(|step| {
            matches!(step.change, FirewallChange::Start | FirewallChange::AssumeRunning)
                && !step.is_conditional
        });

        let mut state =
            FirewallState { is_always_on, default_zone: "public".to_owned(), ..FirewallState::default() };
        for step in manager_steps() {
            state.apply(step);
        }
        firewalls.extend(state.finish(manager));
    }
    firewalls
}

/// The state of one firewall after the steps so far.
#[derive(Default)]
struct FirewallState {
    /// An unconditional step turns the firewall on or uses it.
    is_always_on: bool,
    /// The step that turns the firewall on, or else the first that needs it to be running.
    started_at: Option<Span>,
    /// The last step that may turn the firewall on.
    maybe_started_at: Option<Span>,
    is_stopped: bool,
    default_zone: String,
    entries: Vec<FirewallEntry>,
    /// The positions in `entries`.
    index: HashMap<EntryId, usize>,
    /// The rules that no later step can replace or remove.
    untracked_rules: Vec<FirewallRule>,
}

#[derive(Clone, PartialEq, Eq, Hash)]
struct EntryId {
    zone: String,
    key: String,
}

impl FirewallState {
    fn apply(&mut self, step: &FirewallStep) {
        match &step.change {
            FirewallChange::Start => (self.started_at, self.is_stopped) = (Some(step.place), false),
            FirewallChange::AssumeRunning => self.started_at = self.started_at.or(Some(step.place)),
            FirewallChange::MayStart => self.maybe_started_at = Some(step.place),
            FirewallChange::Stop => self.is_stopped = true,
            FirewallChange::SetDefaultZone(zone) => self.default_zone.clone_from(zone),
            FirewallChange::Add(entry) => self.add(entry, step),
            FirewallChange::Remove(entry) => self.remove(entry, step),
            FirewallChange::Reset => self.reset(step),
            FirewallChange::AddUntracked(rules) => self.untracked_rules.extend_from_slice(rules),
            // `apply_reloads` has already taken these into account.
            FirewallChange::Disable
            | FirewallChange::Reboot
            | FirewallChange::Reload
            | FirewallChange::Save => {}
        }
    }

    /// Returns the zone and key of `entry`. An entry without a zone belongs to the current default zone.
    fn id_of(&self, entry: &FirewallEntry) -> EntryId {
        let zone = if entry.zone.is_empty() { &self.default_zone } else { &entry.zone };
        EntryId { zone: zone.clone(), key: entry.key.clone() }
    }

    /// Stores `entry`, or merges it into the entry with the same zone and key. The rules of a conditional step may become uncertain.
    fn add(&mut self, entry: &FirewallEntry, step: &FirewallStep) {
        let mut rules = entry.rules.clone();
        // If the whole firewall is conditional, an allowing rule is assumed to have the same condition, and so stays certain.
        let shares_condition_of_firewall = || !self.is_always_on && !step.change.may_close_ports();
        if step.is_conditional && !shares_condition_of_firewall() {
            rules.iter_mut().for_each(|rule| rule.is_certain = false);
        }

        let id = self.id_of(entry);
        let existing = self.index.get(&id).and_then(|position| self.entries.get_mut(*position));
        match existing.filter(|existing| can_be_updated(existing)) {
            None => {
                self.index.insert(id.clone(), self.entries.len());
                self.entries.push(FirewallEntry { zone: id.zone, rules, ..entry.clone() });
            }
            Some(existing) => match (step.manager, entry.kind) {
                // ufw prints "Skipping inserting existing rule", even if the action differs.
                (FirewallManager::Ufw, FirewallEntryKind::First) => {}
                (FirewallManager::Ufw, _) | (_, FirewallEntryKind::Policy) => {
                    replace_rules(existing, rules, step)
                }
                (FirewallManager::Firewalld, _) => existing.rules.extend(rules),
            },
        }
    }

    /// Removes the ports of `entry` from the rules with the same action. If the step may not run, those rules only become uncertain.
    ///
    /// Ports that are certainly closed again are kept in `untracked_rules`, as is the possible effect of removing an unknown entry.
    fn remove(&mut self, entry: &FirewallEntry, step: &FirewallStep) {
        // It is unknown which entry the step removes.
        if entry.key.as_str().has_hole() || entry.zone.as_str().has_hole() {
            self.untracked_rules.extend(uncertain_opposites(&entry.rules));
            return;
        }
        let Some(existing) =
            self.index.get(&self.id_of(entry)).and_then(|position| self.entries.get_mut(*position))
        else {
            return;
        };

        for removed in &entry.rules {
            for rule in std::mem::take(&mut existing.rules) {
                let ports = *rule.ports.start().max(removed.ports.start())
                    ..=*rule.ports.end().min(removed.ports.end());
                if rule.action != removed.action || ports.is_empty() {
                    existing.rules.push(rule);
                    continue;
                }

                existing.rules.extend(remaining_rules(&rule, removed));
                let overlap = FirewallRule { ports, place: step.place, ..rule.clone() };
                if !certainly_runs_after(step, &rule) {
                    existing.rules.push(overlap.uncertain());
                } else if overlap.allows() {
                    // The removed rule is kept, so that a finding can explain why the port is closed.
                    self.untracked_rules.push(FirewallRule {
                        action: FirewallAction::Ineffective(IneffectiveRuleReason::Removed),
                        ..overlap
                    });
                }
            }
        }
    }

    /// Removes the rules of all entries, as `ufw reset` does. A rule that the step may not affect only becomes uncertain.
    ///
    /// Incoming ports that are certainly closed again are kept in `untracked_rules`, so that a finding can explain why.
    fn reset(&mut self, step: &FirewallStep) {
        for (_, position) in self.index.drain() {
            let Some(entry) = self.entries.get_mut(position) else { continue };
            for rule in std::mem::take(&mut entry.rules) {
                if !certainly_runs_after(step, &rule) {
                    entry.rules.push(rule.uncertain());
                } else if rule.allows() && entry.zone != OUTGOING {
                    self.untracked_rules.push(FirewallRule {
                        action: FirewallAction::Ineffective(IneffectiveRuleReason::Removed),
                        place: step.place,
                        ..rule
                    });
                }
            }
        }
    }

    /// Returns the final rules, or `None` if the firewall is off.
    fn finish(self, manager: FirewallManager) -> Option<Firewall> {
        let started_at = self.started_at.or(self.maybe_started_at)?;
        if self.is_stopped {
            return None;
        }

        let entries = sort_for_matching(self.entries);
        let (ineffective, mut incoming): (Vec<_>, Vec<_>) = self
            .untracked_rules
            .into_iter()
            .partition(|rule| matches!(rule.action, FirewallAction::Ineffective(_)));
        // If the firewall may be off, any port may be open.
        if self.started_at.is_none() {
            incoming.push(FirewallRule::for_all(FirewallAction::Allow, started_at).uncertain());
        }

        let mut outgoing = Vec::new();
        match manager {
            FirewallManager::Firewalld => {
                incoming.extend(zones::flatten(&entries, &self.default_zone, started_at))
            }
            FirewallManager::Ufw => {
                for entry in entries {
                    let list = if entry.zone == OUTGOING { &mut outgoing } else { &mut incoming };
                    list.extend(entry.rules);
                }
            }
        }

        // A block by the default policy is reported where the firewall is turned on, unless an ineffective rule explains it better.
        incoming.retain(|rule| rule.action != FirewallAction::DenyByDefault || !rule.is_certain);
        incoming.extend(ineffective);
        incoming.push(FirewallRule::for_all(FirewallAction::DenyByDefault, started_at));
        Some(Firewall { manager, incoming, outgoing })
    }
}

/// Returns `true` if adding an entry with the same zone and key changes `existing`, instead of creating a new entry.
fn can_be_updated(existing: &FirewallEntry) -> bool {
    let is_removed = existing.rules.is_empty();
    // Two keys with unknown parts may differ, although they look the same.
    !is_removed && !existing.key.as_str().has_hole()
}

/// Sorts entries by kind. Among those that were prepended, the newest comes first.
fn sort_for_matching(entries: Vec<FirewallEntry>) -> Vec<FirewallEntry> {
    let (mut sorted, others): (Vec<_>, Vec<_>) =
        entries.into_iter().partition(|entry| entry.kind == FirewallEntryKind::First);
    sorted.reverse();
    sorted.extend(others);
    sorted.order_by_key(|entry| entry.kind);
    sorted
}

/// Returns `true` if `step` always runs, and is in the same file as the earlier `rule`.
///
/// The order of two files is unknown, and one of them may only be for a failure test or for removing the cluster.
fn certainly_runs_after(step: &FirewallStep, rule: &FirewallRule) -> bool {
    !step.is_conditional && step.place.file == rule.place.file
}

/// Replaces the rules of an entry, which keeps its position. If the replacement is not certain, the old rules stay as well.
fn replace_rules(existing: &mut FirewallEntry, new: Vec<FirewallRule>, step: &FirewallStep) {
    if existing.rules.iter().all(|rule| certainly_runs_after(step, rule)) {
        existing.rules = new;
        return;
    }

    // Either set of rules may apply, so the uncertain ones go first.
    if new.iter().all(|rule| rule.is_certain) {
        existing.rules = existing.rules.iter().map(FirewallRule::uncertain).chain(new).collect();
    } else {
        existing.rules.splice(..0, new);
    }
}

/// Returns the parts of `rule` for the ports below and above those of `removed`.
fn remaining_rules(rule: &FirewallRule, removed: &FirewallRule) -> impl Iterator<Item = FirewallRule> {
    let below = removed.ports.start().checked_sub(1).map(|last| *rule.ports.start()..=last);
    let above = removed.ports.end().checked_add(1).map(|first| first..=*rule.ports.end());
    below
        .into_iter()
        .chain(above)
        .filter(|ports| !ports.is_empty())
        .map(|ports| FirewallRule { ports, ..rule.clone() })
}
