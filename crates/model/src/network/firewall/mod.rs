//! The firewalls that tasks and scripts set up on a machine, as far as they concern TCP over IPv4.

pub(crate) mod rules;
mod wall;

pub use rules::{
    AddressRange, Firewall, FirewallAction, FirewallManager, FirewallRule, IneffectiveRuleReason,
};
pub use wall::FirewallBlock;
