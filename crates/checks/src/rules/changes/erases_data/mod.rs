//! KL974: applying the change erases data.

pub(crate) mod command;
pub(crate) mod deploy;
pub(crate) mod restart;
