//! Whether every voter of a cluster has a node in the files. A node with a wrong id is still there.

use crate::base::prelude::*;

const LISTS: [&str; 2] = ["controller.quorum.voters", "controller.quorum.bootstrap.servers"];

pub(super) fn has_every_voter(model: &Model, cluster: &Cluster) -> bool {
    if cluster.is_complete {
        return true;
    }

    let nodes = Vec::from_iter(cluster.nodes.iter().filter_map(|at| model.node(*at)));
    let controllers = nodes.iter().filter(|node| node.is_meant_as_controller()).count();
    controllers > 0 && count_voters(&nodes).is_some_and(|voters| voters <= controllers)
}

/// The number of ids in all voter lists; `None` if a node's quorum is dynamic or unknown.
fn count_voters(nodes: &[&Node]) -> Option<usize> {
    let mut ids = HashSet::default();
    for node in nodes {
        let names_nobody = LISTS.iter().all(|key| node.lookup(key).is_unset());
        if !names_nobody {
            ids.extend(node.voter_ids()?);
        }
    }
    Some(ids.len())
}
