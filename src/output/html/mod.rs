//! One page for people who did not run the program: a picture of each cluster, the findings with their source lines, and what each node runs
//! with. It needs no network and runs no scripts. Its markup is also valid XML, so that tests can read it.

mod source;

use std::io;

use super::full::sections::{Fault, Section, sections};
use super::json::url;
use super::picture::{self, Drawing, Kind, Picture};
use super::summary::{noun, summary};
use super::xml::{escape, text};
use super::{Views, show};
use crate::output::text::{Audience, tamed};
use engine::cluster::{ClusterRef, Ref as _};
use engine::diagnostic::Severity;
use engine::report::{Client, Cluster, Node, Report};

/// Pictures have one column where the page is narrower than this; see `page.css`.
const HEAD: &str = concat!(
    "<meta charset=\"utf-8\"/>\n<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\"/>\n",
    "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src 'unsafe-inline'\"/>\n",
);

/// Other places of a fault that are listed.
const MOST_PLACES: usize = 20;

pub(super) fn write(report: &Report, out: &mut dyn io::Write) -> io::Result<()> {
    tamed(Audience::Xml, out, |out| Page { report, views: Views::new(&report.sources) }.write(out))
}

struct Page<'r> {
    report: &'r Report,
    views: Views<'r>,
}

impl Page<'_> {
    fn write(&self, out: &mut dyn io::Write) -> io::Result<()> {
        let summary = text(&summary(self.report));
        writeln!(
            out,
            "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n{HEAD}<title>kraftlint: {summary}</title>"
        )?;
        writeln!(out, "<style>\n{}{}</style>\n</head>\n<body>", include_str!("page.css"), Drawing::style())?;
        writeln!(out, "<header>\n<h1>kraftlint</h1>\n<p>{summary}</p>\n</header>\n<main>")?;
        let mut sections = sections(self.report, true);
        let mut clusters: Vec<_> = self.report.clusters.entries().collect();
        // Those with the worst findings first.
        let rank = |at: ClusterRef| sections.iter().position(|s| s.cluster == Some(at)).unwrap_or(usize::MAX);
        clusters.sort_by_key(|(at, _)| rank(*at));
        self.contents(&clusters, &sections, out)?;
        if let Some(at) = sections.iter().position(|section| section.cluster.is_none()) {
            writeln!(out, "<section>\n<h2>Files of no cluster, or of several</h2>")?;
            self.findings(&sections.remove(at).faults, out)?;
            writeln!(out, "</section>")?;
        }
        for (at, cluster) in clusters {
            let section = sections.iter().find(|section| section.cluster == Some(at));
            self.cluster(at, cluster, section.map_or(&[], |section| &section.faults), out)?;
        }
        writeln!(out, "</main>\n</body>\n</html>")
    }

    /// Links to the clusters, if there are several.
    fn contents(
        &self,
        clusters: &[(ClusterRef, &Cluster)],
        sections: &[Section<'_>],
        out: &mut dyn io::Write,
    ) -> io::Result<()> {
        if clusters.len() < 2 {
            return Ok(());
        }
        writeln!(out, "<ul>")?;
        for (at, cluster) in clusters {
            let faults = sections.iter().filter(|s| s.cluster == Some(*at)).flat_map(|s| &s.faults);
            let severities: Vec<Severity> = faults.map(|fault| fault.first.severity).collect();
            let count = |severity: Severity| {
                let number = severities.iter().filter(|s| **s == severity).count();
                (number > 0).then(|| super::count(number, noun(severity)))
            };
            let counts: Vec<String> =
                [Severity::Error, Severity::Warning].into_iter().filter_map(count).collect();
            let (id, title) = (at.position(), text(&picture::title(cluster)));
            writeln!(
                out,
                "<li><a href=\"#c{id}\">{title}</a> <span class=\"dim\">{}</span></li>",
                counts.join(", ")
            )?;
        }
        writeln!(out, "</ul>")
    }

    fn cluster(
        &self,
        at: ClusterRef,
        cluster: &Cluster,
        faults: &[Fault<'_>],
        out: &mut dyn io::Write,
    ) -> io::Result<()> {
        let picture = Picture::of(cluster, self.report, &self.views);
        writeln!(out, "<section id=\"c{}\">\n<h2>{}</h2>", at.position(), text(&picture.title))?;
        let anchor = |name: &str| {
            let names = cluster.nodes.iter().map(|n| &n.name).chain(cluster.clients.iter().map(|c| &c.name));
            names.into_iter().position(|known| known == name).map(|i| format!("c{}-{i}", at.position()))
        };
        let link = |card: &super::picture::Card| {
            (card.kind != Kind::MissingVoter).then(|| anchor(&card.name)).flatten().map(|id| format!("#{id}"))
        };
        writeln!(out, "<div class=\"drawing\">")?;
        Drawing { columns: None, link: &link }.write(&picture, "wide", out)?;
        Drawing { columns: Some(1), link: &link }.write(&picture, "narrow", out)?;
        writeln!(out, "</div>")?;
        let tolerance: Vec<String> = cluster.tolerance.iter().flat_map(show::tolerance).collect();
        if !tolerance.is_empty() {
            writeln!(out, "<h3>If nodes fail</h3>\n<ul>")?;
            tolerance.iter().try_for_each(|line| writeln!(out, "<li>{}</li>", text(line)))?;
            writeln!(out, "</ul>")?;
        }
        writeln!(out, "<h3>Findings</h3>")?;
        self.findings(faults, out)?;
        if !cluster.nodes.is_empty() {
            writeln!(out, "<h3>Settings of each node</h3>")?;
        }
        let id = |name: &str| anchor(name).unwrap_or_default();
        cluster.nodes.iter().try_for_each(|node| self.node(&id(&node.name), node, out))?;
        if !cluster.clients.is_empty() {
            writeln!(out, "<h3>Clients</h3>")?;
        }
        cluster.clients.iter().try_for_each(|client| self.client(&id(&client.name), client, out))?;
        writeln!(out, "</section>")
    }

    /// Errors and warnings, then the hints, which are folded.
    fn findings(&self, faults: &[Fault<'_>], out: &mut dyn io::Write) -> io::Result<()> {
        let (hints, others): (Vec<_>, Vec<_>) =
            faults.iter().partition(|f| f.first.severity == Severity::Info);
        if others.is_empty() {
            writeln!(out, "<p>No errors and no warnings.</p>")?;
        }
        others.into_iter().try_for_each(|fault| self.fault(fault, out))?;
        if !hints.is_empty() {
            writeln!(out, "<details>\n<summary>{}</summary>", super::count(hints.len(), "hint"))?;
            hints.into_iter().try_for_each(|fault| self.fault(fault, out))?;
            writeln!(out, "</details>")?;
        }
        Ok(())
    }

    fn fault(&self, fault: &Fault<'_>, out: &mut dyn io::Write) -> io::Result<()> {
        let d = fault.first;
        let (severity, url) = (noun(d.severity), url(d.code.meta()));
        writeln!(out, "<article class=\"{severity}\">\n<h4><b>{severity}</b> {}</h4>", text(&d.message))?;
        source::write(d, &self.views, out)?;
        if !fault.others.is_empty() {
            let places =
                fault.others.iter().take(MOST_PLACES).map(|d| text(&self.views.place(d.primary.span)));
            let more = fault.others.len().saturating_sub(MOST_PLACES);
            let more = if more > 0 { format!(" and {more} more") } else { String::new() };
            writeln!(
                out,
                "<p class=\"dim\">The same at {}{more}</p>",
                places.collect::<Vec<_>>().join(", ")
            )?;
        }
        if !d.help.is_empty() {
            writeln!(out, "<p>{}</p>", text(&d.help))?;
        }
        let rule = format!("{} {}", d.code.id(), text(d.rule_name()));
        writeln!(out, "<p class=\"dim\"><a href=\"{}\">{rule}</a></p>\n</article>", escape(&url))
    }

    fn node(&self, id: &str, node: &Node, out: &mut dyn io::Write) -> io::Result<()> {
        writeln!(
            out,
            "<details>\n<summary>{} <span>{}</span></summary>",
            text(&node.name),
            text(&show::about(node))
        )?;
        // A link to what is inside opens the details.
        writeln!(out, "<table id=\"{id}\">\n<tr><th>Setting</th><th>Value</th><th>From</th></tr>")?;
        for setting in node.settings.iter().filter(|s| s.origin != "default") {
            let value = self.views.value(&setting.key, &setting.value, setting.span);
            let value = engine::diagnostic::mask::only_harmless(&setting.key, &value);
            let place = setting.span.map(|span| show::place(&self.views, span)).unwrap_or_default();
            let origin = format!("{} {place}", setting.origin.replace('_', " "));
            writeln!(
                out,
                "<tr><td>{}</td><td>{}</td><td>{}</td></tr>",
                text(&setting.key),
                text(&value),
                text(&origin)
            )?;
        }
        writeln!(out, "</table>\n</details>")
    }

    fn client(&self, id: &str, client: &Client, out: &mut dyn io::Write) -> io::Result<()> {
        writeln!(
            out,
            "<details>\n<summary>{} <span>{}</span></summary>\n<ul id=\"{id}\">",
            text(&client.name),
            client.kind
        )?;
        for connection in &client.connections {
            let place = show::place(&self.views, connection.span);
            let route = show::route(connection);
            writeln!(out, "<li>{} <span class=\"dim\">{}</span></li>", text(&route), text(&place))?;
        }
        writeln!(out, "</ul>\n</details>")
    }
}
