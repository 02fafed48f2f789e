//! Checks the model and reports findings. This package cannot open files, because it does not depend on the package `load`.
//!
//! It has three layers, and each only uses the layers before it:
//!
//! - `base` has the types and lookups that rules share.
//! - `rules` has the rules, with a folder for each theme.
//! - `run` calls the rules, assesses their findings and builds the report. Start with `run/pipeline.rs`.
//!
//! `logs` stands beside `run`. It finds what went wrong in a log, and the rules behind it.

mod base;
pub mod logs;
mod rules;
mod run;

pub use base::context::problem_counts::ProblemCounts;
pub use base::context::revision::Revision;
pub use base::english::join_names;
pub use base::{diagnostic, nested, path_base, policy, report, settings};
pub use run::pipeline::{examine, examine_since, survey};
pub use run::report::passed_secrets::{hide_passed_secrets, hide_secret_variables, hide_secrets_of};

/// What `kraftlint changes` makes its plan of.
pub mod rollout {
    pub use crate::base::changes::order::RolloutOrder;
    pub use crate::base::changes::transition::{ClusterTransition, RolloutAction, RolloutStep};
    pub use crate::base::platform::applying::{ApplyEffect, StaticUpdate};
    pub use crate::base::wording::instructions::RolloutInstructions;
    pub use crate::rules::changes::erases_data::restart::has_data_at_stake;
    pub use crate::rules::changes::fault_repaired::is_harmless_repair;
    pub use crate::rules::changes::no_effect::created_topics::is_topic_edit;
    pub use crate::rules::changes::rollout::Outage;
    pub use crate::run::passes::unparsed::ComparableClusters;
}

/// What `kraftlint state` makes its script of.
pub mod save_state {
    pub use crate::base::shell_word::quoted;
    pub use crate::base::wording::save_state::commands::{StateCommands, StateOutput, commands};
    pub use crate::base::wording::save_state::preamble::{StatePreamble, UserSuppliedValue};
}
