//! Checks the model and reports findings. This package cannot open files, because it does not depend on the package `load`.
//!
//! It has three layers, and each only uses the layers before it:
//!
//! - `base` has the types and lookups that rules share.
//! - `rules` has the rules, with a folder for each theme.
//! - `run` calls the rules, assesses their findings and builds the report. Start with `run/examine.rs`.

mod base;
pub mod rules;
mod run;

pub use base::{diagnostic, nested, path_base, policy, report, settings};
