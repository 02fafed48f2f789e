//! Where Docker, Swarm and Kubernetes treat the container of a node differently.

use kraftlint_model::{Deployment, Model, Node, Platform, ProcessRef};

/// Without a `hostname`, Docker uses the id of the container. A pod has its own name.
pub(crate) fn is_named_by_id(model: &Model, node: &Node) -> bool {
    !model.is_pod(node) && model.process_of(node).is_some_and(|process| process.instance.hostname().is_none())
}

/// After a crash, Docker starts the same container again. Kubernetes and Swarm make a new one.
pub(crate) fn restarts_same_container(model: &Model, node: &Node) -> bool {
    !model.is_pod(node) && node.process.is_some() && !model.is_in_swarm(node)
}

/// A container or a service can be stopped by itself. A pod comes back until its whole StatefulSet is scaled down.
pub(crate) fn can_stop_alone(model: &Model, node: &Node) -> bool {
    !model.is_pod(node)
}

/// Kubernetes refuses a number as the value of a variable.
pub(crate) fn only_takes_strings(model: &Model, node: &Node) -> bool {
    model.is_pod(node)
}

/// The deployment of a container, if a later file can override its services, as in a Compose project.
pub(crate) fn project_with_overlays(model: &Model, at: impl Into<Option<ProcessRef>>) -> Option<&Deployment> {
    model.deployment_of(at).filter(|deployment| matches!(deployment.platform, Platform::Compose))
}
