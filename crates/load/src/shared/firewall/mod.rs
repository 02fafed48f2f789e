//! What tasks and commands do to the firewall of a host.
//!
//! `tasks` turns each of them into `changes`, with the syntax of `ufw` and `firewalld`. `reloads` finds those that take effect, and
//! `replay` adds them up.

pub(crate) mod changes;
mod firewalld;
pub(crate) mod reloads;
pub(crate) mod replay;
pub(crate) mod tasks;
mod ufw;
mod values;
mod zones;
