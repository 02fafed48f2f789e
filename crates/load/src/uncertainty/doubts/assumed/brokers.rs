//! Records the assumption that a cluster has no brokers other than those in the files. The voters only list the controllers.

use crate::shared::prelude::*;
use crate::shared::search::name_uses::NameSearch;
use kraftlint_model::Clusters;
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtTarget, DoubtedClaim, Doubts};

const HELP: &str = "If the cluster has other brokers, pass their files to kraftlint too.";

/// Adds the assumption to each cluster that other brokers could join, unless the user has declared its nodes.
pub(super) fn find(search: &NameSearch<'_>, clusters: &Clusters, doubts: &mut Doubts) {
    let model = search.model;
    for (cluster_ref, cluster) in clusters.entries().filter(|(_, cluster)| !cluster.is_declared) {
        let possibly_unused: HashSet<NodeRef> =
            model.dispensable_file_nodes(doubts, cluster).into_iter().collect();
        let used_nodes = cluster.nodes.iter().filter(|node_ref| !possibly_unused.contains(node_ref));
        let nodes = Vec::from_iter(used_nodes.filter_map(|node_ref| model.node(*node_ref)));
        // An operator creates all nodes of its cluster.
        if nodes.iter().all(|node| node.operator_member.is_some()) || is_self_contained(model, &nodes) {
            continue;
        }

        // A cluster of only combined nodes, or of only fully known pods, rarely has further brokers.
        let is_likely = nodes.iter().all(|node| node.is_broker() && node.is_controller())
            || nodes.iter().all(|node| model.is_pod(node) && node.is_complete());
        doubts.add(
            Doubt::assumed(DoubtedClaim::AllNodes { is_likely }, HELP),
            [DoubtTarget::Cluster(cluster_ref)],
        );
    }
}

/// Returns `true` if one deployment runs all nodes, and other machines cannot reach the quorum: the voters have plain container names,
/// or a chart or an overlay made the deployment.
fn is_self_contained(model: &Model, nodes: &[&Node]) -> bool {
    let deployment = |node: &Node| node.process.map(|process| process.deployment);
    let Some(first_deployment) = nodes.first().and_then(|node| deployment(node)) else { return false };
    if nodes.iter().any(|node| deployment(node) != Some(first_deployment)) {
        return false;
    }

    let is_generated =
        model.deployments.get(first_deployment).is_some_and(|deployment| deployment.is_generated);
    let is_internal = |host: &str| is_generated || !host.contains(['.', ':']);
    for node in nodes {
        if node.is_kraft()
            && let Some((_, voters)) = node.voters()
            && !voters.iter().all(|voter| voter.host().is_some_and(is_internal))
        {
            return false;
        }
    }
    true
}
