//! KL221, KL226, KL227, KL228, KL241: the addresses that a broker advertises, and where they lead.
//!
//! Each advertised broker listener is checked once and gets at most one of these findings, or one for each program that it misleads.

mod empty_host;
mod host_name;
mod host_port;
mod loopback;
mod own_port;

use super::loopback_in_template::on_each_machine;
use super::sent_astray::CallersByListener;
use super::{mixed_up, moved_port};
use crate::base::faults::misspelt_host;
use crate::base::lookups::projects::{NodeProjects, in_one_project};
use crate::base::prelude::*;
use kraftlint_model::network::node_links::{LinkBarrier, LinkOutcome};
use own_port::unopened_port;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let cluster = cx.cluster;
    let look = Look {
        cx,
        callers: CallersByListener::new(cx),
        deployments: NodeProjects::new(cx, cluster, Node::serves_clients),
        in_one_project: in_one_project(cx, cluster),
        has_no_forwarding: has_no_forwarding(cx),
    };
    for node in cx.nodes(cluster).filter(|n| n.serves_clients()) {
        for advertised in node.advertised_listeners() {
            let between = node.is_inter_broker_listener(advertised.listener.name);
            let mut found = look.listener(node, &advertised, between);
            if found.is_empty() {
                found.extend(misspelt_host::judge(
                    cx,
                    Code::KL227,
                    node,
                    advertised.listener.host,
                    look.in_one_project,
                ));
            }
            out.extend(found.into_iter().map(|finding| finding.node(node).key(advertised.setting.key())));
        }
    }
}

/// Brokers behind one address need a forwarded port each, of which one may stay as it is.
fn has_no_forwarding(cx: &OneCluster<'_>) -> bool {
    let all = &cx.links.to_brokers;
    let direct = all
        .iter()
        .filter(
            |link| matches!(link.outcome, LinkOutcome::Reaches(own, _) if own.port() == link.address.port()),
        )
        .count();
    let have_own_hosts = || distinct(all.iter().map(|link| link.address.host())).len() == all.len();
    direct < all.len() && 2 * direct >= all.len() && cx.cluster.nodes.len() > 2 && have_own_hosts()
}

struct Look<'c, 'm> {
    cx: &'c OneCluster<'m>,
    callers: CallersByListener<'c, 'm>,
    deployments: NodeProjects<'m>,
    in_one_project: bool,
    /// Other brokers reach each other at the ports that they open.
    has_no_forwarding: bool,
}

impl<'m> Look<'_, 'm> {
    fn listener(&self, node: &'m Node, advertised: &AdvertisedListener<'m>, between: bool) -> Vec<Finding> {
        let (Some(host), Some(port), Some(own)) =
            (advertised.listener.host(), advertised.listener.port(), advertised.opened_listener.port())
        else {
            // In a template, the port may be a variable.
            let is_loopback = between && advertised.listener.host().is_some_and(address::is_loopback);
            return Vec::from_iter(
                on_each_machine(self.cx, node, advertised.listener).filter(|_| is_loopback),
            );
        };
        if host.is_empty() {
            return Vec::from_iter(self.no_host(node, advertised, between, own));
        }
        if address::is_wildcard(host) || own == 0 {
            return Vec::new();
        }

        // Reserved, so that no name server ever knows such a name (RFC 2606).
        if host.to_ascii_lowercase().ends_with(".invalid") {
            let message = format!("{} advertises the host {host}, which never resolves", node.title());
            let finding = Finding::at(Code::KL227, advertised.listener.host, message)
                .label("reserved for names that do not exist")
                .help("Clients and other brokers cannot resolve the advertised name (UnknownHostException).")
                .advise("Advertise the machine's real host name or IP address.");
            return vec![finding];
        }
        if address::is_loopback(host)
            && let Some(finding) = self.loopback(node, advertised, between)
        {
            return vec![finding];
        }

        let mut found = self.callers.sent_astray(self.cx, node, advertised);
        if found.is_empty() {
            found.extend(self.address(node, advertised, between, (port, own)));
        }
        found
    }

    /// What is wrong with an address that misleads no known program.
    fn address(
        &self,
        node: &'m Node,
        advertised: &AdvertisedListener<'m>,
        between: bool,
        (port, own): (u16, u16),
    ) -> Option<Finding> {
        let host = advertised.listener.host()?;
        if address::is_loopback(host) {
            let found = self.machine(node, advertised, false, (port, own));
            if found.is_none() && between {
                return unopened_port(node, advertised, (port, own), between && self.has_no_forwarding);
            }
            return found;
        }

        if let Some(finding) = unopened_port(node, advertised, (port, own), between && self.has_no_forwarding)
        {
            return Some(finding);
        }

        match self.cx.model.resolve(node, host) {
            ResolvedHost::OwnStack => self
                .own_name(node, advertised, between, (port, own))
                .or_else(|| mixed_up::other_listener(self.cx, node, advertised))
                .or_else(|| self.inner_name(node, advertised, between, port))
                .or_else(|| moved_port::judge(self.cx, &self.callers, node, advertised)),
            ResolvedHost::Outside(host) => {
                if self.cx.model.on_shared_network(node) && !address::is_ip(&host) {
                    return None;
                }
                self.machine(node, advertised, between, (port, own))
                    .or_else(|| self.unknown_name(node, advertised, between, &host, (port, own)))
            }
            ResolvedHost::Node(other) => mixed_up::other_node(self.cx, node, advertised, other),
            ResolvedHost::Unknown if host == "host.docker.internal" => {
                self.machine(node, advertised, false, (port, own))
            }
            ResolvedHost::OtherService | ResolvedHost::Unknown => None,
        }
    }

    /// If this is the listener `between` brokers: one that runs elsewhere and does not get to it, and why not.
    fn blocked_peer(&self, node: &Node, between: bool) -> Option<(&'m Node, LinkBarrier<'m>)> {
        let link = self.cx.links.to_broker(node)?;
        if !between || link.from == node {
            return None;
        }
        Some((link.from, link.barrier()?))
    }

    /// The name under which `peer` reaches `node`: that of its container, or for a machine its host in the voter list.
    fn known_as(&self, node: &'m Node, peer: &'m Node) -> Option<&'m str> {
        match self.cx.process_of(node) {
            Some(_) => {
                let name = self.cx.model.default_host(node)?.known_str()?;
                (self.cx.model.resolve_from(peer.process, name) == ResolvedHost::Node(node)).then_some(name)
            }
            None => node.voters()?.1.get(node.id()?)?.host().filter(|host| !address::stays_on_machine(host)),
        }
    }
}
