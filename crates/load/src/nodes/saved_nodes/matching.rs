//! Matches each saved node with a node of the model: by the name of its folder, else by its host name, its id or its listeners.
//! A pod of an operator that is still unmatched then takes any remaining node of its pool.
//!
//! A saved node is a folder with the `server.properties` or `meta.properties` files that were copied from a running node.

use std::borrow::Cow;

use super::saved::SavedNode;
use super::stages::nodes_of_saved_stages;
use crate::shared::prelude::*;
use crate::shared::properties::same_node;
use kraftlint_knowledge::kafka::voter;
use kraftlint_model::Platform;

/// Returns, for each of the `saved_nodes`, its counterpart among `nodes`. No node is returned twice.
pub(super) fn match_nodes(
    model: &Model,
    nodes: &[NodeRef],
    saved_nodes: &[SavedNode],
) -> Vec<Option<NodeRef>> {
    let index = NodeIndex::new(model, &nodes_of_saved_stages(model, nodes, saved_nodes));
    let mut matches = vec![None; saved_nodes.len()];
    let mut taken = HashSet::default();

    // Several nodes may share a machine, so the listeners come after the ids.
    for lookup in [NodeIndex::by_name, NodeIndex::by_host_name, NodeIndex::by_id, NodeIndex::by_listener] {
        let mut claimants = Groups::default();
        for (position, (saved, matched)) in saved_nodes.iter().zip(&matches).enumerate() {
            if matched.is_none()
                && let Some(node) = lookup(&index, saved)
                && !taken.contains(&node)
            {
                claimants.add(node, position);
            }
        }

        // A node that several saved nodes claim is left for the next lookup.
        for (node, positions) in claimants {
            if let [position] = positions.as_slice()
                && let Some(matched) = matches.get_mut(*position)
            {
                *matched = Some(node);
                taken.insert(node);
            }
        }
    }

    // An operator may choose the numbers of its pods, but all pods of a pool are alike.
    let mut pools = unmatched_operator_nodes(model, nodes, &taken);
    for (saved, matched) in saved_nodes.iter().zip(&mut matches) {
        if matched.is_none() {
            *matched = pools.get_mut(pool_name(&saved.name)).and_then(Vec::pop);
        }
    }
    matches
}

/// Groups the nodes of operators that are not `taken` by their pool. Each list is reversed, so that `pop` returns its first node.
fn unmatched_operator_nodes<'m>(
    model: &'m Model,
    nodes: &[NodeRef],
    taken: &HashSet<NodeRef>,
) -> HashMap<&'m str, Vec<NodeRef>> {
    let mut pools: HashMap<_, Vec<_>> = HashMap::default();
    for node_ref in nodes.iter().rev().filter(|node_ref| !taken.contains(node_ref)) {
        if let Some(node) = model.node(*node_ref)
            && node.operator_member.is_some()
        {
            pools.entry(pool_name(&node.name)).or_default().push(node.node_ref);
        }
    }
    pools
}

/// Returns the name of a pod without its folder and number: `events-broker` for `prod/events-broker-0`.
fn pool_name(pod: &str) -> &str {
    let name = path::file_name(pod);
    name.rsplit_once('-').map_or(name, |(pool, _)| pool)
}

/// Returns `true` if `node` stands for exactly one running node. A template, a Dockerfile or a workload with several replicas stands
/// for any number.
pub(super) fn is_single_running_node(model: &Model, node: &Node) -> bool {
    if node.operator_member.is_some() {
        return true;
    }
    // A file that belongs to no host may be a template, unless it is complete and has a known id.
    if node.process.is_none() {
        return node.host.is_some() || (node.settings_gap.is_none() && node.id().is_some());
    }

    let stands_for_all_pods =
        model.pod(node).is_some_and(|pod| pod.fixed_spec.is_some()) && model.ordinal(node).is_none();
    let is_dockerfile = matches!(model.platform(node.process), Platform::Dockerfile);
    model.instance_count(node) == Some(1)
        && !stands_for_all_pods
        && !is_dockerfile
        && !has_placeholder_release_name(node)
}

/// Returns `true` if the node's chart was rendered with Helm's default `release-name`, so that its real pods and Services have other names.
fn has_placeholder_release_name(node: &Node) -> bool {
    path::file_name(&node.name).starts_with("release-name-")
}

/// Returns the known hosts among the node's voters or bootstrap controllers, in lower case and without loopback addresses.
pub(super) fn quorum_hosts(node: &Node) -> Vec<Cow<'_, str>> {
    if has_placeholder_release_name(node) {
        return Vec::new();
    }
    let hosts: Vec<&str> = match (node.voters(), node.quorum_list()) {
        (Some((_, voters)), _) => voters.iter().filter_map(|voter| voter.host()).collect(),
        (None, Some(list)) => voter::bootstrap_servers(list.slice())
            .iter()
            .filter_map(|server| server.address?.host.known_str())
            .collect(),
        (None, None) => Vec::new(),
    };
    hosts.into_iter().filter(|host| !address::stays_on_machine(host)).map(address::to_lower_case).collect()
}

/// The nodes that a saved node may match. Each lookup returns `None` unless exactly one node fits.
#[derive(Default)]
struct NodeIndex<'m> {
    names: HashMap<String, Vec<&'m Node>>,
    listener_hosts: HashMap<Cow<'m, str>, Vec<&'m Node>>,
    ids: HashMap<i32, Vec<&'m Node>>,
}

impl<'m> NodeIndex<'m> {
    fn new(model: &'m Model, nodes: &[NodeRef]) -> NodeIndex<'m> {
        let mut index = NodeIndex::default();
        for node in nodes.iter().filter_map(|node_ref| model.node(*node_ref)) {
            if !is_single_running_node(model, node) {
                continue;
            }
            for name in possible_names(model, node) {
                index.names.entry(name).or_default().push(node);
            }
            for host in distinct(same_node::listener_hosts(node)) {
                index.listener_hosts.entry(host).or_default().push(node);
            }
            if let Some(id) = node.id() {
                index.ids.entry(id).or_default().push(node);
            }
        }
        index
    }

    /// Finds the node that is named like the saved folder, or like its last part.
    fn by_name(&self, saved: &SavedNode) -> Option<NodeRef> {
        self.find_named(&saved.name, saved).or_else(|| self.find_named(path::file_name(&saved.name), saved))
    }

    /// Finds the node that is named like a host in the saved node's listeners or voter entry, with or without the domain.
    fn by_host_name(&self, saved: &SavedNode) -> Option<NodeRef> {
        let server = saved.server.as_ref()?;
        let voter_host =
            server.voters().zip(server.id()).and_then(|((_, voters), id)| voters.get(id)?.host());
        let mut hosts = same_node::listener_hosts(server).chain(voter_host.map(address::to_lower_case));
        hosts.find_map(|host| {
            self.find_named(&host, saved).or_else(|| self.find_named(host.split('.').next()?, saved))
        })
    }

    /// Finds the node with the same id. Every cluster has a node 1, so a node with a known quorum list must also share a controller
    /// with the saved node, or have the same list.
    fn by_id(&self, saved: &SavedNode) -> Option<NodeRef> {
        find_unique(self.ids.get(&saved.id()?)?, |node| {
            match (&saved.server, node.quorum_list().and_then(Text::known_str)) {
                (Some(server), Some(list)) => {
                    share_controller(node, server)
                        || server.quorum_list().and_then(Text::known_str) == Some(list)
                }
                _ => may_be_in_same_cluster(node, saved),
            }
        })
    }

    /// Finds the node that has a listener on the same host.
    fn by_listener(&self, saved: &SavedNode) -> Option<NodeRef> {
        let mut hosts = same_node::listener_hosts(saved.server.as_ref()?);
        hosts.find_map(|host| {
            find_unique(self.listener_hosts.get(host.as_ref())?, |node| may_be_in_same_cluster(node, saved))
        })
    }

    fn find_named(&self, name: &str, saved: &SavedNode) -> Option<NodeRef> {
        find_unique(self.names.get(name)?, |node| may_be_in_same_cluster(node, saved))
    }
}

/// Returns the node for which `predicate` holds, or `None` if there are several or none.
fn find_unique(nodes: &[&Node], predicate: impl Fn(&Node) -> bool) -> Option<NodeRef> {
    let mut matching = nodes.iter().filter(|node| predicate(node));
    let first = matching.next()?;
    if matching.next().is_some() { None } else { Some(first.node_ref) }
}

/// Returns `false` if the two nodes name different controllers. They are then in different clusters, whatever their names.
fn may_be_in_same_cluster(node: &Node, saved: &SavedNode) -> bool {
    let Some(server) = &saved.server else { return true };
    quorum_hosts(node).is_empty() || quorum_hosts(server).is_empty() || share_controller(node, server)
}

fn share_controller(node: &Node, other: &Node) -> bool {
    let other_hosts: HashSet<_> = quorum_hosts(other).into_iter().collect();
    quorum_hosts(node).iter().any(|host| other_hosts.contains(host))
}

/// Returns the names that a user may call `node`, in lower case: each part and each suffix of a name such as `prod/host1/kafka`, and
/// the names of its container, pod or host.
fn possible_names(model: &Model, node: &Node) -> Vec<String> {
    let suffixes = node.name.match_indices('/').filter_map(|(slash, _)| node.name.get(slash + 1..));
    let mut names = Vec::from_iter(node.name.split('/').chain(suffixes).chain([node.name.as_str()]));

    let endpoints = model.process_of(node).into_iter().flat_map(Process::endpoints);
    names.extend(endpoints.filter_map(|endpoint| endpoint.host.known_str()));
    if let Some(host) = &node.host {
        names.push(&host.name);
        names.extend(host.address.as_deref());
    }
    distinct(names.into_iter().map(str::to_lowercase))
}
