//! The entries that the protocol map lacks, as advice and as a fix.

use crate::base::advice::assignments::SettingAssignments;
use crate::base::advice::key_spelling::spelled;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::listener::{ListenerList, PROTOCOLS};
use kraftlint_model::InterBroker;

pub(crate) const MAP: &str = "listener.security.protocol.map";

/// Stands for a protocol that the user has to choose.
pub(crate) const UNKNOWN: &str = "<protocol>";

/// The listeners that `node` names, and the `added` ones, as far as its map lacks them.
fn unmapped(node: &Node, added: &[&str]) -> Option<Vec<String>> {
    let map = node.protocols().map(|(_, map)| map);
    if map.as_ref().is_some_and(|map| map.may_have_more || !map.invalid_entries.is_empty()) {
        return None;
    }
    let named = [node.listeners(), node.advertised()].into_iter().flatten();
    let named = named.flat_map(|(_, listeners): (_, ListenerList<'_>)| listeners.names());
    let controllers = node.controller_names().map(|(_, names)| names).unwrap_or_default();
    let between = match node.inter_broker()? {
        InterBroker::Named(_, name) => Some(name),
        _ => None,
    };
    let named = named.map(str::to_owned).chain(controllers.iter().map(Slice::as_str).map(str::to_uppercase));
    let mut names: Vec<String> = Vec::new();
    for name in named.chain(between).chain(added.iter().map(|name| name.to_uppercase())) {
        let is_known = map.as_ref().is_some_and(|map| map.iter().any(|m| m.name == name));
        if !is_known && !names.contains(&name) {
            names.push(name);
        }
    }
    if names.is_empty() || names.iter().any(|name| name.is_empty() || name.contains([HOLE, ' ', ':'])) {
        return None;
    }
    Some(names)
}

/// The map of `node` with an entry for each of its listeners, and for the `added` ones.
fn completed(cx: &Context<'_>, node: &Node, added: &[&str]) -> Option<String> {
    let mut entries = Vec::new();
    if let Some(old) = node.settings.get(MAP) {
        old.value.known_str()?;
        entries.extend(list::non_empty_elements(old.value.slice()).map(|entry| entry.as_str().to_owned()));
    } else if node.listeners().is_none() && node.advertised().is_none() {
        entries.push("PLAINTEXT:PLAINTEXT".to_owned());
    }
    for name in unmapped(node, added)? {
        entries.push(format!("{name}:{}", likely(cx, node, &name).unwrap_or(UNKNOWN)));
    }
    Some(entries.join(","))
}

/// Completes the map of a node whose `new` settings name the `added` listeners.
pub(crate) fn assign(cx: &Context<'_>, node: &Node, added: &[&str], new: &mut SettingAssignments<'_>) {
    match completed(cx, node, added) {
        Some(map) if map.contains(UNKNOWN) => new.sketch(MAP, map),
        Some(map) => new.set(MAP, map),
        None => {}
    }
}

/// How to give the listener `name` a protocol, and all others that lack one.
pub(crate) fn advice(cx: &Context<'_>, node: &Node, name: &str) -> Advice {
    const CHOICE: &str = "The protocol must be PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL.";
    let (advice, value) = match completed(cx, node, &[]) {
        Some(map) => (SettingAssignments::one(node, MAP, &map).advice(), map),
        None => {
            let entry = format!("{name}:{}", likely(cx, node, name).unwrap_or(UNKNOWN));
            (format!("Add {entry} to {}.", spelled(node, MAP)).into(), entry)
        }
    };
    if value.contains(UNKNOWN) {
        return advice.then(CHOICE);
    }

    let has_tls = likely(cx, node, name).is_some_and(|protocol| protocol.ends_with("SSL"));
    let is_opened = node.listeners().is_some_and(|(_, all)| all.named(name).is_some());
    let has_key_store = node.settings.iter().any(|setting| setting.key().contains("ssl.keystore."));
    if has_tls && is_opened && !has_key_store {
        return advice.then("With TLS, the listener also needs a key store.");
    }
    advice
}

/// Adds an entry for each listener that `node` names, if the files tell the protocols of all of them.
pub(crate) fn complete(cx: &OneNode<'_>, node: &Node) -> Option<Fix> {
    let names = unmapped(node, &[])?;
    let entries: Vec<String> = names
        .iter()
        .map(|name| Some(format!("{name}:{}", likely(cx, node, name)?)))
        .collect::<Option<_>>()?;
    let entries = entries.join(",");
    let edit = match node.protocols().and_then(|(_, map)| map.iter().last()) {
        Some(last) => last.entry.text().edit(last.entry.bounds(), &format!("{},{entries}", last.entry))?,
        None if node.settings.get(MAP).is_some() => return None,
        None => SettingAssignments::one(node, MAP, &entries).edits(cx)?.pop()?,
    };
    let message = format!("add {entries} to {MAP}");
    Some(Fix { safety: Safety::Unsafe, message, edits: vec![edit] })
}

/// The protocol with which the name of a listener begins: `SASL_SSL` for `SASL_SSL_HOST`.
fn in_name(name: &str) -> Option<&'static str> {
    let name = name.to_ascii_uppercase();
    let is_start = |protocol: &&str| {
        name.strip_prefix(protocol).is_some_and(|rest| rest.is_empty() || rest.starts_with(['_', '-']))
    };
    PROTOCOLS.into_iter().find(is_start)
}

/// The protocol that the other nodes have for the listener `name`, or else the [`evident`] one.
pub(crate) fn likely(cx: &Context<'_>, node: &Node, name: &str) -> Option<&'static str> {
    let theirs: HashSet<&str> = cx.some_peers(node).filter_map(|other| other.protocol_of(name)).collect();
    let shared = PROTOCOLS.into_iter().find(|protocol| theirs.len() == 1 && theirs.contains(protocol));
    shared.or_else(|| evident(node, name)).filter(|protocol| fits_settings(node, name, protocol))
}

/// Does the name of a listener say that it is for the controllers?
pub(crate) fn is_named_for_quorum(name: &str) -> bool {
    contains_any(name, &["CONTROL", "QUORUM", "RAFT"])
}

/// The protocol of the listener `name`, if its name or its job says it.
fn evident(node: &Node, name: &str) -> Option<&'static str> {
    let keys = || node.settings.iter().map(Setting::key);
    let is_plain = || {
        node.settings_gap.is_none()
            && node.is_plaintext()
            && !keys().any(|key| key.contains("ssl.") || key.contains("sasl."))
    };
    let is_for_quorum = match node.controller_names() {
        Some((_, names)) if names.iter().next().is_some() => {
            names.iter().any(|n| n.as_str().eq_ignore_ascii_case(name))
        }
        _ => is_named_for_quorum(name),
    };
    match in_name(name) {
        // `PLAINTEXT_HOST` is such a common name that it says little about the protocol.
        Some("PLAINTEXT") if name != "PLAINTEXT" && !is_plain() => None,
        // Kafka's own default, where no map is set.
        None if is_for_quorum && is_plain() => Some("PLAINTEXT"),
        protocol => protocol,
    }
}

/// False if the listener `name` has settings for TLS or SASL that `protocol` would turn off.
fn fits_settings(node: &Node, name: &str, protocol: &str) -> bool {
    let prefix = format!("listener.name.{}.", name.to_ascii_lowercase().replace(['_', '-'], "."));
    let keys = || node.settings.iter().map(|s| s.key().to_ascii_lowercase().replace(['_', '-'], "."));
    let has_own =
        |word: &str| keys().any(|key| key.strip_prefix(&prefix).is_some_and(|own| own.contains(word)));
    (protocol.contains("SSL") || !has_own("ssl.")) && (protocol.contains("SASL") || !has_own("sasl."))
}
