//! The resources that are applied together.

use std::sync::Arc;

use super::invalid::InvalidObject;
use super::network_policy::NetworkPolicy;
use super::pod::Pod;
use super::service::KubernetesService;
use super::strimzi::StrimziResources;
use crate::table::{DeploymentRef, NodeRef};
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::Span;

/// What a deployment has in Kubernetes, beyond its processes.
#[derive(Debug)]
pub struct KubernetesResources {
    /// One for each instance, in the order of their processes.
    pub pods: Vec<Pod>,
    /// Its Services.
    pub services: Vec<Arc<KubernetesService>>,
    /// Its NetworkPolicies for incoming connections.
    pub network_policies: Vec<NetworkPolicy>,
    /// Those for outgoing connections.
    pub egress_policies: Vec<NetworkPolicy>,
    /// Its objects that Kubernetes refuses.
    pub invalid: Vec<InvalidObject>,
    /// Its resources for Strimzi.
    pub strimzi: StrimziResources,
    /// The ports that it opens on the machines, with `nodePort` or `hostPort`.
    pub machine_ports: Vec<u16>,
    /// The places of the values that a chart draws at random each time that it is applied.
    pub redrawn: Vec<Span>,
    /// It is for a cluster on a developer's machine, such as minikube or kind.
    pub is_local: bool,
}

/// The resources of all deployments. Made when someone asks, when all nodes are there.
#[derive(Debug, Default)]
pub(crate) struct ResourceIndex {
    pub(super) services: HashMap<String, Vec<Arc<KubernetesService>>>,
    pub(super) machine_ports: HashSet<u16>,
    /// A broker among the pods in each folder or below it.
    pub(super) brokers: HashMap<String, NodeRef>,
    /// The deployments with NetworkPolicies in each setup.
    pub(super) policies: HashMap<String, Vec<DeploymentRef>>,
}
