//! Finds the cluster of a client, a topic or a tool by the folder that it is in, if its servers name none.
//!
//! Also has the tests of whether an address leads to a node, which confirm such a match.

use crate::clusters::group_nodes;
use crate::shared::prelude::*;
use kraftlint_model::{ClusterRef, Clusters, DeploymentRef, HostPortTarget, Table};
use kraftlint_reading::by_name::application_root;

/// Finds the clusters around a folder.
pub(super) struct ClustersByFolder<'m> {
    pub(super) model: &'m Model,
    pub(super) cluster_of: &'m Table<NodeRef, Option<ClusterRef>>,
    pub(super) by_folder: HashMap<&'m str, NodesBelowFolder<'m>>,
    by_project: HashMap<DeploymentRef, Vec<ClusterRef>>,
}

/// The nodes in a folder and its subfolders, and their clusters.
#[derive(Default)]
pub(super) struct NodesBelowFolder<'m> {
    pub(super) brokers: Vec<&'m Node>,
    pub(super) clusters: Vec<ClusterRef>,
    pub(super) nodes: Vec<NodeRef>,
}

impl<'m> ClustersByFolder<'m> {
    pub(super) fn new(
        model: &'m Model,
        clusters: &Clusters,
        cluster_of: &'m Table<NodeRef, Option<ClusterRef>>,
        test_pipelines: &HashSet<FileId>,
    ) -> ClustersByFolder<'m> {
        let mut index = ClustersByFolder {
            model,
            cluster_of,
            by_folder: HashMap::default(),
            by_project: HashMap::default(),
        };
        for (at, cluster) in clusters.entries() {
            let is_first_stage = model.compose.stages.first_cluster(at) == at;
            for node in cluster.nodes.iter().filter_map(|member| model.node(*member)) {
                if let Some(process) = node.process {
                    push_unless_last(index.by_project.entry(process.deployment).or_default(), at);
                }
                // A broker that CI starts for tests says nothing about the application.
                let is_for_tests = model.is_in_workflow(node) || test_pipelines.contains(&node.anchor.file);
                if is_first_stage && !is_for_tests {
                    index.add_to_folders(node, at);
                }
            }
        }
        index
    }

    fn add_to_folders(&mut self, node: &'m Node, cluster: ClusterRef) {
        for folder in path::upwards(&node.folder) {
            let below = self.by_folder.entry(folder).or_default();
            push_unless_last(&mut below.clusters, cluster);
            below.nodes.push(node.node_ref);
            if node.is_broker() {
                below.brokers.push(node);
            }
        }
    }

    /// Returns the nodes below the nearest folder that has any, going up from `folder`.
    pub(super) fn around(&self, folder: &str) -> Option<&NodesBelowFolder<'m>> {
        path::upwards(folder).find_map(|above| self.by_folder.get(above))
    }

    /// Returns the cluster around `folder` that the `servers` lead to. This finds the cluster of a file or script in another folder.
    pub(super) fn reached_by<'t>(
        &self,
        folder: &str,
        from: Option<ProcessRef>,
        servers: impl Iterator<Item = &'t Text>,
    ) -> Option<ClusterRef> {
        let around = self.around(folder)?;
        match single_cluster(&around.clusters) {
            Some(only) => any_leads_to_brokers(self.model, &around.brokers, from, servers).then_some(only),
            None if from.is_none() => self.cluster_on_localhost(&around.nodes, servers),
            None => None,
        }
    }

    /// Returns the cluster of the only node that has the port of the first server on `localhost`. Pods have no ports there.
    fn cluster_on_localhost<'t>(
        &self,
        nodes: &[NodeRef],
        servers: impl Iterator<Item = &'t Text>,
    ) -> Option<ClusterRef> {
        let (host, port) = servers.flat_map(group_nodes::servers).next()?;
        let (host, port) = (host?, port?);
        if !address::is_loopback(&host) {
            return None;
        }

        let may_answer = |node: &&Node| {
            !self.model.is_pod(node)
                && !matches!(self.model.host_port_target(node, port), HostPortTarget::Unpublished)
        };
        let mut listening =
            Vec::from_iter(nodes.iter().filter_map(|at| self.model.node(*at)).filter(may_answer));
        // Nodes on other machines may have the same port, so they are dropped if a node advertises `localhost`.
        if listening.iter().any(|node| advertises_localhost(node, port)) {
            listening.retain(|node| advertises_localhost(node, port) || !has_own_machine(node));
        }

        let [only] = listening.as_slice() else { return None };
        if !self.model.is_reachable_on_host_port(only, port) {
            return None;
        }
        self.cluster_of.get(only.node_ref).copied().flatten()
    }

    /// Returns the only cluster in the project of the container `from`, otherwise in `folder`. For a client in a file, a pod, and a
    /// container that a script starts, the search extends to the whole application.
    pub(super) fn only_cluster(&self, folder: &str, from: Option<ProcessRef>) -> Option<ClusterRef> {
        if let Some(in_project) = from.and_then(|at| self.by_project.get(&at.deployment)) {
            return single_cluster(in_project);
        }
        let top =
            if is_in_compose_like_project(self.model, from) { folder } else { application_root(folder) };
        // The search goes up from `folder`, and ends with `top`.
        let mut folders = path::upwards(folder).take_while(|above| above.len() >= top.len());
        single_cluster(&folders.find_map(|above| self.by_folder.get(above))?.clusters)
    }
}

/// Adds `item` to a list whose items arrive in order, so that only the last one can be a duplicate.
pub(super) fn push_unless_last<T: PartialEq>(list: &mut Vec<T>, item: T) {
    if list.last() != Some(&item) {
        list.push(item);
    }
}

/// Returns `true` for a container that is started together with its project, as in Compose, and is not a pod.
fn is_in_compose_like_project(model: &Model, process: Option<ProcessRef>) -> bool {
    let deployment = process.and_then(|at| model.deployment_of(at));
    deployment
        .is_some_and(|deployment| !deployment.platform.starts_one_by_one() && !deployment.is_kubernetes())
}

pub(crate) fn advertises_localhost(node: &Node, port: u16) -> bool {
    let mut advertised = node.advertised_listeners().into_iter().map(|advertised| advertised.listener);
    advertised
        .any(|listener| listener.port() == Some(port) && listener.host().is_some_and(address::is_loopback))
}

/// Returns `true` if the node's files place it on a particular host, and not just in a container with a name.
pub(crate) fn has_own_machine(node: &Node) -> bool {
    // A container has a name without a domain on any machine. Outside containers, every name is that of a machine.
    let names_machine = |host: &str| node.process.is_none() || !address::is_single_label_host(host);
    let has_remote_voters = node
        .quorum_addresses()
        .into_iter()
        .flatten()
        .any(|voter| !address::stays_on_machine(&voter.host) && names_machine(&voter.host));
    node.host.is_some() || has_remote_voters || node.machine_address().is_some_and(names_machine)
}

/// Returns the only one of the `clusters`, or `None` if there are none or several.
pub(super) fn single_cluster(clusters: &[ClusterRef]) -> Option<ClusterRef> {
    match clusters {
        [only] => Some(*only),
        _ => None,
    }
}

/// Returns `true` if one of the `servers` of a client leads to one of the `brokers`. `from` is the client's container, if any.
fn any_leads_to_brokers<'t>(
    model: &Model,
    brokers: &[&Node],
    from: Option<ProcessRef>,
    servers: impl Iterator<Item = &'t Text>,
) -> bool {
    servers.flat_map(group_nodes::servers).any(|(host, port)| {
        let (Some(host), Some(port)) = (host, port) else { return false };
        leads_to_brokers(model, brokers, from, &host, port)
    })
}

/// Returns `true` if `host:port` leads to one of the `brokers`, as seen from the container `from`, or else from outside all containers.
fn leads_to_brokers(
    model: &Model,
    brokers: &[&Node],
    from: Option<ProcessRef>,
    host: &str,
    port: u16,
) -> bool {
    let claimed = model.nodes_claiming(host);
    let is_loopback = address::is_loopback(host);
    if let [only] = brokers {
        // A pod publishes no port on the host, so its `localhost` only matches a client in a container.
        if is_loopback && model.is_pod(only) {
            return from.is_some() && has_broker_listener(only, port);
        }
        // `localhost`, or an IP address that no node has, may be the machine on which the only broker publishes its port.
        if is_loopback || (claimed.is_empty() && address::is_ip(host)) {
            return !is_in_compose_like_project(model, from) && model.is_reachable_on_host_port(only, port);
        }
    }
    // Outside containers, a broker is reached through a published port or the name of its Service.
    if from.is_none() {
        if is_loopback {
            return brokers
                .iter()
                .any(|node| matches!(model.host_port_target(node, port), HostPortTarget::Mapped(..)));
        }
        if brokers.iter().any(|node| is_behind_service(model, node, host)) {
            return true;
        }
    }
    // Many clusters have a container called `kafka`, so from another project the port has to fit, too.
    brokers.iter().any(|node| {
        claimed.binary_search(&node.node_ref).is_ok() && (from.is_none() || has_broker_listener(node, port))
    })
}

fn has_broker_listener(node: &Node, port: u16) -> bool {
    node.broker_listeners().unwrap_or_default().iter().any(|listener| listener.port() == Some(port))
}

/// Returns `true` if `host` is the name of a Service that leads to the node's pod.
pub(crate) fn is_behind_service(model: &Model, node: &Node, host: &str) -> bool {
    // Only `name` and names such as `name.namespace.svc` are recognised.
    let has_other_domain = host.contains('.') && !host.contains(".svc");
    if has_other_domain {
        return false;
    }
    let Some(pod) = node.process.and_then(|at| model.pod_of(at)) else { return false };

    let name = host.split('.').next().unwrap_or(host);
    pod.services.iter().any(|service| service.name.as_str() == name)
}
