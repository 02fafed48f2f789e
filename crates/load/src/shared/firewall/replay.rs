//! Adds up the changes to the firewalls of one machine.

use super::changes::{FirewallChange, FirewallEntry, FirewallEntryKind, FirewallStep, OUTGOING, opposites};
use super::zones;
use crate::shared::prelude::*;
use kraftlint_model::network::firewall::{
    Firewall, FirewallAction, FirewallManager, FirewallRule, IneffectiveRuleReason,
};
use kraftlint_reading::text::Holes as _;

/// The firewalls that are on in the end.
pub(crate) fn firewalls(steps: &[FirewallStep]) -> Vec<Firewall> {
    let mut firewalls = Vec::new();
    for manager in [FirewallManager::Ufw, FirewallManager::Firewalld] {
        let own = || steps.iter().filter(|step| step.manager == manager);
        let is_always_on = own().any(|step| {
            matches!(step.change, FirewallChange::Start | FirewallChange::Use) && !step.is_conditional
        });

        let mut state = State { is_always_on, default_zone: "public".to_owned(), ..State::default() };
        own().for_each(|step| state.apply(step));
        firewalls.extend(state.finish(manager));
    }
    firewalls
}

#[derive(Default)]
struct State {
    /// Otherwise, the condition of a rule is probably that of the whole firewall.
    is_always_on: bool,
    started: Option<Span>,
    perhaps_started: Option<Span>,
    is_stopped: bool,
    default_zone: String,
    entries: Vec<FirewallEntry>,
    /// The positions in `entries`, by zone and key.
    index: HashMap<(String, String), usize>,
    loose: Vec<FirewallRule>,
}

impl State {
    fn apply(&mut self, step: &FirewallStep) {
        match &step.change {
            FirewallChange::Start => (self.started, self.is_stopped) = (Some(step.place), false),
            FirewallChange::Use => self.started = self.started.or(Some(step.place)),
            FirewallChange::MayStart => self.perhaps_started = Some(step.place),
            FirewallChange::Stop => self.is_stopped = true,
            FirewallChange::DefaultZone(zone) => self.default_zone.clone_from(zone),
            FirewallChange::Add(entry) => self.add(entry, step),
            FirewallChange::Remove(entry) => self.remove(entry, step),
            FirewallChange::Reset => self.reset(step),
            FirewallChange::Loose(rules) => self.loose.extend_from_slice(rules),
            FirewallChange::Disable
            | FirewallChange::Reboot
            | FirewallChange::Reload
            | FirewallChange::Save => {}
        }
    }

    fn key(&self, entry: &FirewallEntry) -> (String, String) {
        let zone = if entry.zone.is_empty() { &self.default_zone } else { &entry.zone };
        (zone.clone(), entry.key.clone())
    }

    fn add(&mut self, entry: &FirewallEntry, step: &FirewallStep) {
        let mut rules = entry.rules.clone();
        if step.is_conditional && (self.is_always_on || step.change.closes()) {
            rules.iter_mut().for_each(|rule| rule.is_certain = false);
        }

        let key = self.key(entry);
        let earlier = self.index.get(&key).and_then(|at| self.entries.get_mut(*at));
        match earlier.filter(|old| !old.rules.is_empty() && !old.key.as_str().has_hole()) {
            None => {
                self.index.insert(key.clone(), self.entries.len());
                self.entries.push(FirewallEntry { zone: key.0, rules, ..entry.clone() });
            }
            Some(old) => match (step.manager, entry.kind) {
                // "Skipping inserting existing rule", even if its action is another.
                (FirewallManager::Ufw, FirewallEntryKind::First) => {}
                (FirewallManager::Ufw, _) | (_, FirewallEntryKind::Policy) => replace(old, rules, step),
                (FirewallManager::Firewalld, _) => old.rules.extend(rules),
            },
        }
    }

    fn remove(&mut self, entry: &FirewallEntry, step: &FirewallStep) {
        if entry.key.as_str().has_hole() || entry.zone.as_str().has_hole() {
            self.loose.extend(opposites(&entry.rules));
            return;
        }
        let Some(old) = self.index.get(&self.key(entry)).and_then(|at| self.entries.get_mut(*at)) else {
            return;
        };

        for gone in &entry.rules {
            for rule in std::mem::take(&mut old.rules) {
                let ports =
                    *rule.ports.start().max(gone.ports.start())..=*rule.ports.end().min(gone.ports.end());
                if rule.action != gone.action || ports.is_empty() {
                    old.rules.push(rule);
                    continue;
                }

                old.rules.extend(outside(&rule, gone));
                let hit = FirewallRule { ports, place: step.place, ..rule.clone() };
                if !surely_follows(step, &rule) {
                    old.rules.push(hit.uncertain());
                } else if hit.allows() {
                    self.loose.push(FirewallRule {
                        action: FirewallAction::Lost(IneffectiveRuleReason::Removed),
                        ..hit
                    });
                }
            }
        }
    }

    fn reset(&mut self, step: &FirewallStep) {
        for at in self.index.drain().map(|(_, at)| at) {
            let Some(entry) = self.entries.get_mut(at) else { continue };
            for rule in std::mem::take(&mut entry.rules) {
                if !surely_follows(step, &rule) {
                    entry.rules.push(rule.uncertain());
                } else if rule.allows() && entry.zone != OUTGOING {
                    self.loose.push(FirewallRule {
                        action: FirewallAction::Lost(IneffectiveRuleReason::Removed),
                        place: step.place,
                        ..rule
                    });
                }
            }
        }
    }

    fn finish(self, manager: FirewallManager) -> Option<Firewall> {
        let started = self.started.or(self.perhaps_started)?;
        if self.is_stopped {
            return None;
        }

        let (mut entries, others): (Vec<_>, Vec<_>) =
            self.entries.into_iter().partition(|entry| entry.kind == FirewallEntryKind::First);
        entries.reverse();
        entries.extend(others);
        entries.order_by_key(|entry| entry.kind);

        let (lost, mut incoming): (Vec<_>, Vec<_>) =
            self.loose.into_iter().partition(|rule| matches!(rule.action, FirewallAction::Lost(_)));
        if self.started.is_none() {
            incoming.push(FirewallRule::for_all(FirewallAction::Allow, started).uncertain());
        }

        let mut outgoing = Vec::new();
        match manager {
            FirewallManager::Firewalld => {
                incoming.extend(zones::rules(&entries, &self.default_zone, started))
            }
            FirewallManager::Ufw => {
                for entry in entries {
                    let list = if entry.zone == OUTGOING { &mut outgoing } else { &mut incoming };
                    list.extend(entry.rules);
                }
            }
        }

        // The default policy is reported where the firewall is turned on, unless a lost rule says more.
        incoming.retain(|rule| rule.action != FirewallAction::DenyRest || !rule.is_certain);
        incoming.extend(lost);
        incoming.push(FirewallRule::for_all(FirewallAction::DenyRest, started));
        Some(Firewall { manager, incoming, outgoing })
    }
}

/// The order of two files is unknown, and one of them may be for a drill or take the cluster down.
fn surely_follows(step: &FirewallStep, rule: &FirewallRule) -> bool {
    !step.is_conditional && step.place.file == rule.place.file
}

/// Gives an entry another action. It keeps its position.
fn replace(old: &mut FirewallEntry, new: Vec<FirewallRule>, step: &FirewallStep) {
    if old.rules.iter().all(|rule| surely_follows(step, rule)) {
        old.rules = new;
        return;
    }

    // Either may count, so the uncertain ones go first.
    if new.iter().all(|rule| rule.is_certain) {
        old.rules = old.rules.iter().map(FirewallRule::uncertain).chain(new).collect();
    } else {
        old.rules.splice(..0, new);
    }
}

/// What is left of a range of ports when firewalld removes a part of it.
fn outside(rule: &FirewallRule, gone: &FirewallRule) -> impl Iterator<Item = FirewallRule> {
    let below = gone.ports.start().checked_sub(1).map(|last| *rule.ports.start()..=last);
    let above = gone.ports.end().checked_add(1).map(|first| first..=*rule.ports.end());
    below
        .into_iter()
        .chain(above)
        .filter(|ports| !ports.is_empty())
        .map(|ports| FirewallRule { ports, ..rule.clone() })
}
