//! What both ends of a connection between nodes must agree on, for a finding to show.

use std::fmt;

use crate::base::lookups::calls::CalledRole;
use crate::rules::changes::rollout::peer::CallingNode;

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Handshake<'m> {
    /// Brokers find each other's listener by its name, and controllers by its port.
    pub(super) target: String,
    pub(super) protocol: &'static str,
    mechanism: Option<&'m str>,
}

impl<'m> Handshake<'m> {
    /// `None` if the node answers no such calls, or a part is unknown.
    pub(super) fn of(peer: &CallingNode<'m>) -> Option<Handshake<'m>> {
        let listener = peer.own_listener()?;
        let target = match peer.call.side {
            CalledRole::Brokers => listener.name.to_owned(),
            CalledRole::Controllers => format!("port {}", listener.port()?),
        };
        let mechanism = peer.call.mechanism().map(|(mechanism, _)| mechanism);
        Some(Handshake { target, protocol: peer.call.protocol, mechanism })
    }
}

/// `INTERNAL (SASL_SSL, PLAIN)`
impl fmt::Display for Handshake<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Handshake { target, protocol, mechanism } = self;
        match mechanism {
            Some(mechanism) => write!(f, "{target} ({protocol}, {mechanism})"),
            None => write!(f, "{target} ({protocol})"),
        }
    }
}
