//! Nodes in the jobs of CI workflows.

use crate::node::Node;
use crate::tables::Model;

impl Model {
    /// Does a CI workflow start this node for its tests?
    pub fn is_in_workflow(&self, node: &Node) -> bool {
        node.process.and_then(|at| self.deployments.get(at.deployment)).is_some_and(|p| p.is_workflow())
    }

    /// Is it a service of a job whose steps run in a container too? Then no program is outside.
    pub fn is_beside_job(&self, node: &Node) -> bool {
        let deployment =
            node.process.and_then(|at| self.deployments.get(at.deployment)).filter(|p| p.is_workflow());
        deployment
            .is_some_and(|p| p.processes.iter().any(|s| s.name.as_str() == STEPS && s.has_own_addresses()))
    }
}

/// The service that stands for the steps of a job.
pub const STEPS: &str = "steps";
