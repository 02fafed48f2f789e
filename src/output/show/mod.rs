//! Whether each cluster forms, what each node really runs with, and where that is set: the text of `kraftlint show`.

mod comparison;
mod origins;
mod settings;
mod sheet;

use std::collections::HashSet;
use std::io;

use super::marks::FindingMarks;
use super::screen::{Screen, padded};
use super::summary::{Checklist, FindingsPosition, Summary, SummaryDepth, SummaryOptions, terminal};
use super::text::{OutputAudience, tame};
use super::wrap::width;
use super::{BOLD, Options, Views, plain};
use crate::names::{OTHER_CLIENTS, ShortNames};
use kraftlint_checks::report::{Cluster, Connection, Evidence, Node, Report};
use kraftlint_reading::sort::{Groups, StableSort as _};
use sheet::Sheet;

/// What the command line asks for.
#[derive(Clone, Copy)]
pub(crate) struct ShowRequest<'w> {
    pub(crate) defaults: bool,
    /// `None` for all nodes, and the clients.
    pub(crate) nodes: Option<&'w HashSet<String>>,
    /// In a pipe, each row stays one line, for grep.
    pub(crate) folds_rows: bool,
}

/// Writes every cluster, node and setting of `report`; with `all` Kafka's defaults too.
///
/// # Errors
/// When `out` cannot be written.
pub fn write(report: &Report, all: bool, options: &Options, out: &mut dyn io::Write) -> io::Result<()> {
    write_part(report, ShowRequest { defaults: all, nodes: None, folds_rows: true }, options, out)
}

pub(crate) fn write_part(
    report: &Report,
    wanted: ShowRequest<'_>,
    options: &Options,
    out: &mut dyn io::Write,
) -> io::Result<()> {
    let summary =
        Summary::of(report, SummaryOptions::new(SummaryDepth::Everything, FindingsPosition::Elsewhere));
    let sheet = Sheet { screen: Screen::new(options), folds_rows: wanted.folds_rows };
    let mut page =
        Page { views: Views::new(&report.sources), marks: FindingMarks::new(report), wanted, sheet };

    for checklist in &summary.clusters {
        report.clusters.get(checklist.at).into_iter().for_each(|cluster| page.cluster(cluster, checklist));
    }
    if wanted.nodes.is_none() {
        for cluster in report.clusters.iter().filter(|cluster| cluster.nodes.is_empty()) {
            let screen = &mut page.sheet.screen;
            screen.gap();
            screen.paragraph(&screen.painted(BOLD, OTHER_CLIENTS));
            page.clients(cluster, &ShortNames::of(cluster));
        }
        if report.node_count() + report.client_count() > 0 {
            terminal::entries(&summary.entries, &mut page.sheet.screen);
        }
    }

    let text = page.sheet.screen.finish();
    if text.is_empty() { Ok(()) } else { writeln!(out, "{}", tame(&text, OutputAudience::People)) }
}

struct Page<'p, 'r> {
    views: Views<'r>,
    marks: FindingMarks<'r>,
    wanted: ShowRequest<'p>,
    sheet: Sheet,
}

impl Page<'_, '_> {
    fn cluster(&mut self, cluster: &Cluster, checklist: &Checklist) {
        let is_wanted = |node: &&Node| self.wanted.nodes.is_none_or(|chosen| chosen.contains(&node.name));
        let (mut nodes, names) =
            (Vec::from_iter(cluster.nodes.iter().filter(is_wanted)), ShortNames::of(cluster));
        if nodes.is_empty() {
            return;
        }
        nodes.order_by_key(|node| (node.name.replace(char::is_numeric, ""), node.name.len()));

        self.verdict(cluster, checklist);
        self.nodes(&nodes, &names);
        let mut settings = Vec::from_iter(comparison::cluster_ids(&nodes, &names, &self.marks));
        settings.extend(comparison::all(&nodes, &names, self.wanted.defaults, &self.views, &self.marks));
        settings::write(&settings, nodes.len(), &self.views, &mut self.sheet);
        self.between_nodes(&nodes, &names);
        if self.wanted.nodes.is_none() {
            self.clients(cluster, &names);
        }
    }

    fn verdict(&mut self, cluster: &Cluster, checklist: &Checklist) {
        let screen = &mut self.sheet.screen;
        screen.gap();
        let width = screen.width;
        screen.width = if self.wanted.folds_rows { width } else { usize::MAX };
        terminal::checklist(checklist, Some(&self.views), screen);
        screen.width = width;
        terminal::entries(&checklist.entries, screen);

        screen.gap();
        checklist.tolerance.iter().for_each(|line| screen.beside("  ", line));
        for line in &cluster.evidence {
            screen.beside("  ", &format!("Grouped this way because {}.", plain(line)));
        }
        for doubt in &cluster.doubts {
            let Some((aspect, place)) = doubt.evidence() else { continue };
            let subject = doubt.subject.as_ref().map(|subject| format!(" ({subject})")).unwrap_or_default();
            let workload = doubt.workload.as_ref().map(|name| format!(" of {name}")).unwrap_or_default();
            let what = format!("What may differ from the files: {}{subject}{workload}", aspect.name());
            self.sheet.row(2, &plain(&what), &self.views.line(place));
        }
    }

    /// A row for each node, and then what shows their releases.
    fn nodes(&mut self, nodes: &[&Node], names: &ShortNames<'_>) {
        self.sheet.heading(if nodes.len() == 1 { "Node" } else { "Nodes" });
        let titles = Vec::from_iter(nodes.iter().map(|node| plain(&names.both(&node.name)).into_owned()));
        let column = titles.iter().map(|title| width(title)).max().unwrap_or(0);

        let mut releases = Groups::default();
        for (node, title) in nodes.iter().zip(&titles) {
            self.sheet.row(4, &(padded(title, column) + &plain(&about(node))), "");
            node.releases_from.iter().for_each(|evidence| releases.add(release(evidence), evidence.span));
        }
        for (release, places) in releases {
            self.sheet.row(4, &plain(&release), &origins::places(places.into_iter().flatten(), &self.views));
        }
    }

    /// A connection that several nodes make in the same way is one row.
    fn between_nodes(&mut self, nodes: &[&Node], names: &ShortNames<'_>) {
        let mut routes = Groups::default();
        for node in nodes {
            for connection in &node.connections {
                routes.add(
                    (connection.purpose, self.route(connection, names)),
                    (names.get(&node.name), connection.span),
                );
            }
        }
        let mut routes = Vec::from_iter(routes);
        routes.order_by_key(|((purpose, _), _)| *purpose);

        if !routes.is_empty() {
            self.sheet.heading("Connections");
        }
        for ((_, route), mut callers) in routes {
            // Two nodes that advertise one address are two connections for each caller.
            callers.dedup_by_key(|(node, _)| *node);
            let from = origins::nodes(callers.iter().map(|(node, _)| *node));
            let places = origins::places(callers.iter().map(|(_, place)| *place), &self.views);
            self.sheet.row(4, &route, &format!("from {from} ({places})"));
        }
    }

    fn clients(&mut self, cluster: &Cluster, names: &ShortNames<'_>) {
        for client in &cluster.clients {
            let versions = client.versions.describe();
            let versions = if versions.is_empty() { String::new() } else { format!("  Kafka {versions}") };
            self.sheet.heading(&format!(
                "Client {}  {}{versions}",
                plain(&names.both(&client.name)),
                client.kind
            ));
            client.files.iter().for_each(|file| self.sheet.row(4, "", &plain(file)));
            self.connections(&client.connections, names);
        }
        for tool in &cluster.tools {
            self.sheet.heading(&format!("Client {}  command", plain(&tool.name)));
            self.connections(&tool.connections, names);
        }
    }

    fn connections(&mut self, connections: &[Connection], names: &ShortNames<'_>) {
        for connection in connections {
            self.sheet.row(4, &self.route(connection, names), &self.views.line(connection.span));
        }
    }

    fn route(&self, connection: &Connection, names: &ShortNames<'_>) -> String {
        let mark = self.marks.at([connection.span]);
        let see = mark.map(|mark| format!("; {}", self.sheet.screen.painted(BOLD, &format!("see {mark}"))));
        format!("{}{}", plain(&route(connection, names)), see.unwrap_or_default())
    }
}

/// `connects to kafka:9094 with SASL_SSL and PLAIN as ann, reaches listener EXTERNAL of kafka (PLAINTEXT), then to the advertised localhost:19094`.
pub(super) fn route(connection: &Connection, names: &ShortNames<'_>) -> String {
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
        part(", reaches listener ", answer.as_deref(), ""),
        part(" (", connection.protocol.as_deref(), ")"),
        part(", then to the advertised ", sent_to.as_deref(), ""),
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
    out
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
        "cluster" => format!("same as {text}"),
        "path" => format!("from the name {text}"),
        "setting" => format!("{text} is set"),
        _ => text.clone(),
    };
    format!("Kafka {versions} ({from})")
}
