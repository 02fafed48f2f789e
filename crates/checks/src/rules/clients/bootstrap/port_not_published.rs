//! KL801: a program on the host that asks `localhost` for a port that a broker only has inside its container.

use crate::base::prelude::*;
use kraftlint_model::network::client_connections::AddressTarget;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let connections = cx.connections().iter();
    let open = connections.filter(|c| {
        matches!(c.target, AddressTarget::Unknown) && (is_script(cx, c) || !cx.has_application())
    });

    // Each script has its own line to change. For applications, which only get a hint, one example is enough.
    let mut told = HashSet::default();
    for connection in open {
        let file = connection.address.span().file;
        let is_news = told.is_empty() || is_script(cx, connection) && !told.contains(&file);
        if is_news && let Some(finding) = judge(cx, connection) {
            told.insert(file);
            out.push(finding);
        }
    }
}

/// A script is only a client if it certainly runs on the host.
fn is_script(cx: &OneCluster<'_>, connection: &ClientConnection<'_>) -> bool {
    cx.model.scripts.get(connection.address.span().file).is_some()
}

fn judge(cx: &OneCluster<'_>, connection: &ClientConnection<'_>) -> Option<Finding> {
    // A file for Kafka's own tools may be used in the broker's container.
    let client =
        connection.client.filter(|client| client.process.is_none() && client.kind.scope().is_none())?;
    let asked = address::parse_host_port(connection.address)?;
    let port = asked.port()?;
    if !address::is_loopback(asked.host.as_str()) {
        return None;
    }

    let is_closed = |node: &Node| {
        node.stack == NetworkStack::Container
            && matches!(cx.model.host_port_target_for_broker(node, port), HostPortTarget::Unpublished)
            && node.process.is_some_and(|at| !cx.model.may_forward(at.deployment, port))
    };
    if cx.model.is_built_into_image(&client.folder) || !cx.members().all(is_closed) {
        return None;
    }
    let (node, inner) = cx.members().filter(|node| node.is_broker()).find_map(|node| {
        Some((
            node,
            node.advertised_listeners().into_iter().find(|a| a.opened_listener.port() == Some(port))?,
        ))
    })?;
    // KL226 reports an address on `localhost` that is advertised, but not published.
    let is_advertised =
        inner.listener.host().is_some_and(address::is_loopback) && inner.listener.port() == Some(port);
    if is_advertised || cx.model.is_in_doubt(client, DoubtAspect::Ports, &*port.to_string()) {
        return None;
    }
    let message = format!(
        "{} connects to {}, but {} does not publish that port",
        caller_of(connection),
        connection.address,
        node.title()
    );
    let advice = match node.advertised_listeners().iter().find(|other| is_for_host(cx, node, other)) {
        Some(other) => format!("Connect to localhost:{} instead.", other.listener.port_text),
        None => {
            "Add a listener that advertises localhost, publish its port under the same number, and connect \
             to that port."
                .to_owned()
        }
    };
    let finding = Finding::at(Code::KL801, connection.address, message)
        .label("not published on the host")
        .related_value(inner.opened_listener.entry, "the listener")
        .help("Clients on the host can only reach published ports.")
        .advise(advice)
        .node(node)
        .key(connection.key);
    // An application may be meant for a Kafka that is installed on the host.
    Some(if is_script(cx, connection) { finding } else { finding.severity(Severity::Info) })
}

fn is_for_host(cx: &OneCluster<'_>, node: &Node, advertised: &AdvertisedListener<'_>) -> bool {
    let leads_there = |port| matches!(cx.model.host_port_target(node, port), HostPortTarget::Mapped(_, target) if Some(target) == advertised.opened_listener.port());
    advertised.listener.host().is_some_and(address::is_loopback)
        && advertised.listener.port().is_some_and(leads_there)
}
