//! The JSON form of clusters, with their nodes and clients. `docs/src/formats.md` documents the fields.

use std::borrow::Cow;

use serde::Serialize;

use super::answers::{self, JsonAnswer};
use crate::output::SourceViews;
use kraftlint_checks::report::{
    Client, Cluster, Connection, Evidence, Formation, Node, Report, Setting, Tolerance, Verdict,
};
use kraftlint_knowledge::kafka::version::{KafkaRelease, VersionSet};
use kraftlint_reading::source::Span;

/// How much of a cluster is written.
#[derive(Clone, Copy)]
pub(super) enum Detail<'v, 'r> {
    /// The overview that accompanies the findings of a check.
    Overview,
    /// The output of `kraftlint show`, which adds settings, connections, tools, `formation` and `tolerance`.
    Full {
        /// Whether to include the settings that come from Kafka's defaults.
        include_defaults: bool,
        /// Masks the secrets in the settings.
        views: &'v SourceViews<'r>,
    },
}

impl Detail<'_, '_> {
    fn is_full(self) -> bool {
        matches!(self, Detail::Full { .. })
    }
}

#[derive(Serialize)]
pub(super) struct JsonCluster<'a> {
    name: &'a str,
    complete: bool,
    evidence: &'a [String],
    kafka_versions: Vec<&'static str>,
    nodes: Vec<JsonNode<'a>>,
    clients: Vec<JsonClient<'a>>,
    verdict: Option<&'static str>,
    reason: Option<&'a str>,
    answers: Vec<JsonAnswer<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    tools: Option<Vec<JsonTool<'a>>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    formation: Option<JsonFormation<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    tolerance: Option<JsonTolerance<'a>>,
}

/// A script or container that runs a Kafka tool, such as `kafka-topics`, against the cluster.
#[derive(Serialize)]
struct JsonTool<'a> {
    name: &'a str,
    connections: Vec<JsonConnection<'a>>,
}

#[derive(Serialize)]
struct JsonNode<'a> {
    name: &'a str,
    id: Option<i64>,
    roles: Option<&'a [String]>,
    versions: Vec<&'static str>,
    releases_from: Vec<JsonEvidence<'a>>,
    image: Option<&'a str>,
    files: &'a [String],
    cluster_id: Option<&'a str>,
    listeners: Option<&'a [String]>,
    voters: Option<&'a [String]>,
    starts: Option<bool>,
    config: &'static str,
    verdicts: Vec<NodeVerdict>,
    #[serde(skip_serializing_if = "Option::is_none")]
    settings: Option<Vec<JsonSetting<'a>>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    connections: Option<Vec<JsonConnection<'a>>>,
}

/// A reason to assume that a node runs one of `versions`, such as an image tag.
#[derive(Serialize)]
struct JsonEvidence<'a> {
    kind: &'static str,
    text: &'a str,
    file: Option<&'a str>,
    start: Option<u32>,
    end: Option<u32>,
    versions: Vec<&'static str>,
}

/// Whether a node starts under one Kafka release.
#[derive(Serialize)]
struct NodeVerdict {
    version: &'static str,
    starts: Option<bool>,
    config: &'static str,
}

/// Whether the nodes form a cluster, and the problems that prevent it.
#[derive(Serialize)]
struct JsonFormation<'a> {
    forms: &'static str,
    summary: &'a str,
    obstacles: Vec<JsonObstacle<'a>>,
}

#[derive(Serialize)]
struct JsonObstacle<'a> {
    code: &'static str,
    severity: &'static str,
    nodes: &'a [String],
}

/// How many controllers and brokers may fail.
#[derive(Serialize)]
struct JsonTolerance<'a> {
    controllers: usize,
    controllers_may_fail: usize,
    observers: &'a [String],
    brokers: usize,
    brokers_may_fail: Vec<JsonMayFail<'a>>,
}

#[derive(Serialize)]
struct JsonMayFail<'a> {
    what: &'a str,
    number: usize,
}

#[derive(Serialize)]
struct JsonClient<'a> {
    name: &'a str,
    kind: &'static str,
    files: &'a [String],
    versions: Vec<&'static str>,
    starts: Option<bool>,
    verdicts: Vec<ClientVerdict>,
    #[serde(skip_serializing_if = "Option::is_none")]
    connections: Option<Vec<JsonConnection<'a>>>,
}

/// A connection to the address `asked`, with the node and listener that answer.
#[derive(Serialize)]
struct JsonConnection<'a> {
    asked: &'a str,
    file: &'a str,
    start: u32,
    end: u32,
    node: Option<&'a str>,
    listener: Option<&'a str>,
    protocol: Option<&'a str>,
    sent_to: &'a [String],
    #[serde(skip_serializing_if = "Option::is_none")]
    purpose: Option<&'static str>,
    speaks: Option<&'a str>,
    mechanism: Option<&'a str>,
    user: Option<&'a str>,
}

#[derive(Serialize)]
struct ClientVerdict {
    version: &'static str,
    starts: Option<bool>,
}

#[derive(Serialize)]
struct JsonSetting<'a> {
    key: &'a str,
    value: Cow<'a, str>,
    origin: &'static str,
    file: Option<&'a str>,
    start: Option<u32>,
    end: Option<u32>,
    overrides: Vec<Location<'a>>,
}

/// A range of bytes in one of the user's files.
#[derive(Clone, Copy, Serialize)]
struct Location<'a> {
    file: &'a str,
    start: u32,
    end: u32,
}

impl<'a> Location<'a> {
    /// Returns the location of `span`. A span in a rendered file is mapped to the user's file first.
    fn new(span: Span, report: &'a Report) -> Location<'a> {
        let Span { file, start, end } = report.sources.reported(report.sources.origin(span));
        Location { file: report.sources.name(file), start, end }
    }
}

pub(super) fn release_names(versions: VersionSet) -> Vec<&'static str> {
    versions.iter().map(KafkaRelease::name).collect()
}

pub(super) fn cluster_to_json<'a>(
    cluster: &'a Cluster,
    report: &'a Report,
    detail: Detail<'_, '_>,
) -> JsonCluster<'a> {
    let mut json = JsonCluster {
        name: &cluster.name,
        complete: cluster.complete,
        evidence: &cluster.evidence,
        kafka_versions: release_names(cluster.versions()),
        nodes: cluster.nodes.iter().map(|node| node_to_json(node, report, detail)).collect(),
        clients: cluster.clients.iter().map(|client| client_to_json(client, report, detail)).collect(),
        verdict: cluster.formation.as_ref().map(|formation| formation.verdict.name()),
        reason: cluster.formation.as_ref().map(|formation| formation.summary.as_str()),
        answers: cluster.answers.iter().map(|answer| answers::to_json(answer, report)).collect(),
        tools: None,
        formation: None,
        tolerance: None,
    };

    if detail.is_full() {
        let tools = cluster.tools.iter().map(|tool| JsonTool {
            name: &tool.name,
            connections: connections_to_json(&tool.connections, report),
        });
        json.tools = Some(tools.collect());
        json.formation = cluster.formation.as_ref().map(formation_to_json);
        json.tolerance = cluster.tolerance.as_ref().map(tolerance_to_json);
    }
    json
}

fn node_to_json<'a>(node: &'a Node, report: &'a Report, detail: Detail<'_, '_>) -> JsonNode<'a> {
    let settings = match detail {
        Detail::Overview => None,
        Detail::Full { include_defaults, views } => {
            let settings =
                node.settings.iter().filter(|setting| include_defaults || setting.origin != "default");
            Some(settings.map(|setting| setting_to_json(setting, report, views)).collect())
        }
    };
    JsonNode {
        name: &node.name,
        id: node.id,
        roles: node.roles.as_deref(),
        versions: release_names(node.versions),
        releases_from: node.releases_from.iter().map(|evidence| evidence_to_json(evidence, report)).collect(),
        image: node.image.as_deref(),
        files: &node.files,
        cluster_id: node.cluster_id.as_deref(),
        listeners: node.listeners.as_deref(),
        voters: node.voters.as_deref(),
        starts: node.starts,
        config: node.config.name(),
        verdicts: node.verdicts.iter().map(verdict_to_json).collect(),
        connections: detail.is_full().then(|| connections_to_json(&node.connections, report)),
        settings,
    }
}

fn verdict_to_json(verdict: &Verdict) -> NodeVerdict {
    NodeVerdict { version: verdict.version, starts: verdict.starts, config: verdict.config.name() }
}

fn evidence_to_json<'a>(evidence: &'a Evidence, report: &'a Report) -> JsonEvidence<'a> {
    let location = evidence.span.map(|span| Location::new(span, report));
    JsonEvidence {
        kind: evidence.kind,
        text: &evidence.text,
        file: location.map(|location| location.file),
        start: location.map(|location| location.start),
        end: location.map(|location| location.end),
        versions: release_names(evidence.versions),
    }
}

fn formation_to_json(formation: &Formation) -> JsonFormation<'_> {
    let obstacles = formation.obstacles.iter().map(|obstacle| JsonObstacle {
        code: obstacle.code.id(),
        severity: obstacle.severity.name(),
        nodes: &obstacle.nodes,
    });
    JsonFormation {
        forms: formation.forms.name(),
        summary: &formation.summary,
        obstacles: obstacles.collect(),
    }
}

fn tolerance_to_json(tolerance: &Tolerance) -> JsonTolerance<'_> {
    JsonTolerance {
        controllers: tolerance.controllers,
        controllers_may_fail: tolerance.controllers_may_fail,
        observers: &tolerance.observers,
        brokers: tolerance.brokers,
        brokers_may_fail: tolerance
            .brokers_may_fail
            .iter()
            .map(|limit| JsonMayFail { what: &limit.what, number: limit.number })
            .collect(),
    }
}

fn connections_to_json<'a>(connections: &'a [Connection], report: &'a Report) -> Vec<JsonConnection<'a>> {
    connections.iter().map(|connection| connection_to_json(connection, report)).collect()
}

fn connection_to_json<'a>(connection: &'a Connection, report: &'a Report) -> JsonConnection<'a> {
    let Location { file, start, end } = Location::new(connection.span, report);
    JsonConnection {
        asked: &connection.asked,
        file,
        start,
        end,
        node: connection.answer.as_ref().map(|(node, _)| node.as_str()),
        listener: connection.answer.as_ref().map(|(_, listener)| listener.as_str()),
        protocol: connection.protocol.as_deref(),
        sent_to: &connection.sent_to,
        purpose: connection.purpose,
        speaks: connection.speaks.as_deref(),
        mechanism: connection.mechanism.as_deref(),
        user: connection.user.as_deref(),
    }
}

fn client_to_json<'a>(client: &'a Client, report: &'a Report, detail: Detail<'_, '_>) -> JsonClient<'a> {
    let verdicts = client.verdicts.iter().map(|(version, starts)| ClientVerdict { version, starts: *starts });
    JsonClient {
        name: &client.name,
        kind: client.kind,
        files: &client.files,
        versions: release_names(client.versions),
        starts: client.starts,
        verdicts: verdicts.collect(),
        connections: detail.is_full().then(|| connections_to_json(&client.connections, report)),
    }
}

fn setting_to_json<'a>(setting: &'a Setting, report: &'a Report, views: &SourceViews<'_>) -> JsonSetting<'a> {
    let location = setting.span.map(|span| Location::new(span, report));
    JsonSetting {
        key: &setting.key,
        value: views.mask_value(&setting.key, &setting.value, setting.span),
        origin: setting.origin,
        file: location.map(|location| location.file),
        start: location.map(|location| location.start),
        end: location.map(|location| location.end),
        overrides: setting.overrides.iter().map(|span| Location::new(*span, report)).collect(),
    }
}
