//! The commands that save the state of a cluster, as one types them on its platform.

pub(crate) mod commands;
pub(crate) mod preamble;
mod tool_broker;
