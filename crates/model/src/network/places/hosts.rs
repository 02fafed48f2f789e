//! Which nodes run on one host, or in one network stack, which share networks with other projects, and which run at the same time.

use crate::deployments::instance::Networking;
use crate::deployments::process::Process;
use crate::kafka::node::Node;
use crate::kafka::quorum;
use crate::model::Model;
use crate::network::stack::NetworkStack;
use crate::table::ProcessRef;
use kraftlint_knowledge::kafka::address;
use kraftlint_reading::by_name;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::source::{FileId, path};

impl Model {
    /// The name of a node's host, for display; `None` if the files do not show it, as for a pod.
    pub fn host_label(&self, node: &Node) -> Option<String> {
        if self.is_pod(node) || node.operator_member.is_some() {
            return None;
        }
        if let NetworkStack::Host(name) = &node.stack {
            return Some(name.clone());
        }
        if node.process.is_none() && node.machine().is_none() {
            return None;
        }

        // The host has no name, so the folder of the node stands for it.
        let folder = path::parent(&node.name);
        Some(if folder.is_empty() { "one host" } else { folder }.to_owned())
    }

    /// Whether the node is on a network that may have containers of other projects.
    pub fn on_shared_network(&self, node: &Node) -> bool {
        node.process.is_some_and(|at| self.joins_other_deployments(at))
    }

    /// Whether the service is on a network that may have containers of other projects.
    pub fn joins_other_deployments(&self, at: ProcessRef) -> bool {
        let (Some(deployment), Some(process)) = (self.deployments.get(at.deployment), self.process(at))
        else {
            return false;
        };
        let is_shared =
            |name: &str| match deployment.networks.iter().find(|network| network.name.as_str() == name) {
                Some(network) => network.is_shared,
                // A fragment may use a network that the including file declares.
                None => deployment.is_fragment && name != "default",
            };
        process.instance.is_on_flat_network() || process.instance.networks.iter().any(|name| is_shared(name))
    }

    /// Whether the node is in a container whose network stack no other service uses.
    pub fn alone_in_stack(&self, node: &Node) -> bool {
        node.process.is_some_and(|at| !self.shares_localhost(at))
    }

    /// Whether the service has a container with its own addresses.
    pub fn has_own_container(&self, at: ProcessRef) -> bool {
        self.process(at).is_some_and(Process::has_own_addresses)
    }

    /// Whether another container, such as a tunnel to a broker, may listen on the service's `localhost`.
    pub fn shares_localhost(&self, at: ProcessRef) -> bool {
        let Some((names, process)) = self.host_names.deployments.get(at.deployment).zip(self.process(at))
        else {
            return true;
        };
        let container = process.instance.container_name().map_or("", |name| name.as_str());
        names.has_unknown_network_mode
            || names.shared_stacks.contains(process.name.as_str())
            || names.shared_stacks.contains(container)
    }

    /// The service whose network stack `at` uses: `at` itself, unless it is a sidecar or has `network_mode: service:NAME`.
    pub fn stack_owner(&self, at: ProcessRef) -> ProcessRef {
        let name = self.process(at).and_then(Process::network_owner);
        name.and_then(|name| self.process_named(at.deployment, name)).unwrap_or(at)
    }

    /// Whether the service uses the network stack of its host.
    pub fn is_on_host(&self, at: ProcessRef) -> bool {
        self.process(at).is_some_and(|process| matches!(process.networking(), Networking::Host(_)))
    }

    /// Whether two nodes may share a network stack, so that they reach each other on `localhost`.
    ///
    /// Separate containers never do. Nodes on unknown hosts may, unless they listen on the same port.
    pub fn may_share_host(&self, a: &Node, b: &Node) -> bool {
        if let Some(share_stack) = self.share_network_stack(a, b) {
            return share_stack;
        }
        if !uses_host_stack(a) || !uses_host_stack(b) {
            return true;
        }
        if let (Some(machine_a), Some(machine_b)) = (a.machine(), b.machine())
            && machine_a == machine_b
        {
            return true;
        }
        // Files next to each other are often examples, of which only one runs at a time.
        if a.folder == b.folder && !are_for_two_hosts(a, b) {
            return true;
        }
        let (ports_a, ports_b) = (fixed_ports(a), fixed_ports(b));
        !ports_a.iter().any(|port| ports_b.contains(port))
    }

    /// Whether two nodes run at the same time.
    ///
    /// Services with different profiles are alternatives, unless both profiles are enabled. A service without containers never runs.
    pub fn run_together(&self, a: &Node, b: &Node) -> bool {
        // A cluster that is scaled to zero as a whole also comes back as a whole.
        if self.is_scaled_to_zero(a) != self.is_scaled_to_zero(b) {
            return false;
        }

        let (Some(at_a), Some(at_b)) = (a.process, b.process) else { return true };
        let (Some(process_a), Some(process_b)) = (self.process(at_a), self.process(at_b)) else {
            return true;
        };
        if at_a.deployment == at_b.deployment {
            let (workload_a, workload_b) = (process_a.workload(), process_b.workload());
            return workload_a.runs_with(workload_b)
                || self.compose.stages.are_enabled_together(at_a.deployment, workload_a, workload_b);
        }

        // Two projects in one folder that take the same service and id from the same line are alternatives, unless they were
        // rendered for hosts. In KRaft mode, the voters show how many of them run.
        let id_span = |node: &Node| node.id_setting().map(|setting| setting.value.span());
        let is_same_service = a.folder == b.folder
            && process_a.name.as_str() == process_b.name.as_str()
            && id_span(a) == id_span(b);
        let are_alternatives = is_same_service && !a.is_kraft() && a.host.is_none();
        !are_alternatives
    }

    /// Whether two nodes share a network stack; `None` if that is unknown.
    pub fn share_network_stack(&self, a: &Node, b: &Node) -> Option<bool> {
        if a == b {
            return Some(true);
        }
        match (self.stack_of(a)?, self.stack_of(b)?) {
            ((NetworkStack::Unknown, _), _) | (_, (NetworkStack::Unknown, _)) => None,
            ((NetworkStack::Container, owner_a), (NetworkStack::Container, owner_b)) => {
                Some(owner_a == owner_b)
            }
            ((NetworkStack::Container, _), _) | (_, (NetworkStack::Container, _)) => Some(false),
            ((NetworkStack::HostOfProject(project_a), _), (NetworkStack::HostOfProject(project_b), _))
                if project_a == project_b =>
            {
                Some(true)
            }
            ((NetworkStack::Host(host_a), _), (NetworkStack::Host(host_b), _)) => Some(host_a == host_b),
            _ => None,
        }
    }

    /// The network stack that a node uses, and the service that it belongs to.
    fn stack_of<'m>(&'m self, node: &'m Node) -> Option<(&'m NetworkStack, Option<ProcessRef>)> {
        match &node.stack {
            NetworkStack::SharedWith(at) => Some((&self.node_of(*at)?.stack, Some(*at))),
            stack => Some((stack, node.process)),
        }
    }
}

impl Node {
    /// A key that identifies the host of a node without a container, if the files show which host that is.
    ///
    /// They do if a command starts the node on a named host, or if all controllers are on loopback with different ports. If there is
    /// only one controller, or all of them share the node's advertised host, a script must start the node.
    pub fn machine(&self) -> Option<&str> {
        self.cache.machine.get_or_init(|| machine_key(self)).as_deref()
    }
}

fn uses_host_stack(node: &Node) -> bool {
    matches!(node.stack, NetworkStack::UnknownHost | NetworkStack::Host(_) | NetworkStack::HostOfProject(_))
}

/// The known ports of the node's listeners, except 0, for which the system chooses a free port.
fn fixed_ports(node: &Node) -> Vec<u16> {
    let listeners = node.listeners().map(|(_, listeners)| listeners).unwrap_or_default();
    listeners.iter().filter_map(|listener| listener.port()).filter(|port| *port != 0).collect()
}

/// Whether the voters or the file names show that two nodes are meant for different hosts.
fn are_for_two_hosts(a: &Node, b: &Node) -> bool {
    if a.id() != b.id() && a.quorum_spans_hosts() && b.quorum_spans_hosts() {
        return true;
    }
    by_name::is_same_file_on_two_hosts(&a.name, &b.name)
        && !(has_only_local_addresses(a) && has_only_local_addresses(b))
}

/// Whether all listeners and voters of the node have loopback or wildcard addresses, which do not identify a host.
fn has_only_local_addresses(node: &Node) -> bool {
    let listeners = node.advertised_and_opened_listeners();
    let voters = node.voters().into_iter().flat_map(|(_, list)| list.iter());
    let mut hosts = listeners.map(|listener| listener.host).chain(voters.map(|voter| voter.address.host));
    hosts.all(|host| {
        host.known_str().is_some_and(|host| address::is_loopback(host) || address::is_wildcard(host))
    })
}

/// Computes [`Node::machine`], which is cached because this reads the whole voter list.
fn machine_key(node: &Node) -> Option<String> {
    match &node.stack {
        NetworkStack::Host(name) => Some(name.clone()),
        NetworkStack::UnknownHost => {
            machine_by_loopback_quorum(node).or_else(|| machine_by_shared_address(node))
        }
        _ => None,
    }
}

/// The script that unconditionally starts the node on the machine that runs the script.
fn start_script(node: &Node) -> Option<FileId> {
    node.starts
        .iter()
        .find(|start| start.host.is_none() && !start.is_conditional)
        .map(|start| start.span.file)
}

/// The machine key of a node that a script starts, and that advertises the host that all of its controllers have.
fn machine_by_shared_address(node: &Node) -> Option<String> {
    let script = start_script(node)?;
    Some(format!("{} in script {}", node.host_of_whole_quorum()?, script.0))
}

/// The machine key of a node whose controllers all have different loopback addresses or ports.
fn machine_by_loopback_quorum(node: &Node) -> Option<String> {
    if node.voters().is_some_and(|(_, voters)| voters.invalid_entries().len() > 0) {
        return None;
    }

    let controllers = node.quorum_addresses()?;
    let mut sockets = HashSet::default();
    let mut addresses = Vec::new();
    for quorum::ControllerAddress { host, port, .. } in &controllers {
        // Each loopback address, such as 127.0.0.2, has its own ports.
        if !address::stays_on_machine(host) || !sockets.insert((host, port)) {
            return None;
        }
        addresses.push(format!("{host}:{port}"));
    }

    match addresses.as_slice() {
        // Files with one such controller are often alternatives, unless a script starts all of them.
        [only] => start_script(node).map(|file| format!("{only} in script {}", file.0)),
        _ => Some(addresses.join(",")),
    }
}
