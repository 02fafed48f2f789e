//! What answers at an address that a program asks.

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

/// What answers at `server`, and where the caller runs.
pub(super) fn find<'m>(
    model: &'m Model,
    cluster: &'m Cluster,
    client: Option<&Client>,
    from: Option<ProcessRef>,
    server: &BootstrapServer<'_>,
) -> (AddressTarget<'m>, CallerLocation) {
    let from = from.map(|at| model.stack_owner(at));
    let own = from.filter(|at| model.has_own_container(*at)).map(CallerLocation::Container);
    let place = own.unwrap_or(if from.is_some() { CallerLocation::Host } else { CallerLocation::Unknown });
    let address = server.address.and_then(|a| Some((a.host.known()?, a.port()?)));
    // Some libraries add the port themselves.
    let is_alone = |at: ProcessRef| model.node_of(at).is_none() && !model.is_joined(at);
    if server.entry.as_str() == "localhost" && own.is_some() && from.is_some_and(is_alone) {
        return (AddressTarget::Nobody, place);
    }

    let Some((host, port)) = address else { return (AddressTarget::Unknown, place) };
    let entry = server.entry.as_str();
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
        ResolvedHost::Own if from.is_none() => search.localhost(client),
        // In its own container, localhost is the client itself.
        ResolvedHost::Own if own.is_some() => {
            let route = match from.and_then(|at| model.node_of(at)) {
                Some(node) => on_port(node, port),
                None if from.is_some_and(|at| model.is_joined(at)) => AddressTarget::Unknown,
                None => AddressTarget::Nobody,
            };
            (route, place)
        }
        ResolvedHost::Own if from.is_some_and(|at| model.is_on_host(at)) => {
            (search.machine_of(from), CallerLocation::Host)
        }
        ResolvedHost::Unknown if own.is_some() && address::is_docker_host(host) => {
            (search.published_by_any(), place)
        }
        // A proxy, another product, or the client's own stack.
        ResolvedHost::Own | ResolvedHost::OtherService | ResolvedHost::Unknown => {
            (AddressTarget::Unknown, place)
        }
    }
}

/// What becomes of the `route` to the address that a script has `asked`. A script may be for any cluster, so it only counts if a node answers.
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

struct Search<'m> {
    model: &'m Model,
    cluster: &'m Cluster,
    port: u16,
}

impl<'m> Search<'m> {
    fn nodes(&self) -> impl Iterator<Item = &'m Node> + use<'m> {
        let model = self.model;
        self.cluster.nodes.iter().filter_map(|n| model.node(*n))
    }

    /// An address that is not a name in the client's project.
    fn outside(
        &self,
        client: Option<&Client>,
        from: Option<ProcessRef>,
        host: &str,
        place: CallerLocation,
    ) -> (AddressTarget<'m>, CallerLocation) {
        let model = self.model;
        if from
            .and_then(|at| model.process(at))
            .is_some_and(|from| matches!(from.networking(), Networking::Unknown))
        {
            return (AddressTarget::Unknown, place);
        }

        // Another file may put both on one network.
        let in_one_file =
            |node: &&Node| from.and_then(|at| model.process(at)).is_some_and(|s| s.file == node.anchor.file);
        if let Some(node) = from.and_then(|at| model.out_of_reach(at, host)).filter(in_one_file) {
            return (AddressTarget::OutOfReach(node), place);
        }
        if let Some(node) = from.and_then(|at| self.next_door(at, host).or_else(|| self.off_host(at, host))) {
            return (AddressTarget::OutOfReach(node), place);
        }

        // A program with more addresses may well use a cluster on other machines.
        let is_only = client
            .is_some_and(|c| matches!(c.bootstrap.as_slice(), [(_, value)] if !value.as_str().contains(',')));
        if is_only
            && let Some(at) = from
            && let Some(node) = model.behind_own_host(at, host, self.port)
        {
            return (self.published(node), place);
        }

        let mut claimed = model.claimed_by(self.cluster, host);
        // Of several variants of a broker, a client means the nearest one.
        if claimed.len() > 1
            && let Some(client) = client
        {
            let nearness = |node: &&Node| path::common(&client.folder, &node.folder).len();
            let nearest = claimed.iter().map(nearness).max();
            claimed.retain(|node| Some(nearness(node)) == nearest);
        }
        if claimed.is_empty() {
            if client.map_or_else(
                || from.is_some_and(|at| model.is_unknown_to(at, host)),
                |client| self.may_judge(client) && !self.nodes().any(|node| self.may_be_called(node, host)),
            ) {
                return (AddressTarget::Nobody, place);
            }
            return self
                .machine(from, host)
                .map_or((AddressTarget::Unknown, place), |route| (route, CallerLocation::Elsewhere));
        }

        let place = if from.is_none() && is_on_another_machine(client, &claimed, host) {
            CallerLocation::Elsewhere
        } else {
            place
        };
        let mut found: Vec<AddressTarget<'m>> = claimed.iter().map(|node| self.published(node)).collect();
        if from.is_none_or(|at| model.joins_other_deployments(at)) {
            // The client may also be inside the network, where the container's own ports apply.
            found.extend(claimed.iter().map(|node| on_port(node, self.port)));
            if claimed.iter().any(|node| node.process.is_some()) {
                return (certain(WantedRole::Broker.best(found)), place);
            }
        }
        (WantedRole::Broker.best(found), place)
    }

    /// The broker in a container of another project that has this name and opens this port, if the two share no network.
    fn next_door(&self, from: ProcessRef, host: &str) -> Option<&'m Node> {
        let model = self.model;
        // A name with dots may also be that of a machine, which then has to publish the port.
        let is_inner = |node: &Node, at: ProcessRef| {
            !host.contains('.') && !model.on_shared_network(node)
                || model.process_at(at.deployment, host) == Some(at)
                    && matches!(model.through_to_broker(node, self.port), HostPortTarget::No)
        };
        let is_it = |node: &&Node| {
            node.process.is_some_and(|at| {
                at.deployment != from.deployment && model.has_own_container(at) && is_inner(node, at)
            }) && matches!(on_port(node, self.port), AddressTarget::Broker(_))
        };
        let is_cut_off =
            !host.contains(':') && model.has_own_container(from) && !model.joins_other_deployments(from);
        is_cut_off.then(|| model.claimed_by(self.cluster, host))?.into_iter().find(is_it)
    }

    /// The broker that a container on the host's network calls by the name of its service. The host may know that name, too, but only a
    /// published port is of any use then.
    fn off_host(&self, from: ProcessRef, host: &str) -> Option<&'m Node> {
        let model = self.model;
        let node = model.node_of(
            (model.is_on_host(from) && model.process(from)?.instance.extra_hosts.is_empty())
                .then(|| model.process_at(from.deployment, host))??,
        )?;
        matches!(model.through_to_broker(node, self.port), HostPortTarget::No).then_some(node)
    }

    /// An IP address in a file of its own that no node names: probably the host of the only broker that publishes the port.
    fn machine(&self, from: Option<ProcessRef>, host: &str) -> Option<AddressTarget<'m>> {
        let mut brokers = self.nodes().filter(|n| n.is_broker());
        let (only, None) = (brokers.next()?, brokers.next()) else { return None };
        let is_apart = matches!(only.stack, NetworkStack::Container | NetworkStack::SomeHost);
        let is_machine = from.is_none() && address::is_ip(host) && is_apart;
        Some(self.published(only)).filter(|route| is_machine && matches!(route, AddressTarget::Broker(_)))
    }

    /// `localhost` for a program on the network of the host: the ports that its project publishes there.
    fn machine_of(&self, from: Option<ProcessRef>) -> AddressTarget<'m> {
        let is_beside = |node: &&Node| {
            node.process.zip(from).is_some_and(|(node, program)| node.deployment == program.deployment)
        };
        certain(WantedRole::Broker.best(self.nodes().filter(is_beside).map(|n| self.published(n))))
    }

    /// The port of a machine on which any of the nodes may run.
    fn published_by_any(&self) -> AddressTarget<'m> {
        let nodes = self.nodes().filter(|n| n.stack != NetworkStack::Unknown);
        certain(WantedRole::Broker.best(nodes.map(|n| self.published(n))))
    }

    /// `localhost` in a file on an unknown host: any node may run there.
    fn localhost(&self, client: Option<&Client>) -> (AddressTarget<'m>, CallerLocation) {
        let route = self.published_by_any();
        let AddressTarget::Broker(answer) = route else { return (route, CallerLocation::Unknown) };
        // A file of Kafka's own tools may also be used in the broker's container.
        let is_inside = answer.listener.port() == Some(self.port)
            && client.is_none_or(|c| self.may_be_in_broker(c, answer.node));
        let is_built = client.is_some_and(|c| self.model.is_built(&c.folder) && !self.model.is_script(c));
        (route, if is_inside || is_built { CallerLocation::Unknown } else { CallerLocation::Host })
    }

    /// May a client's file be for the tools in the container of this broker? Not if it also asks other containers on `localhost`.
    fn may_be_in_broker(&self, client: &Client, broker: &Node) -> bool {
        let urls =
            client.settings.iter().filter_map(|s| s.value.as_str().trim().strip_prefix("http://localhost:"));
        let is_of_another = |port: u16| {
            let others =
                broker.process.and_then(|at| Some((self.model.deployments.get(at.deployment)?, at.process)));
            others.is_some_and(|(deployment, own)| {
                deployment
                    .processes
                    .iter()
                    .enumerate()
                    .any(|(i, s)| i != own && s.instance.ports.iter().any(|p| p.publishes(port)))
            })
        };
        let mut mounts =
            broker.process.and_then(|at| self.model.process(at)).into_iter().flat_map(|s| &s.mounts);
        let is_mounted = mounts.any(|mount| mount.beside().is_some_and(|file| is_file_of(client, file)));
        is_mounted
            || client.kind.scope().is_some()
                && !urls.filter_map(|port| port.trim_end_matches('/').parse().ok()).any(is_of_another)
    }

    /// May an unclaimed address be reported? Not for a client's file next to containers, which may be meant for any cluster, nor for a
    /// program with several bootstrap settings, which may use clusters outside these files.
    fn may_judge(&self, client: &Client) -> bool {
        let containers = self.nodes().any(|n| n.process.is_some());
        self.all_known() && client.bootstrap.len() == 1 && !(client.process.is_none() && containers)
    }

    /// A machine with a name also has an IP address, and a short name. The files show neither.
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

    /// Are the addresses of all brokers known, so that an unclaimed address certainly leads to none of them?
    fn all_known(&self) -> bool {
        let mut brokers = self.nodes().filter(|n| n.is_broker()).peekable();
        brokers.peek().is_some() && brokers.all(Node::says_where_it_is)
    }

    /// The port of the node's host, seen from outside.
    fn published(&self, node: &'m Node) -> AddressTarget<'m> {
        WantedRole::Broker.on_host_port(self.model, node, self.port)
    }
}

/// Are the files collected by machine, those of the node in a folder with the name `host`, and those of the client in another one?
/// Or does a client in another folder ask a broker outside of containers by its IP address?
fn is_on_another_machine(client: Option<&Client>, nodes: &[&Node], host: &str) -> bool {
    let Some(client) = client else { return false };

    let short = if address::is_ip(host) { host } else { host.split('.').next().unwrap_or(host) };
    let is_named = |part: &str| part.eq_ignore_ascii_case(host) || part.eq_ignore_ascii_case(short);
    let is_there = |name: &str| path::parent(name).split('/').any(is_named);
    let is_in_other_folder = client.name.contains('/') && !is_there(&client.name);
    if host.contains('.') && is_in_other_folder && nodes.iter().all(|node| is_there(&node.name)) {
        return true;
    }

    address::is_ip(host)
        && !address::stays_on_machine(host)
        && nodes.iter().all(|n| n.process.is_none() && n.folder != client.folder)
}

/// A dead end is unknown if the client's file may be meant for another place.
fn certain(route: AddressTarget<'_>) -> AddressTarget<'_> {
    match route {
        AddressTarget::NoListener(_) | AddressTarget::Nobody => AddressTarget::Unknown,
        route => route,
    }
}

/// Is this the file after which the client is named?
fn is_file_of(client: &Client, file: &str) -> bool {
    let name = path::file_name(file);
    path::parent(file) == client.folder
        && name.rsplit_once('.').map_or(name, |(stem, _)| stem) == path::file_name(&client.name)
}
