//! Looks up the nodes, files and Compose project of a cluster, and the clusters of nodes.

use crate::shared::prelude::*;
use kraftlint_model::{ClusterRef, Clusters, Platform, Table, cluster_by_node};

/// The clusters, with an index from each node to its cluster.
pub(super) struct ClusterTopology<'m> {
    sources: &'m Sources,
    model: &'m Model,
    pub(super) clusters: &'m Clusters,
    cluster_by_node: Table<NodeRef, Option<ClusterRef>>,
}

impl<'m> ClusterTopology<'m> {
    pub(super) fn new(sources: &'m Sources, model: &'m Model, clusters: &'m Clusters) -> ClusterTopology<'m> {
        ClusterTopology { sources, model, clusters, cluster_by_node: cluster_by_node(clusters, model) }
    }

    /// Returns the clusters that contain any of the `nodes`, sorted and without duplicates.
    pub(super) fn clusters_with(&self, nodes: impl Iterator<Item = &'m Node>) -> Vec<ClusterRef> {
        distinct(nodes.filter_map(|node| *self.cluster_by_node.get(node.node_ref)?))
    }

    pub(super) fn nodes(&self, cluster: ClusterRef) -> impl Iterator<Item = &'m Node> + use<'m> {
        let model = self.model;
        let nodes = self.clusters.get(cluster).into_iter().flat_map(|cluster| &cluster.nodes);
        nodes.filter_map(|node| model.node(*node))
    }

    /// Returns the Compose project that runs the cluster's first node.
    fn compose_project(&self, cluster: ClusterRef) -> Option<&'m Deployment> {
        let deployment = self.model.deployment_of(self.nodes(cluster).next()?.process?)?;
        matches!(deployment.platform, Platform::Compose).then_some(deployment)
    }

    pub(super) fn runs_in_compose(&self, cluster: ClusterRef) -> bool {
        self.compose_project(cluster).is_some()
    }

    /// Returns the path of the file that defines the cluster's first node, followed by the paths of its Compose project's files.
    pub(super) fn files(&self, cluster: ClusterRef) -> impl Iterator<Item = &'m str> {
        let node_file = self.nodes(cluster).next().map(|node| node.anchor.file);
        let project_files =
            self.compose_project(cluster).into_iter().flat_map(|project| &project.files).copied();
        node_file
            .into_iter()
            .chain(project_files)
            .map(|file| self.sources.name(self.sources.template_of(file)))
    }

    /// Returns `true` if one of the cluster's files is named after the stage or profile, as `compose.prod.yml` is after `prod`.
    pub(super) fn is_named_after(&self, cluster: ClusterRef, stage: &str) -> bool {
        // A profile called `docker` would otherwise match every `docker-compose.yml`.
        if matches!(stage, "docker" | "compose" | "kafka") {
            return false;
        }
        self.files(cluster)
            .flat_map(|file| path::file_name(file).split(['.', '-', '_']))
            .any(|word| word == stage)
    }
}
