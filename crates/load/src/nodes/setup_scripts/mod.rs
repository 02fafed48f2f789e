//! Infers what scripts and systemd units do on the machines of nodes, such as formatting storage or setting up a firewall.
//!
//! The files rarely say where a script runs, so most results are only likely, and must not cause an error. Only the cluster id from a
//! unit's `EnvironmentFile=` and the directory ids of a format command that names its node are certain enough.

mod config_paths;
pub(crate) mod directory_ids;
mod drawn_ids;
mod firewall_changes;
pub(crate) mod firewalls;
pub(crate) mod formats;
mod nearby;
pub(crate) mod other_files;
mod script_nodes;
pub(crate) mod sourced_ids;
