//! Decides whether the nodes of a cluster share one machine, in which case they fail together whatever their settings are.

use crate::ResolvedHost;
use crate::kafka::node::Node;
use crate::model::{Cluster, Model};
use kraftlint_knowledge::kafka::address;
use kraftlint_reading::text::HOLE;

impl Model {
    /// Whether the files show that all nodes of the cluster run on one machine. Each pod, and each task of a swarm, counts as a machine of its own.
    pub fn is_on_one_machine(&self, cluster: &Cluster) -> bool {
        let nodes = Vec::from_iter(self.placed_nodes(cluster));
        let Some(first) = nodes.first() else { return false };
        let is_whole = cluster.complete || cluster.declared;

        if nodes.len() == 1 && is_whole && first.id().is_some() && !first.quorum_spans_hosts() {
            return self.copies(first) == Some(1);
        }
        if nodes.iter().any(|node| is_scheduled(self, node) || named_machine(node) != named_machine(first)) {
            return false;
        }

        let deployment = |node: &Node| node.process.map(|at| at.deployment);
        let is_one_project =
            first.process.is_some() && nodes.iter().all(|node| deployment(node) == deployment(first));
        if is_whole && (is_one_project || first.host.is_some()) {
            return true;
        }
        share_address(first, &nodes) || nodes.iter().all(|node| has_controllers_beside(self, node))
    }

    /// Whether all nodes are in one Compose project, and only a missing value keeps their voter list from showing that there are no others.
    pub fn may_be_on_one_machine(&self, cluster: &Cluster) -> bool {
        let nodes = Vec::from_iter(self.placed_nodes(cluster));
        let Some((first, at)) = nodes.first().and_then(|first| Some((first, first.process?))) else {
            return false;
        };
        // One node without an id is usually the file for each of several hosts.
        if nodes.len() == 1 && first.id().is_none() {
            return false;
        }
        nodes.iter().all(|node| {
            node.process.is_some_and(|own| own.deployment == at.deployment)
                && !is_scheduled(self, node)
                && named_machine(node).is_none()
                && node.quorum_list().is_some_and(|list| list.as_str().chars().all(|c| c == HOLE))
        })
    }

    /// Whether the files show that the cluster runs on several hosts or in several pods. If they show neither this nor
    /// [one machine](is_on_one_machine), the answer is `false`.
    pub fn spans_machines(&self, cluster: &Cluster) -> bool {
        let nodes = Vec::from_iter(self.placed_nodes(cluster));
        let Some((first, others)) = nodes.split_first() else { return false };
        if self.is_on_one_machine(cluster) {
            return false;
        }
        if nodes.iter().any(|node| is_scheduled(self, node)) {
            let has_copies = self.copies(first).is_some_and(|copies| copies > 1);
            return !others.is_empty() || has_copies || first.quorum_spans_hosts();
        }
        if others.iter().any(|other| named_machine(other) != named_machine(first)) {
            return true;
        }

        // The services of one Compose project share a machine, even if a misspelt voter seems to be elsewhere.
        let deployment = |node: &Node| node.process.map(|at| at.deployment);
        let is_in_first_project =
            |other: &&Node| first.process.is_some() && deployment(other) == deployment(first);
        if !others.is_empty() && others.iter().all(is_in_first_project) {
            return false;
        }
        nodes.iter().any(|node| node.quorum_spans_hosts())
            || others.iter().any(|other| first.is_on_other_machine_than(other))
    }

    /// Does the node stand for those on all hosts of a play, which no inventory lists?
    pub fn is_on_unlisted_hosts(&self, node: &Node) -> bool {
        node.host.as_ref().is_some_and(|host| self.hosts.unlisted.contains(&host.folder))
    }
}

/// Kubernetes or Swarm chooses its machine.
fn is_scheduled(model: &Model, node: &Node) -> bool {
    model.is_pod(node) || model.may_be_in_swarm(node)
}

/// The machine that an inventory or an env file gives it.
fn named_machine(node: &Node) -> Option<&str> {
    Some(&node.host.as_ref()?.machine)
}

/// Do all of them advertise the one host that all controllers have?
fn share_address(first: &Node, nodes: &[&Node]) -> bool {
    let host = first.host_of_whole_quorum();
    host.is_some() && nodes.iter().all(|node| node.host_of_whole_quorum() == host)
}

/// Does it reach each controller on loopback, or by the name of its container?
fn has_controllers_beside(model: &Model, node: &Node) -> bool {
    let Some(controllers) = node.quorum_addresses() else { return false };
    controllers.iter().all(|controller| match node.process {
        Some(_) => matches!(model.resolve(node, &controller.host), ResolvedHost::Own | ResolvedHost::Node(_)),
        None => address::stays_on_machine(&controller.host),
    })
}
