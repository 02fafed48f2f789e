//! The answers of the six founding checks.
//!
//! Each of them is a `FoundingRule` in the folder of its rule. It compares its values once, and that gives its
//! findings and its outcome. It also declares what it relies on, so that `guard` can ask about all that was
//! not read. `answers` turns the outcomes into what the user sees.

pub(super) mod answers;
pub(crate) mod barriers;
mod guard;
pub(super) mod results;
pub(super) mod saved;
