//! KL233: a node that connects to the controllers with another security protocol, or other versions of TLS, than they use.
//!
//! Source: booted clusters of 3.6.2, 3.9.2 and 4.3.1.

use super::majority::by_count;
use crate::base::lookups::calls::{CalledRole, NodeCall};
use crate::base::prelude::*;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let calls = cx.calls(CalledRole::Controllers);
    let controllers = calls.iter().filter(|c| c.is_answered()).filter_map(|c| Some((c, c.protocols()?)));
    // With the most common kind of controller first, the finding points at the odd one out.
    let found = by_count(controllers, |(_, protocols)| protocols.clone()).into_iter().find_map(|known| {
        let (controller, protocols) = known;
        let wrong = |c: &&NodeCall<'_>| !protocols.contains(&c.protocol) && c.reaches(cx.model, controller);
        Some((calls.iter().find(wrong)?, controller, protocols))
    });
    let Some((call, controller, protocols)) = found else {
        out.extend(no_common_version(cx, calls));
        return;
    };
    let theirs = join_names(&protocols);
    let message = format!(
        "{} connects to the controllers with {}, but {} expects {theirs}",
        call.node.title(),
        call.protocol,
        controller.node.title()
    );
    let finding = Finding::at(Code::KL233, call.place, message)
        .label(format!("{} on this node", call.protocol))
        .related_value(controller.place, format!("{theirs} on {}", controller.node.title()))
        .help(
            "The two cannot talk to each other: a broker never registers, and a controller takes no \
             part in elections.",
        )
        .advise(
            "Use the same protocol for the controller listener in listener.security.protocol.map on \
             every node, brokers included.",
        )
        .node(call.node)
        .node(controller.node)
        .harm(call.refused_by(controller.node))
        .key(call.key);
    out.push(finding);
}

/// Two nodes that speak TLS, but allow different versions of it.
fn no_common_version(cx: &OneCluster<'_>, calls: &[NodeCall<'_>]) -> Option<Finding> {
    let limited: Vec<_> = calls.iter().filter_map(|c| Some((c, tls_versions(c)?))).collect();
    let (call, own, controller, theirs) = limited.iter().find_map(|(call, (own, versions))| {
        let (controller, (theirs, _)) = limited.iter().find(|(c, (_, others))| {
            c.is_answered() && call.reaches(cx.model, c) && !versions.iter().any(|v| others.contains(v))
        })?;
        Some((call, own, controller, theirs))
    })?;
    let message = format!(
        "{} connects to the controllers with {}, but {} only accepts {}",
        call.node.title(),
        own.value,
        controller.node.title(),
        theirs.value
    );
    let finding = Finding::at(Code::KL233, own.place(), message)
        .label("the TLS versions on this node")
        .related_value(theirs.place(), format!("on {}", controller.node.title()))
        .help("The TLS handshake fails (protocol_version), so the node never registers.")
        .advise(
            "Allow the same versions on every node, or remove the setting: by default, Kafka accepts \
             TLS 1.2 and 1.3.",
        );
    Some(finding.node(call.node).node(controller.node).harm(call.refused_by(controller.node)).key(own.key()))
}

/// The versions of TLS that a node allows for this listener, if it limits them.
fn tls_versions<'n>(call: &NodeCall<'n>) -> Option<(&'n Setting, Vec<&'n str>)> {
    if !call.protocol.ends_with("SSL") {
        return None;
    }
    let settings = &call.node.settings;
    let own = format!("listener.name.{}.ssl.enabled.protocols", call.listener.to_lowercase());
    let setting = settings.get(&own).or_else(|| settings.get("ssl.enabled.protocols"))?;
    Some((setting, setting.value.known_str()?.split(',').map(str::trim).collect()))
}
