//! Chooses among the stages of a cluster. All stages of one base have the same addresses, so the search for a cluster only finds the first.
//!
//! A container is only compared with the brokers that it is started with. A client's file is for the stage in its path, or else for all.

use crate::clusters::group_nodes;
use crate::shared::prelude::*;
use kraftlint_model::{ClusterRef, Clusters};
use kraftlint_reading::compose::stage_in_name;

/// Records, for each cluster of a stage, its project and the cluster of the first stage that defines one of the same nodes.
pub(super) fn record(model: &mut Model, clusters: &Clusters) {
    // The stages of one base define a node in the same place, so a shared anchor links their clusters.
    let mut first_by_anchor = HashMap::default();
    let mut first_clusters = HashMap::default();
    let mut projects = HashMap::default();
    for (cluster_ref, cluster) in clusters.entries() {
        let nodes = cluster.nodes.iter().filter_map(|node| model.node(*node));
        let mut staged = nodes.filter(|node| model.stage_of(node.process).is_some());
        let first =
            staged.clone().find_map(|node| first_by_anchor.get(&node.anchor).copied()).unwrap_or(cluster_ref);
        for node in staged.clone() {
            first_by_anchor.insert(node.anchor, first);
            first_clusters.insert(cluster_ref, first);
        }
        projects.extend(staged.find_map(|node| Some((cluster_ref, node.process?.deployment))));
    }
    model.compose.stages.first_clusters = first_clusters;
    model.compose.stages.cluster_projects = projects;
}

/// The facts about a client, a neighbour, a topic or a tool that decide its stage.
pub(super) struct AssignedItem<'u> {
    pub(super) process: Option<ProcessRef>,
    pub(super) file: FileId,
    pub(super) profile: Option<&'u str>,
    pub(super) servers: Option<&'u Text>,
}

/// One stage of a cluster.
struct StageCluster<'m> {
    cluster_ref: ClusterRef,
    nodes: Vec<&'m Node>,
}

/// Turns the cluster that was found for an item into the stages of that cluster which the item is for.
pub(super) struct SiblingStages<'m> {
    reader: &'m Reader<'m>,
    model: &'m Model,
    /// All stages of each cluster, by its first stage.
    by_first: HashMap<ClusterRef, Vec<StageCluster<'m>>>,
}

impl<'m> SiblingStages<'m> {
    pub(super) fn new(reader: &'m Reader<'m>, model: &'m Model, clusters: &Clusters) -> SiblingStages<'m> {
        let mut by_first: HashMap<_, Vec<_>> = HashMap::default();
        for (cluster_ref, cluster) in clusters.entries() {
            let Some(first) = model.compose.stages.first_clusters.get(&cluster_ref) else { continue };
            let nodes = cluster.nodes.iter().filter_map(|node| model.node(*node)).collect();
            by_first.entry(*first).or_default().push(StageCluster { cluster_ref, nodes });
        }
        SiblingStages { reader, model, by_first }
    }

    /// Returns the stages for each client of the model, given the cluster that was found for each.
    pub(super) fn of_clients(&self, mut clusters: Vec<Option<ClusterRef>>) -> Vec<Vec<ClusterRef>> {
        self.unassign_files_of_containers(&mut clusters);
        self.of_items(clusters, &self.model.clients, |client| AssignedItem {
            process: client.process,
            file: client.anchor.file,
            profile: client.profile.as_deref(),
            servers: client.bootstrap.first().map(|(_, servers)| servers),
        })
    }

    /// Clears the cluster of each client file that containers run with, if the cluster has several stages. The containers are
    /// clients themselves, and show which of the file's values each stage gets.
    fn unassign_files_of_containers(&self, clusters: &mut [Option<ClusterRef>]) {
        let model = self.model;
        let in_stages = model.clients.iter().filter(|client| model.stage_of(client.process).is_some());
        let container_keys: HashSet<Span> =
            in_stages.flat_map(|client| &client.bootstrap).map(|(key, _)| key.span()).collect();
        let is_for_containers = |(key, servers): &(Text, Text)| {
            container_keys.contains(&key.span()) && !address::is_loopback(address::host_of(servers.as_str()))
        };

        for (client, cluster) in model.clients.iter().zip(clusters) {
            if client.process.is_none()
                && let Some(cluster_ref) = *cluster
                && self.by_first.get(&cluster_ref).is_some_and(|stages| stages.len() > 1)
                && client.bootstrap.iter().any(is_for_containers)
            {
                *cluster = None;
            }
        }
    }

    pub(super) fn of_neighbours(&self, clusters: Vec<Option<ClusterRef>>) -> Vec<Vec<ClusterRef>> {
        self.of_items(clusters, &self.model.neighbours, |program| AssignedItem {
            process: program.process,
            file: program.anchor.file,
            profile: program.profile.as_deref(),
            servers: program.connections().next().map(|link| &link.servers.value),
        })
    }

    pub(super) fn of_topics(&self, clusters: Vec<Option<ClusterRef>>) -> Vec<Vec<ClusterRef>> {
        self.of_items(clusters, &self.model.topics, |topic| AssignedItem {
            process: topic.process.or_else(|| self.model.node(topic.owner?)?.process),
            file: topic.span.file,
            profile: None,
            servers: topic.bootstrap.as_ref(),
        })
    }

    pub(super) fn of_tools(&self, clusters: Vec<Option<ClusterRef>>) -> Vec<Vec<ClusterRef>> {
        self.of_items(clusters, &self.model.tools, |tool| AssignedItem {
            process: tool.process(),
            file: tool.call.servers.file(),
            profile: None,
            servers: Some(&tool.call.servers),
        })
    }

    /// Returns the stages for each of the `items`. `clusters` has the cluster that was found for each, in the same order.
    fn of_items<T>(
        &self,
        clusters: Vec<Option<ClusterRef>>,
        items: &'m [T],
        describe: impl Fn(&'m T) -> AssignedItem<'m>,
    ) -> Vec<Vec<ClusterRef>> {
        clusters
            .into_iter()
            .zip(items)
            .map(|(cluster, item)| self.of_item(cluster, &describe(item)))
            .collect()
    }

    /// Returns the stages of `cluster` that `item` may be for, going by its container, its path or profile, and its first server.
    pub(super) fn of_item(&self, cluster: Option<ClusterRef>, item: &AssignedItem<'_>) -> Vec<ClusterRef> {
        let (model, stages) = (self.model, &self.model.compose.stages);
        let Some(cluster) = cluster else { return Vec::new() };
        let Some(all_stages) = self.by_first.get(&stages.first_cluster(cluster)) else {
            return vec![cluster];
        };
        let mut candidates = Vec::from_iter(all_stages);

        if let Some(container) = item.process {
            narrow_stages(&mut candidates, |node| {
                node.process.is_some_and(|process| process.deployment == container.deployment)
            });
            narrow_stages(&mut candidates, |node| {
                node.process.is_some_and(|process| stages.may_reach(container.deployment, process.deployment))
            });
        }
        let file = self.reader.names.below_root(self.reader.sources.name(item.file));
        if let Some(word) = stage_in_name(item.profile.unwrap_or(file)) {
            narrow_stages(&mut candidates, |node| {
                model.stage_of(node.process).and_then(|stage| stage_in_name(stage.label())).as_ref()
                    == Some(&word)
            });
        }
        if let Some(servers) = item.servers
            && let Some((Some(host), port)) = group_nodes::servers(servers).into_iter().next()
        {
            narrow_stages(&mut candidates, |node| {
                model.nodes_claiming(&host).binary_search(&node.node_ref).is_ok()
            });
            if address::is_loopback(&host)
                && let Some(port) = port
            {
                narrow_stages(&mut candidates, |node| model.is_reachable_on_host_port(node, port));
            }
        }
        candidates.into_iter().map(|stage| stage.cluster_ref).collect()
    }
}

/// Keeps the stages with a node for which `is_wanted` is true, unless that would leave none.
fn narrow_stages(stages: &mut Vec<&StageCluster<'_>>, is_wanted: impl Fn(&Node) -> bool) {
    let has_wanted_node = |stage: &&StageCluster<'_>| stage.nodes.iter().any(|node| is_wanted(node));
    if stages.iter().any(has_wanted_node) {
        stages.retain(has_wanted_node);
    }
}
