//! Nodes in doubt: property files that fit a cluster, although nothing shows that anybody runs them.

use crate::doubts::{About, Target};
use crate::inferred::Inferred;
use crate::{Cluster, Model, Node};

/// Whether the node only has a property file that may be unused.
pub fn may_be_spare(model: &Model, node: &Node) -> bool {
    if node.process.is_some() {
        return false;
    }
    Inferred::of(model).doubts.about(Target::File(node.anchor.file)).any(|doubt| doubt.about == About::InUse)
}

/// Whether all nodes of the cluster may be spares, as when its containers are written a second time.
pub fn is_all_spares(model: &Model, cluster: &Cluster) -> bool {
    let mut nodes = cluster.nodes.iter().filter_map(|at| model.node(*at));
    !cluster.nodes.is_empty() && nodes.all(|node| may_be_spare(model, node))
}

/// The nodes that show what a cluster is like: those that are no spares, or else all.
pub fn without_spares<'m>(
    model: &'m Model,
    cluster: &'m Cluster,
) -> impl Iterator<Item = &'m Node> + use<'m> {
    let keeps_all = is_all_spares(model, cluster);
    let nodes = cluster.nodes.iter().filter_map(|at| model.node(*at));
    nodes.filter(move |node| keeps_all || !may_be_spare(model, node))
}

/// Whether a controller of the cluster may be a spare, while other nodes are certain.
pub fn has_spare_controller(model: &Model, cluster: &Cluster) -> bool {
    let mut nodes = cluster.nodes.iter().filter_map(|at| model.node(*at));
    nodes.any(|node| may_be_spare(model, node) && node.is_controller()) && !is_all_spares(model, cluster)
}
