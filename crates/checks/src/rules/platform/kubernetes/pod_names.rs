//! KL119, KL226, KL227, KL801: names for the pods of a node that the DNS of Kubernetes does not have.
//!
//! Source: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/

use crate::base::platform::kubernetes::service_names::{may_exist, names, other_namespace};
use crate::base::prelude::*;
use kraftlint_model::network::client_connections::{AddressTarget, CallerLocation};
use kraftlint_model::{Networking, Pod};

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let pods = || cx.members().filter_map(|node| Some((node, cx.model.pod(node)?)));
    for (node, pod) in pods() {
        let found = voters(cx, node)
            .into_iter()
            .chain(advertised(cx, node))
            .chain(without_service(cx, node, pod))
            .chain(own_name(cx, node, pod))
            .chain(missing_service(cx, node, pod))
            .chain(unknown_name(cx, node));
        out.extend(found.map(|finding| finding.node(node)));
    }
    let own = pods().map(|(node, _)| node).find(|node| node.is_broker());
    // Pods that name no broker correctly may belong to no cluster.
    let broker = |connection: &ClientConnection<'_>| {
        let CallerLocation::Container(at) = connection.location else { return None };
        let deployment = cx.model.deployment_of(at).filter(|deployment| deployment.is_kubernetes())?;
        let found =
            if cx.cluster.nodes.is_empty() { cx.model.broker_pod_near(&deployment.folder) } else { own };
        found.filter(|broker| broker.has_unchanged_settings() && broker.process != Some(at))
    };
    // One good server in a list is enough. Several pods may get theirs from one ConfigMap.
    let mut seen = HashSet::default();
    for list in cx.connections().chunk_by(|a, b| (a.caller, a.key) == (b.caller, b.key)) {
        let found: Option<Vec<Finding>> =
            list.iter().map(|connection| asked(cx, broker(connection)?, connection)).collect();
        out.extend(
            found.and_then(|all| all.into_iter().next()).filter(|finding| seen.insert(finding.primary.span)),
        );
    }
}

fn wrong_namespace(code: Code, who: String, (written, own): (Slice<'_>, &str)) -> Finding {
    let message = format!("{who} in the namespace {written}, but the pods are in {own}");
    Finding::at(code, written, message).label("wrong namespace").help(format!(
        "Replace `{written}.svc` with `{own}.svc`. As written, the name does not resolve \
         (UnknownHostException)."
    ))
}

fn voters(cx: &Context<'_>, node: &Node) -> Option<Finding> {
    if !node.is_controller() {
        return None;
    }

    let (setting, voters) = node.voters()?;
    // A quorum may span namespaces, but the node itself is in its own.
    let all: Option<Vec<_>> =
        voters.iter().map(|voter| other_namespace(cx, node, voter.address.host)).collect();
    let who = format!("{node} looks for its voters");
    Some(wrong_namespace(Code::KL119, who, all?.into_iter().next()?).key(setting.key()))
}

fn advertised(cx: &Context<'_>, node: &Node) -> Option<Finding> {
    let (setting, listeners) = node.advertised()?;
    let found = listeners.iter().find_map(|listener| other_namespace(cx, node, listener.host))?;
    Some(wrong_namespace(Code::KL227, format!("{node} advertises a name"), found).key(setting.key()))
}

/// The name of a pod alone is only known in that pod.
fn without_service(cx: &OneCluster<'_>, node: &Node, pod: &Pod) -> Option<Finding> {
    let set = pod.stateful_set.as_ref()?;
    if !node.is_broker() || cx.model.replicas(node)? <= 1 {
        return None;
    }

    let (setting, listeners) = node.advertised()?;
    let between = listeners.names().find(|name| node.is_inter_broker_listener(name))?;
    let written = cx.sources.text(setting.value.place());
    let mut names =
        pod.name_variables.iter().flat_map(|v| [format!("$({v})"), format!("${{{v}}}"), format!("${v}")]);
    let name = names.find(|name| written.contains(&format!("{between}://{name}:")))?;

    if pod.has_own_services() {
        return None;
    }

    let message = format!("{node} advertises bare pod names, which other pods cannot resolve");
    let finding = Finding::new(Code::KL227, setting.value.place(), message)
        .label("the Service name is missing")
        .related_text(&set.service, "provides the pods' DNS names")
        .help(format!(
            "Advertise {name}.{} instead. Otherwise clients and the other brokers get an \
             UnknownHostException.",
            set.service
        ));
    Some(finding.key(setting.key()))
}

/// Reports an address such as `$(POD_NAME).kafka:9092` if the Service is not the StatefulSet's, or the pod does not open the port.
fn own_name(cx: &OneCluster<'_>, node: &Node, pod: &Pod) -> Option<Finding> {
    let set = pod.stateful_set.as_ref()?;
    if !pod.has_predictable_start(node) {
        return None;
    }

    let (right, own) = (set.service.known_str()?, cx.process_of(node)?.instance.numbered_name());

    node.advertised_listeners().into_iter().find_map(
        |AdvertisedListener { setting, listener, opened_listener: opened }| {
            let (first, rest) = listener.host.split_once(b'.')?;
            if !first.has_hole() && Some(first.as_str()) != own.as_deref() {
                return None;
            }

            let (service, more) =
                rest.split_once(b'.').map_or((rest, ""), |(service, more)| (service, more.as_str()));
            let name = service.known_str()?;
            // Each pod may have a Service of its own, in a namespace of this name.
            if more.split('.').next() == Some("svc") || pod.has_own_services() {
                return None;
            }

            // `….kafka.example.com` is a public name.
            let is_full = more.split('.').nth(1) == Some("svc");
            let space = node.process.and_then(|at| cx.model.namespace(at));
            if !is_full && !more.is_empty() && more != space.unwrap_or("default") {
                return None;
            }

            let finding = if name == right {
                // Another container of the pod may open the port.
                if cx.model.shares_localhost(node.process?) {
                    return None;
                }
                let (port, own) = (listener.port()?, opened.port()?);
                let (_, listeners) = node.listeners()?;
                if listeners.iter().any(|other| other.port().is_none_or(|opened| opened == port)) {
                    return None;
                }

                let message = format!("{node} advertises port {port} on each pod, but listens on port {own}");
                Finding::at(Code::KL226, listener.port_text, message)
            .label("nothing listens on this port")
            .related_value(opened.entry, "the listener")
            .help(format!(
                "Advertise port {own}. A pod's DNS name resolves directly to the pod, so the port mappings \
                 of a Service do not apply."
            ))
            } else {
                let is_service = is_full || names(cx, node).any(|own| own == name);
                if !is_service || cx.model.is_in_doubt(node, DoubtAspect::Names, name) {
                    return None;
                }

                let message = format!(
                    "{node} advertises each pod under the Service {name}, but the pods only have DNS names \
                 under {right}"
                );
                Finding::at(Code::KL227, service, message)
                    .label("provides no DNS names for the pods")
                    .related_text(&set.service, "provides the pods' DNS names")
                    .help(format!(
                        "Use the Service {right} instead. Otherwise clients and the other brokers get an \
                     UnknownHostException."
                    ))
            };
            Some(finding.key(setting.key()))
        },
    )
}

/// The manifests have Services, but not the one whose name a broker advertises.
fn missing_service(cx: &Context<'_>, node: &Node, pod: &Pod) -> Option<Finding> {
    let (setting, listeners) = node.advertised()?;
    if !node.is_broker() || cx.model.kubernetes().all(|resources| resources.services.is_empty()) {
        return None;
    }

    let workload = cx.process_of(node)?.name.as_str();
    let of_set = pod.stateful_set.as_ref().and_then(|set| set.service.known_str());
    let (host, name) = listeners.iter().find_map(|listener| {
        let host = listener.host.as_str();
        let is_inside = |name: &str| {
            host == name || host.contains(".svc") && host.split('.').take(2).any(|part| part == name)
        };
        let name = match of_set {
            Some(service) if is_inside(service) => service,
            _ if host == workload => workload,
            _ => return None,
        };
        if may_exist(cx, node.process?, name) {
            return None;
        }
        Some((listener.host, name))
    })?;

    let message = format!(
        "{node} advertises a name that needs a Service called {name}, but the manifests do not define it"
    );
    let finding = unresolved(cx, host, message)
        .severity(Severity::Warning)
        .help(format!(
            "Add a headless Service (`clusterIP: None`) called {name} that selects these pods. Without it, \
             clients in other pods get an UnknownHostException. If the Service is defined in another file, \
             pass that file to kraftlint too."
        ))
        .key(setting.key());
    Some(finding)
}

/// Marks the address where it is written. One that begins with `$(POD_NAME)` would otherwise be shown at `metadata.name`.
fn unresolved(cx: &Context<'_>, host: Slice<'_>, message: String) -> Finding {
    const LABEL: &str = "does not resolve in Kubernetes";
    let start = host.range(0..1);
    let beside = |used: Span| {
        host.spans().into_iter().filter(move |part| cx.sources.line(*part) == cx.sources.line(used))
    };
    let Some(usage) = start.variable_references().next().filter(|usage| beside(usage.span).next().is_some())
    else {
        return Finding::at(Code::KL227, host, message).label(LABEL);
    };

    let written = beside(usage.span).fold(usage.span, Span::cover);
    let finding = Finding::new(Code::KL227, written, message).label(LABEL);
    // Comments and baselines know the finding by the source of the name.
    let finding = finding.fingerprinted_in(cx.sources.origin(host.span()).file);
    finding.related(start.span(), format!("the value of {}", usage.name))
}

/// A short name that nothing in the manifests has, often one that is left from a compose file.
fn unknown_name(cx: &Context<'_>, node: &Node) -> Option<Finding> {
    let right = names(cx, node).find(|name| cx.model.has_service(name))?;
    let process = cx.process_of(node)?;
    if !node.has_unchanged_settings() || matches!(process.networking(), Networking::Host(_)) {
        return None;
    }

    let (at, workload) = (node.process?, process.name.as_str());
    let is_unknown = |host: &Slice<'_>| {
        host.known_str().is_some_and(|host| {
            host.bytes().all(|b| b.is_ascii_lowercase() || b == b'-')
                && !host.is_empty()
                && !address::is_loopback(host)
                && !host.starts_with(workload)
                && !may_exist(cx, at, host)
                && !cx.model.pod(node).is_some_and(|pod| pod.has_host_name(host))
        })
    };

    let (setting, voters) = node.voters()?;
    let own = voters
        .iter()
        .filter(|voter| voter.id.is_some() && voter.id == node.id())
        .map(|voter| voter.address.host)
        .find(is_unknown);
    let (code, host, key, what) = match own {
        Some(host) => (Code::KL119, host, setting.key(), "looks for its controller at"),
        None => {
            let (setting, listeners) = node.advertised()?;
            let host = listeners
                .iter()
                .filter(|l| node.is_inter_broker_listener(l.name))
                .map(|l| l.host)
                .find(is_unknown)?;
            (Code::KL227, host, setting.key(), "advertises")
        }
    };

    let message = format!("{node} {what} {host}, but no Service in the manifests has this name");
    let finding = Finding::at(code, host, message)
        .label("does not resolve in Kubernetes")
        .severity(Severity::Warning)
        .help(format!(
            "Use {right}, the name of this pod's Service. Connections to the current name fail with \
             UnknownHostException."
        ))
        .key(key);
    Some(finding)
}

/// Reports a pod that connects to a name that none of the brokers' Services has.
fn asked(cx: &Context<'_>, broker: &Node, connection: &ClientConnection<'_>) -> Option<Finding> {
    let (
        CallerLocation::Container(at),
        AddressTarget::Broker(_) | AddressTarget::Unknown | AddressTarget::Nobody,
    ) = (connection.location, connection.target)
    else {
        return None;
    };
    let (caller, host) = (caller_of(connection), address::parse_host_port(connection.address)?.host);
    if let Some(found) = other_namespace(cx, broker, host)
        && connection.answering_broker().is_none()
    {
        return Some(
            wrong_namespace(Code::KL801, format!("{caller} looks for Kafka"), found).key(connection.key),
        );
    }
    if matches!(connection.target, AddressTarget::Nobody) {
        return None;
    }

    let name = host.as_str();
    let mut aliases = cx.model.process(at).into_iter().flat_map(|process| &process.instance.extra_hosts);
    if aliases.any(|(alias, _)| alias.as_str() == name) {
        return None;
    }

    let is_meant =
        name.contains("kafka") || cx.process_of(broker).is_some_and(|own| own.name.as_str() == name);
    let right = names(cx, broker).find(|name| cx.model.has_service(name))?;
    let right = cx
        .model
        .missing_namespace(at, broker, "")
        .map_or(right.to_owned(), |space| format!("{right}.{space}"));

    // Helm calls a Service RELEASE-kafka.
    let may_be_of_chart =
        name.ends_with("-kafka") && broker.process.is_some_and(|own| own.deployment != at.deployment);
    let what = match name.split_once('.') {
        None if is_meant
            && !may_be_of_chart
            && !may_exist(cx, at, name)
            && !may_exist(cx, broker.process?, name) =>
        {
            "Service"
        }
        Some((pod, rest)) if is_missing_pod(cx, broker, pod, rest) => "pod",
        _ => return None,
    };
    if name.has_hole() {
        return None;
    }

    let message = format!("{caller} looks for Kafka at `{name}`, but no {what} has this name");
    let finding = Finding::at(Code::KL801, host, message)
        .label("does not resolve in Kubernetes")
        .related(broker.anchor, "the brokers")
        .help(format!("Use {right} instead. In Kubernetes, pods reach each other through Service names."))
        .key(connection.key);
    Some(finding)
}

/// `kafka-3.kafka`: a pod of the brokers and one of their Services, which do not go together.
fn is_missing_pod(cx: &Context<'_>, broker: &Node, pod: &str, rest: &str) -> bool {
    let is_of_set = cx.model.pod(broker).and_then(|own| own.stateful_set.as_ref()?.ordinal_in(pod)).is_some();
    let has =
        |wanted: &str| cx.model.siblings(broker).iter().any(|one| names(cx, one).any(|name| name == wanted));
    is_of_set
        && has(rest)
        && !has(&format!("{pod}.{rest}"))
        && cx.model.replicas(broker).is_some()
        && !cx.model.has_service(pod)
        && !cx.model.is_in_doubt(broker, DoubtAspect::Count, None)
}
