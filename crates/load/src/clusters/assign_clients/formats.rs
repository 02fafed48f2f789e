//! Which node or cluster a `kafka-storage format` in a script is for.

use super::by_folder::{ClustersByFolder, NodesBelowFolder};
use crate::shared::prelude::*;
use crate::shared::shell::command_kinds::LocatedScript;
use kraftlint_knowledge::script::FormatCall;
use kraftlint_model::{ClusterRef, Clusters, Table};

/// The target of a format command.
pub(super) enum FormatTarget {
    Node(NodeRef),
    Cluster(ClusterRef),
    /// This cluster or another one, so only mistakes in the command itself are reported.
    Some(ClusterRef),
}

/// Finds the targets of format commands.
pub(super) struct FormatTargetFinder<'m, 'p> {
    model: &'m Model,
    clusters: &'p Clusters,
    cluster_of: &'p Table<NodeRef, Option<ClusterRef>>,
    near: &'p ClustersByFolder<'m>,
    /// Nodes outside containers, by file.
    files: HashMap<&'m str, Vec<NodeRef>>,
    /// Nodes by the end of their files' paths that distinguishes one host from another.
    tails: HashMap<&'m str, Vec<NodeRef>>,
    /// Nodes by the folders that contain them, in lower case.
    folders: HashMap<String, Vec<NodeRef>>,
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
        near: &'p ClustersByFolder<'m>,
    ) -> FormatTargetFinder<'m, 'p> {
        let mut formats = FormatTargetFinder {
            model,
            clusters,
            cluster_of,
            near,
            files: HashMap::default(),
            tails: HashMap::default(),
            folders: HashMap::default(),
            volumes: HashMap::default(),
        };
        if scripts.iter().all(|s| s.script.formats.is_empty()) {
            return formats;
        }
        for run in scripts.iter().flat_map(|f| &f.script.docker_runs) {
            if let Some(name) = &run.name {
                formats.volumes.entry(name.as_str()).or_default().extend(&run.volumes);
            }
        }
        let add = |list: &mut Vec<NodeRef>, n: NodeRef| {
            if list.last() != Some(&n) {
                list.push(n);
            }
        };
        for node in &model.nodes {
            for file in node.files.iter().map(|f| sources.name(*f)) {
                if node.process.is_none() {
                    add(formats.files.entry(file).or_default(), node.at);
                }
                if let Some(tail) = telling_tail(file) {
                    add(formats.tails.entry(tail).or_default(), node.at);
                }
            }
            for part in node.folder.to_lowercase().split('/') {
                add(formats.folders.entry(part.to_owned()).or_default(), node.at);
            }
        }
        formats
    }

    pub(super) fn all<'s>(&self, scripts: &'s [LocatedScript]) -> Vec<(FormatTarget, &'s FormatCall)> {
        let mut out = Vec::new();
        for file in scripts {
            for format in &file.script.formats {
                let Some(around) = self.near.around(&file.folder) else { continue };
                out.extend(self.one(&file.folder, format, around).into_iter().map(|t| (t, format)));
            }
        }
        out
    }

    /// Those of `nodes` that are in the surrounding folders.
    fn within(&self, nodes: Option<&Vec<NodeRef>>, around: &NodesBelowFolder) -> Vec<NodeRef> {
        let Some(nodes) = nodes else { return Vec::new() };
        let cluster = |n: &NodeRef| self.cluster_of.get(*n).copied().flatten();
        let is_around = |n: &NodeRef| cluster(n).is_some_and(|c| around.clusters.binary_search(&c).is_ok());
        // Members of the surrounding clusters may be anywhere, but most of them are in `around.nodes`.
        if nodes.len() > around.nodes.len() * 8 {
            let members = around.clusters.iter().filter_map(|c| self.clusters.get(*c));
            let members = members.flat_map(|c| c.nodes.iter().copied());
            return members.filter(|n| nodes.binary_search(n).is_ok()).collect();
        }
        nodes.iter().copied().filter(is_around).collect()
    }

    /// The node that the command names, otherwise every cluster around the script.
    fn one(&self, folder: &str, format: &FormatCall, around: &NodesBelowFolder) -> Vec<FormatTarget> {
        let container = format.host.as_ref().map(|h| h.as_str());
        let volumes = container.and_then(|c| self.volumes.get(c)).map_or(&[][..], Vec::as_slice);
        // The path of the file, relative to the script.
        if container.is_none()
            && let Some(config) = &format.config
        {
            let written = path::join(folder, config.as_str());
            if let Some(only) = self.within(self.files.get(written.as_str()), around).first() {
                return vec![FormatTarget::Node(*only)];
            }
        }

        let named = match container {
            Some(host) if volumes.is_empty() => {
                let host = host.rsplit('@').next().unwrap_or(host).to_lowercase();
                self.within(self.folders.get(&host), around)
            }
            _ => {
                let config = format.config.as_ref().map(|c| outside(c.as_str(), volumes));
                let tail = config.as_deref().and_then(telling_tail);
                self.within(tail.and_then(|t| self.tails.get(t)), around)
            }
        };
        if let [only] = named.as_slice() {
            return vec![FormatTarget::Node(*only)];
        }

        // A script next to the files of one host is for that host; at the top level, only if there are no other
        // nodes.
        let beside = self.near.by_folder.get(folder).map_or(&[][..], |a| &a.nodes);
        let is_alone = |n: &NodeRef| {
            let [only] = around.clusters.as_slice() else { return false };
            self.clusters.get(*only).is_some_and(|cluster| cluster.nodes.len() == 1)
                && self.model.nodes.get(*n).is_some_and(|n| n.process.is_none())
        };
        if container.is_none()
            && let [only] = beside
            && (!folder.is_empty() || is_alone(only))
        {
            return vec![FormatTarget::Node(*only)];
        }

        // The folder of a host may be a copy of its disk, with the unit in `etc/systemd` and the settings in `etc/kafka`.
        if container.is_none()
            && let Some(config) = format.config.as_ref().and_then(|config| config.known()?.strip_prefix('/'))
            && let Some(nodes) =
                path::upwards(folder).find_map(|top| self.files.get(path::child(top, config).as_str()))
            && let [only] = nodes.as_slice()
        {
            return vec![FormatTarget::Node(*only)];
        }

        let mut targets: Vec<ClusterRef> =
            named.iter().filter_map(|n| self.cluster_of.get(*n).copied().flatten()).collect();
        targets.dedup();
        match around.clusters.as_slice() {
            [first, _, ..] if targets.is_empty() => return vec![FormatTarget::Some(*first)],
            all if targets.is_empty() => targets.extend(all),
            _ => {}
        }
        targets.into_iter().map(FormatTarget::Cluster).collect()
    }
}

/// A path in a container, converted to the path on the host that is mounted there.
fn outside(config: &str, volumes: &[&Text]) -> String {
    for volume in volumes {
        let mut parts = volume.as_str().split(':');
        if let (Some(source), Some(target)) = (parts.next(), parts.next()) {
            let below = config.strip_prefix(target.trim_end_matches('/'));
            if let Some(rest) = below.filter(|r| r.starts_with('/')) {
                return format!("{source}{rest}");
            }
        }
    }
    config.to_owned()
}

/// The end of a file's path, starting with the last folder that does not have a generic name.
fn telling_tail(file: &str) -> Option<&str> {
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
