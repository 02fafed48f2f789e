//! Port mappings that contain an unknown variable. `${PORT}:9092` may publish any host port, but only leads to the listener on 9092.

use super::ports::HostPortTarget;
use crate::deployments::deployment::Deployment;
use crate::deployments::process::Process;
use crate::kafka::node::Node;
use crate::model::Model;
use crate::table::DeploymentRef;
use kraftlint_knowledge::image::variable::is_server_variable;
use kraftlint_knowledge::kafka::listener::Listener;
use kraftlint_knowledge::neighbour::proxy::may_be_proxy;
use kraftlint_reading::compose::ComposeProblem;
use kraftlint_reading::container::PortMapping;
use kraftlint_reading::text::Slice;

impl Model {
    /// Like [`Model::host_port_target`], but ignores unknown mappings that cannot lead to a `wanted` listener.
    ///
    /// If `wanted` is empty, or one of its ports is unknown, no mapping is ignored.
    pub fn host_port_target_for_listeners(
        &self,
        node: &Node,
        port: u16,
        wanted: &[Listener<'_>],
    ) -> HostPortTarget<'_> {
        self.host_port_target_unless(node, port, &|process| {
            process.instance.may_have_more_ports || has_unknown_host_port(process, &ports_of(wanted))
        })
    }

    /// Like [`Model::host_port_target`], but ignores unknown mappings that cannot lead to a broker listener.
    pub fn host_port_target_for_broker(&self, node: &Node, port: u16) -> HostPortTarget<'_> {
        self.host_port_target_for_listeners(node, port, &node.broker_listeners().unwrap_or_default())
    }

    /// Like [`Model::host_port_target`], but ignores unknown mappings that cannot lead to a controller listener.
    pub fn host_port_target_for_controller(&self, node: &Node, port: u16) -> HostPortTarget<'_> {
        self.host_port_target_unless(node, port, &|process| {
            // A mapping such as `${PORT}:${PORT}` does not count if `PORT` is the port of an advertised listener.
            let may_have_more_ports =
                process.instance.may_have_more_ports && self.client_port_variable(node).is_none();
            may_have_more_ports || has_unknown_host_port(process, &controller_ports(node, port))
        })
    }

    /// Whether a service of the project may publish the host port `port` and forward it to a node.
    pub fn may_forward(&self, project: DeploymentRef, port: u16) -> bool {
        self.may_publish(project, port)
            && self
                .deployments
                .get(project)
                .is_none_or(|project| project.processes.iter().any(|process| may_forward_port(process, port)))
    }

    /// The variable in a mapping such as `${PORT}:${PORT}`, if each unknown container port is the port of an advertised listener.
    pub fn client_port_variable(&self, node: &Node) -> Option<&str> {
        let (project, process) = (self.deployment_of(node.process)?, self.process_of(node)?);
        // An unread file, such as that of an extended service, may add more ports.
        if process.environment_gap.as_ref().is_some_and(|gap| !gap.only_hides_variables()) {
            return None;
        }

        let listeners = node.advertised_listeners();
        let ports =
            listeners.iter().flat_map(|entry| [entry.listener.port_text, entry.opened_listener.port_text]);
        let listener_variables = Vec::from_iter(ports.filter_map(|port| unset_variable(project, port)));

        let mut last_variable = None;
        for target in unknown_targets(process) {
            let name = unset_variable(project, target)?;
            if !listener_variables.contains(&name) {
                return None;
            }
            last_variable = Some(name);
        }
        last_variable
    }
}

/// Returns `true` if `process` publishes the host port `port`, or has an unknown mapping that may do so.
fn may_forward_port(process: &Process, port: u16) -> bool {
    let is_proxy = || match &process.image {
        Some(image) => may_be_proxy(image.as_str()),
        None => !process.variable_names().any(is_server_variable),
    };
    // An unknown host port is assumed to equal the container port, except for a proxy, which may map any port.
    let may_use_port = |entry: &PortMapping| {
        entry.publishes(port) || (entry.published_unknown && (entry.target.covers(port) || is_proxy()))
    };
    process.instance.may_have_more_ports || process.instance.ports.iter().any(may_use_port)
}

/// The container ports that a caller wants to reach.
enum WantedPorts {
    /// Any port may be the right one.
    Any,
    Only(Vec<u16>),
}

/// The ports of the listeners. If there are no listeners, or one has an unknown port, any port is wanted.
fn ports_of(listeners: &[Listener<'_>]) -> WantedPorts {
    let ports: Option<Vec<u16>> = listeners.iter().map(|listener| listener.port()).collect();
    match ports {
        Some(ports) if !ports.is_empty() => WantedPorts::Only(ports),
        _ => WantedPorts::Any,
    }
}

/// The ports of the node's controller listeners. If the settings for these are missing, the `asked` port is assumed to be intended.
fn controller_ports(node: &Node, asked: u16) -> WantedPorts {
    if ["listeners", "controller.listener.names"].iter().any(|key| node.lookup(key).is_unset()) {
        return WantedPorts::Only(vec![asked]);
    }
    ports_of(&node.controller_listeners().unwrap_or_default())
}

/// Whether a mapping with an unknown host port leads to one of the `wanted` container ports.
fn has_unknown_host_port(process: &Process, wanted: &WantedPorts) -> bool {
    let may_lead_to_target = |entry: &PortMapping| match wanted {
        WantedPorts::Any => true,
        WantedPorts::Only(ports) => ports.iter().any(|port| entry.target.covers(*port)),
    };
    process.instance.ports.iter().any(|entry| entry.published_unknown && may_lead_to_target(entry))
}

/// The container ports of the unparsed mappings, if they contain an unknown value.
fn unknown_targets(process: &Process) -> Vec<Slice<'_>> {
    let mut targets = Vec::new();
    for option in &process.other_options {
        let (name, value) = (option.name.as_str(), option.value.slice());
        let is_long_syntax_target = name.starts_with("ports[") && name.ends_with(".target");
        if name == "ports" || is_long_syntax_target {
            targets.push(value.rsplit_once(b':').map_or(value, |(_, target)| target));
        }
    }
    targets.retain(|target| target.has_hole());
    targets
}

/// The name of the unset variable that makes up the whole port number, as in `${PORT}` or `${PORT}/tcp`.
fn unset_variable<'m>(project: &'m Deployment, port: Slice<'_>) -> Option<&'m str> {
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
