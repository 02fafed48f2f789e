//! The cluster that `--one-cluster` or `[[cluster]]` gives to the file of a client or a topic.
//!
//! `--one-cluster` applies to all clients except those of a hosted service. A `[[cluster]]` applies to the clients in its `paths`,
//! unless their address names another cluster.

use crate::shared::prelude::*;
use kraftlint_model::{ClusterRef, Clusters};

pub(crate) struct DeclaredClusters<'r> {
    sources: &'r Sources,
    /// The cluster of `--one-cluster`.
    only: Option<ClusterRef>,
    /// Each path of a `[[cluster]]`, with its cluster. The cluster is `None` if none of its nodes are in the files.
    paths: Vec<(&'r str, Option<ClusterRef>)>,
}

impl<'r> DeclaredClusters<'r> {
    pub(crate) fn new(reader: &'r Reader<'_>, model: &Model, clusters: &Clusters) -> DeclaredClusters<'r> {
        let (sources, groups) = (&reader.sources, reader.options.clusters);
        let mut declared = clusters.entries().filter(|(_, cluster)| cluster.is_declared);
        if reader.options.one_cluster {
            return DeclaredClusters { sources, only: declared.next().map(|(at, _)| at), paths: Vec::new() };
        }

        let mut of_group = HashMap::default();
        for (at, cluster) in declared {
            let Some(node) = cluster.nodes.first().and_then(|node| model.node(*node)) else { continue };
            let has_node =
                |own: &String| node.files.iter().any(|file| path::is_below(sources.name(*file), own));
            of_group.insert(groups.iter().position(|group| group.paths.iter().any(has_node)), at);
        }

        let mut paths = Vec::new();
        for (number, group) in groups.iter().enumerate() {
            let cluster = of_group.get(&Some(number)).copied();
            paths.extend(group.paths.iter().map(|own| (own.as_str(), cluster)));
        }
        DeclaredClusters { sources, only: None, paths }
    }

    /// Returns `true` if the user has declared a cluster for `file`, even one without nodes in the files.
    pub(crate) fn covers(&self, file: FileId) -> bool {
        self.only.is_some() || self.longest_path(file).is_some()
    }

    pub(crate) fn cluster(&self, file: FileId) -> Option<ClusterRef> {
        self.only.or_else(|| self.longest_path(file).and_then(|(_, cluster)| *cluster))
    }

    fn longest_path(&self, file: FileId) -> Option<&(&'r str, Option<ClusterRef>)> {
        let name = self.sources.name(self.sources.template_of(file));
        self.paths.iter().filter(|(own, _)| path::is_below(name, own)).max_by_key(|(own, _)| own.len())
    }
}
