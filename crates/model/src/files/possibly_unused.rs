//! Lookups for property files that may be unused: they fit a cluster, but nothing shows that a node runs with them.
//! `load/src/select/server_files/` decides which files these are.

use crate::uncertainty::doubts::{DoubtTarget, DoubtedClaim, Doubts};
use crate::{Cluster, Model, Node, NodeRef};

impl Model {
    /// Whether the node only has a property file that may be unused.
    pub fn may_be_unused(&self, node: &Node) -> bool {
        has_doubt_about_use(&self.doubts, node)
    }

    /// The nodes in a cluster of containers that only have a possibly unused property file, and that the containers can do without.
    ///
    /// `doubts` is a parameter because the model does not hold the doubts while loading adds to them.
    pub fn dispensable_file_nodes(&self, doubts: &Doubts, cluster: &Cluster) -> Vec<NodeRef> {
        let nodes = cluster.nodes.iter().filter_map(|at| self.node(*at));
        if !nodes.clone().any(|node| has_doubt_about_use(doubts, node)) {
            return Vec::new();
        }
        let (files, certain_nodes): (Vec<&Node>, Vec<&Node>) =
            nodes.partition(|node| has_doubt_about_use(doubts, node));
        if certain_nodes.iter().all(|node| node.process.is_none()) {
            return Vec::new();
        }
        files
            .into_iter()
            .filter(|file| !file.is_needed_by(&certain_nodes))
            .map(|file| file.node_ref)
            .collect()
    }

    /// Whether all nodes of the cluster may be unused, as when property files only duplicate the settings of containers.
    pub fn may_all_be_unused(&self, cluster: &Cluster) -> bool {
        let mut nodes = cluster.nodes.iter().filter_map(|at| self.node(*at));
        !cluster.nodes.is_empty() && nodes.all(|node| self.may_be_unused(node))
    }

    /// The nodes that show where a cluster runs. A file that may be unused does not, unless the cluster only has such files.
    pub fn nodes_showing_location<'m>(
        &'m self,
        cluster: &'m Cluster,
    ) -> impl Iterator<Item = &'m Node> + use<'m> {
        let keeps_all = self.may_all_be_unused(cluster);
        let nodes = cluster.nodes.iter().filter_map(|at| self.node(*at));
        nodes.filter(move |node| keeps_all || !self.may_be_unused(node))
    }

    /// Whether the files show that all controllers, and all other nodes that surely run, are in one project. All nodes outside
    /// containers are treated as one project.
    pub fn is_in_one_project(&self, cluster: &Cluster) -> bool {
        let nodes = cluster.nodes.iter().filter_map(|at| self.node(*at));
        let mut projects =
            nodes.filter(|node| node.is_controller() || !self.may_be_unused(node)).map(Node::project);
        let Some(first) = projects.next() else { return true };
        projects.all(|project| project == first)
    }
}

/// Whether the node has no container, and a doubt says that its property file may not be in use.
fn has_doubt_about_use(doubts: &Doubts, node: &Node) -> bool {
    node.process.is_none()
        && doubts.about(DoubtTarget::File(node.anchor.file)).any(|doubt| doubt.about == DoubtedClaim::InUse)
}

impl Node {
    /// Whether the `containers` need this node, which a property file defines: it is a voter that has no container, a controller that
    /// their quorum lacks, or a broker where no container is one.
    pub fn is_needed_by(&self, containers: &[&Node]) -> bool {
        let is_missing_broker =
            || self.is_broker() && !containers.iter().any(|container| container.is_broker());
        self.is_voter_missing_from(containers)
            || self.is_controller_missing_from(containers)
            || is_missing_broker()
    }

    /// Whether one of the `containers` lists this node as a voter, but none has its id.
    fn is_voter_missing_from(&self, containers: &[&Node]) -> bool {
        let Some(id) = self.id() else { return false };
        let has_container = containers.iter().any(|container| container.id() == Some(id));
        !has_container
            && containers.iter().any(|container| container.voter_ids().is_some_and(|ids| ids.contains(&id)))
    }

    /// Whether this node is a controller, and the `containers` have no controller, or fewer than one of their quorum lists names.
    fn is_controller_missing_from(&self, containers: &[&Node]) -> bool {
        if !self.is_meant_as_controller() {
            return false;
        }
        let controllers = containers.iter().filter(|container| container.is_meant_as_controller()).count();
        let mut quorums = containers.iter().filter_map(|container| container.quorum_addresses());
        controllers == 0 || quorums.any(|quorum| quorum.len() > controllers)
    }
}
