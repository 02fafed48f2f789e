//! Runs the checks, and decides which of their findings count.

pub(crate) mod alike;
pub(crate) mod check;
pub(crate) mod consequences;
pub(crate) mod context;
mod deletions;
mod directives;
pub(crate) mod examine;
pub(crate) mod filled_in;
pub(crate) mod health;
mod joined_lines;
pub(crate) mod passed_secrets;
pub(crate) mod refusal;
pub(crate) mod revision;
mod stakes;
pub(crate) mod suppression;
pub(crate) mod table;
mod unfilled;
mod views;
mod weigh;
