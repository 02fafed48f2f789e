//! The stages of one base have the same addresses, so the search for a cluster only sees the first. This finds the ones that are meant.
//!
//! A container is only compared with the brokers that it is started with. A client's file is for the stage in its path, or else for all.

use super::group_nodes;
use crate::shared::prelude::*;
use kraftlint_model::{ClusterRef, Clusters};
use kraftlint_reading::compose::stage_in;

/// Records the clusters of the stages.
pub(super) fn record(model: &mut Model, clusters: &Clusters) {
    let (mut by_node, mut firsts, mut projects) =
        (HashMap::default(), HashMap::default(), HashMap::default());
    for (at, cluster) in clusters.entries() {
        let nodes = || {
            cluster
                .nodes
                .iter()
                .filter_map(|at| model.node(*at))
                .filter(|node| model.stage_of(node.process).is_some())
        };
        let first = nodes().find_map(|node| by_node.get(&node.anchor).copied()).unwrap_or(at);
        for node in nodes() {
            by_node.insert(node.anchor, first);
            firsts.insert(at, first);
        }
        projects.extend(nodes().find_map(|node| Some((at, node.process?.deployment))));
    }
    let stages = &mut model.compose.stages;
    (stages.first_clusters, stages.of_clusters) = (firsts, projects);
}

/// A client, a topic or a tool.
pub(super) struct AssignedItem<'u> {
    pub(super) process: Option<ProcessRef>,
    pub(super) file: FileId,
    pub(super) profile: Option<&'u str>,
    pub(super) servers: Option<&'u Text>,
}

pub(super) struct SiblingStages<'m> {
    reader: &'m Reader<'m>,
    model: &'m Model,
    /// By the first: each cluster with its nodes.
    all: HashMap<ClusterRef, Vec<(ClusterRef, Vec<&'m Node>)>>,
}

impl<'m> SiblingStages<'m> {
    pub(super) fn new(reader: &'m Reader<'m>, model: &'m Model, clusters: &Clusters) -> SiblingStages<'m> {
        let mut all: HashMap<_, Vec<_>> = HashMap::default();
        for (at, cluster) in clusters.entries() {
            if let Some(first) = model.compose.stages.first_clusters.get(&at) {
                all.entry(*first)
                    .or_default()
                    .push((at, cluster.nodes.iter().filter_map(|at| model.node(*at)).collect()));
            }
        }
        SiblingStages { reader, model, all }
    }

    pub(super) fn of_clients(&self, mut homes: Vec<Option<ClusterRef>>) -> Vec<Vec<ClusterRef>> {
        // The containers that run with a file show which of its values each stage gets.
        let in_stages =
            self.model.clients.iter().filter(|client| self.model.stage_of(client.process).is_some());
        let settings: HashSet<Span> =
            in_stages.flat_map(|client| &client.bootstrap).map(|(key, _)| key.span()).collect();
        for (client, home) in
            self.model.clients.iter().zip(&mut homes).filter(|(client, _)| client.process.is_none())
        {
            let is_for_containers = |(key, servers): &(Text, Text)| {
                settings.contains(&key.span()) && !address::is_loopback(address::host_of(servers.as_str()))
            };
            home.take_if(|home| {
                self.all.get(home).is_some_and(|all| all.len() > 1)
                    && client.bootstrap.iter().any(is_for_containers)
            });
        }
        self.of_all(homes, &self.model.clients, |client| AssignedItem {
            process: client.process,
            file: client.anchor.file,
            profile: client.profile.as_deref(),
            servers: client.bootstrap.first().map(|(_, servers)| servers),
        })
    }

    pub(super) fn of_neighbours(&self, homes: Vec<Option<ClusterRef>>) -> Vec<Vec<ClusterRef>> {
        self.of_all(homes, &self.model.neighbours, |program| AssignedItem {
            process: program.process,
            file: program.anchor.file,
            profile: program.profile.as_deref(),
            servers: program.links().next().map(|link| &link.servers.value),
        })
    }

    pub(super) fn of_topics(&self, homes: Vec<Option<ClusterRef>>) -> Vec<Vec<ClusterRef>> {
        self.of_all(homes, &self.model.topics, |topic| AssignedItem {
            process: topic.process.or_else(|| self.model.node(topic.owner?)?.process),
            file: topic.span.file,
            profile: None,
            servers: topic.bootstrap.as_ref(),
        })
    }

    pub(super) fn of_tools(&self, homes: Vec<Option<ClusterRef>>) -> Vec<Vec<ClusterRef>> {
        self.of_all(homes, &self.model.tools, |tool| AssignedItem {
            process: tool.process(),
            file: tool.call.servers.file(),
            profile: None,
            servers: Some(&tool.call.servers),
        })
    }

    fn of_all<T>(
        &self,
        homes: Vec<Option<ClusterRef>>,
        all: &'m [T],
        user: impl Fn(&'m T) -> AssignedItem<'m>,
    ) -> Vec<Vec<ClusterRef>> {
        homes.into_iter().zip(all).map(|(home, one)| self.homes(home, &user(one))).collect()
    }

    /// The stages of `home` that it may be for. A container is only for the one that it is started with.
    pub(super) fn homes(&self, home: Option<ClusterRef>, user: &AssignedItem<'_>) -> Vec<ClusterRef> {
        let (model, stages) = (self.model, &self.model.compose.stages);
        let Some(all) = home.and_then(|home| self.all.get(&stages.first_cluster(home))) else {
            return Vec::from_iter(home);
        };
        let mut left = Vec::from_iter(all);
        let mut narrow = |fits: &dyn Fn(&Node) -> bool| {
            let has_node = |(_, nodes): &&(ClusterRef, Vec<&Node>)| nodes.iter().any(|node| fits(node));
            if left.iter().any(has_node) {
                left.retain(has_node);
            }
        };

        if let Some(own) = user.process {
            narrow(&|node| node.process.is_some_and(|at| at.deployment == own.deployment));
            narrow(&|node| node.process.is_some_and(|at| stages.meet(own.deployment, at.deployment)));
        }
        let file = self.reader.names.below_root(self.reader.sources.name(user.file));
        if let Some(word) = stage_in(user.profile.unwrap_or(file)) {
            narrow(&|node| {
                model.stage_of(node.process).and_then(|stage| stage_in(stage.label())).as_ref() == Some(&word)
            });
        }
        if let Some((Some(host), port)) =
            user.servers.and_then(|list| group_nodes::servers(list).into_iter().next())
        {
            narrow(&|node| model.claimed(&host).binary_search(&node.at).is_ok());
            narrow(&|node| {
                address::is_loopback(&host) && port.is_some_and(|port| model.is_machine_port(node, port))
            });
        }
        left.into_iter().map(|(at, _)| *at).collect()
    }
}
