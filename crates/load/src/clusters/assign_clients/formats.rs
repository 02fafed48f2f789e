//! Finds out which node or cluster a `kafka-storage format` in a script is for.

use super::by_folder::{ClustersByFolder, NodesBelowFolder, push_unless_last};
use crate::shared::prelude::*;
use crate::shared::shell::command_kinds::{self, LocatedScript};
use kraftlint_knowledge::script::FormatCall;
use kraftlint_model::{ClusterRef, Clusters, Table};

/// The target of a format command.
pub(super) enum FormatTarget {
    Node(NodeRef),
    Cluster(ClusterRef),
    /// This cluster or another one, so only mistakes in the command itself are reported.
    AmbiguousCluster(ClusterRef),
}

impl FormatTarget {
    /// Adds the command to this node or cluster, with its cluster id unless the target is ambiguous.
    pub(super) fn record(self, format: &FormatCall, model: &mut Model, clusters: &mut Clusters) {
        let id = command_kinds::cluster_id(format);
        match self {
            FormatTarget::Node(node_ref) => {
                let Some(node) = model.nodes.get_mut(node_ref) else { return };
                // A node that mounts the script has the command already.
                if node.format_calls.iter().all(|own| own.span != format.span) {
                    node.cluster_ids.extend(id);
                    node.format_calls.push(format.clone());
                }
            }
            FormatTarget::Cluster(cluster_ref) => {
                let Some(cluster) = clusters.get_mut(cluster_ref) else { return };
                cluster.ids.extend(id);
                cluster.formats.push(format.clone());
            }
            FormatTarget::AmbiguousCluster(cluster_ref) => {
                let Some(cluster) = clusters.get_mut(cluster_ref) else { return };
                cluster.formats.push(format.clone());
            }
        }
    }
}

/// Finds the targets of format commands.
pub(super) struct FormatTargetFinder<'m, 'p> {
    model: &'m Model,
    clusters: &'p Clusters,
    cluster_of: &'p Table<NodeRef, Option<ClusterRef>>,
    clusters_by_folder: &'p ClustersByFolder<'m>,
    /// Nodes outside containers, by file.
    nodes_by_file: HashMap<&'m str, Vec<NodeRef>>,
    /// Nodes by the end of their files' paths that distinguishes one host from another.
    nodes_by_path_tail: HashMap<&'m str, Vec<NodeRef>>,
    /// Nodes by the name of each folder in their path, in lower case.
    nodes_by_folder_name: HashMap<String, Vec<NodeRef>>,
    /// The mounts of `docker run`, by container name.
    volumes: HashMap<&'p str, Vec<&'p Text>>,
}

impl<'m, 'p> FormatTargetFinder<'m, 'p> {
    pub(super) fn new(
        model: &'m Model,
        clusters: &'p Clusters,
        sources: &'m Sources,
        scripts: &'p [LocatedScript],
        cluster_of: &'p Table<NodeRef, Option<ClusterRef>>,
        clusters_by_folder: &'p ClustersByFolder<'m>,
    ) -> FormatTargetFinder<'m, 'p> {
        let mut finder = FormatTargetFinder {
            model,
            clusters,
            cluster_of,
            clusters_by_folder,
            nodes_by_file: HashMap::default(),
            nodes_by_path_tail: HashMap::default(),
            nodes_by_folder_name: HashMap::default(),
            volumes: HashMap::default(),
        };
        if scripts.iter().all(|file| file.script.formats.is_empty()) {
            return finder;
        }
        for run in scripts.iter().flat_map(|file| &file.script.docker_runs) {
            if let Some(name) = &run.name {
                finder.volumes.entry(name.as_str()).or_default().extend(&run.volumes);
            }
        }
        for node in &model.nodes {
            finder.add_node(node, sources);
        }
        finder
    }

    fn add_node(&mut self, node: &Node, sources: &'m Sources) {
        for file in node.files.iter().map(|file| sources.name(*file)) {
            if node.process.is_none() {
                push_unless_last(self.nodes_by_file.entry(file).or_default(), node.node_ref);
            }
            if let Some(tail) = distinctive_tail(file) {
                push_unless_last(self.nodes_by_path_tail.entry(tail).or_default(), node.node_ref);
            }
        }
        for name in node.folder.to_lowercase().split('/') {
            push_unless_last(self.nodes_by_folder_name.entry(name.to_owned()).or_default(), node.node_ref);
        }
    }

    /// Returns each format command of the `scripts`, once for each of its targets.
    pub(super) fn find_all<'s>(&self, scripts: &'s [LocatedScript]) -> Vec<(FormatTarget, &'s FormatCall)> {
        let mut targets = Vec::new();
        for file in scripts {
            for format in &file.script.formats {
                let Some(around) = self.clusters_by_folder.around(&file.folder) else { continue };
                targets.extend(
                    self.find(&file.folder, format, around).into_iter().map(|target| (target, format)),
                );
            }
        }
        targets
    }

    /// Returns the node that a command in `folder` is for or, failing that, its clusters.
    fn find(&self, folder: &str, format: &FormatCall, around: &NodesBelowFolder) -> Vec<FormatTarget> {
        let is_local = format.host.is_none();
        if is_local && let Some(node) = self.node_at_relative_path(folder, format, around) {
            return vec![FormatTarget::Node(node)];
        }
        let named = self.named_nodes(format, around);
        if let [only] = named.as_slice() {
            return vec![FormatTarget::Node(*only)];
        }
        if is_local
            && let Some(node) =
                self.only_node_below(folder, around).or_else(|| self.node_in_disk_copy(folder, format))
        {
            return vec![FormatTarget::Node(node)];
        }

        let mut clusters = Vec::from_iter(named.iter().filter_map(|node| *self.cluster_of.get(*node)?));
        clusters.dedup();
        if !clusters.is_empty() {
            return clusters.into_iter().map(FormatTarget::Cluster).collect();
        }
        match around.clusters.as_slice() {
            [] => Vec::new(),
            [only] => vec![FormatTarget::Cluster(*only)],
            [first, ..] => vec![FormatTarget::AmbiguousCluster(*first)],
        }
    }

    /// Returns the node whose file the command names, relative to the `folder` of the script.
    fn node_at_relative_path(
        &self,
        folder: &str,
        format: &FormatCall,
        around: &NodesBelowFolder,
    ) -> Option<NodeRef> {
        let file = path::join(folder, format.config.as_ref()?.as_str());
        self.in_clusters_around(self.nodes_by_file.get(file.as_str()), around).first().copied()
    }

    /// Returns the nodes in a folder named after the command's host, or else those whose path ends like the command's file.
    fn named_nodes(&self, format: &FormatCall, around: &NodesBelowFolder) -> Vec<NodeRef> {
        let host = format.host.as_ref().map(|host| host.as_str());
        let volumes = host.and_then(|host| self.volumes.get(host)).map_or(&[][..], Vec::as_slice);
        // A host with volumes is a container of `docker run`. Any other host is a machine, as in `ssh admin@oak`.
        if let Some(host) = host
            && volumes.is_empty()
        {
            let without_user = host.rsplit('@').next().unwrap_or(host).to_lowercase();
            return self.in_clusters_around(self.nodes_by_folder_name.get(&without_user), around);
        }
        let config = format.config.as_ref().map(|config| path_on_host(config.as_str(), volumes));
        let tail = config.as_deref().and_then(distinctive_tail);
        self.in_clusters_around(tail.and_then(|tail| self.nodes_by_path_tail.get(tail)), around)
    }

    /// Returns the only node in or below `folder`, because a script next to the files of one host is for that host.
    /// At the top level, the node must also be a whole cluster and run outside a container.
    fn only_node_below(&self, folder: &str, around: &NodesBelowFolder) -> Option<NodeRef> {
        let [node] = *self.clusters_by_folder.by_folder.get(folder)?.nodes.as_slice() else { return None };
        if !folder.is_empty() {
            return Some(node);
        }
        let [cluster] = *around.clusters.as_slice() else { return None };
        let is_alone = self.clusters.get(cluster)?.nodes.len() == 1;
        (is_alone && self.model.nodes.get(node)?.process.is_none()).then_some(node)
    }

    /// Returns the node whose file has the command's absolute path below `folder` or one of its parents. The folder of a host
    /// may be a copy of its disk, with the unit in `etc/systemd` and the settings in `etc/kafka`.
    fn node_in_disk_copy(&self, folder: &str, format: &FormatCall) -> Option<NodeRef> {
        let config = format.config.as_ref()?.known_str()?.strip_prefix('/')?;
        let nodes = path::upwards(folder)
            .find_map(|top| self.nodes_by_file.get(path::child(top, config).as_str()))?;
        let [only] = nodes.as_slice() else { return None };
        Some(*only)
    }

    /// Returns the `nodes` that belong to one of the clusters `around` the script.
    fn in_clusters_around(&self, nodes: Option<&Vec<NodeRef>>, around: &NodesBelowFolder) -> Vec<NodeRef> {
        const SIZE_ESTIMATE_FACTOR: usize = 8;

        let Some(nodes) = nodes else { return Vec::new() };
        // Walk the shorter list. `around.nodes` only estimates the size of the clusters, whose members may also be in other folders.
        if nodes.len() > around.nodes.len() * SIZE_ESTIMATE_FACTOR {
            let clusters = around.clusters.iter().filter_map(|cluster_ref| self.clusters.get(*cluster_ref));
            let members = clusters.flat_map(|cluster| cluster.nodes.iter().copied());
            return members.filter(|node| nodes.binary_search(node).is_ok()).collect();
        }
        let is_around = |node: &NodeRef| {
            let cluster = self.cluster_of.get(*node).copied().flatten();
            cluster.is_some_and(|cluster| around.clusters.binary_search(&cluster).is_ok())
        };
        nodes.iter().copied().filter(is_around).collect()
    }
}

/// Converts a path in a container to the path on the host that is mounted there. A path outside the `volumes` is returned unchanged.
fn path_on_host(config: &str, volumes: &[&Text]) -> String {
    for volume in volumes {
        let mut parts = volume.as_str().split(':');
        if let (Some(source), Some(target)) = (parts.next(), parts.next()) {
            let below = config.strip_prefix(target.trim_end_matches('/'));
            if let Some(rest) = below.filter(|rest| rest.starts_with('/')) {
                return format!("{source}{rest}");
            }
        }
    }
    config.to_owned()
}

/// Returns the end of a file's path, starting with the last folder that does not have a generic name.
fn distinctive_tail(file: &str) -> Option<&str> {
    let mut end = file.rfind('/')?;
    loop {
        let start = file.get(..end)?.rfind('/').map_or(0, |i| i + 1);
        let part = file.get(start..end)?;
        if !matches!(part, "config" | "kraft" | "conf" | "etc" | "kafka" | "." | "") {
            return file.get(start..);
        }
        end = start.checked_sub(1)?;
    }
}

#[cfg(test)]
mod tests {
    use super::distinctive_tail;

    #[test]
    fn tail_starts_at_last_folder_without_generic_name() {
        assert_eq!(distinctive_tail("hosts/oak/config/kraft/server"), Some("oak/config/kraft/server"));
        assert_eq!(distinctive_tail("/etc/kafka/server"), None);
    }
}
