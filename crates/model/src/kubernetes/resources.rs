//! The resources that are applied together.

use std::sync::Arc;

use super::network_policy::NetworkPolicy;
use super::pod::Pod;
use super::service::Service;
use super::strimzi::Strimzi;

/// What a deployment has in Kubernetes, beyond its processes.
#[derive(Debug)]
pub struct Resources {
    /// One for each workload, in the order of their processes.
    pub pods: Vec<Pod>,
    /// Its Services.
    pub services: Vec<Arc<Service>>,
    /// Its NetworkPolicies.
    pub network_policies: Vec<NetworkPolicy>,
    /// Its resources for Strimzi.
    pub strimzi: Strimzi,
    /// The ports that it opens on the machines, with `nodePort` or `hostPort`.
    pub machine_ports: Vec<u16>,
    /// It is for a cluster on a developer's machine, such as minikube or kind.
    pub is_local: bool,
}
