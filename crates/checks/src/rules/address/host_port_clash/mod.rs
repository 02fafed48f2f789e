//! KL242: a host port that is used twice, so that the second container or node fails to start.
//!
//! A port is used by a service that publishes it, or by a node that listens directly on the host. This file collects
//! these uses, each a [`Claim`], for one host at a time.

mod bind_address;
mod claim;
mod finding;

use std::collections::BTreeMap;

use crate::base::prelude::*;
use bind_address::BindAddress;
use claim::{Claim, ClaimKind, Owner};
use kraftlint_model::{EndpointKind, Networking};

/// Reports the host ports that several services of one deployment, such as a Compose project, use.
pub(crate) fn check(cx: &OneDeployment<'_>, out: &mut Sink) {
    let mut ports = HostPorts::default();
    for (container, process) in cx.processes() {
        if may_never_run(process) {
            continue;
        }
        let node = cx.model.node_of(container);
        let is_kafka_related =
            node.is_some() || (cx.model.neighbour_of(container).is_some() && !cx.deployment.is_fragment);
        let owner = Owner { node, process: Some(process), name: process.name.as_str(), is_kafka_related };
        match (process.networking(), node) {
            (Networking::Own | Networking::Flat | Networking::Bridge(_), _) => {
                ports.add_published_ports(cx.model, container, process, owner);
            }
            // The services of a Swarm stack may run on different machines, so `check_machines` compares them.
            (Networking::Host(_), Some(node))
                if !matches!(node.stack, NetworkStack::UnknownHost | NetworkStack::Host(_)) =>
            {
                ports.add_listeners(node, owner);
            }
            _ => {}
        }
    }
    ports.report(cx, None, out);
}

/// Reports the ports that several nodes of one cluster open on the same machine.
pub(crate) fn check_machines(cx: &OneCluster<'_>, out: &mut Sink) {
    let mut ports_by_machine: BTreeMap<&str, HostPorts<'_>> = BTreeMap::new();
    for node in cx.members() {
        let Some(machine) = node.machine() else { continue };
        let owner = Owner { node: Some(node), process: None, name: &node.name, is_kafka_related: true };
        ports_by_machine.entry(machine).or_default().add_listeners(node, owner);
    }
    for ports in ports_by_machine.into_values() {
        ports.report(cx, Some(cx.cluster_ref), out);
    }
}

/// Returns `true` for a service that is only a template for others, or whose number of replicas is 0 or unknown.
fn may_never_run(process: &Process) -> bool {
    let workload = process.workload();
    let may_be_zero = |replicas: &Text| replicas.known_str().is_none_or(|count| count.trim() == "0");
    workload.is_template || workload.count.as_ref().is_some_and(may_be_zero)
}

/// Returns `true` for `mode: host`, with which Swarm only publishes the port on the machine that runs the container.
fn is_in_host_mode(mapping: &PortMapping) -> bool {
    let mode = mapping.long_form.as_ref().and_then(|long_form| long_form.mode.as_ref());
    mode.is_some_and(|mode| mode.as_str().eq_ignore_ascii_case("host"))
}

/// Returns the host port of `mapping`, or `None` if its host address is unknown or it has no single fixed port.
fn fixed_host_port(mapping: &PortMapping) -> Option<u16> {
    let range = mapping.published?;
    // Docker chooses a free port for `"0:9092"` and `"9000-9100:9092"`. Short ranges that map one to one have already
    // been expanded into single ports.
    (range.start == range.end && range.start != 0 && !mapping.host_ip_unknown).then_some(range.start)
}

/// The claims on the ports of one host.
#[derive(Default)]
struct HostPorts<'m> {
    /// Keyed by port and protocol, such as `(9092, "tcp")`.
    claims: BTreeMap<(u16, &'m str), Vec<Claim<'m>>>,
}

impl<'m> HostPorts<'m> {
    /// Adds the fixed host ports that `process` publishes, except those that probably take no port on this host.
    fn add_published_ports(
        &mut self,
        model: &Model,
        container: ProcessRef,
        process: &'m Process,
        owner: Owner<'m>,
    ) {
        let is_network_unknown = match model.maps_ports(container) {
            Some(true) => false,
            Some(false) => return,
            // A fixed address on an unknown network suggests macvlan, where published ports have no effect.
            None if process.instance.names(EndpointKind::Address).next().is_some() => return,
            None => true,
        };
        for mapping in &process.instance.ports {
            // Swarm may put each service on another machine, where it has the port to itself.
            if is_in_host_mode(mapping) && model.swarm_evidence(container).is_some() {
                continue;
            }
            let Some(port) = fixed_host_port(mapping) else { continue };
            self.claims.entry((port, mapping.protocol.as_str())).or_default().push(Claim {
                owner,
                kind: ClaimKind::Published,
                address: mapping.host_ip.as_deref().map_or(BindAddress::All, BindAddress::new),
                entry: mapping.text.slice(),
                target_port: mapping.target.start,
                is_uncertain: is_network_unknown || is_in_host_mode(mapping),
            });
        }
    }

    /// Adds the listeners of `node` that have a known host and a fixed port.
    fn add_listeners(&mut self, node: &'m Node, owner: Owner<'m>) {
        let Some((_, listeners)) = node.listeners() else { return };
        for listener in listeners.iter() {
            let Some(host) = listener.host.known_str() else { continue };
            let Some(port) = listener.port().filter(|port| *port != 0) else { continue };
            self.claims.entry((port, "tcp")).or_default().push(Claim {
                owner,
                kind: ClaimKind::Listener,
                // Java opens a dual-stack socket for both `0.0.0.0` and `::`.
                address: if address::is_wildcard(host) { BindAddress::All } else { BindAddress::new(host) },
                entry: listener.entry,
                target_port: port,
                is_uncertain: false,
            });
        }
    }

    /// Reports each port with conflicting claims, and each port that all replicas of a node's service publish.
    fn report(&self, cx: &Context<'_>, cluster: Option<ClusterRef>, out: &mut Sink) {
        for (&(port, _), claims) in &self.claims {
            out.extend(finding::for_clashes(cx, port, &claim::find_clashes(claims), cluster));
            out.extend(claims.iter().filter_map(|claim| finding::for_replicas(cx, port, claim)));
        }
    }
}
