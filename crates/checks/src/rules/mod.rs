//! The rules, with a folder for each theme, and their engine.
//!
//! A rule reads the model and reports what is wrong; it knows nothing about output.

pub mod log;

/// What `kraftlint changes` makes its plan of.
pub mod rollout {
    pub use super::changes::erases_data::restart::has_data_at_stake;
    pub use super::changes::fault_repaired::is_harmless_repair;
    pub use super::changes::rollout::{Action, Outage, Step, Transition};
    pub use super::platform::applying::{Applying, Update};
    pub use super::platform::wording::instructions::Instructions;
}

/// What `kraftlint state` makes its script of.
pub mod save_state {
    pub use super::platform::wording::save_state::commands::{StateCommands, StateOutput, commands};
    pub use super::platform::wording::save_state::preamble::{Blank, Preamble, quoted};
}

mod advice;
mod engine;
mod lookups;
mod prelude;
mod report;
mod verdict;

mod address;
mod changes;
mod clients;
mod containers;
mod files;
mod founding;
mod identity;
mod image;
mod keys;
mod neighbours;
mod platform;
mod quorum;
mod replication;
mod security;
mod sizes;
mod startup;
mod state;
mod storage;
mod syntax;

pub use crate::english::join_names;
pub use crate::former::refusal;
pub use engine::examine::{check, examine, examine_since};
pub use engine::health::Health;
pub use engine::passed_secrets::{hide_passed_secrets, hide_secret_variables, hide_secrets_of};
pub use engine::revision::Revision;
pub use files::partly_seen::SKIPPED;
