//! KL707, KL708: listeners without encryption that others can reach.

use super::listener_without_users::enables;
use crate::rules::prelude::*;
use model::is_local;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    let production = cx.settings.production;
    let severity = if production { Severity::Warning } else { Severity::Info };
    for listener in node.broker_listeners().unwrap_or_default() {
        if !is_reachable(cx, &listener) {
            continue;
        }
        let finding = match node.protocol_of(listener.name) {
            Some("SASL_PLAINTEXT") if enables(node, listener.name, "PLAIN") => {
                let message = format!(
                    "clients send their passwords to {} of {} without encryption",
                    listener.name,
                    node.title()
                );
                Diagnostic::at(Code::KL707, listener.entry, message).label("SASL_PLAINTEXT").help(
                    "Whoever can read the network traffic gets the passwords. Use SASL_SSL for listeners that other machines can reach, or a \
                     SCRAM mechanism, which does not send them.",
                )
            }
            // While developing, this is what everybody does.
            Some("PLAINTEXT") if production && node.process.is_some() => {
                let message =
                    format!("{} of {} is open to everybody who can reach it", listener.name, node.title());
                Diagnostic::at(Code::KL708, listener.entry, message).label("PLAINTEXT").help(
                    "There is no login and no encryption: anybody on the network can read, write and delete. Use SASL_SSL or SSL, or publish \
                     the port on loopback only (127.0.0.1:9092:9092).",
                )
            }
            _ => continue,
        };
        out.push(finding.severity(severity).key("listeners"));
    }
}

/// Can other machines reach the listener?
pub(super) fn is_reachable(cx: &OneNode<'_>, listener: &Listener<'_>) -> bool {
    if listener.host().is_none_or(address::is_loopback) {
        return false;
    }
    let Some(at) = cx.node.process else { return true };
    let Some(process) = cx.model.process(at) else { return false };
    if !cx.model.has_own_container(at) {
        return cx.model.is_on_host(at);
    }
    let leads_here = |port: u16| {
        process.instance.ports.iter().any(|p| p.protocol == "tcp" && p.target.covers(port) && !is_local(p))
    };
    listener.port().is_some_and(leads_here)
}
