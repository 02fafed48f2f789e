//! Looks up how Kubernetes treats the objects of a deployment. The lookup is a free function, because a method of `Model` would become
//! part of the library's API.

pub use crate::kubernetes::admission::{Admission, BadValue, Fault, FixedObject, Updates};
use crate::node::Node;
use crate::table::DeploymentRef;
use crate::tables::Model;

impl Admission {
    /// That of a deployment in Kubernetes.
    pub fn of(model: &Model, deployment: DeploymentRef) -> Option<&Admission> {
        model.admissions.get(&deployment)
    }

    /// Makes it that of a deployment.
    pub fn add_to(self, model: &mut Model, deployment: DeploymentRef) {
        model.admissions.insert(deployment, self);
    }
}

impl Updates {
    /// Those of the workload of a node.
    pub fn of<'m>(model: &'m Model, node: &Node) -> Option<&'m Updates> {
        let name = model.process_of(node)?.workload().name.as_str();
        Admission::of(model, node.process?.deployment)?.workloads.get(name)
    }
}

/// Does `rollingUpdate.partition` keep the pod of this node out of each rollout, also of `rollout restart`?
pub fn is_held_back(model: &Model, node: &Node) -> bool {
    let ordinal = model.process_of(node).and_then(|process| process.instance.ordinal);
    ordinal.zip(Updates::of(model, node)).is_some_and(|(ordinal, updates)| ordinal < updates.first_updated)
}
