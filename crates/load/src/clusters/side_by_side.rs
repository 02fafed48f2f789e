//! Groups nodes that name no quorum, as in the few lines that somebody has copied from each host.
//!
//! Nothing says which cluster such a *loose* node is for. Similar files next to each other are assumed to be one cluster, unless
//! something speaks against it.

use std::collections::{BTreeMap, BTreeSet};

use crate::shared::prelude::*;
use crate::shared::properties::same_node;
use kraftlint_model::{Cluster, NodeNameParts};

/// Nodes with the same place are side by side.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Place {
    /// The first field, so that nearer places sort first.
    distance: Distance,
    path: String,
    /// Stages and variants stay apart.
    variant: Vec<String>,
    is_container: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Distance {
    OneFile,
    OneFolder,
    /// The nodes' folders differ in one name, this many levels up.
    Folders(usize),
}

/// Returns the places of a node, from the nearest to the farthest: its file, its folder, and the patterns that match similar folders.
fn places(node: &Node, sources: &Sources) -> Vec<Place> {
    let file = sources.name(node.anchor.file);
    let variant = by_name::variant_words(file);
    let place = |distance, path| Place {
        distance,
        path,
        variant: variant.clone(),
        is_container: node.process.is_some(),
    };

    let mut places =
        vec![place(Distance::OneFile, file.to_owned()), place(Distance::OneFolder, node.folder.clone())];
    let patterns = Vec::from_iter(by_name::wildcard_patterns(&path::child(&node.folder, "*")));
    for (level, pattern) in patterns.into_iter().rev().enumerate() {
        places.push(place(Distance::Folders(level), pattern));
    }
    places
}

/// Returns `true` if the files of two nodes are side by side, and the same apart from some values.
pub(super) fn are_copies(a: &Node, b: &Node, sources: &Sources) -> bool {
    let ours = places(a, sources);
    same_node::have_same_keys(a, b) && places(b, sources).iter().any(|place| ours.contains(place))
}

/// Joins the loose nodes to the nodes next to them, notes that in the evidence, and removes the emptied clusters.
/// Returns the loose nodes of the clusters that have grown.
pub(super) fn join(clusters: &mut Vec<Cluster>, model: &Model, sources: &Sources) -> Vec<NodeRef> {
    if clusters.len() < 2
        || !clusters.iter().flat_map(|cluster| hand_written_nodes(model, cluster)).any(is_loose)
    {
        return Vec::new();
    }

    let mut by_place: BTreeMap<Place, BTreeSet<usize>> = BTreeMap::new();
    for (position, cluster) in clusters.iter().enumerate() {
        for place in hand_written_nodes(model, cluster).flat_map(|node| places(node, sources)) {
            by_place.entry(place).or_default().insert(position);
        }
    }

    let mut joined = Vec::new();
    for (place, positions) in by_place.iter().filter(|(_, positions)| positions.len() > 1) {
        let Some(Merge { home, loose }) = plan_merge(clusters, positions, place.distance, model, sources)
        else {
            continue;
        };
        for position in loose {
            let Ok([from, to]) = clusters.get_disjoint_mut([position, home]) else { continue };
            to.nodes.append(&mut from.nodes);
        }

        let Some(cluster) = clusters.get_mut(home) else { continue };
        cluster.nodes.order();
        // Without a node that names a quorum, being side by side is the only evidence.
        if hand_written_nodes(model, cluster).all(is_loose) {
            cluster.evidence.clear();
        }
        cluster.evidence.push(
            "nodes that list no controllers are assumed to belong with the nodes next to them".to_owned(),
        );
        joined.extend(
            hand_written_nodes(model, cluster).filter(|node| is_loose(node)).map(|node| node.node_ref),
        );
    }

    clusters.retain(|cluster| !cluster.nodes.is_empty());
    joined
}

/// Returns the nodes of `cluster` that somebody has written down one by one: no pods, hosts of inventories or nodes in CI workflows.
fn hand_written_nodes<'m>(model: &'m Model, cluster: &Cluster) -> impl Iterator<Item = &'m Node> {
    let members = cluster.nodes.iter().filter_map(|node| model.node(*node));
    members.filter(|node| node.host.is_none() && !model.is_pod(node) && !model.is_in_workflow(node))
}

/// Returns `true` if the node names neither controllers nor ZooKeeper, but has a known id, or a `cluster.id` and no id setting.
fn is_loose(node: &Node) -> bool {
    same_node::coordinator_addresses(node).is_none()
        && (node.id().is_some() || (node.id_setting().is_none() && node.settings.get("cluster.id").is_some()))
}

/// The positions of clusters that become one.
struct Merge {
    /// The cluster that takes in the others.
    home: usize,
    /// The clusters of loose nodes, which may include `home`.
    loose: Vec<usize>,
}

/// Decides which of the clusters at `positions` become one. Loose nodes join the only cluster with a quorum if they fit it,
/// and otherwise each other.
fn plan_merge(
    clusters: &[Cluster],
    positions: &BTreeSet<usize>,
    distance: Distance,
    model: &Model,
    sources: &Sources,
) -> Option<Merge> {
    let (mut loose, mut with_quorum) = (Vec::new(), Vec::new());
    for position in positions {
        let cluster = clusters.get(*position)?;
        let Some(first) = hand_written_nodes(model, cluster).next() else { continue };

        if let Some(node) = hand_written_nodes(model, cluster).find(|node| !is_loose(node)) {
            with_quorum.push((*position, node));
        } else if cluster.nodes.len() == 1 || is_in_host_folder(first, distance) {
            loose.push((*position, first));
        }
    }

    if let [(home, member)] = *with_quorum
        && member.quorum_addresses().is_some()
    {
        let fitting = fitting_clusters(model, clusters.get(home)?, member, &loose);
        if !fitting.is_empty() {
            return Some(Merge { home, loose: fitting });
        }
    }

    merge_loose_clusters(loose, distance, sources)
}

/// Plans to merge the `loose` clusters, each given by its position and first node, into the first one.
///
/// Returns `None` if there are fewer than two, or if they are in different files that may all describe the same node.
fn merge_loose_clusters(loose: Vec<(usize, &Node)>, distance: Distance, sources: &Sources) -> Option<Merge> {
    let [(home, first), _, ..] = *loose else { return None };
    let mut others = loose.iter().skip(1).map(|(_, node)| *node);
    let is_near = distance <= Distance::OneFolder || loose.len() > 2;
    let are_several =
        distance == Distance::OneFile || others.any(|node| are_distinct_nodes(first, node, is_near, sources));
    are_several.then(|| Merge { home, loose: loose.into_iter().map(|(position, _)| position).collect() })
}

/// Returns the positions of the `loose` clusters whose first node fits `cluster`, in which `member` is the first node with a quorum.
fn fitting_clusters(model: &Model, cluster: &Cluster, member: &Node, loose: &[(usize, &Node)]) -> Vec<usize> {
    // A broker resembles another broker, even if a controller comes first in the cluster.
    let broker = hand_written_nodes(model, cluster).find(|node| !is_loose(node) && node.is_broker());
    let controller = hand_written_nodes(model, cluster).find(|node| !is_loose(node) && node.is_controller());
    let members = [Some(member), broker, controller];

    let mut fitting = Vec::new();
    for (position, node) in loose {
        if members.iter().flatten().any(|member| may_belong_to_cluster(model, cluster, member, node)) {
            fitting.push(*position);
        }
    }
    fitting
}

/// Returns `true` if the loose `node` may belong to `cluster`, compared with one `member`.
///
/// The same project and cluster id are enough. Otherwise, a cluster that lacks a voter has room for any similar node, while a complete
/// one only takes a broker that can run next to the member.
fn may_belong_to_cluster(model: &Model, cluster: &Cluster, member: &Node, node: &Node) -> bool {
    if has_same_project_and_cluster_id(member, node) && member.id() != node.id() {
        return model.run_together(member, node);
    }

    let is_whole_by_itself = cluster.nodes.len() == 1 && member.is_broker();
    let is_further_node = !is_whole_by_itself
        && node.is_complete()
        && node.is_broker()
        && same_node::can_run_side_by_side(member, node);
    same_node::have_similar_keys(member, node) && (!cluster.is_complete || is_further_node)
}

fn has_same_project_and_cluster_id(a: &Node, b: &Node) -> bool {
    a.process.zip(b.process).is_some_and(|(a, b)| a.deployment == b.deployment)
        && a.written_cluster_id().is_some_and(|id| b.written_cluster_id() == Some(id))
}

/// Returns `true` if `a` and `b` are two nodes. With the same id, they may also be one node in two setups.
///
/// Similar settings only count as evidence if `is_near`: the nodes share a folder, or there are more than two of their kind.
fn are_distinct_nodes(a: &Node, b: &Node, is_near: bool, sources: &Sources) -> bool {
    if a.id() != b.id() || are_numbered(a, b, sources) {
        return true;
    }

    // Each may get a quorum of its own from an env file that is not here.
    let may_have_quorum = a.process.is_some() && a.settings_gap.is_some();
    is_near && !may_have_quorum && (same_node::have_same_keys(a, b) || same_node::can_run_side_by_side(a, b))
}

/// Returns `true` if the folder in which nodes at this `distance` differ is named after a host. Otherwise, several nodes in one
/// file or folder are a cluster already.
fn is_in_host_folder(node: &Node, distance: Distance) -> bool {
    let Distance::Folders(level) = distance else { return false };
    path::upwards(&node.folder)
        .nth(level)
        .is_some_and(|folder| by_name::is_host_name(path::file_name(folder)))
}

/// Returns `true` if the files or names of two nodes only differ in a number, as `broker1` and `broker2` do.
pub(super) fn are_numbered(a: &Node, b: &Node, sources: &Sources) -> bool {
    by_name::differ_in_number(sources.name(a.anchor.file), sources.name(b.anchor.file))
        || NodeNameParts::of_path(&a.name).is_sibling_of(&NodeNameParts::of_path(&b.name))
}
