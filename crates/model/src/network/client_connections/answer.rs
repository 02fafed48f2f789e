//! Finds the listener that answers on a port of a node, for connections from clients, voters, tools and probes.

use crate::{HostPortTarget, Model, Node};
use kraftlint_knowledge::kafka::address::{is_loopback, is_wildcard};
use kraftlint_knowledge::kafka::listener::Listener;
use kraftlint_reading::text::Slice;

/// A listener of a node that answers.
#[derive(Debug, Clone, Copy)]
pub struct AnsweringListener<'m> {
    pub node: &'m Node,
    /// The entry in the node's `listeners`.
    pub listener: Listener<'m>,
}

impl AnsweringListener<'_> {
    /// Whether the listener accepts connections to `host`, a name of its node.
    ///
    /// Any host other than loopback means the node's network address. A listener with an unknown bind address is assumed to accept both.
    pub fn accepts(&self, host: &str) -> bool {
        let Some(bound) = self.listener.host.known_str() else { return true };
        is_wildcard(bound) || is_loopback(bound) == is_loopback(host)
    }
}

/// What answers at an address.
#[derive(Debug, Clone, Copy)]
pub enum AddressTarget<'m> {
    /// A broker's listener.
    Broker(AnsweringListener<'m>),
    /// A listener that only the quorum uses.
    Controller(AnsweringListener<'m>),
    /// The address leads to this node, but to none of its listeners.
    NoListener(&'m Node),
    /// The address is a name of this node, but the caller cannot resolve it, for example because they share no network.
    OutOfReach(&'m Node),
    /// No node of this cluster.
    Nobody,
    /// The files do not say.
    Unknown,
}

impl<'m> AddressTarget<'m> {
    /// The listener that answers, of either kind.
    pub fn answer(self) -> Option<AnsweringListener<'m>> {
        match self {
            AddressTarget::Broker(answer) | AddressTarget::Controller(answer) => Some(answer),
            _ => None,
        }
    }
}

/// The kind of listener that a caller needs. If several listeners may answer, one of this kind is assumed to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WantedRole {
    /// A listener for clients and brokers.
    Broker,
    /// A listener of the quorum.
    Controller,
}

impl WantedRole {
    /// What answers at a port inside the node's network stack.
    pub fn on_port(self, node: &Node, port: u16) -> AddressTarget<'_> {
        let Some((_, listeners)) = node.listeners() else { return AddressTarget::Unknown };
        let controller_names = node.controller_names().map(|(_, names)| names).unwrap_or_default();
        let target_for = |listener| {
            let answer = AnsweringListener { node, listener };
            if controller_names.iter().any(|name| name.as_str().eq_ignore_ascii_case(answer.listener.name)) {
                AddressTarget::Controller(answer)
            } else if controller_names.iter().any(Slice::has_hole) {
                // The unknown controller listener name may be this one.
                AddressTarget::Unknown
            } else {
                AddressTarget::Broker(answer)
            }
        };

        let mut on_this_port = listeners.iter().filter(|listener| listener.port() == Some(port)).peekable();
        if on_this_port.peek().is_some() {
            return self.best(on_this_port.map(target_for));
        }

        // With port 0, the system chooses one.
        let has_unknown_port = listeners.iter().any(|listener| matches!(listener.port(), None | Some(0)));
        if listeners.may_have_more || has_unknown_port {
            AddressTarget::Unknown
        } else {
            AddressTarget::NoListener(node)
        }
    }

    /// What answers at a port of the node's host, seen from outside.
    pub fn on_host_port<'m>(self, model: &Model, node: &'m Node, port: u16) -> AddressTarget<'m> {
        let host_port = match self {
            WantedRole::Broker => model.host_port_target_for_broker(node, port),
            WantedRole::Controller => model.host_port_target_for_controller(node, port),
        };
        match host_port {
            HostPortTarget::Direct => self.on_port(node, port),
            HostPortTarget::Mapped(_, container_port) => self.on_port(node, container_port),
            // This service does not publish the port, although a proxy in front of it may.
            HostPortTarget::Unpublished => AddressTarget::NoListener(node),
            HostPortTarget::Unknown => AddressTarget::Unknown,
        }
    }

    /// Returns the most favourable of the `targets` for a caller that needs this role, and the first one in case of a tie.
    pub(super) fn best<'m>(self, targets: impl IntoIterator<Item = AddressTarget<'m>>) -> AddressTarget<'m> {
        let rank = |target: &AddressTarget<'_>| match (target, self) {
            (AddressTarget::Broker(_), WantedRole::Broker)
            | (AddressTarget::Controller(_), WantedRole::Controller) => 0,
            (AddressTarget::Unknown, _) => 1,
            (AddressTarget::Broker(_) | AddressTarget::Controller(_), _) => 2,
            (AddressTarget::NoListener(_) | AddressTarget::OutOfReach(_), _) => 3,
            (AddressTarget::Nobody, _) => 4,
        };
        targets.into_iter().min_by_key(rank).unwrap_or(AddressTarget::Nobody)
    }
}

/// What answers a client, a tool or a probe at a port inside the node's network stack.
pub fn on_port(node: &Node, port: u16) -> AddressTarget<'_> {
    WantedRole::Broker.on_port(node, port)
}
