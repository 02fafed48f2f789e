//! Follows a connection into a container: which addresses belong to its machine, and where the published ports lead.

use std::net::Ipv4Addr;

use super::host_comparison::{exclude_each_other, first_label};
use super::members::{LinkMembers, advertised_ports};
use super::{AddressSource, LinkBarrier, LinkOutcome, UnknownRoute};
use crate::{Deployment, DoubtAspect, EndpointKind, HostPortTarget, Model, Node, ResolvedHost, is_local};
use kraftlint_knowledge::kafka::address;
use kraftlint_knowledge::neighbour::proxy::may_be_proxy;
use kraftlint_reading::container::PortMapping;

/// The name by which a container addresses its machine.
// RENAME DOCKER_HOST_NAME
pub(super) const OWN_MACHINE: &str = "host.docker.internal";

/// Where a host that is not a container name leads, for a caller on the same network as the target.
pub(super) enum PublishedTarget {
    /// To the machine of the target, so the port must be published.
    Machine,
    /// Files that were not read may give the container this name.
    Container,
    /// The name does not resolve.
    Nowhere,
    Unknown,
}

/// Decides where `host` leads when it is used to reach the container of `to`. `through` is where the port leads on its machine.
// RENAME published_target
pub(super) fn arrival(
    members: &LinkMembers<'_>,
    to: &Node,
    host: &str,
    through: HostPortTarget<'_>,
) -> PublishedTarget {
    let model = members.model;
    let (Some(at), Some(process), Some(deployment)) =
        (to.process, model.process_of(to), model.deployment_of(to.process))
    else {
        return PublishedTarget::Unknown;
    };
    if !matches!(through, HostPortTarget::No) {
        return PublishedTarget::Machine;
    }

    if let Ok(ip) = host.parse() {
        let has_fixed_address = process.instance.names(EndpointKind::Address).next().is_some();
        let is_container_address = may_be_container_address(ip, deployment)
            || has_fixed_address && !is_machine_for_clients(model, to, host);
        return if is_container_address && members.is_one_deployment {
            PublishedTarget::Unknown
        } else {
            PublishedTarget::Machine
        };
    }

    let is_shared = model.on_shared_network(to);
    if process.is_called(first_label(host)) {
        return if is_shared { PublishedTarget::Container } else { PublishedTarget::Unknown };
    }
    if !address::is_plain(host) {
        return PublishedTarget::Machine;
    }

    let has_all_names =
        members.cluster.complete && members.is_one_deployment && !(is_shared && deployment.fragment);
    if has_all_names && model.is_nobodys(at.deployment, host) {
        return PublishedTarget::Nowhere;
    }
    if is_machine_for_clients(model, to, host) {
        return PublishedTarget::Machine;
    }
    if is_shared { PublishedTarget::Container } else { PublishedTarget::Unknown }
}

/// Where `port` on the machine of `to` leads, for a caller that needs the kind of listener that `source` refers to.
// RENAME follow_host_port
pub(super) fn through<'m>(
    model: &'m Model,
    to: &Node,
    port: u16,
    source: AddressSource,
) -> HostPortTarget<'m> {
    if source != AddressSource::Broker {
        return model.through_to_controller(to, port);
    }
    let mut wanted = to.broker_listeners().unwrap_or_default();
    wanted.retain(|listener| to.is_between_brokers(listener.name));
    model.through_to_listeners(to, port, &wanted)
}

/// Whether the node advertises `host` with a port that it publishes.
fn is_machine_for_clients(model: &Model, node: &Node, host: &str) -> bool {
    advertised_ports(node, host).into_iter().any(|port| model.is_machine_port(node, port))
}

/// Whether Docker may assign this address to a container.
fn may_be_container_address(ip: Ipv4Addr, deployment: &Deployment) -> bool {
    let mut subnets = deployment.networks.iter().flat_map(|network| &network.subnets);
    address::is_given_by_docker(ip)
        || subnets.any(|subnet| address::is_in_subnet(ip, subnet.as_str()) != Some(false))
}

/// Follows `port` at `host` into the container. `inside` continues from there, given the port mapping and the container port.
// RENAME enter_container
pub(super) fn enter<'m>(
    model: &'m Model,
    to: &Node,
    host: Option<&str>,
    port: u16,
    through: HostPortTarget<'m>,
    inside: impl FnOnce(&'m PortMapping, u16) -> LinkOutcome<'m>,
) -> LinkOutcome<'m> {
    let barrier = match through {
        HostPortTarget::To(first, _) => {
            let entry = tcp_ports(model, to).find(|entry| entry.publishes(port) && is_open_at(entry, host));
            if let Some(entry) = entry {
                return entry
                    .target_of(port)
                    .map_or(LinkOutcome::Unknown(UnknownRoute::Ports), |target| inside(entry, target));
            }
            if model.process_of(to).is_some_and(|process| process.instance.ports_incomplete) {
                return LinkOutcome::Unknown(UnknownRoute::Ports);
            }
            LinkBarrier::PublishedElsewhere(first)
        }
        HostPortTarget::No => LinkBarrier::Unpublished,
        HostPortTarget::Direct | HostPortTarget::Unknown => return LinkOutcome::Unknown(UnknownRoute::Ports),
    };

    if model.is_forwarded(to, port) {
        return LinkOutcome::Unknown(UnknownRoute::Forwarded);
    }
    LinkOutcome::Blocked(barrier)
}

/// Whether the mapping may accept connections to `host`, which is `None` if it is unknown.
fn is_open_at(entry: &PortMapping, host: Option<&str>) -> bool {
    match (entry.host_ip.as_deref(), host) {
        // Docker Desktop reaches the machine's loopback under this name.
        (None, _) | (_, Some(OWN_MACHINE)) => true,
        (Some(bound), _) if is_local(entry) => host == Some(bound),
        (Some(bound), Some(host)) => address::is_wildcard(bound) || !exclude_each_other(bound, host),
        (Some(_), None) => true,
    }
}

impl Model {
    /// Whether a proxy in the node's project, or a tunnel on its machine, may forward `port`.
    pub fn is_forwarded(&self, node: &Node, port: u16) -> bool {
        let Some((at, deployment)) = node.process.zip(self.deployment_of(node.process)) else { return false };
        if self.is_in_doubt(node, DoubtAspect::Ports, port.to_string().as_str()) {
            return true;
        }
        self.may_publish(at.deployment, port)
            && deployment.processes.iter().any(|process| {
                process.instance.ports.iter().any(|entry| entry.publishes(port))
                    && process.image.as_ref().is_some_and(|image| may_be_proxy(image.as_str()))
            })
    }
}

fn tcp_ports<'m>(model: &'m Model, node: &Node) -> impl Iterator<Item = &'m PortMapping> + use<'m> {
    let ports = model.process_of(node).into_iter().flat_map(|process| &process.instance.ports);
    ports.filter(|entry| entry.protocol == "tcp")
}

/// Whether `host` refers to the machine on which the container of `node` runs.
pub(super) fn is_own_machine(model: &Model, node: &Node, host: &str) -> bool {
    address::is_docker_host(host) || extra_host(model, node, host) == Some("host-gateway")
}

/// The address that `extra_hosts` has for a name.
pub(super) fn extra_host<'m>(model: &'m Model, node: &Node, host: &str) -> Option<&'m str> {
    let all = &model.process_of(node)?.instance.extra_hosts;
    let (_, address) = all.iter().find(|(name, _)| name.as_str().eq_ignore_ascii_case(host))?;
    Some(address.as_str().trim())
}

/// Whether two nodes from different Compose files are in one project, and so share its networks.
///
/// Files in one folder form one project, unless they publish the same host port and so cannot run on one machine.
pub(super) fn are_one_project(model: &Model, from: &Node, to: &Node) -> bool {
    let (Some(own), Some(other)) = (model.deployment_of(from.process), model.deployment_of(to.process))
    else {
        return false;
    };
    let resolves_target = model
        .process_of(to)
        .is_some_and(|process| model.resolve(from, process.name.as_str()) == ResolvedHost::Node(to));
    let is_taken = |entry: &PortMapping| {
        entry.published.is_some_and(|range| range.start != 0 && model.is_machine_port(to, range.start))
    };
    own.folder == other.folder && resolves_target && !tcp_ports(model, from).any(is_taken)
}
