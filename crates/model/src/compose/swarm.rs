//! Lookups for services in Docker Swarm: whether a service runs there, on which machine, and with which network.

use super::launch::StackDeploy;
use crate::deployments::instance::Instance;
use crate::deployments::process::Process;
use crate::kafka::node::Node;
use crate::model::Model;
use crate::table::{DeploymentRef, ProcessRef};
use kraftlint_reading::compose::ComposeNetwork;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

impl Model {
    /// The place that shows that a service runs in Swarm: a key that only Swarm uses, or else the command that deploys it.
    /// A command is no evidence if the project is also started with Compose.
    pub fn swarm_evidence(&self, service: ProcessRef) -> Option<Span> {
        let key = self.process(service)?.workload().swarm_setting;
        let command = self.stack_deploy(service.deployment).filter(|command| !command.is_also_for_compose);
        key.or(command.map(|command| command.span))
    }

    /// Whether there is [`Model::swarm_evidence`] that a node runs in Swarm.
    pub fn is_in_swarm(&self, node: &Node) -> bool {
        node.process.is_some_and(|service| self.swarm_evidence(service).is_some())
    }

    /// The command that deploys a project as a stack, also if the project is started with Compose as well.
    pub fn stack_deploy(&self, project: DeploymentRef) -> Option<&StackDeploy> {
        self.deployments.get(project)?.stack_deploy.as_deref()
    }

    /// Whether a command deploys the node's service to Swarm, where the name of the service leads to a load balancer.
    pub fn has_virtual_address(&self, node: &Node) -> bool {
        let Some((service_ref, service)) = node.process.zip(self.process_of(node)) else { return false };
        if self.stack_deploy(service_ref.deployment).is_none() {
            return false;
        }
        let starts = self.compose.stages.starts.get(&service_ref.deployment);
        starts.is_none_or(|starts| {
            !starts.services_without_load_balancer.iter().any(|name| name == service.name.as_str())
        })
    }

    /// Whether the node runs in Swarm, even if Compose starts it as well.
    pub fn may_be_in_swarm(&self, node: &Node) -> bool {
        self.is_in_swarm(node) || node.process.is_some_and(|at| self.stack_deploy(at.deployment).is_some())
    }
}

/// The name of the network `host`, if the instance is attached to it. That is how a stack uses the network of its machines.
pub fn host_network<'n>(networks: &'n [ComposeNetwork], instance: &Instance) -> Option<&'n Text> {
    let attached =
        networks.iter().filter(|network| instance.networks.iter().any(|key| key == network.name.as_str()));
    attached.filter_map(|network| network.fixed_name.as_ref()).find(|name| name.known_str() == Some("host"))
}

impl Process {
    /// The machine that the constraint `node.hostname == NAME` chooses for a service.
    pub fn pinned_host(&self) -> Option<&str> {
        let mut constraints =
            self.other_options.iter().filter(|option| option.name == "deploy.placement.constraints");
        constraints.find_map(|constraint| {
            let (attribute, host) = constraint.value.known_str()?.split_once("==")?;
            (attribute.trim() == "node.hostname").then_some(host.trim())
        })
    }
}
