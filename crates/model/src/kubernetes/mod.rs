//! The parts of the model that only exist on Kubernetes: pods, Services, volumes, network policies, charts and operators.

pub(crate) mod admission;
pub mod applied;
pub(crate) mod bitnami;
pub(crate) mod charts;
pub mod deployer;
pub(crate) mod immutable_fields;
pub(crate) mod invalid;
pub(crate) mod lookup;
pub(crate) mod network_policy;
pub(crate) mod operator;
pub(crate) mod pod;
pub(crate) mod pod_names;
pub(crate) mod resources;
pub(crate) mod service;
pub(crate) mod strimzi;
pub mod strimzi_details;
pub(crate) mod topic;
pub mod updates;
pub(crate) mod volume;
