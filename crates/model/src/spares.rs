//! Nodes in doubt: property files that fit a cluster, although nothing shows that anybody runs them.

use crate::doubts::{About, Doubts, Target};
use crate::inferred::Inferred;
use crate::{Cluster, Model, Node, NodeRef, quorum};

/// Whether the node only has a property file that may be unused.
pub fn may_be_spare(model: &Model, node: &Node) -> bool {
    may_be_unused(&Inferred::of(model).doubts, node)
}

fn may_be_unused(doubts: &Doubts, node: &Node) -> bool {
    node.process.is_none()
        && doubts.about(Target::File(node.anchor.file)).any(|doubt| doubt.about == About::InUse)
}

/// Whether the `containers` cannot do without the node of a `file`: it is a voter that has no container, or has a role that none has.
pub fn is_needed_by(file: &Node, containers: &[&Node]) -> bool {
    let has_container = containers.iter().any(|container| container.id() == file.id());
    let is_listed =
        |container: &&Node| container.voter_ids().zip(file.id()).is_some_and(|(ids, id)| ids.contains(&id));
    let controllers = containers.iter().filter(|container| quorum::is_meant_as_controller(container)).count();
    let lacks_controllers =
        |container: &&Node| quorum::addresses(container).is_some_and(|all| all.len() > controllers);

    let is_missing_voter = !has_container && containers.iter().any(is_listed);
    let is_missing_controller = quorum::is_meant_as_controller(file)
        && (controllers == 0 || containers.iter().any(lacks_controllers));
    is_missing_voter
        || is_missing_controller
        || file.is_broker() && !containers.iter().any(|container| container.is_broker())
}

/// The property files in a cluster of containers that may be unused, and that the containers can do without.
///
/// While loading adds to the `doubts`, the model does not have them.
pub fn files_in_doubt(model: &Model, doubts: &Doubts, cluster: &Cluster) -> Vec<NodeRef> {
    let nodes = cluster.nodes.iter().filter_map(|at| model.node(*at));
    if !nodes.clone().any(|node| may_be_unused(doubts, node)) {
        return Vec::new();
    }
    let (files, others): (Vec<&Node>, Vec<&Node>) = nodes.partition(|node| may_be_unused(doubts, node));
    if others.iter().all(|node| node.process.is_none()) {
        return Vec::new();
    }
    files.into_iter().filter(|file| !is_needed_by(file, &others)).map(|file| file.at).collect()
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
