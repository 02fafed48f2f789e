//! The firewalls that tasks and scripts set up on a machine, as far as they concern TCP over IPv4.

pub(crate) mod rules;
mod wall;

pub use rules::{Action, Addresses, Firewall, Loss, Manager, Rule};
pub use wall::Wall;
