//! Looks up processes by name or reference, and the nodes and neighbours that they run.

use crate::clients::client::{ToolInvocation, ToolRunner};
use crate::clients::neighbour::Neighbour;
use crate::deployments::deployment::{Deployment, Platform};
use crate::deployments::process::Process;
use crate::kafka::node::Node;
use crate::model::Model;
use crate::table::{DeploymentRef, ProcessRef};
use kraftlint_knowledge::kafka::address;

impl Model {
    /// The process that `at` refers to.
    pub fn process(&self, at: ProcessRef) -> Option<&Process> {
        self.deployments.get(at.deployment)?.processes.get(at.process)
    }

    /// The deployment of a process.
    pub fn deployment_of(&self, at: impl Into<Option<ProcessRef>>) -> Option<&Deployment> {
        self.deployments.get(at.into()?.deployment)
    }

    /// The platform that starts a process. Without a process, this is [`Platform::Host`].
    pub fn platform(&self, at: impl Into<Option<ProcessRef>>) -> &Platform {
        self.deployment_of(at).map_or(&Platform::Host, |deployment| &deployment.platform)
    }

    /// Like [`Model::process`], but mutable.
    pub fn process_mut(&mut self, at: ProcessRef) -> Option<&mut Process> {
        self.deployments.get_mut(at.deployment)?.processes.get_mut(at.process)
    }

    /// The process with this name in its deployment.
    pub fn process_named(&self, deployment: DeploymentRef, name: &str) -> Option<ProcessRef> {
        let by_name = &self.host_names.deployments.get(deployment)?.by_name;
        let name_of = |process: usize| Some(self.process(ProcessRef { deployment, process })?.name.as_str());
        let sorts_before_name = |process: &usize| name_of(*process).is_none_or(|other| other < name);
        let process = *by_name.get(by_name.partition_point(sorts_before_name))?;
        (name_of(process) == Some(name)).then_some(ProcessRef { deployment, process })
    }

    /// The only process of a deployment that has the host name `host`. If the pods of one workload share it, returns the first pod.
    pub fn process_with_host_name(&self, deployment: DeploymentRef, host: &str) -> Option<ProcessRef> {
        let names = self.host_names.deployments.get(deployment)?;
        let (first, others) = names.with_host_name(&address::to_lower_case(host)).split_first()?;
        let instance = |process| Some(&self.process(ProcessRef { deployment, process })?.instance);

        let process = first.process?;
        let first_instance = instance(process)?;
        for other in others {
            if !instance(other.process?)?.is_sibling_of(first_instance) {
                return None;
            }
        }
        Some(ProcessRef { deployment, process })
    }

    /// The name of the container or script that runs a tool.
    pub fn runner_name<'m>(&'m self, tool: &'m ToolInvocation) -> &'m str {
        match (&tool.name, &tool.runner) {
            (Some(name), _) | (None, ToolRunner::Script { name, .. }) => name,
            (None, ToolRunner::Container(at)) => {
                self.process(*at).map_or("", |process| process.name.as_str())
            }
        }
    }

    /// The nodes of a deployment.
    pub fn nodes_of(&self, deployment: DeploymentRef) -> impl Iterator<Item = &Node> {
        let nodes = self.host_names.deployments.get(deployment).map_or(&[][..], |names| &names.nodes);
        nodes.iter().filter_map(|node| self.node((*node)?))
    }

    /// The known program other than Kafka that runs as process `at`.
    pub fn neighbour_of(&self, at: ProcessRef) -> Option<&Neighbour> {
        let names = self.host_names.deployments.get(at.deployment)?;
        let index = names.neighbours.get(at.process).copied().flatten()?;
        self.neighbours.get(index)
    }

    /// The node that runs as process `at`.
    pub fn node_of(&self, at: ProcessRef) -> Option<&Node> {
        let names = self.host_names.deployments.get(at.deployment)?;
        self.node(names.nodes.get(at.process).copied().flatten()?)
    }
}

impl Node {
    /// The deployment that runs a node, if it is in a container.
    pub fn project(&self) -> Option<DeploymentRef> {
        self.process.map(|at| at.deployment)
    }
}
