//! Finds the resources of Kubernetes, also across deployments.

use std::sync::Arc;

use super::network_policy::NetworkPolicy;
use super::pod::Pod;
use super::resources::Resources;
use super::service::Service;
use super::strimzi::{Strimzi, StrimziCluster};
use crate::deployment::{Deployment, Platform};
use crate::node::Node;
use crate::table::{DeploymentRef, NodeRef, ProcessRef};
use crate::tables::Model;
use reading::hash::{HashMap, HashSet};
use reading::source::path;

/// Made when someone asks, when all nodes are there.
#[derive(Debug, Default)]
pub(crate) struct Index {
    services: HashMap<String, Vec<Arc<Service>>>,
    machine_ports: HashSet<u16>,
    /// A broker among the pods in each folder or below it.
    brokers: HashMap<String, NodeRef>,
    /// The deployments with NetworkPolicies in each setup.
    policies: HashMap<String, Vec<DeploymentRef>>,
    /// The deployment of each node that stands for a cluster of Strimzi.
    clusters: HashMap<NodeRef, DeploymentRef>,
}

impl Index {
    fn new(model: &Model) -> Index {
        let mut index = Index::default();
        for (at, deployment) in model.deployments.entries() {
            let Some(resources) = deployment.resources() else { continue };
            for service in &resources.services {
                index.services.entry(service.name.as_str().to_owned()).or_default().push(Arc::clone(service));
            }
            index.machine_ports.extend(&resources.machine_ports);
            index.clusters.extend(resources.strimzi.clusters.iter().map(|cluster| (cluster.node, at)));
            if !resources.network_policies.is_empty() {
                let manifest = path::child(&deployment.folder, "*");
                index.policies.entry(model.setup(&manifest).to_owned()).or_default().push(at);
            }
        }
        for (node, _) in model.pods().filter(|(node, _)| node.is_broker()) {
            index.brokers.extend(path::upwards(&node.folder).map(|folder| (folder.to_owned(), node.at)));
        }
        index
    }
}

impl Deployment {
    /// What it has in Kubernetes, if it runs there.
    #[must_use]
    pub fn resources(&self) -> Option<&Resources> {
        if let Platform::Kubernetes(resources) = &self.platform { Some(resources) } else { None }
    }
}

impl Model {
    fn index(&self) -> &Index {
        self.kubernetes.get_or_init(|| Index::new(self))
    }

    /// The resources of all deployments in Kubernetes.
    pub fn kubernetes(&self) -> impl Iterator<Item = &Resources> + Clone {
        self.deployments.iter().filter_map(Deployment::resources)
    }

    /// Those for Strimzi. They find each other by names, also in other deployments.
    pub fn strimzi(&self) -> impl Iterator<Item = &Strimzi> + Clone {
        self.kubernetes().map(|resources| &resources.strimzi)
    }

    /// The resources that are applied together with the pod of a node.
    #[must_use]
    pub fn resources_of(&self, node: &Node) -> Option<&Resources> {
        self.deployments.get(node.process?.deployment)?.resources()
    }

    /// The pods that are nodes.
    pub fn pods(&self) -> impl Iterator<Item = (&Node, &Pod)> {
        self.nodes.iter().filter_map(|node| Some((node, self.pod(node)?)))
    }

    /// The pod that is this node.
    #[must_use]
    pub fn pod(&self, node: &Node) -> Option<&Pod> {
        self.pod_of(node.process?)
    }

    /// The pod whose main container is this process.
    #[must_use]
    pub fn pod_of(&self, at: ProcessRef) -> Option<&Pod> {
        let pods = &self.deployments.get(at.deployment)?.resources()?.pods;
        pods.get(pods.binary_search_by_key(&at.process, |pod| pod.process).ok()?)
    }

    /// Is this node a pod?
    #[must_use]
    pub fn is_pod(&self, node: &Node) -> bool {
        self.resources_of(node).is_some()
    }

    /// Do the manifests of one folder have this node and this program?
    #[must_use]
    pub fn are_pods(&self, node: &Node, program: ProcessRef) -> bool {
        self.is_pod(node) && node.process.is_some_and(|at| at.deployment == program.deployment)
    }

    /// A broker among the pods of the nearest folder that has any, going up.
    #[must_use]
    pub fn broker_pod_near(&self, folder: &str) -> Option<&Node> {
        self.node(*path::upwards(folder).find_map(|folder| self.index().brokers.get(folder))?)
    }

    /// The Services with this name in any manifest.
    #[must_use]
    pub fn services_named(&self, name: &str) -> &[Arc<Service>] {
        self.index().services.get(name).map_or(&[], Vec::as_slice)
    }

    /// Does any manifest have a Service with this name?
    #[must_use]
    pub fn has_service(&self, name: &str) -> bool {
        !self.services_named(name).is_empty()
    }

    /// Does any manifest open this port on the machines?
    #[must_use]
    pub fn has_machine_port(&self, port: u16) -> bool {
        self.index().machine_ports.contains(&port)
    }

    /// The policies that may be applied together with a node.
    pub fn network_policies<'m>(&'m self, node: &'m Node) -> impl Iterator<Item = &'m NetworkPolicy> {
        let setups = path::upwards(&node.folder).filter(|folder| !folder.is_empty()).chain([""]);
        let deployments = setups.filter_map(|setup| self.index().policies.get(setup)).flatten();
        deployments
            .filter_map(|at| self.deployments.get(*at)?.resources())
            .flat_map(|resources| &resources.network_policies)
    }

    /// The deployment with the cluster of Strimzi that this node stands for.
    #[must_use]
    pub fn strimzi_deployment(&self, node: &Node) -> Option<DeploymentRef> {
        self.index().clusters.get(&node.at).copied()
    }

    /// That cluster.
    #[must_use]
    pub fn strimzi_cluster(&self, node: &Node) -> Option<&StrimziCluster> {
        let all = &self.deployments.get(self.strimzi_deployment(node)?)?.resources()?.strimzi.clusters;
        all.get(all.binary_search_by_key(&node.at, |cluster| cluster.node).ok()?)
    }
}
