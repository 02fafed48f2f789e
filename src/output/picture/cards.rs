//! Words the cards of a picture: what each one says about its node, client or missing voter.

use super::model::{Card, CardKind};
use crate::output::SourceViews;
use crate::output::marks::FindingMarks;
use kraftlint_checks::diagnostic::mask;
use kraftlint_checks::report::{Client, Cluster, Node};
use kraftlint_knowledge::kafka::address;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::sort::distinct;
use kraftlint_reading::source::path;

/// The number of listeners or addresses that a card shows if it has too many. The rest are only counted.
const MAX_LINES: usize = 4;

pub(super) fn node_kind(node: &Node) -> CardKind {
    let is_controller = node.roles.iter().flatten().any(|role| role == "controller");
    if is_controller { CardKind::Controller } else { CardKind::Broker }
}

/// Returns the card of `node`, without its findings. The host is only shown if the cluster `has_several_hosts`.
pub(super) fn node_card(node: &Node, title: &str, has_several_hosts: bool, views: &SourceViews<'_>) -> Card {
    let id = node.id.map_or("id not known".to_owned(), |id| format!("id {id}"));
    let mut lines = vec![format!("{id}, {}", describe_roles(node))];

    // The host is redundant if the node is named after it.
    let host = node.host.as_ref().filter(|host| has_several_hosts && path::file_name(host) != title);
    match (host, masked_setting(node, "broker.rack", views)) {
        (Some(host), Some(rack)) => lines.push(format!("on {host}, rack {rack}")),
        (Some(host), None) => lines.push(format!("on {host}")),
        (None, Some(rack)) => lines.push(format!("rack {rack}")),
        (None, None) => {}
    }
    lines.extend(truncated(describe_listeners(node, views)));

    let brief = match host {
        Some(host) if *host != node.name => format!("{id}, {}", path::file_name(host)),
        _ => id,
    };
    Card {
        kind: node_kind(node),
        name: node.name.clone(),
        title: title.to_owned(),
        brief,
        lines,
        host: node.host.clone(),
        ..Card::default()
    }
}

/// Returns the roles of `node`, followed by `voter` if its own list of voters has its id.
fn describe_roles(node: &Node) -> String {
    let roles = match node.roles.as_deref() {
        None => "roles not known".to_owned(),
        Some([]) => "no roles".to_owned(),
        Some(roles) => roles.join(", "),
    };
    let is_voter = node.id.is_some() && node.voters.iter().flatten().any(|voter| voter_id(voter) == node.id);
    if is_voter { roles + ", voter" } else { roles }
}

/// Returns a line for each listener, such as `EXTERNAL localhost:9094 (SSL)`.
///
/// The address is the advertised one, if there is one. The protocol is left out if it equals the listener's name.
fn describe_listeners(node: &Node, views: &SourceViews<'_>) -> Vec<String> {
    let advertised = masked_setting(node, "advertised.listeners", views).unwrap_or_default();
    let protocols = masked_setting(node, "listener.security.protocol.map", views).unwrap_or_default();
    let mut lines = Vec::new();
    for listener in node.listeners.iter().flatten() {
        let (name, bind_address) = address::split_scheme(listener).unwrap_or((listener, ""));
        let address = value_for_listener(&advertised, name, "://").unwrap_or(bind_address);
        let line = match value_for_listener(&protocols, name, ":") {
            Some(protocol) if protocol != name => format!("{name} {address} ({protocol})"),
            _ => format!("{name} {address}"),
        };
        lines.push(line);
    }
    lines
}

/// Returns the value of `key` with its secrets masked, or `None` if `node` has no such setting.
fn masked_setting(node: &Node, key: &str, views: &SourceViews<'_>) -> Option<String> {
    let setting = node.settings.iter().find(|setting| setting.key == key)?;
    Some(views.mask_value(key, &setting.value, setting.span).into_owned())
}

/// Returns the value that a `list` such as `A:x,B:y` has for the listener `name`, if any.
fn value_for_listener<'l>(list: &'l str, name: &str, separator: &str) -> Option<&'l str> {
    list.split(',').find_map(|entry| entry.trim().strip_prefix(name)?.strip_prefix(separator))
}

/// Returns the card of `client`, with its findings and the addresses that it connects to.
pub(super) fn client_card(client: &Client, marks: &FindingMarks<'_>) -> Card {
    let mut addresses: Vec<String> = Vec::new();
    for connection in &client.connections {
        let suffix = if connection.answer.is_none() { " (no match)" } else { "" };
        let line = format!("to {}{suffix}", mask::mask_lines(&connection.asked));
        if !addresses.contains(&line) {
            addresses.push(line);
        }
    }
    let folder = path::parent(&client.name);
    let description =
        if folder.is_empty() { client.kind.to_owned() } else { format!("{} in {folder}", client.kind) };
    Card {
        kind: CardKind::Client,
        name: client.name.clone(),
        title: path::file_name(&client.name).to_owned(),
        brief: client.kind.to_owned(),
        lines: std::iter::once(description).chain(truncated(addresses)).collect(),
        mark: marks.for_client(client),
        ..Card::default()
    }
}

/// Returns a card for each distinct voter entry that matches the id of no node.
///
/// A cluster whose nodes are all in the files gets no such cards. There, an unmatched voter means that an id is wrong.
pub(super) fn missing_voter_cards(cluster: &Cluster) -> Vec<Card> {
    if cluster.complete {
        return Vec::new();
    }
    let node_ids: HashSet<i64> = cluster.nodes.iter().filter_map(|node| node.id).collect();
    let voters = distinct(cluster.nodes.iter().flat_map(|node| node.voters.iter().flatten()));
    let is_missing = |voter: &&String| voter_id(voter).is_none_or(|id| !node_ids.contains(&id));
    let card = |voter: &String| Card {
        kind: CardKind::MissingVoter,
        title: mask::mask_lines(voter).into_owned(),
        brief: "not in the files".to_owned(),
        lines: vec!["a voter that is not in these files".to_owned()],
        ..Card::default()
    };
    voters.into_iter().filter(is_missing).map(card).collect()
}

/// Returns the id of a voter such as `1@kafka1:9093`, or `None` if it does not start with a number and `@`.
fn voter_id(voter: &str) -> Option<i64> {
    voter.split_once('@')?.0.trim().parse().ok()
}

/// Replaces the lines after the first [`MAX_LINES`] with their number. A single extra line stays, since "and 1 more"
/// would take as much space.
fn truncated(mut lines: Vec<String>) -> Vec<String> {
    let extra = lines.len().saturating_sub(MAX_LINES);
    if extra > 1 {
        lines.truncate(MAX_LINES);
        lines.push(format!("and {extra} more"));
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_listener_name_must_match_in_full() {
        assert_eq!(value_for_listener("SSL_2:PLAINTEXT, SSL:SASL_SSL", "SSL", ":"), Some("SASL_SSL"));
        assert_eq!(value_for_listener("SSL_2:PLAINTEXT", "SSL", ":"), None);
    }
}
