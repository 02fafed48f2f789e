//! Decides which manifests the Kafka nodes depend on. A problem in any other manifest does not keep Kafka from running.

use std::cell::OnceCell;

use super::groups::ObjectGroup;
use super::objects::KubernetesObject;
use super::operators::kinds;
use super::workload::is_kafka;
use crate::shared::prelude::*;

/// The objects of one group that define its nodes, or that the nodes depend on.
#[derive(Default)]
pub(super) struct NodeDependencies<'m> {
    /// All scalars in the Kafka workloads and operator resources, collected on first use.
    /// They include the values of labels, and the names of the objects that are referred to.
    node_scalars: OnceCell<HashSet<&'m str>>,
}

impl<'m> NodeDependencies<'m> {
    /// Returns `true` if `object` runs Kafka or is an operator's resource, or if such an object names it or matches its selector.
    pub(super) fn contains(&self, group: &ObjectGroup<'m>, object: &KubernetesObject) -> bool {
        if object.pod_template().is_some() || kinds::is_operator_resource(object) {
            return is_kafka_workload_or_resource(group, object);
        }

        let node_scalars = self.node_scalars.get_or_init(|| collect_node_scalars(group));
        let selector = object.root.lookup("spec.selector").entries();
        let selects_nodes =
            !selector.is_empty() && selector.iter().all(|(_, value)| node_scalars.contains(value.as_str()));
        selects_nodes || node_scalars.contains(object.name())
    }
}

fn collect_node_scalars<'m>(group: &ObjectGroup<'m>) -> HashSet<&'m str> {
    let node_objects =
        group.members.iter().copied().filter(|object| is_kafka_workload_or_resource(group, object));
    node_objects.flat_map(|object| object.root.walk()).map(|(_, value)| value.as_str()).collect()
}

fn is_kafka_workload_or_resource(group: &ObjectGroup<'_>, object: &KubernetesObject) -> bool {
    kinds::is_operator_resource(object)
        || object.containers().iter().any(|container| is_kafka(group, container))
}
