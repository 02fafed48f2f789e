//! Checks the model and reports findings. This crate cannot open files, because it does not depend on `kraftlint-load`.
//!
//! It has three layers, and each only uses the layers before it:
//!
//! - `base` has the types and lookups that rules share.
//! - `rules` has the rules, with a folder for each theme.
//! - `run` calls the rules, assesses their findings and builds the report. Start with `run/pipeline.rs`.
//!
//! `logs` is on the same layer as `run`. It finds known errors in a Kafka log, and the rules that explain them.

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

/// The items from which `kraftlint changes` builds its rollout plan.
pub mod rollout {
    pub use crate::base::changes::order::RolloutOrder;
    pub use crate::base::changes::transition::{ClusterTransition, RolloutAction, RolloutStep};
    pub use crate::base::platform::applying::{ApplyEffect, StaticUpdate};
    pub use crate::base::wording::instructions::{ManualSteps, RolloutInstructions};
    pub use crate::rules::changes::erases_data::restart::has_data_at_stake;
    pub use crate::rules::changes::fault_repaired::is_harmless_repair;
    pub use crate::rules::changes::no_effect::created_topics::is_topic_edit;
    pub use crate::rules::changes::rollout::Outage;
    pub use crate::run::passes::unparsed::ComparableClusters;
}

/// The items from which `kraftlint state` builds the script that saves the state of a running cluster.
pub mod save_state {
    pub use crate::base::shell_word::shell_quote;
    pub use crate::base::wording::save_state::commands::{StateCommands, StateOutput, state_commands};
    pub use crate::base::wording::save_state::preamble::{StatePreamble, UserSuppliedValue};
}
