//! The released view of a firewall. No check reads it.

use std::net::Ipv4Addr;
use std::ops::RangeInclusive;

use super::rules::{self, Action, Manager};
use reading::source::Span;

/// What happens to a connection.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Passage {
    /// It gets through.
    Open,
    /// No rule allows it.
    Closed,
    /// A rule forbids it.
    Denied,
    /// It depends on something that is not in the files.
    Unknown,
}

/// One rule.
#[derive(Debug, Clone)]
pub struct Rule {
    /// The ports that it is for.
    pub ports: RangeInclusive<u16>,
    /// The callers that it is for; `None` if that may be anybody.
    pub callers: Option<RangeInclusive<Ipv4Addr>>,
    /// What it does.
    pub passage: Passage,
    /// Its task or command.
    pub place: Span,
}

/// A firewall that is turned on.
#[derive(Debug, Clone)]
pub struct Firewall {
    /// Its program.
    pub manager: Manager,
    /// The first one that fits counts. The default policy comes last.
    pub rules: Vec<Rule>,
}

impl Rule {
    /// One for all ports and callers.
    pub fn for_all(passage: Passage, place: Span) -> Rule {
        Rule { ports: 0..=u16::MAX, callers: None, passage, place }
    }
}

impl Firewall {
    /// The rule that decides about a connection. A caller without a known address fits every rule.
    pub fn rule(&self, port: u16, caller: Option<Ipv4Addr>) -> Option<&Rule> {
        let fits = |rule: &&Rule| {
            let is_for_caller = rule.callers.as_ref().zip(caller).is_none_or(|(all, one)| all.contains(&one));
            is_for_caller && rule.ports.contains(&port)
        };
        // What is unknown can only open more.
        let known = self.rules.iter().filter(fits).find(|rule| rule.passage != Passage::Unknown);
        known.filter(|rule| rule.passage == Passage::Open).or_else(|| self.rules.iter().find(fits))
    }
}

/// Makes that view.
pub fn of(firewall: &rules::Firewall) -> Firewall {
    let mut rules = Vec::new();
    for rule in &firewall.incoming {
        let passage = match rule.action {
            _ if !rule.is_certain => Passage::Unknown,
            Action::Allow => Passage::Open,
            Action::Deny => Passage::Denied,
            Action::DenyRest | Action::Lost(_) => Passage::Closed,
        };
        rules.push(Rule {
            ports: rule.ports.clone(),
            callers: rule.callers.clone(),
            passage,
            place: rule.place,
        });
    }
    Firewall { manager: firewall.manager, rules }
}
