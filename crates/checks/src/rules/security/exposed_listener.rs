//! KL707, KL708: listeners without encryption or without a login that others can reach.

use super::listener_without_users::enables;
use crate::base::advice::key_spelling::spelled;
use crate::base::prelude::*;
use crate::base::wording::container::of_operator;
use kraftlint_model::is_loopback_only;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    let production = cx.settings_of(node).production;
    let severity = if production { Severity::Warning } else { Severity::Info };
    let for_clients = node.broker_listeners().unwrap_or_default();
    let mut found = Vec::from_iter(for_clients.iter().filter_map(|listener| plain_passwords(cx, listener)));
    // While developing, everybody does without a login.
    if production {
        let for_quorum = node.controller_listeners().unwrap_or_default();
        let for_quorum = for_quorum.iter().filter(|listener| is_reachable(cx, listener));
        found.extend(for_clients.iter().chain(for_quorum).filter_map(|listener| without_login(cx, listener)));
    }
    out.extend(found.into_iter().map(|finding| finding.severity(severity).key("listeners")));
}

/// KL707.
fn plain_passwords(cx: &OneNode<'_>, listener: &Listener<'_>) -> Option<Finding> {
    let node = cx.node;
    node.protocol_of(listener.name).filter(|protocol| *protocol == "SASL_PLAINTEXT")?;
    (enables(node, listener.name, "PLAIN") && is_reachable(cx, listener)).then(|| {
        let message = format!(
            "clients send their passwords unencrypted to the listener {} of {}",
            listener.name,
            node.title()
        );
        Finding::at(Code::KL707, listener.entry, message).label("SASL_PLAINTEXT").help(
            "Anyone who can read the network traffic gets the passwords. Use SASL_SSL for listeners that \
             other machines can reach, or a SCRAM mechanism, which does not send them.",
        )
    })
}

/// KL708.
fn without_login(cx: &OneNode<'_>, listener: &Listener<'_>) -> Option<Finding> {
    let (node, name) = (cx.node, listener.name);
    listener.host().filter(|host| !address::is_loopback(host))?;
    let who = match is_reachable(cx, listener) {
        true => "anyone who can reach it",
        false if has_neighbours(cx) => "every container on its network",
        false => return None,
    };
    let or = match node.stack == NetworkStack::Container && !has_neighbours(cx) {
        true => " If only this host needs the port, publish it on 127.0.0.1.",
        false => "",
    };
    let (protocol, help) = match node.protocol_of(name)? {
        "PLAINTEXT" => (
            "PLAINTEXT",
            format!(
                "Anyone who connects can read, write and delete, and nothing is encrypted. Map {name} to \
                 SASL_SSL in {}, and give it a key store and users (`kraftlint explain KL708` shows the \
                 settings).{or}",
                spelled(node, "listener.security.protocol.map")
            ),
        ),
        "SSL" => {
            let own = format!("listener.name.{}.ssl.client.auth", name.to_ascii_lowercase());
            let key = if node.settings.get(&own).is_some() { own.as_str() } else { "ssl.client.auth" };
            node.lookup(key)
                .known()
                .filter(|auth| node.is_complete() && !auth.eq_ignore_ascii_case("required"))?;
            let help = format!(
                "TLS encrypts, but accepts clients without a certificate. Give each client and node a key \
                 store, then set {} to required.",
                spelled(node, key)
            );
            ("SSL without client certificates", help)
        }
        _ => return None,
    };
    let help = of_operator(node).map_or(help, |operator| {
        format!("Anyone who connects can read, write and delete. {}", operator.login)
    });
    let message =
        format!("the listener {name} of {} has no authentication, and is open to {who}", node.title());
    Some(Finding::at(Code::KL708, listener.entry, message).label(protocol).help(help))
}

/// May anything else run on the network of its container?
fn has_neighbours(cx: &OneNode<'_>) -> bool {
    let Some(at) = cx.node.process else { return false };
    cx.model.joins_other_deployments(at)
        || cx.model.deployment_of(at).is_some_and(|all| all.processes.len() > 1)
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
        process
            .instance
            .ports
            .iter()
            .any(|p| p.protocol == "tcp" && p.target.covers(port) && !is_loopback_only(p))
    };
    listener.port().is_some_and(leads_here)
}
