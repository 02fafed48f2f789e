//! Assigns the files of clients and topics that name no cluster. They are assumed to be for the only cluster next to them.

use super::by_folder::{ClustersByFolder, single_cluster};
use super::declared::DeclaredClusters;
use super::unproven::UnprovenMatches;
use crate::clusters::group_nodes;
use crate::shared::prelude::*;
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtedClaim};
use kraftlint_model::{ClientKind, ClusterRef, Clusters, TopicFile};

/// Assigns files to the only cluster next to them, and remembers for which files that is an assumption.
pub(super) struct AdjacentClusters<'m> {
    pub(super) sources: &'m Sources,
    pub(super) clusters: &'m Clusters,
    pub(super) by_folder: &'m ClustersByFolder<'m>,
    pub(super) declared: &'m DeclaredClusters<'m>,
    pub(super) unproven: UnprovenMatches<'m>,
    /// The files whose cluster is only assumed.
    pub(super) assumed: HashSet<FileId>,
}

impl AdjacentClusters<'_> {
    /// Fills in the clusters of client files that name none. `clients` and `tools` have the cluster of each client and tool so far.
    ///
    /// Adds such a file to `assumed`, unless a tool or a container proves the match.
    pub(super) fn place_clients(&mut self, clients: &mut [Option<ClusterRef>], tools: &[Option<ClusterRef>]) {
        let model = self.by_folder.model;

        // The command line of a tool may have the address that its configuration file lacks.
        let mut tool_files = HashSet::default();
        for (tool, cluster) in model.tools.iter().zip(tools) {
            tool_files.extend(tool.call.file.as_ref().map(|file| (path::file_name(file.as_str()), *cluster)));
        }

        for (client, cluster) in model.clients.iter().zip(clients) {
            let file = client.anchor.file;
            let lacks_address =
                client.bootstrap.is_empty() || (cluster.is_none() && self.is_local_producer(client));
            if !lacks_address || !self.has_own_file(client) || self.declared.covers(file) {
                continue;
            }

            let name = path::file_name(self.sources.name(file));
            // A file that a tool uses with servers that match no cluster is not meant for the nearest cluster.
            if cluster.is_none() && !tool_files.contains(&(name, None)) {
                *cluster = self.only_cluster(&client.folder, client.profile.as_deref());
            }
            // A tool that uses the file with this very cluster proves the match.
            if cluster.is_some() && !tool_files.contains(&(name, *cluster)) {
                self.assumed.insert(file);
            }
        }

        // If a container runs with the file, the cluster is no longer an assumption.
        for client in model.clients.iter().filter(|client| client.process.is_some()) {
            for file in client.bootstrap.iter().map(|(key, _)| key.file()).chain(client.files.clone()) {
                self.assumed.remove(&file);
            }
        }
    }

    /// Groups the topic files by cluster. A file that is declared for a cluster without nodes is dropped.
    ///
    /// A file without a declared cluster gets the only one nearby, if any, and is added to `assumed`.
    pub(super) fn place_topics(
        &mut self,
        topic_files: Vec<TopicFile>,
    ) -> HashMap<Option<ClusterRef>, Vec<TopicFile>> {
        let mut placed: HashMap<_, Vec<_>> = HashMap::default();
        for topic in topic_files {
            let mut cluster = self.declared.cluster(topic.file);
            if !self.declared.covers(topic.file) {
                cluster = self.only_cluster(path::parent(self.sources.name(topic.file)), None);
                self.assumed.insert(topic.file);
            } else if cluster.is_none() {
                continue;
            }
            placed.entry(cluster).or_default().push(topic);
        }
        placed
    }

    /// Returns `true` if the client is a settings file in its own folder, as opposed to a container or a command in a script.
    fn has_own_file(&self, client: &Client) -> bool {
        client.process.is_none()
            && !self.by_folder.model.is_run_by_script(client)
            && client.folder == path::parent(self.sources.name(client.anchor.file))
    }

    /// Returns `true` for a file that sets `max.request.size`, and connects to a port of the only nearby cluster on `localhost`.
    /// Kafka's sample file has `localhost:9092`, which works on the machine of any broker with that port.
    fn is_local_producer(&self, client: &Client) -> bool {
        if client.kind == ClientKind::Service || client.settings.get("max.request.size").is_none() {
            return false;
        }
        let Some(around) = self.by_folder.around(&client.folder).filter(|around| around.clusters.len() == 1)
        else {
            return false;
        };

        let is_broker_port = |port| {
            around.brokers.iter().any(|node| self.by_folder.model.is_reachable_on_host_port(node, port))
        };
        let mut servers = client.bootstrap.iter().flat_map(|(_, servers)| group_nodes::servers(servers));
        servers.any(|(host, port)| {
            host.is_some_and(|host| address::is_loopback(&host)) && port.is_some_and(is_broker_port)
        })
    }

    /// Returns the only cluster around `folder`, unless it is far away or seems to be for another module, stage or profile.
    fn only_cluster(&mut self, folder: &str, profile: Option<&str>) -> Option<ClusterRef> {
        let only = single_cluster(&self.by_folder.around(folder)?.clusters)?;
        let cluster = self.clusters.get(only)?;
        let node = self.by_folder.model.node(*cluster.nodes.first()?)?;

        let is_apart = is_far(folder, &node.folder)
            || self.unproven.is_guess(cluster, folder, profile, std::iter::empty());
        (!is_apart).then_some(only)
    }
}

/// Returns the assumption that `file` belongs to the nearest cluster. With several clusters, it advises how to assign another.
pub(crate) fn doubt(file: &str, clusters: &Clusters) -> Doubt {
    let mut text = format!("kraftlint assumes that {} is used with this cluster.", path::file_name(file));
    if clusters.iter().filter(|cluster| !cluster.nodes.is_empty()).count() > 1 {
        text += " If it belongs to another one, add it to the paths of that [[cluster]] in kraftlint.toml.";
    }
    Doubt::assumed(DoubtedClaim::BelongsToCluster, text)
}

/// Returns `true` if `folder` is deep in another part of the repository than `node_folder`, or in another stage.
fn is_far(folder: &str, node_folder: &str) -> bool {
    const MAX_LEVELS: usize = 2;

    let common = path::common_folder(folder, node_folder).len();
    let below = |whole: &str| whole.get(common..).unwrap_or_default().trim_start_matches('/').to_owned();
    let is_other_stage =
        |name: &str| by_name::is_stage(name) && !below(node_folder).split('/').any(|own| own == name);
    below(by_name::application_root(folder)).split('/').count() > MAX_LEVELS
        || below(folder).split('/').any(is_other_stage)
}
