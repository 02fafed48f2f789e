//! Records doubts about whether a client's bootstrap address refers to the brokers in these files.

use crate::clusters::group_nodes;
use crate::shared::prelude::*;
use crate::shared::search::name_uses::NameSearch;
use kraftlint_model::Clusters;
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtTarget, DoubtedClaim, Doubts};

/// Adds the doubts about addresses that may be aliases and, if a command deploys a cluster from a URL, about the clients in Kubernetes.
pub(super) fn find(search: &NameSearch<'_>, clusters: &Clusters, doubts: &mut Doubts) {
    let model = search.model;
    for client in model.clients.iter().filter(|client| !is_pod(model, client)) {
        add_alias_doubts(model, client, doubts);
    }

    // The client may be meant for a cluster that is applied from a URL, and whose manifest was therefore not read.
    let Some(command) = model.all_commands().find(|command| applies_cluster_by_url(command)) else { return };
    let text = format!(
        "kraftlint assumes that the client uses this cluster, although {} also deploys one from a URL.",
        path::file_name(search.reader.sources.name(command.span.file))
    );
    doubts.add(
        Doubt::assumed(DoubtedClaim::BelongsToCluster, text),
        addresses_outside_node_folders(search, clusters),
    );
}

/// Returns the bootstrap addresses of the Kubernetes clients that are written in a folder without nodes.
fn addresses_outside_node_folders(search: &NameSearch<'_>, clusters: &Clusters) -> Vec<DoubtTarget> {
    let NameSearch { reader, model, .. } = search;
    let node_folders: HashSet<&str> = model.nodes.iter().map(|node| node.folder.as_str()).collect();
    let mut targets = Vec::new();
    let mut add_if_elsewhere = |address: &Text| {
        let place = address.place();
        if !node_folders.contains(path::parent(reader.sources.name(place.file))) {
            targets.push(DoubtTarget::Text(place));
        }
    };

    for client_ref in
        clusters.iter().filter(|cluster| !cluster.is_declared).flat_map(|cluster| &cluster.clients)
    {
        let Some(client) = model.clients.get(*client_ref).filter(|client| is_pod(model, client)) else {
            continue;
        };
        for (_, servers) in &client.bootstrap {
            add_if_elsewhere(servers);
        }
    }

    // Strimzi clusters with the same name share one list of clients.
    let mut seen_names = HashSet::default();
    for cluster in model.strimzi().flat_map(|strimzi| &strimzi.clusters) {
        if seen_names.insert(cluster.name.as_str()) {
            for client in cluster.clients.iter() {
                add_if_elsewhere(&client.address);
            }
        }
    }
    targets
}

fn is_pod(model: &Model, client: &Client) -> bool {
    model.deployment_of(client.process).is_some_and(Deployment::is_kubernetes)
}

/// Adds a doubt for each bootstrap list with a domain name that no node claims. The files do not show DNS, so that name may be an alias
/// for the brokers.
fn add_alias_doubts(model: &Model, client: &Client, doubts: &mut Doubts) {
    for (_, servers) in client.bootstrap.iter().filter(|(_, servers)| servers.as_str().contains('.')) {
        if names_only_brokers(model, servers.as_str()) {
            continue;
        }

        let mut hosts = group_nodes::servers(servers).into_iter().filter_map(|(host, _)| host);
        let Some(host) = hosts.find(|host| may_be_alias(model, host)) else { continue };

        let text =
            format!("kraftlint assumes that {host} is not an alias or a load balancer for the brokers.");
        doubts
            .add(Doubt::assumed(DoubtedClaim::BelongsToCluster, text), [DoubtTarget::Text(servers.place())]);
    }
}

/// Returns `true` if a node claims every host in the list. This is a fast path, which avoids parsing most lists.
fn names_only_brokers(model: &Model, servers: &str) -> bool {
    servers
        .split(',')
        .all(|server| server.rsplit_once(':').is_some_and(|(host, _)| !model.nodes_claiming(host).is_empty()))
}

/// Returns `true` for a domain name that no node claims, and that does not stand for the local machine or the Docker host.
fn may_be_alias(model: &Model, host: &str) -> bool {
    host.contains('.')
        && !address::is_ip(host)
        && !address::is_loopback(host)
        && !address::is_docker_host(host)
        && model.nodes_claiming(host).is_empty()
}

/// Returns `true` for a command such as `kubectl apply -f https://example.com/kafka.yaml`. The program is not checked, because its name
/// is often in a variable.
fn applies_cluster_by_url(command: &Command) -> bool {
    let Some(url) = command.value("-f").filter(|file| file.as_str().starts_with("http")) else {
        return false;
    };
    let file = path::file_name(url.as_str().split('?').next().unwrap_or_default());
    // A manifest such as `kafka-operator.yaml` installs an operator or its CRDs, and not a cluster.
    let names_cluster = file.contains("kafka") && !contains_any(file, &["operator", "crd"]);
    names_cluster && (command.has_word("apply") || command.has_word("create"))
}
