//! Matches the nodes and clusters of two revisions of the files. The rules decide whether a change is a problem.

use std::collections::BTreeMap;

use super::pairing::is_superseded;
use crate::kafka::node::Node;
use crate::model::{Cluster, Clusters, Model, cluster_of};
use crate::table::{ClusterRef, NodeRef, Table};
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::Sources;

pub use super::pairing::pair;

/// What one revision defines.
#[derive(Debug, Clone, Copy)]
pub struct RevisionModel<'m> {
    /// Its nodes, and all around them.
    pub model: &'m Model,
    /// Its clusters.
    pub clusters: &'m Clusters,
}

/// One node in both revisions. It is new if it has no `before`, and removed if it has no `after`.
#[derive(Debug, Clone, Copy)]
pub struct NodeChange<'m> {
    /// The node in the earlier revision.
    pub before: Option<&'m Node>,
    /// The node in the later one.
    pub after: Option<&'m Node>,
}

/// One cluster in both revisions.
#[derive(Debug, Default)]
pub struct ClusterChange<'m> {
    /// The earlier cluster from which most of its nodes come; `None` if all of them are new.
    pub before: Option<ClusterRef>,
    /// The later cluster; `None` if all nodes are gone.
    pub after: Option<ClusterRef>,
    /// Its nodes, also those that stay as they are. The removed ones come last.
    pub nodes: Vec<NodeChange<'m>>,
}

/// Every cluster that has nodes in one of the revisions. The removed ones come last.
pub fn compare<'m>(before: RevisionModel<'m>, after: RevisionModel<'m>) -> Vec<ClusterChange<'m>> {
    let earlier = pair(before.model, after.model);
    let old_cluster = cluster_of(before.clusters, before.model);
    let mut is_kept: Table<NodeRef, bool> = vec![false; before.model.nodes.len()].into();
    // For each earlier cluster, the most nodes that went to one later cluster, and its place in the result.
    let mut heirs: HashMap<ClusterRef, (usize, usize)> = HashMap::default();
    let mut all = Vec::new();
    for (at, cluster) in after.clusters.entries().filter(|(_, cluster)| !cluster.nodes.is_empty()) {
        let change = |node: &NodeRef| NodeChange {
            before: earlier.get(node).copied(),
            after: after.model.node(*node),
        };
        let nodes: Vec<NodeChange<'m>> = cluster.nodes.iter().map(change).collect();
        let mut origins: BTreeMap<ClusterRef, usize> = BTreeMap::new();
        for old in nodes.iter().filter_map(|node| node.before) {
            is_kept.get_mut(old.at).into_iter().for_each(|is_kept| *is_kept = true);
            if let Some(Some(origin)) = old_cluster.get(old.at) {
                *origins.entry(*origin).or_default() += 1;
            }
        }
        for (origin, count) in &origins {
            let heir = heirs.entry(*origin).or_default();
            *heir = (*heir).max((*count, all.len()));
        }
        let before = origins.into_iter().max_by_key(|(_, count)| *count).map(|(origin, _)| origin);
        all.push(ClusterChange { before, after: Some(at), nodes });
    }
    for (at, cluster) in before.clusters.entries().filter(|(_, cluster)| !cluster.nodes.is_empty()) {
        let gone = cluster.nodes.iter().filter(|node| is_kept.get(**node) == Some(&false));
        let gone = gone.filter_map(|node| before.model.node(*node));
        let gone = gone.filter(|node| !is_leftover(before.model, cluster, node));
        let gone = gone.filter(|node| !is_superseded(node, after.model));
        let gone = gone.map(|node| NodeChange { before: Some(node), after: None });
        match heirs.get(&at).and_then(|(_, place)| all.get_mut(*place)) {
            Some(heir) => heir.nodes.extend(gone),
            // Deleting the files that repeat a cluster of containers removes no node.
            None if before.model.may_all_be_unused(cluster) => {}
            None => all.push(ClusterChange { before: Some(at), after: None, nodes: gone.collect() }),
        }
    }
    all.iter_mut().for_each(|change| forget_files_left_behind(after.model, change));
    forget_files_of_replaced_hosts(&mut all);
    all.retain(|change| !change.nodes.is_empty() && !is_half_rendered(before.model, after.model, change));
    all
}

/// A file that may be unused is no node of its own if a container has its id. Steps to remove that id would hit the container.
fn is_leftover(model: &Model, cluster: &Cluster, node: &Node) -> bool {
    let has_its_id = |other: &Node| other != node && other.id() == node.id();
    model.may_be_unused(node) && model.placed_nodes(cluster).any(has_its_id)
}

/// The unused copy of a removed container now has an address of its own, but that makes it no new node.
fn forget_files_left_behind(after: &Model, change: &mut ClusterChange<'_>) {
    let removed = change.nodes.iter().filter(|node| node.after.is_none());
    let removed = Vec::from_iter(removed.filter_map(|node| node.before?.id()));
    change.nodes.retain(|node| match (node.before, node.after) {
        (None, Some(new)) => !after.may_be_unused(new) || new.id().is_none_or(|id| !removed.contains(&id)),
        _ => true,
    });
}

/// The property file of a host that a container has replaced is no new node.
fn forget_files_of_replaced_hosts(all: &mut Vec<ClusterChange<'_>>) {
    let pairs = all.iter().flat_map(|change| &change.nodes).filter_map(|node| node.before.zip(node.after));
    let replaced = pairs.filter(|(old, new)| old.process.is_none() && new.process.is_some());
    let replaced: HashSet<_> = replaced.map(|(old, _)| (old.folder.as_str(), old.id())).collect();
    if replaced.is_empty() {
        return;
    }
    let is_left = |node: &NodeChange<'_>| match (node.before, node.after) {
        (None, Some(new)) => new.process.is_none() && replaced.contains(&(new.folder.as_str(), new.id())),
        _ => false,
    };
    all.iter_mut().for_each(|change| change.nodes.retain(|node| !is_left(node)));
    all.retain(|change| !change.nodes.is_empty());
}

/// Does the file with this `name` come, go or differ?
pub fn has_changed(before: &Sources, after: &Sources, name: &str) -> bool {
    let [was, is] = [before, after].map(|sources| Some(sources.file(sources.find(name)?).bytes()));
    was != is
}

/// Could its chart or overlay only be rendered in one revision? What is left in the other is not what runs.
fn is_half_rendered(before: &Model, after: &Model, change: &ClusterChange<'_>) -> bool {
    let (then, now) = (&before.applied.not_rendered, &after.applied.not_rendered);
    let is_half = |model: &Model, node: Option<&Node>| {
        let placed = node.and_then(|node| model.placement_of(node));
        placed.is_some_and(|placed| then.contains(&placed.file) != now.contains(&placed.file))
    };
    // Another overlay of the same base may have worked both times.
    let is_alike = |old: &Node, new: &Node| {
        old.folder == new.folder && before.variant_of(old).is_some() == after.variant_of(new).is_some()
    };

    let mut pairs = change.nodes.iter().filter_map(|node| node.before.zip(node.after));
    change.nodes.iter().any(|node| is_half(before, node.before) || is_half(after, node.after))
        && !pairs.any(|(old, new)| is_alike(old, new))
}
