//! KL247: a published port, or the address that a client asks, that leads to a listener that the broker does not advertise.

use crate::base::advice::assignments::SettingAssignments;
use crate::base::prelude::*;
use kraftlint_model::network::client_connections::AnsweringListener;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let start = out.len();
    cx.each().for_each(|node| published(&node, out));
    if out.len() != start {
        return;
    }

    let mut seen = HashSet::default();
    for connection in cx.connections().iter() {
        if connection.call().is_none_or(|call| call.follows_advertised_addresses)
            && let Some(finding) = asked(connection)
            && seen.insert(connection.caller)
        {
            out.push(finding);
        }
    }
}

/// The setting that should have this listener, and lacks it.
fn lacking<'m>(node: &'m Node, listener: &Listener<'_>) -> Option<&'m Setting> {
    if !node.is_broker() {
        return None;
    }

    let (setting, advertised) = node.advertised()?;
    // If no controller listener is known, this one may be meant for the quorum and must not be advertised.
    if node.is_controller() && node.controller_listeners().is_none_or(|of_quorum| of_quorum.is_empty()) {
        return None;
    }

    // Without a value, all listeners are advertised.
    let is_whole = !advertised.may_have_more
        && advertised.invalid_entries.is_empty()
        && !advertised.is_empty()
        && matches!(node.lookup("advertised.listeners"), SettingLookup::Set(_));
    // Kafka refuses to start without the one between brokers.
    let is_optional = !node.is_inter_broker_listener(listener.name);
    (is_whole && is_optional && advertised.iter().all(|a| a.name != listener.name)).then_some(setting)
}

/// Adds `entry` to the `advertised` listeners.
fn advertise(node: &Node, advertised: &Setting, entry: &str) -> Advice {
    // A whole line would replace the variables in the old one with their values.
    let has_variables =
        advertised.value.slice().variable_references().next().is_some() || node.host.is_some();
    match advertised.value.known_str() {
        Some(old) if !has_variables => {
            let old = old.trim().trim_end_matches(',');
            SettingAssignments::one(node, advertised.key(), format!("{old},{entry}")).advice()
        }
        _ => format!("Add {entry} to {}.", advertised.name).into(),
    }
}

fn asked(connection: &ClientConnection<'_>) -> Option<Finding> {
    let AnsweringListener { node, listener } = connection.answering_broker()?;
    let (setting, name) = (lacking(node, &listener)?, listener.name);
    let asked = connection.address.as_str();
    let address = address::without_scheme(asked);
    let message = format!(
        "{} connects to the listener {name}, but {} does not advertise it",
        caller_of(connection),
        node.title()
    );
    let finding = Finding::at(Code::KL247, connection.address, message)
        .label(format!("leads to {name}"))
        .related_value(listener.entry, "opened here")
        .related_value(setting.place(), format!("{name} is missing here"))
        .help("The client receives no broker address, so it cannot read or write anything.")
        .advise(advertise(node, setting, &format!("{name}://{address}")))
        .node(node)
        .key(connection.key);
    Some(finding)
}

fn published(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    if node.stack != NetworkStack::Container {
        return;
    }
    for listener in node.broker_listeners().unwrap_or_default() {
        let Some(setting) = lacking(node, &listener) else { continue };
        let Some(number) = listener.port() else { continue };
        let Some(way) = cx.model.exposed_port(node, number) else { continue };

        let outside = format!("{}:{}", way.host.unwrap_or("<host>"), way.port);
        let name = listener.name;
        let message =
            format!("{} publishes the port of {name}, but does not advertise this listener", node.title());
        let finding = Finding::at(Code::KL247, way.place.slice(), message)
            .label(format!("leads to {name}"))
            .related_value(listener.entry, "opened here")
            .related_value(setting.place(), format!("{name} is missing here"))
            .help(
                "Clients that connect here receive no broker address, so they cannot read or write anything.",
            )
            .advise(advertise(node, setting, &format!("{name}://{outside}")))
            .node(node)
            .key("advertised.listeners");
        out.push(finding);
    }
}
