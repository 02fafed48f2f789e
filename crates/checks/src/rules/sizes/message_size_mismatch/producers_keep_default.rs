//! Brokers that accept large messages, and producers that still stop at their default of 1 MB.
//!
//! Sources: `max.request.size` in Kafka's `ProducerConfig`, `message.max.bytes` in librdkafka's
//! `CONFIGURATION.md`.

use crate::base::founding_rule::Inconclusive;
use crate::base::lookups::client_limits::{MAX_REQUEST_SIZE, may_set_limit};
use crate::base::lookups::size_limits::{BrokerLimit, DEFAULT_LIMIT, MESSAGE_MAX_BYTES, number};
use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::connect;

const WORKER_KEY: &str = "producer.max.request.size";
const CONNECTOR_KEY: &str = "producer.override.max.request.size";

/// Less than this is only room for the overhead of a batch.
const RAISED: i64 = 2 * 1024 * 1024;

/// `has_limit`: some producer sets one.
pub(super) fn check(
    cx: &OneCluster<'_>,
    brokers: &[&Node],
    limits: &[BrokerLimit<'_>],
    has_limit: bool,
) -> Option<Finding> {
    let lowest = limits.iter().min_by_key(|limit| limit.bytes)?;
    if lowest.bytes < RAISED {
        return None;
    }
    let setting = lowest.set_by_user()?;

    let guests = cx.cluster.foreign_bootstraps.iter().filter_map(|guest| cx.model.clients.get(guest.client));
    let clients: Vec<&Client> = cx.clients().chain(guests).collect();

    if brokers.iter().any(|broker| {
        has_producer_limit(&broker.settings) || cx.model.misplaced_producer_variable(broker).is_some()
    }) {
        return raised_in_wrong_place(cx, brokers, &clients, has_limit);
    }

    let producer = clients.iter().find(|client| may_send_large_messages(cx, client))?;
    if has_limit || clients.iter().any(|client| may_set_limit(cx, client)) {
        return None;
    }

    let BrokerLimit { node, bytes, .. } = lowest;
    let message = format!(
        "{node} accepts messages of up to {}, but producers send at most 1 MiB by default",
        size(*bytes)
    );
    let finding = Finding::at(Code::KL401, setting.place(), message)
        .severity(Severity::Info)
        .label("raises only the broker's limit")
        .related(producer.anchor, "no size limit was found for this client")
        .help("A producer rejects larger messages before they reach a broker.")
        .advise("Raise the producer's limit too: max.request.size in Java, message.max.bytes in librdkafka.");
    Some(finding.node(node).key(MESSAGE_MAX_BYTES))
}

/// Someone wants larger messages, but has only told the brokers. For a cluster whose producers set no limit.
pub(super) fn gap(cx: &OneCluster<'_>, brokers: &[&Node]) -> Result<(), Inconclusive> {
    let Some(ignored) = brokers.iter().find_map(|node| Ignored::on(cx, node)) else { return Ok(()) };
    let in_code = cx.model.size_limits.default_producers.get(&cx.at).map(|producer| &producer.name);
    let mut clients = cx.clients().filter(|client| may_send_large_messages(cx, client));
    let in_settings = clients.find(|client| client.producer_settings().next().is_some());
    let Some(name) = in_code.or(in_settings.map(|client| &client.name)) else { return Ok(()) };

    let what = format!(
        "{} sets {MAX_REQUEST_SIZE} to {}, which brokers ignore, and {} seems to use the default of 1 MiB",
        ignored.node,
        size(ignored.bytes),
        mention(name)
    );
    Err(Inconclusive::to_supply(what, ignored.name.span(), GapKind::MisplacedLimit))
}

/// With any prefix, such as `producer.`.
fn has_producer_limit(settings: &KafkaSettings) -> bool {
    settings.iter().any(|setting| setting.key().ends_with(MAX_REQUEST_SIZE))
}

/// User interfaces, exporters and registries send nothing large.
fn may_send_large_messages(cx: &Context<'_>, client: &Client) -> bool {
    let neighbour = client.process.and_then(|at| cx.model.neighbour_of(at));
    matches!(client.kind, ClientKind::Producer | ClientKind::Service)
        && neighbour.is_none_or(|neighbour| neighbour.program.produces_user_messages)
}

/// The producers' key is raised on a broker. That shows that large messages are meant to be sent.
fn raised_in_wrong_place(
    cx: &OneCluster<'_>,
    brokers: &[&Node],
    clients: &[&Client],
    has_limit: bool,
) -> Option<Finding> {
    let ignored = brokers.iter().filter_map(|node| Ignored::on(cx, node)).find(|own| own.bytes >= RAISED)?;
    let node = ignored.node;

    for settings in clients.iter().flat_map(|client| client.all_settings()) {
        // For librdkafka, the key has the same name as for a broker.
        if settings.get(MAX_REQUEST_SIZE).is_some() || settings.get(MESSAGE_MAX_BYTES).is_some() {
            return None;
        }
    }
    let Producer { name, anchor, key } =
        fully_known_producer(cx, clients).or_else(|| in_code(cx).filter(|_| !has_limit))?;
    let name = mention(name);

    let message = format!(
        "{MAX_REQUEST_SIZE} is set on {node}, but brokers ignore it, so the client {name} still sends at most 1 MiB"
    );
    let finding = Finding::at(Code::KL401, ignored.name.slice(), &message)
        .summary(message)
        .severity(Severity::Warning)
        .label("a producer setting")
        .related(anchor, "uses the default limit")
        .help("The producer itself rejects larger messages with a RecordTooLargeException.")
        .advise(format!(
            "Remove the setting from the broker, and set {key} to the same value in the client {name}."
        ));
    Some(finding.node(node).key(ignored.key))
}

/// The limit of a producer that was raised on a broker.
struct Ignored<'m> {
    node: &'m Node,
    name: &'m Text,
    key: &'m str,
    bytes: i64,
}

impl<'m> Ignored<'m> {
    fn on(cx: &Context<'m>, node: &'m Node) -> Option<Ignored<'m>> {
        let (name, key, value) = match node.settings.get(MAX_REQUEST_SIZE).or(node.settings.get(WORKER_KEY)) {
            Some(setting) => (&setting.name, setting.key(), &setting.value),
            None => {
                let variable = cx.model.misplaced_producer_variable(node)?;
                (&variable.name, WORKER_KEY, variable.value.as_ref()?)
            }
        };
        let bytes = number(value.known_str()?)?;
        (bytes > DEFAULT_LIMIT).then_some(Ignored { node, name, key, bytes })
    }
}

struct Producer<'m> {
    name: &'m str,
    anchor: Span,
    /// How its file would spell the limit.
    key: String,
}

/// A producer whose settings are all in the files.
fn fully_known_producer<'m>(cx: &'m OneCluster<'_>, clients: &[&'m Client]) -> Option<Producer<'m>> {
    if let Some(worker) = cx.neighbours().find(|program| is_worker_with_default_limit(cx, program)) {
        let key = worker.key_spelled_like(worker.non_blank_setting("bootstrap.servers")?, WORKER_KEY);
        return Some(Producer { name: &worker.name, anchor: worker.anchor, key });
    }

    let client =
        clients.iter().find(|client| client.kind == ClientKind::Producer && client.settings_gap.is_none())?;
    Some(Producer { name: &client.name, anchor: client.anchor, key: MAX_REQUEST_SIZE.to_owned() })
}

fn in_code<'m>(cx: &OneCluster<'m>) -> Option<Producer<'m>> {
    let found = cx.model.size_limits.default_producers.get(&cx.at).filter(|found| found.has_all_settings)?;
    Some(Producer { name: &found.name, anchor: found.place, key: found.key.to_owned() })
}

fn is_worker_with_default_limit(cx: &Context<'_>, program: &Neighbour) -> bool {
    if !connect::is_worker(program.program) || !program.is_complete {
        return false;
    }
    if has_producer_limit(&program.settings) || cx.may_get(program, MAX_REQUEST_SIZE) {
        return false;
    }

    let may_run_here =
        |connector: &&Connector| connector.worker.is_none() || connector.worker == program.process;
    let connectors: Vec<&Connector> = cx.model.connectors.iter().filter(may_run_here).collect();
    if connectors.iter().any(|connector| connector.settings.get(CONNECTOR_KEY).is_some()) {
        return false;
    }

    // Sinks only read from Kafka.
    connectors.is_empty() || connectors.iter().any(|connector| !connector.is_sink())
}
