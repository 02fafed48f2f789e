//! Works out the firewall rules of a host from Ansible tasks and shell commands.
//!
//! `tasks` turns each task or command into `changes`, using the parsers in `ufw` and `firewalld`. `reloads` decides which changes take
//! effect, and `replay` applies them in order.

pub(crate) mod changes;
mod firewalld;
pub(crate) mod reloads;
pub(crate) mod replay;
mod rich_rule;
pub(crate) mod tasks;
mod ufw;
mod ufw_rule;
mod values;
mod zones;
