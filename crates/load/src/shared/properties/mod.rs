//! Property files: which program each is for, what it configures, and how commands and templates change it.

pub(crate) mod edited;
pub(crate) mod identity_keys;
pub(crate) mod owner;
pub(crate) mod same_node;
pub(crate) mod standalone;
pub(crate) mod template;
