//! Follows a connection into a container: which addresses belong to its machine, and where the published ports lead.

use std::net::Ipv4Addr;

use super::host_comparison::{are_distinct_interfaces, first_label};
use super::members::{LinkMembers, advertised_ports};
use super::{AddressSource, LinkBarrier, LinkOutcome, UnknownRoute};
use crate::{
    Deployment, DoubtAspect, EndpointKind, HostPortTarget, Model, Node, ResolvedHost, is_loopback_only,
};
use kraftlint_knowledge::kafka::address;
use kraftlint_knowledge::neighbour::proxy::may_be_proxy;
use kraftlint_reading::container::PortMapping;

/// The name by which a container addresses its machine.
pub(super) const DOCKER_HOST_NAME: &str = "host.docker.internal";

/// Where a host that is not a container name leads, for a caller on the same network as the target.
pub(super) enum PublishedTarget {
    /// To the machine of the target, so the port must be published.
    Machine,
    /// Files that were not read may give the container this name.
    Container,
    /// The name does not resolve.
    Nowhere,
    /// The files do not show where the host leads.
    Unknown,
}

/// Decides where `host` leads when it is used to reach the container of `to`. `host_port` is where the port leads on its machine.
pub(super) fn published_target(
    members: &LinkMembers<'_>,
    to: &Node,
    host: &str,
    host_port: HostPortTarget<'_>,
) -> PublishedTarget {
    let model = members.model;
    let (Some(at), Some(process), Some(deployment)) =
        (to.process, model.process_of(to), model.deployment_of(to.process))
    else {
        return PublishedTarget::Unknown;
    };
    if !matches!(host_port, HostPortTarget::Unpublished) {
        return PublishedTarget::Machine;
    }

    // The port is not published, so the connection only works if `host` is an address or a name of the container itself.
    if let Ok(ip) = host.parse() {
        let has_fixed_address = process.instance.names(EndpointKind::Address).next().is_some();
        let is_container_address = may_be_container_address(ip, deployment)
            || (has_fixed_address && !advertises_with_published_port(model, to, host));
        return if is_container_address && members.is_one_deployment {
            PublishedTarget::Unknown
        } else {
            PublishedTarget::Machine
        };
    }

    let is_on_shared_network = model.on_shared_network(to);
    // A name such as `kafka.example.com` may be an alias of the service `kafka`.
    if process.has_host_name(first_label(host)) {
        return if is_on_shared_network { PublishedTarget::Container } else { PublishedTarget::Unknown };
    }
    if !address::is_single_label_host(host) {
        return PublishedTarget::Machine;
    }

    let has_all_names = members.cluster.is_complete
        && members.is_one_deployment
        && !(is_on_shared_network && deployment.is_fragment);
    if has_all_names && model.is_undefined_host(at.deployment, host) {
        return PublishedTarget::Nowhere;
    }
    if advertises_with_published_port(model, to, host) {
        return PublishedTarget::Machine;
    }
    if is_on_shared_network { PublishedTarget::Container } else { PublishedTarget::Unknown }
}

/// Where `port` on the machine of `to` leads, for a caller that needs the kind of listener that `source` refers to.
pub(super) fn follow_host_port<'m>(
    model: &'m Model,
    to: &Node,
    port: u16,
    source: AddressSource,
) -> HostPortTarget<'m> {
    if source != AddressSource::Broker {
        return model.host_port_target_for_controller(to, port);
    }
    let mut wanted = to.broker_listeners().unwrap_or_default();
    wanted.retain(|listener| to.is_inter_broker_listener(listener.name));
    model.host_port_target_for_listeners(to, port, &wanted)
}

/// Whether the node advertises `host` with a port that it publishes.
fn advertises_with_published_port(model: &Model, node: &Node, host: &str) -> bool {
    advertised_ports(node, host).into_iter().any(|port| model.is_reachable_on_host_port(node, port))
}

/// Whether Docker may assign this address to a container.
fn may_be_container_address(ip: Ipv4Addr, deployment: &Deployment) -> bool {
    let mut subnets = deployment.networks.iter().flat_map(|network| &network.subnets);
    address::is_given_by_docker(ip)
        || subnets.any(|subnet| address::is_in_subnet(ip, subnet.as_str()) != Some(false))
}

/// Follows `port` at `host` into the container. `follow_inside` continues from there, given the port mapping and the container port.
pub(super) fn enter_container<'m>(
    model: &'m Model,
    to: &Node,
    host: Option<&str>,
    port: u16,
    host_port: HostPortTarget<'m>,
    follow_inside: impl FnOnce(&'m PortMapping, u16) -> LinkOutcome<'m>,
) -> LinkOutcome<'m> {
    let barrier = match host_port {
        HostPortTarget::Mapped(first, _) => {
            let mapping =
                tcp_ports(model, to).find(|mapping| mapping.publishes(port) && is_open_at(mapping, host));
            if let Some(mapping) = mapping {
                return mapping
                    .container_port_for(port)
                    .map_or(LinkOutcome::Unknown(UnknownRoute::Ports), |target| {
                        follow_inside(mapping, target)
                    });
            }
            if model.process_of(to).is_some_and(|process| process.instance.may_have_more_ports) {
                return LinkOutcome::Unknown(UnknownRoute::Ports);
            }
            LinkBarrier::PublishedElsewhere(first)
        }
        HostPortTarget::Unpublished => LinkBarrier::Unpublished,
        HostPortTarget::Direct | HostPortTarget::Unknown => return LinkOutcome::Unknown(UnknownRoute::Ports),
    };

    if model.is_forwarded(to, port) {
        return LinkOutcome::Unknown(UnknownRoute::Forwarded);
    }
    LinkOutcome::Blocked(barrier)
}

/// Whether the mapping may accept connections to `host`, which is `None` if it is unknown.
fn is_open_at(mapping: &PortMapping, host: Option<&str>) -> bool {
    match (mapping.host_ip.as_deref(), host) {
        // Docker Desktop reaches the machine's loopback under this name.
        (None, _) | (_, Some(DOCKER_HOST_NAME)) => true,
        (Some(bound), _) if is_loopback_only(mapping) => host == Some(bound),
        (Some(bound), Some(host)) => address::is_wildcard(bound) || !are_distinct_interfaces(bound, host),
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
                process.instance.ports.iter().any(|mapping| mapping.publishes(port))
                    && process.image.as_ref().is_some_and(|image| may_be_proxy(image.as_str()))
            })
    }
}

fn tcp_ports<'m>(model: &'m Model, node: &Node) -> impl Iterator<Item = &'m PortMapping> + use<'m> {
    let ports = model.process_of(node).into_iter().flat_map(|process| &process.instance.ports);
    ports.filter(|mapping| mapping.protocol == "tcp")
}

/// Whether `host` refers to the machine on which the container of `node` runs.
pub(super) fn is_own_machine(model: &Model, node: &Node, host: &str) -> bool {
    address::is_docker_host(host) || extra_host(model, node, host) == Some("host-gateway")
}

/// Whether `host` is the `hostname` of `to`, whose networks do not extend to the machine of `from`, even if they have the same names.
///
/// Two projects that publish the same host port are on two machines, and each machine has its own bridge networks.
pub(super) fn is_hostname_on_other_machine(model: &Model, from: &Node, to: &Node, host: &str) -> bool {
    let Some((process, project)) = model.process_of(to).zip(model.deployment_of(to.process)) else {
        return false;
    };
    from.project() != to.project()
        && process.name.as_str() != host
        && process.instance.hostname().is_some_and(|name| name.as_str().eq_ignore_ascii_case(host))
        && project.networks.iter().all(|network| network.maps_ports == Some(true) && !network.is_overlay)
        && publish_same_port(model, from, to)
        && tcp_ports(model, from).any(is_fixed_for_all_addresses)
}

/// Whether a second copy of `mapping` would clash on the same machine: it has neither an address nor a variable.
fn is_fixed_for_all_addresses(mapping: &PortMapping) -> bool {
    let is_written_in_one_piece = mapping.text.slice().spans().len() == 1;
    mapping.host_ip.as_deref().is_none_or(address::is_wildcard)
        && !mapping.host_ip_unknown
        && is_written_in_one_piece
}

/// The address that `extra_hosts` has for a name.
pub(super) fn extra_host<'m>(model: &'m Model, node: &Node, host: &str) -> Option<&'m str> {
    let extra_hosts = &model.process_of(node)?.instance.extra_hosts;
    let (_, address) = extra_hosts.iter().find(|(name, _)| name.as_str().eq_ignore_ascii_case(host))?;
    Some(address.as_str().trim())
}

/// Whether two nodes from different Compose files are in one project, and so share its networks.
///
/// Files in one folder form one project, unless they publish the same host port and so cannot run on one machine.
pub(super) fn are_one_project(model: &Model, from: &Node, to: &Node) -> bool {
    let (Some(from_project), Some(to_project)) =
        (model.deployment_of(from.process), model.deployment_of(to.process))
    else {
        return false;
    };
    let resolves_target = model
        .process_of(to)
        .is_some_and(|process| model.resolve(from, process.name.as_str()) == ResolvedHost::Node(to));
    from_project.folder == to_project.folder && resolves_target && !publish_same_port(model, from, to)
}

fn publish_same_port(model: &Model, from: &Node, to: &Node) -> bool {
    let mut ranges = tcp_ports(model, from).filter_map(|mapping| mapping.published);
    ranges.any(|range| range.start != 0 && model.is_reachable_on_host_port(to, range.start))
}
