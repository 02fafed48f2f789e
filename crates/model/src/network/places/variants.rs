//! Compose projects that are variants of one stack. Only one of them runs at a time, so they share no host names.

use crate::deployments::process::Process;
use crate::kafka::node::Node;
use crate::model::Model;
use crate::table::DeploymentRef;
use kraftlint_knowledge::kafka::address;
use kraftlint_reading::hash::{HashMap, HashSet};

/// The maximum number of projects that are compared for one host name. Any further projects are treated as variants.
pub(super) const MAX_VARIANTS: usize = 64;

impl Model {
    /// Whether `other`, which has a service called `host`, is a variant of `project`.
    pub(super) fn is_variant(&self, project: DeploymentRef, other: DeploymentRef, host: &str) -> bool {
        if other == project || self.deployments.get(other).is_none_or(|other| other.is_kubernetes()) {
            return false;
        }
        self.repeats_nodes(project, other, host) || self.competes_for_resources(project, other, host)
    }

    /// Returns `true` if both projects define the same nodes: two or more with the same id and service name, or one that is an
    /// [alternative](Model::is_alternative) of the other project's node with its id.
    fn repeats_nodes(&self, project: DeploymentRef, other: DeploymentRef, host: &str) -> bool {
        let by_id: HashMap<i32, &Node> =
            self.nodes_of(project).filter_map(|node| Some((node.id()?, node))).collect();
        let mut repeated_services = 0;
        for theirs in self.nodes_of(other) {
            let Some(ours) = theirs.id().and_then(|id| by_id.get(&id)) else { continue };
            repeated_services += usize::from(self.service_name(ours) == self.service_name(theirs));
            if repeated_services > 1 || self.is_alternative(project, ours, theirs, host) {
                return true;
            }
        }
        false
    }

    /// Returns `true` if `ours`, a node of `project`, replaces `theirs`, which has the same id. Both must be in one folder, and have the
    /// same service name, unless `theirs` is called `host` and `ours` claims that name.
    fn is_alternative(&self, project: DeploymentRef, ours: &Node, theirs: &Node, host: &str) -> bool {
        let has_same_service_name = self.service_name(ours) == self.service_name(theirs);
        let is_renamed = self.claims(ours, host) && self.service_name(theirs) == Some(host);
        // The files of two machines may repeat one node by mistake, but then they lack voters.
        (has_same_service_name || is_renamed)
            && ours.folder == theirs.folder
            && self.has_all_voters(project, ours)
    }

    /// Whether two complete clusters in one folder cannot run together, because their nodes need the same published port or container name.
    fn competes_for_resources(&self, project: DeploymentRef, other: DeploymentRef, host: &str) -> bool {
        let node_called_host =
            self.process_with_host_name(other, host).and_then(|process| self.node_of(process));
        let Some((ours, theirs)) = self.nodes_of(project).next().zip(node_called_host) else { return false };
        if ours.folder != theirs.folder
            || !self.has_all_voters(project, ours)
            || !self.has_all_voters(other, theirs)
            || self.may_be_name_of_machine(theirs, host)
        {
            return false;
        }

        // A node with a profile need not run when the rest of its project does.
        let resources_of = |deployment| {
            let processes = self.nodes_of(deployment).filter_map(|node| self.process_of(node));
            processes.filter(|process| process.workload().profiles.is_empty()).flat_map(exclusive_resources)
        };
        let taken: HashSet<ExclusiveResource<'_>> = resources_of(project).collect();
        resources_of(other).any(|resource| taken.contains(&resource))
    }

    /// Whether the node may run on a machine of its own that is called `host`: it advertises that name with a published port, and
    /// does not advertise `localhost`.
    fn may_be_name_of_machine(&self, node: &Node, host: &str) -> bool {
        let Some((_, advertised)) = node.advertised() else { return false };
        let mut named = advertised.iter().filter(|listener| listener.host() == Some(host));
        named.any(|listener| listener.port().is_none_or(|port| self.is_reachable_on_host_port(node, port)))
            && !advertised.iter().any(|listener| listener.host().is_some_and(address::is_loopback))
    }

    fn service_name(&self, node: &Node) -> Option<&str> {
        self.process_of(node).map(|process| process.name.as_str())
    }

    /// Whether the project has at least as many controllers as the node lists.
    fn has_all_voters(&self, project: DeploymentRef, node: &Node) -> bool {
        let controllers = self.nodes_of(project).filter(|node| node.is_meant_as_controller()).count();
        node.quorum_addresses().is_some_and(|voters| voters.len() <= controllers)
    }
}

/// Something that only one container of a host can have.
#[derive(PartialEq, Eq, Hash)]
enum ExclusiveResource<'m> {
    ContainerName(&'m str),
    Port { address: &'m str, number: u16, protocol: &'m str },
}

/// Returns the container name and the fixed host ports of a process.
fn exclusive_resources(process: &Process) -> Vec<ExclusiveResource<'_>> {
    let name = process.instance.container_name().and_then(|name| name.known_str());
    let mut resources = Vec::from_iter(name.map(ExclusiveResource::ContainerName));
    for port in process.instance.ports.iter().filter(|port| !port.host_ip_unknown) {
        // Docker chooses a free port for 0 or a range.
        let Some(fixed) = port.published.filter(|range| range.start == range.end && range.start != 0) else {
            continue;
        };
        // A port on all addresses is also taken on 127.0.0.1.
        let own_address = port.host_ip.as_deref().filter(|ip| !address::is_wildcard(ip));
        let address = own_address.unwrap_or("127.0.0.1");
        resources.push(ExclusiveResource::Port { address, number: fixed.start, protocol: &port.protocol });
    }
    resources
}
