//! What is still known about a mapping with a variable. `${PORT}:9092` may have any port of the host, but it
//! only leads to the listener on 9092.

use super::ports::HostPortTarget;
use crate::deployments::deployment::{Deployment, Process};
use crate::kafka::node::Node;
use crate::model::Model;
use crate::table::DeploymentRef;
use kraftlint_knowledge::image::variable::names_server;
use kraftlint_knowledge::kafka::listener::Listener;
use kraftlint_knowledge::neighbour::proxy::may_be_proxy;
use kraftlint_reading::compose::ComposeProblem;
use kraftlint_reading::container::PortMapping;
use kraftlint_reading::text::Slice;

impl Model {
    /// [`Model::through`] for a caller who needs one of these listeners. An empty list stands for any.
    pub fn through_to_listeners(
        &self,
        node: &Node,
        port: u16,
        wanted: &[Listener<'_>],
    ) -> HostPortTarget<'_> {
        self.through_unless(node, port, &|process| {
            process.instance.ports_incomplete || has_unknown_host_port(process, &ports_of(wanted))
        })
    }

    /// The same for a client.
    pub fn through_to_broker(&self, node: &Node, port: u16) -> HostPortTarget<'_> {
        self.through_to_listeners(node, port, &node.broker_listeners().unwrap_or_default())
    }

    /// The same for a node that looks for its controller.
    pub fn through_to_controller(&self, node: &Node, port: u16) -> HostPortTarget<'_> {
        self.through_unless(node, port, &|process| {
            process.instance.ports_incomplete && self.client_port_variable(node).is_none()
                || has_unknown_host_port(process, &controller_ports(node, port))
        })
    }

    /// May a service of the project take `port` of the host, and pass it on to a node?
    pub fn may_forward(&self, project: DeploymentRef, port: u16) -> bool {
        let may_take = |process: &Process| {
            let is_proxy = || match &process.image {
                Some(image) => may_be_proxy(image.as_str()),
                None => !process.variable_names().any(names_server),
            };
            let has_it = |entry: &PortMapping| {
                entry.publishes(port) || entry.published_unknown && (entry.target.covers(port) || is_proxy())
            };
            process.instance.ports_incomplete || process.instance.ports.iter().any(has_it)
        };

        self.may_publish(project, port)
            && self.deployments.get(project).is_none_or(|project| project.processes.iter().any(may_take))
    }

    /// The variable in `${PORT}:${PORT}`, if each unknown port of the container is one that it gives to clients.
    pub fn client_port_variable(&self, node: &Node) -> Option<&str> {
        let (project, process) = (self.deployment_of(node.process)?, self.process_of(node)?);
        // The service that it extends may have more ports.
        if process.environment_incomplete.as_ref().is_some_and(|gap| !gap.only_hides_variables()) {
            return None;
        }

        let listeners = node.advertised_listeners();
        let ports = listeners.iter().flat_map(|one| [one.listener.port_text, one.opened.port_text]);
        let for_clients = Vec::from_iter(ports.filter_map(|port| variable_in(project, port)));

        let mut found = None;
        for target in unknown_targets(process) {
            found = Some(variable_in(project, target).filter(|name| for_clients.contains(name))?);
        }
        found
    }
}

/// Empty if one of them is unknown.
fn ports_of(listeners: &[Listener<'_>]) -> Vec<u16> {
    listeners.iter().map(|listener| listener.port()).collect::<Option<_>>().unwrap_or_default()
}

/// A node that lacks the keys for its controller listener is meant to have it at the port that is `asked`.
fn controller_ports(node: &Node, asked: u16) -> Vec<u16> {
    if ["listeners", "controller.listener.names"].iter().any(|key| node.lookup(key).is_unset()) {
        return vec![asked];
    }
    ports_of(&node.controller_listeners().unwrap_or_default())
}

fn has_unknown_host_port(process: &Process, targets: &[u16]) -> bool {
    let may_lead_there =
        |entry: &PortMapping| targets.is_empty() || targets.iter().any(|port| entry.target.covers(*port));
    process.instance.ports.iter().any(|entry| entry.published_unknown && may_lead_there(entry))
}

/// The container's side of each mapping that could not be parsed.
fn unknown_targets(process: &Process) -> Vec<Slice<'_>> {
    let mut targets = Vec::new();
    for option in &process.other_options {
        let (name, value) = (option.name.as_str(), option.value.slice());
        if name == "ports" || name.starts_with("ports[") && name.ends_with(".target") {
            targets.push(value.rsplit_once(b':').map_or(value, |(_, target)| target));
        }
    }
    targets.retain(|target| target.has_hole());
    targets
}

/// The variable without a value that stands for a whole port.
fn variable_in<'m>(project: &'m Deployment, port: Slice<'_>) -> Option<&'m str> {
    let place = port.split(b'/').next().filter(|number| number.is_all_hole())?.span();
    project.problems.iter().find_map(|problem| match problem {
        ComposeProblem::Unset { span, name, .. } | ComposeProblem::Required { span, name }
            if *span == place =>
        {
            Some(name.as_str())
        }
        _ => None,
    })
}
