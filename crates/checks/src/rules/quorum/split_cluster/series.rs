//! Recognises a *series* for KL140: three or more copies of one service or property file, such as `kafka1` to `kafka3`.
//!
//! The nodes of a series are meant to run side by side, even if they all have the same node id. Two copies are not
//! enough, because they are common in demos of two clusters.

use super::needs_peers;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::voter::bootstrap_servers;
use kraftlint_model::NodeNameParts;

/// Returns a key that is equal for the nodes of a series: their compose file or folder, and the stem of their names.
pub(super) fn group_key(cx: &Context<'_>, node: &Node) -> String {
    let location = if node.process.is_some() { cx.sources.name(node.anchor.file) } else { &node.folder };
    path::child(location, SeriesName::parse(base_name(cx, node)).stem)
}

/// Removes the nodes without a suffix if there are more than three `nodes`, and the series has its own first member.
/// For example, `kafka` is unrelated to `kafka1`, `kafka2` and `kafka3`, but belongs with `kafka2` and `kafka3`.
pub(super) fn drop_unrelated_original(cx: &Context<'_>, nodes: &mut Vec<&Node>) {
    let is_first_member = |node: &&Node| {
        suffix(cx, node).is_some_and(|suffix| matches!(suffix.trim_start_matches('0'), "1" | "a" | "A"))
    };
    if nodes.len() > 3 && nodes.iter().any(is_first_member) {
        nodes.retain(|node| suffix(cx, node).is_some());
    }
}

/// Returns `true` if some name is typical of a node in a cluster, as `kafka2` is. `dc2` may be a cluster of its own.
pub(super) fn is_named_like_nodes(cx: &Context<'_>, nodes: &[&Node]) -> bool {
    nodes.iter().any(|node| NodeNameParts::of_path(base_name(cx, node)).is_numbered())
}

/// Returns `true` if each of the `nodes` that is a service has a digit in its name. Property files always pass, because
/// their number may be in the name of their folder.
pub(super) fn are_services_numbered(cx: &Context<'_>, nodes: &[&Node]) -> bool {
    nodes
        .iter()
        .all(|node| node.process.is_none() || base_name(cx, node).contains(|c: char| c.is_ascii_digit()))
}

/// Returns the name and file of the second node, if the first node has no suffix and the second has one. Older
/// baselines left out an original such as `kafka`, so they record the finding under `kafka2`.
pub(super) fn owner_in_old_baselines(cx: &Context<'_>, nodes: &[&Node]) -> Option<(String, FileId)> {
    let [original, second, ..] = nodes else { return None };
    if suffix(cx, original).is_some() || suffix(cx, second).is_none() {
        return None;
    }
    let (voters, _) = second.voters()?;
    Some((path::file_name(&second.name).to_owned(), voters.place().span().file))
}

/// Returns `true` if the nodes are three or more copies of one service, or of one property file for several hosts, and
/// nothing shows that they are separate on purpose.
pub(super) fn are_copies(cx: &Context<'_>, nodes: &[&Node]) -> bool {
    let [first, _, _, ..] = nodes else { return false };
    let Some(project) = first.process.map(|process| process.deployment) else {
        return are_copied_files(nodes);
    };

    let mut services =
        cx.model.deployments.get(project).into_iter().flat_map(|deployment| &deployment.processes);
    nodes.iter().all(|node| is_copied_service(cx, node, first))
        && !services.any(|service| service.actions().mentions("mirror-maker"))
        && !are_shards(cx, nodes)
}

/// Returns `true` if both nodes are services of one project with the same image, networks and variable for the cluster
/// id. Services that are separate on purpose usually differ in one of these.
fn is_copied_service(cx: &Context<'_>, node: &Node, original: &Node) -> bool {
    let Some((service, original_service)) = cx.process_of(node).zip(cx.process_of(original)) else {
        return false;
    };
    let project = |node: &Node| node.process.map(|process| process.deployment);
    let id_variable = |node: &Node| cx.model.compose.unknown_variables.get(&node.cluster_ids.first()?.span);

    project(node) == project(original)
        && service.image.as_ref().map(Text::as_str) == original_service.image.as_ref().map(Text::as_str)
        && service.instance.networks == original_service.instance.networks
        && id_variable(node) == id_variable(original)
}

/// Returns `true` if all nodes are plain property files for different hosts, with at most one `cluster.id` among them.
/// Kafka ignores that key in a property file, but different values show that the nodes are meant to be separate.
fn are_copied_files(nodes: &[&Node]) -> bool {
    let cluster_ids = nodes.iter().filter_map(|node| node.settings.get("cluster.id")?.value.known_str());
    nodes.iter().all(|node| node.process.is_none() && node.host.is_none())
        && distinct(cluster_ids).len() <= 1
        && advertise_distinct_hosts(nodes)
}

/// Returns `true` if each node advertises a host that other machines can use, and no two nodes share such a host.
fn advertise_distinct_hosts(nodes: &[&Node]) -> bool {
    let mut seen = HashSet::default();
    for node in nodes {
        let hosts =
            node.advertised_listeners().into_iter().filter_map(|advertised| advertised.listener.host());
        let hosts =
            distinct(hosts.filter(|host| !address::is_wildcard(host) && !address::stays_on_machine(host)));
        if hosts.is_empty() || !hosts.into_iter().all(|host| seen.insert(host)) {
            return false;
        }
    }
    true
}

/// Returns `true` if each node works alone, sets no cluster id, and has a client that connects only to it, like the
/// shards of a test suite.
fn are_shards(cx: &Context<'_>, nodes: &[&Node]) -> bool {
    if nodes.iter().any(|node| needs_peers(node) || node.written_cluster_id().is_some()) {
        return false;
    }

    let mut nodes_with_own_client = HashSet::default();
    // Each broker of one cluster often has a metrics exporter of its own, so an exporter is no evidence.
    for client in cx.model.clients.iter().filter(|client| !client.name.contains("exporter")) {
        let [(_, servers)] = client.bootstrap.as_slice() else { continue };
        let servers = bootstrap_servers(servers.slice());
        let [server] = servers.as_slice() else { continue };
        let Some(host) = server.address.and_then(|address| address.host.known_str()) else { continue };
        if let ResolvedHost::Node(node) = cx.model.resolve_from(client.process, host)
            && node.process != client.process
        {
            nodes_with_own_client.insert(node.node_ref);
        }
    }
    nodes.iter().all(|node| nodes_with_own_client.contains(&node.node_ref))
}

/// Returns the name of the node's service, or that of its property file without the extension.
fn base_name<'m>(cx: &Context<'m>, node: &'m Node) -> &'m str {
    match cx.process_of(node) {
        Some(process) => process.name.as_str(),
        None => path::file_name(cx.sources.name(node.anchor.file)).trim_end_matches(".properties"),
    }
}

/// Returns the number or letter at the end of the node's name, if there is one.
fn suffix<'m>(cx: &Context<'m>, node: &'m Node) -> Option<&'m str> {
    SeriesName::parse(base_name(cx, node)).suffix
}

/// A name that is split into its stem and the number or letter at its end, as in `kafka2`, `kafka-b` and `kafkaB`.
#[derive(Debug, PartialEq)]
struct SeriesName<'a> {
    stem: &'a str,
    suffix: Option<&'a str>,
}

impl<'a> SeriesName<'a> {
    fn parse(name: &'a str) -> Self {
        const SEPARATORS: [char; 3] = ['-', '_', '.'];
        let (stem, number) = name.split_at(name.trim_end_matches(|c: char| c.is_ascii_digit()).len());
        if !number.is_empty() {
            return Self { stem: stem.trim_end_matches(SEPARATORS), suffix: Some(number) };
        }
        if let Some(stem) = name.strip_suffix(|c: char| c.is_ascii_uppercase())
            && stem.ends_with(|c: char| c.is_ascii_lowercase())
        {
            return Self { stem, suffix: name.strip_prefix(stem) };
        }
        match name.rsplit_once(SEPARATORS) {
            Some((stem, letter)) if letter.len() == 1 => Self { stem, suffix: Some(letter) },
            _ => Self { stem: name, suffix: None },
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn suffix_is_a_number_or_a_separated_letter() {
        assert_eq!(SeriesName::parse("kafka2"), SeriesName { stem: "kafka", suffix: Some("2") });
        assert_eq!(SeriesName::parse("kafka-02"), SeriesName { stem: "kafka", suffix: Some("02") });
        assert_eq!(SeriesName::parse("kafka_b"), SeriesName { stem: "kafka", suffix: Some("b") });
        assert_eq!(SeriesName::parse("kafka-eu"), SeriesName { stem: "kafka-eu", suffix: None });
    }
}
