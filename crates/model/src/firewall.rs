//! The firewalls that tasks and scripts set up on a machine, as far as they concern incoming TCP connections.

use std::net::Ipv4Addr;
use std::ops::RangeInclusive;

use crate::node::Node;
use crate::scripted::Scripted;
use crate::stack::Stack;
use crate::{Model, machine};
use reading::source::Span;

/// The program that manages a firewall.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Manager {
    /// That of Ubuntu and Debian.
    Ufw,
    /// That of Red Hat and SUSE.
    Firewalld,
}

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

/// Is this a rule that would allow something, but that firewalld has not loaded, or has dropped? Otherwise, only the last
/// rule is `Closed`, which is for all ports and callers.
pub fn is_inactive(rule: &Rule) -> bool {
    rule.passage == Passage::Closed && (*rule.ports.start() > 0 || rule.callers.is_some())
}

/// A rule that keeps one node from a port of another, or may do so.
#[derive(Debug, Clone, Copy)]
pub struct Wall<'m> {
    /// The rule that decides.
    pub rule: &'m Rule,
    /// The firewall that has it.
    pub firewall: &'m Firewall,
    /// The address of the node that connects, if it is known.
    pub caller: Option<Ipv4Addr>,
}

impl Wall<'_> {
    /// Do the files show that the connection fails?
    pub fn is_certain(&self) -> bool {
        self.rule.passage != Passage::Unknown
    }
}

/// What stands in the way when `from` connects to `port` on the machine of `to`.
pub fn between<'m>(model: &'m Model, from: &Node, to: &'m Node, port: u16) -> Option<Wall<'m>> {
    let firewalls = around(model, to);
    if firewalls.is_empty() || !is_remote(to, from) {
        return None;
    }

    let caller = address_as_voter(from);
    let walls = firewalls
        .iter()
        .filter_map(|firewall| Some(Wall { rule: firewall.rule(port, caller)?, firewall, caller }));
    walls.filter(|wall| wall.rule.passage != Passage::Open).min_by_key(|wall| !wall.is_certain())
}

/// The firewalls that connections from other machines to this node must pass.
pub fn around<'m>(model: &'m Model, node: &Node) -> &'m [Firewall] {
    // Docker's rules for a published port come before those of the firewall.
    if matches!(node.stack, Stack::Container | Stack::Unknown) {
        return &[];
    }
    match (Scripted::of(model, node.at).firewalls.as_slice(), &node.host) {
        ([], Some(host)) => model.firewalls.get(&host.machine).map(Vec::as_slice).unwrap_or_default(),
        (of_scripts, _) => of_scripts,
    }
}

fn is_remote(node: &Node, peer: &Node) -> bool {
    match (&node.host, &peer.host) {
        (Some(own), Some(other)) => own.machine != other.machine,
        (None, None) => machine::differs(node, peer) || node.is_for_each_voter(),
        _ => false,
    }
}

/// The address at which a host is managed may be in another network, so only that in the voter list counts.
fn address_as_voter(node: &Node) -> Option<Ipv4Addr> {
    let (_, voters) = node.voters()?;
    voters.get(node.id()?)?.host()?.parse().ok()
}
