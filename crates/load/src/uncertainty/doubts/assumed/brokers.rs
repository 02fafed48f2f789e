//! Records the assumption that a cluster has no brokers other than those in the files. The voters only list the controllers.

use crate::shared::prelude::*;
use crate::shared::search::name_uses::NameSearch;
use kraftlint_model::Clusters;
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtTarget, DoubtedClaim, Doubts};

const HELP: &str = "If the cluster has other brokers, pass their files to kraftlint too.";

pub(super) fn find(search: &NameSearch<'_>, clusters: &Clusters, doubts: &mut Doubts) {
    let model = search.model;
    for (at, cluster) in clusters.entries().filter(|(_, cluster)| !cluster.is_declared) {
        let in_doubt: HashSet<NodeRef> = model.dispensable_file_nodes(doubts, cluster).into_iter().collect();
        let certain = cluster.nodes.iter().filter(|at| !in_doubt.contains(at));
        let nodes = Vec::from_iter(certain.filter_map(|at| model.node(*at)));
        if nodes.iter().all(|node| node.operator_member.is_some()) || is_self_contained(model, &nodes) {
            continue;
        }

        // A cluster of only combined nodes, or of only fully known pods, rarely has further brokers.
        let is_likely = nodes.iter().all(|node| node.is_broker() && node.is_controller())
            || nodes.iter().all(|node| model.is_pod(node) && node.is_complete());
        doubts.add(Doubt::assumed(DoubtedClaim::AllNodes { is_likely }, HELP), [DoubtTarget::Cluster(at)]);
    }
}

/// Returns `true` if one deployment runs all nodes, and other machines cannot reach the quorum: the voters have plain container names,
/// or a chart or an overlay made the deployment.
fn is_self_contained(model: &Model, nodes: &[&Node]) -> bool {
    let deployment = |node: &Node| node.process.map(|at| at.deployment);
    let Some(first) = nodes.first().and_then(|node| deployment(node)) else { return false };
    if nodes.iter().any(|node| deployment(node) != Some(first)) {
        return false;
    }

    let is_made = model.deployments.get(first).is_some_and(|one| one.is_generated);
    let is_internal = |host: &str| is_made || !host.contains(['.', ':']);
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
