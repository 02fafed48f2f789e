//! KL119: the settings other than the voter lists that still use a voter's unresolvable host name.

use crate::base::english::join_all;
use crate::base::prelude::*;
use knowledge::kafka::voter::bootstrap_servers;
use model::port_variables::to_broker;

/// A setting that names the voter's container by the unresolvable host name.
pub(super) struct OtherUse<'m> {
    pub(super) host: Slice<'m>,
    /// The key and its node or client, for the help text.
    setting: String,
}

/// The listeners of `owner` that use `host`, and the bootstrap addresses of those listeners in the containers next to it.
pub(super) fn find<'m>(cx: &Context<'m>, owner: &'m Node, host: &str) -> Vec<OtherUse<'m>> {
    let (mut uses, mut ports) = (Vec::new(), Vec::new());
    for AdvertisedListener { setting, listener, opened } in owner.advertised_listeners() {
        let Some(port) = listener.port().filter(|port| opened.port() == Some(*port)) else { continue };
        // Clients outside Docker may resolve the name to the machine that publishes the port.
        if !is_named(listener.host, host) || !matches!(to_broker(cx.model, owner, port), Through::No) {
            continue;
        }
        ports.push(port);
        uses.push(in_listener(owner, setting, &listener));
    }

    // Kafka cannot bind a listener to an unresolvable name, whoever connects to it.
    if let Some((setting, listeners)) = owner.listeners() {
        for listener in listeners.iter().filter(|listener| is_named(listener.host, host)) {
            uses.push(in_listener(owner, setting, &listener));
        }
    }

    for client in cx.model.clients.iter().filter(|client| has_same_names(cx, client, owner, host)) {
        for (key, value) in &client.bootstrap {
            for address in bootstrap_servers(value.slice()).into_iter().filter_map(|server| server.address) {
                if is_named(address.host, host) && address.port().is_some_and(|port| ports.contains(&port)) {
                    let setting = format!("{key} of {}", mention(&client.name));
                    uses.push(OtherUse { host: address.host, setting });
                }
            }
        }
    }
    uses
}

/// The sentence of the help text that names the settings. `None` if there are none.
pub(super) fn advice(uses: &[OtherUse<'_>], host: &str) -> Option<String> {
    let settings = distinct(uses.iter().map(|one| one.setting.as_str()));
    (!settings.is_empty()).then(|| format!("Also replace {host} in {}.", join_all(&settings)))
}

fn in_listener<'m>(node: &Node, setting: &Setting, listener: &Listener<'m>) -> OtherUse<'m> {
    OtherUse {
        host: listener.host,
        setting: format!("{} of {node} (listener {})", setting.name, listener.name),
    }
}

fn is_named(written: Slice<'_>, host: &str) -> bool {
    written.known().is_some_and(|name| name.eq_ignore_ascii_case(host))
}

/// Whether `host` is as unresolvable for `client` as for `owner`. On a further network, another container may have that name.
fn has_same_names(cx: &Context<'_>, client: &Client, owner: &Node, host: &str) -> bool {
    let Some((at, owner_at)) = client.process.zip(owner.process) else { return false };
    let Some((own, theirs)) = cx.model.process(at).zip(cx.model.process(owner_at)) else { return false };
    at.deployment == owner_at.deployment
        && own.has_own_addresses()
        && own.instance.networks.iter().all(|network| theirs.instance.networks.contains(network))
        && !own.instance.extra_hosts.iter().any(|(name, _)| name.as_str().eq_ignore_ascii_case(host))
        && matches!(cx.model.resolve_from(Some(at), host), Resolved::Outside(_))
}
