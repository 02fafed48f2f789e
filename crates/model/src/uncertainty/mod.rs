//! Input that was not read, and doubts about what was read.

pub(crate) mod doubt_lookups;
pub mod doubts;
pub mod guessed_joins;
pub mod partial_input;
pub(crate) mod unread;
