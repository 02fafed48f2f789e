//! Finds out what answers at a bootstrap address, depending on where the client runs.

use super::CallerLocation;
use super::advertised_target::is_name_of_container;
use super::answer::{AddressTarget, WantedRole, on_port};
use crate::{
    Client, Cluster, HostPortTarget, Model, NetworkStack, Networking, Node, ProcessRef, ResolvedHost,
};
use kraftlint_knowledge::kafka::voter::BootstrapServer;
use kraftlint_knowledge::kafka::{address, hosted, placeholder};
use kraftlint_reading::source::path;
use kraftlint_reading::text::Slice;

/// Returns what answers at `server`, and where the caller runs.
// RENAME find_target
pub(super) fn find<'m>(
    model: &'m Model,
    cluster: &'m Cluster,
    client: Option<&Client>,
    from: Option<ProcessRef>,
    server: &BootstrapServer<'_>,
) -> (AddressTarget<'m>, CallerLocation) {
    let from = from.map(|at| model.stack_owner(at));
    let container = from.filter(|at| model.has_own_container(*at));
    let place = match container {
        Some(at) => CallerLocation::Container(at),
        None if from.is_some() => CallerLocation::Host,
        None => CallerLocation::Unknown,
    };

    // Some libraries add a default port to a bare `localhost`, but no port leads to a broker in a container without one.
    let entry = server.entry.as_str();
    if entry == "localhost" && container.is_some_and(|at| model.node_of(at).is_none() && !model.is_joined(at))
    {
        return (AddressTarget::Nobody, place);
    }

    let address = server.address.and_then(|address| Some((address.host.known()?, address.port()?)));
    let Some((host, port)) = address else { return (AddressTarget::Unknown, place) };
    if placeholder::is_in(entry) || hosted::service(entry).is_some() {
        return (AddressTarget::Unknown, place);
    }

    let search = Search { model, cluster, port };
    match model.resolve_from(from, host) {
        ResolvedHost::Node(node)
            if from.is_some_and(|at| model.missing_namespace(at, node, host).is_some()) =>
        {
            (AddressTarget::OutOfReach(node), place)
        }
        ResolvedHost::Node(node) => (on_port(node, port), place),
        ResolvedHost::Outside(host) => search.outside(client, from, &host, place),
        ResolvedHost::Own => match from {
            None => search.localhost_on_unknown_host(client),
            Some(at) if container.is_some() => (search.localhost_in_container(at), place),
            Some(at) if model.is_on_host(at) => (search.localhost_on_host_network(at), CallerLocation::Host),
            Some(_) => (AddressTarget::Unknown, place),
        },
        ResolvedHost::Unknown if container.is_some() && address::is_docker_host(host) => {
            (search.published_by_any(), place)
        }
        // Another service may be a proxy, or a different product.
        ResolvedHost::OtherService | ResolvedHost::Unknown => (AddressTarget::Unknown, place),
    }
}

/// Adjusts the `route` to the `asked` address for a tool that a script runs.
///
/// Returns `None` unless a node answers, because a script may be meant for any cluster.
// RENAME adjust_for_script
pub(super) fn of_script<'m>(
    model: &Model,
    route: AddressTarget<'m>,
    asked: Slice<'_>,
    is_on_host: bool,
) -> Option<(AddressTarget<'m>, CallerLocation)> {
    let (AddressTarget::Broker(answer) | AddressTarget::Controller(answer)) = route else { return None };
    let host = address::host_port(asked)?.host.as_str();
    Some(match is_on_host && answer.node.stack == NetworkStack::Container {
        true if is_name_of_container(model, answer.node, host) => {
            (AddressTarget::OutOfReach(answer.node), CallerLocation::Host)
        }
        true if address::is_loopback(host) => (route, CallerLocation::Host),
        _ => (route, CallerLocation::Unknown),
    })
}

/// A search for the node of a cluster that answers on one port.
struct Search<'m> {
    model: &'m Model,
    cluster: &'m Cluster,
    port: u16,
}

impl<'m> Search<'m> {
    fn nodes(&self) -> impl Iterator<Item = &'m Node> + use<'m> {
        let model = self.model;
        self.cluster.nodes.iter().filter_map(|node| model.node(*node))
    }

    /// Follows a `host` that is not a name on the caller's container networks.
    fn outside(
        &self,
        client: Option<&Client>,
        from: Option<ProcessRef>,
        host: &str,
        place: CallerLocation,
    ) -> (AddressTarget<'m>, CallerLocation) {
        if let Some(route) = from.and_then(|at| self.outside_from_container(client, at, host)) {
            return (route, place);
        }

        let claimants = self.nearest_claimants(client, host);
        if !claimants.is_empty() {
            let is_elsewhere = from.is_none() && is_on_another_machine(client, &claimants, host);
            let place = if is_elsewhere { CallerLocation::Elsewhere } else { place };
            return (self.best_of_claimants(from, &claimants), place);
        }

        if self.leads_to_no_broker(client, from, host) {
            return (AddressTarget::Nobody, place);
        }
        match self.only_broker_at_ip(from, host) {
            Some(route) => (route, CallerLocation::Elsewhere),
            None => (AddressTarget::Unknown, place),
        }
    }

    /// Handles the cases in which the networking of the caller's container decides where an outside `host` leads.
    fn outside_from_container(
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
            .out_of_reach(from, host)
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
        let node = model.behind_own_host(from, host, self.port)?;
        Some(self.published(node))
    }

    /// The nodes that claim `host`. Of several variants of a broker, a client means the nearest one in the folder tree.
    fn nearest_claimants(&self, client: Option<&Client>, host: &str) -> Vec<&'m Node> {
        let mut claimants = self.model.claimed_by(self.cluster, host);
        if claimants.len() > 1
            && let Some(client) = client
        {
            let nearness = |node: &&Node| path::common(&client.folder, &node.folder).len();
            let nearest = claimants.iter().map(nearness).max();
            claimants.retain(|node| Some(nearness(node)) == nearest);
        }
        claimants
    }

    /// The most favourable answer on the port among the nodes that claim the host.
    fn best_of_claimants(&self, from: Option<ProcessRef>, claimants: &[&'m Node]) -> AddressTarget<'m> {
        let published = claimants.iter().map(|node| self.published(node));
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
                self.may_report_unclaimed(client) && !self.nodes().any(|node| self.may_be_called(node, host))
            }
            None => from.is_some_and(|at| self.model.is_unknown_to(at, host)),
        }
    }

    /// The broker in a container of another project that has this name and listens on the port, if the caller shares no network with it.
    fn unreachable_in_other_project(&self, from: ProcessRef, host: &str) -> Option<&'m Node> {
        let model = self.model;
        if host.contains(':') || !model.has_own_container(from) || model.joins_other_deployments(from) {
            return None;
        }

        // A name with dots may also belong to a machine, which then has to publish the port.
        let is_internal_address = |node: &Node, at: ProcessRef| {
            !host.contains('.') && !model.on_shared_network(node)
                || model.process_at(at.deployment, host) == Some(at)
                    && matches!(model.through_to_broker(node, self.port), HostPortTarget::No)
        };
        model.claimed_by(self.cluster, host).into_iter().find(|node| {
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
        let node = model.node_of(model.process_at(from.deployment, host)?)?;
        matches!(model.through_to_broker(node, self.port), HostPortTarget::No).then_some(node)
    }

    /// For a caller outside containers, assumes that an unclaimed IP address is the host of the only broker, if that answers on the port.
    fn only_broker_at_ip(&self, from: Option<ProcessRef>, host: &str) -> Option<AddressTarget<'m>> {
        let mut brokers = self.nodes().filter(|node| node.is_broker());
        let (only, None) = (brokers.next()?, brokers.next()) else { return None };
        let is_apart = matches!(only.stack, NetworkStack::Container | NetworkStack::SomeHost);
        let is_machine = from.is_none() && address::is_ip(host) && is_apart;
        Some(self.published(only)).filter(|route| is_machine && matches!(route, AddressTarget::Broker(_)))
    }

    /// Follows `localhost` in a container, where it refers to the container itself.
    fn localhost_in_container(&self, container: ProcessRef) -> AddressTarget<'m> {
        match self.model.node_of(container) {
            Some(node) => on_port(node, self.port),
            None if self.model.is_joined(container) => AddressTarget::Unknown,
            None => AddressTarget::Nobody,
        }
    }

    /// Follows `localhost` in a container with host networking, where it leads to the ports that the container's project publishes.
    fn localhost_on_host_network(&self, from: ProcessRef) -> AddressTarget<'m> {
        let in_project = self.nodes().filter(|node| node.project() == Some(from.deployment));
        dead_end_as_unknown(WantedRole::Broker.best(in_project.map(|node| self.published(node))))
    }

    /// What answers on the port of a machine on which any of the nodes may run.
    fn published_by_any(&self) -> AddressTarget<'m> {
        let nodes = self.nodes().filter(|node| node.stack != NetworkStack::Unknown);
        dead_end_as_unknown(WantedRole::Broker.best(nodes.map(|node| self.published(node))))
    }

    /// Follows `localhost` in a file that is used on an unknown host, on which any of the nodes may run.
    fn localhost_on_unknown_host(&self, client: Option<&Client>) -> (AddressTarget<'m>, CallerLocation) {
        let route = self.published_by_any();
        let AddressTarget::Broker(answer) = route else { return (route, CallerLocation::Unknown) };
        // A file of Kafka's own tools may also be used in the broker's container.
        let is_inside = answer.listener.port() == Some(self.port)
            && client.is_none_or(|client| self.may_be_in_broker(client, answer.node));
        let is_built =
            client.is_some_and(|client| self.model.is_built(&client.folder) && !self.model.is_script(client));
        (route, if is_inside || is_built { CallerLocation::Unknown } else { CallerLocation::Host })
    }

    /// Whether a client's file may be used inside the broker's container.
    ///
    /// A mounted file may be. So may a file for Kafka's own clients, unless it also addresses other containers on `localhost`.
    fn may_be_in_broker(&self, client: &Client, broker: &Node) -> bool {
        let process = broker.process.and_then(|at| self.model.process(at));
        let mut mounts = process.into_iter().flat_map(|process| &process.mounts);
        if mounts.any(|mount| mount.beside().is_some_and(|file| is_file_of(client, file))) {
            return true;
        }
        client.kind.scope().is_some()
            && !localhost_url_ports(client).any(|port| self.is_published_by_other_service(broker, port))
    }

    /// Whether another service in the broker's project publishes the host port `port`.
    fn is_published_by_other_service(&self, broker: &Node, port: u16) -> bool {
        let Some(at) = broker.process else { return false };
        let Some(deployment) = self.model.deployments.get(at.deployment) else { return false };
        deployment.processes.iter().enumerate().any(|(index, process)| {
            index != at.process && process.instance.ports.iter().any(|mapping| mapping.publishes(port))
        })
    }

    /// Whether an address of this client that no node claims may be reported.
    ///
    /// A client's file next to containers may be meant for any cluster. A client with several bootstrap settings may use clusters
    /// outside these files.
    fn may_report_unclaimed(&self, client: &Client) -> bool {
        let has_containers = self.nodes().any(|node| node.process.is_some());
        self.are_all_brokers_located()
            && client.bootstrap.len() == 1
            && !(client.process.is_none() && has_containers)
    }

    /// Whether `host` may be the IP address or the short name of a broker's machine, of which the files only show the full name.
    fn may_be_called(&self, node: &'m Node, host: &str) -> bool {
        let AddressTarget::Broker(answer) = self.published(node) else { return false };
        if node.process.is_some() || answer.listener.host().is_some_and(address::is_loopback) {
            return false;
        }

        let advertised = node.advertised_listeners();
        let mut names = advertised.iter().filter_map(|one| one.listener.host());
        if address::is_ip(host) {
            return !names.any(address::is_ip);
        }
        names.any(|name| name.split_once('.').is_some_and(|(short, _)| short.eq_ignore_ascii_case(host)))
    }

    /// Whether the cluster has brokers, and each of them advertises a known address that other machines can use.
    fn are_all_brokers_located(&self) -> bool {
        let mut brokers = self.nodes().filter(|node| node.is_broker()).peekable();
        brokers.peek().is_some() && brokers.all(Node::says_where_it_is)
    }

    /// What answers on the port of the node's host, seen from outside.
    fn published(&self, node: &'m Node) -> AddressTarget<'m> {
        WantedRole::Broker.on_host_port(self.model, node, self.port)
    }
}

/// Whether the folder layout shows that the client runs on a different machine than the `nodes` at `host`.
fn is_on_another_machine(client: Option<&Client>, nodes: &[&Node], host: &str) -> bool {
    let Some(client) = client else { return false };

    let short = if address::is_ip(host) { host } else { host.split('.').next().unwrap_or(host) };
    let is_named = |part: &str| part.eq_ignore_ascii_case(host) || part.eq_ignore_ascii_case(short);
    let is_in_folder_of_host = |name: &str| path::parent(name).split('/').any(is_named);
    let is_in_other_folder = client.name.contains('/') && !is_in_folder_of_host(&client.name);
    // The files were collected by machine: the nodes are in a folder that is named after `host`, and the client is not.
    if host.contains('.') && is_in_other_folder && nodes.iter().all(|node| is_in_folder_of_host(&node.name)) {
        return true;
    }

    // A client in another folder addresses brokers outside containers by IP address.
    address::is_ip(host)
        && !address::stays_on_machine(host)
        && nodes.iter().all(|node| node.process.is_none() && node.folder != client.folder)
}

fn has_single_bootstrap_server(client: &Client) -> bool {
    matches!(client.bootstrap.as_slice(), [(_, value)] if !value.as_str().contains(','))
}

/// The ports in the client's settings of the form `http://localhost:PORT`.
fn localhost_url_ports(client: &Client) -> impl Iterator<Item = u16> {
    client.settings.iter().filter_map(|setting| {
        let port = setting.value.as_str().trim().strip_prefix("http://localhost:")?;
        port.trim_end_matches('/').parse().ok()
    })
}

/// Turns a dead end into `Unknown`, for a client whose file may be meant for another location.
fn dead_end_as_unknown(route: AddressTarget<'_>) -> AddressTarget<'_> {
    match route {
        AddressTarget::NoListener(_) | AddressTarget::Nobody => AddressTarget::Unknown,
        route => route,
    }
}

/// Whether the client is named after `file`.
fn is_file_of(client: &Client, file: &str) -> bool {
    let name = path::file_name(file);
    path::parent(file) == client.folder
        && name.rsplit_once('.').map_or(name, |(stem, _)| stem) == path::file_name(&client.name)
}
