//! That a cluster has no brokers but those in the files. The voters only list its controllers.

use crate::shared::prelude::*;
use crate::shared::search::name_uses::NameSearch;
use kraftlint_model::Clusters;
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtTarget, DoubtedClaim, Doubts};

const TEXT: &str = "If the cluster has other brokers, pass their files to kraftlint too.";

pub(super) fn find(search: &NameSearch<'_>, clusters: &Clusters, doubts: &mut Doubts) {
    let model = search.model;
    for (at, cluster) in clusters.entries().filter(|(_, cluster)| !cluster.declared) {
        let in_doubt: HashSet<NodeRef> = model.files_in_doubt(doubts, cluster).into_iter().collect();
        let certain = cluster.nodes.iter().filter(|at| !in_doubt.contains(at));
        let nodes = Vec::from_iter(certain.filter_map(|at| model.node(*at)));
        if nodes.iter().all(|node| node.member.is_some()) || is_one_project(model, &nodes) {
            continue;
        }

        // Clusters of such nodes rarely have further brokers.
        let is_likely = nodes.iter().all(|node| node.is_broker() && node.is_controller())
            || nodes.iter().all(|node| model.is_pod(node) && node.is_complete());
        doubts.add(Doubt::assumed(DoubtedClaim::AllNodes { is_likely }, TEXT), [DoubtTarget::Cluster(at)]);
    }
}

/// Does one Compose project run the whole cluster, with a quorum that other machines do not reach? A chart or an overlay counts too.
fn is_one_project(model: &Model, nodes: &[&Node]) -> bool {
    let deployment = |node: &Node| node.process.map(|at| at.deployment);
    let Some(first) = nodes.first().and_then(|node| deployment(node)) else { return false };
    if nodes.iter().any(|node| deployment(node) != Some(first)) {
        return false;
    }

    let is_made = model.deployments.get(first).is_some_and(|one| one.is_made);
    let is_inside = |host: &str| is_made || !host.contains(['.', ':']);
    let mut lists = nodes.iter().filter(|node| node.is_kraft()).filter_map(|node| node.voters());
    lists.all(|(_, voters)| voters.iter().all(|voter| voter.host().is_some_and(is_inside)))
}
