//! Manifests, kustomizations and the resources of Strimzi.

pub(crate) mod config_maps;
pub(crate) mod kustomize;
pub(crate) mod manifests;
pub(crate) mod network_policies;
pub(crate) mod pod_commands;
pub(crate) mod pod_volumes;
pub(crate) mod pods;
pub(crate) mod probes;
pub(crate) mod selectors;
pub(crate) mod service_links;
pub(crate) mod strimzi;
pub(crate) mod strimzi_clients;
pub(crate) mod strimzi_connect;
