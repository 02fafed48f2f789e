//! KL240: a controller that nodes on other hosts cannot reach.
//!
//! Peers connect to the port in the voter list. From another host, that only leads into the container if it
//! is published. The controller starts all the same, but nobody can ask for its vote or follow it.

pub(crate) mod firewall;
mod remote_peers;

use super::only_exposed;
use super::publish_fix::publish;
use crate::finding::advice::PortToOpen;
use crate::rules::engine::alike;
use crate::rules::lookups::voter_lists::is_on_loopback;
use crate::rules::prelude::*;
use firewall::Barrier;
use model::is_local;
use model::quorum::is_meant_as_controller;
use remote_peers::RemotePeers;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let remote_peers = RemotePeers::of(cx);

    let mut in_scripts = Vec::new();
    for node in cx.members() {
        if let Some(barrier) = Barrier::before(cx, cx.cluster, node).filter(Barrier::is_certain) {
            let found = if node.host.is_some() { &mut *out } else { &mut in_scripts };
            found.push(barrier.finding());
        }

        let Some(controller) = Controller::behind_published_ports(cx, node) else { continue };

        if remote_peers.exist_for(node) && !controller.may_be_reachable(cx) {
            out.push(finding(cx, &controller));
        }
    }
    out.extend(alike::once_per_place(in_scripts));
}

struct Controller<'m> {
    node: &'m Node,
    process: &'m Process,
    /// Without it, the node is taken to listen on the port of its voter.
    listener: Option<Listener<'m>>,
    /// Its entry in its own voter list.
    voter: Option<Voter<'m>>,
    /// Where it listens.
    container_port: u16,
    /// Where its peers connect.
    host_port: u16,
}

impl<'m> Controller<'m> {
    fn behind_published_ports(cx: &Context<'m>, node: &'m Node) -> Option<Self> {
        if !is_meant_as_controller(node) || node.stack != Stack::Container {
            return None;
        }
        if cx.model.maps_ports(node.process?) == Some(false) {
            return None;
        }

        // A loopback entry says nothing about how other hosts reach the node.
        let voter = own_voter(node).filter(|voter| !is_on_loopback(voter));
        let listener = node.controller_listeners().and_then(|listeners| listeners.first().copied());
        let container_port = match listener {
            Some(listener) => listener.port()?,
            // Without an image, the service only adds to one in another file, which may publish the port.
            None => voter.filter(|_| cx.image_of(node).is_some())?.port()?,
        };
        let host_port = voter.and_then(|voter| voter.port()).unwrap_or(container_port);

        Some(Controller { node, process: cx.process_of(node)?, listener, voter, container_port, host_port })
    }

    fn may_be_reachable(&self, cx: &Context<'_>) -> bool {
        if self.process.instance.ports_incomplete || self.mapping().is_some_and(|port| port.published_unknown)
        {
            return true;
        }

        if self.voter.is_some() || self.node.id().is_some() {
            return self.is_reachable_as(cx, self.voter, self.host_port);
        }

        // Without its id, it may be any of the voters.
        let mut voters = self.node.voters().into_iter().flat_map(|(_, voters)| voters.iter());
        self.is_reachable_as(cx, None, self.host_port)
            || voters
                .any(|voter| self.is_reachable_as(cx, Some(voter), voter.port().unwrap_or(self.host_port)))
    }

    fn is_reachable_as(&self, cx: &Context<'_>, voter: Option<Voter<'_>>, host_port: u16) -> bool {
        // On a network that spans hosts, a name leads straight to the container.
        let host = voter.and_then(|voter| voter.host());
        if cx.model.on_shared_network(self.node) && host.is_some_and(|host| !address::is_ip(host)) {
            return true;
        }

        // If this port leads to another listener, KL117 reports it.
        let published = self.tcp_ports().find(|port| port.publishes(host_port));
        published.is_some_and(|port| !is_local(port))
    }

    /// The published port that leads to the controller listener.
    fn mapping(&self) -> Option<&'m Port> {
        self.tcp_ports().find(|port| (port.target.start..=port.target.end).contains(&self.container_port))
    }

    fn tcp_ports(&self) -> impl Iterator<Item = &'m Port> {
        self.process.instance.ports.iter().filter(|port| port.protocol == "tcp")
    }
}

fn own_voter(node: &Node) -> Option<Voter<'_>> {
    let (_, voters) = node.voters()?;
    voters.get(node.id()?)
}

fn finding(cx: &Context<'_>, controller: &Controller<'_>) -> Finding {
    let &Controller { node, listener, voter, container_port, host_port, .. } = controller;
    let mapping = controller.mapping();

    let finding = match mapping {
        Some(port) => wrongly_published(controller, port),
        None => not_published(cx, controller),
    };
    let port = PortToOpen { node: node.at, host_port, container_port, replaces_mapping: mapping.is_some() };
    let exposed = only_exposed::remark(controller.process, container_port).filter(|_| mapping.is_none());

    finding
        .related_if(voter.map(|voter| voter.entry), "its peers connect here")
        .related_if(listener.map(|listener| listener.entry), "the controller listener")
        .help("Nodes on other hosts cannot reach this controller, so it cannot join the quorum.")
        .advise(Advice::All(Vec::from_iter(exposed.map(Advice::from))))
        .advise(Advice::OpenPort(port))
        .node(node)
        .keys(["ports", "controller.quorum.voters"])
}

fn not_published(cx: &Context<'_>, controller: &Controller<'_>) -> Finding {
    let &Controller { node, process, container_port, host_port, .. } = controller;
    let message = format!(
        "{} does not publish its controller port {container_port}, but its peers are on other hosts",
        node.title()
    );

    let finding = match process.instance.ports_key {
        Some(key) => Finding::new(Code::KL240, key, message).label(format!("no entry publishes {host_port}")),
        None => Finding::new(Code::KL240, process.name.span(), message).label("publishes no ports"),
    };
    publish(cx, node, process, (host_port, container_port), finding)
}

fn wrongly_published(controller: &Controller<'_>, port: &Port) -> Finding {
    let &Controller { node, container_port, host_port, .. } = controller;
    let published = |how: &str| {
        let message = format!("{} publishes its controller port {container_port} {how}", node.title());
        Finding::at(Code::KL240, port.text.slice(), message)
    };

    if is_local(port) {
        return published("on loopback only, but its peers are on other hosts")
            .label("only this host can connect to it");
    }

    match port.published.filter(|range| range.end != 0) {
        Some(range) => published(&format!("as {}, but its peers connect to port {host_port}", range.start))
            .label(format!("published as {}", range.start)),
        None => published(&format!("on a random host port, but its peers connect to port {host_port}"))
            .label("Docker chooses the host port"),
    }
}
