//! KL140 for three or more copies of one service or property file. They run side by side, whatever their node ids are.
//!
//! Two copies are not enough, because they are common in demos of two clusters.

use crate::base::prelude::*;
use kraftlint_model::NodeNameParts;

/// What the copies of one service or file share: their place, and their name without its number or letter.
pub(super) fn key(cx: &Context<'_>, node: &Node) -> String {
    let place = if node.process.is_some() { cx.sources.name(node.anchor.file) } else { &node.folder };
    path::child(place, split_name(own_name(cx, node)).0)
}

/// Leaves out the node without a number if three others are a whole series from 1, as in `kafka` beside `kafka1` to `kafka3`.
pub(super) fn drop_unrelated_original(cx: &Context<'_>, nodes: &mut Vec<&Node>) {
    if nodes.len() > 3 && nodes.iter().any(|node| matches!(mark(cx, node).trim_start_matches('0'), "1" | "a"))
    {
        nodes.retain(|node| !mark(cx, node).is_empty());
    }
}

/// Whether the names are usual for the nodes of one cluster, as `kafka2` is. `dc2` may be a cluster of its own.
pub(super) fn is_named_as_nodes(cx: &Context<'_>, nodes: &[&Node]) -> bool {
    nodes.iter().any(|node| NodeNameParts::of_path(own_name(cx, node)).is_numbered())
}

/// Whether each node has a number in the name of its service or property file, or in the folder of that file.
pub(super) fn are_numbered(cx: &Context<'_>, nodes: &[&Node]) -> bool {
    nodes
        .iter()
        .all(|node| node.process.is_none() || own_name(cx, node).contains(|c: char| c.is_ascii_digit()))
}

/// The node and the file by which older baselines know the finding. They did not count an original without a number.
pub(super) fn first_numbered(cx: &Context<'_>, nodes: &[&Node]) -> Option<(String, FileId)> {
    let [original, second, ..] = nodes else { return None };
    let name = path::file_name(&second.name).to_owned();
    let file = second.voters()?.0.place().span().file;
    (mark(cx, original).is_empty() && !mark(cx, second).is_empty()).then_some((name, file))
}

/// Whether the nodes are three or more copies of one service, or of one property file for several hosts.
pub(super) fn are_copies(cx: &Context<'_>, nodes: &[&Node]) -> bool {
    let [first, _, _, ..] = nodes else { return false };
    let Some(project) = first.process.map(|at| at.deployment) else {
        return are_copied_files(nodes);
    };

    let mut processes = cx.model.deployments.get(project).into_iter().flat_map(|own| &own.processes);
    nodes.iter().all(|node| is_copy_of(cx, node, first))
        && !processes.any(|process| process.actions().mentions("mirror-maker"))
        && !are_shards(cx, nodes)
}

/// Services that are separate on purpose differ in their release, their networks or the variable for their cluster id.
fn is_copy_of(cx: &Context<'_>, node: &Node, first: &Node) -> bool {
    let Some((own, other)) = cx.process_of(node).zip(cx.process_of(first)) else { return false };
    let id_variable = |node: &Node| cx.model.compose.unknown_variables.get(&node.cluster_ids.first()?.span);

    node.process.map(|at| at.deployment) == first.process.map(|at| at.deployment)
        && own.image.as_ref().map(Text::as_str) == other.image.as_ref().map(Text::as_str)
        && own.instance.networks == other.instance.networks
        && id_variable(node) == id_variable(first)
}

/// Kafka ignores a `cluster.id` in a property file, but different ones show that the nodes are meant to be separate.
fn are_copied_files(nodes: &[&Node]) -> bool {
    let cluster_ids = nodes.iter().filter_map(|node| node.settings.get("cluster.id")?.value.known_str());
    nodes.iter().all(|node| node.process.is_none() && node.host.is_none())
        && distinct(cluster_ids).len() <= 1
        && have_own_hosts(nodes)
}

/// Whether each node advertises a host that none of the others does.
fn have_own_hosts(nodes: &[&Node]) -> bool {
    let mut seen = HashSet::default();
    for node in nodes {
        let hosts = node.advertised_listeners().into_iter().filter_map(|own| own.listener.host());
        let hosts =
            distinct(hosts.filter(|host| !address::is_wildcard(host) && !address::stays_on_machine(host)));
        if hosts.is_empty() || !hosts.into_iter().all(|host| seen.insert(host)) {
            return false;
        }
    }
    true
}

/// Whether each node works alone, and has an application that connects only to it, as with the shards of a test suite.
fn are_shards(cx: &Context<'_>, nodes: &[&Node]) -> bool {
    if nodes.iter().any(|node| needs_peers(node) || node.written_cluster_id().is_some()) {
        return false;
    }

    let mut served = HashSet::default();
    // Each broker of a cluster often has an exporter of its own.
    for client in cx.model.clients.iter().filter(|client| !client.name.contains("exporter")) {
        let [(_, servers)] = client.bootstrap.as_slice() else { continue };
        let servers = kraftlint_knowledge::kafka::voter::bootstrap_servers(servers.slice());
        let [only] = servers.as_slice() else { continue };
        let Some(host) = only.address.and_then(|address| address.host.known_str()) else { continue };
        if let ResolvedHost::Node(node) = cx.model.resolve_from(client.process, host)
            && node.process != client.process
        {
            served.insert(node.node_ref);
        }
    }
    nodes.iter().all(|node| served.contains(&node.node_ref))
}

/// Is the node of no use alone, because it is not a broker or asks for several replicas?
pub(super) fn needs_peers(node: &Node) -> bool {
    let is_several = |key| {
        node.lookup(key).known().and_then(|value| value.parse::<i32>().ok()).is_some_and(|factor| factor > 1)
    };
    let transactions = "transaction.state.log.replication.factor";
    !node.is_broker()
        || node.settings.get(transactions).is_some() && is_several(transactions)
        || ["offsets.topic.replication.factor", "default.replication.factor"].into_iter().any(is_several)
}

/// The name of the node's service, or that of its property file without the extension.
fn own_name<'m>(cx: &Context<'m>, node: &'m Node) -> &'m str {
    match cx.process_of(node) {
        Some(process) => process.name.as_str(),
        None => path::file_name(cx.sources.name(node.anchor.file)).trim_end_matches(".properties"),
    }
}

fn mark<'m>(cx: &Context<'m>, node: &'m Node) -> &'m str {
    split_name(own_name(cx, node)).1
}

/// Splits a name into its stem and the number or letter at its end: `kafka2`, `kafka-b`.
fn split_name(name: &str) -> (&str, &str) {
    const SEPARATORS: [char; 3] = ['-', '_', '.'];
    let stem = name.trim_end_matches(|c: char| c.is_ascii_digit());
    match (name.strip_prefix(stem), name.rsplit_once(SEPARATORS)) {
        (Some(number), _) if !number.is_empty() => (stem.trim_end_matches(SEPARATORS), number),
        (_, Some((stem, letter))) if letter.len() == 1 => (stem, letter),
        _ => (name, ""),
    }
}
