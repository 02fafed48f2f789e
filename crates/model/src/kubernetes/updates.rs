//! Looks up how Kubernetes updates the workload of a node.

use crate::kafka::node::Node;
pub use crate::kubernetes::admission::{
    AdmissionFacts, BadValue, BadValueReason, RestrictedObject, UpdateLimits,
};
use crate::model::Model;

impl Model {
    /// How Kubernetes updates the workload of a node.
    pub fn updates_of(&self, node: &Node) -> Option<&UpdateLimits> {
        let name = self.process_of(node)?.workload().name.as_str();
        self.deployment_of(node.process)?.admission.as_ref()?.workloads.get(name)
    }

    /// Returns `true` if `rollingUpdate.partition` excludes the node's pod from every rollout, including `rollout restart`.
    pub fn is_held_back(&self, node: &Node) -> bool {
        let ordinal = self.process_of(node).and_then(|process| process.instance.ordinal);
        ordinal
            .zip(self.updates_of(node))
            .is_some_and(|(ordinal, updates)| ordinal < updates.first_updated_ordinal)
    }
}
