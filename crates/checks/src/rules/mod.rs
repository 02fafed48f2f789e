//! The rules, with a folder for each theme.
//!
//! A rule reads the model and reports what is wrong; it knows nothing about output.

pub(crate) mod address;
pub(crate) mod changes;
pub(crate) mod clients;
pub(crate) mod containers;
pub(crate) mod files;
pub(crate) mod identity;
pub(crate) mod image;
pub(crate) mod keys;
pub(crate) mod neighbours;
pub(crate) mod platform;
pub(crate) mod quorum;
pub(crate) mod replication;
pub(crate) mod security;
pub(crate) mod sizes;
pub(crate) mod startup;
pub(crate) mod state;
pub(crate) mod storage;
pub(crate) mod syntax;

// Other packages know the entry points of all three layers under this path.
pub use crate::base::context::health::Health;
pub use crate::base::context::revision::Revision;
pub use crate::base::english::join_names;
pub use crate::run::examine::{examine, examine_since, survey};
pub use crate::run::log;
pub use crate::run::passed_secrets::{hide_passed_secrets, hide_secret_variables, hide_secrets_of};

/// What `kraftlint changes` makes its plan of.
pub mod rollout {
    pub use super::changes::erases_data::restart::has_data_at_stake;
    pub use super::changes::fault_repaired::is_harmless_repair;
    pub use super::changes::no_effect::created_topics::is_topic_edit;
    pub use super::changes::rollout::Outage;
    pub use crate::base::changes::order::Order;
    pub use crate::base::changes::transition::{Action, Step, Transition};
    pub use crate::base::platform::applying::{Applying, Update};
    pub use crate::base::wording::instructions::Instructions;
    pub use crate::run::unparsed::Comparable;
}

/// What `kraftlint state` makes its script of.
pub mod save_state {
    pub use crate::base::shell_word::quoted;
    pub use crate::base::wording::save_state::commands::{StateCommands, StateOutput, commands};
    pub use crate::base::wording::save_state::preamble::{Blank, Preamble};
}
