//! KL119: the settings other than the voter lists that still use a voter's unresolvable host name.

use crate::base::english::join_all;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::voter::bootstrap_servers;

/// A setting that names the voter's container by the unresolvable host name.
pub(super) struct OtherUse<'m> {
    pub(super) host: Slice<'m>,
    /// The key and its node or client, for the help text.
    setting: String,
}

/// The listeners of `owner` that use `host`, and the bootstrap addresses of those listeners in the containers next to it.
pub(super) fn find<'m>(cx: &Context<'m>, owner: &'m Node, host: &str) -> Vec<OtherUse<'m>> {
    let mut uses = Vec::new();
    for AdvertisedListener { setting, listener, opened_listener: opened } in owner.advertised_listeners() {
        let Some(port) = listener.port().filter(|port| opened.port() == Some(*port)) else { continue };
        // Clients outside Docker may resolve the name to the machine that publishes the port.
        if !is_named(listener.host, host) || is_published(cx, owner, port) {
            continue;
        }
        if let Some(of_clients) = in_clients(cx, owner, host, port) {
            uses.push(in_listener(owner, setting, &listener));
            uses.extend(of_clients);
        }
    }

    // Kafka cannot bind a listener to an unresolvable name, whoever connects to it.
    if let Some((setting, listeners)) = owner.listeners() {
        for listener in listeners.iter().filter(|listener| is_named(listener.host, host)) {
            uses.push(in_listener(owner, setting, &listener));
        }
    }

    uses
}

fn is_published(cx: &Context<'_>, node: &Node, port: u16) -> bool {
    let ports = cx.process_of(node).map(|process| process.instance.ports.as_slice()).unwrap_or_default();
    ports.iter().any(|one| one.target.covers(port))
        || !matches!(cx.model.host_port_target_for_broker(node, port), HostPortTarget::Unpublished)
}

/// The bootstrap addresses that are `host:port`. `None` if one of their clients may resolve that name, so that it must stay.
fn in_clients<'m>(cx: &Context<'m>, owner: &Node, host: &str, port: u16) -> Option<Vec<OtherUse<'m>>> {
    let mut uses = Vec::new();
    for client in cx.model.clients.iter() {
        for (key, value) in &client.bootstrap {
            for address in bootstrap_servers(value.slice()).into_iter().filter_map(|server| server.address) {
                if !is_named(address.host, host) || address.port() != Some(port) {
                    continue;
                }
                if has_same_names(cx, client, owner, host) {
                    let setting = format!("{key} of {}", mention(&client.name));
                    uses.push(OtherUse { host: address.host, setting });
                } else if is_in_same_project(client, owner) {
                    return None;
                }
            }
        }
    }
    Some(uses)
}

fn is_in_same_project(client: &Client, owner: &Node) -> bool {
    client.process.zip(owner.process).is_some_and(|(own, theirs)| own.deployment == theirs.deployment)
}

/// The sentences of the help text about the `uses` to replace, and about the listeners of `owner` that keep `host`.
pub(super) fn advice(uses: &[OtherUse<'_>], owner: &Node, host: &str) -> Vec<String> {
    let mut sentences = Vec::new();
    let settings = distinct(uses.iter().map(|one| one.setting.as_str()));
    if !settings.is_empty() {
        sentences.push(format!(
            "Also replace {host} in {}, and in any other client that uses the name.",
            join_all(&settings)
        ));
    }

    let mut kept = Vec::new();
    for AdvertisedListener { listener, .. } in owner.advertised_listeners() {
        if is_named(listener.host, host) && uses.iter().all(|one| one.host.span() != listener.host.span()) {
            kept.push(listener.name);
        }
    }
    if !kept.is_empty() {
        let noun = if kept.len() == 1 { "listener" } else { "listeners" };
        sentences.push(format!(
            "The name {host} is also advertised on the {noun} {}. Replace it there too, unless the clients that \
             connect there can resolve it.",
            join_all(&kept)
        ));
    }
    sentences
}

fn in_listener<'m>(node: &Node, setting: &Setting, listener: &Listener<'m>) -> OtherUse<'m> {
    OtherUse {
        host: listener.host,
        setting: format!("{} of {node} (listener {})", setting.name, listener.name),
    }
}

fn is_named(written: Slice<'_>, host: &str) -> bool {
    written.known_str().is_some_and(|name| name.eq_ignore_ascii_case(host))
}

/// Whether `host` is as unresolvable for `client` as for `owner`. On a further network, another container may have that name.
fn has_same_names(cx: &Context<'_>, client: &Client, owner: &Node, host: &str) -> bool {
    let Some((at, owner_at)) = client.process.zip(owner.process) else { return false };
    let Some((own, theirs)) = cx.model.process(at).zip(cx.model.process(owner_at)) else { return false };
    is_in_same_project(client, owner)
        && own.has_own_addresses()
        && own.instance.networks.iter().all(|network| theirs.instance.networks.contains(network))
        && !own.instance.extra_hosts.iter().any(|(name, _)| name.as_str().eq_ignore_ascii_case(host))
        && matches!(cx.model.resolve_from(Some(at), host), ResolvedHost::Outside(_))
}
