//! The changes that a single task or command makes to a firewall.

use crate::shared::prelude::*;
use kraftlint_model::network::firewall::{FirewallAction, FirewallManager, FirewallRule};

/// A change to one firewall, with the task or command that makes it.
#[derive(Clone)]
pub(crate) struct FirewallStep {
    pub(crate) manager: FirewallManager,
    pub(crate) change: FirewallChange,
    pub(crate) place: Span,
    /// The task or command may not run.
    pub(crate) is_conditional: bool,
}

#[derive(Clone)]
pub(crate) enum FirewallChange {
    /// Turns the firewall on.
    Start,
    /// A command that only works while the firewall is on, and so shows that it is.
    AssumeRunning,
    /// Turns the firewall on or needs it to be on, in a task that may not run on this machine.
    MayStart,
    Stop,
    /// The firewall stays on, but does not start after a reboot.
    Disable,
    Reboot,
    /// firewalld replaces its runtime rules with the permanent ones.
    Reload,
    /// firewalld makes its runtime rules permanent.
    Save,
    /// Drops all rules and policies.
    Reset,
    /// Sets firewalld's default zone.
    SetDefaultZone(String),
    Add(FirewallEntry),
    Remove(FirewallEntry),
    /// Adds rules that no later command can replace or remove, because they are uncertain or have no effect.
    AddUntracked(Vec<FirewallRule>),
}

/// The rules that a firewall stores for one command.
#[derive(Clone)]
pub(crate) struct FirewallEntry {
    /// For firewalld, the zone, which is empty if the command names none. For ufw, the direction: [`INCOMING`] or [`OUTGOING`].
    pub(super) zone: String,
    /// Identifies the entry within its zone. A later command with the same zone and key changes or removes it.
    pub(super) key: String,
    pub(super) kind: FirewallEntryKind,
    pub(super) store: FirewalldStore,
    pub(super) rules: Vec<FirewallRule>,
}

/// The kinds of entries, in the order in which the firewall tries them.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum FirewallEntryKind {
    /// Assigns the source addresses of the entry's rule to its zone.
    Source,
    /// Assigns a network interface, and so an unknown part of the connections, to the zone.
    Interface,
    /// A rule that goes before the existing ones.
    First,
    /// A rule that goes after the existing ones.
    Last,
    /// The default action for connections that match no rule.
    Policy,
}

impl FirewallEntryKind {
    /// Returns `true` if the entry assigns connections to its zone, instead of allowing or blocking them.
    pub(super) fn is_zone_binding(self) -> bool {
        matches!(self, FirewallEntryKind::Source | FirewallEntryKind::Interface)
    }
}

/// Which configuration of firewalld a command changes. ufw has only one, so its entries use `Both`.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum FirewalldStore {
    Runtime,
    Permanent,
    Both,
}

/// The zone of ufw's rules for incoming connections.
pub(super) const INCOMING: &str = "in";

/// The zone of ufw's rules for outgoing connections.
pub(super) const OUTGOING: &str = "out";

impl FirewallChange {
    /// Returns the change for a command that was not understood, and so may open or close any port.
    pub(crate) fn unknown(place: Span) -> FirewallChange {
        FirewallChange::AddUntracked(
            [FirewallAction::Allow, FirewallAction::Deny]
                .map(|action| FirewallRule::for_all(action, place).uncertain())
                .into(),
        )
    }

    /// Returns a change that may open any port, but closes none.
    pub(crate) fn may_open_any_port(place: Span) -> FirewallChange {
        FirewallChange::AddUntracked(vec![FirewallRule::for_all(FirewallAction::Allow, place).uncertain()])
    }

    /// Returns a change without any effect on TCP connections.
    pub(super) fn none() -> FirewallChange {
        FirewallChange::AddUntracked(Vec::new())
    }

    pub(crate) fn added_rules(&self) -> &[FirewallRule] {
        match self {
            FirewallChange::Add(FirewallEntry { rules, .. }) | FirewallChange::AddUntracked(rules) => rules,
            _ => &[],
        }
    }

    pub(crate) fn removed_rules(&self) -> &[FirewallRule] {
        match self {
            FirewallChange::Remove(entry) => &entry.rules,
            _ => &[],
        }
    }

    /// Returns `true` if the change adds one of ufw's entries for outgoing connections.
    pub(crate) fn is_outgoing(&self) -> bool {
        matches!(self, FirewallChange::Add(entry) if entry.zone == OUTGOING)
    }

    /// Returns `true` if the change adds a blocking rule or removes rules.
    pub(crate) fn may_close_ports(&self) -> bool {
        matches!(self, FirewallChange::Remove(_) | FirewallChange::Reset)
            || self.added_rules().iter().any(|rule| rule.action == FirewallAction::Deny)
    }
}

/// Wraps the `changes` of the task or command at `place` as unconditional steps.
pub(super) fn to_steps(
    manager: FirewallManager,
    changes: Vec<FirewallChange>,
    place: Span,
) -> Vec<FirewallStep> {
    changes.into_iter().map(|change| FirewallStep { manager, change, place, is_conditional: false }).collect()
}

/// Returns steps that make `change` in both ufw and firewalld, because the machine may have either.
pub(crate) fn steps_for_any_firewall(change: &FirewallChange, place: Span) -> Vec<FirewallStep> {
    [FirewallManager::Ufw, FirewallManager::Firewalld]
        .into_iter()
        .flat_map(|manager| to_steps(manager, vec![change.clone()], place))
        .collect()
}

/// Returns steps that may open or close any port in either firewall.
pub(crate) fn unknown_steps(place: Span) -> Vec<FirewallStep> {
    steps_for_any_firewall(&FirewallChange::unknown(place), place)
}

/// Returns uncertain rules with the opposite actions. They model a command that may or may not remove `rules`.
pub(super) fn uncertain_opposites(rules: &[FirewallRule]) -> Vec<FirewallRule> {
    let opposite =
        |rule: &FirewallRule| if rule.allows() { FirewallAction::Deny } else { FirewallAction::Allow };
    rules.iter().map(|rule| FirewallRule { action: opposite(rule), ..rule.uncertain() }).collect()
}
