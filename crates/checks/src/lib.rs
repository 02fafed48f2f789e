//! From the model to findings. This package cannot open a file: it does not know the package that loads them.
//!
//! It has three layers, and each only uses those before it: `base`, `rules` and `run`.

mod base;
pub mod rules;
mod run;

pub use base::{diagnostic, former, nested, path_base, policy, report, settings};
