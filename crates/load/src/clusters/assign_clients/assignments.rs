//! Collects the clusters of all clients, neighbours, topics, tools and format commands, and records them in the model.

use super::adjacent::{self, AdjacentClusters};
use super::default_servers::{DefaultServersDoubt, default_servers};
use super::finder::ClusterFinder;
use super::formats::{FormatTarget, FormatTargetFinder};
use super::stages::{AssignedItem, SiblingStages};
use crate::shared::prelude::*;
use crate::shared::shell::command_kinds::LocatedScript;
use crate::shared::shell::pipelines;
use kraftlint_knowledge::script::FormatCall;
use kraftlint_model::uncertainty::doubts::DoubtTarget;
use kraftlint_model::{BootstrapRef, Cluster, ClusterRef, Clusters, Table, TopicFile};

/// The clusters of each item in one of the model's lists, in the order of that list. An item has several if it is used in several stages.
type ClustersByItem = Vec<Vec<ClusterRef>>;

/// Everything that belongs to the clusters besides their nodes and SCRAM users.
pub(super) struct ClusterAssignments<'s> {
    clients: ClustersByItem,
    neighbours: ClustersByItem,
    topics: ClustersByItem,
    tools: ClustersByItem,
    cross_cluster_settings: Vec<CrossClusterSetting>,
    topic_files: HashMap<Option<ClusterRef>, Vec<TopicFile>>,
    formats: Vec<(FormatTarget, &'s FormatCall)>,
    /// The files of clients and topics whose cluster is only assumed.
    assumed_files: HashSet<FileId>,
    topic_doubts: Vec<DefaultServersDoubt>,
}

/// A bootstrap setting that names another cluster than the one that its client belongs to.
struct CrossClusterSetting {
    setting: BootstrapRef,
    client_cluster: ClusterRef,
    named_cluster: ClusterRef,
}

impl<'s> ClusterAssignments<'s> {
    pub(super) fn find(
        reader: &Reader<'_>,
        model: &Model,
        clusters: &Clusters,
        cluster_of: &Table<NodeRef, Option<ClusterRef>>,
        scripts: &'s [LocatedScript],
        topic_files: Vec<TopicFile>,
    ) -> Self {
        let sources = &reader.sources;
        let test_pipelines = pipelines_with_test_brokers(sources, model);
        let mut finder = ClusterFinder::new(reader, model, clusters, cluster_of, &test_pipelines);
        let stages = SiblingStages::new(reader, model, clusters);

        let mut clients = Vec::from_iter(model.clients.iter().map(|client| finder.for_client(client)));
        let cross_cluster_settings = cross_cluster_settings(model, &mut finder, &stages, &clients);
        let neighbours = Vec::from_iter(
            model.neighbours.iter().map(|neighbour| finder.for_neighbour(neighbour, &clients)),
        );
        let defaults = default_servers(sources, model);
        let topics = Vec::from_iter(
            model.topics.iter().map(|topic| finder.for_topic(topic, defaults.get(&topic.span))),
        );
        let tools = Vec::from_iter(model.tools.iter().map(|tool| finder.for_tool(tool)));

        let mut adjacent = AdjacentClusters {
            sources,
            clusters,
            by_folder: &finder.by_folder,
            declared: &finder.declared,
            unproven: finder.unproven,
            assumed: HashSet::default(),
        };
        adjacent.place_clients(&mut clients, &tools);
        let topic_files = adjacent.place_topics(topic_files);

        let format_finder =
            FormatTargetFinder::new(model, clusters, sources, scripts, cluster_of, &finder.by_folder);
        ClusterAssignments {
            clients: stages.of_clients(clients),
            neighbours: stages.of_neighbours(neighbours),
            topics: stages.of_topics(topics),
            tools: stages.of_tools(tools),
            cross_cluster_settings,
            topic_files,
            formats: format_finder.find_all(scripts),
            assumed_files: adjacent.assumed,
            topic_doubts: finder.topic_doubts,
        }
    }

    /// Writes the assignments into `clusters` and `model`, with a doubt for each one that is only assumed.
    pub(super) fn record(self, sources: &Sources, model: &mut Model, clusters: &mut Clusters) {
        model.topic_files = self.topic_files;
        for file in self.assumed_files {
            model.doubts.add(adjacent::doubt(sources.name(file), clusters), [DoubtTarget::File(file)]);
        }
        for DefaultServersDoubt { doubt, targets } in self.topic_doubts {
            model.doubts.add(doubt, targets);
        }

        let unmatched = cluster_of_unmatched_clients(&self.clients);
        add_items(self.clients, clusters, |cluster| &mut cluster.clients);
        add_items(self.neighbours, clusters, |cluster| &mut cluster.neighbours);
        add_items(self.topics, clusters, |cluster| &mut cluster.topics);
        add_items(self.tools, clusters, |cluster| &mut cluster.tools);
        for CrossClusterSetting { setting, client_cluster, named_cluster } in self.cross_cluster_settings {
            if let Some(cluster) = clusters.get_mut(client_cluster) {
                cluster.outgoing_bootstraps.push((setting, named_cluster));
            }
            if let Some(cluster) = clusters.get_mut(named_cluster) {
                cluster.foreign_bootstraps.push(setting);
            }
        }
        for (target, format) in self.formats {
            target.record(format, model, clusters);
        }
        if let Some(cluster) = unmatched {
            clusters.push(cluster);
        }
    }
}

/// Returns the CI pipelines that start a node with `docker run`, unless no other file defines a node.
///
/// Such a node only exists for the pipeline's tests, so the clients in the repository are not matched with it.
fn pipelines_with_test_brokers(sources: &Sources, model: &Model) -> HashSet<FileId> {
    let files = model.nodes.iter().filter(|node| !model.is_in_workflow(node)).map(|node| node.anchor.file);
    let (in_pipelines, others): (HashSet<_>, _) =
        files.partition(|file| pipelines::checkout_root(sources.name(*file)).is_some());
    if others.is_empty() { HashSet::default() } else { in_pipelines }
}

/// Finds the settings for other clusters in clients that have a setting for each cluster, such as MirrorMaker and user interfaces.
fn cross_cluster_settings(
    model: &Model,
    finder: &mut ClusterFinder<'_>,
    stages: &SiblingStages<'_>,
    client_clusters: &[Option<ClusterRef>],
) -> Vec<CrossClusterSetting> {
    let mut settings = Vec::new();
    for (position, (client, own_cluster)) in model.clients.iter().zip(client_clusters).enumerate() {
        let Some(own_cluster) = *own_cluster else { continue };
        if client.bootstrap.len() < 2 {
            continue;
        }
        for (setting, (_, servers)) in client.bootstrap.iter().enumerate() {
            let other = finder.other_cluster(client, servers, own_cluster);
            let item = AssignedItem {
                process: client.process,
                file: client.anchor.file,
                profile: None,
                servers: Some(servers),
            };
            let setting = BootstrapRef { client: position, setting };
            let in_stages =
                stages.of_item(Some(own_cluster), &item).into_iter().zip(stages.of_item(other, &item));
            for (client_cluster, named_cluster) in in_stages {
                settings.push(CrossClusterSetting { setting, client_cluster, named_cluster });
            }
        }
    }
    settings
}

/// Returns a cluster without nodes for the clients that match no cluster, if there are any.
fn cluster_of_unmatched_clients(client_clusters: &[Vec<ClusterRef>]) -> Option<Cluster> {
    let unmatched = client_clusters.iter().enumerate().filter(|(_, clusters)| clusters.is_empty());
    let clients = Vec::from_iter(unmatched.map(|(position, _)| position));
    if clients.is_empty() {
        return None;
    }
    Some(Cluster {
        name: "clients".to_owned(),
        evidence: vec!["no node in these files matches the bootstrap servers of these clients".to_owned()],
        clients,
        ..Cluster::default()
    })
}

/// Adds the position of each item to the `list` of each of its clusters.
fn add_items(items: ClustersByItem, clusters: &mut Clusters, list: fn(&mut Cluster) -> &mut Vec<usize>) {
    for (position, item_clusters) in items.into_iter().enumerate() {
        for cluster_ref in item_clusters {
            if let Some(cluster) = clusters.get_mut(cluster_ref) {
                list(cluster).push(position);
            }
        }
    }
}
