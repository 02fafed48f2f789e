//! Reads the network settings of a project: its top-level `networks`, and each service's `networks` and `extra_hosts`.
//!
//! Which service reaches which other, and under which name, is decided later, by the `kraftlint_model` crate.

mod attachments;
mod hosts;
mod top_level;

pub(super) use attachments::read_network_attachments;
pub(super) use hosts::read_extra_hosts;
pub(super) use top_level::read_top_level_networks;
