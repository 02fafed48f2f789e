//! Marks the findings that also hold if nodes that were joined by a guess are separate clusters, so that `weigh` does not lower them.

use super::search;
use super::table::CHECKS;
use crate::base::prelude::*;
use crate::base::settings::Settings;
use model::guessed_joins::parts;
use model::inferred::Inferred;
use model::{Clusters, Loaded};

/// Marks the findings that do not depend on that guess.
pub(super) fn mark_faults_of_parts(found: &mut Sink, loaded: &mut Loaded, settings: &Settings) {
    if Inferred::of(&loaded.model).joined_by_guess.is_empty() {
        return;
    }

    let separate = separate_clusters(loaded);
    let joined = std::mem::replace(&mut loaded.clusters, separate);
    let apart = search::search(&CHECKS, loaded, settings).found;
    loaded.clusters = joined;

    // With more nodes, a comparison may mark another of the values that differ.
    let mut faults = HashSet::default();
    for finding in apart.iter().filter(|finding| !finding.quiet && finding.is_serious()) {
        faults.extend(finding.labels().map(|(label, _)| (finding.code, label.span)));
    }
    let cured = nodes_with_cured_errors(&apart, found);
    for finding in found.iter_mut() {
        let has_fault = finding.labels().any(|(label, _)| faults.contains(&(finding.code, label.span)));
        let fails_anyway = finding.is_founding() && finding.nodes.iter().any(|node| cured.contains(node));
        finding.holds_without_join = has_fault || fails_anyway;
    }
}

/// Each part as a cluster. The first one keeps its position, since the model refers to clusters by that.
fn separate_clusters(loaded: &Loaded) -> Clusters {
    let mut separate = loaded.clusters.clone();
    for (at, cluster) in loaded.clusters.entries() {
        let mut parts = parts(&loaded.model, cluster).into_iter();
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
    let is_too_few = |finding: &&Finding| finding.counts_brokers && finding.is_error();
    let mut nodes: HashSet<NodeRef> =
        apart.iter().filter(is_too_few).flat_map(|one| one.nodes.clone()).collect();
    for node in joined.iter().filter(is_too_few).flat_map(|finding| &finding.nodes) {
        nodes.remove(node);
    }
    nodes
}
