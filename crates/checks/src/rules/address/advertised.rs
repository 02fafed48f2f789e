//! KL221, KL226, KL227, KL228, KL241: the addresses that a broker advertises, and where they lead.
//!
//! Each advertised broker listener is checked once and gets at most one of these findings, or one for each program that it misleads.

use super::loopback_in_template::on_each_machine;
use super::sent_astray::Callers;
use super::{for_others, mixed_up, moved_port, only_exposed, only_inner_published, publish_fix};
use crate::base::advice::key_spelling::spelled;
use crate::base::advice::listener_plan::second_listener;
use crate::base::english::own_address;
use crate::base::faults::misspelt_host;
use crate::base::lookups::projects::{Projects, in_one_project};
use crate::base::prelude::*;
use crate::base::wording::container::Wording;
use model::connections::audience::Audience;
use model::connections::{Route, default_host, on_port};
use model::is_local;
use model::links::Way;
use model::links::{Barrier, is_forwarded};
use model::port_variables::{may_forward, to_listeners};

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let cluster = cx.cluster;
    let look = Look {
        cx,
        callers: Callers::new(cx),
        deployments: Projects::new(cx, cluster, Node::serves_clients),
        in_one_project: in_one_project(cx, cluster),
        has_no_forwarding: has_no_forwarding(cx),
    };
    for node in cx.nodes(cluster).filter(|n| n.serves_clients()) {
        for advertised in node.advertised_listeners() {
            let between = is_between_brokers(node, advertised.listener.name);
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
        .filter(|link| matches!(link.way, Way::Reaches(own, _) if own.port() == link.asked.port()))
        .count();
    let have_own_hosts = || distinct(all.iter().map(|link| link.asked.host())).len() == all.len();
    direct < all.len() && 2 * direct >= all.len() && cx.cluster.nodes.len() > 2 && have_own_hosts()
}

struct Look<'c, 'm> {
    cx: &'c OneCluster<'m>,
    callers: Callers<'c, 'm>,
    deployments: Projects<'m>,
    in_one_project: bool,
    /// Other brokers reach each other at the ports that they open.
    has_no_forwarding: bool,
}

impl<'m> Look<'_, 'm> {
    fn listener(&self, node: &'m Node, advertised: &AdvertisedListener<'m>, between: bool) -> Vec<Finding> {
        let (Some(host), Some(port), Some(own)) =
            (advertised.listener.host(), advertised.listener.port(), advertised.opened.port())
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
            Resolved::Own => self
                .own_name(node, advertised, between, (port, own))
                .or_else(|| mixed_up::other_listener(self.cx, node, advertised))
                .or_else(|| self.inner_name(node, advertised, between, port))
                .or_else(|| moved_port::judge(self.cx, &self.callers, node, advertised)),
            Resolved::Outside(host) => {
                if self.cx.model.on_shared_network(node) && !address::is_ip(&host) {
                    return None;
                }
                self.machine(node, advertised, between, (port, own))
                    .or_else(|| self.unknown_name(node, advertised, between, &host, (port, own)))
            }
            Resolved::Node(other) => mixed_up::other_node(self.cx, node, advertised, other),
            Resolved::Unknown if host == "host.docker.internal" => {
                self.machine(node, advertised, false, (port, own))
            }
            Resolved::OtherService | Resolved::Unknown => None,
        }
    }

    /// If this is the listener `between` brokers: one that runs elsewhere and does not get to it, and why not.
    fn blocked_peer(&self, node: &Node, between: bool) -> Option<(&'m Node, Barrier<'m>)> {
        let link = self.cx.links.to_broker(node)?;
        if !between || link.from == node {
            return None;
        }
        Some((link.from, link.barrier()?))
    }

    /// KL228: a container's id as host name, advertised to clients that connect through a published port.
    fn no_host(
        &self,
        node: &'m Node,
        advertised: &AdvertisedListener<'m>,
        between: bool,
        own: u16,
    ) -> Option<Finding> {
        let process = self.cx.model.process(node.process?)?;
        // An explicit host name may resolve outside; a container's id never does.
        if node.stack != Stack::Container || process.instance.hostname().is_some() {
            return None;
        }
        if self.cx.model.is_beside_job(node) {
            return None;
        }
        // Clients outside cannot know a random host port.
        let is_known = |p: &&Port| p.published_unknown || p.published.is_some_and(|r| r.end != 0);
        let mut ports = process.instance.ports.iter().filter(is_known);
        let port = ports.find(|p| p.protocol == "tcp" && p.target.covers(own))?;
        let message = format!("{} advertises its container id to clients outside Docker", node.title());
        let has_peers = || self.cx.nodes(self.cx.cluster).filter(|node| node.is_broker()).nth(1).is_some();
        let advice = match port.published.map_or(own, |range| range.start) {
            _ if between && has_peers() => {
                format!(
                    "If the brokers run on different hosts, put the address of each host into {}. If they \
                     share a Docker network, keep {} for traffic between them, do not publish its port, and add \
                     a separate listener for clients outside Docker.",
                    spelled(node, "advertised.listeners"),
                    advertised.listener.name
                )
            }
            outer => format!(
                "Advertise an address of the host, such as {}://localhost:{outer}. For clients in other \
                 containers, give this broker a second listener that advertises {}.",
                advertised.listener.name,
                self.cx.wording(node.process).own_name
            ),
        };

        let finding = Finding::at(Code::KL228, advertised.listener.entry, message)
            .advertised(&[advertised.listener.name], Audience::Containers)
            .label("no host, so Kafka uses the container's hostname")
            .related_text(&port.text, "published for outside clients, which cannot resolve that hostname")
            .help(format!(
                "Clients outside Docker fail after their first connection, because they cannot resolve the container id. {advice}"
            ));
        Some(finding)
    }

    /// KL221: loopback, advertised to a broker in another place.
    fn loopback(
        &self,
        node: &'m Node,
        advertised: &AdvertisedListener<'m>,
        between: bool,
    ) -> Option<Finding> {
        let entry = advertised.listener.entry;
        let host = advertised.listener.host.as_str();
        if let Some((peer, _)) = self.blocked_peer(node, between) {
            let within = node.stack == Stack::Container
                && node.process.is_some()
                && node.process.map(|at| at.deployment) == peer.process.map(|at| at.deployment);
            let message = format!(
                "{} advertises {host} to the other brokers, but {} {}",
                node.title(),
                peer.title(),
                if within { "runs in another container" } else { "is not on the same host" }
            );
            let exact = self
                .known_as(node, peer)
                .and_then(|host| for_others::advice(self.cx, node, advertised, host));
            let (advice, fix) = exact.unwrap_or_else(|| {
                let advice = "Advertise an address that the other brokers can reach, and add a second listener for \
                     clients on this host.";
                (advice.into(), None)
            });
            let mut finding = Finding::at(Code::KL221, entry, message)
                .label("the other brokers connect to themselves instead")
                .severity(Severity::Error)
                .effect(Effect::DataAtRisk, None)
                .help(
                    "The brokers register, but each follower connects to itself instead of the leader, so \
                     nothing is replicated.",
                )
                .advise(advice)
                .fix_if(fix);
            let seen =
                peer.advertised_listeners().into_iter().find(|t| t.listener.name == advertised.listener.name);
            finding = match seen {
                Some(t) => {
                    finding.related_value(t.listener.entry, format!("what {} advertises", peer.title()))
                }
                None => finding.related(peer.anchor, "a broker that connects to it"),
            };
            return Some(finding);
        }

        if between { on_each_machine(self.cx, node, advertised.listener) } else { None }
    }

    /// The lines with which `node` advertises the name that `peer` knows it by.
    fn lines_for(
        &self,
        peer: &'m Node,
        node: &'m Node,
        advertised: &AdvertisedListener<'m>,
    ) -> Option<Advice> {
        let (lines, _) = for_others::advice(self.cx, node, advertised, self.known_as(node, peer)?)?;
        Some(lines)
    }

    /// The name under which `peer` reaches `node`: that of its container, or for a machine its host in the voter list.
    fn known_as(&self, node: &'m Node, peer: &'m Node) -> Option<&'m str> {
        match self.cx.process_of(node) {
            Some(_) => {
                let name = default_host(self.cx.model, node)?.known()?;
                (self.cx.model.resolve_from(peer.process, name) == Resolved::Node(node)).then_some(name)
            }
            None => node.voters()?.1.get(node.id()?)?.host().filter(|host| !address::stays_on_machine(host)),
        }
    }

    /// KL226, KL241: the host's address, with a port that does not lead to the listener.
    fn machine(
        &self,
        node: &'m Node,
        advertised: &AdvertisedListener<'m>,
        between: bool,
        (port, own): (u16, u16),
    ) -> Option<Finding> {
        let host = advertised.listener.host()?;
        let to_machine = address::is_loopback(host);
        let process = self.cx.model.process(node.process?)?;
        if node.stack != Stack::Container {
            return None;
        }

        let published = process.instance.ports.iter().find(|p| p.protocol == "tcp" && p.target.covers(own));
        // A name without dots may mean anything.
        let is_machine = to_machine || address::is_ip(host) || host.contains('.');
        let (what, entry) = match to_listeners(self.cx.model, node, port, &[advertised.opened]) {
            Through::To(p, _)
                if !is_local(p)
                    && matches!(
                        self.blocked_peer(node, between),
                        Some((_, Barrier::PublishedElsewhere(_)))
                    ) =>
            {
                return Some(published_elsewhere(node, advertised, p));
            }
            Through::To(p, target) if target == own => {
                // A loopback address needs the port on the host's loopback only.
                let is_there = to_machine || p.host_ip.as_deref() == Some(host);
                if is_there || host == "host.docker.internal" || !is_local(p) {
                    return None;
                }
                (format!("port {port} is published on loopback only"), Some(p))
            }
            // Clients then use the other listener, which sends them to the same address.
            Through::To(_, target)
                if node
                    .advertised_listeners()
                    .iter()
                    .any(|other| is_twin(node, advertised, other, target)) =>
            {
                return None;
            }
            Through::To(p, target) => (self.led_astray(node, port, target), Some(p)),
            Through::No if is_forwarded(self.cx.model, node, port) => return None,
            Through::No => {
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
                    None if may_forward(self.cx.model, node.process?.deployment, port) => return None,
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
            Through::Direct | Through::Unknown => return None,
        };
        let mut ports =
            published.and_then(|entry| entry.published).map(|range| range.start).into_iter().chain([port]);
        if host.contains(".ngrok.") || ports.any(|port| is_forwarded(self.cx.model, node, port)) {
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
                && (may_forward(self.cx.model, at.deployment, port) || port == own && others())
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

        finding = finding.related_value(advertised.opened.entry, "the listener");
        if to_machine
            && port == own
            && entry.is_none()
            && let Some(caller) = self.callers.on_host(port)
        {
            finding =
                finding.related_value(caller.asked, format!("{} connects to this port", caller_of(caller)));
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
        is_between_brokers(node, advertised.listener.name)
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

    /// KL227: a listener that is there for the host, with a name for containers. The host may have that name in `/etc/hosts`.
    fn inner_name(
        &self,
        node: &'m Node,
        advertised: &AdvertisedListener<'m>,
        between: bool,
        port: u16,
    ) -> Option<Finding> {
        let listener = &advertised.listener;
        let is_named = !between && contains_any(listener.name, &["HOST", "EXTERN", "OUTSIDE"]);
        // The steps of a workflow show who asks it.
        let is_only = |host: &str| {
            node.broker_listeners().is_some_and(|all| all.len() == 1)
                && !self.cx.model.is_in_workflow(node)
                && !self.cx.model.is_in_doubt(node, Aspect::Names, host)
        };
        let host = listener.host().filter(|host| address::is_plain(host) && (is_named || is_only(host)))?;
        let Through::To(published, _) = self.cx.model.through(node, port) else { return None };
        if self.callers.in_containers(node, listener.name).is_some() {
            return None;
        }

        let message = format!(
            "{} advertises the host name {} on its listener {}, but only containers know that name",
            node.title(),
            own_address(node, host),
            listener.name
        );
        let is_only_service = self.is_only_service(node, host);
        let advice = if is_named || is_only_service {
            format!("Advertise localhost:{port} instead.").into()
        } else {
            second_listener(self.cx, node, listener.name, published, port)
        };

        let finding = Finding::at(Code::KL227, listener.host, message)
            .label("the name of the container")
            .severity(if is_only_service { Severity::Warning } else { Severity::Info })
            .related_text(&published.text, "published for the host")
            .help("Clients on the host cannot resolve this name, unless it is in /etc/hosts.")
            .advise(advice);
        Some(finding)
    }

    /// Is `host` the name of the node's service, with no other container that could know it?
    fn is_only_service(&self, node: &Node, host: &str) -> bool {
        let model = self.cx.model;
        let Some(project) = model.deployment_of(node.process) else { return false };
        let [service] = project.processes.as_slice() else { return false };

        // A `hostname` may be that of the machine, and so may any name in a cluster of several machines.
        let mut names = service.instance.container_name().into_iter().chain([&service.name]);
        let is_alone = self.cx.cluster.complete && self.in_one_project && node.host.is_none();
        is_alone
            && names.any(|name| name.as_str() == host)
            && !project.fragment
            && !model.on_shared_network(node)
            && !model.is_in_doubt(node, Aspect::Names, host)
    }

    /// KL226: the node's own name, with a port that it does not open.
    fn own_name(
        &self,
        node: &'m Node,
        advertised: &AdvertisedListener<'m>,
        between: bool,
        (port, own): (u16, u16),
    ) -> Option<Finding> {
        let host = advertised.listener.host()?;
        if node.stack != Stack::Container || port == own || !self.cx.model.alone_in_stack(node) {
            return None;
        }
        // The names of numbered pods have a check of their own, with advice for all of them.
        let numbered = self.cx.process_of(node).and_then(|process| process.instance.numbered_name());
        let is_numbered = host.split_once('.').is_some_and(|(first, _)| Some(first) == numbered.as_deref());
        if is_numbered || !matches!(on_port(node, port), Route::NoListener(_)) {
            return None;
        }
        // Other containers of the project use this name; programs on the host may know it too.
        let peer = match self.blocked_peer(node, between) {
            Some((peer, Barrier::WrongPort { through: None, .. })) => Some(peer),
            _ => None,
        };
        let from_host = match to_listeners(self.cx.model, node, port, &[advertised.opened]) {
            Through::To(p, target) if target == own => Some(p),
            Through::Unknown if !(between && self.cx.model.platform(node.process).has_flat_network()) => {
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
            .related_value(advertised.opened.entry, "the listener")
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

    /// KL227: a name without dots that resolves on no network of the project.
    fn unknown_name(
        &self,
        node: &'m Node,
        advertised: &AdvertisedListener<'m>,
        between: bool,
        host: &str,
        (port, own): (u16, u16),
    ) -> Option<Finding> {
        let deployment = node.process?.deployment;
        if node.stack != Stack::Container
            || !address::is_plain(host)
            || !self.in_one_project
            || !self.cx.model.is_nobodys(deployment, host)
            || advertised.setting.origin == Origin::Image
            || !matches!(to_listeners(self.cx.model, node, port, &[advertised.opened]), Through::No)
            || may_forward(self.cx.model, deployment, port)
            || port != own
        {
            return None;
        }
        let peer = match self.blocked_peer(node, between) {
            Some((peer, Barrier::UnknownName)) => Some(peer),
            _ => None,
        };
        let message =
            format!("{} advertises the host {host}, but nothing in its project has this name", node.title());
        let finding = Finding::at(Code::KL227, advertised.listener.host, message)
            .related(self.cx.model.process(node.process?)?.name.span(), "the service name")
            .related_if(
                self.cx.model.process(node.process?)?.instance.container_name(),
                "the container name",
            );
        let Wording { own_name, alias, .. } = self.cx.wording(node.process);
        Some(match peer {
            Some(peer) => finding
                .label("no container can resolve this name")
                .severity(Severity::Error)
                .effect(Effect::DataAtRisk, None)
                .related(peer.anchor, "a broker that connects to it")
                .help(
                    "The brokers register, but no other broker can fetch from this one \
             (UnknownHostException), so the partitions that it leads are not replicated.",
                )
                .advise(
                    self.lines_for(peer, node, advertised).unwrap_or(format!("Advertise {own_name}.").into()),
                ),
            None => finding
                .label("no container can resolve this name")
                .help(
                    "Clients in other containers cannot resolve the advertised name (UnknownHostException).",
                )
                .advise(format!("Advertise {own_name}, or give the broker this name with {alias}.")),
        })
    }
}

/// KL241, as a warning: a router may forward one address to the other.
fn published_elsewhere(node: &Node, advertised: &AdvertisedListener<'_>, entry: &Port) -> Finding {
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

/// KL226: outside containers, the very address that the broker listens on, but with a port that it does not open.
fn unopened_port(
    node: &Node,
    advertised: &AdvertisedListener<'_>,
    (port, own): (u16, u16),
    is_direct: bool,
) -> Option<Finding> {
    let (bound, host) = (advertised.opened.host()?, advertised.listener.host()?);
    let is_own = || is_direct || address::is_loopback(host) || is_reached_directly(node, advertised);
    let is_same_host = bound.eq_ignore_ascii_case(host) || node.built.is_none() && is_own();
    if node.process.is_some() || !is_same_host || !matches!(on_port(node, port), Route::NoListener(_)) {
        return None;
    }
    let entry = advertised.listener.entry;
    let message =
        format!("{} advertises {}, but listens on port {own}", node.title(), own_address(node, entry));
    let finding = Finding::at(Code::KL226, entry, message)
        .label("advertised to clients and other brokers")
        .related_value(advertised.opened.entry, "the listener")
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
        && is_between_brokers(node, advertised.listener.name)
        && node.controller_listeners().unwrap_or_default().iter().any(|l| l.port() == own.port())
}

/// Is `other` the listener at `port`, with the same advertised address and protocol?
fn is_twin(node: &Node, own: &AdvertisedListener<'_>, other: &AdvertisedListener<'_>, port: u16) -> bool {
    other.opened.port() == Some(port)
        && (other.listener.host(), other.listener.port()) == (own.listener.host(), own.listener.port())
        && node.protocol_of(other.opened.name) == node.protocol_of(own.opened.name)
}
