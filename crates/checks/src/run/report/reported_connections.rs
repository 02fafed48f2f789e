//! The connections of clients, tools and nodes, as plain data for `show`.

use crate::base::diagnostic::{Secrets, mask};
use crate::base::lookups::calls::{CalledRole, NodeCall};
use crate::base::lookups::health_target::{HealthCheckTarget, asked};
use crate::base::prelude::*;
use crate::base::report;
use kraftlint_model::deployments::health_check::HealthCheck;
use kraftlint_model::network::client_connections;
use kraftlint_model::network::client_connections::{AnsweringListener, WantedRole, answer_to_probe};
use kraftlint_model::network::node_links::{ClusterLinks, LinkBarrier, LinkOutcome, NodeLink};
use kraftlint_model::{BootstrapRef, Clusters, NodeRef, Table, cluster_by_node};

/// To how many others the connections of a node are shown.
const FEW: usize = 16;

pub(crate) struct ReportedConnections<'m> {
    model: &'m Model,
    clusters: &'m Clusters,
    secrets: &'m Secrets<'m>,
    cluster_of: Table<NodeRef, Option<ClusterRef>>,
}

impl<'m> ReportedConnections<'m> {
    pub(crate) fn new(
        model: &'m Model,
        clusters: &'m Clusters,
        secrets: &'m Secrets<'m>,
    ) -> ReportedConnections<'m> {
        ReportedConnections { model, clusters, secrets, cluster_of: cluster_by_node(clusters, model) }
    }

    /// The connections of each client of a cluster, also those to other clusters.
    pub(crate) fn of_clients(&self, home: &'m Cluster) -> HashMap<usize, Vec<report::Connection>> {
        let of_client = |i: usize| {
            let settings = 0..self.model.clients.get(i).map_or(0, |client| client.bootstrap.len());
            let found = settings.flat_map(|setting| {
                let setting = BootstrapRef { client: i, setting };
                let away = home.outgoing_bootstraps.binary_search_by_key(&setting, |(away, _)| *away).ok();
                let cluster = away
                    .and_then(|at| self.clusters.get(home.outgoing_bootstraps.get(at)?.1))
                    .unwrap_or(home);
                client_connections::connections_of_setting(self.model, cluster, setting)
                    .map(|c| self.of_client(cluster, &c))
            });
            // An address in `sh -c` is in that word, and in the command inside.
            let mut found: Vec<report::Connection> = found.collect();
            found.dedup_by(|a, b| a.span == b.span && a.asked == b.asked && a.speaks == b.speaks);
            (i, found)
        };
        home.clients.iter().copied().map(of_client).collect()
    }

    /// The connections of the scripts and containers that are no client, but run a tool.
    pub(crate) fn of_tools(&self, cluster: &'m Cluster) -> Vec<report::Tool> {
        let mut tools = Groups::default();
        let mut seen = HashSet::default();
        for connection in client_connections::connections_to_cluster(self.model, cluster)
            .iter()
            .filter(|c| c.client.is_none() && c.tool.is_some())
        {
            let shown = self.of_client(cluster, connection);
            if seen.insert((connection.caller, shown.asked.clone(), shown.speaks.clone(), shown.user.clone()))
            {
                tools.add(connection.caller, shown);
            }
        }
        tools
            .into_iter()
            .map(|(name, connections)| report::Tool { name: name.to_owned(), connections })
            .collect()
    }

    fn of_client(&self, cluster: &'m Cluster, connection: &ClientConnection<'m>) -> report::Connection {
        let answer = connection.answering_broker();
        let sent_to = answer.iter().flat_map(|answer| {
            let own = self.cluster_of.get(answer.node.node_ref).and_then(|at| self.clusters.get((*at)?));
            let told = self.brokers(own.unwrap_or(cluster)).flat_map(Node::advertised_listeners);
            told.filter(|told| told.listener.name == answer.listener.name)
        });
        let own = connection.credentials(self.model, cluster);
        let plain = asks(connection.address, answer);
        report::Connection {
            asked: self.secrets.without_cut_password(&plain.asked, plain.span),
            sent_to: sent_to.map(|told| shown(address(told.listener.entry))).collect(),
            speaks: own.protocol.known().map(str::to_owned),
            mechanism: own.mechanism.known().map(str::to_owned),
            user: own.user.known().and_then(|user| harmless(user, own.password.known())),
            ..plain
        }
    }

    /// The connections of a node to the controllers, to the other brokers, and to itself in its health check.
    pub(crate) fn of_node(
        &self,
        cluster: &'m Cluster,
        links: &ClusterLinks<'m>,
        node: &'m Node,
    ) -> Vec<report::Connection> {
        let others = links
            .listed_on(node)
            .iter()
            .filter(|link| link.address.id.is_none() || link.address.id != node.id());
        let mut all = Vec::from_iter(others.take(FEW).map(|link| of_link(link, node)));
        add_login(&mut all, "quorum", NodeCall::of(CalledRole::Controllers, node));

        if node.is_broker() {
            let others = links.to_brokers.iter().filter(|link| link.to != Some(node));
            let mut others = Vec::from_iter(others.take(FEW).map(|link| of_link(link, node)));
            add_login(&mut others, "replication", NodeCall::of(CalledRole::Brokers, node));
            all.extend(others);
        }
        all.extend(of_health_checks(self.model, cluster, node));
        all
    }

    fn brokers(&self, cluster: &'m Cluster) -> impl Iterator<Item = &'m Node> + use<'m> {
        let model = self.model;
        cluster.nodes.iter().filter_map(|n| model.node(*n)).filter(|node| node.is_broker())
    }
}

/// A link as `caller` sees it, with the listener that answers, even if it is the wrong one.
fn of_link<'m>(link: &NodeLink<'m>, caller: &'m Node) -> report::Connection {
    let on = |node| WantedRole::Broker.on_port(node, link.address.port()?).answer();
    let answer = match link.outcome {
        _ if !link.is_identified || link.address.host().is_none() => None,
        LinkOutcome::Reaches(listener, _)
        | LinkOutcome::Blocked(LinkBarrier::WrongPort { listener: Some(listener), .. }) => {
            link.to.map(|node| AnsweringListener { node, listener })
        }
        LinkOutcome::Blocked(LinkBarrier::OtherNode(other)) => on(other),
        LinkOutcome::Blocked(LinkBarrier::Localhost) => on(caller),
        LinkOutcome::Blocked(_) | LinkOutcome::Unknown(_) => None,
    };

    let entry = link.address.entry;
    asks(entry.split_once(b'@').map_or(address(entry), |(_, address)| address), answer)
}

fn of_health_checks(model: &Model, cluster: &Cluster, node: &Node) -> Vec<report::Connection> {
    let checks = model.health_checks(node.process);
    let asked = checks.iter().flat_map(HealthCheck::commands).filter_map(asked).flatten();
    let connection = |asked: HealthCheckTarget<'_>| report::Connection {
        asked: format!("{}:{}", asked.host, asked.port),
        purpose: Some("health check"),
        ..asks(asked.place, answer_to_probe(model, cluster, node, asked.host, asked.port))
    };
    asked.take(FEW).map(connection).collect()
}

/// A connection of which only the address and the answer are known.
fn asks(address: Slice<'_>, answer: Option<AnsweringListener<'_>>) -> report::Connection {
    report::Connection {
        asked: shown(address),
        span: address.span(),
        answer: answer.map(|answer| (answer.node.name.clone(), answer.listener.name.to_owned())),
        protocol: answer.and_then(|answer| answer.node.protocol_of(answer.listener.name)).map(str::to_owned),
        sent_to: Vec::new(),
        purpose: None,
        speaks: None,
        mechanism: None,
        user: None,
    }
}

fn add_login(connections: &mut [report::Connection], purpose: &'static str, call: Option<NodeCall<'_>>) {
    let login = call.as_ref().and_then(NodeCall::login);
    for connection in connections {
        connection.purpose = Some(purpose);
        connection.speaks = call.as_ref().map(|call| call.protocol.to_owned());
        connection.mechanism = call.as_ref().and_then(NodeCall::mechanism).map(|(name, _)| name.to_owned());
        connection.user = login.as_ref().and_then(|login| harmless(&login.user, login.password.as_deref()));
    }
}

/// The name of a user, unless it gives the password away.
fn harmless(user: &str, password: Option<&str>) -> Option<String> {
    // After a misplaced quote, the rest of the login is a part of the name.
    let is_name = !user.contains([' ', '=', '"', '\'']);
    (is_name && password.is_none_or(|password| !user.contains(password))).then(|| user.to_owned())
}

/// A listener without its name.
fn address(entry: Slice<'_>) -> Slice<'_> {
    let text = entry.as_str();
    entry.range(text.len() - address::without_scheme(text).len()..text.len())
}

fn shown(text: Slice<'_>) -> String {
    mask::part_of_value(text).replace(HOLE, "${…}")
}
