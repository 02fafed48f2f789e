//! Nodes in the jobs of CI workflows.

use super::deployment::Deployment;
use crate::kafka::node::Node;
use crate::model::Model;

/// The name of the service that represents the steps of a CI job.
pub const CI_STEPS_SERVICE: &str = "steps";

impl Model {
    /// Returns `true` if a CI workflow starts the node for its tests.
    pub fn is_in_workflow(&self, node: &Node) -> bool {
        self.workflow_of(node).is_some()
    }

    /// Whether the node is a service of a CI job whose steps also run in a container. In that case, no client connects from the host.
    pub fn is_service_of_container_job(&self, node: &Node) -> bool {
        let Some(workflow) = self.workflow_of(node) else { return false };
        workflow
            .processes
            .iter()
            .any(|process| process.name.as_str() == CI_STEPS_SERVICE && process.has_own_addresses())
    }

    fn workflow_of(&self, node: &Node) -> Option<&Deployment> {
        self.deployments.get(node.process?.deployment).filter(|deployment| deployment.is_workflow())
    }
}
