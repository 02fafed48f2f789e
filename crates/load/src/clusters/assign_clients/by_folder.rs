//! Finds the cluster of a client, a topic or a tool by the folder that it is in, if its servers name none.

use crate::clusters::group_nodes;
use crate::shared::prelude::*;
use kraftlint_model::{ClusterRef, Clusters, DeploymentRef, HostPortTarget, Table};
use kraftlint_reading::by_name::home;

/// Finds the clusters around a folder.
pub(super) struct ClustersByFolder<'m> {
    pub(super) model: &'m Model,
    pub(super) cluster_of: &'m Table<NodeRef, Option<ClusterRef>>,
    pub(super) by_folder: HashMap<&'m str, NodesBelowFolder<'m>>,
    by_project: HashMap<DeploymentRef, Vec<ClusterRef>>,
}

/// The contents of a folder and those below it.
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
        for_tests: &HashSet<FileId>,
    ) -> ClustersByFolder<'m> {
        let mut near = ClustersByFolder {
            model,
            cluster_of,
            by_folder: HashMap::default(),
            by_project: HashMap::default(),
        };
        // Clusters are added one after the other, so only the last one can already be there.
        let add = |list: &mut Vec<ClusterRef>, c: ClusterRef| {
            if list.last() != Some(&c) {
                list.push(c);
            }
        };
        for (c, cluster) in clusters.entries() {
            for node in cluster.nodes.iter().filter_map(|n| model.node(*n)) {
                if let Some(at) = node.process {
                    add(near.by_project.entry(at.deployment).or_default(), c);
                }
                // The tests of a repository say nothing about the application.
                if model.is_in_workflow(node) || for_tests.contains(&node.anchor.file) {
                    continue;
                }

                for folder in
                    path::upwards(&node.folder).filter(|_| model.compose.stages.first_cluster(c) == c)
                {
                    let around = near.by_folder.entry(folder).or_default();
                    add(&mut around.clusters, c);
                    around.nodes.push(node.at);
                    if node.is_broker() {
                        around.brokers.push(node);
                    }
                }
            }
        }
        near
    }

    /// The contents of the nearest folder with clusters, going up.
    pub(super) fn around(&self, folder: &str) -> Option<&NodesBelowFolder<'m>> {
        path::upwards(folder).find_map(|f| self.by_folder.get(f))
    }

    /// A client's file or a script in another folder may be for the only cluster of its setup, if its servers lead there.
    pub(super) fn meant<'t>(
        &self,
        folder: &str,
        from: Option<ProcessRef>,
        servers: impl Iterator<Item = &'t Text>,
    ) -> Option<ClusterRef> {
        let around = self.around(folder)?;
        match one(&around.clusters) {
            Some(only) => means(self.model, &around.brokers, from, servers).then_some(only),
            None if from.is_none() => self.on_this_machine(&around.nodes, servers),
            None => None,
        }
    }

    /// A program on the host means the only cluster that has its port on `localhost`. Pods have no ports there.
    fn on_this_machine<'t>(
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
            !self.model.is_pod(node) && !matches!(self.model.through(node, port), HostPortTarget::No)
        };
        let mut found = Vec::from_iter(nodes.iter().filter_map(|at| self.model.node(*at)).filter(may_answer));
        // Servers elsewhere have the same port.
        if found.iter().any(|node| advertises_localhost(node, port)) {
            found.retain(|node| advertises_localhost(node, port) || !has_own_machine(node));
        }

        let [only] = found.as_slice() else { return None };
        if !self.model.is_machine_port(only, port) {
            return None;
        }
        self.cluster_of.get(only.at).copied().flatten()
    }

    /// The only cluster in the client's project, otherwise in its folder. For a client in a file, and for a container that a script
    /// starts, the whole application counts.
    pub(super) fn only(&self, folder: &str, at: Option<ProcessRef>) -> Option<ClusterRef> {
        if let Some(around) = at.and_then(|at| self.by_project.get(&at.deployment)) {
            return one(around);
        }
        let deployment = at.and_then(|at| self.model.deployment_of(at));
        let home = if deployment.is_some_and(|p| !p.platform.starts_one_by_one() && !p.is_kubernetes()) {
            folder
        } else {
            home(folder)
        };
        let mut up = path::upwards(folder).take_while(|f| f.len() >= home.len());
        one(&up.find_map(|f| self.by_folder.get(f))?.clusters)
    }
}

pub(crate) fn advertises_localhost(node: &Node, port: u16) -> bool {
    let mut advertised = node.advertised_listeners().into_iter().map(|one| one.listener);
    advertised.any(|one| one.port() == Some(port) && one.host().is_some_and(address::is_loopback))
}

/// Do its files put it on some host, and not just in a container with a name?
pub(crate) fn has_own_machine(node: &Node) -> bool {
    let is_of_machine = |host: &str| node.process.is_none() || !address::is_plain(host);
    let has_remote_voters = node
        .quorum_addresses()
        .into_iter()
        .flatten()
        .any(|one| !address::stays_on_machine(&one.host) && is_of_machine(&one.host));
    node.host.is_some() || has_remote_voters || node.machine_address().is_some_and(is_of_machine)
}

pub(super) fn one(clusters: &[ClusterRef]) -> Option<ClusterRef> {
    match clusters {
        [only] => Some(*only),
        _ => None,
    }
}

/// Do a client's servers lead to one of these brokers: by a name that it claims, or by `localhost` or an IP address that no node has, with
/// a port that the only broker publishes? For `localhost` outside containers, any broker may publish it.
/// A container that a script starts may also look for a broker on itself. Many clusters have a
/// container called `kafka`, so from another project the port has to fit, too.
fn means<'t>(
    model: &Model,
    brokers: &[&Node],
    process: Option<ProcessRef>,
    servers: impl Iterator<Item = &'t Text>,
) -> bool {
    let opens = |node: &Node, port: u16| {
        process.is_none()
            || node.broker_listeners().unwrap_or_default().iter().any(|l| l.port() == Some(port))
    };
    let deployment = process.and_then(|at| model.deployment_of(at));
    let is_free = deployment
        .is_none_or(|deployment| deployment.platform.starts_one_by_one() || deployment.is_kubernetes());
    let mut servers = servers.flat_map(group_nodes::servers);
    servers.any(|(host, port)| {
        let (Some(host), Some(port)) = (host, port) else { return false };
        let claimed = model.claimed(&host);
        let is_machine = address::is_loopback(&host) || claimed.is_empty() && address::is_ip(&host);
        match brokers {
            [only] if model.is_pod(only) && address::is_loopback(&host) => {
                process.is_some() && opens(only, port)
            }
            [only] if is_machine => is_free && model.is_machine_port(only, port),
            _ if process.is_none() && address::is_loopback(&host) => {
                brokers.iter().any(|node| matches!(model.through(node, port), HostPortTarget::To(..)))
            }
            _ if process.is_none() && brokers.iter().any(|node| is_behind_service(model, node, &host)) => {
                true
            }
            _ => brokers.iter().any(|n| claimed.binary_search(&n.at).is_ok() && opens(n, port)),
        }
    })
}

/// Is this the name of a Service that leads to the node's pod?
pub(crate) fn is_behind_service(model: &Model, node: &Node, host: &str) -> bool {
    if host.contains('.') && !host.contains(".svc") {
        return false;
    }
    let Some(pod) = node.process.and_then(|at| model.pod_of(at)) else { return false };

    let name = host.split('.').next().unwrap_or(host);
    pod.services.iter().any(|service| service.name.as_str() == name)
}
