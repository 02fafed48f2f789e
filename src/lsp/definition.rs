//! Where something is defined: a variable, the node of a voter, the listener that answers at an address.

use gen_lsp_types::Location;

use super::cursor::Cursor;
use kraftlint_knowledge::kafka::setting::Setting;
use kraftlint_knowledge::kafka::voter;
use kraftlint_model::{Node, ResolvedHost};
use kraftlint_reading::source::Span;

pub(super) fn find(cursor: &Cursor<'_>) -> Vec<Location> {
    let spans = variable(cursor).or_else(|| listener_of_client(cursor));
    let mut spans = spans.map_or_else(|| of_settings(cursor), |span| vec![span]);
    spans.dedup();
    spans.into_iter().map(|span| cursor.editor.location(cursor.sources(), span)).collect()
}

/// `${NAME}`: the line of `.env` that sets it.
fn variable(cursor: &Cursor<'_>) -> Option<Span> {
    let (_, name) = cursor.variable()?;
    let variables = cursor.variables();
    variables.iter().rev().find(|(known, _)| known.as_str() == name).map(|(known, _)| known.span())
}

/// A bootstrap server of a client: the listener that answers there.
fn listener_of_client(cursor: &Cursor<'_>) -> Option<Span> {
    let clients = cursor.check.report.clusters.iter().flat_map(|cluster| &cluster.clients);
    let mut connections = clients.flat_map(|client| &client.connections);
    let connection = connections.find(|connection| cursor.is_on(connection.span))?;
    let (node, listener) = connection.answer.as_ref()?;
    let node = cursor.check.model.nodes.iter().find(|known| known.name == *node)?;
    listener_named(node, listener)
}

fn of_settings(cursor: &Cursor<'_>) -> Vec<Span> {
    let settings = cursor.settings();
    settings.into_iter().flat_map(|(node, setting)| of_setting(cursor, node, setting)).collect()
}

fn of_setting(cursor: &Cursor<'_>, node: &Node, setting: &Setting) -> Vec<Span> {
    match setting.key() {
        "controller.quorum.voters" => {
            let voters = node.voters().map(|(_, voters)| voters);
            let on = voters.and_then(|all| all.iter().find(|voter| cursor.is_on_part(voter.entry)));
            let Some(id) = on.and_then(|voter| voter.id) else { return Vec::new() };
            let nodes = cursor.cluster_of(node).into_iter().filter(|node| node.id() == Some(id));
            nodes.filter_map(|node| Some(node.id_setting()?.value.span())).collect()
        }
        "controller.quorum.bootstrap.servers" => {
            let servers = voter::bootstrap_servers(setting.value.slice());
            let on = servers.iter().find(|server| cursor.is_on_part(server.entry));
            let Some(address) = on.and_then(|server| server.address) else { return Vec::new() };
            let Some(host) = address.host.known_str() else { return Vec::new() };
            let model = &cursor.check.model;
            let ResolvedHost::Node(node) = model.resolve(node, host) else { return Vec::new() };
            let listeners = node.listeners().map(|(_, listeners)| listeners);
            let with_port = |port| listeners.and_then(|all| all.iter().find(|l| l.port() == Some(port)));
            address.port().and_then(with_port).map(|l| l.entry.span()).into_iter().collect()
        }
        "controller.listener.names"
        | "inter.broker.listener.name"
        | "advertised.listeners"
        | "listener.security.protocol.map" => {
            let elements = setting.value.slice().split(b',').map(|element| element.trim());
            let Some(on) = elements.into_iter().find(|element| cursor.is_on_part(*element)) else {
                return Vec::new();
            };
            let name = on.as_str().split(':').next().unwrap_or("").to_uppercase();
            listener_named(node, &name).into_iter().collect()
        }
        _ => Vec::new(),
    }
}

fn listener_named(node: &Node, name: &str) -> Option<Span> {
    Some(node.listeners()?.1.named(name)?.entry.span())
}
