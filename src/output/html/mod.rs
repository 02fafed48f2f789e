//! One page for people who did not run the program: for each cluster its verdict, a picture, the findings with their source lines, and what
//! each node runs with. It needs no network and runs no scripts. Its markup is also valid XML, so that tests can read it.

mod checklist;
mod controls;
mod source;

use std::io;

use super::full::sections::{FindingGroup, by_cluster};
use super::picture::{self, Picture, PictureSize};
use super::steps::as_html;
use super::summary::{Checklist, FindingsPosition, NOT_CHECKED, Summary, SummaryDepth, SummaryOptions};
use super::xml::text;
use super::{Views, capital, noun, show};
use crate::members::ClusterMembers;
use crate::names::ShortNames;
use crate::output::text::{OutputAudience, tamed};
use controls::NoControls;
use kraftlint_checks::diagnostic::{Code, Severity};
use kraftlint_checks::report::{Client, Cluster, Node, Report};
use kraftlint_model::RowRef as _;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::Span;

pub(crate) use controls::HtmlControls;

const HEAD: &str = concat!(
    "<meta charset=\"utf-8\"/>\n<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\"/>\n",
    "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src 'unsafe-inline'\"/>\n",
);

const OTHER_FILES: &str = "Other files";

/// Other places of a fault that are listed.
const MOST_PLACES: usize = 20;

pub(super) fn write(report: &Report, out: &mut dyn io::Write) -> io::Result<()> {
    tamed(OutputAudience::Xml, out, |out| HtmlPage::new(report, &NoControls).write(out))
}

/// The report, or parts of it.
pub(crate) struct HtmlPage<'r> {
    report: &'r Report,
    views: Views<'r>,
    members: ClusterMembers<'r>,
    summary: Summary<'r>,
    controls: &'r dyn HtmlControls,
}

/// What the page has about one cluster.
struct Part<'p> {
    id: usize,
    cluster: &'p Cluster,
    names: ShortNames<'p>,
    checklist: Option<&'p Checklist>,
    picture: &'p Picture,
    faults: &'p [FindingGroup<'p>],
}

impl<'r> HtmlPage<'r> {
    pub(crate) fn new(report: &'r Report, controls: &'r dyn HtmlControls) -> HtmlPage<'r> {
        let (views, members) = (Views::new(&report.sources), ClusterMembers::new(report));
        let findings = if controls.starts_with_findings() {
            FindingsPosition::Nearby
        } else {
            FindingsPosition::Elsewhere
        };
        let reader = SummaryOptions::new(SummaryDepth::Page, findings);
        HtmlPage { report, controls, views, members, summary: Summary::of(report, reader) }
    }

    fn write(&self, out: &mut dyn io::Write) -> io::Result<()> {
        let found = text(&self.summary.totals.found(false));
        writeln!(
            out,
            "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n{HEAD}<title>kraftlint: {found}</title>"
        )?;
        writeln!(out, "<style>\n{}{}</style>\n</head>\n<body>", include_str!("page.css"), picture::STYLE)?;
        writeln!(out, "<header>\n<h1>kraftlint</h1>\n<p>{}</p>\n</header>\n<main>", prose(&self.summary()))?;
        self.clusters(out)?;
        writeln!(out, "</main>\n</body>\n</html>")
    }

    /// `Found 3 errors`, as plain text.
    pub(crate) fn summary(&self) -> String {
        let totals = &self.summary.totals;
        let sentences = [Some(totals.found(false)), totals.not_shown(), totals.incomplete()];
        Vec::from_iter(sentences.into_iter().flatten()).join(" ")
    }

    /// All that is below the summary.
    pub(crate) fn clusters(&self, out: &mut dyn io::Write) -> io::Result<()> {
        let (report, summary) = (self.report, &self.summary);
        let (pictures, faults) = (picture::all(report), by_cluster(&summary.sections));
        write!(out, "{}", checklist::contents(summary))?;

        let with_nodes = summary.clusters.iter().map(|checklist| (checklist.at, Some(checklist)));
        let only_clients = report.clusters.entries().filter(|(_, cluster)| cluster.nodes.is_empty());
        for (at, checklist) in with_nodes.chain(only_clients.map(|(at, _)| (at, None))) {
            let id = at.position();
            let Some((cluster, picture)) = report.clusters.get(at).zip(pictures.get(id)) else { continue };
            let faults = faults.get(&Some(at)).map_or(&[][..], Vec::as_slice);
            self.cluster(
                &Part { id, cluster, names: ShortNames::of(cluster), checklist, picture, faults },
                out,
            )?;
        }

        if let Some(faults) = faults.get(&None) {
            writeln!(out, "<section id=\"other\">\n<h2>{OTHER_FILES}</h2>")?;
            self.findings("other", faults, out)?;
            writeln!(out, "</section>")?;
        }
        if !summary.entries.is_empty() {
            let entries = checklist::entries(&summary.entries);
            writeln!(out, "<section>\n<h2>{NOT_CHECKED}</h2>\n{}</section>", self.controls.advice(entries))?;
        }
        Ok(())
    }

    /// The findings alone, whatever their cluster.
    #[cfg(target_family = "wasm")]
    pub(crate) fn only_findings(&self, out: &mut dyn io::Write) -> io::Result<()> {
        self.summary.faults().try_for_each(|fault| self.fault(fault, "", out))
    }

    /// `path:line`
    fn place(&self, span: Span) -> String {
        self.controls.place(text(&self.views.line(span)), span)
    }

    fn cluster(&self, part: &Part<'_>, out: &mut dyn io::Write) -> io::Result<()> {
        let Part { id, cluster, names, picture, faults, .. } = part;
        writeln!(out, "<section id=\"c{id}\">\n<h2>{}</h2>", text(&capital(&picture.title)))?;
        write!(out, "{}", self.controls.advice(part.checklist.map(checklist::verdict).unwrap_or_default()))?;
        if self.controls.starts_with_findings() {
            self.findings(&format!("c{id}"), faults, out)?;
        }
        write!(out, "{}", self.controls.advice(self.checks(part)))?;

        let all = cluster.nodes.iter().map(|n| &n.name).chain(cluster.clients.iter().map(|c| &c.name));
        let places: HashMap<&str, usize> = all.map(String::as_str).zip(0..).collect();
        let anchor = |name: &str| places.get(name).map(|i| format!("c{id}-{i}"));
        let link = |name: &str| anchor(name).map(|anchor| format!("#{anchor}"));
        picture::inline(picture, PictureSize::Wide, &link, out)?;
        picture::inline(picture, PictureSize::Narrow, &link, out)?;
        if !self.controls.starts_with_findings() {
            writeln!(out, "<h3>Findings</h3>")?;
            self.findings(&format!("c{id}"), faults, out)?;
        }

        if !cluster.nodes.is_empty() {
            writeln!(out, "<h3>Settings of each node</h3>")?;
        }
        let id = |name: &str| anchor(name).unwrap_or_default();
        cluster.nodes.iter().try_for_each(|node| self.node(&id(&node.name), node, names, out))?;
        if !cluster.clients.is_empty() {
            writeln!(out, "<h3>Clients</h3>")?;
        }
        cluster.clients.iter().try_for_each(|client| self.client(&id(&client.name), client, names, out))?;
        writeln!(out, "</section>")
    }

    /// The rows of its checklist, and what could not be checked.
    fn checks(&self, part: &Part<'_>) -> String {
        let Some(list) = part.checklist else { return String::new() };
        let rule = |code: Code| match part.faults.iter().any(|fault| fault.first.code == code) {
            true => format!("<a href=\"#c{}-{id}\">{id}</a>", part.id, id = code.id()),
            false => code.id().to_owned(),
        };
        checklist::rows(&list.rows, &rule, &|span| self.place(span)) + &checklist::entries(&list.entries)
    }

    /// Errors and warnings, then the hints, which are folded.
    fn findings(
        &self,
        section: &str,
        faults: &[FindingGroup<'_>],
        out: &mut dyn io::Write,
    ) -> io::Result<()> {
        let (hints, others): (Vec<_>, Vec<_>) =
            faults.iter().partition(|f| f.first.severity == Severity::Info);
        if others.is_empty() {
            writeln!(out, "<p>No errors and no warnings.</p>")?;
        }
        let mut seen = HashSet::default();
        let mut write = |fault: &FindingGroup<'_>, out: &mut dyn io::Write| {
            // The checklist links to the first finding of a rule.
            let code = fault.first.code;
            let id =
                if seen.insert(code) { format!(" id=\"{section}-{}\"", code.id()) } else { String::new() };
            self.fault(fault, &id, out)
        };
        others.into_iter().try_for_each(|fault| write(fault, out))?;
        if !hints.is_empty() {
            writeln!(out, "<details>\n<summary>{}</summary>", super::count(hints.len(), "hint"))?;
            hints.into_iter().try_for_each(|fault| write(fault, out))?;
            writeln!(out, "</details>")?;
        }
        Ok(())
    }

    fn fault(&self, fault: &FindingGroup<'_>, id: &str, out: &mut dyn io::Write) -> io::Result<()> {
        let (severity, body) = (noun(fault.first.severity), written(|out| self.explain(fault, out)));
        write!(out, "<article class=\"{severity}\"{id}>\n{}", self.controls.advice(body))?;
        writeln!(
            out,
            "{}\n</article>",
            self.controls.footer(fault.first, &Vec::from_iter(fault.all().skip(1)))
        )
    }

    fn explain(&self, fault: &FindingGroup<'_>, out: &mut dyn io::Write) -> io::Result<()> {
        let d = &*fault.shown();
        let (severity, names) = (noun(d.severity), self.members.short_names(d, self.report));
        writeln!(out, "<h4><b>{severity}</b> {}</h4>", prose(&names.in_finding(d, &d.message)))?;
        source::write(d, &self.views, names, self.controls, out)?;
        if !fault.others.iter().all(|other| fault.is_on_same_client(other)) {
            let spans = fault.others.iter().take(MOST_PLACES).map(|d| d.primary.span);
            let places = spans.map(|span| self.controls.place(text(&self.views.place(span)), span));
            let more = fault.others.len().saturating_sub(MOST_PLACES);
            let more = if more > 0 { format!(" and {more} more") } else { String::new() };
            writeln!(out, "<p class=\"dim\">Also at {}{more}</p>", places.collect::<Vec<_>>().join(", "))?;
        }
        if !d.help.is_empty() {
            writeln!(out, "<div class=\"help\">{}</div>", as_html(&fault.help(names), "\n", text, prose))?;
        }
        Ok(())
    }

    fn node(&self, id: &str, node: &Node, names: &ShortNames<'_>, out: &mut dyn io::Write) -> io::Result<()> {
        let cluster_id = node.cluster_id.as_ref().map(|id| format!("  cluster id {id}")).unwrap_or_default();
        writeln!(
            out,
            "<details>\n<summary>{} <span>{}</span></summary>",
            text(&names.both(&node.name)),
            text(&(show::about(node) + &cluster_id))
        )?;
        // A link to what is inside opens the details.
        writeln!(out, "<table id=\"{id}\">\n<tr><th>Setting</th><th>Value</th><th>From</th></tr>")?;
        for setting in node.settings.iter().filter(|s| s.origin != "default") {
            let value = self.views.value(&setting.key, &setting.value, setting.span);
            let value = kraftlint_checks::diagnostic::mask::only_harmless(&setting.key, &value);
            let place = setting.span.map(|span| self.place(span)).unwrap_or_default();
            let origin = format!("{} {place}", text(&setting.origin.replace('_', " ")));
            writeln!(
                out,
                "<tr><td>{}</td><td>{}</td><td>{origin}</td></tr>",
                text(&setting.key),
                text(&value)
            )?;
        }
        writeln!(out, "</table>\n</details>")
    }

    fn client(
        &self,
        id: &str,
        client: &Client,
        names: &ShortNames<'_>,
        out: &mut dyn io::Write,
    ) -> io::Result<()> {
        writeln!(
            out,
            "<details>\n<summary>{} <span>{}</span></summary>\n<ul id=\"{id}\">",
            text(&names.both(&client.name)),
            client.kind
        )?;
        for connection in &client.connections {
            let place = self.place(connection.span);
            let route = show::route(connection, names);
            writeln!(out, "<li>{} <span class=\"dim\">{place}</span></li>", text(&route))?;
        }
        writeln!(out, "</ul>\n</details>")
    }
}

/// What `write` writes.
pub(crate) fn written(write: impl FnOnce(&mut dyn io::Write) -> io::Result<()>) -> String {
    let mut bytes = Vec::new();
    // Into memory, writing cannot fail.
    _ = write(&mut bytes);
    String::from_utf8_lossy(&bytes).into_owned()
}

/// Sentences, with `<code>` for what they have in backticks.
pub(crate) fn prose(sentences: &str) -> String {
    let (mut html, mut rest) = (String::new(), sentences);
    while let Some((before, open)) = rest.split_once('`')
        && let Some((code, after)) = open.split_once('`')
    {
        html += &format!("{}<code>{}</code>", text(before), text(code));
        rest = after;
    }
    html + &text(rest)
}
