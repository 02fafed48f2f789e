//! What the checks of a change see, and what they share with the wording of a plan.

pub(crate) mod order;
pub(crate) mod transition;
pub(crate) mod view;
pub(crate) mod whole;
