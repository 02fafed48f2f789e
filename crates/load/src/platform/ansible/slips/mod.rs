//! Finds mistakes in the Ansible files from which nodes are configured, such as syntax errors, repeated keys and misspelt names.
//!
//! Whether a mistake stops a run follows the behaviour of ansible-core 2.19.

pub(super) mod files;
mod ini;
mod keywords;
pub(super) mod played;
mod variables;
