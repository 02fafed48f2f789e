//! The rules that a firewall has after all commands have run.

use std::net::Ipv4Addr;
use std::ops::RangeInclusive;

use kraftlint_reading::source::Span;

/// The program that manages a firewall.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FirewallManager {
    /// That of Ubuntu and Debian.
    Ufw,
    /// That of Red Hat and SUSE.
    Firewalld,
}

/// A firewall that is turned on. In each list, the first rule that fits decides.
#[derive(Debug, Clone)]
pub struct Firewall {
    /// Its program.
    pub manager: FirewallManager,
    /// The rules for connections to its machine. The default policy comes last.
    pub incoming: Vec<FirewallRule>,
    /// The rules for connections from its machine. Those that fit none get through.
    pub outgoing: Vec<FirewallRule>,
}

/// A network. `None` means all addresses.
pub type AddressRange = Option<RangeInclusive<Ipv4Addr>>;

/// One rule.
#[derive(Debug, Clone)]
pub struct FirewallRule {
    /// The ports that it is for.
    pub ports: RangeInclusive<u16>,
    /// Where a connection must come from.
    pub callers: AddressRange,
    /// Where a connection must go to.
    pub targets: AddressRange,
    /// What it does.
    pub action: FirewallAction,
    /// False if it also depends on something that is not in the files, such as a variable or a network interface.
    pub is_certain: bool,
    /// Its task or command.
    pub place: Span,
}

/// What a rule does to a connection.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FirewallAction {
    /// Lets it through.
    Allow,
    /// Blocks it.
    Deny,
    /// Blocks it as the default policy.
    DenyRest,
    /// Was meant to let it through. Such a rule comes just before `DenyRest`, and explains it.
    Lost(IneffectiveRuleReason),
}

/// Why a rule does not open its port.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum IneffectiveRuleReason {
    /// The program refuses the command.
    Refused,
    /// The rule names the port of the caller.
    SourcePort,
    /// A later command removes it. The rule has the place of that command.
    Removed,
    /// firewalld has not loaded it, or has dropped it.
    Inactive,
}

impl FirewallRule {
    /// A rule for all ports and addresses.
    pub fn for_all(action: FirewallAction, place: Span) -> FirewallRule {
        FirewallRule { ports: 0..=u16::MAX, callers: None, targets: None, action, is_certain: true, place }
    }

    /// The same rule, if it may not apply.
    pub fn uncertain(&self) -> FirewallRule {
        FirewallRule { is_certain: false, ..self.clone() }
    }

    /// Does it let connections through?
    pub fn allows(&self) -> bool {
        self.action == FirewallAction::Allow
    }
}
