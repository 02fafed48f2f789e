//! [`ClusterNetwork`], what the checks of advertised listeners need to know about the rest of the cluster.

use std::borrow::Cow;

use super::endpoint::Endpoint;
use crate::base::lookups::projects::{NodeProjects, is_wholly_in_one_project};
use crate::base::prelude::*;
use crate::rules::address::callers::CallersByListener;
use kraftlint_model::network::node_links::{LinkBarrier, LinkOutcome};

/// Who connects to the brokers of a cluster, and from where. It is computed once for all listeners.
pub(super) struct ClusterNetwork<'c, 'm> {
    pub(super) cx: &'c OneCluster<'m>,
    pub(super) callers: CallersByListener<'c, 'm>,
    /// The projects, such as those of Compose, that the brokers are in.
    pub(super) broker_projects: NodeProjects<'m>,
    /// Whether all nodes are in one project, so that a host name without dots must be defined there.
    pub(super) is_in_one_project: bool,
    /// See [`rules_out_port_forwarding`].
    pub(super) rules_out_port_forwarding: bool,
    /// The hosts (lower case) by which other nodes reach the machine of a container, each with the container's node.
    machine_names: HashSet<(NodeRef, Cow<'m, str>)>,
}

impl<'c, 'm> ClusterNetwork<'c, 'm> {
    pub(super) fn new(cx: &'c OneCluster<'m>) -> Self {
        ClusterNetwork {
            cx,
            callers: CallersByListener::new(cx),
            broker_projects: NodeProjects::new(cx, cx.cluster, Node::serves_clients),
            is_in_one_project: is_wholly_in_one_project(cx, cx.cluster),
            rules_out_port_forwarding: rules_out_port_forwarding(cx),
            machine_names: machine_names(cx),
        }
    }

    /// Returns `true` if other nodes reach the machine of the node's container by the advertised host, even if the
    /// container has that name too.
    pub(super) fn names_machine(&self, endpoint: Endpoint<'_, 'm>) -> bool {
        self.machine_names.contains(&(endpoint.node.node_ref, address::to_lower_case(endpoint.host)))
    }

    /// Returns another broker that cannot reach `endpoint`, and what stops that broker.
    ///
    /// Returns `None` if no such broker is known, or if brokers do not use the endpoint.
    pub(super) fn blocked_peer(&self, endpoint: Endpoint<'_, 'm>) -> Option<(&'m Node, LinkBarrier<'m>)> {
        let link = self.cx.links.to_broker(endpoint.node)?;
        if !endpoint.is_used_by_peers || link.from == endpoint.node {
            return None;
        }
        Some((link.from, link.barrier()?))
    }

    /// Returns a host under which `peer` reaches `node`, or `None` if the files show none.
    ///
    /// For a container, that is its service name. For a node on a machine, it is the node's host in its voter list.
    pub(super) fn host_reachable_by(&self, node: &'m Node, peer: &'m Node) -> Option<&'m str> {
        if self.cx.process_of(node).is_some() {
            let name = self.cx.model.default_host(node)?.known_str()?;
            let leads_to_node = self.cx.model.resolve_from(peer.process, name) == ResolvedHost::Node(node);
            return leads_to_node.then_some(name);
        }
        let (_, voters) = node.voters()?;
        voters.get(node.id()?)?.host().filter(|host| !address::stays_on_machine(host))
    }
}

fn machine_names<'m>(cx: &OneCluster<'m>) -> HashSet<(NodeRef, Cow<'m, str>)> {
    let mut names = HashSet::default();
    for link in cx.links.quorum_links().chain(&cx.links.to_brokers) {
        if let (Some(node), Some(host)) = (link.to, link.address.host())
            && link.needs_published_port()
            // A node's own entry stands for peers that are not in the files, which may not have its short name.
            && (link.from != node || host.contains('.'))
            && !is_only_service_name(cx, node, host)
        {
            names.insert((node.node_ref, address::to_lower_case(host)));
        }
    }
    names
}

/// Returns `true` if `host` is the name of the node's service, but not its `hostname`. A peer that uses such a name may
/// well be meant to run on the container's network.
fn is_only_service_name(cx: &Context<'_>, node: &Node, host: &str) -> bool {
    cx.model.process_of(node).is_some_and(|process| {
        process.name.as_str() == host && process.instance.hostname().is_none_or(|name| name.as_str() != host)
    })
}

/// Returns `true` if some brokers do not advertise the port that they open, and the other brokers show that this is a
/// mistake rather than port forwarding. That takes at least three nodes, a different host for each broker, and
/// at least half of the brokers being reached on the port that they open.
fn rules_out_port_forwarding(cx: &OneCluster<'_>) -> bool {
    let links = &cx.links.to_brokers;
    let direct_count = links
        .iter()
        .filter(|link| match link.outcome {
            LinkOutcome::Reaches(listener, _) => listener.port() == link.address.port(),
            _ => false,
        })
        .count();
    if direct_count == links.len() || 2 * direct_count < links.len() || cx.cluster.nodes.len() <= 2 {
        return false;
    }
    // Brokers behind one address, such as `gateway:9092` and `gateway:9093`, need a forwarded port each. One of these
    // may equal the listener's port by chance.
    distinct(links.iter().map(|link| link.address.host())).len() == links.len()
}
