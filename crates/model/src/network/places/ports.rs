//! Follows a port of a host to the container that publishes it.

use crate::deployments::process::Process;
use crate::kafka::node::Node;
use crate::model::Model;
use crate::network::stack::NetworkStack;
use crate::table::{DeploymentRef, ProcessRef};
use kraftlint_knowledge::kafka::address;
use kraftlint_reading::container::PortMapping;

/// Where a port of the host leads, for connections from outside.
#[derive(Debug, Clone, Copy)]
pub enum HostPortTarget<'m> {
    /// The node uses the host's own ports.
    Direct,
    /// The mapping leads to this port of the node's container.
    Mapped(&'m PortMapping, u16),
    /// The node's service does not publish the port.
    Unpublished,
    /// The files do not show where the port leads.
    Unknown,
}

impl Model {
    /// Whether the files show that `port` on the host of `node` leads into that node.
    pub fn is_reachable_on_host_port(&self, node: &Node, port: u16) -> bool {
        matches!(self.host_port_target(node, port), HostPortTarget::Direct | HostPortTarget::Mapped(..))
    }

    /// Where `port` on the host of `node` leads. If several entries publish the port, one that is open to other hosts is preferred.
    pub fn host_port_target(&self, node: &Node, port: u16) -> HostPortTarget<'_> {
        self.host_port_target_unless(node, port, &|process| {
            process.instance.may_have_more_ports
                || process.instance.ports.iter().any(|mapping| mapping.published_unknown)
        })
    }

    /// Like [`Model::host_port_target`]. If no known mapping publishes the port, the result is `Unknown` if
    /// `has_unknown_mapping` returns `true`, and `Unpublished` otherwise.
    pub(super) fn host_port_target_unless(
        &self,
        node: &Node,
        port: u16,
        has_unknown_mapping: &dyn Fn(&Process) -> bool,
    ) -> HostPortTarget<'_> {
        match node.stack {
            NetworkStack::Container => {}
            NetworkStack::HostOfProject(_) | NetworkStack::UnknownHost | NetworkStack::Host(_) => {
                return HostPortTarget::Direct;
            }
            NetworkStack::SharedWith(_) | NetworkStack::Unknown => return HostPortTarget::Unknown,
        }
        let Some((at, process)) = node.process.and_then(|at| Some((at, self.process(at)?))) else {
            return HostPortTarget::Unknown;
        };
        if self.maps_ports(at) == Some(false) {
            return HostPortTarget::Unknown;
        }

        let tcp_mappings = || process.instance.ports.iter().filter(|mapping| mapping.protocol == "tcp");
        let mapping = tcp_mappings()
            .find(|mapping| mapping.publishes(port) && !is_loopback_only(mapping))
            .or_else(|| tcp_mappings().find(|mapping| mapping.publishes(port)));
        let Some(mapping) = mapping else {
            return if has_unknown_mapping(process) {
                HostPortTarget::Unknown
            } else {
                HostPortTarget::Unpublished
            };
        };

        // If a range of host ports is mapped to a single container port, Docker picks one port of the range.
        let is_range = mapping.published.is_some_and(|range| range.start != range.end);
        if is_range && mapping.target.start == mapping.target.end {
            return HostPortTarget::Unknown;
        }
        mapping
            .container_port_for(port)
            .map_or(HostPortTarget::Unknown, |target| HostPortTarget::Mapped(mapping, target))
    }

    /// Whether any service of the project may publish the host port `port`.
    pub fn may_publish(&self, deployment: DeploymentRef, port: u16) -> bool {
        self.host_names.deployments.get(deployment).is_none_or(|names| {
            names.published_incomplete
                || names.published.binary_search(&port).is_ok()
                || names.published_ranges.iter().any(|range| range.contains(&port))
        })
    }

    /// Whether the ports that a service publishes lead to its container; `None` if that is unknown.
    ///
    /// They do not if its networks give it an address that others reach directly (macvlan), or no address at all.
    pub fn maps_ports(&self, at: ProcessRef) -> Option<bool> {
        let (deployment, process) = (self.deployments.get(at.deployment)?, self.process(at)?);
        if process.instance.networks.is_empty() {
            return (!process.instance.is_on_flat_network()).then_some(true);
        }

        // One network that maps ports is enough. Otherwise, a network of an unknown kind makes the answer unknown.
        let mut maps_ports = Some(false);
        for key in &process.instance.networks {
            let network = deployment.networks.iter().find(|network| network.name.as_str() == key);
            match network.map_or(Some(true), |network| network.maps_ports) {
                Some(true) => return Some(true),
                Some(false) => {}
                None if self.may_be_reached_directly(at, process, key) => {}
                None => maps_ports = None,
            }
        }
        maps_ports
    }

    /// Whether others may connect to the container's fixed address on an external network, which may be the hosts' own network. That
    /// only matters if the node uses this address.
    fn may_be_reached_directly(&self, at: ProcessRef, process: &Process, network: &str) -> bool {
        let Some(fixed_address) = process.instance.address_on(network) else { return false };
        let Some((node, fixed_address)) = self.node_of(at).zip(fixed_address.known_str()) else {
            return true;
        };

        let advertised = node.advertised().into_iter().flat_map(|(_, all)| all.iter());
        let mut hosts = Vec::from_iter(advertised.map(|listener| listener.host()));
        let may_be_voter = || node.is_controller() || !node.is_broker();
        if node.voters().is_some() && may_be_voter() {
            hosts.push(node.host_as_voter());
        }

        let is_other_address = |host: &str| {
            host != fixed_address
                && (address::is_ip(host) || address::is_loopback(host) || process.has_host_name(host))
        };
        // An unknown host, or a name that is not the container's, may stand for the fixed address.
        let may_be_fixed_address = |host: Option<&str>| !host.is_some_and(is_other_address);
        hosts.is_empty() || hosts.into_iter().any(may_be_fixed_address)
    }
}

/// Whether the port is only published on a loopback address of the host.
pub fn is_loopback_only(port: &PortMapping) -> bool {
    port.host_ip.as_deref().is_some_and(address::stays_on_machine)
}
