//! Property files: which program each is for, and what commands and templates make of it.

pub(crate) mod edited;
pub(crate) mod identity_keys;
pub(crate) mod owner;
pub(crate) mod same_node;
pub(crate) mod standalone;
pub(crate) mod template;
