//! Finds the cluster of nodes that a fault has cut off from it.
//!
//! Voters and ids are what joins nodes, so a wrong voter or a repeated id would put its node in a cluster of its own, where no rule
//! could compare it with the others. Such a *stray* joins the nodes beside it that name nearly the same quorum. If its property file only
//! shares the address of a voter with them, the join is a guess.

mod same_voter;
mod signs;
mod similar_quorum;

use std::cmp::Reverse;
use std::collections::BTreeMap;

use crate::shared::prelude::*;
use crate::shared::properties::same_node;
use kraftlint_model::{Cluster, NodeNameParts};
use same_voter::belongs_to;
use signs::{host_folder_pattern, may_be_stray, member_nodes};
use similar_quorum::best_home;

/// The most clusters in one place whose quorums are compared. More are assumed to be a collection of examples, and stay apart.
const MAX_COMPARED: usize = 16;

/// For each place, the positions of the clusters that have nodes there, each with the first of these nodes.
///
/// A *place* is a key that nodes next to each other share, such as their folder.
type Places<'m, K> = BTreeMap<K, BTreeMap<usize, &'m Node>>;

/// Moves strays to the cluster that they were meant for. Returns the nodes of each stray for which that is a guess.
pub(crate) fn join_strays(
    clusters: &mut Vec<Cluster>,
    model: &Model,
    sources: &Sources,
) -> Vec<Vec<NodeRef>> {
    if clusters.len() < 2 {
        return Vec::new();
    }
    if clusters.iter().any(|cluster| may_be_stray(model, cluster)) {
        let by_file_stem = |node: &Node| Some(NodeNameParts::of_file(node, sources).stem);
        let by_folder = |node: &Node| node.process.is_none().then(|| node.folder.clone());
        move_to_similar_quorum(clusters, model, &by_file_stem);
        move_to_similar_quorum(clusters, model, &by_folder);
        move_to_similar_quorum(clusters, model, &host_folder_pattern);
    }
    move_to_same_voter(clusters, model, sources)
}

/// Moves each stray to the cluster in the same `place` that names the same or nearly the same quorum.
fn move_to_similar_quorum(
    clusters: &mut Vec<Cluster>,
    model: &Model,
    place: &dyn Fn(&Node) -> Option<String>,
) {
    let places = index_by_place(clusters, model, place);
    for nearby in places.values().filter(|nearby| (2..=MAX_COMPARED).contains(&nearby.len())) {
        for stray in nearby.keys() {
            if let Some(home) = best_home(clusters, *stray, nearby, model) {
                move_nodes(
                    clusters,
                    *stray,
                    home,
                    model,
                    "is next to the other nodes and lists the same or nearly the same voters",
                );
            }
        }
    }
    clusters.retain(|cluster| !cluster.nodes.is_empty());
}

/// Joins the property files of one folder and stage that list a voter at the same address, unless they are variants.
/// The largest cluster takes in the others. Returns the nodes of each cluster that was moved.
fn move_to_same_voter(clusters: &mut Vec<Cluster>, model: &Model, sources: &Sources) -> Vec<Vec<NodeRef>> {
    let places = index_by_place(clusters, model, |node| {
        let is_file = node.process.is_none() && node.host.is_none();
        let voters = if is_file { same_node::unambiguous_voters(node) } else { Vec::new() };
        let variant = || by_name::variant_words(path::file_name(sources.name(node.anchor.file)));
        voters.into_iter().map(move |voter| (&node.folder, variant(), voter))
    });

    let mut guessed = Vec::new();
    for nearby in places.values() {
        let size = |at: usize| clusters.get(at).map_or(0, |cluster| cluster.nodes.len());
        let Some((&home, peer)) = nearby.iter().min_by_key(|(at, _)| Reverse(size(**at))) else { continue };
        for (&stray, node) in nearby.iter().filter(|(at, _)| **at != home) {
            let Some((own, other)) = clusters.get(stray).zip(clusters.get(home)) else { continue };
            if belongs_to(model, own, other, [node, peer]) {
                guessed.push(own.nodes.clone());
                move_nodes(
                    clusters,
                    stray,
                    home,
                    model,
                    "is next to the other nodes and lists the same voter, so it is assumed to belong here",
                );
            }
        }
    }
    clusters.retain(|cluster| !cluster.nodes.is_empty());
    guessed
}

/// Indexes the clusters by the places that `places_of` gives for their nodes. Only nodes that have an id and need controllers count.
fn index_by_place<'m, K: Ord, I: IntoIterator<Item = K>>(
    clusters: &[Cluster],
    model: &'m Model,
    places_of: impl Fn(&'m Node) -> I,
) -> Places<'m, K> {
    let mut places = Places::new();
    for (at, cluster) in clusters.iter().enumerate() {
        for node in
            member_nodes(model, cluster).filter(|node| node.needs_controllers() && node.id().is_some())
        {
            for place in places_of(node) {
                places.entry(place).or_default().entry(at).or_insert(node);
            }
        }
    }
    places
}

/// Moves all nodes of the cluster at position `from` to the one at `to`, whose evidence gains each node's name followed by `reason`.
fn move_nodes(clusters: &mut [Cluster], from: usize, to: usize, model: &Model, reason: &str) {
    let Ok([stray, home]) = clusters.get_disjoint_mut([from, to]) else { return };
    home.evidence.extend(member_nodes(model, stray).map(|node| format!("{} {reason}", node.name)));
    home.nodes.append(&mut stray.nodes);
    home.nodes.order();
}
