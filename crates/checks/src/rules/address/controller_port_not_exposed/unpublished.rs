//! A controller in a container whose port is not published where the nodes look for it.

use crate::base::advice::port_entries::for_other_hosts;
use crate::base::finding::advice::PortToOpen;
use crate::base::lookups::projects::in_one_project;
use crate::base::lookups::voter_lists::is_on_loopback;
use crate::base::prelude::*;
use crate::rules::address::only_exposed;
use crate::rules::address::publish_fix::publish;
use kraftlint_model::is_loopback_only;
use kraftlint_model::network::node_links::{AddressSource, LinkBarrier, NodeLink};

const KEYS: [&str; 2] = ["ports", "controller.quorum.voters"];

struct Controller<'m> {
    node: &'m Node,
    process: &'m Process,
    /// Where it listens.
    container_port: u16,
    /// Where its peers connect.
    host: Slice<'m>,
    host_port: u16,
    /// All nodes are on one machine, so the name of the container would do.
    is_beside_peers: bool,
}

pub(super) fn finding(cx: &OneCluster<'_>, link: &NodeLink<'_>) -> Option<Finding> {
    let (node, host_port) = (link.to?, link.address.port()?);
    let listener = node.controller_listeners().and_then(|listeners| listeners.first().copied());
    let container_port = listener.map_or(Some(host_port), |listener| listener.port())?;
    let (process, host) = (cx.process_of(node)?, link.address.address.host);
    // Without an image, the service may only add to one in another file, which has the ports.
    let may_have_base = listener.is_none() && cx.image_of(node).is_none();
    if may_have_base && process.instance.ports.is_empty() {
        return None;
    }
    let is_one_project = in_one_project(cx, cx.cluster);
    let has_one_host = cx.links.listed_on(node).len() > 1
        && cx.links.listed_on(node).iter().all(|other| other.address.host() == Some(host.as_str()));
    let is_beside_peers = host.known_str().is_some() && (is_one_project || has_one_host);
    let controller = Controller { node, process, container_port, host, host_port, is_beside_peers };

    let mapping = match link.barrier()? {
        LinkBarrier::PublishedElsewhere(entry) if !is_loopback_only(entry) => {
            return controller.on_other_address(entry, link);
        }
        LinkBarrier::PublishedElsewhere(entry) => Some(entry),
        _ => process
            .instance
            .ports
            .iter()
            .find(|entry| entry.protocol == "tcp" && entry.target.covers(container_port)),
    };
    let replacement = mapping.map(|entry| for_other_hosts(cx, entry, host_port, container_port));
    let mut finding = match mapping.zip(replacement.as_ref()) {
        Some((entry, _)) if entry.long_form.is_some() || entry.target.count() > 1 => {
            controller.wrongly_published(entry)
        }
        Some((entry, new)) => controller.wrongly_published(entry).replacing(entry.text.slice(), new),
        None => controller.not_published(cx),
    };

    let why = match is_beside_peers {
        true => {
            "Only published ports are reachable at the host's address, even from a container on the same host."
        }
        false => "Nodes on other hosts cannot reach this controller, so it cannot join the quorum.",
    };
    finding = finding
        .related_if(voter_entry(link, node), "the other nodes connect here")
        .related_if(listener.map(|listener| listener.entry), "the controller listener")
        .help(why);
    if mapping.is_none()
        && let Some(remark) = only_exposed::remark(process, container_port)
    {
        finding = finding.advise(remark);
    }
    let port = PortToOpen { node: node.node_ref, host_port, container_port, replacement };
    finding = controller.with_holder_of_port(cx, finding.advise(Advice::OpenPort(port)));

    // A name server may have the address of the container for a name.
    let is_name = !address::is_ip(host.as_str()) && !address::is_docker_host(host.as_str());
    if is_name && host.known_str().is_some() && (is_one_project || cx.model.on_shared_network(node)) {
        finding = finding
            .severity(Severity::Warning)
            .assuming(format!("{host} is a machine, because no container has that name"));
    }
    if let Some(name) = cx.model.client_port_variable(node) {
        finding = finding
            .severity(Severity::Warning)
            .assuming(format!("{name} is not {container_port}, because clients use that port"));
    }
    if may_have_base {
        finding = finding.severity(Severity::Warning).assuming("no other compose file adds the port");
    }
    let reach = if mapping.is_some_and(is_loopback_only) { " for other hosts" } else { "" };
    Some(finding.node(node).keys(KEYS).summary(format!("{node} does not publish port {host_port}{reach}")))
}

/// The entry in its own voter list is nearest to the line to change.
fn voter_entry<'m>(link: &NodeLink<'m>, node: &'m Node) -> Option<Slice<'m>> {
    if link.address.source == AddressSource::Controller && link.address.setting.key() == "listeners" {
        return None;
    }
    match link.address.id.and_then(|id| node.voters()?.1.get(id)) {
        Some(own) if !is_on_loopback(&own) => Some(own.entry),
        _ => Some(link.address.entry),
    }
}

impl Controller<'_> {
    fn not_published(&self, cx: &Context<'_>) -> Finding {
        let &Controller { node, process, container_port, host_port, .. } = self;
        let message = format!(
            "{} does not publish its controller port {container_port}, but {}",
            node.title(),
            self.peers()
        );

        let finding = match process.instance.ports_key {
            Some(key) if process.instance.ports.iter().any(|entry| entry.publishes(host_port)) => {
                Finding::new(Code::KL240, key, message)
                    .label(format!("no entry publishes {host_port} over TCP"))
            }
            Some(key) => {
                Finding::new(Code::KL240, key, message).label(format!("no entry publishes {host_port}"))
            }
            None => Finding::new(Code::KL240, process.name.span(), message).label("publishes no ports"),
        };
        publish(cx, node, process, (host_port, container_port), false, finding)
    }

    /// Names the other service of the project that has the host port, because publishing it twice fails.
    fn with_holder_of_port(&self, cx: &Context<'_>, finding: Finding) -> Finding {
        let port = self.host_port;
        let Some(project) = cx.model.deployment_of(self.node.process) else { return finding };
        for other in project.processes.iter().filter(|other| !std::ptr::eq(*other, self.process)) {
            let mut entries = other.instance.ports.iter();
            if let Some(entry) = entries.find(|entry| entry.protocol == "tcp" && entry.publishes(port)) {
                let name = &other.name;
                return finding.related_text(&entry.text, format!("{name} has this host port")).advise(format!(
                    "{name} already publishes port {port}, and two containers cannot share it. So also move {name} to \
                     another host port, or move the controller instead and change every voter list to match."
                ));
            }
        }
        finding
    }

    fn wrongly_published(&self, entry: &PortMapping) -> Finding {
        let &Controller { node, container_port, host_port, .. } = self;
        let published = |how: String| {
            let message = format!("{} publishes its controller port {container_port} {how}", node.title());
            Finding::at(Code::KL240, entry.text.slice(), message)
        };

        if is_loopback_only(entry) {
            return published(format!("on loopback only, but {}", self.peers()))
                .label("only this host can connect to it");
        }

        match entry.published.filter(|range| range.end != 0) {
            Some(range) => published(format!(
                "as host port {}, but the other nodes connect to port {host_port}",
                range.start
            ))
            .label(format!("published as {}", range.start)),
            None => {
                published(format!("on a random host port, but the other nodes connect to port {host_port}"))
                    .label("Docker chooses the host port")
            }
        }
    }

    /// Only a warning, because a router may forward one address to the other.
    fn on_other_address(&self, entry: &PortMapping, link: &NodeLink<'_>) -> Option<Finding> {
        let &Controller { node, container_port, host, host_port, .. } = self;
        let bound = entry.host_ip.as_ref()?;
        let message = format!(
            "{} publishes its controller port {container_port} on {bound} only, but the other nodes connect to {host}",
            node.title()
        );

        let finding = Finding::at(Code::KL240, entry.text.slice(), message)
            .severity(Severity::Warning)
            .label("only published on this address")
            .related_if(voter_entry(link, node), "the other nodes connect here")
            .help("Unless something forwards the port, no node can reach this controller.")
            .advise(format!("If the machine has the address {host}, publish \"{host}:{host_port}:{container_port}\" instead."));
        Some(finding.node(node).keys(KEYS))
    }

    fn peers(&self) -> String {
        match self.is_beside_peers {
            true => format!("the nodes connect to it at the host's address {}", self.host),
            false => "the other nodes run on other hosts".to_owned(),
        }
    }
}
