//! Whether the nodes of a cluster are in one project, where names without dots are enough.

use crate::base::prelude::*;

/// The projects that the nodes of one kind belong to.
pub(crate) struct NodeProjects<'m> {
    /// Two nodes of different projects.
    two: Option<[&'m Node; 2]>,
}

impl<'m> NodeProjects<'m> {
    pub(crate) fn new(
        cx: &Context<'m>,
        cluster: &'m Cluster,
        wanted: impl Fn(&Node) -> bool,
    ) -> NodeProjects<'m> {
        let mut nodes = cx.model.nodes_showing_location(cluster).filter(|n| wanted(n));
        let first = nodes.next();
        let second = first.and_then(|a| nodes.find(|b| a.project() != b.project()));
        NodeProjects { two: first.zip(second).map(|(a, b)| [a, b]) }
    }

    /// A node of another project than `node`'s.
    pub(crate) fn other(&self, node: &Node) -> Option<&'m Node> {
        self.two.into_iter().flatten().find(|n| n.project() != node.project())
    }
}

/// Is the whole cluster in one project, so that a name without dots must be defined there?
pub(crate) fn in_one_project<'m>(cx: &Context<'m>, cluster: &'m Cluster) -> bool {
    cluster.is_complete && cx.model.is_in_one_project(cluster)
}

/// Whether a variable such as `REGISTRY` only reaches a container because the project's `.env` is also its `env_file`.
pub(crate) fn is_only_for_scripts(cx: &Context<'_>, name: &str, value: &Text) -> bool {
    path::file_name(cx.sources.name(value.file())) == ".env"
        && !contains_any(name, &["KAFKA_", "CLUSTER_ID", "CONNECT_"])
}
