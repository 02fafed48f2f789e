//! KL246: a listener bound to an address that its container or machine does not have.

use std::net::Ipv4Addr;

use crate::base::faults::foreign_address::finding;
use crate::base::prelude::*;
use kraftlint_reading::compose::ComposeNetwork;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    if node.stack != NetworkStack::Container {
        return;
    }

    let Some(at) = node.process else { return };
    let (Some(deployment), Some(process)) = (cx.model.deployment_of(at), cx.model.process(at)) else {
        return;
    };
    if !cx.model.has_own_container(at) {
        return;
    }

    let listeners = node.listeners().map(|(_, all)| all).unwrap_or_default();
    for listener in listeners.iter() {
        let Some(host) =
            listener.host().filter(|h| !address::is_wildcard(h) && !address::stays_on_machine(h))
        else {
            continue;
        };
        let extra =
            process.instance.extra_hosts.iter().find(|(name, _)| name.as_str().eq_ignore_ascii_case(host));
        let found = match (host.parse::<Ipv4Addr>(), extra) {
            (Ok(address), _) => lacks(deployment, process, address)
                .then(|| finding(node, &listener, "the container does not have this address")),
            (_, Some((_, to))) => {
                let address = to.known_str().and_then(|to| to.parse::<Ipv4Addr>().ok());
                let is_lost = to.as_str() == "host-gateway"
                    || address.is_some_and(|a| !a.is_loopback() && lacks(deployment, process, a));
                is_lost.then(|| {
                    finding(node, &listener, "the container does not have the address of this name")
                        .related_text(to, "the name resolves to this address")
                })
            }
            _ if is_virtual_address(cx.model, node, process, host) => {
                let label = "in Swarm, this is the address of the service, not of the container";
                Some(finding(node, &listener, label).severity(Severity::Warning))
            }
            _ if is_own_name(process, host) => None,
            _ => match cx.model.resolve(node, host) {
                ResolvedHost::Node(other) => {
                    let finding = finding(node, &listener, "this is the name of another container");
                    Some(finding.related(other.anchor, "this one"))
                }
                // Its DNS only has its own names for it, so any other name leads elsewhere or nowhere.
                ResolvedHost::Outside(name) if !address::is_ip(&name) && is_private(deployment, process) => {
                    let label = "not a name of this container";
                    // A name with a dot may be one of those that public DNS resolves to loopback.
                    let severity =
                        if cx.model.cannot_resolve(at, host) { Severity::Error } else { Severity::Warning };
                    Some(finding(node, &listener, label).severity(severity))
                }
                _ => None,
            },
        };
        out.extend(found);
    }
}

/// A file that was copied from another machine, and still has that one's address in `listeners`.
pub(crate) fn on_machines(cx: &OneCluster<'_>, out: &mut Sink) {
    let on_hosts = || cx.members().filter(|node| node.process.is_none());
    let is_machine = |host: &&str| !address::is_wildcard(host) && !address::stays_on_machine(host);
    // The voter list says where each controller is.
    let mut owners: HashMap<&str, &Node> = HashMap::default();
    let mut homes = Vec::new();
    for node in on_hosts() {
        let own =
            node.voters().and_then(|(_, voters)| voters.iter().find(|v| v.id.is_some() && v.id == node.id()));
        let Some(host) = own.and_then(|voter| voter.host()).filter(is_machine) else { continue };
        owners.insert(host, node);
        homes.push((node, host));
    }
    for (node, home) in homes {
        let listeners = node.broker_listeners().unwrap_or_default();
        // If it advertises that host too, the voter list may be what is wrong.
        let advertised = node.advertised().map(|(_, all)| all).unwrap_or_default();
        let mut suspects =
            listeners.iter().filter(|l| advertised.iter().any(|a| a.name == l.name && a.host() != l.host()));
        let found = suspects.find_map(|l| Some((l, *owners.get(l.host().filter(|host| *host != home)?)?)));
        // With another port than there, both names may be those of one machine.
        let has_port = |l: &Listener<'_>, other: &Node| {
            other.listeners().is_some_and(|(_, all)| all.iter().any(|o| o.port() == l.port()))
        };
        let Some((listener, other)) = found.filter(|(listener, other)| has_port(listener, other)) else {
            continue;
        };
        let (name, host) = (listener.name, listener.host.as_str());
        let message = format!(
            "{} cannot open {name} on {host}, which is the machine of {}",
            node.title(),
            other.title()
        );
        let finding = Finding::at(Code::KL246, listener.entry, message)
            .label(format!("according to its voter list, this node is on {home}"))
            .related(other.anchor, "the node on that machine")
            .help("Kafka fails with `Cannot assign requested address`.")
            .advise(format!("Leave out the host: {name}://:{}.", listener.port_text))
            .replacing(listener.entry, format!("{name}://:{}", listener.port_text))
            .node(node)
            .key("listeners");
        out.push(finding);
    }
}

/// Whether `host` leads to Swarm's load balancer for the service. A container always knows its own host name.
fn is_virtual_address(model: &Model, node: &Node, process: &Process, host: &str) -> bool {
    let is_other_name = |own: &Text| own.known_str().is_some_and(|own| own.split('.').next() != Some(host));
    process.name.as_str() == host
        && model.has_virtual_address(node)
        && process.instance.hostname().is_none_or(is_other_name)
}

/// Is `host` a name of the container, maybe with its domain or network after it?
fn is_own_name(process: &Process, host: &str) -> bool {
    let first = host.split('.').next().unwrap_or(host);
    process
        .host_names()
        .any(|name| name.has_hole() || name.eq_ignore_ascii_case(host) || name.eq_ignore_ascii_case(first))
}

/// Are all networks of the service those that Compose creates for this project, where it has no other names?
fn is_private(deployment: &Deployment, process: &Process) -> bool {
    let declared = |name: &str| deployment.networks.iter().find(|n| n.name.as_str() == name);
    process
        .instance
        .networks
        .iter()
        .all(|key| declared(key).is_none_or(|n| !n.is_shared && n.maps_ports == Some(true)))
        && !process.instance.is_on_flat_network()
        && !process.mounts.iter().any(|m| m.target.as_str() == "/etc/hosts")
}

/// Is it certain that the container does not have this address?
fn lacks(deployment: &Deployment, process: &Process, address: Ipv4Addr) -> bool {
    !process.instance.is_on_flat_network()
        && process.instance.networks.iter().all(|key| {
            if let Some(own) = process.instance.address_on(key) {
                return own
                    .known_str()
                    .and_then(|own| own.trim().parse().ok())
                    .is_some_and(|own: Ipv4Addr| own != address);
            }
            let declared = deployment.networks.iter().find(|n| n.name.as_str() == key);
            declared.map_or_else(|| !is_dynamic(address), |network| is_outside(network, address))
        })
}

/// Is the address certainly not on this network?
fn is_outside(network: &ComposeNetwork, address: Ipv4Addr) -> bool {
    // Another project may have created it with any subnet. A driver such as macvlan gives addresses of the host's own network.
    if network.maps_ports.is_none() || network.is_overlay || network.maps_ports == Some(false) {
        return false;
    }
    match network.subnets.as_slice() {
        [] => !is_dynamic(address),
        subnets => subnets
            .iter()
            .all(|s| s.known_str().and_then(|s| address::is_in_subnet(address, s)) == Some(false)),
    }
}

/// Docker's own choice for networks without a subnet (moby `daemon/libnetwork/ipamutils`). It uses 192.168.0.0/16 too, but only for the 16th
/// network.
fn is_dynamic(address: Ipv4Addr) -> bool {
    let [a, b, ..] = address.octets();
    a == 172 && (16..32).contains(&b)
}
