//! What the checks of several themes work out from the model.

pub(crate) mod brokers;
pub(crate) mod calls;
pub(crate) mod cost;
pub(crate) mod formats;
pub(crate) mod inherited_ports;
pub(crate) mod links;
pub(crate) mod minor_release;
pub(crate) mod numbers;
pub(crate) mod object_storage;
pub(crate) mod voter_lists;
