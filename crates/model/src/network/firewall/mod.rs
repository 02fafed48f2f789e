//! The firewalls that tasks and scripts set up on a machine, as far as they concern TCP over IPv4.

mod block;
pub(crate) mod rules;

pub use block::FirewallBlock;
pub use rules::{
    AddressRange, Firewall, FirewallAction, FirewallManager, FirewallRule, IneffectiveRuleReason,
};
