//! Whether each cluster forms, what each node really runs with, and where that is set: the text of `kraftlint show`.

use std::io;

use super::marks::Marks;
use super::text::{Audience, tamed};
use super::verdict::{self, Verdict};
use super::{BOLD, DIM, GOOD, Options, RESET, Views, paint, plain};
use crate::names::{ClusterNames, Names};
use engine::report::{Answer, Connection, Evidence, Node, Report, Setting};
use reading::source::Span;

/// A longer value does not push the origins of the others to the right.
const WIDEST: usize = 60;

/// Writes every cluster, node and setting of `report`; with `all` Kafka's defaults too.
///
/// # Errors
/// When `out` cannot be written.
pub fn write(report: &Report, all: bool, options: &Options, out: &mut dyn io::Write) -> io::Result<()> {
    tamed(Audience::People, out, |out| clusters(report, all, options, out))
}

fn clusters(report: &Report, all: bool, options: &Options, out: &mut dyn io::Write) -> io::Result<()> {
    let views = Views::new(&report.sources);
    let (bold, dim, off) = if options.color { (BOLD, DIM, RESET) } else { ("", "", "") };
    let (marks, verdicts) = (Marks::new(report), verdict::all(report));
    let cluster_names = ClusterNames::new(report);
    let connections = |all: &[Connection], names: &Names<'_>, out: &mut dyn io::Write| {
        all.iter().try_for_each(|connection| {
            let (route, at) = (route(connection, names), place(&views, connection.span));
            let mark = marks.at([connection.span]);
            let see = mark.map(|mark| format!("; {bold}see {mark}{off}")).unwrap_or_default();
            writeln!(out, "    {}{see}   {dim}{at}{off}", plain(&route))
        })
    };
    for (i, (cluster, verdict)) in report.clusters.iter().zip(verdicts.iter()).enumerate() {
        if i > 0 {
            writeln!(out)?;
        }
        let names = Names::of(cluster);
        writeln!(out, "{bold}{}{off}", plain(&verdict::title(cluster, &cluster_names)))?;
        verdict.iter().try_for_each(|verdict| write_verdict(verdict, &names, options.color, out))?;
        for line in &cluster.evidence {
            writeln!(out, "  {dim}why these nodes: {}{off}", plain(line))?;
        }
        for doubt in &cluster.doubts {
            let subject = doubt.subject.as_ref().map(|subject| format!(" ({subject})")).unwrap_or_default();
            let workload = doubt.workload.as_ref().map(|name| format!(" of {name}")).unwrap_or_default();
            let what = format!("may differ from the files: {}{subject}{workload}", doubt.about.name());
            writeln!(out, "  {dim}{}   {}{off}", plain(&what), place(&views, doubt.span))?;
        }
        write_answers(&cluster.answers, &names, &views, options.color, out)?;
        for node in &cluster.nodes {
            writeln!(out, "\n  {bold}{}{off}{}", plain(&names.both(&node.name)), plain(&about(node)))?;
            for evidence in &node.releases_from {
                let at = evidence.span.map(|span| format!("   {}", place(&views, span))).unwrap_or_default();
                writeln!(out, "    {dim}{}{at}{off}", plain(&release(evidence)))?;
            }
            settings(node, all, &views, (dim, off), out)?;
            connections(&node.connections, &names, out)?;
        }
        for client in &cluster.clients {
            let versions = client.versions.describe();
            let versions = if versions.is_empty() { String::new() } else { format!("  Kafka {versions}") };
            writeln!(out, "\n  {bold}{}{off}  {}{versions}", plain(&names.both(&client.name)), client.kind)?;
            for file in &client.files {
                writeln!(out, "    {dim}{}{off}", plain(file))?;
            }
            connections(&client.connections, &names, out)?;
        }
        for tool in &cluster.tools {
            writeln!(out, "\n  {bold}{}{off}  command", plain(&tool.name))?;
            connections(&tool.connections, &names, out)?;
        }
    }
    Ok(())
}

/// Whether the cluster forms, what keeps it from that, and what may fail.
fn write_verdict(
    verdict: &Verdict<'_>,
    names: &Names<'_>,
    color: bool,
    out: &mut dyn io::Write,
) -> io::Result<()> {
    let (on, off) = if color { (verdict.severity.map_or(GOOD, paint), RESET) } else { ("", "") };
    writeln!(out, "  {on}{}{off}", plain(&verdict.summary))?;
    for obstacle in verdict.obstacles {
        let (severity, code) = (super::summary::noun(obstacle.severity), obstacle.code);
        writeln!(
            out,
            "    {severity}[{}] {}{}",
            code.id(),
            code.name(),
            plain(&verdict::at_fault(obstacle, names))
        )?;
    }
    verdict.lines.iter().try_for_each(|line| writeln!(out, "  {}", plain(line)))
}

fn write_answers(
    answers: &[Answer],
    names: &Names<'_>,
    views: &Views<'_>,
    color: bool,
    out: &mut dyn io::Write,
) -> io::Result<()> {
    let Some(width) = answers.iter().map(|answer| answer.status.title().len()).max() else { return Ok(()) };
    writeln!(out)?;

    for answer in answers {
        let style = super::answers::style(answer.status);
        let (on, dim, off) = if color { (style, DIM, RESET) } else { ("", "", "") };
        let at = answer.span.map(|span| format!("   {dim}{}{off}", place(views, span))).unwrap_or_default();
        let (check, status) = (answer.check.title(), answer.status.title());
        writeln!(
            out,
            "  {check:19}  {on}{status:width$}{off}  {}{at}",
            plain(&names.shorten(&super::answers::reason(answer)))
        )?;
        if let Some(help) = answer.help {
            writeln!(out, "  {:19}  {:width$}  {help}", "", "")?;
        }
    }
    Ok(())
}

/// `connects to kafka:9094 with SASL_SSL and PLAIN as ann, listener EXTERNAL of kafka (PLAINTEXT), then to localhost:19094`.
pub(super) fn route(connection: &Connection, names: &Names<'_>) -> String {
    let part = |before: &str, text: Option<&str>, after: &str| {
        text.map_or_else(String::new, |text| format!("{before}{text}{after}"))
    };

    // Nearly all callers use their listener's protocol, so only show it if it differs or has a mechanism.
    let speaks = connection.speaks.as_deref().filter(|own| {
        connection.mechanism.is_some() || connection.protocol.as_deref().is_some_and(|theirs| theirs != *own)
    });
    let mechanism = if speaks.is_some() { connection.mechanism.as_deref() } else { None };
    let answer =
        connection.answer.as_ref().map(|(node, listener)| format!("{listener} of {}", names.get(node)));
    let sent_to = Some(connection.sent_to.join(", ")).filter(|all| !all.is_empty());

    [
        part("", connection.purpose, ": "),
        format!("connects to {}", connection.asked),
        part(" with ", speaks, ""),
        part(" and ", mechanism, ""),
        part(" as ", connection.user.as_deref(), ""),
        part(", listener ", answer.as_deref(), ""),
        part(" (", connection.protocol.as_deref(), ")"),
        part(", then to ", sent_to.as_deref(), ""),
    ]
    .concat()
}

pub(super) fn about(node: &Node) -> String {
    let mut out = match node.id {
        Some(id) => format!("  id {id}"),
        None => "  id not known".to_owned(),
    };
    match &node.roles {
        Some(roles) if roles.is_empty() => out.push_str("  no roles"),
        Some(roles) => out.push_str(&format!("  {}", roles.join(","))),
        None => out.push_str("  roles not known"),
    }
    if let Some(image) = &node.image {
        out.push_str(&format!("  image {image}"));
    }
    if !node.versions.is_empty() {
        out.push_str(&format!("  Kafka {}", node.versions.describe()));
    }
    if let Some(id) = &node.cluster_id {
        out.push_str(&format!("  cluster id {id}"));
    }
    out
}

pub(super) fn place(views: &Views<'_>, span: Span) -> String {
    views.line(span)
}

/// What points to the release.
fn release(evidence: &Evidence) -> String {
    let versions = match evidence.versions.describe() {
        none if none.is_empty() => "before 3.0".to_owned(),
        some => some,
    };
    let text = &evidence.text;
    let from = match evidence.kind {
        "tag" => format!("image tag {text}"),
        "dockerfile" => format!("built from {text}"),
        "image" => format!("image {text}"),
        "cluster" => format!("like {text}"),
        "path" => format!("named as {text}"),
        "setting" => format!("{text} is set"),
        _ => text.clone(),
    };
    format!("Kafka {versions} ({from})")
}

fn settings(
    node: &Node,
    all: bool,
    views: &Views<'_>,
    (dim, off): (&str, &str),
    out: &mut dyn io::Write,
) -> io::Result<()> {
    let shown: Vec<(String, &Setting)> = node
        .settings
        .iter()
        .filter(|s| all || s.origin != "default")
        .map(|s| (format!("{} = {}", plain(&s.key), plain(&views.value(&s.key, &s.value, s.span))), s))
        .collect();
    let width =
        shown.iter().map(|(text, _)| text.chars().count()).filter(|n| *n <= WIDEST).max().unwrap_or(0);
    for (text, setting) in shown {
        write!(out, "    {text:width$}   {dim}{}", setting.origin.replace('_', " "))?;
        if let Some(span) = setting.span {
            write!(out, " {}", place(views, span))?;
        }
        for (i, span) in setting.overrides.iter().enumerate() {
            write!(out, "{}{}", if i == 0 { ", instead of " } else { ", " }, place(views, *span))?;
        }
        writeln!(out, "{off}")?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::super::tests::{find, two_hosts};
    use super::*;
    use engine::kafka::version::VersionSet;
    use engine::report::{Cluster, Config};
    use reading::source::FileId;

    #[test]
    fn origins_are_in_one_column() {
        let mut report = two_hosts();
        let (a, b) = (find(&report, FileId(0), "1", 0), find(&report, FileId(1), "1", 0));
        let setting = |key: &str, value: &str, span, overrides| Setting {
            key: key.into(),
            value: value.into(),
            origin: "env_file",
            span,
            overrides,
        };
        report.clusters.push(Cluster {
            name: "hosts".into(),
            complete: false,
            answers: vec![],
            formation: None,
            tolerance: None,
            tools: vec![],
            doubts: vec![],
            evidence: vec![],
            nodes: vec![Node {
                name: "host1/kafka".into(),
                id: Some(1),
                roles: None,
                host: None,
                versions: VersionSet::parse("3.4.0"),
                releases_from: vec![Evidence {
                    kind: "tag",
                    text: "bitnami/kafka:3.4.0".into(),
                    span: Some(b),
                    versions: VersionSet::parse("3.4.0"),
                }],
                image: Some("bitnami".into()),
                unknown_image: None,
                files: vec![],
                cluster_id: None,
                listeners: None,
                voters: None,
                starts: None,
                config: Config::Unknown,
                verdicts: vec![],
                settings: vec![
                    setting("node.id", "1", Some(a), vec![b]),
                    setting("ssl.key.password", "hush", None, vec![]),
                ],
                connections: vec![],
            }],
            clients: vec![],
        });
        let mut out = Vec::new();
        write(&report, false, &Options::default(), &mut out).unwrap();
        assert_eq!(
            String::from_utf8(out).unwrap(),
            "cluster hosts (not all of its nodes are here)\n\n  \
             kafka (host1/kafka)  id 1  roles not known  image bitnami  Kafka 3.4.0\n    \
             Kafka 3.4.0 (image tag bitnami/kafka:3.4.0)   host2/server.properties:2\n    \
             node.id = 1                   env file host1/compose.yml:4, instead of host2/server.properties:2\n    \
             ssl.key.password = ********   env file\n"
        );
    }
}
