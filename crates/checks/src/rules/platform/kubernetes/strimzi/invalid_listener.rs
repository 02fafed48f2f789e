//! KL643: a listener for which Strimzi refuses the whole cluster.
//!
//! Source: strimzi-kafka-operator `ListenersValidator.java`.

use super::broker_entries::{brokers, describe, hosts_of, needs_hosts};
use super::resources::clusters;
use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::variables::relaxed_name;
use kraftlint_model::{StrimziCluster, StrimziListener};

const WITH_HOST: &[&str] = &["route", "ingress", "tlsroute"];

/// Keys below `configuration`, and the only types of listeners that may have them.
const OPTIONS: [(&str, &[&str]); 8] = [
    ("parentRefs", &["tlsroute"]),
    ("host", WITH_HOST),
    ("hostTemplate", WITH_HOST),
    ("nodePort", &["nodeport", "loadbalancer"]),
    ("preferredNodePortAddressType", &["nodeport"]),
    ("loadBalancerIP", &["loadbalancer"]),
    ("class", &["ingress", "loadbalancer"]),
    ("useServiceDnsDomain", &["internal", "cluster-ip"]),
];

/// What is wrong with a listener: the place, the end of a sentence about it, and what to do.
type Fault<'m> = (&'m Text, String, String);

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for cluster in clusters(cx) {
        let listeners = cluster.listeners.as_deref().unwrap_or_default();
        for (i, listener) in listeners.iter().enumerate() {
            let Some(name) = listener.name.as_ref().filter(|name| is_plain(name) && is_plain(&listener.kind))
            else {
                continue;
            };
            let before = listeners.get(..i).unwrap_or_default();
            let found =
                in_name(name, before).or_else(|| in_port(listener, before)).or_else(|| in_type(listener));
            let found = found.map(|fault| (fault, true)).or_else(|| in_hosts(cx, cluster, listener));
            let Some(((place, what, advice), is_certain)) = found else { continue };
            let message = format!("the listener {name} of {} {what}", cluster.name);
            let mut finding = Finding::at(Code::KL643, place.slice(), message)
                .label("refused by Strimzi")
                .help(format!("Strimzi will not create or update the cluster. {advice}"))
                .harm(ClusterHarm::Rejected)
                .key("listeners");
            if cluster.is_patched || !is_certain {
                finding = finding.severity(Severity::Warning);
            }
            out.push(cx.about(cx.model.node(cluster.node), finding));
        }
    }
}

fn is_plain(text: &Text) -> bool {
    text.known_str().is_some_and(|text| !text.contains(['{', '$', '<']))
}

fn in_name<'m>(name: &'m Text, before: &[StrimziListener]) -> Option<Fault<'m>> {
    let text = name.as_str();
    if text.len() > 11 || !text.bytes().all(|b| b.is_ascii_lowercase() || b.is_ascii_digit()) {
        return Some((
            name,
            "has an invalid name".into(),
            "Use at most 11 lower-case letters and digits.".into(),
        ));
    }
    let is_taken = before.iter().filter_map(|other| other.name.as_ref()).any(|other| other.as_str() == text);
    is_taken
        .then(|| (name, "has the name of another listener".into(), "Give each listener its own name.".into()))
}

fn in_port<'m>(listener: &'m StrimziListener, before: &[StrimziListener]) -> Option<Fault<'m>> {
    let port = listener.number;
    if port < 9092 || [9404, 9999].contains(&port) {
        let advice = "Use a port from 9092 on, except 9404 and 9999.";
        return Some((&listener.port, format!("may not use port {port}"), advice.into()));
    }
    let is_taken = before.iter().any(|other| other.number == port);
    is_taken.then(|| {
        (&listener.port, "has the port of another listener".into(), "Give each listener its own port.".into())
    })
}

/// Also says whether the fault is certain. A cluster that runs may have other ids than a new one would get.
fn in_hosts<'m>(
    cx: &Context<'_>,
    cluster: &StrimziCluster,
    listener: &'m StrimziListener,
) -> Option<(Fault<'m>, bool)> {
    if !needs_hosts(listener) {
        return None;
    }

    let hosts = hosts_of(cluster, listener)?;
    if !hosts.has_bootstrap {
        let advice = "Set configuration.bootstrap.host.";
        return Some(((&listener.kind, "has no bootstrap host".into(), advice.into()), true));
    }
    if hosts.has_template {
        return None;
    }

    let served = HashSet::from_iter(hosts.brokers.iter().filter(|one| one.has_host).map(|one| one.id));
    let brokers = brokers(cx, cluster);
    let lacking =
        Vec::from_iter(brokers.iter().filter_map(|node| node.id()).filter(|id| !served.contains(id)));
    let has_too_few = served.len() < brokers.len();

    let what = match lacking.as_slice() {
        [] if has_too_few => format!("has hosts for only {} of its {} brokers", served.len(), brokers.len()),
        [] => return None,
        ids => format!("has no host for {}", describe(ids)),
    };
    let advice = "Under configuration.brokers, add a host for the node id of each broker.";
    Some(((&listener.kind, what, advice.into()), has_too_few))
}

fn in_type(listener: &StrimziListener) -> Option<Fault<'_>> {
    const KINDS: [&str; 7] =
        ["cluster-ip", "ingress", "internal", "loadbalancer", "nodeport", "route", "tlsroute"];
    let kind = listener.kind.as_str();
    // Later releases may have more types.
    let right = KINDS.into_iter().find(|known| relaxed_name(known) == relaxed_name(kind))?;
    if right != kind {
        return Some((&listener.kind, format!("has the unknown type {kind}"), format!("Write {right}.")));
    }

    let needs_tls = match kind {
        "route" | "ingress" => Some(&listener.kind),
        _ => listener.authentication.as_ref().filter(|how| how.as_str() == "tls"),
    };
    if !listener.has_tls
        && let Some(place) = needs_tls
    {
        let what = if place.as_str() == "tls" {
            "uses certificate authentication, but no TLS"
        } else {
            "needs TLS because of its type"
        };
        return Some((place, what.into(), "Set tls: true.".into()));
    }

    // It needs one host for the first connection, and at least one for the brokers.
    let hosts = listener.options.iter().filter(|key| matches!(key.as_str(), "host" | "hostTemplate"));
    if needs_hosts(listener) && hosts.count() < 2 {
        let advice =
            "Set configuration.bootstrap.host, and configuration.hostTemplate or a host for each broker.";
        return Some((
            &listener.kind,
            format!("is {} that lacks a host", if kind == "ingress" { "an ingress" } else { "a TLS route" }),
            advice.into(),
        ));
    }
    if kind == "tlsroute" && listener.options.iter().all(|key| key.as_str() != "parentRefs") {
        let advice = "Name its gateway in configuration.parentRefs.";
        return Some((&listener.kind, "is a TLS route without parentRefs".into(), advice.into()));
    }

    listener.options.iter().find_map(|key| {
        let (name, kinds) =
            OPTIONS.iter().find(|(name, kinds)| *name == key.as_str() && !kinds.contains(&kind))?;
        let instead = if *kinds == WITH_HOST {
            " For the name that brokers advertise, use advertisedHost below `brokers`."
        } else {
            ""
        };
        Some((
            key,
            format!("has the type {kind}, for which {name} is not allowed"),
            format!("Remove it: it is only for {}.{instead}", join_names(kinds)),
        ))
    })
}
