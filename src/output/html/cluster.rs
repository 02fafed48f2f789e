//! Renders the section about one cluster: its verdict, checks, picture, findings, nodes and clients.

use std::io;

use super::{HtmlPage, checklist};
use crate::names::ShortNames;
use crate::output::capital;
use crate::output::full::sections::FindingGroup;
use crate::output::picture::{self, Picture, PictureSize};
use crate::output::show::{describe_connection, describe_node};
use crate::output::summary::Checklist;
use crate::output::xml::text;
use kraftlint_checks::diagnostic::Code;
use kraftlint_checks::report::{Client, Cluster, Node};
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::Span;

/// The contents of the section about one cluster.
pub(super) struct ClusterSection<'p> {
    /// The HTML id of the section, such as `c0`. All ids inside the section start with it.
    pub(super) id: String,
    pub(super) cluster: &'p Cluster,
    /// `None` for a cluster that consists only of clients.
    pub(super) checklist: Option<&'p Checklist>,
    pub(super) picture: &'p Picture,
    pub(super) groups: &'p [FindingGroup<'p>],
}

impl HtmlPage<'_> {
    pub(super) fn write_cluster(
        &self,
        section: &ClusterSection<'_>,
        out: &mut dyn io::Write,
    ) -> io::Result<()> {
        let ClusterSection { id, cluster, picture, groups, .. } = section;
        writeln!(out, "<section id=\"{id}\">\n<h2>{}</h2>", text(&capital(&picture.title)))?;
        write!(
            out,
            "{}",
            self.controls.advice(section.checklist.map(checklist::verdict).unwrap_or_default())
        )?;
        if self.controls.starts_with_findings() {
            self.write_findings(id, groups, out)?;
        }
        write!(out, "{}", self.controls.advice(self.checks(section)))?;

        // Each card of the picture links to the details of its node or client. The style sheet shows one of the sizes.
        let member_ids = member_ids(section);
        let card_link = |name: &str| member_ids.get(name).map(|id| format!("#{id}"));
        picture::write_inline(picture, PictureSize::Wide, &card_link, out)?;
        picture::write_inline(picture, PictureSize::Narrow, &card_link, out)?;
        if !self.controls.starts_with_findings() {
            writeln!(out, "<h3>Findings</h3>")?;
            self.write_findings(id, groups, out)?;
        }

        let names = ShortNames::for_cluster(cluster);
        let id_of = |name: &str| member_ids.get(name).map_or("", String::as_str);
        if !cluster.nodes.is_empty() {
            writeln!(out, "<h3>Settings of each node</h3>")?;
        }
        for node in &cluster.nodes {
            self.write_node(id_of(&node.name), node, &names, out)?;
        }
        if !cluster.clients.is_empty() {
            writeln!(out, "<h3>Clients</h3>")?;
        }
        for client in &cluster.clients {
            self.write_client(id_of(&client.name), client, &names, out)?;
        }
        writeln!(out, "</section>")
    }

    /// Returns the table of checks, followed by what could not be checked. A rule code links to its first finding, if
    /// the section has one.
    fn checks(&self, section: &ClusterSection<'_>) -> String {
        let Some(list) = section.checklist else { return String::new() };
        let render_rule = |code: Code| {
            let rule = code.id();
            if section.groups.iter().any(|group| group.first.code == code) {
                format!("<a href=\"#{}-{rule}\">{rule}</a>", section.id)
            } else {
                rule.to_owned()
            }
        };
        let table = checklist::checks_table(&list.rows, &render_rule, &|span| self.location(span));
        table + &checklist::gap_entries(&list.entries)
    }

    /// Writes a collapsed table with the settings of `node`, leaving out defaults and masking secrets.
    fn write_node(
        &self,
        id: &str,
        node: &Node,
        names: &ShortNames<'_>,
        out: &mut dyn io::Write,
    ) -> io::Result<()> {
        let cluster_id = node.cluster_id.as_ref().map(|id| format!("  cluster id {id}")).unwrap_or_default();
        let name = text(&names.short_and_long(&node.name));
        let description = text(&(describe_node(node) + &cluster_id));
        writeln!(out, "<details>\n<summary>{name} <span>{description}</span></summary>")?;
        // The id is on the table, because browsers expand `<details>` when a link leads to something inside it.
        writeln!(out, "<table id=\"{id}\">\n<tr><th>Setting</th><th>Value</th><th>From</th></tr>")?;
        for setting in node.settings.iter().filter(|setting| setting.origin != "default") {
            let value = self.views.mask_value(&setting.key, &setting.value, setting.span);
            let location = setting.span.map(|span| self.location(span)).unwrap_or_default();
            let origin = format!("{} {location}", text(&setting.origin.replace('_', " ")));
            writeln!(
                out,
                "<tr><td>{}</td><td>{}</td><td>{origin}</td></tr>",
                text(&setting.key),
                text(&value)
            )?;
        }
        writeln!(out, "</table>\n</details>")
    }

    /// Writes a collapsed list with the connections of `client`.
    fn write_client(
        &self,
        id: &str,
        client: &Client,
        names: &ShortNames<'_>,
        out: &mut dyn io::Write,
    ) -> io::Result<()> {
        let name = text(&names.short_and_long(&client.name));
        writeln!(out, "<details>\n<summary>{name} <span>{}</span></summary>\n<ul id=\"{id}\">", client.kind)?;
        for connection in &client.connections {
            let location = self.location(connection.span);
            let route = describe_connection(connection, names);
            writeln!(out, "<li>{} <span class=\"dim\">{location}</span></li>", text(&route))?;
        }
        writeln!(out, "</ul>\n</details>")
    }

    /// Returns `path:line` as HTML, which the controls may turn into a link.
    fn location(&self, span: Span) -> String {
        self.controls.place(text(&self.views.path_and_line(span)), span)
    }
}

/// Returns the HTML id, such as `c0-2`, of each node and client of the cluster, by name.
fn member_ids<'p>(section: &ClusterSection<'p>) -> HashMap<&'p str, String> {
    let nodes = section.cluster.nodes.iter().map(|node| node.name.as_str());
    let clients = section.cluster.clients.iter().map(|client| client.name.as_str());
    nodes.chain(clients).enumerate().map(|(index, name)| (name, format!("{}-{index}", section.id))).collect()
}
