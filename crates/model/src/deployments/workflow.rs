//! Nodes in the jobs of CI workflows.

use crate::kafka::node::Node;
use crate::model::Model;

impl Model {
    /// Does a CI workflow start this node for its tests?
    pub fn is_in_workflow(&self, node: &Node) -> bool {
        node.process.and_then(|at| self.deployments.get(at.deployment)).is_some_and(|p| p.is_workflow())
    }

    /// Whether the node is a service of a CI job whose steps also run in a container. In that case, no client connects from the host.
    pub fn is_beside_job(&self, node: &Node) -> bool {
        let deployment =
            node.process.and_then(|at| self.deployments.get(at.deployment)).filter(|p| p.is_workflow());
        deployment
            .is_some_and(|p| p.processes.iter().any(|s| s.name.as_str() == STEPS && s.has_own_addresses()))
    }
}

/// The service that stands for the steps of a job.
pub const STEPS: &str = "steps";
