//! What tasks and commands do to the firewall of a host.

pub(crate) mod changes;
mod firewalld;
pub(crate) mod tasks;
mod ufw;
