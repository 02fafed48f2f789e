//! Where the ports lead that a container publishes on its host.

use crate::deployments::deployment::Process;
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
    /// To this port of its container, because of this entry.
    To(&'m PortMapping, u16),
    /// The node's service does not publish it.
    No,
    /// Part of it is unknown.
    Unknown,
}

impl Model {
    /// Does `port` of the host of node `to` lead into the node, as far as the files show?
    pub fn is_machine_port(&self, to: &Node, port: u16) -> bool {
        matches!(self.through(to, port), HostPortTarget::Direct | HostPortTarget::To(..))
    }

    /// Where `port` on the host of node `to` leads. If several entries publish the port, one that is open to other hosts is preferred.
    pub fn through(&self, to: &Node, port: u16) -> HostPortTarget<'_> {
        self.through_unless(to, port, &|process| {
            process.instance.ports_incomplete || process.instance.ports.iter().any(|p| p.published_unknown)
        })
    }

    /// Like [`Model::through`]. If no known entry has the port, `is_unclear` says whether an unknown entry may have it.
    pub(super) fn through_unless(
        &self,
        to: &Node,
        port: u16,
        is_unclear: &dyn Fn(&Process) -> bool,
    ) -> HostPortTarget<'_> {
        match to.stack {
            NetworkStack::Container => {}
            NetworkStack::HostOfProject(_) | NetworkStack::SomeHost | NetworkStack::Host(_) => {
                return HostPortTarget::Direct;
            }
            NetworkStack::Of(_) | NetworkStack::Unknown => return HostPortTarget::Unknown,
        }
        let Some((at, process)) = to.process.and_then(|at| Some((at, self.process(at)?))) else {
            return HostPortTarget::Unknown;
        };
        if self.maps_ports(at) == Some(false) {
            return HostPortTarget::Unknown;
        }
        let tcp = || process.instance.ports.iter().filter(|p| p.protocol == "tcp");
        let entry =
            tcp().find(|p| p.publishes(port) && !is_local(p)).or_else(|| tcp().find(|p| p.publishes(port)));
        match entry {
            // A range for a single port means any one of its ports.
            Some(p) if p.published.is_some_and(|r| r.start != r.end) && p.target.start == p.target.end => {
                HostPortTarget::Unknown
            }
            Some(p) => {
                p.target_of(port).map_or(HostPortTarget::Unknown, |target| HostPortTarget::To(p, target))
            }
            None if is_unclear(process) => HostPortTarget::Unknown,
            None => HostPortTarget::No,
        }
    }

    /// Can any service of the project publish `port` of the host?
    pub fn may_publish(&self, deployment: DeploymentRef, port: u16) -> bool {
        self.places.deployments.get(deployment).is_none_or(|p| {
            p.published_incomplete
                || p.published.binary_search(&port).is_ok()
                || p.published_ranges.iter().any(|range| range.contains(&port))
        })
    }

    /// Do the ports that a service publishes lead to its container? Not if its networks give it an address that
    /// others reach directly (macvlan), or no address at all; `None` if that is unknown.
    pub fn maps_ports(&self, at: ProcessRef) -> Option<bool> {
        let (deployment, process) = (self.deployments.get(at.deployment)?, self.process(at)?);
        if process.instance.networks.is_empty() {
            return (!process.instance.is_on_flat_network()).then_some(true);
        }
        let mut out = Some(false);
        for key in &process.instance.networks {
            let network = deployment.networks.iter().find(|n| n.name.as_str() == key);
            match network.map_or(Some(true), |n| n.maps_ports) {
                Some(true) => return Some(true),
                Some(false) => {}
                None if self.may_be_asked_directly(at, process, key) => {}
                None => out = None,
            }
        }
        out
    }

    /// Whether others may connect to the container's fixed address on an external network, which may be the hosts' own network. That
    /// only matters if the node uses this address.
    fn may_be_asked_directly(&self, at: ProcessRef, process: &Process, network: &str) -> bool {
        let Some(fixed) = process.instance.address_on(network) else { return false };
        let Some((node, fixed)) = self.node_of(at).zip(fixed.known()) else { return true };

        let advertised = node.advertised().into_iter().flat_map(|(_, all)| all.iter());
        let mut hosts = Vec::from_iter(advertised.map(|listener| listener.host()));
        if let Some((_, voters)) = node.voters().filter(|_| node.is_controller() || !node.is_broker()) {
            hosts.push(node.id().and_then(|id| voters.get(id)?.host()));
        }

        let is_other = |host: &str| {
            host != fixed && (address::is_ip(host) || address::is_loopback(host) || process.is_called(host))
        };
        hosts.is_empty() || !hosts.into_iter().all(|host| host.is_some_and(is_other))
    }
}

/// Is the port only open to the host itself?
pub fn is_local(port: &PortMapping) -> bool {
    port.host_ip.as_deref().is_some_and(address::stays_on_machine)
}
