//! Connections from clients to brokers: which programs connect to a bootstrap server, which listener answers, and which addresses the
//! brokers then advertise to them.
//!
//! A client first connects to a bootstrap server, and gets the address that each broker advertises for the listener that answered. It
//! then connects to those addresses. So the first connection may work although all later ones fail.

mod advertised_target;
mod answer;
pub mod audience;
mod bootstrap_target;
mod caller_location;
mod credentials;
mod peers;
mod target_search;
mod ways_in;

use crate::table::BootstrapRef;
use crate::{
    Client, Cluster, Model, Neighbour, NeighbourConnection, Node, ProcessRef, ToolInvocation, ToolRunner,
};
use kraftlint_knowledge::kafka::listener::Listener;
use kraftlint_knowledge::kafka::voter;
use kraftlint_knowledge::script::BrokerToolCall;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::Span;
use kraftlint_reading::text::{Slice, Text};

pub use advertised_target::AdvertisedTarget;
pub use answer::{AddressTarget, AnsweringListener, WantedRole, on_port};
pub use caller_location::CallerLocation;
pub use peers::answer_to_probe;
pub use ways_in::ExposedPort;

/// A connection from a client or tool to one bootstrap server.
#[derive(Debug, Clone)]
pub struct ClientConnection<'m> {
    /// The name of the client or tool, for display.
    pub caller: &'m str,
    /// The client; `None` for a command.
    pub client: Option<&'m Client>,
    /// The tool, if a container or a script runs one.
    pub tool: Option<&'m ToolInvocation>,
    /// Where the caller runs.
    pub location: CallerLocation,
    /// The setting, variable or option that has the address.
    pub key: &'m str,
    /// The address of the bootstrap server, as written.
    pub address: Slice<'m>,
    /// What answers at `address`.
    pub target: AddressTarget<'m>,
}

impl<'m> ClientConnection<'m> {
    /// The command line of the tool, if a tool makes this connection.
    pub fn call(&self) -> Option<&'m BrokerToolCall> {
        self.tool.map(|tool| &tool.call)
    }

    /// The connections of the known program in the caller's container that use this bootstrap setting.
    pub fn program_connections(
        &self,
        model: &'m Model,
    ) -> impl Iterator<Item = (&'m Neighbour, NeighbourConnection<'m>)> + use<'m> {
        let neighbour = self.client.and_then(|client| model.neighbour_of(client.process?));
        let key = self.key;
        neighbour.into_iter().flat_map(move |program| {
            program
                .connections()
                .filter(move |link| link.servers.name.as_str() == key)
                .map(move |link| (program, link))
        })
    }

    /// The broker and its listener that answer, if a broker does.
    pub fn answering_broker(&self) -> Option<AnsweringListener<'m>> {
        match self.target {
            AddressTarget::Broker(answer) => Some(answer),
            _ => None,
        }
    }

    /// Where the caller ends up when it connects to the address that `broker` advertises.
    pub fn advertised_target(
        &self,
        model: &Model,
        broker: &Node,
        advertised: &Listener<'_>,
    ) -> AdvertisedTarget {
        // A container with host networking still resolves the names in its `extra_hosts`.
        if self.location == CallerLocation::Host
            && let Some(process) = self.client.and_then(|client| model.process(client.process?))
            && process.instance.extra_hosts.iter().any(|(name, _)| Some(name.as_str()) == advertised.host())
        {
            return AdvertisedTarget::BrokerOrUnknown;
        }
        advertised_target::follow(model, self.location, broker, advertised)
    }
}

/// Returns every connection to a cluster, both from its clients and from the tools that containers and scripts run.
pub fn connections_to_cluster<'m>(model: &'m Model, cluster: &'m Cluster) -> Vec<ClientConnection<'m>> {
    let mut connections = Vec::new();
    add_clients(model, cluster, &mut connections);
    add_tools(model, cluster, &mut connections);
    add_topic_commands(model, cluster, &mut connections);
    connections
}

/// The connections of one setting of a client.
pub fn connections_of_setting<'m>(
    model: &'m Model,
    cluster: &'m Cluster,
    at: impl Into<BootstrapRef>,
) -> impl Iterator<Item = ClientConnection<'m>> {
    let BootstrapRef { client, setting } = at.into();
    let bootstrap =
        model.clients.get(client).and_then(|client| Some((client, client.bootstrap.get(setting)?)));
    bootstrap.into_iter().flat_map(move |(client, (key, value))| {
        let caller =
            Caller { name: &client.name, client: Some(client), process: client.process, key: key.as_str() };
        caller.connect_to(model, cluster, value)
    })
}

/// Adds the connections of each bootstrap setting that refers to this cluster, including those in the clients of other clusters.
fn add_clients<'m>(model: &'m Model, cluster: &'m Cluster, connections: &mut Vec<ClientConnection<'m>>) {
    for &client in &cluster.clients {
        let setting_count = model.clients.get(client).map_or(0, |client| client.bootstrap.len());
        for setting in 0..setting_count {
            let at = BootstrapRef { client, setting };
            let is_for_other_cluster =
                cluster.outgoing_bootstraps.binary_search_by_key(&at, |(other, _)| *other).is_ok();
            if !is_for_other_cluster {
                connections.extend(connections_of_setting(model, cluster, at));
            }
        }
    }
    for &at in &cluster.foreign_bootstraps {
        connections.extend(connections_of_setting(model, cluster, at));
    }
}

/// Adds the connections of tools. If an address in a command has already made its container a client, the tool joins that connection.
fn add_tools<'m>(model: &'m Model, cluster: &'m Cluster, connections: &mut Vec<ClientConnection<'m>>) {
    if cluster.tools.is_empty() {
        return;
    }
    let mut positions: HashMap<(Option<ProcessRef>, Span), usize> = connections
        .iter()
        .enumerate()
        .filter_map(|(position, connection)| {
            Some(((connection.client?.process, connection.address.span()), position))
        })
        .collect();
    for tool in cluster.tools.iter().filter_map(|at| model.tools.get(*at)) {
        for connection in connections_of_tool(model, cluster, tool) {
            let position =
                *positions.entry((tool.process(), connection.address.span())).or_insert(connections.len());
            match connections.get_mut(position) {
                Some(existing) => existing.tool = existing.tool.or(Some(tool)),
                None => connections.push(ClientConnection { tool: Some(tool), ..connection }),
            }
        }
    }
}

/// Adds the connections of the remaining topic commands outside containers, but only if they reach a controller.
///
/// It is unknown where such a command runs, but a controller is the wrong target from anywhere.
fn add_topic_commands<'m>(
    model: &'m Model,
    cluster: &'m Cluster,
    connections: &mut Vec<ClientConnection<'m>>,
) {
    let tool_calls: HashSet<Span> =
        connections.iter().filter_map(|connection| Some(connection.call()?.span)).collect();
    for topic in cluster.topics.iter().filter_map(|at| model.topics.get(*at)) {
        if topic.process.is_some() || tool_calls.contains(&topic.span) {
            continue;
        }
        let Some(servers) = &topic.bootstrap else { continue };
        let caller = Caller { name: "the command", client: None, process: None, key: "--bootstrap-server" };
        let attempts = caller.connect_to(model, cluster, servers);
        connections
            .extend(attempts.filter(|connection| matches!(connection.target, AddressTarget::Controller(_))));
    }
}

/// Returns the connections of a tool that a container or a script runs.
fn connections_of_tool<'m>(
    model: &'m Model,
    cluster: &'m Cluster,
    tool: &'m ToolInvocation,
) -> impl Iterator<Item = ClientConnection<'m>> {
    let caller = Caller {
        name: model.runner_name(tool),
        client: None,
        process: tool.process(),
        key: tool.call.option,
    };
    caller.connect_to(model, cluster, &tool.call.servers).filter_map(move |connection| match tool.runner {
        ToolRunner::Container(_) => {
            // A tool that asks the node in its own container is left out unless a broker answers.
            if tool.connects_to_own_node && connection.answering_broker().is_none() {
                None
            } else {
                Some(connection)
            }
        }
        ToolRunner::Script { is_on_host, .. } => {
            let (target, location) = bootstrap_target::adjust_for_script(
                model,
                connection.target,
                connection.address,
                is_on_host,
            )?;
            Some(ClientConnection { target, location, ..connection })
        }
    })
}

/// A client or tool, and the setting or option that has its bootstrap servers.
struct Caller<'m> {
    name: &'m str,
    client: Option<&'m Client>,
    process: Option<ProcessRef>,
    key: &'m str,
}

impl<'m> Caller<'m> {
    /// A connection for each server in `value`.
    fn connect_to(
        self,
        model: &'m Model,
        cluster: &'m Cluster,
        value: &'m Text,
    ) -> impl Iterator<Item = ClientConnection<'m>> {
        voter::bootstrap_servers(value.slice()).into_iter().map(move |server| {
            let (target, location) =
                bootstrap_target::find_target(model, cluster, self.client, self.process, &server);
            ClientConnection {
                caller: self.name,
                client: self.client,
                tool: None,
                location,
                key: self.key,
                address: server.entry,
                target,
            }
        })
    }
}
