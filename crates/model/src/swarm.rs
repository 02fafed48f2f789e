//! Whether a service runs in Docker Swarm.

use crate::inferred::Inferred;
use crate::launch::StackDeploy;
use crate::node::Node;
use crate::stage::Stages;
use crate::table::{DeploymentRef, ProcessRef};
use crate::tables::Model;
use reading::source::Span;

/// The place that shows that a service runs in Swarm: a key that only Swarm uses, or else the command that deploys it.
/// A command is no evidence if the project is also started with Compose.
pub fn evidence(model: &Model, service: ProcessRef) -> Option<Span> {
    let key = model.process(service)?.workload().swarm;
    let command = deploy_command(model, service.deployment).filter(|command| !command.is_also_for_compose);
    key.or(command.map(|command| command.span))
}

/// Whether there is [`evidence`] that a node runs in Swarm.
pub fn is_in_swarm(model: &Model, node: &Node) -> bool {
    node.process.is_some_and(|service| evidence(model, service).is_some())
}

/// The command that deploys a project as a stack, also if the project is started with Compose as well.
pub fn deploy_command(model: &Model, project: DeploymentRef) -> Option<&StackDeploy> {
    Inferred::of(model).stacks.get(&project)
}

/// Whether a command deploys the node's service to Swarm, where the name of the service leads to a load balancer.
pub fn has_virtual_address(model: &Model, node: &Node) -> bool {
    let Some((at, service)) = node.process.zip(model.process_of(node)) else { return false };
    let starts = Stages::of(model).starts.get(&at.deployment);
    let mut unbalanced = starts.into_iter().flat_map(|starts| &starts.without_load_balancer);
    deploy_command(model, at.deployment).is_some() && !unbalanced.any(|name| name == service.name.as_str())
}
