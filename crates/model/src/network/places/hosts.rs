//! Which nodes run on one host, or in one network stack.

use crate::deployments::deployment::Process;
use crate::deployments::instance::Networking;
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
        match &node.stack {
            _ if self.is_pod(node) || node.member.is_some() => None,
            NetworkStack::Host(name) => Some(name.clone()),
            _ if node.process.is_none() && node.machine().is_none() => None,
            _ => Some(path::parent(&node.name))
                .map(|folder| if folder.is_empty() { "one host" } else { folder }.to_owned()),
        }
    }

    /// Is the node on a network that may have containers of other projects?
    pub fn on_shared_network(&self, node: &Node) -> bool {
        node.process.is_some_and(|at| self.joins_other_deployments(at))
    }

    /// Is the service on a network that may have containers of other projects?
    pub fn joins_other_deployments(&self, at: ProcessRef) -> bool {
        let (Some(deployment), Some(process)) = (self.deployments.get(at.deployment), self.process(at))
        else {
            return false;
        };
        let shared = |name: &str| match deployment.networks.iter().find(|m| m.name.as_str() == name) {
            Some(network) => network.shared,
            // The file that includes this one declares it.
            None => deployment.fragment && name != "default",
        };
        process.instance.is_on_flat_network() || process.instance.networks.iter().any(|name| shared(name))
    }

    /// Does this container have its own network stack, without any other service in it?
    pub fn alone_in_stack(&self, node: &Node) -> bool {
        node.process.is_some_and(|at| !self.is_joined(at))
    }

    /// Does the service have a container with its own addresses?
    pub fn has_own_container(&self, at: ProcessRef) -> bool {
        self.process(at).is_some_and(|s| s.has_own_addresses())
    }

    /// May another container, such as a tunnel to a broker, be behind the service's `localhost`?
    pub fn is_joined(&self, at: ProcessRef) -> bool {
        let Some((names, process)) = self.places.deployments.get(at.deployment).zip(self.process(at)) else {
            return true;
        };
        let container = process.instance.container_name().map_or("", |n| n.as_str());
        names.joined_unknown
            || names.joined.contains(process.name.as_str())
            || names.joined.contains(container)
    }

    /// The service whose addresses this one has: itself, unless it has `network_mode: service:NAME`.
    pub fn stack_owner(&self, at: ProcessRef) -> ProcessRef {
        let name = self.process(at).and_then(Process::joined);
        name.and_then(|name| self.process_named(at.deployment, name)).unwrap_or(at)
    }

    /// Does the service use the network of its host?
    pub fn is_on_host(&self, at: ProcessRef) -> bool {
        self.process(at).is_some_and(|process| matches!(process.networking(), Networking::Host(_)))
    }

    /// Can two nodes run on one host and share its ports? Containers cannot; nodes that use the ports of some
    /// host can, unless both open the same port.
    pub fn may_share_host(&self, a: &Node, b: &Node) -> bool {
        if let Some(known) = self.same_stack(a, b) {
            return known;
        }
        let on_host = |n: &Node| {
            matches!(n.stack, NetworkStack::SomeHost | NetworkStack::Host(_) | NetworkStack::HostOfProject(_))
        };
        if !(on_host(a) && on_host(b)) {
            return true;
        }
        if let (Some(x), Some(y)) = (a.machine(), b.machine())
            && x == y
        {
            return true;
        }
        if a.folder == b.folder && !are_for_two_hosts(a, b) {
            return true;
        }
        let ports = |n: &Node| -> Vec<u16> {
            let listeners = n.listeners().map(|(_, l)| l).unwrap_or_default();
            listeners.iter().filter_map(|l| l.port()).filter(|p| *p != 0).collect()
        };
        let (x, y) = (ports(a), ports(b));
        !x.iter().any(|p| y.contains(p))
    }

    /// Do two nodes run at the same time? Services with different profiles are alternatives unless both are on, and a service
    /// without containers never runs.
    pub fn together(&self, a: &Node, b: &Node) -> bool {
        // A cluster that is scaled to zero as a whole also comes back as a whole.
        if self.is_parked(a) != self.is_parked(b) {
            return false;
        }

        let (Some(x), Some(y)) = (a.process, b.process) else { return true };
        let (project, is_one_deployment) = (x.deployment, x.deployment == y.deployment);
        let (Some(x), Some(y)) = (self.process(x), self.process(y)) else { return true };
        if is_one_deployment {
            let (x, y) = (x.workload(), y.workload());
            return x.runs_with(y) || self.compose.stages.are_switched_on_together(project, x, y);
        }

        // Two files in one folder with the same service and the same settings. In KRaft mode, the voters show how many of them run.
        let id = |node: &Node| node.id_setting().map(|setting| setting.value.span());
        let is_same_service = a.folder == b.folder && x.name.as_str() == y.name.as_str() && id(a) == id(b);
        !is_same_service || a.is_kraft() || a.host.is_some()
    }

    /// Do two nodes share a network stack? `Some` if that is known.
    pub fn same_stack(&self, a: &Node, b: &Node) -> Option<bool> {
        if a == b {
            return Some(true);
        }
        match (self.stack_of(a)?, self.stack_of(b)?) {
            ((NetworkStack::Unknown, _), _) | (_, (NetworkStack::Unknown, _)) => None,
            ((NetworkStack::Container, x), (NetworkStack::Container, y)) => Some(x == y),
            ((NetworkStack::Container, _), _) | (_, (NetworkStack::Container, _)) => Some(false),
            ((NetworkStack::HostOfProject(p), _), (NetworkStack::HostOfProject(q), _)) if p == q => {
                Some(true)
            }
            ((NetworkStack::Host(x), _), (NetworkStack::Host(y), _)) => Some(x == y),
            _ => None,
        }
    }

    /// The network stack that a node uses, and the service that it belongs to.
    fn stack_of<'m>(&'m self, node: &'m Node) -> Option<(&'m NetworkStack, Option<ProcessRef>)> {
        match &node.stack {
            NetworkStack::Of(at) => Some((&self.node_of(*at)?.stack, Some(*at))),
            stack => Some((stack, node.process)),
        }
    }
}

impl Node {
    /// The host of a node without a container, if its files show which one it is: because of a command that
    /// starts it there, or because all voters are on loopback, with a different port each. With only one voter, a script must start it.
    pub fn machine(&self) -> Option<&str> {
        self.known.machine.get_or_init(|| machine(self)).as_deref()
    }
}

/// Otherwise, files next to each other are examples of which only one runs at a time.
fn are_for_two_hosts(a: &Node, b: &Node) -> bool {
    if a.id() != b.id() && a.quorum_spans_hosts() && b.quorum_spans_hosts() {
        return true;
    }
    by_name::for_two_hosts(&a.name, &b.name) && !(says_loopback_only(a) && says_loopback_only(b))
}

/// Does the node only say that it is on its own host, but not which one?
fn says_loopback_only(node: &Node) -> bool {
    let lists = node.advertised().into_iter().chain(node.listeners()).flat_map(|(_, l)| l.iter());
    let voters = node.voters().map(|(_, v)| v.iter().map(|v| v.address.host)).into_iter().flatten();
    let mut hosts = lists.map(|l| l.host).chain(voters);
    hosts.all(|h| h.known().is_some_and(|h| address::is_loopback(h) || address::is_wildcard(h)))
}

/// [`Node::machine`], for which the whole voter list is read.
fn machine(node: &Node) -> Option<String> {
    match &node.stack {
        NetworkStack::Host(name) => Some(name.clone()),
        NetworkStack::SomeHost => on_loopback(node).or_else(|| at_one_address(node)),
        _ => None,
    }
}

/// The script that certainly starts the node, on the machine on which it runs itself.
fn start_script(node: &Node) -> Option<FileId> {
    node.starts
        .iter()
        .find(|start| start.host.is_none() && !start.is_conditional)
        .map(|start| start.span.file)
}

fn at_one_address(node: &Node) -> Option<String> {
    let script = start_script(node)?;
    Some(format!("{} in script {}", node.host_of_whole_quorum()?, script.0))
}

fn on_loopback(node: &Node) -> Option<String> {
    if node.voters().is_some_and(|(_, voters)| voters.faults().len() > 0) {
        return None;
    }

    let controllers = node.quorum_addresses()?;
    let mut sockets = HashSet::default();
    let mut all = Vec::new();
    for quorum::ControllerAddress { host, port, .. } in &controllers {
        // 127.0.0.2 and others have ports of their own.
        if !address::stays_on_machine(host) || !sockets.insert((host, port)) {
            return None;
        }
        all.push(format!("{host}:{port}"));
    }

    match all.as_slice() {
        // Files with one such controller are often alternatives, unless a script starts all of them.
        [only] => start_script(node).map(|file| format!("{only} in script {}", file.0)),
        _ => Some(all.join(",")),
    }
}
