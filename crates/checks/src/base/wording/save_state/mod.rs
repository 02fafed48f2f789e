//! The commands that save the state of a cluster, as one types them on its platform.

pub(crate) mod commands;
mod entrance;
pub(crate) mod preamble;
