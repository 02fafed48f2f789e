//! KL715: a node without a key store that connects to nodes which require a certificate.
//!
//! Source: `SslFactory` and `DefaultSslEngineFactory` (3.0 … 4.4): without a key store, a client has no certificate to show.

use crate::base::lookups::calls::CalledRole;
use crate::base::prelude::*;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    for side in [CalledRole::Controllers, CalledRole::Brokers] {
        let calls = cx.calls(side);
        let found = calls.iter().filter(|c| c.protocol == "SSL" && has_no_key(c.node, &c.listener)).find_map(
            |call| {
                let mut servers = calls
                    .iter()
                    .filter(|s| s.is_answered() && s.protocol == "SSL" && call.reaches(cx.model, s));
                servers.find_map(|server| {
                    Some((call, server, server.node.requires_certificate(&server.listener)?))
                })
            },
        );
        let Some((call, server, required)) = found else { continue };
        let (effect, result) = match side {
            CalledRole::Controllers => {
                (Effect::CannotJoin, "The TLS handshake fails, so the node never registers.")
            }
            CalledRole::Brokers => (
                Effect::Misbehaves,
                "The TLS handshake fails, so the brokers cannot replicate from each other.",
            ),
        };
        let message = format!(
            "{} has no client certificate, but {} requires one",
            call.node.title(),
            server.node.title()
        );
        let finding = Finding::at(Code::KL715, call.place, message)
            .label("ssl.keystore.location is not set on this node")
            .related_value(required.place(), "requires a certificate")
            .help(format!("{result} Give the node a key store with a certificate that the others trust (ssl.keystore.location)."))
            .key(call.key)
            .effect(effect, None)
            .node(call.node)
            .node(server.node).harm(call.refused_by(server.node));
        out.push(finding);
    }
}

/// Is it certain that the node has no key for connections by this listener?
pub(crate) fn has_no_key(node: &Node, listener: &str) -> bool {
    const KEYS: [&str; 4] = [
        "ssl.keystore.location",
        "ssl.keystore.key",
        "ssl.keystore.certificate.chain",
        "ssl.engine.factory.class",
    ];
    let own = format!("listener.name.{}.", listener.to_lowercase());
    let is_unset = |key: &str| match node.lookup(key) {
        SettingLookup::Set(_) | SettingLookup::Unknown(_) => false,
        SettingLookup::Default(_) | SettingLookup::Unset => true,
    };
    node.is_complete()
        && KEYS.iter().all(|key| is_unset(key) && node.settings.get(&format!("{own}{key}")).is_none())
}
