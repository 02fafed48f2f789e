//! What one task or command does to a firewall.

use crate::shared::prelude::*;
use kraftlint_model::network::firewall::{FirewallAction, FirewallManager, FirewallRule};

#[derive(Clone)]
pub(crate) struct FirewallStep {
    pub(crate) manager: FirewallManager,
    pub(crate) change: FirewallChange,
    pub(crate) place: Span,
    /// Its task or command may not run.
    pub(crate) is_conditional: bool,
}

#[derive(Clone)]
pub(crate) enum FirewallChange {
    /// Turns it on.
    Start,
    /// Only works if it is on.
    Use,
    /// One of these two, in a task that may not be for this machine.
    MayStart,
    Stop,
    /// It stays on, but does not start with the machine.
    Disable,
    Reboot,
    /// firewalld replaces its runtime rules with the permanent ones.
    Reload,
    /// firewalld makes its runtime rules permanent.
    Save,
    /// Drops all rules and policies.
    Reset,
    DefaultZone(String),
    Add(FirewallEntry),
    Remove(FirewallEntry),
    /// Rules that no later command changes: they are uncertain, or lost.
    Loose(Vec<FirewallRule>),
}

/// What a firewall stores for one command.
#[derive(Clone)]
pub(crate) struct FirewallEntry {
    /// The zone of firewalld, which is empty for the default zone. For ufw, the direction.
    pub(super) zone: String,
    /// A command with the same zone and key replaces or removes it.
    pub(super) key: String,
    pub(super) kind: FirewallEntryKind,
    pub(super) store: FirewalldStore,
    pub(super) rules: Vec<FirewallRule>,
}

/// Entries are tried in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum FirewallEntryKind {
    /// Sends the callers of its rule to its zone.
    Source,
    /// Sends an unknown part of the callers to its zone.
    Interface,
    /// Goes before the rules that are already there.
    First,
    Last,
    /// Decides what no rule is for.
    Policy,
}

/// Which configuration of firewalld a command changes.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum FirewalldStore {
    Runtime,
    Permanent,
    Both,
}

/// The zone of ufw's rules for outgoing connections.
pub(super) const OUTGOING: &str = "out";

impl FirewallChange {
    /// It was not understood, so it may open or close any port.
    pub(crate) fn unknown(place: Span) -> FirewallChange {
        FirewallChange::Loose(
            [FirewallAction::Allow, FirewallAction::Deny]
                .map(|action| FirewallRule::for_all(action, place).uncertain())
                .into(),
        )
    }

    pub(crate) fn may_open(place: Span) -> FirewallChange {
        FirewallChange::Loose(vec![FirewallRule::for_all(FirewallAction::Allow, place).uncertain()])
    }

    /// The rules that it adds.
    pub(crate) fn rules(&self) -> &[FirewallRule] {
        match self {
            FirewallChange::Add(FirewallEntry { rules, .. }) | FirewallChange::Loose(rules) => rules,
            _ => &[],
        }
    }

    /// The rules that it takes away.
    pub(crate) fn removed(&self) -> &[FirewallRule] {
        match self {
            FirewallChange::Remove(entry) => &entry.rules,
            _ => &[],
        }
    }

    pub(crate) fn is_outgoing(&self) -> bool {
        matches!(self, FirewallChange::Add(entry) if entry.zone == OUTGOING)
    }

    /// Does it add a rule that blocks something, or take rules away?
    pub(crate) fn closes(&self) -> bool {
        matches!(self, FirewallChange::Remove(_) | FirewallChange::Reset)
            || self.rules().iter().any(|rule| rule.action == FirewallAction::Deny)
    }
}

pub(super) fn steps(
    manager: FirewallManager,
    changes: Vec<FirewallChange>,
    place: Span,
) -> Vec<FirewallStep> {
    changes.into_iter().map(|change| FirewallStep { manager, change, place, is_conditional: false }).collect()
}

/// The same change in whichever firewall the machine has.
pub(crate) fn in_any(change: &FirewallChange, place: Span) -> Vec<FirewallStep> {
    [FirewallManager::Ufw, FirewallManager::Firewalld]
        .into_iter()
        .flat_map(|manager| steps(manager, vec![change.clone()], place))
        .collect()
}

/// Something that may open or close any port in any firewall.
pub(crate) fn unknown(place: Span) -> Vec<FirewallStep> {
    in_any(&FirewallChange::unknown(place), place)
}

/// What removing these rules may do, if it is unknown whether they are removed.
pub(super) fn opposites(rules: &[FirewallRule]) -> Vec<FirewallRule> {
    let opposite =
        |rule: &FirewallRule| if rule.allows() { FirewallAction::Deny } else { FirewallAction::Allow };
    rules.iter().map(|rule| FirewallRule { action: opposite(rule), ..rule.uncertain() }).collect()
}
