//! KL226, KL246 in Kubernetes: a Service with an address of its own forwards only the ports that it lists, and no pod has that address.

use std::ops::RangeInclusive;

use crate::base::faults::foreign_address;
use crate::base::prelude::*;
use kraftlint_model::{KubernetesService, ServicePort};

/// Those that Kubernetes allows by default.
const NODE_PORTS: RangeInclusive<u16> = 30_000..=32_767;

/// A port that leads to the pod of a node, and its Service.
type Way<'m> = (&'m KubernetesService, &'m ServicePort);

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let ways = cx.model.pods().flat_map(|(node, pod)| pod.service_ports().map(move |way| (node, way)));
    for (node, (service, way)) in ways {
        let Some((_, listeners)) = node.listeners() else { continue };
        let Some(target) = way.target_number() else { continue };
        if listeners.iter().any(|listener| listener.port().is_none_or(|port| port == target)) {
            continue;
        }
        let name = service.name.as_str();
        let advertised = node.advertised_listeners().into_iter().find(|advertised| {
            let host = advertised.listener.host().unwrap_or_default();
            address::is_name_of_service(host, name) && advertised.listener.port() == Some(way.port)
        });
        let Some(advertised) = advertised else {
            out.extend(beside_listener(cx, node, (service, way)));
            continue;
        };
        let message = format!(
            "{} advertises {}, but the Service forwards port {} to targetPort {target}, where nothing \
             listens",
            node.title(),
            advertised.listener.entry,
            way.port
        );
        let finding = Finding::at(Code::KL226, way.target.slice(), message)
            .label("the broker has no listener on this port")
            .related_value(advertised.listener.entry, "the advertised address")
            .help(
                "Set targetPort to the listener's port. Until then, clients cannot connect to this address.",
            )
            .key("advertised.listeners");
        out.push(cx.about(node, finding));
    }
}

/// A Service has the port of a listener, and sends it to a port that no listener has.
fn beside_listener(cx: &WholeRun<'_>, node: &Node, (service, way): Way<'_>) -> Option<Finding> {
    let is_alone = node.has_unchanged_settings() && cx.model.alone_in_stack(node) && way.node_port.is_none();
    let listener = node.broker_listeners()?.into_iter().find(|l| is_alone && l.port() == Some(way.port))?;
    let (name, port) = (service.name.as_str(), way.port);
    let message = format!(
        "the Service {name} forwards port {port} to targetPort {}, where {} does not listen",
        way.target,
        node.title()
    );
    let finding = Finding::at(Code::KL226, way.target.slice(), message)
        .label("the broker has no listener on this port")
        .related_value(listener.entry, "the listener")
        .help(format!("Set targetPort to {port}. Until then, clients cannot connect through this Service."))
        .key("listeners");
    Some(cx.about(node, finding))
}

/// A pod that uses the name of its Service for itself.
pub(crate) fn of_node(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    // With a host name or aliases, the pod may find itself under the name of its Service.
    let has_aliases = cx.process_of(node).is_some_and(|process| !process.instance.extra_hosts.is_empty());
    let Some(pod) = cx.model.pod(node).filter(|pod| pod.hostname.is_none() && !has_aliases) else { return };
    let ways: Vec<Way<'_>> = pod.service_ports().collect();
    // The pods of a StatefulSet may have Services with their own names.
    let is_pod = |name: &str| {
        pod.stateful_set.is_some() && name.rsplit('-').next().is_some_and(|end| end.parse::<u8>().is_ok())
    };
    let ways_to = |host: &str| -> Vec<Way<'_>> {
        let is_it = |name: &str| address::is_name_of_service(host, name) && !is_pod(name);
        ways.iter().copied().filter(|(service, _)| is_it(service.name.as_str())).collect()
    };
    let mut outer = ways.iter().filter(|(_, way)| way.node_port.is_some());
    // All ports of such a Service are open, also those that are meant for pods.
    let is_only = outer.clone().count() == 1;
    out.extend(outer.find_map(|way| from_outside(cx, *way, is_only)));
    out.extend(ways.iter().find_map(|way| to_inner_listener(node, &ways, *way)));
    for listener in node.listeners().iter().flat_map(|(_, all)| all.iter()) {
        if let Some((service, _)) = ways_to(listener.host.as_str()).first() {
            let finding = foreign_address::finding(node, &listener, "the name of a Service, not of the pod");
            out.push(
                finding.severity(Severity::Warning).related_text(&service.name, "has its own IP address"),
            );
        }
    }
    for advertised in node.advertised_listeners() {
        out.extend(not_in_service(cx, &advertised, &ways_to(advertised.listener.host.as_str())));
    }
}

/// The listener advertises the name of a Service, with a port that the Service does not have. `ways` are the ports that it has.
fn not_in_service(
    cx: &OneNode<'_>,
    advertised: &AdvertisedListener<'_>,
    ways: &[Way<'_>],
) -> Option<Finding> {
    let node = cx.node;
    let port = advertised.listener.port()?;
    // A port that differs from the listener's already has a finding.
    if advertised.opened_listener.port() != Some(port) {
        return None;
    }
    let (service, _) = ways.first()?;
    if ways.iter().any(|(_, way)| way.port == port) {
        return None;
    }

    let name = &service.name;
    // `kafka.local` is a name outside of Kubernetes.
    let namespace = cx.model.deployment_of(node.process)?.namespace.as_deref().unwrap_or("default");
    let is_inner =
        advertised.listener.host.as_str().split('.').nth(1).is_none_or(|second| second == namespace);
    // A patch, a template or another variant of the Service may have the port.
    let may_have_it = |other: &KubernetesService| {
        !other.is_unpatched || !other.has_all_ports || other.ports.iter().any(|own| own.port == port)
    };
    if !is_inner
        || cx.model.has_machine_port(port)
        || cx.model.services_named(name.as_str()).iter().any(|other| may_have_it(other))
    {
        return None;
    }

    let message = format!(
        "{} advertises {}, but the Service {name} has no port {port}",
        node.title(),
        advertised.listener.entry
    );
    let finding = Finding::at(Code::KL226, advertised.listener.entry, message)
        .label("not reachable on this port")
        .related_text(name, "only forwards the ports that it lists")
        .help(format!(
            "Add port {port} to the Service. Until then, connections to the advertised address fail."
        ));
    Some(finding.key(advertised.setting.key()))
}

/// A load balancer has the advertised port of the listener for the outside, and leads to the listener for pods.
fn to_inner_listener(node: &Node, ways: &[Way<'_>], (service, way): Way<'_>) -> Option<Finding> {
    if !service.is_public || way.node_port.is_some() {
        return None;
    }

    let target = way.target_number()?;
    let is_inner = |a: &&AdvertisedListener<'_>| {
        let host = a.listener.host.as_str();
        is_for_pods(host) || ways.iter().any(|(service, _)| host == service.name.as_str())
    };
    let advertised = node.advertised_listeners();
    let reached = advertised.iter().filter(is_inner).find(|a| a.opened_listener.port() == Some(target))?;
    let meant = advertised.iter().find(|a| !is_inner(a) && a.listener.port() == Some(way.port))?;
    let right = meant.opened_listener.port()?;

    // A name for the port may be that of the right one.
    let may_lead_there = |(service, other): &Way<'_>| {
        service.is_public && other.target_number().is_none_or(|own| own == right)
    };
    if meant.listener.host().is_none_or(|host| !host.contains('.') || address::is_loopback(host))
        || ways.iter().any(may_lead_there)
    {
        return None;
    }

    let message = format!(
        "the Service {} forwards port {} to targetPort {target}, but the listener {} is on port {right}",
        service.name, way.port, meant.opened_listener.name
    );
    let finding = Finding::at(Code::KL226, way.target.slice(), message)
        .label(format!("the port of the listener {}", reached.opened_listener.name))
        .related_value(meant.listener.entry, "meant for external clients")
        .related_value(reached.listener.entry, "advertised to them instead");
    let is_for_both = reached.listener.host.as_str().split('.').next() == Some(service.name.as_str());
    let advice = match is_for_both {
        true => format!(
            "Pods need this port, so add port {right} to the Service, and advertise that port for {}.",
            meant.opened_listener.name
        ),
        false => format!("Set targetPort to {right}."),
    };
    let help = format!(
        "{advice} Clients outside Kubernetes currently reach a listener that advertises a name only \
             pods can resolve."
    );
    Some(finding.help(help).key(meant.setting.key()))
}

fn is_for_pods(host: &str) -> bool {
    host.ends_with(".svc") || host.ends_with(".cluster.local")
}

/// A `nodePort` that leads to no listener, or to one that sends clients to an address inside of Kubernetes.
fn from_outside(cx: &OneNode<'_>, (own, way): Way<'_>, is_only: bool) -> Option<Finding> {
    let (node, service) = (cx.node, own.name.as_str());
    let (outer, target) = (way.node_port.as_ref()?, way.target_number()?);
    let port = outer.as_str().parse::<u16>().ok()?;
    let (setting, listeners) =
        node.listeners().filter(|(_, all)| !all.may_have_more && all.iter().all(|l| l.port().is_some()))?;
    let advertised = node.advertised_listeners();
    let meant = advertised.iter().find(|a| a.listener.port() == Some(port)).map(|a| a.opened_listener);
    let reached = listeners.iter().find(|l| l.port() == Some(target));
    let meant = meant.or_else(|| {
        listeners.iter().find(|l| reached.is_none() && target == port && l.port() == Some(way.port))
    });
    if let Some(meant) = meant {
        // Then pods do not get there either, which `check` reports.
        if reached.is_none()
            && advertised.iter().any(|a| {
                address::is_name_of_service(a.listener.host.as_str(), service)
                    && a.listener.port() == Some(way.port)
            })
        {
            return None;
        }
        let right = meant.port().filter(|right| *right != target)?;
        let message = format!(
            "the Service {service} forwards nodePort {port} to the pod's port {target}, but the listener {} is \
             on port {right}",
            meant.name
        );
        let finding = Finding::at(Code::KL226, way.target.slice(), message)
            .label("not the port of this listener")
            .related_value(meant.entry, "the listener")
            .help(format!(
                "Set targetPort to {right}. Until then, clients outside Kubernetes cannot reach that \
                 listener."
            ))
            .key(setting.key());
        return Some(finding);
    }
    let told = advertised.iter().find(|a| a.opened_listener.port() == Some(target))?;
    let host = told.listener.host.as_str();
    // By a Service in another folder, by kind, or by a patch.
    let is_opened = |port: u16| cx.model.has_machine_port(port) || !own.is_unpatched;
    if let Some(other) = told.listener.port().filter(|other| {
        is_only && NODE_PORTS.contains(other) && !address::is_loopback(host) && !is_opened(*other)
    }) {
        let message = format!(
            "{} advertises port {other}, but the Service {service} has nodePort {port}",
            node.title()
        );
        let finding =
            Finding::at(Code::KL226, told.listener.port_text, message).label("no Service has this nodePort");
        let help = format!(
            "Advertise port {port}, or set nodePort to {other}. Clients can bootstrap, but then fail to \
             connect to the advertised port."
        );
        return Some(
            finding.related_text(outer, "forwards to this listener").help(help).key(told.setting.key()),
        );
    }
    let is_inner = is_for_pods(host) || host == service;
    let message = format!(
        "clients outside Kubernetes connect to port {port}, but {} advertises a name that only pods can \
         resolve",
        node.title()
    );
    let help = format!(
        "Add a listener that advertises the address of a Kubernetes node with port {port}, and point \
         targetPort to it. Otherwise external clients can bootstrap, but cannot produce or consume."
    );
    let finding = Finding::at(Code::KL227, told.listener.entry, message)
        .label("does not resolve outside Kubernetes")
        .related_text(outer, "forwards to this listener");
    (is_inner && is_only).then(|| finding.help(help).key(told.setting.key()))
}
