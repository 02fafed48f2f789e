//! KL226: an advertised address with the port of another listener, or with the name of another node.

use crate::base::prelude::*;
use kraftlint_model::network::client_connections::{AddressTarget, on_port};

/// The node's own name, with the port of a listener that is of no use to these clients.
pub(super) fn other_listener(
    cx: &Context<'_>,
    node: &Node,
    advertised: &AdvertisedListener<'_>,
) -> Option<Finding> {
    let (port, own) = (advertised.listener.port()?, advertised.opened_listener.port()?);
    if port == own || is_for_host(cx, node, port, own) {
        return None;
    }
    let other = on_port(node, port).answer()?.listener;
    let protocols = node.protocol_of(other.name).zip(node.protocol_of(advertised.opened_listener.name));
    let why = if node.controller_listeners()?.iter().any(|l| l.name == other.name) {
        "is only for the controller quorum".to_owned()
    } else if let Some((speaks, _)) = protocols.filter(|(a, b)| a != b) {
        format!("uses {speaks}")
    } else {
        let next = node.advertised()?.1.named(other.name)?.host()?;
        (node.stack == NetworkStack::Container && address::is_loopback(next))
            .then(|| format!("advertises {next}"))?
    };
    let entry = advertised.listener.entry;
    let message =
        format!("{} advertises {entry}, but that port belongs to the listener {}", node.title(), other.name);
    let finding = Finding::at(Code::KL226, entry, message)
        .label("advertised to clients")
        .related_value(other.entry, "the listener on that port")
        .help(format!("After their first connection, clients end up at a listener that {why}."))
        .advise(format!("Advertise port {own} instead."))
        .replacing(advertised.listener.port_text, own);
    Some(finding)
}

/// The name of another container.
pub(super) fn other_node(
    cx: &Context<'_>,
    node: &Node,
    advertised: &AdvertisedListener<'_>,
    other: &Node,
) -> Option<Finding> {
    let (port, own) = (advertised.listener.port()?, advertised.opened_listener.port()?);
    let is_same = |theirs: &AdvertisedListener<'_>| {
        theirs.listener.entry.as_str() == advertised.listener.entry.as_str()
    };
    let label = match on_port(other, port) {
        AddressTarget::NoListener(_) => "nothing listens on this port",
        // If both advertise it, KL225 says so.
        AddressTarget::Broker(_)
            if other.advertised().is_some() && !other.advertised_listeners().iter().any(is_same) =>
        {
            "another broker answers there"
        }
        _ => return None,
    };
    let (setting, _) = other.listeners()?;
    let is_apart = cx.model.share_network_stack(node, other) == Some(false) && cx.model.alone_in_stack(other);
    // Several services may have this name, and the host may have it, too.
    let process = cx.model.process(node.process?)?;
    let has_alias = process.instance.aliases().next().is_some();
    if !is_apart || has_alias || is_for_host(cx, node, port, own) || process.instance.may_have_more_ports {
        return None;
    }
    let entry = advertised.listener.entry;
    let message =
        format!("{} advertises {entry}, but that host name belongs to {}", node.title(), other.title());
    let finding = Finding::at(Code::KL226, entry, message)
        .label(label)
        .related_value(setting.place(), "the listeners of that node")
        .help("Clients and other brokers connect to the wrong container.")
        .advise(format!("Advertise {process}:{own}."))
        .replacing(entry, format!("{}://{process}:{own}", advertised.listener.name));
    Some(finding)
}

/// Does the port lead to the listener for programs on the host, which may know any name?
fn is_for_host(cx: &Context<'_>, node: &Node, port: u16, own: u16) -> bool {
    matches!(cx.model.host_port_target(node, port), HostPortTarget::Mapped(_, target) if target == own)
}
