//! KL226: a broker that advertises its own address with a port that it does not listen on.

use super::Look;
use crate::base::english::own_address;
use crate::base::prelude::*;
use kraftlint_model::network::client_connections::{AddressTarget, on_port};
use kraftlint_model::network::node_links::LinkBarrier;

impl<'m> Look<'_, 'm> {
    /// KL226: the node's own name, with a port that it does not open.
    pub(super) fn own_name(
        &self,
        node: &'m Node,
        advertised: &AdvertisedListener<'m>,
        between: bool,
        (port, own): (u16, u16),
    ) -> Option<Finding> {
        let host = advertised.listener.host()?;
        if node.stack != NetworkStack::Container || port == own || !self.cx.model.alone_in_stack(node) {
            return None;
        }
        // The names of numbered pods have a check of their own, with advice for all of them.
        let numbered = self.cx.process_of(node).and_then(|process| process.instance.numbered_name());
        let is_numbered = host.split_once('.').is_some_and(|(first, _)| Some(first) == numbered.as_deref());
        if is_numbered || !matches!(on_port(node, port), AddressTarget::NoListener(_)) {
            return None;
        }
        // Other containers of the project use this name; programs on the host may know it too.
        let peer = match self.blocked_peer(node, between) {
            Some((peer, LinkBarrier::WrongPort { through: None, .. })) => Some(peer),
            _ => None,
        };
        let from_host =
            match self.cx.model.host_port_target_for_listeners(node, port, &[advertised.opened_listener]) {
                HostPortTarget::Mapped(p, target) if target == own => Some(p),
                HostPortTarget::Unknown
                    if !(between && self.cx.model.platform(node.process).has_flat_network()) =>
                {
                    return None;
                }
                _ => None,
            };
        if peer.is_none() && from_host.is_some() {
            return None;
        }
        let message = format!(
            "{} advertises {}, but listens on port {own} inside its container",
            node.title(),
            own_address(node, advertised.listener.entry)
        );
        let finding = Finding::at(Code::KL226, advertised.listener.entry, message)
            .related_value(advertised.opened_listener.entry, "the listener")
            .related_if(from_host.map(|p| &p.text), format!("{port} is only the host port"));
        let host = own_address(node, host);
        Some(match peer {
            Some(peer) => finding
                .label("other containers connect here, where nothing listens")
                .severity(Severity::Error)
                .effect(Effect::DataAtRisk, None)
                .related(peer.anchor, "a broker that connects to it")
                .help(
                    "Other brokers cannot fetch from this one, because published ports do not apply between \
                     containers.",
                )
                .advise(format!("Advertise {host}:{own}.")),
            None => finding
                .label("nothing listens on this port")
                .help("Clients switch to the advertised address after their first connection, and then fail.")
                .advise(format!("Advertise {host}:{own}: published ports do not apply between containers.")),
        })
    }
}

/// KL226: outside containers, the very address that the broker listens on, but with a port that it does not open.
pub(super) fn unopened_port(
    node: &Node,
    advertised: &AdvertisedListener<'_>,
    (port, own): (u16, u16),
    is_direct: bool,
) -> Option<Finding> {
    let (bound, host) = (advertised.opened_listener.host()?, advertised.listener.host()?);
    let is_own = || is_direct || address::is_loopback(host) || is_reached_directly(node, advertised);
    let is_same_host = bound.eq_ignore_ascii_case(host) || node.built_image.is_none() && is_own();
    if node.process.is_some() || !is_same_host || !matches!(on_port(node, port), AddressTarget::NoListener(_))
    {
        return None;
    }
    let entry = advertised.listener.entry;
    let message =
        format!("{} advertises {}, but listens on port {own}", node.title(), own_address(node, entry));
    let finding = Finding::at(Code::KL226, entry, message)
        .label("advertised to clients and other brokers")
        .related_value(advertised.opened_listener.entry, "the listener")
        .help("Clients fail after their first connection, and other brokers cannot replicate from this one.")
        .advise("Advertise the port that the broker listens on.");
    Some(finding)
}

/// Is this the listener between brokers, with the host under which the other voters reach the node's own port for the quorum?
fn is_reached_directly(node: &Node, advertised: &AdvertisedListener<'_>) -> bool {
    let voters = node.voters().map(|(_, voters)| voters).filter(|voters| voters.iter().nth(1).is_some());
    let mut here = voters
        .into_iter()
        .flat_map(|voters| voters.iter())
        .filter(|v| v.host() == advertised.listener.host());
    let (Some(own), None) = (here.next(), here.next()) else { return false };
    own.id == node.id()
        && node.is_inter_broker_listener(advertised.listener.name)
        && node.controller_listeners().unwrap_or_default().iter().any(|l| l.port() == own.port())
}
