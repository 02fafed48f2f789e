//! Marks the findings that also hold if nodes that were joined by a guess are separate clusters, so that `severity_by_doubt` does not lower
//! them. A guess must not remove an error either, so those that only the separate clusters have are added.

use crate::base::prelude::*;
use crate::base::settings::Settings;
use crate::run::dispatch;
use crate::run::table::CHECKS;
use kraftlint_model::{Clusters, LoadedModel};

/// Marks the findings that do not depend on that guess.
pub(crate) fn mark_faults_of_parts(
    found: &mut Sink,
    loaded: &LoadedModel,
    clusters: &Clusters,
    settings: &Settings,
) {
    if loaded.model.nodes.iter().all(|node| node.joined_by_guess.is_none()) {
        return;
    }

    let separate = separate_clusters(&loaded.model, clusters);
    let apart = dispatch::search(&CHECKS, loaded, &separate, settings).found;

    // With more nodes, a comparison may mark another of the values that differ.
    let mut faults = HashSet::default();
    for finding in apart.iter().filter(|finding| !finding.assessment.quiet && finding.is_serious()) {
        faults.extend(finding.labels().map(|(label, _)| (finding.code, label.span)));
    }
    let cured = nodes_with_cured_errors(&apart, found);
    found.extend(lost_errors(apart, found, &loaded.model, clusters));
    for finding in found.iter_mut() {
        let has_fault = finding.labels().any(|(label, _)| faults.contains(&(finding.code, label.span)));
        let fails_anyway = finding.is_founding() && finding.nodes.iter().any(|node| cured.contains(node));
        finding.assessment.holds_without_join = has_fault || fails_anyway;
    }
}

/// The errors of a node that is a whole quorum by itself, if the joined cluster does not have them. With two nodes for one voter,
/// only one of them is compared with that voter's address.
fn lost_errors(apart: Sink, joined: &[Finding], model: &Model, clusters: &Clusters) -> Sink {
    let known = HashSet::from_iter(
        joined.iter().flat_map(|one| one.labels().map(|(label, _)| (one.code, label.span))),
    );
    let cluster_of = kraftlint_model::cluster_by_node(clusters, model);

    let mut lost = Sink::new();
    for mut finding in apart
        .into_iter()
        .filter(|one| one.is_error() && !one.assessment.quiet && !one.assessment.counts_brokers)
    {
        let Some(node) = finding.nodes.first().and_then(|at| model.node(*at)) else { continue };
        let is_whole_quorum =
            node.is_controller() && node.id().is_some_and(|id| node.voter_ids() == Some(vec![id]));
        if is_whole_quorum && !finding.labels().any(|(label, _)| known.contains(&(finding.code, label.span)))
        {
            finding.cluster = cluster_of.get(node.node_ref).copied().flatten();
            lost.push(finding);
        }
    }
    lost
}

/// Each part as a cluster. The first one keeps its position, since the model refers to clusters by that.
fn separate_clusters(model: &Model, clusters: &Clusters) -> Clusters {
    let mut separate = clusters.clone();
    for (at, cluster) in clusters.entries() {
        let mut parts = model.parts_joined_by_guess(cluster).into_iter();
        if let Some((own, first)) = separate.get_mut(at).zip(parts.next()) {
            own.nodes = first;
        }
        for nodes in parts {
            separate.push(Cluster { nodes, ..cluster.clone() });
        }
    }
    separate
}

/// The nodes that have too few brokers as separate clusters, but not as one. If they cannot be one either, there is an
/// error whether or not the guess is right.
fn nodes_with_cured_errors(apart: &[Finding], joined: &[Finding]) -> HashSet<NodeRef> {
    let is_too_few = |finding: &&Finding| finding.assessment.counts_brokers && finding.is_error();
    let mut nodes: HashSet<NodeRef> =
        apart.iter().filter(is_too_few).flat_map(|one| one.nodes.clone()).collect();
    for node in joined.iter().filter(is_too_few).flat_map(|finding| &finding.nodes) {
        nodes.remove(node);
    }
    nodes
}
