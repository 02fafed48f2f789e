//! KL825: a program that asks a broker for its metrics, but gets none.

use crate::base::lookups::cluster_programs::beside;
use crate::base::lookups::jvm;
use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::KAFKA_EXPORTER;
use kraftlint_model::ScrapeTarget;

/// A program that asks for metrics.
struct Caller<'m> {
    name: &'m str,
    process: ProcessRef,
    /// Where the port is written.
    place: Slice<'m>,
    key: &'m str,
    port: u16,
    is_http: bool,
}

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let brokers = || cx.members().filter(|n| n.is_broker() && n.process.is_some());
    // kafka-ui asks every broker at the same port.
    for neighbour in beside(cx) {
        for setting in neighbour.settings_matching("kafka.clusters.*.metrics.port") {
            let kind = setting.key().replace("metrics.port", "metrics.type");
            let is_http = neighbour
                .non_blank_setting(&kind)
                .is_some_and(|s| s.value.as_str().eq_ignore_ascii_case("prometheus"));
            let port = setting.value.known_str().and_then(|port| port.trim().parse().ok());
            let Some((process, port)) = neighbour.process.zip(port) else { continue };
            let (name, place, key) = (&neighbour.to_string(), setting.place(), setting.name.as_str());
            let caller = Caller { name, process, place, key, port, is_http };
            out.extend(brokers().find_map(|node| finding(cx, &caller, node)));
        }
    }
}

/// The addresses from which a program such as Prometheus collects metrics.
pub(crate) fn scrapes(cx: &WholeRun<'_>, out: &mut Sink) {
    for (at, process) in cx.model.processes() {
        out.extend(process.outgoing.scrapes.iter().filter_map(|scrape| of_scrape(cx, at, process, scrape)));
    }
}

fn of_scrape<'m>(
    cx: &Context<'m>,
    at: ProcessRef,
    process: &'m Process,
    scrape: &'m ScrapeTarget,
) -> Option<Finding> {
    let (name, place) = (process.name.as_str(), scrape.address.slice());
    let (host, port) = place.as_str().rsplit_once(':')?;
    let port = port.parse().ok()?;
    let caller = Caller { name, process: at, place, key: "targets", port, is_http: scrape.is_http };
    let mut brokers = cx.nodes_near(process.file).filter(|n| n.is_broker() && n.process.is_some());
    let (mut found, node) = match cx.model.resolve_from(Some(at), host) {
        ResolvedHost::Node(node) => (finding(cx, &caller, node)?, node),
        ResolvedHost::OwnStack if cx.model.has_own_container(at) => brokers
            .find_map(|node| Some((itself(cx, name, place, port, node)?, node)))
            .or_else(|| exporter(cx, at, place, port).zip(cx.model.nodes_of(at.deployment).next()))?,
        _ => return None,
    };
    found.cluster = cx.cluster_of(node);
    Some(found)
}

/// The program looks for the broker's metrics in its own container.
fn itself(cx: &Context<'_>, name: &str, asked: Slice<'_>, port: u16, node: &Node) -> Option<Finding> {
    let inside = match cx.model.host_port_target(node, port) {
        HostPortTarget::Mapped(_, target) => target,
        _ => port,
    };
    let (place, ..) = jvm::ports(node).into_iter().find(|(_, opened, ..)| *opened == inside)?;
    let broker = node.title();
    let message =
        format!("{name} connects to {asked} for the metrics of {broker}, which points to its own container");
    let finding = Finding::at(Code::KL825, asked, message)
            .label("not the broker")
            .related_value(place, "the broker opens this port")
            .help("There are no metrics, only `Connection refused`. Use the name of the broker's container and its port inside the container.")
            .key("targets")
            .node(node);
    Some(finding)
}

/// The same for kafka_exporter at its usual port.
fn exporter(cx: &Context<'_>, at: ProcessRef, asked: Slice<'_>, port: u16) -> Option<Finding> {
    let mut beside =
        cx.model.neighbours.iter().filter(|n| n.process.is_some_and(|own| own.deployment == at.deployment));
    let exporter = beside
        .find(|n| n.program.name == KAFKA_EXPORTER && n.non_blank_setting("web.listen-address").is_none())?;
    let own = exporter
        .process
        .filter(|own| exporter.program.web_port == Some(port) && cx.model.has_own_container(*own))?;
    let (name, right) = (cx.model.process(at)?.name.as_str(), cx.model.process(own)?.name.as_str());
    let message = format!(
        "{name} looks for the metrics of {} at {asked}, which points to its own container",
        exporter.title()
    );
    let finding = Finding::at(Code::KL825, asked, message)
        .label("not the exporter")
        .related(exporter.anchor, "the exporter")
        .help(format!("There are no metrics, only `Connection refused`. Write {right}:{port}."))
        .replacing(asked, format!("{right}:{port}"))
        .key("targets");
    Some(finding)
}

fn finding<'m>(cx: &Context<'m>, caller: &Caller<'m>, node: &'m Node) -> Option<Finding> {
    let (name, port, broker) = (caller.name, caller.port, node.title());
    if !cx.model.has_own_container(caller.process) || node.process == Some(caller.process) {
        return None;
    }
    let opened = jvm::ports(node);
    let at = |message: String| Finding::at(Code::KL825, caller.place, message).key(caller.key).node(node);
    match opened.iter().find(|(_, opened, ..)| *opened == port) {
        Some((place, _, "JMX", key)) if caller.is_http => Some(
            at(format!("{name} fetches metrics from {broker} at its JMX port {port}"))
                .label("fetched over HTTP")
                .related_value(*place, format!("{key} opens this port for JMX"))
                .help("JMX does not speak HTTP, so the target is down: `EOF` or `Empty reply from server`. Add the Java agent of the JMX \
                       exporter to EXTRA_ARGS, which Kafka's tools do not read, and scrape its port."),
        ),
        Some((_, _, "JMX", _)) => {
            let (place, key) = rmi_host(node)?;
            let host = place.as_str().trim();
            let (whose, effect) = match cx.model.resolve_from(Some(caller.process), host) {
                _ if address::is_loopback(host) || host == "0.0.0.0" => (format!("{name} itself"), format!("There are no metrics: `Connection refused to host: {host}`.")),
                ResolvedHost::Node(other) if other.node_ref != node.node_ref && cx.process_of(other).is_some_and(|s| s.name.as_str() == host) => ("another node".to_owned(), "It does not get the metrics of this broker.".to_owned()),
                _ => return None,
            };
            Some(
                at(format!("{name} fetches metrics from {broker} over JMX, but JMX advertises {host}, which is \
                     {whose}"))
                    .label("only the first connection works")
                    .related_value(place, format!("{key} is the address that JMX advertises"))
                    .help(format!("{effect} Set {key} to the name of the broker's \
                                   container.")),
            )
        }
        Some(_) => None,
        // Something else may open a port, unless everything about the container is known.
        None if opened.is_empty() && !caller.is_http && node.entrypoint.as_ref().is_some_and(|e| e.has_all_variables && e.is_unmodified) => Some(
            at(format!("{name} fetches metrics from {broker} on port {port}, but that broker has no JMX port"))
                .label("no JMX at this port")
                .related(node.anchor, "the broker")
                .help(format!("There are no metrics. {}, or remove this setting.", open_jmx(node, port))),
        ),
        None => None,
    }
}

/// The host name that JMX gives its clients, if it is set, and the variable that sets it.
fn rmi_host(node: &Node) -> Option<(Slice<'_>, &str)> {
    let is_launched = node.image.facts.java.reads_jmx_variables;
    if is_launched && node.variable("KAFKA_JMX_PORT").is_some() {
        // The start script adds this host name, or the container's address, behind the user's options. Java takes the last one.
        let (name, value) = node.variable("KAFKA_JMX_HOSTNAME")?;
        return Some((value.slice(), name.as_str()));
    }
    jvm::variables(node).find_map(|(name, value)| {
        let host =
            jvm::options(value).find_map(|option| jvm::after(option, "-Djava.rmi.server.hostname="))?;
        Some((value.slice().range(host.bounds()), name.as_str()))
    })
}

/// With JMX at the port of a listener, the broker would not start.
fn open_jmx(node: &Node, port: u16) -> String {
    if node.listeners().is_none_or(|(_, all)| all.iter().any(|listener| listener.port() == Some(port))) {
        return "Choose a port that Kafka does not use, and set it here and as JMX_PORT of the broker"
            .to_owned();
    }
    format!("Set JMX_PORT to {port} for the broker")
}
