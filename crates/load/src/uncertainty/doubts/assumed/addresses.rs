//! That the address of a client means the brokers in these files.

use crate::clusters::group_nodes;
use crate::shared::prelude::*;
use crate::shared::search::name_uses::NameSearch;
use kraftlint_model::Clusters;
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtTarget, DoubtedClaim, Doubts};

pub(super) fn find(search: &NameSearch<'_>, clusters: &Clusters, doubts: &mut Doubts) {
    let model = search.model;
    for client in model.clients.iter().filter(|client| !is_pod(model, client)) {
        aliases(model, client, doubts);
    }

    let Some(command) = model.all_commands().find(|one| applies_cluster_by_url(one)) else { return };
    let text = format!(
        "kraftlint assumes that the client uses this cluster, although {} also deploys one from a URL.",
        path::file_name(search.reader.sources.name(command.span.file))
    );
    doubts.add(Doubt::assumed(DoubtedClaim::Together, text), in_other_folders(search, clusters));
}

/// The addresses of those clients in Kubernetes that are not in a folder with a cluster.
fn in_other_folders(search: &NameSearch<'_>, clusters: &Clusters) -> Vec<DoubtTarget> {
    let NameSearch { reader, model, .. } = search;
    let homes: HashSet<&str> = model.nodes.iter().map(|node| node.folder.as_str()).collect();
    let is_away = |place: &Span| !homes.contains(path::parent(reader.sources.name(place.file)));

    let open = clusters.iter().filter(|cluster| !cluster.declared).flat_map(|cluster| &cluster.clients);
    let clients = open.filter_map(|at| model.clients.get(*at)).filter(|client| is_pod(model, client));
    let of_pods = clients.flat_map(|client| &client.bootstrap).map(|(_, servers)| servers);

    // The clusters with one name share their list.
    let mut names = HashSet::default();
    let operated =
        model.strimzi().flat_map(|all| &all.clusters).filter(|one| names.insert(one.name.as_str()));
    let of_strimzi = operated.flat_map(|cluster| cluster.clients.iter()).map(|client| &client.address);

    of_pods.chain(of_strimzi).map(Text::place).filter(is_away).map(DoubtTarget::Text).collect()
}

fn is_pod(model: &Model, client: &Client) -> bool {
    model.deployment_of(client.process).is_some_and(Deployment::is_kubernetes)
}

/// The files do not show DNS, so a full name that no node has may stand for all brokers.
fn aliases(model: &Model, client: &Client, doubts: &mut Doubts) {
    for (_, servers) in client.bootstrap.iter().filter(|(_, servers)| servers.as_str().contains('.')) {
        if names_only_brokers(model, servers.as_str()) {
            continue;
        }

        let mut hosts = group_nodes::servers(servers).into_iter().filter_map(|(host, _)| host);
        let Some(host) = hosts.find(|host| may_be_alias(model, host)) else { continue };

        let text =
            format!("kraftlint assumes that {host} is not an alias or a load balancer for the brokers.");
        doubts.add(Doubt::assumed(DoubtedClaim::Together, text), [DoubtTarget::Text(servers.place())]);
    }
}

/// Most lists do, which shows without parsing them.
fn names_only_brokers(model: &Model, servers: &str) -> bool {
    servers
        .split(',')
        .all(|one| one.rsplit_once(':').is_some_and(|(host, _)| !model.claimed(host).is_empty()))
}

fn may_be_alias(model: &Model, host: &str) -> bool {
    host.contains('.')
        && !address::is_ip(host)
        && !address::is_loopback(host)
        && !address::is_docker_host(host)
        && model.claimed(host).is_empty()
}

/// The name of kubectl is often in a variable.
fn applies_cluster_by_url(command: &Command) -> bool {
    let Some(url) = command.value("-f").filter(|file| file.as_str().starts_with("http")) else {
        return false;
    };
    let file = path::file_name(url.as_str().split('?').next().unwrap_or_default());
    file.contains("kafka")
        && !contains_any(file, &["operator", "crd"])
        && (command.has_word("apply") || command.has_word("create"))
}
