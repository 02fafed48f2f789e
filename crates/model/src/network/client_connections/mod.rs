//! Connections from clients to brokers: which programs connect to a bootstrap server, which listener answers, and which addresses the
//! brokers then advertise to them.
//!
//! A client first connects to a bootstrap server, and gets the address that each broker advertises for the listener that answered. It
//! then connects to those addresses. So the first connection may work although all later ones fail.

mod advertised_target;
mod answer;
pub mod audience;
mod peers;
mod route;
mod ways_in;

use crate::table::BootstrapRef;
use crate::{
    Client, Cluster, Model, Neighbour, NeighbourConnection, Node, ProcessRef, ToolInvocation, ToolRunner,
};
use kraftlint_knowledge::kafka::listener::Listener;
use kraftlint_knowledge::kafka::{address, voter};
use kraftlint_knowledge::neighbour::SchemeHandling;
use kraftlint_knowledge::neighbour::login::{ConnectionCredentials, LoginKeys};
use kraftlint_knowledge::script::BrokerToolCall;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::Span;
use kraftlint_reading::text::{Slice, Text};

pub use advertised_target::AdvertisedTarget;
pub use answer::{AddressTarget, AnsweringListener, WantedRole, on_port};
pub use peers::answer_to_probe;
pub use ways_in::WayIn;

/// Where a program runs, which decides what names and ports mean to it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CallerLocation {
    /// In the container of this service.
    Container(ProcessRef),
    /// On the host whose ports the containers publish.
    Host,
    /// On another machine.
    Elsewhere,
    /// The files do not say.
    Unknown,
}

/// A program that asks for a broker.
#[derive(Debug, Clone)]
pub struct ClientConnection<'m> {
    /// The program, for display.
    pub caller: &'m str,
    /// The client; `None` for a command.
    pub client: Option<&'m Client>,
    /// The tool, if a container or a script runs one.
    pub tool: Option<&'m ToolInvocation>,
    /// Where it runs.
    pub place: CallerLocation,
    /// The setting, variable or option that has the address.
    pub key: &'m str,
    /// The address that it asks.
    pub asked: Slice<'m>,
    /// What answers there.
    pub route: AddressTarget<'m>,
}

impl<'m> ClientConnection<'m> {
    /// The command of its tool.
    pub fn call(&self) -> Option<&'m BrokerToolCall> {
        self.tool.map(|tool| &tool.call)
    }

    /// With which protocol, mechanism and user it connects.
    pub fn credentials(&self, model: &'m Model, cluster: &'m Cluster) -> ConnectionCredentials<'m> {
        if self.call().is_some_and(|call| call.is_plain) {
            return ConnectionCredentials { is_guessed: true, ..ConnectionCredentials::NONE };
        }
        if let Some(settings) = self.tool.and_then(|tool| tool.settings.as_ref()) {
            return ConnectionCredentials {
                is_guessed: true,
                ..LoginKeys::Kafka(&[""]).credentials("", settings, true)
            };
        }
        let Some(client) = self.client else { return ConnectionCredentials::UNKNOWN };
        if client.kind.scope().is_some() {
            return LoginKeys::Kafka(&[""]).credentials("", &client.settings, client.incomplete.is_none());
        }
        let is_it = |n: &&Neighbour| {
            if client.process.is_some() { n.process == client.process } else { n.name == client.name }
        };
        let program = programs(model, cluster).find(is_it);
        let known = match program {
            Some(found) if found.has_unused_login(self.key) || self.is_dropped_by(found) => {
                Some(ConnectionCredentials::UNKNOWN)
            }
            found => found.and_then(|n| n.credentials(self.key)),
        };
        known.or_else(|| self.credentials_in_file(model, cluster)).unwrap_or_else(|| {
            let is_whole = client.is_whole && !program.is_some_and(Neighbour::names_protocol);
            let found = LoginKeys::Kafka(&[""]).credentials("", &client.login, is_whole);
            ConnectionCredentials { is_guessed: true, ..found }
        })
    }

    /// Does the program leave this address out, because its scheme is not the program's protocol? KL817 reports that.
    fn is_dropped_by(&self, program: &Neighbour) -> bool {
        if program.program.scheme != SchemeHandling::MustMatch {
            return false;
        }

        let Some((scheme, _)) = address::split_scheme(self.asked.as_str()) else { return false };
        let Some(own) = program.credentials(self.key) else { return false };
        own.protocol.known().is_some_and(|protocol| !protocol.eq_ignore_ascii_case(scheme))
    }

    /// The known program in the container, and its clients that use this address.
    pub fn links(
        &self,
        model: &'m Model,
    ) -> impl Iterator<Item = (&'m Neighbour, NeighbourConnection<'m>)> + use<'m> {
        let (neighbour, key) = (self.client.and_then(|client| model.neighbour_of(client.process?)), self.key);
        neighbour.into_iter().flat_map(move |n| {
            n.links().filter(move |link| link.servers.name.as_str() == key).map(move |link| (n, link))
        })
    }

    /// The same, if the address is in a file that a program in the container reads, such as MirrorMaker's.
    fn credentials_in_file(
        &self,
        model: &'m Model,
        cluster: &'m Cluster,
    ) -> Option<ConnectionCredentials<'m>> {
        let asked = self.asked.span();
        let is_there = |link: &NeighbourConnection<'_>| {
            let servers = link.servers.value.span();
            let is_inside = servers.start <= asked.start && asked.end <= servers.end;
            servers.file == asked.file && is_inside && link.connection.who.is_none()
        };
        let mut found = programs(model, cluster).filter_map(|n| Some((n, n.links().find(is_there)?)));
        let (n, link) = found.next()?;
        Some(match n.has_unused_login(link.servers.name.as_str()) {
            true => ConnectionCredentials::UNKNOWN,
            false => n.credentials_of(&link),
        })
    }

    /// The broker and its listener that answer, if a broker does.
    pub fn answer(&self) -> Option<AnsweringListener<'m>> {
        match self.route {
            AddressTarget::Broker(answer) => Some(answer),
            _ => None,
        }
    }

    /// Where the caller ends up if it goes on to what `broker` advertises.
    pub fn onward(&self, model: &Model, broker: &Node, advertised: &Listener<'_>) -> AdvertisedTarget {
        // A container on the network of the host has its own names.
        if self.place == CallerLocation::Host
            && let Some(process) = self.client.and_then(|client| model.process(client.process?))
            && process.instance.extra_hosts.iter().any(|(name, _)| Some(name.as_str()) == advertised.host())
        {
            return AdvertisedTarget::There;
        }
        advertised_target::follow(model, self.place, broker, advertised)
    }
}

/// Every connection to a cluster: of its clients, and of the tools that containers and scripts run.
pub fn of<'m>(model: &'m Model, cluster: &'m Cluster) -> Vec<ClientConnection<'m>> {
    let mut out = Vec::new();
    let own = cluster.clients.iter().flat_map(|i| {
        (0..model.clients.get(*i).map_or(0, |client| client.bootstrap.len()))
            .map(|setting| BootstrapRef { client: *i, setting })
    });
    // Both lists are sorted.
    let own =
        own.filter(|setting| cluster.elsewhere.binary_search_by_key(setting, |(away, _)| *away).is_err());
    for setting in own.chain(cluster.guests.iter().copied()) {
        out.extend(of_setting(model, cluster, setting));
    }
    add_tools(model, cluster, &mut out);
    let topics = cluster.topics.iter().filter_map(|i| model.topics.get(*i));
    let of_tools: HashSet<Span> = out.iter().filter_map(|c| Some(c.call()?.span)).collect();
    let others = topics.filter(|topic| topic.process.is_none() && !of_tools.contains(&topic.span));
    for value in others.filter_map(|topic| topic.bootstrap.as_ref()) {
        let from = From { name: "the command", client: None, process: None, key: "--bootstrap-server" };
        // Where somebody runs a script is unknown, but a controller is wrong from anywhere.
        out.extend(
            from.ask(model, cluster, value).filter(|c| matches!(c.route, AddressTarget::Controller(_))),
        );
    }
    out
}

/// The connections of one setting of a client.
pub fn of_setting<'m>(
    model: &'m Model,
    cluster: &'m Cluster,
    at: impl Into<BootstrapRef>,
) -> impl Iterator<Item = ClientConnection<'m>> {
    let BootstrapRef { client, setting } = at.into();
    let found = model.clients.get(client).and_then(|client| Some((client, client.bootstrap.get(setting)?)));
    found.into_iter().flat_map(move |(client, (key, value))| {
        let from =
            From { name: &client.name, client: Some(client), process: client.process, key: key.as_str() };
        from.ask(model, cluster, value)
    })
}

/// The programs that the clients of a cluster may be: its own, or any, if it has guests or no nodes.
fn programs<'m>(model: &'m Model, cluster: &'m Cluster) -> impl Iterator<Item = &'m Neighbour> {
    let own = cluster.neighbours.iter().filter_map(|n| model.neighbours.get(*n));
    own.chain(model.neighbours.iter().take_while(|_| !cluster.guests.is_empty() || cluster.nodes.is_empty()))
}

/// Adds the connections of tools. An address in a command may have made its container a client already.
fn add_tools<'m>(model: &'m Model, cluster: &'m Cluster, out: &mut Vec<ClientConnection<'m>>) {
    if cluster.tools.is_empty() {
        return;
    }
    let of_clients =
        out.iter().enumerate().filter_map(|(i, c)| Some(((c.client?.process, c.asked.span()), i)));
    let mut known: HashMap<(Option<ProcessRef>, Span), usize> = of_clients.collect();
    for tool in cluster.tools.iter().filter_map(|i| model.tools.get(*i)) {
        for connection in of_tool(model, cluster, tool) {
            let i = *known.entry((tool.process(), connection.asked.span())).or_insert(out.len());
            match out.get_mut(i) {
                Some(first) => first.tool = first.tool.or(Some(tool)),
                None => out.push(ClientConnection { tool: Some(tool), ..connection }),
            }
        }
    }
}

fn of_tool<'m>(
    model: &'m Model,
    cluster: &'m Cluster,
    tool: &'m ToolInvocation,
) -> impl Iterator<Item = ClientConnection<'m>> {
    let from =
        From { name: model.runner(tool), client: None, process: tool.process(), key: tool.call.option };
    from.ask(model, cluster, &tool.call.servers).filter_map(move |connection| match tool.runner {
        ToolRunner::Container(_) => {
            (!tool.asks_own_node || connection.answer().is_some()).then_some(connection)
        }
        ToolRunner::Script { is_on_host, .. } => {
            let (route, place) = route::of_script(model, connection.route, connection.asked, is_on_host)?;
            Some(ClientConnection { route, place, ..connection })
        }
    })
}

/// A program and one of its settings.
struct From<'m> {
    name: &'m str,
    client: Option<&'m Client>,
    process: Option<ProcessRef>,
    key: &'m str,
}

impl<'m> From<'m> {
    /// A connection for each server in `value`.
    fn ask(
        self,
        model: &'m Model,
        cluster: &'m Cluster,
        value: &'m Text,
    ) -> impl Iterator<Item = ClientConnection<'m>> {
        voter::bootstrap_servers(value.slice()).into_iter().map(move |server| {
            let (route, place) = route::find(model, cluster, self.client, self.process, &server);
            ClientConnection {
                caller: self.name,
                client: self.client,
                tool: None,
                place,
                key: self.key,
                asked: server.entry,
                route,
            }
        })
    }
}
