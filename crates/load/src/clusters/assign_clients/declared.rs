//! Finds the cluster that `--one-cluster` or `[[cluster]]` gives to the file of a client or a topic.
//!
//! `--one-cluster` applies to all files. A `[[cluster]]` applies to the files in its `paths`, and the longest path wins.

use crate::shared::prelude::*;
use kraftlint_model::{ClusterRef, Clusters};

/// The clusters that the user has declared, by the paths that they apply to.
pub(crate) struct DeclaredClusters<'r> {
    sources: &'r Sources,
    /// The cluster of `--one-cluster`.
    one_cluster: Option<ClusterRef>,
    /// Each path of a `[[cluster]]`, with its cluster. The cluster is `None` if none of its nodes are in the files.
    paths: Vec<(&'r str, Option<ClusterRef>)>,
}

impl<'r> DeclaredClusters<'r> {
    pub(crate) fn new(reader: &'r Reader<'_>, model: &Model, clusters: &Clusters) -> DeclaredClusters<'r> {
        let (sources, sections) = (&reader.sources, reader.options.clusters);
        let mut declared = clusters.entries().filter(|(_, cluster)| cluster.is_declared);
        if reader.options.one_cluster {
            return DeclaredClusters {
                sources,
                one_cluster: declared.next().map(|(cluster_ref, _)| cluster_ref),
                paths: Vec::new(),
            };
        }

        // A cluster belongs to the first section whose paths contain a file of its first node.
        let mut clusters_by_section = HashMap::default();
        for (cluster_ref, cluster) in declared {
            let Some(node) = cluster.nodes.first().and_then(|node| model.node(*node)) else { continue };
            let has_node = |declared_path: &String| {
                node.files.iter().any(|file| path::is_below(sources.name(*file), declared_path))
            };
            if let Some(number) = sections.iter().position(|section| section.paths.iter().any(has_node)) {
                clusters_by_section.insert(number, cluster_ref);
            }
        }

        let mut paths = Vec::new();
        for (number, section) in sections.iter().enumerate() {
            let cluster = clusters_by_section.get(&number).copied();
            paths.extend(section.paths.iter().map(|declared_path| (declared_path.as_str(), cluster)));
        }
        DeclaredClusters { sources, one_cluster: None, paths }
    }

    /// Returns `true` if the user has declared a cluster for `file`, even one without nodes in the files.
    pub(crate) fn covers(&self, file: FileId) -> bool {
        self.one_cluster.is_some() || self.longest_path(file).is_some()
    }

    /// Returns the cluster that is declared for `file`, unless that cluster has no nodes in the files.
    pub(crate) fn cluster(&self, file: FileId) -> Option<ClusterRef> {
        self.one_cluster.or_else(|| self.longest_path(file).and_then(|(_, cluster)| *cluster))
    }

    /// Returns the most specific declared path that contains `file`, or the template that `file` was rendered from.
    fn longest_path(&self, file: FileId) -> Option<&(&'r str, Option<ClusterRef>)> {
        let name = self.sources.name(self.sources.template_of(file));
        self.paths
            .iter()
            .filter(|(declared_path, _)| path::is_below(name, declared_path))
            .max_by_key(|(declared_path, _)| declared_path.len())
    }
}
