//! Decides which cluster one client, neighbour, topic or tool belongs to.

use std::iter;

use super::by_address::ClustersByAddress;
use super::by_folder::ClustersByFolder;
use super::declared::DeclaredClusters;
use super::default_servers::{DefaultServersDoubt, doubt_about_default, doubt_despite_default};
use super::operated::{self, BrokersByName};
use super::unproven::UnprovenMatches;
use crate::clusters::group_nodes;
use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::hosted;
use kraftlint_model::{ClusterRef, Clusters, Table, ToolInvocation, ToolRunner, Topic};

/// Combines the searches by address, by declaration and by folder.
pub(super) struct ClusterFinder<'m> {
    model: &'m Model,
    clusters: &'m Clusters,
    cluster_of: &'m Table<NodeRef, Option<ClusterRef>>,
    /// The CI pipelines whose nodes only exist for their own tests.
    test_pipelines: &'m HashSet<FileId>,
    by_address: ClustersByAddress<'m>,
    /// Built for the first client that an operator runs.
    by_service: Option<BrokersByName<'m>>,
    pub(super) by_folder: ClustersByFolder<'m>,
    pub(super) declared: DeclaredClusters<'m>,
    pub(super) unproven: UnprovenMatches<'m>,
    /// The assumptions that [`Self::for_topic`] has made so far.
    pub(super) topic_doubts: Vec<DefaultServersDoubt>,
}

impl<'m> ClusterFinder<'m> {
    pub(super) fn new(
        reader: &'m Reader<'_>,
        model: &'m Model,
        clusters: &'m Clusters,
        cluster_of: &'m Table<NodeRef, Option<ClusterRef>>,
        test_pipelines: &'m HashSet<FileId>,
    ) -> Self {
        ClusterFinder {
            model,
            clusters,
            cluster_of,
            test_pipelines,
            by_address: ClustersByAddress::new(model, cluster_of, test_pipelines),
            by_service: None,
            by_folder: ClustersByFolder::new(model, clusters, cluster_of, test_pipelines),
            declared: DeclaredClusters::new(reader, model, clusters),
            unproven: UnprovenMatches::new(model, &reader.sources, reader.files),
            topic_doubts: Vec::new(),
        }
    }

    /// Returns the cluster that the client's servers name, else the one that the user has declared for its file, else the only one nearby.
    ///
    /// Returns `None` for a client of a hosted service, and for a match that is not [plausible](Self::is_plausible).
    pub(super) fn for_client(&mut self, client: &Client) -> Option<ClusterRef> {
        let cluster = self.candidate_for_client(client)?;
        let servers = client.bootstrap.iter().map(|(_, servers)| servers);
        self.is_plausible(cluster, client.process, &client.folder, client.profile.as_deref(), servers)
            .then_some(cluster)
    }

    fn candidate_for_client(&mut self, client: &Client) -> Option<ClusterRef> {
        let (model, folder, process) = (self.model, &client.folder, client.process);
        if operated::is_operated_client(model, client) {
            let by_service = self.by_service.get_or_insert_with(|| BrokersByName::new(model));
            return by_service.cluster(client, self.cluster_of);
        }
        let servers = || client.bootstrap.iter().map(|(_, value)| value);
        if !client.bootstrap.is_empty() && servers().all(|value| hosted::is_only_hosted(value.as_str())) {
            return None;
        }

        let mut named = self.by_address.find(servers(), process, folder);
        // A client with a setting for each cluster belongs to the first one.
        if named.is_none() && client.bootstrap.len() > 1 {
            named = servers().find_map(|value| self.by_address.find(iter::once(value), process, folder));
        }
        if self.declared.covers(client.anchor.file) {
            return named.or(self.declared.cluster(client.anchor.file));
        }
        named
            .or_else(|| self.by_folder.only_cluster(folder, process))
            .or_else(|| self.by_folder.reached_by(folder, process, servers()))
    }

    /// Returns the cluster that `servers`, one of the client's settings, names, unless that is the client's `own` cluster
    /// or the client's container cannot reach it.
    pub(super) fn other_cluster(
        &mut self,
        client: &Client,
        servers: &Text,
        own: ClusterRef,
    ) -> Option<ClusterRef> {
        let named = self.by_address.find(iter::once(servers), client.process, &client.folder)?;
        let is_other = named != self.model.compose.stages.first_cluster(own);
        (is_other && client.process.is_none_or(|from| self.can_reach(from, named))).then_some(named)
    }

    /// Returns the cluster that the neighbour's connections name, else the declared one, else the only one nearby, else that of
    /// its client. `client_clusters` has the cluster of each client in the model.
    pub(super) fn for_neighbour(
        &mut self,
        neighbour: &Neighbour,
        client_clusters: &[Option<ClusterRef>],
    ) -> Option<ClusterRef> {
        let cluster = self.candidate_for_neighbour(neighbour, client_clusters)?;
        let servers = neighbour.connections().map(|link| &link.servers.value);
        self.is_plausible(
            cluster,
            neighbour.process,
            &neighbour.folder,
            neighbour.profile.as_deref(),
            servers,
        )
        .then_some(cluster)
    }

    fn candidate_for_neighbour(
        &mut self,
        neighbour: &Neighbour,
        client_clusters: &[Option<ClusterRef>],
    ) -> Option<ClusterRef> {
        let servers = neighbour.connections().map(|link| &link.servers.value);
        if let Some(named) = self.by_address.find(servers, neighbour.process, &neighbour.folder) {
            return Some(named);
        }
        if only_uses_external_clusters(self.model, neighbour) {
            return None;
        }
        if self.declared.covers(neighbour.anchor.file) {
            return self.declared.cluster(neighbour.anchor.file);
        }
        if let Some(only) = self.by_folder.only_cluster(&neighbour.folder, neighbour.process) {
            return Some(only);
        }
        // A neighbour and its clients have the same name.
        let client = self.model.clients.iter().position(|client| client.name == neighbour.name)?;
        *client_clusters.get(client)?
    }

    /// Returns the cluster in which a topic is created. `default_servers` are those that its command gets if the script runs with
    /// the defaults of its variables.
    pub(super) fn for_topic(&mut self, topic: &Topic, default_servers: Option<&Text>) -> Option<ClusterRef> {
        if let Some(node) = topic.owner {
            return *self.cluster_of.get(node)?;
        }
        // A command in a pipeline with a test broker is for that broker, and is not compared with any cluster.
        if topic.process.is_none() && !topic.is_remote && self.test_pipelines.contains(&topic.span.file) {
            return None;
        }

        let cluster = self.candidate_for_topic(topic, default_servers)?;
        // A command that `ssh` or `kubectl` runs is not for local containers.
        if topic.is_remote && self.runs_in_docker(cluster) {
            return None;
        }
        Some(cluster)
    }

    fn candidate_for_topic(&mut self, topic: &Topic, default_servers: Option<&Text>) -> Option<ClusterRef> {
        if topic.process.is_none()
            && let Some(servers) = default_servers
            && let Some(cluster) = self.for_default_servers(topic, servers)
        {
            return Some(cluster);
        }
        if let Some(cluster) = self.for_command(topic.bootstrap.as_ref(), topic.process, &topic.folder) {
            return Some(cluster);
        }
        let declared = self.declared.cluster(topic.span.file)?;
        let is_external = topic.bootstrap.as_ref().is_some_and(|servers| are_external(self.model, servers));
        (!is_external).then_some(declared)
    }

    /// Returns the cluster that the default `servers` of a topic's command lead to, and adds any assumption to `topic_doubts`.
    fn for_default_servers(&mut self, topic: &Topic, servers: &Text) -> Option<ClusterRef> {
        let found = self.for_command(Some(servers), None, &topic.folder);
        let declared = self.declared.cluster(topic.span.file);
        match (found, declared) {
            // The default leads to a cluster that the user has not confirmed.
            (Some(_), _) if found != declared => {
                self.topic_doubts.extend(doubt_about_default(topic, servers))
            }
            // The default is outside these files, but the caller still falls back to the nearest cluster.
            (None, None) if are_external(self.model, servers) => {
                self.topic_doubts.extend(doubt_despite_default(topic, servers))
            }
            _ => {}
        }
        found
    }

    pub(super) fn for_tool(&mut self, tool: &ToolInvocation) -> Option<ClusterRef> {
        let model = self.model;
        let folder = match &tool.runner {
            ToolRunner::Container(at) => &model.deployment_of(*at)?.folder,
            ToolRunner::Script { folder, .. } => folder,
        };
        self.for_command(Some(&tool.call.servers), tool.process(), folder)
    }

    /// Returns the cluster of a command that connects to `servers`. `from` is the container that runs the command, if any.
    fn for_command(
        &mut self,
        servers: Option<&Text>,
        from: Option<ProcessRef>,
        folder: &str,
    ) -> Option<ClusterRef> {
        let mut found = self.by_address.find(servers.into_iter(), from, folder);
        if found.is_none() && !servers.is_some_and(|servers| are_external(self.model, servers)) {
            found = self.by_folder.only_cluster(folder, from);
        }
        let cluster = found.or_else(|| self.by_folder.reached_by(folder, from, servers.into_iter()))?;
        self.is_plausible(cluster, from, folder, None, servers.into_iter()).then_some(cluster)
    }

    /// Returns `true` if the container `from` can reach the cluster or, without a container, if the match is more than a guess.
    fn is_plausible<'t>(
        &mut self,
        cluster: ClusterRef,
        from: Option<ProcessRef>,
        folder: &str,
        profile: Option<&str>,
        servers: impl Iterator<Item = &'t Text>,
    ) -> bool {
        if let Some(from) = from {
            return self.can_reach(from, cluster);
        }
        let Some(cluster) = self.clusters.get(cluster) else { return true };
        !self.unproven.is_guess(cluster, folder, profile, servers)
    }

    /// Returns `false` if `from` is a pod and the cluster has a Docker container, or the other way round.
    fn can_reach(&self, from: ProcessRef, cluster: ClusterRef) -> bool {
        let is_pod = |at: ProcessRef| self.model.deployment_of(at).is_some_and(Deployment::is_kubernetes);
        self.nodes_of(cluster).filter_map(|node| node.process).all(|at| is_pod(at) == is_pod(from))
    }

    /// Returns `true` if every node of the cluster is a container outside Kubernetes.
    fn runs_in_docker(&self, cluster: ClusterRef) -> bool {
        self.nodes_of(cluster).all(|node| node.process.is_some() && !self.model.is_pod(node))
    }

    fn nodes_of(&self, cluster: ClusterRef) -> impl Iterator<Item = &'m Node> {
        let members = self.clusters.get(cluster).into_iter().flat_map(|cluster| &cluster.nodes);
        members.filter_map(|at| self.model.node(*at))
    }
}

/// Returns `true` if the neighbour has connections, and each leads to a hosted service or, from a container, to an external host.
fn only_uses_external_clusters(model: &Model, neighbour: &Neighbour) -> bool {
    let is_external = |servers: &Text| {
        if hosted::is_only_hosted(servers.as_str()) {
            return true;
        }
        let Some(container) = neighbour.process else { return false };
        are_external(model, servers)
            && !is_host_of_container(model, container, address::host_of(servers.as_str()))
    };
    let mut servers = neighbour.connections().map(|link| &link.servers.value).peekable();
    servers.peek().is_some() && servers.all(is_external)
}

/// Returns `true` if `host` is the machine that the container runs on: a name that Docker provides, or one that `extra_hosts`
/// maps to `host-gateway`.
fn is_host_of_container(model: &Model, container: ProcessRef, host: &str) -> bool {
    if address::is_docker_host(host) {
        return true;
    }
    let Some(process) = model.process(container) else { return false };
    let mut extra_hosts = process.instance.extra_hosts.iter();
    extra_hosts.any(|(name, target)| name.as_str() == host && target.as_str() == "host-gateway")
}

/// Returns `true` if there are servers, and each has a name with a domain that no node in the files claims.
fn are_external(model: &Model, servers: &Text) -> bool {
    let is_external =
        |host: &str| host.contains('.') && !address::is_ip(host) && model.nodes_claiming(host).is_empty();
    let servers = group_nodes::servers(servers);
    !servers.is_empty() && servers.iter().all(|(host, _)| host.as_deref().is_some_and(is_external))
}
