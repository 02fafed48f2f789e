//! How a node connects to the controllers or to other brokers: listener, protocol and login.

use crate::base::diagnostic::rule_properties::ClusterHarm;
use crate::base::finding::ClusterDamage;
use kraftlint_knowledge::kafka::setting::Setting;
use kraftlint_model::{Model, Node, NodeCredentials};
use kraftlint_reading::text::Slice;

/// The other side of a connection between nodes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum CalledRole {
    Controllers,
    Brokers,
}

/// How a node connects to the controllers, or a broker to the other brokers.
pub(crate) struct NodeCall<'n> {
    pub(crate) node: &'n Node,
    pub(crate) side: CalledRole,
    /// The listener's name on this node, in upper case.
    pub(crate) listener: String,
    pub(crate) protocol: &'static str,
    /// Where the protocol is set, or else the listener's name.
    pub(crate) place: Slice<'n>,
    /// The key at that place.
    pub(crate) key: &'n str,
}

impl<'n> NodeCall<'n> {
    /// What follows if `server` turns it away.
    pub(crate) fn refused_by(&self, server: &Node) -> ClusterDamage {
        match self.side {
            CalledRole::Controllers => {
                ClusterDamage::Refuses { caller: self.node.node_ref, server: server.node_ref }
            }
            CalledRole::Brokers => ClusterHarm::NoReplication.into(),
        }
    }

    /// `None` if a part of it is unknown.
    pub(crate) fn of(side: CalledRole, node: &'n Node) -> Option<NodeCall<'n>> {
        let (listener, named) = match side {
            CalledRole::Controllers => {
                let (setting, names) = node.controller_names()?;
                let name = names.iter().next()?;
                (name.known_str()?.to_uppercase(), Some((name, setting.key())))
            }
            CalledRole::Brokers => {
                let listener = node.inter_broker()?.name().to_owned();
                let (setting, listeners) = node.listeners()?;
                let place = listeners.named(&listener).map(|l| (l.entry, setting.key()));
                (listener, place)
            }
        };
        let mapped = node.protocols().and_then(|(s, map)| Some((map.get(&listener)?.entry, s.key())));
        let (place, key) = mapped.or(named)?;
        Some(NodeCall { node, side, protocol: node.protocol_of(&listener)?, listener, place, key })
    }

    /// Whether this node also answers such calls.
    pub(crate) fn is_answered(&self) -> bool {
        match self.side {
            CalledRole::Controllers => self.node.is_controller(),
            CalledRole::Brokers => self.node.is_broker(),
        }
    }

    /// The mechanism with which it logs in, and the setting that says so.
    pub(crate) fn mechanism(&self) -> Option<(&'n str, Option<&'n Setting>)> {
        if !self.protocol.starts_with("SASL_") {
            return None;
        }
        let lookup = self.node.lookup(match self.side {
            CalledRole::Controllers => "sasl.mechanism.controller.protocol",
            CalledRole::Brokers => "sasl.mechanism.inter.broker.protocol",
        });
        Some((lookup.known()?, lookup.set()))
    }

    /// The user and password that it brings.
    pub(crate) fn login(&self) -> Option<NodeCredentials<'n>> {
        let (mechanism, _) = self.mechanism()?;
        self.node.outgoing_credentials(&self.listener, mechanism)
    }

    /// Whether it goes to the node of `other`: both run at the same time and are not two versions of one node.
    pub(crate) fn reaches(&self, model: &Model, other: &NodeCall<'_>) -> bool {
        if self.node == other.node {
            // A broker also connects to the controller in its own process, but a controller not to itself.
            return self.side == CalledRole::Controllers && other.node.is_broker();
        }
        let ids = self.node.id().zip(other.node.id());
        ids.is_some_and(|(a, b)| a != b) && model.run_together(self.node, other.node)
    }

    /// The listeners of this node for calls to this side, with their protocols. `None` if a part is unknown.
    pub(crate) fn listeners(&self) -> Option<Vec<(String, &'static str)>> {
        let listeners = match self.side {
            CalledRole::Controllers => self.node.controller_listeners()?,
            CalledRole::Brokers => {
                self.node.advertised_listeners().iter().map(|a| a.opened_listener).collect()
            }
        };
        let all = listeners.iter().map(|l| Some((l.name.to_owned(), self.node.protocol_of(l.name)?)));
        all.collect::<Option<Vec<_>>>().filter(|all| !all.is_empty())
    }

    /// The protocols of these listeners.
    pub(crate) fn protocols(&self) -> Option<Vec<&'static str>> {
        Some(self.listeners()?.into_iter().map(|(_, protocol)| protocol).collect())
    }
}

/// The calls of these nodes, as far as they are known.
pub(crate) fn calls<'n>(nodes: impl Iterator<Item = &'n Node>, side: CalledRole) -> Vec<NodeCall<'n>> {
    let nodes = nodes.filter(|n| side == CalledRole::Controllers || n.is_broker());
    nodes.filter_map(|node| NodeCall::of(side, node)).collect()
}
