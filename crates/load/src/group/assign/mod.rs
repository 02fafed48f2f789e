//! Which cluster a client, a topic or a format command belongs to: the one with the servers that it names,
//! otherwise the nearest one.

pub(crate) mod beside;
pub(crate) mod declared;
mod default_servers;
mod formats;
mod operated;
mod stages;
pub(crate) mod unproven;

use std::cell::OnceCell;

use super::grouping;
use crate::shared::prelude::*;
use crate::shared::shell::command_kinds::{self, LocatedScript};
use crate::shared::shell::pipelines;
use beside::AdjacentClusters;
use declared::DeclaredClusters;
use default_servers::{default_servers, doubt_about_default, doubt_despite_default};
use formats::{FormatTarget, FormatTargetFinder};
use kraftlint_knowledge::kafka::hosted;
use kraftlint_model::uncertainty::doubts;
use kraftlint_model::{
    BootstrapRef, Cluster, ClusterRef, Clusters, DeploymentRef, HostPortTarget, ResolvedHost, Table,
    ToolRunner, Topic, cluster_of,
};
use kraftlint_reading::by_name::home;
use stages::{ClusterUser, SiblingStages};
use unproven::UnprovenMatches;

/// Assigns clients and topics to each cluster, and the ids in commands that do not name a node.
pub(crate) fn assign(
    reader: &Reader<'_>,
    model: &mut Model,
    clusters: &mut Clusters,
    scripts: &[LocatedScript],
) {
    let (files, sources) = (reader.files, &reader.sources);
    let topic_files = model.topic_files.remove(&None).unwrap_or_default();
    stages::record(model, clusters);
    let declared = DeclaredClusters::new(reader, model, clusters);
    let cluster_of = cluster_of(clusters, model);
    let for_tests = pipelines_with_own_kafka(sources, model);
    let near = Near::new(model, clusters, &cluster_of, &for_tests);
    let first_stages =
        cluster_of.iter().map(|own| Some(model.compose.stages.first_cluster((*own)?))).collect();
    let mut search = Search::new(model, &first_stages, &for_tests);

    let services = OnceCell::new();
    let mut client = |client: &Client| {
        if operated::is_one(model, client) {
            return services.get_or_init(|| operated::BrokersByName::new(model)).cluster(client, &cluster_of);
        }
        let values = client.bootstrap.iter().map(|(_, v)| v);
        if !client.bootstrap.is_empty()
            && values.clone().all(|servers| hosted::is_only_hosted(servers.as_str()))
        {
            return None;
        }

        let mut named = search.named(values, client.process, &client.folder);
        // A client with a setting for each cluster belongs to the first one.
        if named.is_none() && client.bootstrap.len() > 1 {
            named = client
                .bootstrap
                .iter()
                .find_map(|(_, value)| search.named(std::iter::once(value), client.process, &client.folder));
        }
        if declared.covers(client.anchor.file) {
            return named.or(declared.cluster(client.anchor.file));
        }
        named
            .or_else(|| near.only(&client.folder, client.process))
            .or_else(|| near.meant(&client.folder, client.process, client.bootstrap.iter().map(|(_, v)| v)))
    };

    // Containers of Compose and pods never meet.
    let is_pod = |at: ProcessRef| model.deployment_of(at).is_some_and(|p| p.is_kubernetes());
    let meets = |cluster: ClusterRef, from: Option<ProcessRef>| {
        let nodes = clusters.get(cluster).map(|c| c.nodes.as_slice()).unwrap_or_default();
        from.is_none_or(|from| {
            let mut nodes = nodes.iter().filter_map(|n| model.node(*n)?.process);
            nodes.all(|node| is_pod(node) == is_pod(from))
        })
    };
    let mut unproven = UnprovenMatches::new(model, sources, files);
    let mut is_for = |home: ClusterRef,
                      from: Option<ProcessRef>,
                      folder: &str,
                      profile: Option<&str>,
                      servers: &mut dyn Iterator<Item = &Text>| {
        if from.is_some() {
            return meets(home, from);
        }
        !clusters.get(home).is_some_and(|c| unproven.is_one(c, folder, profile, servers))
    };
    let home = |c: &Client| {
        let mut servers = c.bootstrap.iter().map(|(_, servers)| servers);
        client(c).filter(|home| is_for(*home, c.process, &c.folder, c.profile.as_deref(), &mut servers))
    };
    let mut homes: Vec<Option<ClusterRef>> = model.clients.iter().map(home).collect();

    // MirrorMaker and user interfaces have a setting for each cluster.
    let siblings = SiblingStages::new(reader, model, clusters);
    let mut visits = Vec::new();
    for (i, (client, home)) in model.clients.iter().zip(&homes).enumerate() {
        let Some(home) = *home else { continue };
        if client.bootstrap.len() < 2 {
            continue;
        }
        for (setting, (_, value)) in client.bootstrap.iter().enumerate() {
            let named = search.named(std::iter::once(value), client.process, &client.folder);
            let other = named.filter(|other| {
                *other != model.compose.stages.first_cluster(home) && meets(*other, client.process)
            });
            let user = ClusterUser {
                process: client.process,
                file: client.anchor.file,
                profile: None,
                servers: Some(value),
            };
            let in_stages = siblings.homes(Some(home), &user).into_iter().zip(siblings.homes(other, &user));
            visits.extend(in_stages.map(|(home, other)| (BootstrapRef { client: i, setting }, home, other)));
        }
    }

    let mut neighbour = |neighbour: &Neighbour| {
        let values = neighbour.links().map(|link| &link.servers.value);
        let named = search.named(values, neighbour.process, &neighbour.folder);
        let mut links = neighbour.links().map(|link| &link.servers.value).peekable();
        let extra_hosts = neighbour.process.and_then(|at| model.process(at)).map(|s| &s.instance.extra_hosts);
        let is_own_machine = |host: &str| {
            let is_gateway =
                |(name, to): &(Text, Text)| name.as_str() == host && to.as_str() == "host-gateway";
            address::is_docker_host(host) || extra_hosts.is_some_and(|all| all.iter().any(is_gateway))
        };
        let is_away = |servers: &Text| {
            hosted::is_only_hosted(servers.as_str())
                || neighbour.process.is_some()
                    && is_elsewhere(model, servers)
                    && !is_own_machine(address::host_of(servers.as_str()))
        };
        if named.is_none() && links.peek().is_some() && links.all(is_away) {
            return None;
        }
        if declared.covers(neighbour.anchor.file) {
            return named.or(declared.cluster(neighbour.anchor.file));
        }
        // Its clients have the same name.
        let client = || model.clients.iter().position(|client| client.name == neighbour.name);
        named
            .or_else(|| near.only(&neighbour.folder, neighbour.process))
            .or_else(|| homes.get(client()?).copied().flatten())
    };
    let home = |n: &Neighbour| {
        let mut servers = n.links().map(|link| &link.servers.value);
        neighbour(n).filter(|home| is_for(*home, n.process, &n.folder, n.profile.as_deref(), &mut servers))
    };
    let neighbours: Vec<Option<ClusterRef>> = model.neighbours.iter().map(home).collect();

    let mut command = |servers: Option<&Text>, from: Option<ProcessRef>, folder: &str| {
        let mut found = search.named(servers.into_iter(), from, folder);
        if found.is_none() && !servers.is_some_and(|servers| is_elsewhere(model, servers)) {
            found = near.only(folder, from);
        }
        found
            .or_else(|| near.meant(folder, from, servers.into_iter()))
            .filter(|home| is_for(*home, from, folder, None, &mut servers.into_iter()))
    };
    let is_in_docker = |cluster: ClusterRef| {
        let mut nodes =
            clusters.get(cluster).into_iter().flat_map(|c| &c.nodes).filter_map(|n| model.node(*n));
        nodes.all(|node| node.process.is_some() && !model.is_pod(node))
    };
    let is_for_others = |t: &Topic| t.bootstrap.as_ref().is_some_and(|servers| is_elsewhere(model, servers));
    let defaults = default_servers(sources, model);
    let mut guesses = Vec::new();
    let mut topic = |t: &Topic| {
        if let Some(node) = t.owner {
            return cluster_of.get(node).copied().flatten();
        }
        if t.process.is_none() && !t.is_remote && for_tests.contains(&t.span.file) {
            return None;
        }

        let mut home = None;
        if let Some(servers) = defaults.get(&t.span).filter(|_| t.process.is_none()) {
            home = command(Some(servers), None, &t.folder);
            if home.is_some() && home != declared.cluster(t.span.file) {
                guesses.extend(doubt_about_default(t, servers));
            } else if home.is_none()
                && is_elsewhere(model, servers)
                && declared.cluster(t.span.file).is_none()
            {
                guesses.extend(doubt_despite_default(t, servers));
            }
        }
        home = home.or_else(|| command(t.bootstrap.as_ref(), t.process, &t.folder));
        if home.is_none()
            && let Some(cluster) = declared.cluster(t.span.file)
            && !is_for_others(t)
        {
            home = Some(cluster);
        }
        home.filter(|home| !t.is_remote || !is_in_docker(*home))
    };
    let topics: Vec<Option<ClusterRef>> = model.topics.iter().map(&mut topic).collect();
    let tools: Vec<Option<ClusterRef>> = model
        .tools
        .iter()
        .map(|t| {
            let folder = match &t.runner {
                ToolRunner::Container(at) => &model.deployment_of(*at)?.folder,
                ToolRunner::Script { folder, .. } => folder,
            };
            command(Some(&t.call.servers), t.process(), folder)
        })
        .collect();

    let mut beside = AdjacentClusters {
        sources,
        clusters,
        near: &near,
        declared: &declared,
        unproven,
        assumed: HashSet::default(),
    };
    beside.place_clients(&mut homes, &tools);
    let topic_files = beside.place_topics(topic_files);
    let assumed = beside.assumed;

    let homes = siblings.of_clients(homes);
    let (neighbours, topics, tools) =
        (siblings.of_neighbours(neighbours), siblings.of_topics(topics), siblings.of_tools(tools));

    let formats = FormatTargetFinder::new(model, clusters, sources, scripts, &cluster_of, &near).all(scripts);
    let of_processes = model.processes().flat_map(|(_, process)| &process.scram_users);
    for user in of_processes.chain(scripts.iter().flat_map(|file| &file.script.scram_users)) {
        let nodes = model.nodes_near(sources.name(user.span.file));
        for at in distinct(nodes.filter_map(|node| *cluster_of.get(node.at)?)) {
            clusters.get_mut(at).into_iter().for_each(|cluster| cluster.scram_users.push(user.clone()));
        }
    }

    model.topic_files = topic_files;
    for file in assumed {
        model.doubts.add(beside::doubt(sources.name(file), clusters), [doubts::DoubtTarget::File(file)]);
    }
    for (doubt, places) in guesses {
        model.doubts.add(doubt, places);
    }
    let mut homeless = Cluster::default();
    homeless
        .clients
        .extend(homes.iter().enumerate().filter(|(_, homes)| homes.is_empty()).map(|(client, _)| client));
    hand_out(homes, clusters, |cluster| &mut cluster.clients);
    for (setting, home, other) in visits {
        clusters.get_mut(home).into_iter().for_each(|home| home.elsewhere.push((setting, other)));
        clusters.get_mut(other).into_iter().for_each(|other| other.guests.push(setting));
    }
    hand_out(neighbours, clusters, |cluster| &mut cluster.neighbours);
    hand_out(topics, clusters, |cluster| &mut cluster.topics);
    hand_out(tools, clusters, |cluster| &mut cluster.tools);

    for (target, format) in formats {
        let id = command_kinds::cluster_id(format);
        match target {
            FormatTarget::Node(n) => {
                // A node that mounts the script has the command already.
                if let Some(node) = model
                    .nodes
                    .get_mut(n)
                    .filter(|node| node.formats.iter().all(|own| own.span != format.span))
                {
                    node.cluster_ids.extend(id);
                    node.formats.push(format.clone());
                }
            }
            FormatTarget::Cluster(c) | FormatTarget::Some(c) => {
                if let Some(cluster) = clusters.get_mut(c) {
                    if matches!(target, FormatTarget::Cluster(_)) {
                        cluster.ids.extend(id);
                    }
                    cluster.formats.push(format.clone());
                }
            }
        }
    }
    if !homeless.clients.is_empty() {
        homeless.name = "clients".to_owned();
        homeless
            .evidence
            .push("no node in these files matches the bootstrap servers of these clients".to_owned());
        clusters.push(homeless);
    }
}

/// Those that start a node with `docker run`, although other files have nodes. What is near them is for those others.
fn pipelines_with_own_kafka(sources: &Sources, model: &Model) -> HashSet<FileId> {
    let files = model.nodes.iter().filter(|node| !model.is_in_workflow(node)).map(|node| node.anchor.file);
    let (found, others): (HashSet<_>, _) =
        files.partition(|file| pipelines::top(sources.name(*file)).is_some());
    if others.is_empty() { HashSet::default() } else { found }
}

/// Are these all full names that no node here has?
fn is_elsewhere(model: &Model, servers: &Text) -> bool {
    let mut hosts = grouping::servers(servers).into_iter().map(|(host, _)| host).peekable();
    hosts.peek().is_some()
        && hosts.all(|host| {
            let full = host.filter(|host| host.contains('.') && !address::is_ip(host));
            full.is_some_and(|host| model.claimed(&host).is_empty())
        })
}

/// Adds the position of each item to the `list` of each cluster that is its home.
fn hand_out(homes: Vec<Vec<ClusterRef>>, clusters: &mut Clusters, list: fn(&mut Cluster) -> &mut Vec<usize>) {
    for (item, homes) in homes.into_iter().enumerate() {
        for home in homes {
            clusters.get_mut(home).into_iter().for_each(|cluster| list(cluster).push(item));
        }
    }
}

/// Do a client's servers lead to one of these brokers: by a name that it claims, or by `localhost` or an IP address that no node has, with
/// a port that the only broker publishes? For `localhost` outside containers, any broker may publish it.
/// A container that a script starts may also look for a broker on itself. Many clusters have a
/// container called `kafka`, so from another project the port has to fit, too.
fn means<'t>(
    model: &Model,
    brokers: &[&Node],
    process: Option<ProcessRef>,
    servers: impl Iterator<Item = &'t Text>,
) -> bool {
    let opens = |node: &Node, port: u16| {
        process.is_none()
            || node.broker_listeners().unwrap_or_default().iter().any(|l| l.port() == Some(port))
    };
    let deployment = process.and_then(|at| model.deployment_of(at));
    let is_free = deployment
        .is_none_or(|deployment| deployment.platform.starts_one_by_one() || deployment.is_kubernetes());
    let mut servers = servers.flat_map(grouping::servers);
    servers.any(|(host, port)| {
        let (Some(host), Some(port)) = (host, port) else { return false };
        let claimed = model.claimed(&host);
        let is_machine = address::is_loopback(&host) || claimed.is_empty() && address::is_ip(&host);
        match brokers {
            [only] if model.is_pod(only) && address::is_loopback(&host) => {
                process.is_some() && opens(only, port)
            }
            [only] if is_machine => is_free && model.is_machine_port(only, port),
            _ if process.is_none() && address::is_loopback(&host) => {
                brokers.iter().any(|node| matches!(model.through(node, port), HostPortTarget::To(..)))
            }
            _ if process.is_none() && brokers.iter().any(|node| is_behind_service(model, node, &host)) => {
                true
            }
            _ => brokers.iter().any(|n| claimed.binary_search(&n.at).is_ok() && opens(n, port)),
        }
    })
}

/// Is this the name of a Service that leads to the node's pod?
pub(crate) fn is_behind_service(model: &Model, node: &Node, host: &str) -> bool {
    if host.contains('.') && !host.contains(".svc") {
        return false;
    }
    let Some(pod) = node.process.and_then(|at| model.pod_of(at)) else { return false };

    let name = host.split('.').next().unwrap_or(host);
    pod.services.iter().any(|service| service.name.as_str() == name)
}

/// For each folder, the only cluster with nodes in it; `None` if there are several.
#[derive(Default)]
struct Sight<'m> {
    inside: HashMap<&'m str, Option<ClusterRef>>,
    below: HashMap<&'m str, Option<ClusterRef>>,
    /// By the folder that the nodes' files belong to; see [`home`].
    at_home: HashMap<&'m str, Option<ClusterRef>>,
}

impl<'m> Sight<'m> {
    fn add(&mut self, node: &'m Node, cluster: ClusterRef) {
        let note = |map: &mut HashMap<&'m str, Option<ClusterRef>>, folder: &'m str| {
            let known = map.entry(folder).or_insert(Some(cluster));
            *known = known.filter(|c| *c == cluster);
        };
        note(&mut self.inside, &node.folder);
        path::upwards(&node.folder).for_each(|folder| note(&mut self.below, folder));
        note(&mut self.at_home, home(&node.folder));
    }
}

/// Finds the cluster that the servers of a client refer to.
struct Search<'m, 'p> {
    model: &'m Model,
    cluster_of: &'p Table<NodeRef, Option<ClusterRef>>,
    for_tests: &'p HashSet<FileId>,
    /// Nodes by address, with a port of the host if the address alone is not enough.
    addresses: HashMap<(String, Option<u16>), Sight<'m>>,
    /// Nodes by a port that they open.
    ports: HashMap<u16, Sight<'m>>,
    /// The clusters of the nodes behind the ports of a project's host, as far as someone has asked.
    published: HashMap<(DeploymentRef, u16), Option<ClusterRef>>,
}

impl<'m, 'p> Search<'m, 'p> {
    fn new(
        model: &'m Model,
        cluster_of: &'p Table<NodeRef, Option<ClusterRef>>,
        for_tests: &'p HashSet<FileId>,
    ) -> Search<'m, 'p> {
        let mut ports: HashMap<u16, Sight<'_>> = HashMap::default();
        // Only clients in files look for nodes on their own host.
        let asks = model.clients.iter().any(|c| c.process.is_none())
            || model.topics.iter().any(|t| t.process.is_none())
            || model.tools.iter().any(|t| t.process().is_none());
        if asks {
            for (node, cluster) in model.nodes.iter().zip(cluster_of) {
                if for_tests.contains(&node.anchor.file) {
                    continue;
                }
                let Some(cluster) = *cluster else { continue };
                let Some((_, listeners)) = node.listeners() else { continue };
                for port in listeners.iter().filter_map(|l| l.port()) {
                    ports.entry(port).or_default().add(node, cluster);
                }
            }
        }

        Search {
            model,
            cluster_of,
            for_tests,
            addresses: HashMap::default(),
            ports,
            published: HashMap::default(),
        }
    }

    /// The cluster that the nearest matches are in, if it is the same for all of them.
    fn named<'t>(
        &mut self,
        values: impl Iterator<Item = &'t Text>,
        from: Option<ProcessRef>,
        folder: &str,
    ) -> Option<ClusterRef> {
        // The number of folders to go up, and the cluster.
        let mut best: Option<(usize, Option<ClusterRef>)> = None;
        let mut mistaken = None;
        for (host, port) in values.flat_map(grouping::servers) {
            let Some(host) = host else { continue };
            let found = match self.model.resolve_from(from, &host) {
                ResolvedHost::Node(node) => return self.cluster_of.get(node.at).copied().flatten(),
                ResolvedHost::Outside(host) => self.outside(host.into_owned(), port, from, folder),
                ResolvedHost::Own if from.is_none() => {
                    let sight = port.and_then(|p| self.ports.get(&p));
                    let inside = sight.and_then(|s| s.inside.get(folder)).map(|c| (0, *c));
                    inside.or_else(|| Some((1, *sight?.below.get(folder)?)))
                }
                // A container that looks for a broker on itself means the one that has this port on the host.
                ResolvedHost::Own => {
                    mistaken = mistaken.or_else(|| self.published(from?.deployment, port?));
                    None
                }
                _ => None,
            };
            best = match (best, found) {
                // Two different clusters are equally near.
                (Some((up, c)), Some((other, d))) if up == other && c != d => Some((up, None)),
                (Some(a), Some(b)) => Some(if b.0 < a.0 { b } else { a }),
                (a, b) => a.or(b),
            };
        }
        best.map_or(mistaken, |(_, c)| c)
    }

    /// The cluster of the first node of a project that has this port on the host.
    fn published(&mut self, deployment: DeploymentRef, port: u16) -> Option<ClusterRef> {
        let (model, cluster_of) = (self.model, self.cluster_of);
        *self.published.entry((deployment, port)).or_insert_with(|| {
            let mut nodes = model.nodes_of(deployment);
            cluster_of.get(nodes.find(|node| model.is_machine_port(node, port))?.at).copied().flatten()
        })
    }

    fn outside(
        &mut self,
        host: String,
        port: Option<u16>,
        from: Option<ProcessRef>,
        folder: &str,
    ) -> Option<(usize, Option<ClusterRef>)> {
        let anywhere = host.contains(['.', ':']);
        // Only the name of a host leads out of the project, and only to a port of that host.
        let port = match from {
            Some(_) if !anywhere => Some(port?),
            _ => None,
        };
        let (model, cluster_of) = (self.model, self.cluster_of);
        let sight = self.addresses.entry((host, port)).or_insert_with_key(|(host, port)| {
            let mut sight = Sight::default();
            for n in model.claimed(host) {
                let cluster = cluster_of.get(*n).copied().flatten();
                if let Some((node, cluster)) = model.node(*n).zip(cluster)
                    && !model.is_in_workflow(node)
                    && (anywhere || !self.for_tests.contains(&node.anchor.file))
                    && port.is_none_or(|p| model.is_machine_port(node, p))
                {
                    sight.add(node, cluster);
                }
            }
            sight
        });
        if let Some(cluster) = sight.inside.get(folder) {
            return Some((0, *cluster));
        }
        // A common name such as `kafka` only refers to a node if both belong to the same application.
        let own = home(folder);
        path::upwards(folder).enumerate().find_map(|(up, f)| {
            let near = anywhere || path::is_below(f, own);
            let found = if near { sight.below.get(f) } else { sight.at_home.get(f) };
            found.map(|c| (up + 1, *c))
        })
    }
}

/// Finds the clusters around a folder.
struct Near<'m> {
    model: &'m Model,
    cluster_of: &'m Table<NodeRef, Option<ClusterRef>>,
    by_folder: HashMap<&'m str, Around<'m>>,
    by_project: HashMap<DeploymentRef, Vec<ClusterRef>>,
}

/// The contents of a folder and those below it.
#[derive(Default)]
struct Around<'m> {
    brokers: Vec<&'m Node>,
    clusters: Vec<ClusterRef>,
    nodes: Vec<NodeRef>,
}

impl<'m> Near<'m> {
    fn new(
        model: &'m Model,
        clusters: &Clusters,
        cluster_of: &'m Table<NodeRef, Option<ClusterRef>>,
        for_tests: &HashSet<FileId>,
    ) -> Near<'m> {
        let mut near =
            Near { model, cluster_of, by_folder: HashMap::default(), by_project: HashMap::default() };
        // Clusters are added one after the other, so only the last one can already be there.
        let add = |list: &mut Vec<ClusterRef>, c: ClusterRef| {
            if list.last() != Some(&c) {
                list.push(c);
            }
        };
        for (c, cluster) in clusters.entries() {
            for node in cluster.nodes.iter().filter_map(|n| model.node(*n)) {
                if let Some(at) = node.process {
                    add(near.by_project.entry(at.deployment).or_default(), c);
                }
                // The tests of a repository say nothing about the application.
                if model.is_in_workflow(node) || for_tests.contains(&node.anchor.file) {
                    continue;
                }

                for folder in
                    path::upwards(&node.folder).filter(|_| model.compose.stages.first_cluster(c) == c)
                {
                    let around = near.by_folder.entry(folder).or_default();
                    add(&mut around.clusters, c);
                    around.nodes.push(node.at);
                    if node.is_broker() {
                        around.brokers.push(node);
                    }
                }
            }
        }
        near
    }

    /// The contents of the nearest folder with clusters, going up.
    fn around(&self, folder: &str) -> Option<&Around<'m>> {
        path::upwards(folder).find_map(|f| self.by_folder.get(f))
    }

    /// A client's file or a script in another folder may be for the only cluster of its setup, if its servers lead there.
    fn meant<'t>(
        &self,
        folder: &str,
        from: Option<ProcessRef>,
        servers: impl Iterator<Item = &'t Text>,
    ) -> Option<ClusterRef> {
        let around = self.around(folder)?;
        match one(&around.clusters) {
            Some(only) => means(self.model, &around.brokers, from, servers).then_some(only),
            None if from.is_none() => self.on_this_machine(&around.nodes, servers),
            None => None,
        }
    }

    /// A program on the host means the only cluster that has its port on `localhost`. Pods have no ports there.
    fn on_this_machine<'t>(
        &self,
        nodes: &[NodeRef],
        servers: impl Iterator<Item = &'t Text>,
    ) -> Option<ClusterRef> {
        let (host, port) = servers.flat_map(grouping::servers).next()?;
        let (host, port) = (host?, port?);
        if !address::is_loopback(&host) {
            return None;
        }

        let may_answer = |node: &&Node| {
            !self.model.is_pod(node) && !matches!(self.model.through(node, port), HostPortTarget::No)
        };
        let mut found = Vec::from_iter(nodes.iter().filter_map(|at| self.model.node(*at)).filter(may_answer));
        // Servers elsewhere have the same port.
        if found.iter().any(|node| advertises_localhost(node, port)) {
            found.retain(|node| advertises_localhost(node, port) || !has_own_machine(node));
        }

        let [only] = found.as_slice() else { return None };
        if !self.model.is_machine_port(only, port) {
            return None;
        }
        self.cluster_of.get(only.at).copied().flatten()
    }

    /// The only cluster in the client's project, otherwise in its folder. For a client in a file, and for a container that a script
    /// starts, the whole application counts.
    fn only(&self, folder: &str, at: Option<ProcessRef>) -> Option<ClusterRef> {
        if let Some(around) = at.and_then(|at| self.by_project.get(&at.deployment)) {
            return one(around);
        }
        let deployment = at.and_then(|at| self.model.deployment_of(at));
        let home = if deployment.is_some_and(|p| !p.platform.starts_one_by_one() && !p.is_kubernetes()) {
            folder
        } else {
            home(folder)
        };
        let mut up = path::upwards(folder).take_while(|f| f.len() >= home.len());
        one(&up.find_map(|f| self.by_folder.get(f))?.clusters)
    }
}

pub(crate) fn advertises_localhost(node: &Node, port: u16) -> bool {
    let mut advertised = node.advertised_listeners().into_iter().map(|one| one.listener);
    advertised.any(|one| one.port() == Some(port) && one.host().is_some_and(address::is_loopback))
}

/// Do its files put it on some host, and not just in a container with a name?
pub(crate) fn has_own_machine(node: &Node) -> bool {
    let is_of_machine = |host: &str| node.process.is_none() || !address::is_plain(host);
    let has_remote_voters = node
        .quorum_addresses()
        .into_iter()
        .flatten()
        .any(|one| !address::stays_on_machine(&one.host) && is_of_machine(&one.host));
    node.host.is_some() || has_remote_voters || node.machine_address().is_some_and(is_of_machine)
}

fn one(clusters: &[ClusterRef]) -> Option<ClusterRef> {
    match clusters {
        [only] => Some(*only),
        _ => None,
    }
}
