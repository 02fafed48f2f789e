//! What only Kubernetes has.

pub(crate) mod network_policy;
pub(crate) mod pod;
pub(crate) mod service;
pub(crate) mod volume;
