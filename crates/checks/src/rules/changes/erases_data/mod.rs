//! KL974: applying the change erases data.

pub(super) mod command;
pub(crate) mod restart;
