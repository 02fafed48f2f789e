//! Decides whether the nodes of a cluster share one machine, in which case they fail together whatever their settings are.

use crate::ResolvedHost;
use crate::kafka::node::Node;
use crate::model::{Cluster, Model};
use kraftlint_knowledge::kafka::address;
use kraftlint_reading::text::HOLE;

impl Model {
    /// Whether the files show that all nodes of the cluster run on one machine. Each pod and each Swarm task is treated as a separate
    /// machine.
    pub fn is_on_one_machine(&self, cluster: &Cluster) -> bool {
        let nodes = Vec::from_iter(self.nodes_showing_location(cluster));
        let Some(first) = nodes.first() else { return false };
        let has_all_nodes = cluster.is_complete || cluster.is_declared;

        // A single definition may still run several times, as with `replicas: 3`.
        if nodes.len() == 1 && has_all_nodes && first.id().is_some() && !first.quorum_spans_hosts() {
            return self.instance_count(first) == Some(1);
        }
        if nodes.iter().any(|node| is_scheduled(self, node) || named_machine(node) != named_machine(first)) {
            return false;
        }

        let is_one_project =
            first.process.is_some() && nodes.iter().all(|node| node.project() == first.project());
        if has_all_nodes && (is_one_project || first.host.is_some()) {
            return true;
        }
        share_address(first, &nodes) || nodes.iter().all(|node| has_only_local_controllers(self, node))
    }

    /// Whether all nodes are in one Compose project, but their list of controllers is unknown, so there may be more nodes elsewhere.
    pub fn may_be_on_one_machine(&self, cluster: &Cluster) -> bool {
        let nodes = Vec::from_iter(self.nodes_showing_location(cluster));
        let Some(first) = nodes.first() else { return false };
        let Some(project) = first.project() else { return false };
        // One node without an id is usually the file for each of several hosts.
        if nodes.len() == 1 && first.id().is_none() {
            return false;
        }
        nodes.iter().all(|node| {
            node.project() == Some(project)
                && !is_scheduled(self, node)
                && named_machine(node).is_none()
                && has_wholly_unknown_quorum_list(node)
        })
    }

    /// Whether the files show that the cluster runs on several hosts or in several pods. If they show neither this nor
    /// [one machine](Model::is_on_one_machine), the answer is `false`.
    pub fn spans_machines(&self, cluster: &Cluster) -> bool {
        let nodes = Vec::from_iter(self.nodes_showing_location(cluster));
        let Some((first, others)) = nodes.split_first() else { return false };
        if self.is_on_one_machine(cluster) {
            return false;
        }
        if nodes.iter().any(|node| is_scheduled(self, node)) {
            let has_copies = self.instance_count(first).is_some_and(|copies| copies > 1);
            return !others.is_empty() || has_copies || first.quorum_spans_hosts();
        }
        if others.iter().any(|other| named_machine(other) != named_machine(first)) {
            return true;
        }

        // The services of one Compose project share a machine, even if a misspelt voter seems to be elsewhere.
        let is_in_first_project =
            |other: &&Node| first.process.is_some() && other.project() == first.project();
        if !others.is_empty() && others.iter().all(is_in_first_project) {
            return false;
        }
        nodes.iter().any(|node| node.quorum_spans_hosts())
            || others.iter().any(|other| first.is_on_other_machine_than(other))
    }

    /// Whether the node represents the nodes on all hosts of an Ansible play, because no inventory lists these hosts.
    pub fn is_on_unlisted_hosts(&self, node: &Node) -> bool {
        node.host.as_ref().is_some_and(|host| self.hosts.stand_in_folders.contains(&host.folder))
    }
}

/// Whether Kubernetes chooses the node's machine, or Swarm may do so.
fn is_scheduled(model: &Model, node: &Node) -> bool {
    model.is_pod(node) || model.may_be_in_swarm(node)
}

/// Returns `true` if the node's list of controllers has no known text, as with `${VOTERS}`.
fn has_wholly_unknown_quorum_list(node: &Node) -> bool {
    node.quorum_list().is_some_and(|list| list.as_str().chars().all(|c| c == HOLE))
}

/// The machine that an inventory or an env file assigns to the node.
fn named_machine(node: &Node) -> Option<&str> {
    Some(&node.host.as_ref()?.machine)
}

/// Whether all controllers have the same host, and all `nodes` advertise that host.
fn share_address(first: &Node, nodes: &[&Node]) -> bool {
    let host = first.host_of_whole_quorum();
    host.is_some() && nodes.iter().all(|node| node.host_of_whole_quorum() == host)
}

/// Whether the node addresses each controller on loopback, or by a container name.
fn has_only_local_controllers(model: &Model, node: &Node) -> bool {
    let Some(controllers) = node.quorum_addresses() else { return false };
    controllers.iter().all(|controller| match node.process {
        Some(_) => {
            matches!(model.resolve(node, &controller.host), ResolvedHost::OwnStack | ResolvedHost::Node(_))
        }
        None => address::stays_on_machine(&controller.host),
    })
}
