//! Searches a cluster for the listener behind a host that is not a container name, such as `localhost` or the address of a machine.
//!
//! A node *claims* a host if it advertises it, binds to it, or has it as the name of its machine. Throughout this file, `from` is the
//! process of the caller, and is `None` if the files define no process for it.

use super::answer::{AddressTarget, WantedRole, on_port};
use super::caller_location::{CallerLocation, is_on_another_machine, location_of_localhost_caller};
use crate::{Client, Cluster, HostPortTarget, Model, NetworkStack, Networking, Node, ProcessRef};
use kraftlint_knowledge::kafka::address;
use kraftlint_reading::source::path;

/// A search for the node of a cluster that answers on one port.
pub(super) struct TargetSearch<'m> {
    pub(super) model: &'m Model,
    pub(super) cluster: &'m Cluster,
    pub(super) port: u16,
}

impl<'m> TargetSearch<'m> {
    fn nodes(&self) -> impl Iterator<Item = &'m Node> + use<'m> {
        let model = self.model;
        self.cluster.nodes.iter().filter_map(|node| model.node(*node))
    }

    /// Follows a `host` that is not a name on the caller's container networks.
    pub(super) fn follow_outside_host(
        &self,
        client: Option<&Client>,
        from: Option<ProcessRef>,
        host: &str,
        location: CallerLocation,
    ) -> (AddressTarget<'m>, CallerLocation) {
        if let Some(target) = from.and_then(|at| self.follow_outside_host_in_container(client, at, host)) {
            return (target, location);
        }

        let claimants = self.nearest_claimants(client, host);
        if !claimants.is_empty() {
            let is_elsewhere = from.is_none() && is_on_another_machine(client, &claimants, host);
            let location = if is_elsewhere { CallerLocation::Elsewhere } else { location };
            return (self.best_of_claimants(from, &claimants), location);
        }

        if self.leads_to_no_broker(client, from, host) {
            return (AddressTarget::Nobody, location);
        }
        match self.only_broker_at_ip(from, host) {
            Some(target) => (target, CallerLocation::Elsewhere),
            None => (AddressTarget::Unknown, location),
        }
    }

    /// Handles the cases in which the networking of the caller's container decides where an outside `host` leads.
    fn follow_outside_host_in_container(
        &self,
        client: Option<&Client>,
        from: ProcessRef,
        host: &str,
    ) -> Option<AddressTarget<'m>> {
        let model = self.model;
        let process = model.process(from);
        if process.is_some_and(|process| matches!(process.networking(), Networking::Unknown)) {
            return Some(AddressTarget::Unknown);
        }

        // If the two services are in different files, another file may put both on one network.
        let is_in_same_file = |node: &&Node| process.is_some_and(|process| process.file == node.anchor.file);
        let unreachable = model
            .unreachable_node_named(from, host)
            .filter(is_in_same_file)
            .or_else(|| self.unreachable_in_other_project(from, host))
            .or_else(|| self.unreachable_from_host_network(from, host));
        if let Some(node) = unreachable {
            return Some(AddressTarget::OutOfReach(node));
        }

        // A client with several addresses may well use a cluster on other machines.
        if !client.is_some_and(has_single_bootstrap_server) {
            return None;
        }
        let node = model.broker_on_callers_host(from, host, self.port)?;
        Some(self.on_host_port(node))
    }

    /// The nodes that claim `host`. Of several variants of a broker, a client means the nearest one in the folder tree.
    fn nearest_claimants(&self, client: Option<&Client>, host: &str) -> Vec<&'m Node> {
        let mut claimants = self.model.cluster_nodes_claiming(self.cluster, host);
        if claimants.len() > 1
            && let Some(client) = client
        {
            let nearness = |node: &&Node| path::common_folder(&client.folder, &node.folder).len();
            let nearest = claimants.iter().map(nearness).max();
            claimants.retain(|node| Some(nearness(node)) == nearest);
        }
        claimants
    }

    /// The most favourable answer on the port among the nodes that claim the host.
    fn best_of_claimants(&self, from: Option<ProcessRef>, claimants: &[&'m Node]) -> AddressTarget<'m> {
        let published = claimants.iter().map(|node| self.on_host_port(node));
        if from.is_some_and(|at| !self.model.joins_other_deployments(at)) {
            return WantedRole::Broker.best(published);
        }

        // The client may also be inside the network, where the container's own ports apply.
        let direct = claimants.iter().map(|node| on_port(node, self.port));
        let best = WantedRole::Broker.best(published.chain(direct));
        if claimants.iter().any(|node| node.process.is_some()) { dead_end_as_unknown(best) } else { best }
    }

    /// Whether a `host` that no node claims certainly leads to no broker of the cluster.
    fn leads_to_no_broker(&self, client: Option<&Client>, from: Option<ProcessRef>, host: &str) -> bool {
        match client {
            Some(client) => {
                self.may_report_unclaimed(client)
                    && !self.nodes().any(|node| self.may_be_alias_of_machine(node, host))
            }
            None => from.is_some_and(|at| self.model.cannot_resolve(at, host)),
        }
    }

    /// The broker in a container of another project that has this name and listens on the port, if the caller shares no network with it.
    fn unreachable_in_other_project(&self, from: ProcessRef, host: &str) -> Option<&'m Node> {
        let model = self.model;
        if host.contains(':') || !model.has_own_container(from) || model.joins_other_deployments(from) {
            return None;
        }

        let is_internal_address = |node: &Node, at: ProcessRef| {
            if !host.contains('.') && !model.on_shared_network(node) {
                return true;
            }
            // A name with dots may also belong to a machine, which then has to publish the port.
            model.process_with_host_name(at.deployment, host) == Some(at) && self.is_unpublished(node)
        };
        model.cluster_nodes_claiming(self.cluster, host).into_iter().find(|node| {
            let Some(at) = node.process else { return false };
            at.deployment != from.deployment
                && model.has_own_container(at)
                && is_internal_address(node, at)
                && matches!(on_port(node, self.port), AddressTarget::Broker(_))
        })
    }

    /// The broker that a container with host networking addresses by its service name, if the broker does not publish the port.
    ///
    /// The host may also resolve that name, but only a published port is reachable then.
    fn unreachable_from_host_network(&self, from: ProcessRef, host: &str) -> Option<&'m Node> {
        let model = self.model;
        if !model.is_on_host(from) || !model.process(from)?.instance.extra_hosts.is_empty() {
            return None;
        }
        let node = model.node_of(model.process_with_host_name(from.deployment, host)?)?;
        self.is_unpublished(node).then_some(node)
    }

    /// Returns `true` if the node's container certainly does not publish the port.
    fn is_unpublished(&self, node: &Node) -> bool {
        matches!(self.model.host_port_target_for_broker(node, self.port), HostPortTarget::Unpublished)
    }

    /// For a caller outside containers, assumes that an unclaimed IP address is the host of the only broker, if that answers on the port.
    fn only_broker_at_ip(&self, from: Option<ProcessRef>, host: &str) -> Option<AddressTarget<'m>> {
        let mut brokers = self.nodes().filter(|node| node.is_broker());
        let (broker, None) = (brokers.next()?, brokers.next()) else { return None };
        let is_machine_unknown = matches!(broker.stack, NetworkStack::Container | NetworkStack::UnknownHost);
        if from.is_some() || !address::is_ip(host) || !is_machine_unknown {
            return None;
        }
        match self.on_host_port(broker) {
            target @ AddressTarget::Broker(_) => Some(target),
            _ => None,
        }
    }

    /// Follows `localhost` in a container, where it refers to the container itself.
    pub(super) fn follow_localhost_in_container(&self, container: ProcessRef) -> AddressTarget<'m> {
        match self.model.node_of(container) {
            Some(node) => on_port(node, self.port),
            None if self.model.shares_localhost(container) => AddressTarget::Unknown,
            None => AddressTarget::Nobody,
        }
    }

    /// Follows `localhost` in a container with host networking, where it leads to the ports that the container's project publishes.
    pub(super) fn follow_localhost_on_host_network(&self, from: ProcessRef) -> AddressTarget<'m> {
        let in_project = self.nodes().filter(|node| node.project() == Some(from.deployment));
        dead_end_as_unknown(WantedRole::Broker.best(in_project.map(|node| self.on_host_port(node))))
    }

    /// What answers on the port of a machine on which any of the nodes may run.
    pub(super) fn on_host_port_of_any_node(&self) -> AddressTarget<'m> {
        let nodes = self.nodes().filter(|node| node.stack != NetworkStack::Unknown);
        dead_end_as_unknown(WantedRole::Broker.best(nodes.map(|node| self.on_host_port(node))))
    }

    /// Follows `localhost` in a file that is used on an unknown host, on which any of the nodes may run.
    pub(super) fn follow_localhost_on_unknown_host(
        &self,
        client: Option<&Client>,
    ) -> (AddressTarget<'m>, CallerLocation) {
        let target = self.on_host_port_of_any_node();
        let AddressTarget::Broker(answer) = target else { return (target, CallerLocation::Unknown) };
        (target, location_of_localhost_caller(self.model, client, answer, self.port))
    }

    /// Whether an address of this client that no node claims may be reported.
    ///
    /// A client's file next to containers may be meant for any cluster. A client with several bootstrap settings may use clusters
    /// outside these files.
    fn may_report_unclaimed(&self, client: &Client) -> bool {
        let has_containers = self.nodes().any(|node| node.process.is_some());
        self.are_all_brokers_located()
            && client.bootstrap.len() == 1
            && (client.process.is_some() || !has_containers)
    }

    /// Whether `host` may be the IP address or the short name of a broker's machine, of which the files only show the full name.
    fn may_be_alias_of_machine(&self, node: &'m Node, host: &str) -> bool {
        let AddressTarget::Broker(answer) = self.on_host_port(node) else { return false };
        if node.process.is_some() || answer.listener.host().is_some_and(address::is_loopback) {
            return false;
        }

        let advertised = node.advertised_listeners();
        let mut names = advertised.iter().filter_map(|entry| entry.listener.host());
        if address::is_ip(host) {
            return !names.any(address::is_ip);
        }
        names.any(|name| name.split_once('.').is_some_and(|(short, _)| short.eq_ignore_ascii_case(host)))
    }

    /// Whether the cluster has brokers, and each of them advertises a known address that other machines can use.
    fn are_all_brokers_located(&self) -> bool {
        let mut brokers = self.nodes().filter(|node| node.is_broker()).peekable();
        brokers.peek().is_some() && brokers.all(Node::advertises_reachable_address)
    }

    /// What answers on the port of the node's host, seen from outside.
    fn on_host_port(&self, node: &'m Node) -> AddressTarget<'m> {
        WantedRole::Broker.on_host_port(self.model, node, self.port)
    }
}

fn has_single_bootstrap_server(client: &Client) -> bool {
    matches!(client.bootstrap.as_slice(), [(_, value)] if !value.as_str().contains(','))
}

/// Turns a dead end into `Unknown`, for a client whose file may be meant for another location.
fn dead_end_as_unknown(target: AddressTarget<'_>) -> AddressTarget<'_> {
    match target {
        AddressTarget::NoListener(_) | AddressTarget::Nobody => AddressTarget::Unknown,
        target => target,
    }
}
