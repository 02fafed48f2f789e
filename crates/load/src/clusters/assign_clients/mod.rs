//! Which cluster a client, a topic or a format command belongs to: the one with the servers that it names,
//! otherwise the nearest one.

pub(crate) mod adjacent;
mod by_address;
pub(crate) mod by_folder;
mod client;
pub(crate) mod declared;
mod default_servers;
mod formats;
mod operated;
mod stages;
pub(crate) mod unproven;

use std::cell::OnceCell;

use super::group_nodes;
use crate::shared::prelude::*;
use crate::shared::shell::command_kinds::{self, LocatedScript};
use crate::shared::shell::pipelines;
use adjacent::AdjacentClusters;
use by_address::ClustersByAddress;
use by_folder::ClustersByFolder;
use client::cluster_of_client;
use declared::DeclaredClusters;
use default_servers::{default_servers, doubt_about_default, doubt_despite_default};
use formats::{FormatTarget, FormatTargetFinder};
use kraftlint_knowledge::kafka::hosted;
use kraftlint_model::uncertainty::doubts;
use kraftlint_model::{BootstrapRef, Cluster, ClusterRef, Clusters, ToolRunner, Topic, cluster_of};
use stages::{AssignedItem, SiblingStages};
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
    let near = ClustersByFolder::new(model, clusters, &cluster_of, &for_tests);
    let first_stages =
        cluster_of.iter().map(|own| Some(model.compose.stages.first_cluster((*own)?))).collect();
    let mut search = ClustersByAddress::new(model, &first_stages, &for_tests);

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
    let services = OnceCell::new();
    let home = |c: &Client| {
        let mut servers = c.bootstrap.iter().map(|(_, servers)| servers);
        cluster_of_client(c, &declared, &mut search, &near, &services)
            .filter(|home| is_for(*home, c.process, &c.folder, c.profile.as_deref(), &mut servers))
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
            let user = AssignedItem {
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
        model.doubts.add(adjacent::doubt(sources.name(file), clusters), [doubts::DoubtTarget::File(file)]);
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
    let mut hosts = group_nodes::servers(servers).into_iter().map(|(host, _)| host).peekable();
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
