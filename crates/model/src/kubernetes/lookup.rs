//! Finds the resources of Kubernetes, also across deployments.

use std::sync::Arc;

use super::network_policy::NetworkPolicy;
use super::pod::Pod;
use super::resources::{KubernetesResources, ResourceIndex};
use super::service::KubernetesService;
use super::strimzi::{StrimziCluster, StrimziResources};
use crate::deployments::deployment::{Deployment, Platform};
use crate::kafka::node::Node;
use crate::model::Model;
use crate::table::ProcessRef;
use kraftlint_reading::source::path;

impl Deployment {
    /// The Kubernetes resources of the deployment, if Kubernetes runs it.
    pub fn resources(&self) -> Option<&KubernetesResources> {
        if let Platform::Kubernetes(resources) = &self.platform { Some(resources) } else { None }
    }

    /// The pod whose main container is the process `at`, which must belong to this deployment.
    pub fn pod_of(&self, at: ProcessRef) -> Option<&Pod> {
        let pods = &self.resources()?.pods;
        pods.get(pods.binary_search_by_key(&at.process, |pod| pod.process).ok()?)
    }
}

impl Model {
    /// The index of the resources of all deployments, which is built on first use.
    pub(super) fn index(&self) -> &ResourceIndex {
        self.kubernetes.get_or_init(|| self.build_index())
    }

    fn build_index(&self) -> ResourceIndex {
        let mut index = ResourceIndex::default();
        for (at, deployment) in self.deployments.entries() {
            let Some(resources) = deployment.resources() else { continue };
            for service in &resources.services {
                index.services.entry(service.name.as_str().to_owned()).or_default().push(Arc::clone(service));
            }
            index.machine_ports.extend(&resources.machine_ports);
            if !resources.network_policies.is_empty() || !resources.egress_policies.is_empty() {
                // `setup` takes a file, so `*` stands for any manifest in the folder.
                let manifest = path::child(&deployment.folder, "*");
                index.policies.entry(self.setup(&manifest).to_owned()).or_default().push(at);
            }
        }
        for (node, _) in self.pods().filter(|(node, _)| node.is_broker()) {
            index
                .brokers
                .extend(path::upwards(&node.folder).map(|folder| (folder.to_owned(), node.node_ref)));
        }
        index
    }

    /// The resources of all deployments in Kubernetes.
    pub fn kubernetes(&self) -> impl Iterator<Item = &KubernetesResources> + Clone {
        self.deployments.iter().filter_map(Deployment::resources)
    }

    /// The Strimzi resources of all deployments. They refer to each other by name, also across deployments.
    pub fn strimzi(&self) -> impl Iterator<Item = &StrimziResources> + Clone {
        self.kubernetes().map(|resources| &resources.strimzi)
    }

    /// The resources that are applied together with the pod of a node.
    pub fn resources_of(&self, node: &Node) -> Option<&KubernetesResources> {
        self.deployments.get(node.process?.deployment)?.resources()
    }

    /// The pods that are nodes.
    pub fn pods(&self) -> impl Iterator<Item = (&Node, &Pod)> {
        self.nodes.iter().filter_map(|node| Some((node, self.pod(node)?)))
    }

    /// The pod that is this node.
    pub fn pod(&self, node: &Node) -> Option<&Pod> {
        self.pod_of(node.process?)
    }

    /// The pod whose main container is this process.
    pub fn pod_of(&self, at: ProcessRef) -> Option<&Pod> {
        self.deployments.get(at.deployment)?.pod_of(at)
    }

    /// Whether the node was derived from the values for Bitnami's chart.
    pub fn is_from_bitnami_values(&self, node: &Node) -> bool {
        let generator = self.deployment_of(node.process).and_then(|deployment| deployment.generator_name());
        generator.is_some()
            && self.bitnami_releases.iter().any(|release| release.folder.as_deref() == generator)
    }

    /// Whether Kubernetes runs the node.
    pub fn is_pod(&self, node: &Node) -> bool {
        self.resources_of(node).is_some()
    }

    /// Whether the node is a pod, and the program is in the same Kubernetes deployment.
    pub fn are_in_same_kubernetes_deployment(&self, node: &Node, program: ProcessRef) -> bool {
        self.is_pod(node) && node.process.is_some_and(|at| at.deployment == program.deployment)
    }

    /// A broker pod in `folder`, or else in the nearest folder above it that has one.
    pub fn broker_pod_near(&self, folder: &str) -> Option<&Node> {
        self.node(*path::upwards(folder).find_map(|folder| self.index().brokers.get(folder))?)
    }

    /// The Services with this name in any manifest.
    pub fn services_named(&self, name: &str) -> &[Arc<KubernetesService>] {
        self.index().services.get(name).map_or(&[], Vec::as_slice)
    }

    /// Returns `true` if any manifest has a Service with this name.
    pub fn has_service(&self, name: &str) -> bool {
        !self.services_named(name).is_empty()
    }

    /// Returns `true` if any manifest opens this port on the machines, with `nodePort` or `hostPort`.
    pub fn has_machine_port(&self, port: u16) -> bool {
        self.index().machine_ports.contains(&port)
    }

    /// The network policies that may be applied together with a node.
    pub fn network_policies<'m>(&'m self, node: &'m Node) -> impl Iterator<Item = &'m NetworkPolicy> {
        self.resources_with_policies(node).flat_map(|resources| &resources.network_policies)
    }

    /// The resources with policies of either direction that may be applied together with a node.
    pub fn resources_with_policies<'m>(
        &'m self,
        node: &'m Node,
    ) -> impl Iterator<Item = &'m KubernetesResources> {
        // The empty setup, which contains all nodes, is visited exactly once.
        let setups = path::upwards(&node.folder).filter(|folder| !folder.is_empty()).chain([""]);
        let deployments = setups.filter_map(|setup| self.index().policies.get(setup)).flatten();
        let own = self.deployment_of(node.process);
        deployments
            .filter_map(|at| self.deployments.get(*at))
            .filter(move |other| own.is_none_or(|own| !own.has_other_generator_than(other)))
            .filter_map(Deployment::resources)
    }

    /// The Strimzi cluster that this node belongs to.
    pub fn strimzi_cluster(&self, node: &Node) -> Option<&StrimziCluster> {
        let first_node = node.operator_member.as_ref()?.first_node;
        let clusters = &self.resources_of(node)?.strimzi.clusters;
        clusters.get(clusters.binary_search_by_key(&first_node, |cluster| cluster.node).ok()?)
    }
}
