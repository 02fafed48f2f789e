//! The rules that a firewall has after all commands have run.

use std::net::Ipv4Addr;
use std::ops::RangeInclusive;

use kraftlint_reading::source::Span;

/// The program that manages a firewall.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FirewallManager {
    /// ufw, as used on Ubuntu and Debian.
    Ufw,
    /// firewalld, as used on Red Hat and SUSE.
    Firewalld,
}

/// An enabled firewall. In each list, the first matching rule applies.
#[derive(Debug, Clone)]
pub struct Firewall {
    pub manager: FirewallManager,
    /// The rules for incoming connections. The default policy comes last.
    pub incoming: Vec<FirewallRule>,
    /// The rules for outgoing connections. A connection that matches no rule is allowed.
    pub outgoing: Vec<FirewallRule>,
}

/// A range of IPv4 addresses. `None` means all addresses.
pub type AddressRange = Option<RangeInclusive<Ipv4Addr>>;

/// A firewall rule, which applies to the connections that match its ports and addresses.
#[derive(Debug, Clone)]
pub struct FirewallRule {
    /// The destination ports.
    pub ports: RangeInclusive<u16>,
    /// The source addresses.
    pub callers: AddressRange,
    /// The destination addresses.
    pub targets: AddressRange,
    pub action: FirewallAction,
    /// `false` if the rule also depends on something that is not in the files, such as a variable or a network interface.
    pub is_certain: bool,
    /// The task or command that defines the rule.
    pub place: Span,
}

/// What a rule does to a connection.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FirewallAction {
    Allow,
    /// Blocks the connection with an explicit rule.
    Deny,
    /// Blocks the connection by the default policy.
    DenyByDefault,
    /// Was meant to allow the connection, but has no effect. Such a rule comes just before `DenyByDefault`, and explains the block.
    Ineffective(IneffectiveRuleReason),
}

/// Why a rule does not open its port.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum IneffectiveRuleReason {
    /// ufw or firewalld rejects the command.
    Refused,
    /// The rule matches the source port instead of the destination port.
    SourcePort,
    /// A later command removes the rule. [`FirewallRule::place`] is the location of that command.
    Removed,
    /// firewalld has not loaded the rule, or has dropped it.
    Inactive,
}

impl FirewallRule {
    /// A rule for all ports and addresses.
    pub fn for_all(action: FirewallAction, place: Span) -> FirewallRule {
        FirewallRule { ports: 0..=u16::MAX, callers: None, targets: None, action, is_certain: true, place }
    }

    /// Returns a copy of the rule that is marked as possibly not applying.
    pub fn uncertain(&self) -> FirewallRule {
        FirewallRule { is_certain: false, ..self.clone() }
    }

    pub fn allows(&self) -> bool {
        self.action == FirewallAction::Allow
    }
}
