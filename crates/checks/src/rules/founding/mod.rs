//! What the six founding checks share.
//!
//! Each of them is a `Founding` in the folder of its rule. It compares its values once, and that gives its
//! findings and its outcome. It also declares what it relies on, so that `guard` can ask about all that was
//! not read. `answers` turns the outcomes into what the user sees.

pub(super) mod answers;
mod guard;
pub(super) mod judgements;
pub(super) mod outcome;
pub(super) mod saved;
