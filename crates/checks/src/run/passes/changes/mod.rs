//! Weighs the findings about a change, and tries the steps of their helps.

pub(crate) mod safeguard;
pub(crate) mod unproven;
