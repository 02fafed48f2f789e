//! The listeners of one node with their security protocols and effective settings, for KL702 and KL703.
//!
//! Source: `ListenerName.configPrefix`, `AbstractConfig.valuesWithPrefixOverride`, `SocketServer`, `KafkaRaftManager` (3.0 … 4.4).
//! Faults in the listeners themselves are for `endpoints`.

use std::borrow::Cow;

use crate::base::prelude::*;
use kraftlint_knowledge::kafka::listener::{PROTOCOLS, to_upper_case};

/// A listener that the node opens, or at which a broker connects to its controllers.
pub(crate) struct Channel<'n> {
    pub(crate) node: &'n Node,
    /// In upper case.
    pub(crate) name: &'n str,
    /// In upper case: `SASL_SSL`.
    pub(crate) protocol: Cow<'n, str>,
    /// Where it is named.
    pub(crate) place: Slice<'n>,
    /// Whether the node opens it.
    pub(crate) opened: bool,
    /// Whether the node connects to the controllers there.
    pub(crate) to_controllers: bool,
}

impl<'n> Channel<'n> {
    /// What follows if no connection works here.
    pub(crate) fn failure(&self) -> Effect {
        if self.to_controllers { Effect::CannotJoin } else { Effect::Misbehaves }
    }

    /// The channels of a node whose settings are all known. Listeners with an unknown protocol are left out, and so are nodes that only
    /// speak PLAINTEXT.
    pub(crate) fn of(node: &'n Node) -> Vec<Channel<'n>> {
        if node.is_complete() { Channel::written(node) } else { Vec::new() }
    }

    /// The same for any node, as far as its files show them.
    pub(crate) fn written(node: &'n Node) -> Vec<Channel<'n>> {
        if node.is_plaintext() {
            return Vec::new();
        }

        let Some((_, listeners)) = node.listeners() else {
            return Vec::new();
        };
        let names = node.controller_names().map(|(_, names)| names).unwrap_or_default();
        if !listeners.names_known() || names.iter().any(Slice::has_hole) {
            return Vec::new();
        }

        let first = names.iter().next();
        let mut out: Vec<Channel<'n>> = Vec::new();
        for listener in listeners.iter() {
            let to_controllers = first.is_some_and(|n| n.as_str().eq_ignore_ascii_case(listener.name));
            out.extend(protocol(node, listener.name).map(|protocol| Channel {
                node,
                name: listener.name,
                protocol,
                place: listener.entry,
                opened: true,
                to_controllers,
            }));
        }

        // A broker does not open the controller listener; the protocol map has its protocol.
        if let Some(first) = first
            && !out.iter().any(|c| c.to_controllers)
            && let Some((_, map)) = node.protocols()
            && let Some(entry) = map.get(&first.as_str().to_uppercase())
            && let Some(protocol) = entry.protocol.known_str()
        {
            out.push(Channel {
                node,
                name: entry.name,
                protocol: to_upper_case(protocol),
                place: entry.entry,
                opened: false,
                to_controllers: true,
            });
        }
        out
    }

    /// The key for this listener only: `listener.name.internal.<key>`.
    pub(crate) fn own_key(&self, key: &str) -> String {
        format!("listener.name.{}.{key}", self.name.to_lowercase())
    }

    /// The effective setting: the listener's own, else the one for all listeners.
    pub(crate) fn setting(&self, key: &str) -> Option<&'n Setting> {
        self.node.settings.get(&self.own_key(key)).or_else(|| self.node.settings.get(key))
    }

    /// Whether the brokers talk to each other on this listener.
    pub(crate) fn is_between_brokers(&self) -> bool {
        self.node.is_broker() && self.node.inter_broker().is_some_and(|inter| inter.name() == self.name)
    }
}

pub(crate) fn protocol<'n>(node: &'n Node, name: &'n str) -> Option<Cow<'n, str>> {
    match node.protocols() {
        Some((_, map)) => map.get(name)?.protocol.known_str().map(to_upper_case),
        None => PROTOCOLS.contains(&name).then(|| name.into()),
    }
}

/// The value, unless a part of it is unknown or comes from a configuration provider.
pub(crate) fn known<'n>(node: &Node, setting: &'n Setting) -> Option<&'n str> {
    let value = setting.value.known_str()?.trim();
    let provided = value.contains("${") && node.settings.get("config.providers").is_some();
    (!provided).then_some(value)
}
