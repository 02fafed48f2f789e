//! Files of clients and topics that name no cluster. They are taken to be for the only one beside them.

use super::by_folder::{ClustersByFolder, one};
use super::declared::DeclaredClusters;
use super::unproven::UnprovenMatches;
use crate::clusters::group_nodes;
use crate::shared::prelude::*;
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtedClaim};
use kraftlint_model::{ClientKind, ClusterRef, Clusters, TopicFile};

pub(super) struct AdjacentClusters<'m> {
    pub(super) sources: &'m Sources,
    pub(super) clusters: &'m Clusters,
    pub(super) near: &'m ClustersByFolder<'m>,
    pub(super) declared: &'m DeclaredClusters<'m>,
    pub(super) unproven: UnprovenMatches<'m>,
    /// The files whose cluster is only assumed.
    pub(super) assumed: HashSet<FileId>,
}

impl AdjacentClusters<'_> {
    /// Completes the `homes` of the clients. `tools` has those of the tools.
    pub(super) fn place_clients(&mut self, homes: &mut [Option<ClusterRef>], tools: &[Option<ClusterRef>]) {
        let model = self.near.model;

        // A tool may have the address that its file lacks.
        let mut of_tools = HashSet::default();
        for (tool, home) in model.tools.iter().zip(tools) {
            of_tools.extend(tool.call.file.as_ref().map(|file| (path::file_name(file.as_str()), *home)));
        }

        for (client, home) in model.clients.iter().zip(homes) {
            let file = client.anchor.file;
            let is_open = client.bootstrap.is_empty() || home.is_none() && self.is_local_producer(client);
            if !is_open || !self.has_own_file(client) || self.declared.covers(file) {
                continue;
            }

            let name = path::file_name(self.sources.name(file));
            if home.is_none() && !of_tools.contains(&(name, None)) {
                *home = self.only_cluster(&client.folder, client.profile.as_deref());
            }
            if home.is_some() && !of_tools.contains(&(name, *home)) {
                self.assumed.insert(file);
            }
        }

        // A container that runs with the file ties it to its own cluster.
        for client in model.clients.iter().filter(|client| client.process.is_some()) {
            for file in client.bootstrap.iter().map(|(key, _)| key.file()).chain(client.files.clone()) {
                self.assumed.remove(&file);
            }
        }
    }

    pub(super) fn place_topics(
        &mut self,
        all: Vec<TopicFile>,
    ) -> HashMap<Option<ClusterRef>, Vec<TopicFile>> {
        let mut placed: HashMap<_, Vec<_>> = HashMap::default();
        for topic in all {
            let mut home = self.declared.cluster(topic.file);
            if !self.declared.covers(topic.file) {
                home = self.only_cluster(path::parent(self.sources.name(topic.file)), None);
                self.assumed.insert(topic.file);
            } else if home.is_none() {
                continue;
            }
            placed.entry(home).or_default().push(topic);
        }
        placed
    }

    fn has_own_file(&self, client: &Client) -> bool {
        client.process.is_none()
            && !self.near.model.is_script(client)
            && client.folder == path::parent(self.sources.name(client.anchor.file))
    }

    /// Kafka's sample file says `localhost:9092`, which works on the machine of any broker with that port.
    fn is_local_producer(&self, client: &Client) -> bool {
        if client.kind == ClientKind::Service || client.settings.get("max.request.size").is_none() {
            return false;
        }
        let Some(around) = self.near.around(&client.folder).filter(|all| all.clusters.len() == 1) else {
            return false;
        };

        let is_open = |port| around.brokers.iter().any(|node| self.near.model.is_machine_port(node, port));
        let mut servers = client.bootstrap.iter().flat_map(|(_, servers)| group_nodes::servers(servers));
        servers.any(|(host, port)| {
            host.is_some_and(|host| address::is_loopback(&host)) && port.is_some_and(is_open)
        })
    }

    fn only_cluster(&mut self, folder: &str, profile: Option<&str>) -> Option<ClusterRef> {
        let only = one(&self.near.around(folder)?.clusters)?;
        let cluster = self.clusters.get(only)?;
        let node = self.near.model.node(*cluster.nodes.first()?)?;

        let is_apart = is_far(folder, &node.folder)
            || self.unproven.is_one(cluster, folder, profile, std::iter::empty());
        (!is_apart).then_some(only)
    }
}

/// The assumption that `file` belongs to the nearest cluster. Only a run with several clusters gets the advice to assign it to another.
pub(crate) fn doubt(file: &str, clusters: &Clusters) -> Doubt {
    let mut text = format!("kraftlint assumes that {} is used with this cluster.", path::file_name(file));
    if clusters.iter().filter(|cluster| !cluster.nodes.is_empty()).count() > 1 {
        text += " If it belongs to another one, add it to the paths of that [[cluster]] in kraftlint.toml.";
    }
    Doubt::assumed(DoubtedClaim::Together, text)
}

/// Is the file deep in another part of the repository, or in another stage than the node?
fn is_far(folder: &str, of_node: &str) -> bool {
    const MOST_LEVELS: usize = 2;

    let common = path::common(folder, of_node).len();
    let below = |whole: &str| whole.get(common..).unwrap_or_default().trim_start_matches('/').to_owned();
    let is_other_stage =
        |name: &str| by_name::is_stage(name) && !below(of_node).split('/').any(|own| own == name);
    below(by_name::home(folder)).split('/').count() > MOST_LEVELS
        || below(folder).split('/').any(is_other_stage)
}
