//! KL226, KL241: a container that advertises its host's address with a port that is not published for the listener.

use super::Look;
use crate::base::english::own_address;
use crate::base::prelude::*;
use crate::rules::address::{only_exposed, only_inner_published, publish_fix};
use kraftlint_model::is_loopback_only;
use kraftlint_model::network::client_connections::on_port;
use kraftlint_model::network::node_links::LinkBarrier;

impl<'m> Look<'_, 'm> {
    /// KL226, KL241: the host's address, with a port that does not lead to the listener.
    pub(super) fn machine(
        &self,
        node: &'m Node,
        advertised: &AdvertisedListener<'m>,
        between: bool,
        (port, own): (u16, u16),
    ) -> Option<Finding> {
        let host = advertised.listener.host()?;
        let to_machine = address::is_loopback(host);
        let process = self.cx.model.process(node.process?)?;
        if node.stack != NetworkStack::Container {
            return None;
        }

        let published = process.instance.ports.iter().find(|p| p.protocol == "tcp" && p.target.covers(own));
        // A name without dots may mean anything.
        let is_machine = to_machine || address::is_ip(host) || host.contains('.');
        let (what, entry) =
            match self.cx.model.host_port_target_for_listeners(node, port, &[advertised.opened_listener]) {
                HostPortTarget::Mapped(p, _)
                    if !is_loopback_only(p)
                        && matches!(
                            self.blocked_peer(node, between),
                            Some((_, LinkBarrier::PublishedElsewhere(_)))
                        ) =>
                {
                    return Some(published_elsewhere(node, advertised, p));
                }
                HostPortTarget::Mapped(p, target) if target == own => {
                    // A loopback address needs the port on the host's loopback only.
                    let is_there = to_machine || p.host_ip.as_deref() == Some(host);
                    if is_there || host == "host.docker.internal" || !is_loopback_only(p) {
                        return None;
                    }
                    (format!("port {port} is published on loopback only"), Some(p))
                }
                // Clients then use the other listener, which sends them to the same address.
                HostPortTarget::Mapped(_, target)
                    if node
                        .advertised_listeners()
                        .iter()
                        .any(|other| is_twin(node, advertised, other, target)) =>
                {
                    return None;
                }
                HostPortTarget::Mapped(p, target) => (self.led_astray(node, port, target), Some(p)),
                HostPortTarget::Unpublished if self.cx.model.is_forwarded(node, port) => return None,
                HostPortTarget::Unpublished => {
                    let elsewhere = published.filter(|p| p.published.is_some_and(|r| r.end != 0));
                    match elsewhere {
                        Some(p) if p.published.is_some_and(|r| r.start == own) => {
                            (format!("the listener is only published on host port {own}"), Some(p))
                        }
                        Some(p) => (
                            format!(
                                "container port {own} is published on host port {}",
                                p.published.map_or(0, |r| r.start)
                            ),
                            Some(p),
                        ),
                        // Another service may forward this port. Programs inside the container use the listener's own port.
                        None if self.cx.model.may_forward(node.process?.deployment, port) => return None,
                        None if published.is_some()
                            && to_machine
                            && port == own
                            && self.is_for_itself(node, advertised, port) =>
                        {
                            return None;
                        }
                        None if published.is_some() && is_machine => {
                            (format!("container port {own} is published on a random host port"), published)
                        }
                        None if to_machine && port == own && !self.is_missed_on_host(node, port) => {
                            return only_inner_published::judge(self.cx, node, advertised, port);
                        }
                        None if is_machine => (format!("port {port} is not published"), None),
                        None => return None,
                    }
                }
                HostPortTarget::Direct | HostPortTarget::Unknown => return None,
            };
        let mut ports =
            published.and_then(|entry| entry.published).map(|range| range.start).into_iter().chain([port]);
        if host.contains(".ngrok.") || ports.any(|port| self.cx.model.is_forwarded(node, port)) {
            return None;
        }

        let peer = self.deployments.other(node).filter(|p| between && p.id() != node.id());
        let code = if peer.is_some() { Code::KL241 } else { Code::KL226 };
        let message = match peer {
            Some(peer) => format!(
                "{} on another host connects to {} on port {port}, but {what}",
                peer.title(),
                node.title()
            ),
            None => format!(
                "{} advertises {}, but {what}",
                node.title(),
                own_address(node, advertised.listener.entry)
            ),
        };
        let mut finding = match (peer, entry, process.instance.ports_key) {
            (Some(_), Some(p), _) => Finding::at(code, p.text.slice(), message)
                .label("other hosts cannot reach the listener through this mapping"),
            (Some(_), None, Some(key)) => {
                Finding::new(code, key, message).label(format!("port {port} is not published here"))
            }
            (Some(_), None, None) => {
                Finding::new(code, process.name.span(), message).label("publishes no ports")
            }
            (None, _, _) => {
                let mut finding =
                    Finding::at(code, advertised.listener.entry, message).label("advertised to clients");
                if let Some(p) = entry {
                    finding = finding.related_text(&p.text, "the port mapping");
                } else if let Some(key) = process.instance.ports_key {
                    finding = finding.related(key, format!("port {port} is not published here"));
                }
                finding
            }
        };
        if peer.is_some() {
            finding = finding
                .related_value(advertised.listener.entry, "the address that other brokers connect to")
                .key("ports");
        }

        // Another service has the advertised port on the host, or another broker may want it.
        let is_taken = |at: ProcessRef| {
            let others = || {
                self.cx
                    .model
                    .nodes_of(at.deployment)
                    .filter(|other| !other.advertised_listeners().is_empty())
                    .nth(1)
                    .is_some()
            };
            !process.instance.ports.iter().any(|p| p.publishes(port))
                && (self.cx.model.may_forward(at.deployment, port) || port == own && others())
        };
        let mut publish = match published
            .and_then(|p| p.published)
            .filter(|r| r.end != 0 && node.process.is_some_and(is_taken))
        {
            Some(range) => {
                finding = finding.replacing(advertised.listener.port_text, range.start);
                format!("Advertise the published port instead: {host}:{}.", range.start)
            }
            None => publish_fix::how_to_publish(self.cx, process, (port, own), to_machine),
        };

        finding = finding.related_value(advertised.opened_listener.entry, "the listener");
        if to_machine
            && port == own
            && entry.is_none()
            && let Some(caller) = self.callers.on_host(port)
        {
            finding =
                finding.related_value(caller.address, format!("{} connects to this port", caller_of(caller)));
        }
        if entry.is_none() && published.is_none() {
            finding = publish_fix::publish(self.cx, node, process, (port, own), to_machine, finding);
            if let Some(remark) = only_exposed::remark(process, own) {
                publish = format!("{remark} {publish}");
            }
        }

        Some(if peer.is_some() {
            finding
                .help(
                    "Other brokers cannot fetch from this one, so the partitions that it leads are not \
             replicated.",
                )
                .advise(publish)
        } else {
            finding
                .help("Clients must connect to the advertised address, but cannot reach the listener there.")
                .advise(publish)
        })
    }

    /// Does the broker talk to itself on this listener, while clients have another one?
    fn is_for_itself(&self, node: &Node, advertised: &AdvertisedListener<'_>, port: u16) -> bool {
        node.is_inter_broker_listener(advertised.listener.name)
            && node.advertised_listeners().len() > 1
            && self.callers.on_host(port).is_none()
    }

    /// Does an application on the host ask this port?
    fn is_missed_on_host(&self, node: &Node, port: u16) -> bool {
        !self.cx.has_application()
            && self.cx.model.alone_in_stack(node)
            && self.callers.on_host(port).is_some()
    }

    /// Where a host port leads that does not lead to the advertised listener.
    fn led_astray(&self, node: &Node, port: u16, target: u16) -> String {
        match on_port(node, target).answer() {
            Some(answer) => format!("host port {port} is mapped to the listener {}", answer.listener.name),
            None => format!("host port {port} is mapped to container port {target}, where nothing listens"),
        }
    }
}

/// KL241, as a warning: a router may forward one address to the other.
fn published_elsewhere(node: &Node, advertised: &AdvertisedListener<'_>, entry: &PortMapping) -> Finding {
    let Listener { host, port_text, .. } = advertised.listener;
    let message = format!(
        "{} advertises {host} to the other brokers, but publishes port {port_text} on another address",
        node.title()
    );
    Finding::at(Code::KL241, entry.text.slice(), message)
        .severity(Severity::Warning)
        .label("only published on this address")
        .related_value(advertised.listener.entry, "the address that other brokers connect to")
        .help("Other brokers cannot fetch from this one.")
        .advise("Use the same address in both places.")
        .key("ports")
}

/// Is `other` the listener at `port`, with the same advertised address and protocol?
fn is_twin(node: &Node, own: &AdvertisedListener<'_>, other: &AdvertisedListener<'_>, port: u16) -> bool {
    other.opened_listener.port() == Some(port)
        && (other.listener.host(), other.listener.port()) == (own.listener.host(), own.listener.port())
        && node.protocol_of(other.opened_listener.name) == node.protocol_of(own.opened_listener.name)
}
