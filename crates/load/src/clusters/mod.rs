//! Decides which nodes form a cluster (`group_nodes`), and which clients, topics and commands belong to each cluster (`assign_clients`).
//!
//! This file runs both steps, and records a doubt for each node that is only in its cluster by a guess.

pub(crate) mod assign_clients;
mod beside_containers;
mod complete_clusters;
mod components;
mod copied_list;
mod duplicates;
mod founding_formats;
pub(crate) mod group_nodes;
mod grouper;
mod members;
mod migrations;
mod misspelt;
mod numbered_nodes;
mod quorum_view;
mod scopes;
mod separate_sets;
mod side_by_side;
mod strays;

use crate::select::server_files::ServerFileSelection;
use crate::shared::prelude::*;
use crate::shared::shell::command_kinds::LocatedScript;
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtTarget, DoubtedClaim};
use kraftlint_model::{Cluster, Clusters};

const SIDE_BY_SIDE: &str = "kraftlint assumes that the nodes are one cluster, because they are defined next to each other. If they are not, \
    add a [[cluster]] section for each cluster to kraftlint.toml.";

const SAME_VOTER: &str = "kraftlint assumes that the nodes are one cluster, because their voter lists overlap. If they \
    are not, add a [[cluster]] section for each cluster to kraftlint.toml.";

/// Groups the nodes into clusters, and gives each cluster its clients, topics and the format commands of `scripts`.
pub(crate) fn clusters(
    reader: &Reader<'_>,
    model: &mut Model,
    scripts: &[LocatedScript],
    selected: &ServerFileSelection,
) -> Clusters {
    let (clusters, guesses) = group_nodes::group(
        model,
        &reader.sources,
        &reader.options,
        scripts,
        selected,
        reader.names.root_cluster_name(),
    );
    assume_copies_run(&reader.sources, model, selected);
    let guess = Doubt::assumed(DoubtedClaim::OneCluster, SIDE_BY_SIDE);
    model.doubts.add(guess, guesses.side_by_side.into_iter().map(DoubtTarget::Node));
    record_guessed_joins(model, &clusters, guesses.by_voter, selected);

    // A cluster of property files that repeats a cluster of containers gets no clients or commands, which could not tell the two apart.
    let repeats_containers = |cluster: &Cluster| {
        let first = cluster.nodes.first().and_then(|at| model.node(*at));
        first.is_some_and(|node| selected.in_second_cluster.contains(&node.anchor.file))
            && model.may_all_be_unused(cluster)
    };
    let (repeating, others): (Vec<Cluster>, Vec<Cluster>) =
        clusters.into_iter().partition(repeats_containers);
    let mut clusters = Clusters::from(others);
    assign_clients::assign(reader, model, &mut clusters, scripts);
    for cluster in repeating {
        clusters.push(cluster);
    }
    clusters
}

/// Adds a doubt to each undeclared cluster that has nodes by a guess, and sets [`Node::joined_by_guess`].
///
/// These nodes are the `parts` that joined because of a common voter, and those whose files were only selected to fill a missing voter.
fn record_guessed_joins(
    model: &mut Model,
    clusters: &Clusters,
    parts: Vec<Vec<NodeRef>>,
    selected: &ServerFileSelection,
) {
    // Maps each node that joined by a guess to the first node of the part that it joined with.
    let mut joined = HashMap::default();
    for part in &parts {
        let Some(&first) = part.first() else { continue };
        for node in part {
            joined.entry(*node).or_insert(first);
        }
    }
    let mut in_doubt = Vec::new();
    for cluster in clusters.iter().filter(|cluster| !cluster.is_declared && cluster.nodes.len() > 1) {
        let nodes = cluster.nodes.iter().filter_map(|at| model.node(*at));
        let for_missing_voters = nodes.filter(|node| selected.for_missing_voters.contains(&node.anchor.file));
        joined.extend(for_missing_voters.map(|node| (node.node_ref, node.node_ref)));
        if cluster.nodes.iter().any(|node| joined.contains_key(node)) {
            in_doubt.extend(cluster.nodes.iter().copied().map(DoubtTarget::Node));
        }
    }

    model.doubts.add(Doubt::assumed(DoubtedClaim::JoinedByVoter, SAME_VOTER), in_doubt);
    for node in &mut model.nodes {
        node.joined_by_guess = joined.get(&node.node_ref).copied();
    }
}

/// Adds a doubt to each node whose file is a copy that may only be a backup, and sets [`Node::is_assumed_copy`].
fn assume_copies_run(sources: &Sources, model: &mut Model, selected: &ServerFileSelection) {
    for node in model.nodes.iter_mut().filter(|node| selected.assumed_copies.contains(&node.anchor.file)) {
        let text = format!(
            "kraftlint assumes that {} configures a separate node. If it is only a backup, skip it with --exclude.",
            path::file_name(sources.name(node.anchor.file))
        );
        model.doubts.add(Doubt::assumed(DoubtedClaim::OneCluster, text), [DoubtTarget::Node(node.node_ref)]);
        node.is_assumed_copy = true;
    }
}
