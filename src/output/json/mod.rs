//! JSON, version 1. Programs depend on it, so fields may be added but not changed or removed.
//!
//! Columns are 1-based and count characters; `start` and `end` are byte offsets. `null` means unknown, `[]` is
//! known to be empty. The structs are in the order of the output.

mod answers;
mod clusters;
mod diagnostics;

use std::borrow::Cow;
use std::io;

use serde::Serialize;

use super::{Views, plain, summary, text};
use crate::upgrade::{self, Kind, Upgrade};
use clusters::{JsonCluster, cluster, names};
pub(super) use diagnostics::{JsonDiagnostic, diagnostic};
use kraftlint_checks::diagnostic::{Diagnostic, Meta, Severity};
use kraftlint_checks::report::Report;

/// Names the program where a format has a field for an address. It has no home page, so this is not a link.
pub(super) const PROGRAM_URN: &str = "urn:kraftlint:program";

/// The same for a rule.
pub(super) fn urn(meta: &Meta) -> String {
    format!("urn:kraftlint:rules:{}-{}", meta.id, meta.name)
}

#[derive(Serialize)]
pub(super) struct JsonProducer {
    name: &'static str,
    version: &'static str,
}

pub(super) const TOOL: JsonProducer = JsonProducer { name: "kraftlint", version: env!("CARGO_PKG_VERSION") };

#[derive(Serialize)]
struct Check<'a> {
    version: u32,
    tool: JsonProducer,
    clusters: Vec<JsonCluster<'a>>,
    diagnostics: Vec<JsonDiagnostic<'a>>,
    unread: Vec<JsonUnread<'a>>,
    summary: Summary,
}

#[derive(Serialize)]
struct JsonUnread<'a> {
    file: &'a str,
    line: usize,
    message: Cow<'a, str>,
    help: Cow<'a, str>,
}

#[derive(Serialize)]
struct Show<'a> {
    version: u32,
    tool: JsonProducer,
    clusters: Vec<JsonCluster<'a>>,
    doubts: Vec<JsonDoubt<'a>>,
}

#[derive(Serialize)]
struct JsonDoubt<'a> {
    cluster: &'a str,
    about: &'static str,
    subject: Option<&'a str>,
    workload: Option<&'a str>,
    file: &'a str,
    start: u32,
    end: u32,
}

#[derive(Serialize)]
struct Summary {
    files: usize,
    clusters: usize,
    nodes: usize,
    clients: usize,
    errors: usize,
    warnings: usize,
    infos: usize,
    suppressed: usize,
    unread: usize,
}

pub(super) fn write(report: &Report, out: &mut dyn io::Write) -> io::Result<()> {
    let views = Views::new(&report.sources);
    let json = Check {
        version: 1,
        tool: TOOL,
        clusters: report.clusters.iter().map(|c| cluster(c, report, None)).collect(),
        diagnostics: report.diagnostics.iter().map(|d| diagnostic(d, report, &views)).collect(),
        unread: report.unread.iter().map(|d| unread(d, report)).collect(),
        summary: Summary {
            files: summary::used_files(report),
            clusters: report.cluster_count(),
            nodes: report.node_count(),
            clients: report.client_count(),
            errors: report.count(Severity::Error),
            warnings: report.count(Severity::Warning),
            infos: report.count(Severity::Info),
            suppressed: report.suppressed.total(),
            unread: report.unread.len(),
        },
    };
    print(&json, out)
}

fn unread<'a>(finding: &'a Diagnostic, report: &'a Report) -> JsonUnread<'a> {
    let file = report.sources.file(finding.primary.span.file);
    let line = file.line_of(finding.primary.span.start) + 1;
    JsonUnread { file: file.name(), line, message: plain(&finding.message), help: plain(&finding.help) }
}

/// Writes the clusters and nodes of `report` with the settings that each node's Kafka reads; with `all`,
/// including its defaults.
///
/// # Errors
/// If writing to `out` fails.
pub fn show(report: &Report, all: bool, out: &mut dyn io::Write) -> io::Result<()> {
    let views = Views::new(&report.sources);
    let clusters = report.clusters.iter().map(|c| cluster(c, report, Some((all, &views)))).collect();
    let doubts = report.clusters.iter().flat_map(|cluster| {
        cluster.doubts.iter().filter_map(|doubt| {
            let (aspect, place) = doubt.evidence()?;
            let place = report.sources.reported(report.sources.origin(place));
            Some(JsonDoubt {
                cluster: &cluster.name,
                about: aspect.name(),
                subject: doubt.subject.as_deref(),
                workload: doubt.workload.as_deref(),
                file: report.sources.name(place.file),
                start: place.start,
                end: place.end,
            })
        })
    });
    print(&Show { version: 1, tool: TOOL, clusters, doubts: doubts.collect() }, out)
}

#[derive(Serialize)]
struct JsonUpgrade<'a> {
    version: u32,
    tool: JsonProducer,
    to: Vec<&'static str>,
    nodes: Vec<UpgradedNode<'a>>,
    refused: Vec<JsonDiagnostic<'a>>,
    lost: Vec<JsonDiagnostic<'a>>,
    found: Vec<JsonDiagnostic<'a>>,
    deprecated: Vec<JsonDiagnostic<'a>>,
    mended: Vec<JsonDiagnostic<'a>>,
    defaults: Vec<NewDefault<'a>>,
    notes: &'a [String],
}

#[derive(Serialize)]
struct UpgradedNode<'a> {
    name: &'a str,
    from: Option<Vec<&'static str>>,
    is_newer: bool,
    starts: Option<bool>,
}

#[derive(Serialize)]
struct NewDefault<'a> {
    key: &'static str,
    was: Option<&'static str>,
    is: Option<&'static str>,
    why: &'a [&'static str],
    nodes: &'a [String],
}

fn upgraded(node: &upgrade::Node) -> UpgradedNode<'_> {
    UpgradedNode {
        name: &node.name,
        from: node.is_told.then(|| names(node.from)),
        is_newer: node.is_newer,
        starts: node.starts,
    }
}

/// Writes the changes of an upgrade.
///
/// # Errors
/// If writing to `out` fails.
pub(crate) fn upgrade(upgrade: &Upgrade, out: &mut dyn io::Write) -> io::Result<()> {
    let (before, after) = (Views::new(&upgrade.before.sources), Views::new(&upgrade.after.sources));
    let found = |kind: Kind| {
        let of_kind = upgrade.findings.iter().filter(|(k, _)| *k == kind);
        of_kind.map(|(_, d)| diagnostic(d, &upgrade.after, &after)).collect()
    };
    print(
        &JsonUpgrade {
            version: 1,
            tool: TOOL,
            to: names(upgrade.to),
            nodes: upgrade.nodes.iter().map(upgraded).collect(),
            refused: found(Kind::Refused),
            lost: found(Kind::Lost),
            found: found(Kind::Found),
            deprecated: found(Kind::Deprecated),
            mended: upgrade.mended.iter().map(|d| diagnostic(d, &upgrade.before, &before)).collect(),
            defaults: upgrade
                .defaults
                .iter()
                .map(|d| NewDefault { key: d.key, was: d.was, is: d.is, why: &d.why, nodes: &d.nodes })
                .collect(),
            notes: &upgrade.notes,
        },
        out,
    )
}

fn print(json: &impl Serialize, out: &mut dyn io::Write) -> io::Result<()> {
    text::json(json, false, out)
}

#[cfg(test)]
mod tests {
    use kraftlint_checks::diagnostic::{Edit, Fix, Safety};

    use super::super::Format;
    use super::super::tests::{find, render, two_hosts};
    use super::*;
    use kraftlint_checks::report::{Client, Cluster, Config, Evidence, Node, Setting, Verdict};
    use kraftlint_knowledge::kafka::version::VersionSet;
    use kraftlint_model::{ClusterRef, RowRef};
    use kraftlint_reading::source::FileId;

    fn with_cluster() -> Report {
        let mut report = two_hosts();
        let edit =
            |what: &str, new: &str| Edit { span: find(&report, FileId(0), what, 0), replacement: new.into() };
        let fix = |edit| Fix { safety: Safety::Unsafe, message: "renumber".into(), edits: vec![edit] };
        let fixes = vec![fix(edit("1", "2")), fix(edit("geheim", "'geheim'"))];
        if let Some(d) = report.diagnostics.first_mut() {
            d.cluster = Some(ClusterRef::of(0));
            d.fixes = fixes;
        }
        let setting = |key: &str, value: &str, origin| Setting {
            key: key.into(),
            value: value.into(),
            origin,
            span: None,
            overrides: vec![],
        };
        report.clusters.push(Cluster {
            name: "hosts".into(),
            complete: true,
            evidence: vec!["equal voter lists".into()],
            nodes: vec![Node {
                name: "host1/kafka".into(),
                id: Some(1),
                roles: Some(vec!["broker".into()]),
                host: None,
                versions: VersionSet::parse("3.4.0"),
                releases_from: vec![Evidence {
                    kind: "option",
                    text: "--kafka-version".into(),
                    span: None,
                    versions: VersionSet::parse("3.4.0"),
                }],
                image: None,
                unknown_image: None,
                files: vec!["host1/compose.yml".into()],
                cluster_id: None,
                cluster_id_origin: None,
                listeners: Some(vec![]),
                voters: None,
                starts: None,
                config: Config::Accepted,
                verdicts: vec![Verdict { version: "3.4.0", starts: None, config: Config::Accepted }],
                connections: vec![],
                settings: vec![
                    setting("ssl.key.password", "hush", "environment"),
                    setting("num.io.threads", "8", "default"),
                ],
            }],
            clients: vec![Client {
                name: "app".into(),
                kind: "service",
                files: vec![],
                versions: VersionSet::NONE,
                starts: Some(true),
                verdicts: vec![],
                connections: vec![],
            }],
            ..Cluster::default()
        });
        report
    }

    #[test]
    fn has_the_fields_of_the_contract() {
        let expected = concat!(
            r#"{"version":1,"tool":{"name":"kraftlint","version":""#,
            env!("CARGO_PKG_VERSION"),
            r#""},"clusters":[{"name":"hosts","complete":true,"evidence":["equal voter lists"],"kafka_versions":["3.4.0"],"#,
            r#""nodes":[{"name":"host1/kafka","id":1,"roles":["broker"],"versions":["3.4.0"],"#,
            r#""releases_from":[{"kind":"option","text":"--kafka-version","file":null,"start":null,"end":null,"versions":["3.4.0"]}],"image":null,"#,
            r#""files":["host1/compose.yml"],"cluster_id":null,"listeners":[],"voters":null,"starts":null,"#,
            r#""config":"accepted","verdicts":[{"version":"3.4.0","starts":null,"config":"accepted"}]}],"#,
            r#""clients":[{"name":"app","kind":"service","files":[],"versions":[],"starts":true,"verdicts":[]}],"verdict":null,"reason":null,"answers":[]}],"#,
            r#""diagnostics":[{"code":"KL101","name":"duplicate-node-id","severity":"error","effect":"cannot-join","#,
            r#""refused_by":null,"message":"kafka-1 and kafka-2 both have node.id 1","#,
            r#""help":"Give each node an id of its own.","#,
            r#""url":"urn:kraftlint:rules:KL101-duplicate-node-id","#,
            r#""cluster":"hosts","nodes":["host1/kafka"],"keys":["node.id"],"fingerprint":"00000000000000ab","#,
            r#""labels":[{"file":"host1/compose.yml","start":57,"end":58,"line":4,"column":22,"end_line":4,"end_column":23,"#,
            r#""message":"kafka-1","primary":true},{"file":"host2/server.properties","start":18,"end":19,"line":2,"column":9,"#,
            r#""end_line":2,"end_column":10,"message":"kafka-2","primary":false}],"#,
            r#""fixes":[{"safety":"unsafe","message":"renumber","#,
            r#""edits":[{"file":"host1/compose.yml","start":57,"end":58,"replacement":"2"}]}],"folded":[]}],"#,
            r#""unread":[],"summary":{"files":2,"clusters":1,"nodes":1,"clients":1,"errors":1,"warnings":0,"infos":0,"suppressed":0,"unread":0}}"#,
            "\n",
        );
        assert_eq!(render(&with_cluster(), Format::Json), expected);
    }

    #[test]
    fn show_masks_and_leaves_defaults_out() {
        let text = |all| {
            let mut out = Vec::new();
            show(&with_cluster(), all, &mut out).unwrap();
            String::from_utf8(out).unwrap()
        };
        assert!(text(false).contains(
            r#""settings":[{"key":"ssl.key.password","value":"********","origin":"environment","file":null,"start":null,"end":null,"overrides":[]}]"#
        ));
        assert!(text(true).contains("num.io.threads"));
    }
}
