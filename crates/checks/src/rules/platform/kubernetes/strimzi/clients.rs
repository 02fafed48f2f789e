//! KL801, KL803: programs that do not fit the listeners of a cluster that Strimzi runs.
//!
//! Source: `KafkaCluster.getServicePorts` and `ListenersUtils.internalListeners` of strimzi-kafka-operator.

use super::resources::clusters;
use crate::base::platform::kubernetes::service_names::is_defined;
use crate::base::prelude::*;
use kraftlint_model::network::client_connections::CallerLocation;
use kraftlint_model::{StrimziClient, StrimziClientResource, StrimziCluster, StrimziListener};

/// The port over which the brokers talk to each other.
const REPLICATION: u16 = 9091;

/// The port at which Prometheus gets their metrics.
const METRICS: u16 = 9404;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    // Several environments and overlays often use the same name. A program only has to fit one of them.
    let mut named: HashMap<&str, Vec<&StrimziCluster>> = HashMap::default();
    clusters(cx).for_each(|cluster| named.entry(cluster.name.as_str()).or_default().push(cluster));
    for (name, all) in named {
        let Some(first) = all.first() else { continue };
        for client in first.clients.iter().filter(|client| client.is_bootstrap || client.port != METRICS) {
            if client.cluster == name {
                let meant = all.iter().filter(|one| one.may_have_address(client.address.as_str()));
                let found: Option<Vec<Finding>> = meant.map(|one| judge(cx, client, one)).collect();
                out.extend(found.into_iter().flatten().next());
            } else {
                out.extend(other_name(cx, client, first));
            }
        }
    }
}

/// A program in a pod of its own, whose protocol is known.
pub(crate) fn of_pods(cx: &OneCluster<'_>, out: &mut Sink) {
    const SERVICE: &str = "-kafka-bootstrap";
    for connection in cx.connections().iter().filter(|one| one.address.as_str().contains(SERVICE)) {
        let Some((name, rest)) = connection.address.as_str().split_once(SERVICE) else { continue };
        let own = connection.credentials(cx.model, cx.cluster);
        let (Some(speaks), Some((_, port))) = (own.protocol.known(), rest.rsplit_once(':')) else { continue };
        let mut named =
            clusters(cx).filter(|cluster| cluster.has_bootstrap_address(connection.address.as_str()));
        let (Some(cluster), None, CallerLocation::Container(_)) =
            (named.next(), named.next(), connection.location)
        else {
            continue;
        };
        let listener =
            cluster.listeners.iter().flatten().find(|l| l.is_internal() && port.parse() == Ok(l.number));
        let Some((listener, wanted)) = listener.and_then(|listener| Some((listener, protocol(listener)?)))
        else {
            continue;
        };
        if speaks.eq_ignore_ascii_case(wanted) || cluster.is_patched {
            continue;
        }
        let (caller, setting) = (caller_of(connection), own.protocol.setting());
        let message =
            format!("{caller} uses {speaks}, but the listener on port {port} of {name} expects {wanted}");
        let finding = Finding::at(Code::KL803, setting.map_or(connection.address, |s| s.place()), message)
            .label(if setting.is_some() {
                "sets the client's protocol"
            } else {
                "no security protocol is set for this connection"
            })
            .related_text(&listener.port, "the listener on that port")
            .help(format!(
                "Configure {caller} to use {wanted}, or use the port of another listener. Until then, the \
                 broker cannot read the client's requests, and closes every connection."
            ));
        out.push(finding.severity(Severity::Warning).key(connection.key));
    }
}

fn protocol(listener: &StrimziListener) -> Option<&'static str> {
    Some(match (listener.authentication.as_ref().map(Text::as_str), listener.has_tls) {
        (None, false) => "PLAINTEXT",
        (None | Some("tls"), true) => "SSL",
        (Some("scram-sha-512" | "oauth"), false) => "SASL_PLAINTEXT",
        (Some("scram-sha-512" | "oauth"), true) => "SASL_SSL",
        _ => return None,
    })
}

/// The only cluster here is in the namespace that the address names, but has another name.
fn other_name(cx: &WholeRun<'_>, client: &StrimziClient, cluster: &StrimziCluster) -> Option<Finding> {
    let (name, space) = (cluster.name.known_str()?, cluster.namespace.as_deref()?);
    let (_, domain) = client.address.as_str().rsplit_once(':')?.0.split_once('.')?;
    let is_there = matches!(domain.strip_prefix(space), Some("" | ".svc" | ".svc.cluster.local"));
    // An overlay, a chart or a Service of its own may have the other name.
    let service = format!("{}-kafka-bootstrap", client.cluster);
    let is_free = cluster.is_applied_as_written
        && !is_defined(cx, cx.model.node(cluster.node)?.process?.deployment, &service);
    (is_there && is_free && !name.contains(['$', '{'])).then(|| {
        let message =
            format!("the cluster in the namespace {space} is called {name}, not {}", client.cluster);
        Finding::at(Code::KL801, client.address.slice(), message)
            .label("no Service has this name")
            .related_text(&cluster.name, "Strimzi names its Services after this")
            .help(format!(
                "Use the Service {name}-kafka-bootstrap. Otherwise the client exits or keeps retrying with \
                 `No resolvable bootstrap urls`."
            ))
            .key("bootstrap.servers")
    })
}

fn judge(cx: &WholeRun<'_>, client: &StrimziClient, cluster: &StrimziCluster) -> Option<Finding> {
    let listeners = cluster.listeners.as_deref()?;
    let finding = match listeners.iter().find(|listener| listener.number == client.port) {
        Some(listener) if listener.is_internal() => {
            misfit(client, client.resource.as_ref()?, cluster, listener)?
        }
        // An overlay may add it.
        _ if cluster.is_patched => return None,
        other => closed_port(client, listeners, other),
    };
    Some(cx.about(cx.model.node(cluster.node)?, finding).key("bootstrap.servers"))
}

/// `external` is the listener that has the port, but another Service.
fn closed_port(
    client: &StrimziClient,
    listeners: &[StrimziListener],
    external: Option<&StrimziListener>,
) -> Finding {
    let (cluster, port) = (&client.cluster, client.port);
    let label = match external {
        Some(_) => "this Service only exposes listeners of type internal",
        None if port == REPLICATION => "reserved for traffic between brokers",
        None => "no listener has this port",
    };
    let message = format!("{cluster} has no listener for clients at {}", client.address);
    let mut finding = Finding::at(Code::KL801, client.address.slice(), message).label(label).help(
        "Use the port of a listener of type internal, or add one to spec.kafka.listeners. Until then, the \
         client cannot connect.",
    );
    for listener in listeners.iter().filter(|listener| listener.is_internal()) {
        let speaks = if listener.has_tls { "with" } else { "without" };
        finding = finding.related_text(&listener.port, format!("an internal listener {speaks} TLS"));
    }
    finding.related_if(external.map(|listener| &listener.port), "exposed through a different Service")
}

fn misfit(
    client: &StrimziClient,
    resource: &StrimziClientResource,
    cluster: &StrimziCluster,
    listener: &StrimziListener,
) -> Option<Finding> {
    let name = &resource.name;
    let there = format!("the listener on port {} of {}", client.port, client.cluster);
    let at = |place: &Text, message: String| {
        // A patch or a chart may change either side.
        Finding::at(Code::KL803, place.slice(), message)
            .severity(Severity::Warning)
            .related_text(&listener.port, "the listener on that port")
    };
    if resource.has_tls != listener.has_tls {
        let (message, advice) = match listener.has_tls {
            true => (
                format!("{name} connects without TLS, but {there} requires TLS"),
                "Add spec.tls with the cluster's certificate, or use a listener without TLS.",
            ),
            false => (
                format!("{name} connects with TLS, but {there} does not use TLS"),
                "Use a listener with TLS, or remove spec.tls.",
            ),
        };
        let help = format!(
            "{advice} Until then, the broker cannot read the client's requests, and closes every connection."
        );
        return Some(at(&client.address, message).label("protocol mismatch").help(help));
    }
    let is_custom = |kind: &Text| kind.known_str().is_none_or(|kind| kind == "custom");
    match (&resource.authentication, &listener.authentication) {
        (Some(kind), _) | (_, Some(kind)) if is_custom(kind) => None,
        (None, Some(wanted)) => Some(
            at(
                &client.address,
                format!("{name} does not authenticate, but {there} requires {}", proof(wanted)),
            )
            .label("no spec.authentication")
            .help(format!(
                "Add spec.authentication with type {wanted}. Without it, the broker closes every \
                     connection."
            )),
        ),
        // A certificate that nobody asks for does no harm as long as everybody may do everything.
        (Some(own), None) if own.as_str() != "tls" || cluster.authorization.is_some() => {
            let effect = match own.as_str() {
                "tls" => {
                    "On this listener the client is treated as the user ANONYMOUS, so the ACLs of its own \
                     user do not apply."
                }
                _ => "Until then, the broker rejects the attempt to authenticate.",
            };
            Some(
                at(
                    own,
                    format!("{name} authenticates with {}, but {there} has no authentication", proof(own)),
                )
                .label("the listener does not check this")
                .help(format!("Add authentication to the listener, or use a listener that has it. {effect}")),
            )
        }
        // A listener for OAuth may also take PLAIN.
        (Some(own), Some(wanted)) if own.as_str() != wanted.as_str() && wanted.as_str() != "oauth" => Some(
            at(
                own,
                format!("{name} authenticates with {}, but {there} requires {}", proof(own), proof(wanted)),
            )
            .label("different authentication type")
            .help("Use the same authentication type on both sides. Otherwise authentication fails."),
        ),
        _ => None,
    }
}

/// A type of authentication, for a message.
fn proof(kind: &Text) -> &str {
    if kind.as_str() == "tls" { "a client certificate" } else { kind.as_str() }
}
