//! KL801, KL803: programs that do not fit the listeners of a cluster that Strimzi runs.
//!
//! Source: `KafkaCluster.getServicePorts` and `ListenersUtils.internalListeners` of strimzi-kafka-operator.

use crate::diagnostic::{Code, Diagnostic, Severity};
use crate::rules::{OneCluster, Sink, WholeRun};
use model::connections::Place;
use model::{Operated, OperatedClient, OperatedListener, Resource};
use reading::text::Text;

/// The port over which the brokers talk to each other.
const REPLICATION: u16 = 9091;

/// The port at which Prometheus gets their metrics.
const METRICS: u16 = 9404;

pub(in crate::rules) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for client in
        cx.model.operated_clients.iter().filter(|client| client.is_bootstrap || client.port != METRICS)
    {
        // Several environments and overlays often use the same name. The program only has to fit one of them.
        let named = cx.model.operated.iter().filter(|operated| operated.name.as_str() == client.cluster);
        let found: Option<Vec<Diagnostic>> = named.map(|operated| judge(cx, client, operated)).collect();
        out.extend(found.into_iter().flatten().next().or_else(|| other_name(cx, client)));
    }
}

/// A program in a pod of its own, whose protocol is known.
pub(in crate::rules) fn of_pods(cx: &OneCluster<'_>, out: &mut Sink) {
    for connection in cx.connections().iter().filter(|_| !cx.model.operated_clients.is_empty()) {
        let Some((name, rest)) = connection.asked.as_str().split_once("-kafka-bootstrap") else { continue };
        let own = connection.credentials(cx.model, cx.cluster);
        let (Some(speaks), Some((_, port))) = (own.protocol.known(), rest.rsplit_once(':')) else { continue };
        let mut named = cx.model.operated.iter().filter(|operated| operated.is_at(connection.asked.as_str()));
        let (Some(operated), None, Place::Container(_)) = (named.next(), named.next(), connection.place)
        else {
            continue;
        };
        let listener =
            operated.listeners.iter().flatten().find(|l| l.is_internal() && port.parse() == Ok(l.number));
        let Some((listener, wanted)) = listener.and_then(|listener| Some((listener, protocol(listener)?)))
        else {
            continue;
        };
        if speaks.eq_ignore_ascii_case(wanted) || cx.is_mentioned(&["/spec/kafka/listeners"]) {
            continue;
        }
        let (caller, setting) = (connection.caller, own.protocol.setting());
        let message =
            format!("{caller} speaks {speaks}, but the listener at port {port} of {name} speaks {wanted}");
        let finding = Diagnostic::at(Code::KL803, setting.map_or(connection.asked, |s| s.place()), message)
            .label(if setting.is_some() { "decides the client's protocol" } else { "without a setting for the protocol" })
            .related_text(&listener.port, "the listener that answers")
            .help(format!("The broker cannot read its requests and closes each connection. Let {caller} speak {wanted}, or use the port of another listener."));
        out.push(finding.severity(Severity::Warning).key(connection.key));
    }
}

fn protocol(listener: &OperatedListener) -> Option<&'static str> {
    Some(match (listener.authentication.as_ref().map(Text::as_str), listener.has_tls) {
        (None, false) => "PLAINTEXT",
        (None | Some("tls"), true) => "SSL",
        (Some("scram-sha-512" | "oauth"), false) => "SASL_PLAINTEXT",
        (Some("scram-sha-512" | "oauth"), true) => "SASL_SSL",
        _ => return None,
    })
}

/// The only cluster here is in the namespace that the address names, but has another name.
fn other_name(cx: &WholeRun<'_>, client: &OperatedClient) -> Option<Diagnostic> {
    let [operated] = cx.model.operated.as_slice() else { return None };
    let (name, space) = (operated.name.known()?, operated.namespace.as_deref()?);
    let (_, domain) = client.address.as_str().rsplit_once(':')?.0.split_once('.')?;
    let is_there = matches!(domain.strip_prefix(space), Some("" | ".svc" | ".svc.cluster.local"));
    // A patch, a chart, a download or a Service of its own may have the other name.
    let signs = [
        "namePrefix",
        "nameSuffix",
        "/metadata/name",
        "strimzi.io/examples",
        ".Values",
        ".Release",
        &format!("name: {}", client.cluster),
    ];
    (is_there && name != client.cluster && !name.contains(['$', '{']) && !cx.is_mentioned(&signs)).then(|| {
        let message = format!("the cluster in the namespace {space} is called {name}, not {}", client.cluster);
        Diagnostic::at(Code::KL801, client.address.slice(), message)
            .label("no Service has this name")
            .related_text(&operated.name, "Strimzi names its Services after this")
            .help(format!("The program stops, or keeps trying: `No resolvable bootstrap urls`. Write {name}-kafka-bootstrap."))
            .key("bootstrap.servers")
    })
}

fn judge(cx: &WholeRun<'_>, client: &OperatedClient, operated: &Operated) -> Option<Diagnostic> {
    let listeners = operated.listeners.as_deref()?;
    let mut finding = match listeners.iter().find(|listener| listener.number == client.port) {
        Some(listener) if listener.is_internal() => {
            misfit(client, client.resource.as_ref()?, operated, listener)?
        }
        // An overlay may add it.
        _ if cx.is_mentioned(&["/spec/kafka/listeners"]) => return None,
        other => closed_port(client, listeners, other),
    };
    cx.about(cx.model.node(operated.node)?, &mut finding);
    Some(finding.key("bootstrap.servers"))
}

/// `external` is the listener that has the port, but another Service.
fn closed_port(
    client: &OperatedClient,
    listeners: &[OperatedListener],
    external: Option<&OperatedListener>,
) -> Diagnostic {
    let (cluster, port) = (&client.cluster, client.port);
    let label = match external {
        Some(_) => "only listeners of the type internal are behind this Service",
        None if port == REPLICATION => "only for the brokers themselves, with their own certificates",
        None => "no listener has this port",
    };
    let message = format!("{cluster} has no listener for clients at {}", client.address.as_str());
    let mut finding = Diagnostic::at(Code::KL801, client.address.slice(), message).label(label).help(
        "The program keeps trying to connect. Use the port of a listener with the type internal, or add one to spec.kafka.listeners.",
    );
    for listener in listeners.iter().filter(|listener| listener.is_internal()) {
        let speaks = if listener.has_tls { "with" } else { "without" };
        finding = finding.related_text(&listener.port, format!("an internal listener {speaks} TLS"));
    }
    finding.related_if(external.map(|listener| &listener.port), "has a Service of its own")
}

fn misfit(
    client: &OperatedClient,
    resource: &Resource,
    operated: &Operated,
    listener: &OperatedListener,
) -> Option<Diagnostic> {
    let name = &resource.name;
    let there = format!("the listener at port {} of {}", client.port, client.cluster);
    let at = |place: &Text, message: String| {
        // A patch or a chart may change either side.
        let finding = Diagnostic::at(Code::KL803, place.slice(), message).severity(Severity::Warning);
        finding.related_text(&listener.port, "the listener that answers")
    };
    if resource.has_tls != listener.has_tls {
        let (message, advice) = match listener.has_tls {
            true => (
                format!("{name} connects without TLS, but {there} needs it"),
                "Add spec.tls with the certificate of the cluster, or use a listener without TLS.",
            ),
            false => (
                format!("{name} connects with TLS, but {there} has none"),
                "Use a listener with TLS, or remove spec.tls.",
            ),
        };
        let help = format!("The broker cannot read its requests and closes each connection. {advice}");
        return Some(at(&client.address, message).label("another protocol").help(help));
    }
    let is_custom = |kind: &Text| kind.known().is_none_or(|kind| kind == "custom");
    match (&resource.authentication, &listener.authentication) {
        (Some(kind), _) | (_, Some(kind)) if is_custom(kind) => None,
        (None, Some(wanted)) => Some(
            at(&client.address, format!("{name} does not log in, but {there} demands {}", proof(wanted)))
                .label("no spec.authentication")
                .help(format!(
                    "The broker closes each connection. Add spec.authentication with the type {}.",
                    wanted.as_str()
                )),
        ),
        // A certificate that nobody asks for does no harm as long as everybody may do everything.
        (Some(own), None) if own.as_str() != "tls" || operated.authorization.is_some() => {
            let effect = match own.as_str() {
                "tls" => {
                    "The program is the user ANONYMOUS there, so the rights of its own user do not count."
                }
                _ => "The broker rejects the login.",
            };
            Some(
                at(own, format!("{name} logs in with {}, but {there} has no authentication", proof(own)))
                    .label("the listener does not check this")
                    .help(format!(
                        "{effect} Add authentication to the listener, or use a listener that has it."
                    )),
            )
        }
        // A listener for OAuth may also take PLAIN.
        (Some(own), Some(wanted)) if own.as_str() != wanted.as_str() && wanted.as_str() != "oauth" => Some(
            at(own, format!("{name} logs in with {}, but {there} demands {}", proof(own), proof(wanted)))
                .label("another kind of login")
                .help("The broker rejects the login. Use the same type on both sides."),
        ),
        _ => None,
    }
}

/// A type of authentication, for a message.
fn proof(kind: &Text) -> &str {
    if kind.as_str() == "tls" { "a client certificate" } else { kind.as_str() }
}
