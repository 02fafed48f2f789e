//! The rules.
//!
//! New programs should not start with this module, but with [`lint`](crate::lint).

pub use crate::diagnostic::code;
pub use engine::rules::{
    Health, Revision, examine, examine_since, hide_passed_secrets, hide_secret_variables, hide_secrets_of,
    join_names, refusal,
};

/// Finds what went wrong in a log, and the rules behind it.
pub mod log {
    pub use engine::rules::log::{KnownLine, faults, known_lines, without_colours};
}

/// Runs every rule on what was loaded.
pub fn check(loaded: crate::cluster::Loaded, settings: &crate::settings::Settings) -> crate::report::Report {
    super::former::with_model(engine::rules::check(loaded, &super::former::current(settings)))
}
