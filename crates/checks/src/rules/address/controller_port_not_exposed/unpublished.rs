//! KL240 for a controller in a container that does not publish its port at the address that the other nodes use.
//!
//! For a voter `1@10.7.0.11:9093`, the container's `ports` can be wrong in these ways:
//!
//! | entry                 | problem                          |
//! |-----------------------|----------------------------------|
//! | none for port 9093    | not published                    |
//! | `19093:9093`          | published under another number   |
//! | `9093`                | published on a random host port  |
//! | `127.0.0.1:9093:9093` | published on loopback only       |
//! | `10.8.0.11:9093:9093` | published on another address     |

use crate::base::advice::port_entries::for_other_hosts;
use crate::base::finding::advice::PortToOpen;
use crate::base::lookups::projects::is_wholly_in_one_project;
use crate::base::lookups::voter_lists::is_on_loopback;
use crate::base::prelude::*;
use crate::rules::address::only_exposed;
use crate::rules::address::publish_fix::add_publish_fix;
use kraftlint_model::is_loopback_only;
use kraftlint_model::network::node_links::{AddressSource, LinkBarrier, NodeLink};

const KEYS: [&str; 2] = ["ports", "controller.quorum.voters"];

/// Returns the finding for a link that ends at an unpublished port.
///
/// Returns `None` if the controller's container or port is not known, or if its `ports` may be in another file.
pub(super) fn finding(cx: &OneCluster<'_>, link: &NodeLink<'_>) -> Option<Finding> {
    let controller = Controller::from_link(cx, link)?;
    if controller.may_extend_other_file && controller.process.instance.ports.is_empty() {
        return None;
    }

    match link.barrier()? {
        LinkBarrier::PublishedElsewhere(mapping) if is_loopback_only(mapping) => {
            Some(controller.unreachable_port_finding(cx, Some(mapping)))
        }
        LinkBarrier::PublishedElsewhere(mapping) => controller.other_address_finding(mapping),
        _ => Some(controller.unreachable_port_finding(cx, controller.mapping_to_container_port())),
    }
}

/// A controller in a container, and the address at which the other nodes try to reach it.
struct Controller<'m> {
    node: &'m Node,
    process: &'m Process,
    /// The node's first controller listener, if its listeners are known.
    listener: Option<Listener<'m>>,
    /// The port of `listener`. Without a listener, it is assumed to equal `host_port`.
    container_port: u16,
    /// The host that the other nodes connect to.
    host: Slice<'m>,
    /// The port that the other nodes connect to.
    host_port: u16,
    /// The list entry to show as the source of `host` and `host_port`.
    voter_entry: Option<Slice<'m>>,
    /// Whether the whole cluster is in one project, such as one compose file.
    is_in_one_project: bool,
    /// Whether all nodes run on one machine, and connect to that machine's address.
    shares_host_with_peers: bool,
    /// Whether the service has neither an image nor a known controller listener, as in a `compose.override.yml`.
    may_extend_other_file: bool,
}

impl<'m> Controller<'m> {
    /// Returns the controller that the link leads to, or `None` if that node, its container, the link's port or the
    /// port of its controller listener is unknown. A node without a known listener is accepted.
    fn from_link(cx: &OneCluster<'m>, link: &NodeLink<'m>) -> Option<Self> {
        let (node, host, host_port) = (link.to?, link.address.address.host, link.address.port()?);
        let listener = node.controller_listeners().and_then(|listeners| listeners.first().copied());
        let container_port = match listener {
            Some(listener) => listener.port()?,
            None => host_port,
        };
        let process = cx.process_of(node)?;

        // `1@10.7.0.11:9093,2@10.7.0.11:9094` shows one machine, even if the nodes are in several projects.
        let listed = cx.links.listed_on(node);
        let voters_share_host =
            listed.len() > 1 && listed.iter().all(|voter| voter.address.host() == Some(host.as_str()));
        let is_in_one_project = is_wholly_in_one_project(cx, cx.cluster);

        Some(Controller {
            node,
            process,
            listener,
            container_port,
            host,
            host_port,
            voter_entry: voter_entry(link, node),
            is_in_one_project,
            shares_host_with_peers: host.known_str().is_some() && (is_in_one_project || voters_share_host),
            may_extend_other_file: listener.is_none() && cx.image_of(node).is_none(),
        })
    }

    /// Returns the first entry of `ports` that leads to the controller listener over TCP, from whichever host port.
    fn mapping_to_container_port(&self) -> Option<&'m PortMapping> {
        let mut mappings = self.process.instance.ports.iter();
        mappings.find(|mapping| mapping.protocol == "tcp" && mapping.target.covers(self.container_port))
    }

    /// Returns the complete finding for a port that is published wrongly by `mapping` or, without one, not at all.
    fn unreachable_port_finding(&self, cx: &Context<'_>, mapping: Option<&PortMapping>) -> Finding {
        let &Controller { node, container_port, host_port, .. } = self;
        let (finding, replacement) = match mapping {
            Some(mapping) => {
                let replacement = for_other_hosts(cx, mapping, host_port, container_port);
                (self.wrong_mapping_finding(mapping, &replacement), Some(replacement))
            }
            None => (self.missing_mapping_finding(cx), None),
        };

        let consequence = if self.shares_host_with_peers {
            "Only published ports are reachable at the host's address, even from a container on the same host."
        } else {
            "Nodes on other hosts cannot reach this controller, so it cannot join the quorum."
        };
        let mut finding = finding
            .related_if(self.voter_entry, "the other nodes connect here")
            .related_if(self.listener.map(|listener| listener.entry), "the controller listener")
            .help(consequence);
        // `expose: ["9093"]` is often mistaken for `ports`.
        if mapping.is_none()
            && let Some(remark) = only_exposed::remark(self.process, container_port)
        {
            finding = finding.advise(remark);
        }
        let port = PortToOpen { node: node.node_ref, host_port, container_port, replacement };
        finding = finding.advise(Advice::OpenPort(port));
        finding = self.mention_port_conflict(cx, finding);
        finding = self.downgrade_for_assumptions(cx, finding);

        let scope = if mapping.is_some_and(is_loopback_only) { " for other hosts" } else { "" };
        finding.node(node).keys(KEYS).summary(format!("{node} does not publish port {host_port}{scope}"))
    }

    /// Starts the finding for a container without a mapping for the port, with a fix that adds one where possible.
    fn missing_mapping_finding(&self, cx: &Context<'_>) -> Finding {
        let &Controller { node, process, container_port, host_port, .. } = self;
        let message = format!(
            "{} does not publish its controller port {container_port}, but {}",
            node.title(),
            self.why_port_is_needed()
        );

        let finding = match process.instance.ports_key {
            // `9093:9093/udp` has the right number, but the wrong protocol.
            Some(key) if process.instance.ports.iter().any(|mapping| mapping.publishes(host_port)) => {
                Finding::new(Code::KL240, key, message)
                    .label(format!("no entry publishes {host_port} over TCP"))
            }
            Some(key) => {
                Finding::new(Code::KL240, key, message).label(format!("no entry publishes {host_port}"))
            }
            None => Finding::new(Code::KL240, process.name.span(), message).label("publishes no ports"),
        };
        let is_for_host_only = false;
        add_publish_fix(cx, node, process, (host_port, container_port), is_for_host_only, finding)
    }

    /// Starts the finding for a mapping on loopback or from the wrong host port, and proposes `replacement` for it.
    fn wrong_mapping_finding(&self, mapping: &PortMapping, replacement: &str) -> Finding {
        let &Controller { node, container_port, host_port, .. } = self;
        let published = |how: String| {
            let message = format!("{} publishes its controller port {container_port} {how}", node.title());
            Finding::at(Code::KL240, mapping.text.slice(), message)
        };

        // Both `9093` and `0:9093` let Docker choose the host port.
        let fixed_host_ports = mapping.published.filter(|range| range.end != 0);
        let finding = if is_loopback_only(mapping) {
            published(format!("on loopback only, but {}", self.why_port_is_needed()))
                .label("only this host can connect to it")
        } else if let Some(range) = fixed_host_ports {
            let wrong_port = range.start;
            published(format!("as host port {wrong_port}, but the other nodes connect to port {host_port}"))
                .label(format!("published as {wrong_port}"))
        } else {
            published(format!("on a random host port, but the other nodes connect to port {host_port}"))
                .label("Docker chooses the host port")
        };

        // One `host:container` pair cannot replace an entry with `target:` and `published:`, or a range of ports.
        if mapping.long_form.is_some() || mapping.target.count() > 1 {
            return finding;
        }
        finding.fix_by_replacing(mapping.text.slice(), replacement)
    }

    /// Returns the complete finding for a port that is published on another address than the nodes use, or `None` if
    /// the mapping has no address. It is only a warning, because a router may forward one address to the other.
    fn other_address_finding(&self, mapping: &PortMapping) -> Option<Finding> {
        let &Controller { node, container_port, host, host_port, .. } = self;
        let bound = mapping.host_ip.as_ref()?;
        let message = format!(
            "{} publishes its controller port {container_port} on {bound} only, but the other nodes connect to {host}",
            node.title()
        );
        let advice = format!(
            "If the machine has the address {host}, publish \"{host}:{host_port}:{container_port}\" instead."
        );

        let finding = Finding::at(Code::KL240, mapping.text.slice(), message)
            .severity(Severity::Warning)
            .label("only published on this address")
            .related_if(self.voter_entry, "the other nodes connect here")
            .help("Unless something forwards the port, no node can reach this controller.")
            .advise(advice);
        Some(finding.node(node).keys(KEYS))
    }

    /// Adds a label and advice if another service of the project already publishes the host port.
    fn mention_port_conflict(&self, cx: &Context<'_>, finding: Finding) -> Finding {
        let port = self.host_port;
        let Some(project) = cx.model.deployment_of(self.node.process) else { return finding };
        for service in project.processes.iter().filter(|service| !std::ptr::eq(*service, self.process)) {
            let mut mappings = service.instance.ports.iter();
            if let Some(mapping) =
                mappings.find(|mapping| mapping.protocol == "tcp" && mapping.publishes(port))
            {
                let name = &service.name;
                let advice = format!(
                    "{name} already publishes port {port}, and two containers cannot share it. So also move {name} to \
                     another host port, or move the controller instead and change every voter list to match."
                );
                return finding
                    .related_text(&mapping.text, format!("{name} has this host port"))
                    .advise(advice);
            }
        }
        finding
    }

    /// Makes the finding a warning if it rests on an assumption, and names each assumption.
    fn downgrade_for_assumptions(&self, cx: &Context<'_>, mut finding: Finding) -> Finding {
        let &Controller { node, container_port, host, .. } = self;

        // A name server may resolve `kafka-1.example.com` to the container itself, which needs no published port.
        let is_dns_name = host.known_str().is_some()
            && !address::is_ip(host.as_str())
            && !address::is_docker_host(host.as_str());
        if is_dns_name && (self.is_in_one_project || cx.model.on_shared_network(node)) {
            let is_own_name = self.process.has_host_name(host.as_str());
            let reason =
                if is_own_name { "the containers share no network" } else { "no container has that name" };
            finding = finding
                .severity(Severity::Warning)
                .assuming(format!("{host} is a machine, because {reason}"));
        }
        // `${PORT}:${PORT}` would publish the controller port if `PORT` had that value.
        if let Some(variable) = cx.model.client_port_variable(node) {
            finding = finding
                .severity(Severity::Warning)
                .assuming(format!("{variable} is not {container_port}, because clients use that port"));
        }
        if self.may_extend_other_file {
            finding = finding.severity(Severity::Warning).assuming("no other compose file adds the port");
        }
        finding
    }

    /// Returns the clause of the message that says why the port must be published.
    fn why_port_is_needed(&self) -> String {
        if self.shares_host_with_peers {
            format!("the nodes connect to it at the host's address {}", self.host)
        } else {
            "the other nodes run on other hosts".to_owned()
        }
    }
}

/// Returns the list entry to label as the address that the other nodes connect to.
///
/// Returns `None` if the address comes from the controller's `listeners`, which get a label of their own.
fn voter_entry<'m>(link: &NodeLink<'m>, controller: &'m Node) -> Option<Slice<'m>> {
    if link.address.source == AddressSource::Controller && link.address.setting.key() == "listeners" {
        return None;
    }
    // The controller's own voter list is nearest to the `ports` to change, but `1@localhost:9093` is not the address
    // that other nodes use.
    match link.address.id.and_then(|id| controller.voters()?.1.get(id)) {
        Some(own_entry) if !is_on_loopback(&own_entry) => Some(own_entry.entry),
        _ => Some(link.address.entry),
    }
}
