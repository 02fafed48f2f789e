//! What one task or command does to a firewall.

use crate::shared::prelude::*;
use kraftlint_model::network::firewall::{Action, Manager, Rule};

#[derive(Clone)]
pub(crate) struct Step {
    pub(crate) manager: Manager,
    pub(crate) change: Change,
    pub(crate) place: Span,
    /// Its task or command may not run.
    pub(crate) is_conditional: bool,
}

#[derive(Clone)]
pub(crate) enum Change {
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
    Add(Entry),
    Remove(Entry),
    /// Rules that no later command changes: they are uncertain, or lost.
    Loose(Vec<Rule>),
}

/// What a firewall stores for one command.
#[derive(Clone)]
pub(crate) struct Entry {
    /// The zone of firewalld, which is empty for the default zone. For ufw, the direction.
    pub(super) zone: String,
    /// A command with the same zone and key replaces or removes it.
    pub(super) key: String,
    pub(super) kind: Kind,
    pub(super) store: Store,
    pub(super) rules: Vec<Rule>,
}

/// Entries are tried in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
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
pub(super) enum Store {
    Runtime,
    Permanent,
    Both,
}

/// The zone of ufw's rules for outgoing connections.
pub(super) const OUTGOING: &str = "out";

impl Change {
    /// It was not understood, so it may open or close any port.
    pub(crate) fn unknown(place: Span) -> Change {
        Change::Loose(
            [Action::Allow, Action::Deny].map(|action| Rule::for_all(action, place).uncertain()).into(),
        )
    }

    pub(crate) fn may_open(place: Span) -> Change {
        Change::Loose(vec![Rule::for_all(Action::Allow, place).uncertain()])
    }

    /// The rules that it adds.
    pub(crate) fn rules(&self) -> &[Rule] {
        match self {
            Change::Add(Entry { rules, .. }) | Change::Loose(rules) => rules,
            _ => &[],
        }
    }

    /// The rules that it takes away.
    pub(crate) fn removed(&self) -> &[Rule] {
        match self {
            Change::Remove(entry) => &entry.rules,
            _ => &[],
        }
    }

    pub(crate) fn is_outgoing(&self) -> bool {
        matches!(self, Change::Add(entry) if entry.zone == OUTGOING)
    }

    /// Does it add a rule that blocks something, or take rules away?
    pub(crate) fn closes(&self) -> bool {
        matches!(self, Change::Remove(_) | Change::Reset)
            || self.rules().iter().any(|rule| rule.action == Action::Deny)
    }
}

pub(super) fn steps(manager: Manager, changes: Vec<Change>, place: Span) -> Vec<Step> {
    changes.into_iter().map(|change| Step { manager, change, place, is_conditional: false }).collect()
}

/// The same change in whichever firewall the machine has.
pub(crate) fn in_any(change: &Change, place: Span) -> Vec<Step> {
    [Manager::Ufw, Manager::Firewalld]
        .into_iter()
        .flat_map(|manager| steps(manager, vec![change.clone()], place))
        .collect()
}

/// Something that may open or close any port in any firewall.
pub(crate) fn unknown(place: Span) -> Vec<Step> {
    in_any(&Change::unknown(place), place)
}

/// What removing these rules may do, if it is unknown whether they are removed.
pub(super) fn opposites(rules: &[Rule]) -> Vec<Rule> {
    let opposite = |rule: &Rule| if rule.allows() { Action::Deny } else { Action::Allow };
    rules.iter().map(|rule| Rule { action: opposite(rule), ..rule.uncertain() }).collect()
}
