//! A cluster as a picture: cards for its nodes, voters and clients, and links from each client to the nodes that answer it.
//!
//! This module decides what is in the picture. `layout` places it, `svg` and `mermaid` draw it.

mod layout;
mod mermaid;
mod svg;

use std::io;

use super::{Views, count};
use crate::output::text::{Audience, tamed};
use engine::diagnostic::{Severity, mask};
use engine::report::{Client, Cluster, Connection, Node, Report};
use reading::source::path;

pub(super) use svg::Drawing;

/// Lines of a card about its listeners or servers; the others are counted.
const MOST_LINES: usize = 4;

/// One cluster.
pub(super) struct Picture {
    pub(super) title: String,
    /// Clients first, then brokers, controllers and voters without a node.
    pub(super) cards: Vec<Card>,
    pub(super) links: Vec<Link>,
}

pub(super) struct Card {
    pub(super) kind: Kind,
    /// The name of a node or client in the report.
    pub(super) name: String,
    /// The same without its host or folder.
    pub(super) title: String,
    pub(super) lines: Vec<String>,
    /// The worst finding, and how many there are.
    pub(super) mark: Option<(Severity, String)>,
    pub(super) host: Option<String>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    Client,
    /// Also one that is a controller too.
    Broker,
    Controller,
    /// A voter that no node in the files matches.
    MissingVoter,
}

/// From a client to a node, as indexes of their cards.
pub(super) struct Link {
    pub(super) from: usize,
    pub(super) to: usize,
    /// The listener that answers.
    pub(super) text: String,
    pub(super) is_broken: bool,
}

/// Writes every cluster as a diagram for Markdown.
///
/// # Errors
/// If writing to `out` fails.
pub fn mermaid(report: &Report, out: &mut dyn io::Write) -> io::Result<()> {
    tamed(Audience::People, out, |out| {
        all(report).iter().try_for_each(|picture| mermaid::write(picture, out))
    })
}

/// Writes every cluster into one SVG file.
///
/// # Errors
/// If writing to `out` fails.
pub fn svg(report: &Report, out: &mut dyn io::Write) -> io::Result<()> {
    tamed(Audience::Xml, out, |out| svg::file(&all(report), out))
}

fn all(report: &Report) -> Vec<Picture> {
    let views = Views::new(&report.sources);
    report.clusters.iter().map(|cluster| Picture::of(cluster, report, &views)).collect()
}

impl Picture {
    pub(super) fn of(cluster: &Cluster, report: &Report, views: &Views<'_>) -> Picture {
        let mut nodes: Vec<&Node> = cluster.nodes.iter().collect();
        nodes.sort_by_key(|node| (kind(node), node.id));
        let clients = cluster.clients.iter().map(|client| of_client(client, report));
        let mut cards: Vec<Card> = clients.collect();
        cards.extend(nodes.iter().map(|node| of_node(node, report, views)));
        cards.extend(missing_voters(cluster));
        let first = cluster.clients.len();
        let mut links: Vec<Link> = Vec::new();
        for (from, client) in cluster.clients.iter().enumerate() {
            for connection in &client.connections {
                let Some((name, listener)) = &connection.answer else { continue };
                let Some(to) = nodes.iter().position(|node| node.name == *name).map(|at| at + first) else {
                    continue;
                };
                let is_broken = worst(report, connection) > Some(Severity::Info);
                match links.iter_mut().find(|link| link.from == from && link.to == to) {
                    Some(link) => link.is_broken |= is_broken,
                    None => links.push(Link { from, to, text: listener.clone(), is_broken }),
                }
            }
        }
        Picture { title: title(cluster), cards, links }
    }
}

/// What a cluster is called above its picture.
pub(super) fn title(cluster: &Cluster) -> String {
    match (cluster.nodes.is_empty(), !cluster.lacks_nodes()) {
        (true, _) => "clients of clusters that are not here".to_owned(),
        (false, true) if cluster.name == "cluster" => cluster.name.clone(),
        (false, true) => format!("cluster {}", cluster.name),
        (false, false) => format!("cluster {} (not all of its nodes are here)", cluster.name),
    }
}

fn kind(node: &Node) -> Kind {
    let is_controller =
        node.roles.as_ref().is_some_and(|roles| roles.iter().all(|role| role == "controller"));
    if is_controller && node.roles.as_ref().is_some_and(|roles| !roles.is_empty()) {
        Kind::Controller
    } else {
        Kind::Broker
    }
}

fn of_node(node: &Node, report: &Report, views: &Views<'_>) -> Card {
    let id = node.id.map_or("id not known".to_owned(), |id| format!("id {id}"));
    let roles = match node.roles.as_deref() {
        None => "roles not known".to_owned(),
        Some([]) => "no roles".to_owned(),
        Some(roles) => roles.join(", "),
    };
    let is_voter = node.voters.iter().flatten().any(|voter| voter_id(voter) == node.id && node.id.is_some());
    let mut lines = vec![format!("{id}, {roles}{}", if is_voter { ", voter" } else { "" })];
    let setting = node.settings.iter().find(|s| s.key == "advertised.listeners");
    let advertised = setting.map(|s| views.value(&s.key, &s.value, s.span)).unwrap_or_default();
    let listeners = node.listeners.iter().flatten().map(|listener| {
        let (name, address) = listener.split_once("://").unwrap_or((listener, ""));
        let others = advertised.split(',').filter_map(|entry| entry.trim().split_once("://"));
        let told = others.filter(|(other, _)| *other == name).map(|(_, address)| address).next();
        mask::mask_lines(&format!("{name} {}", told.unwrap_or(address))).into_owned()
    });
    lines.extend(few(listeners.collect()));
    let of_host = node.host.as_ref().map(|host| format!("{host}/"));
    let title = of_host.and_then(|host| node.name.strip_prefix(&host)).unwrap_or(&node.name).to_owned();
    let about = report.diagnostics.iter().filter(|d| d.nodes.contains(&node.name)).map(|d| d.severity);
    Card {
        kind: kind(node),
        name: node.name.clone(),
        title,
        lines,
        mark: mark(about),
        host: node.host.clone(),
    }
}

fn of_client(client: &Client, report: &Report) -> Card {
    let mut asked: Vec<String> = Vec::new();
    for connection in &client.connections {
        let unknown = if connection.answer.is_none() { " (no match)" } else { "" };
        let line = format!("asks {}{unknown}", mask::mask_lines(&connection.asked));
        if !asked.contains(&line) {
            asked.push(line);
        }
    }
    let about = client.connections.iter().filter_map(|connection| worst(report, connection));
    let folder = path::parent(&client.name);
    let what =
        if folder.is_empty() { client.kind.to_owned() } else { format!("{} in {folder}", client.kind) };
    let lines = std::iter::once(what).chain(few(asked)).collect();
    Card {
        kind: Kind::Client,
        name: client.name.clone(),
        title: path::file_name(&client.name).to_owned(),
        lines,
        mark: mark(about),
        host: None,
    }
}

fn missing_voters(cluster: &Cluster) -> Vec<Card> {
    let mut voters: Vec<&String> =
        cluster.nodes.iter().flat_map(|node| node.voters.iter().flatten()).collect();
    voters.sort();
    voters.dedup();
    let has_node =
        |voter: &str| cluster.nodes.iter().any(|node| node.id.is_some() && node.id == voter_id(voter));
    let missing = voters.into_iter().filter(|voter| !has_node(voter));
    missing
        .map(|voter| Card {
            kind: Kind::MissingVoter,
            name: String::new(),
            title: mask::mask_lines(voter).into_owned(),
            lines: vec!["a voter without a node here".to_owned()],
            mark: None,
            host: None,
        })
        .collect()
}

fn voter_id(voter: &str) -> Option<i64> {
    voter.split_once('@')?.0.trim().parse().ok()
}

/// The severity of the worst finding at the address that is asked.
fn worst(report: &Report, connection: &Connection) -> Option<Severity> {
    let asked = report.sources.origin(connection.span);
    let is_there = |d: &&engine::diagnostic::Diagnostic| {
        d.labels()
            .any(|(l, _)| l.span.file == asked.file && l.span.start < asked.end && asked.start < l.span.end)
    };
    report.diagnostics.iter().filter(is_there).map(|d| d.severity).max()
}

/// `2 errors`, without those that are less serious.
fn mark(findings: impl Iterator<Item = Severity>) -> Option<(Severity, String)> {
    let findings: Vec<Severity> = findings.filter(|severity| *severity > Severity::Info).collect();
    let worst = *findings.iter().max()?;
    let number = findings.iter().filter(|severity| **severity == worst).count();
    Some((worst, count(number, worst.name())))
}

fn few(mut lines: Vec<String>) -> Vec<String> {
    let more = lines.len().saturating_sub(MOST_LINES);
    if more > 1 {
        lines.truncate(MOST_LINES);
        lines.push(format!("and {more} more"));
    }
    lines
}
