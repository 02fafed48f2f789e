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

/// The Kubernetes resources of a deployment, apart from its processes.
#[derive(Debug)]
pub struct KubernetesResources {
    /// One pod for each instance, in the order of their processes.
    pub pods: Vec<Pod>,
    pub services: Vec<Arc<KubernetesService>>,
    /// The NetworkPolicies for incoming connections.
    pub network_policies: Vec<NetworkPolicy>,
    /// The NetworkPolicies for outgoing connections.
    pub egress_policies: Vec<NetworkPolicy>,
    /// The objects that Kubernetes refuses.
    pub invalid: Vec<InvalidObject>,
    pub strimzi: StrimziResources,
    /// The ports that are opened on the machines, with `nodePort` or `hostPort`.
    pub machine_ports: Vec<u16>,
    /// The locations of the values that a chart generates at random each time that it is applied.
    pub random_values: Vec<Span>,
    /// Whether the manifests are for a cluster on a developer's machine, such as minikube or kind.
    pub is_local: bool,
}

/// An index of the resources of all deployments. It is built on first use, which must be after all nodes are loaded.
#[derive(Debug, Default)]
pub(crate) struct ResourceIndex {
    pub(super) services: HashMap<String, Vec<Arc<KubernetesService>>>,
    pub(super) machine_ports: HashSet<u16>,
    /// A broker among the pods in each folder or below it.
    pub(super) brokers: HashMap<String, NodeRef>,
    /// The deployments with NetworkPolicies in each setup.
    pub(super) policies: HashMap<String, Vec<DeploymentRef>>,
}
