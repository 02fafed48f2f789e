//! Clusters in JSON, with their nodes and clients.

use std::borrow::Cow;

use serde::Serialize;

use super::answers::{self, JsonAnswer};
use crate::output::Views;
use kraftlint_checks::diagnostic::mask;
use kraftlint_checks::report::{
    Client, Cluster, Connection, Evidence, Formation, Node, Report, Setting, Tolerance,
};
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_reading::source::Span;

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
    listeners: Option<Vec<Cow<'a, str>>>,
    voters: Option<Vec<Cow<'a, str>>>,
    starts: Option<bool>,
    config: &'static str,
    verdicts: Vec<NodeVerdict>,
    #[serde(skip_serializing_if = "Option::is_none")]
    settings: Option<Vec<JsonSetting<'a>>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    connections: Option<Vec<JsonConnection<'a>>>,
}

#[derive(Serialize)]
struct JsonEvidence<'a> {
    kind: &'static str,
    text: &'a str,
    file: Option<&'a str>,
    start: Option<u32>,
    end: Option<u32>,
    versions: Vec<&'static str>,
}

#[derive(Serialize)]
struct NodeVerdict {
    version: &'static str,
    starts: Option<bool>,
    config: &'static str,
}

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
    overrides: Vec<Place<'a>>,
}

#[derive(Serialize)]
struct Place<'a> {
    file: &'a str,
    start: u32,
    end: u32,
}

pub(super) fn names(versions: VersionSet) -> Vec<&'static str> {
    versions.iter().map(kraftlint_knowledge::kafka::version::KafkaRelease::name).collect()
}

/// `settings`: `None`, or whether to include defaults, and the files that contain the settings.
pub(super) fn cluster<'a>(
    cluster: &'a Cluster,
    report: &'a Report,
    settings: Option<(bool, &Views<'_>)>,
) -> JsonCluster<'a> {
    let mut json = JsonCluster {
        name: &cluster.name,
        complete: cluster.complete,
        evidence: &cluster.evidence,
        kafka_versions: names(cluster.versions()),
        nodes: cluster.nodes.iter().map(|n| node(n, report, settings)).collect(),
        clients: cluster.clients.iter().map(|c| client(c, report, settings.is_some())).collect(),
        verdict: cluster.formation.as_ref().map(|formation| formation.verdict.name()),
        reason: cluster.formation.as_ref().map(|formation| formation.summary.as_str()),
        answers: cluster.answers.iter().map(|answer| answers::json(answer, report)).collect(),
        tools: None,
        formation: None,
        tolerance: None,
    };

    if settings.is_some() {
        let tools = cluster
            .tools
            .iter()
            .map(|t| JsonTool { name: &t.name, connections: connections(&t.connections, report) });
        json.tools = Some(tools.collect());
        json.formation = cluster.formation.as_ref().map(formation);
        json.tolerance = cluster.tolerance.as_ref().map(tolerance);
    }
    json
}

fn node<'a>(node: &'a Node, report: &'a Report, settings: Option<(bool, &Views<'_>)>) -> JsonNode<'a> {
    let verdict = |v: &kraftlint_checks::report::Verdict| NodeVerdict {
        version: v.version,
        starts: v.starts,
        config: v.config.name(),
    };
    let evidence = |e: &'a Evidence| JsonEvidence {
        kind: e.kind,
        text: &e.text,
        file: e.span.map(|s| report.sources.name(report.sources.origin(s).file)),
        start: e.span.map(|s| report.sources.reported(report.sources.origin(s)).start),
        end: e.span.map(|s| report.sources.reported(report.sources.origin(s)).end),
        versions: names(e.versions),
    };
    let wanted = |(all, views): (bool, &Views<'_>)| {
        let wanted = node.settings.iter().filter(|s| all || s.origin != "default");
        wanted.map(|s| setting(s, report, views)).collect()
    };
    JsonNode {
        name: &node.name,
        id: node.id,
        roles: node.roles.as_deref(),
        versions: names(node.versions),
        releases_from: node.releases_from.iter().map(evidence).collect(),
        image: node.image.as_deref(),
        files: &node.files,
        cluster_id: node.cluster_id.as_deref(),
        listeners: list(node.listeners.as_deref()),
        voters: list(node.voters.as_deref()),
        starts: node.starts,
        config: node.config.name(),
        verdicts: node.verdicts.iter().map(verdict).collect(),
        connections: settings.map(|_| connections(&node.connections, report)),
        settings: settings.map(wanted),
    }
}

/// A list of addresses, which may include a URL with a password.
fn list(texts: Option<&[String]>) -> Option<Vec<Cow<'_, str>>> {
    texts.map(|texts| texts.iter().map(|text| mask::mask_lines(text)).collect())
}

fn formation(formation: &Formation) -> JsonFormation<'_> {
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

fn tolerance(tolerance: &Tolerance) -> JsonTolerance<'_> {
    JsonTolerance {
        controllers: tolerance.controllers,
        controllers_may_fail: tolerance.controllers_may_fail,
        observers: &tolerance.observers,
        brokers: tolerance.brokers,
        brokers_may_fail: tolerance
            .brokers_may_fail
            .iter()
            .map(|m| JsonMayFail { what: &m.what, number: m.number })
            .collect(),
    }
}

fn connections<'a>(all: &'a [Connection], report: &'a Report) -> Vec<JsonConnection<'a>> {
    let connection = |c: &'a Connection| JsonConnection {
        asked: &c.asked,
        file: report.sources.name(report.sources.origin(c.span).file),
        start: report.sources.reported(report.sources.origin(c.span)).start,
        end: report.sources.reported(report.sources.origin(c.span)).end,
        node: c.answer.as_ref().map(|(node, _)| node.as_str()),
        listener: c.answer.as_ref().map(|(_, listener)| listener.as_str()),
        protocol: c.protocol.as_deref(),
        sent_to: &c.sent_to,
        purpose: c.purpose,
        speaks: c.speaks.as_deref(),
        mechanism: c.mechanism.as_deref(),
        user: c.user.as_deref(),
    };
    all.iter().map(connection).collect()
}

fn client<'a>(client: &'a Client, report: &'a Report, with_connections: bool) -> JsonClient<'a> {
    let versions = names(client.versions);
    JsonClient {
        name: &client.name,
        kind: client.kind,
        files: &client.files,
        starts: client.starts,
        verdicts: client
            .verdicts
            .iter()
            .map(|(version, starts)| ClientVerdict { version, starts: *starts })
            .collect(),
        connections: with_connections.then(|| connections(&client.connections, report)),
        versions,
    }
}

fn setting<'a>(setting: &'a Setting, report: &'a Report, views: &Views<'_>) -> JsonSetting<'a> {
    let place = |s: Span| Place { file: report.sources.name(s.file), start: s.start, end: s.end };
    JsonSetting {
        key: &setting.key,
        value: views.value(&setting.key, &setting.value, setting.span),
        origin: setting.origin,
        file: setting.span.map(|s| report.sources.name(report.sources.origin(s).file)),
        start: setting.span.map(|s| report.sources.reported(report.sources.origin(s)).start),
        end: setting.span.map(|s| report.sources.reported(report.sources.origin(s)).end),
        overrides: setting
            .overrides
            .iter()
            .map(|span| place(report.sources.reported(report.sources.origin(*span))))
            .collect(),
    }
}
