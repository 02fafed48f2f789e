//! A cluster as a picture: cards for its clients, brokers and controllers, and links from each client to the nodes that answer it.
//!
//! This module decides what is in the picture. `layout` places it, `svg` and `mermaid` draw it.

mod layout;
mod mermaid;
mod svg;

use std::io;

use super::Views;
use super::marks::{FindingMark, FindingMarks};
use super::summary::{Checklist, FindingsPosition, Grade, Summary, SummaryDepth, SummaryOptions};
use crate::names::{OTHER_CLIENTS, ShortNames};
use crate::output::text::{OutputAudience, tamed};
use kraftlint_checks::diagnostic::{Severity, mask};
use kraftlint_checks::report::{Client, Cluster, Connection, Node, Report};
use kraftlint_knowledge::kafka::address;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::sort::{StableSort as _, distinct};
use kraftlint_reading::source::path;

pub(super) use layout::PictureSize;
pub(super) use svg::{STYLE, inline};

/// Lines of a card about its listeners or servers; the others are counted.
const MOST_LINES: usize = 4;

/// One cluster.
#[derive(Default)]
pub(super) struct Picture {
    pub(super) title: String,
    /// Whether the cluster forms, and how bad that is.
    verdict: Option<(String, Grade)>,
    /// What its controllers are called together.
    quorum: String,
    /// In the order of their kinds.
    cards: Vec<Card>,
    /// The findings that all nodes of a kind have. Their cards do not repeat them, so that the odd one stands out.
    shared: Vec<(Kind, FindingMark)>,
    links: Vec<Link>,
}

#[derive(Default)]
struct Card {
    kind: Kind,
    /// The name of a node or client in the report.
    name: String,
    /// Its short name.
    title: String,
    /// What a small card says in place of its `lines`.
    brief: String,
    lines: Vec<String>,
    mark: Option<FindingMark>,
    host: Option<String>,
    /// True if an error may keep it out of the cluster.
    is_out: bool,
}

#[derive(Debug, Default, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Kind {
    #[default]
    Client,
    Broker,
    /// Also one that is a broker too.
    Controller,
    /// A voter that no node in the files matches.
    MissingVoter,
}

impl Kind {
    fn is_in_quorum(self) -> bool {
        self >= Kind::Controller
    }
}

/// From a client to a node, as indexes of their cards.
struct Link {
    from: usize,
    to: usize,
    /// The listener that answers.
    text: String,
    is_broken: bool,
}

/// Writes every cluster as a diagram for Markdown.
///
/// # Errors
/// If writing to `out` fails.
pub fn mermaid(report: &Report, out: &mut dyn io::Write) -> io::Result<()> {
    tamed(OutputAudience::People, out, |out| {
        all(report).iter().try_for_each(|picture| mermaid::write(picture, out))
    })
}

/// Writes every cluster into one SVG file.
///
/// # Errors
/// If writing to `out` fails.
pub fn svg(report: &Report, out: &mut dyn io::Write) -> io::Result<()> {
    tamed(OutputAudience::Xml, out, |out| svg::file(&all(report), out))
}

/// One for each cluster.
pub(super) fn all(report: &Report) -> Vec<Picture> {
    let (views, marks) = (Views::new(&report.sources), FindingMarks::new(report));
    let summary = Summary::of(report, SummaryOptions::new(SummaryDepth::Page, FindingsPosition::Elsewhere));
    let checklists = HashMap::from_iter(summary.clusters.iter().map(|checklist| (checklist.at, checklist)));
    let clusters = report.clusters.entries();
    clusters.map(|(at, cluster)| Picture::of(cluster, checklists.get(&at).copied(), &marks, &views)).collect()
}

impl Picture {
    fn shared(&self, kind: Kind) -> Option<&FindingMark> {
        self.shared.iter().find(|(of, _)| *of == kind).map(|(_, mark)| mark)
    }

    fn of(
        cluster: &Cluster,
        checklist: Option<&Checklist>,
        marks: &FindingMarks<'_>,
        views: &Views<'_>,
    ) -> Picture {
        let mut nodes: Vec<&Node> = cluster.nodes.iter().collect();
        nodes.order_by_key(|node| (kind(node), node.id));
        let has_hosts = nodes.windows(2).any(|pair| matches!(pair, [a, b] if a.host != b.host));
        let errors = cluster
            .formation
            .iter()
            .flat_map(|formation| &formation.obstacles)
            .filter(|o| o.severity == Severity::Error);
        let out: HashSet<&String> = errors.flat_map(|obstacle| &obstacle.nodes).collect();
        let mut cards: Vec<Card> = cluster.clients.iter().map(|client| of_client(client, marks)).collect();
        let (names, domain) = (ShortNames::of(cluster), shared_domain(cluster).unwrap_or_default());
        cards.extend(nodes.iter().map(|node| Card {
            mark: marks.of_node(&node.name),
            is_out: out.contains(&node.name),
            ..of_node(node, names.get(&node.name).trim_end_matches(domain), has_hosts, views)
        }));
        let shared =
            [Kind::Broker, Kind::Controller].map(|kind| Some((kind, take_shared(&mut cards, kind)?)));
        cards.extend(missing_voters(cluster));
        let places: HashMap<&str, usize> =
            nodes.iter().map(|node| node.name.as_str()).zip(cluster.clients.len()..).collect();
        let clients = cluster.clients.iter().enumerate();
        Picture {
            title: checklist.map_or(OTHER_CLIENTS.to_owned(), |list| format!("cluster {}", list.name)),
            verdict: checklist.map(|list| (list.caption(), list.grade)),
            quorum: match cluster.formation.as_ref().and_then(|formation| formation.voters) {
                Some(1) => "Quorum: 1 voter".to_owned(),
                Some(voters) => format!("Quorum: {} of {voters} voters must be up", voters / 2 + 1),
                None => "Quorum".to_owned(),
            },
            links: clients.flat_map(|(from, client)| links(from, client, &places, marks)).collect(),
            cards,
            shared: shared.into_iter().flatten().collect(),
        }
    }
}

/// Removes and returns the findings that all cards of a kind share, if there are more than two such cards.
fn take_shared(cards: &mut [Card], kind: Kind) -> Option<FindingMark> {
    let mut cards: Vec<&mut Card> = cards.iter_mut().filter(|card| card.kind == kind).collect();
    if cards.len() <= 2 {
        return None;
    }

    let mut shared = cards.first()?.mark.clone()?;
    for card in cards.iter().skip(1) {
        shared = shared.and(card.mark.as_ref()?)?;
    }

    for card in &mut cards {
        card.mark = card.mark.take().and_then(|mark| mark.without(&shared));
    }
    Some(shared)
}

/// One link to each node that answers the client.
fn links(from: usize, client: &Client, places: &HashMap<&str, usize>, marks: &FindingMarks<'_>) -> Vec<Link> {
    // A finding points to one address, but whichever broker answers on that listener sends the client to the same ones.
    let route = |c: &Connection| Some((c.answer.as_ref()?.1.clone(), c.speaks.clone()));
    let marked = client.connections.iter().filter(|connection| marks.at([connection.span]).is_some());
    let broken: HashSet<_> = marked.filter_map(route).collect();
    let mut links: Vec<Link> = Vec::new();
    for connection in &client.connections {
        let Some((node, listener)) = &connection.answer else { continue };
        let Some(to) = places.get(node.as_str()).copied() else { continue };
        let is_broken = route(connection).is_some_and(|route| broken.contains(&route));
        match links.iter_mut().find(|link| link.to == to) {
            Some(link) => link.is_broken |= is_broken,
            None => links.push(Link { from, to, text: listener.clone(), is_broken }),
        }
    }
    links
}

fn kind(node: &Node) -> Kind {
    if node.roles.iter().flatten().any(|role| role == "controller") { Kind::Controller } else { Kind::Broker }
}

/// `.example.net`, if all nodes are named after hosts in that domain.
fn shared_domain(cluster: &Cluster) -> Option<&str> {
    let first = path::file_name(cluster.nodes.first()?.host.as_ref()?);
    let mut domains = first.match_indices('.').filter_map(|(dot, _)| first.get(dot..));
    let shared = domains.find(|domain| cluster.nodes.iter().all(|node| node.name.ends_with(domain)))?;
    // The end of an IP address is not a domain.
    shared.ends_with(char::is_alphabetic).then_some(shared)
}

/// `has_hosts` says whether the nodes of its cluster are on several.
fn of_node(node: &Node, title: &str, has_hosts: bool, views: &Views<'_>) -> Card {
    let value = |key: &str| {
        let setting = node.settings.iter().find(|setting| setting.key == key)?;
        Some(mask::mask_lines(&views.value(key, &setting.value, setting.span)).into_owned())
    };
    let id = node.id.map_or("id not known".to_owned(), |id| format!("id {id}"));
    let roles = match node.roles.as_deref() {
        None => "roles not known".to_owned(),
        Some([]) => "no roles".to_owned(),
        Some(roles) => roles.join(", "),
    };
    let is_voter = node.voters.iter().flatten().any(|voter| voter_id(voter) == node.id && node.id.is_some());
    let mut lines = vec![format!("{id}, {roles}{}", if is_voter { ", voter" } else { "" })];
    let host = node.host.as_ref().filter(|host| has_hosts && path::file_name(host) != title);
    let place =
        [host.map(|host| format!("on {host}")), value("broker.rack").map(|rack| format!("rack {rack}"))];
    lines.extend(place.into_iter().flatten().reduce(|host, rack| format!("{host}, {rack}")));

    let advertised = value("advertised.listeners").unwrap_or_default();
    let protocols = value("listener.security.protocol.map").unwrap_or_default();
    let listeners = node.listeners.iter().flatten().map(|listener| {
        let (name, address) = address::split_scheme(listener).unwrap_or((listener, ""));
        let protocol = entry(&protocols, name, ":").filter(|protocol| *protocol != name);
        let protocol = protocol.map(|protocol| format!(" ({protocol})")).unwrap_or_default();
        let address = entry(&advertised, name, "://").unwrap_or(address);
        mask::mask_lines(&format!("{name} {address}{protocol}")).into_owned()
    });
    lines.extend(few(listeners.collect()));
    Card {
        kind: kind(node),
        name: node.name.clone(),
        title: title.to_owned(),
        brief: match host {
            Some(host) if *host != node.name => {
                format!("{id}, {}", path::file_name(host))
            }
            _ => id,
        },
        lines,
        host: node.host.clone(),
        ..Card::default()
    }
}

/// What a list such as `A:x,B:y` has for the listener `name`.
fn entry<'l>(list: &'l str, name: &str, separator: &str) -> Option<&'l str> {
    list.split(',').find_map(|entry| entry.trim().strip_prefix(name)?.strip_prefix(separator))
}

fn of_client(client: &Client, marks: &FindingMarks<'_>) -> Card {
    let mut addresses: Vec<String> = Vec::new();
    for connection in &client.connections {
        let unknown = if connection.answer.is_none() { " (no match)" } else { "" };
        let line = format!("to {}{unknown}", mask::mask_lines(&connection.asked));
        if !addresses.contains(&line) {
            addresses.push(line);
        }
    }
    let folder = path::parent(&client.name);
    let what =
        if folder.is_empty() { client.kind.to_owned() } else { format!("{} in {folder}", client.kind) };
    Card {
        kind: Kind::Client,
        name: client.name.clone(),
        title: path::file_name(&client.name).to_owned(),
        brief: client.kind.to_owned(),
        lines: std::iter::once(what).chain(few(addresses)).collect(),
        mark: marks.of_client(client),
        ..Card::default()
    }
}

/// In a complete cluster, a voter whose id no node has is a node with the wrong id.
fn missing_voters(cluster: &Cluster) -> Vec<Card> {
    let ids: HashSet<i64> = cluster.nodes.iter().filter_map(|node| node.id).collect();
    let voters = distinct(cluster.nodes.iter().flat_map(|node| node.voters.iter().flatten()));
    let is_missing =
        |voter: &&String| !cluster.complete && voter_id(voter).is_none_or(|id| !ids.contains(&id));
    let card = |voter: &String| Card {
        kind: Kind::MissingVoter,
        title: mask::mask_lines(voter).into_owned(),
        brief: "not in the files".to_owned(),
        lines: vec!["a voter that is not in these files".to_owned()],
        ..Card::default()
    };
    voters.into_iter().filter(is_missing).map(card).collect()
}

fn voter_id(voter: &str) -> Option<i64> {
    voter.split_once('@')?.0.trim().parse().ok()
}

fn few(mut lines: Vec<String>) -> Vec<String> {
    let more = lines.len().saturating_sub(MOST_LINES);
    if more > 1 {
        lines.truncate(MOST_LINES);
        lines.push(format!("and {more} more"));
    }
    lines
}
