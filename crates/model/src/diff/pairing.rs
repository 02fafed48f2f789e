//! Finds each node of a revision in an earlier one.
//!
//! A new container first takes the place of a node on a host that had its id and address. Any other node is recognised by its disks, then
//! by its name, then by its machine. It is never recognised by its id alone, which may be what has changed.

use std::collections::BTreeMap;

use super::identity_keys::{IDENTITY_KEYS, IdentityKeys, listener_addresses, name_without_folder};
use crate::kafka::node::Node;
use crate::model::Model;
use crate::table::{DeploymentRef, NodeRef};
use kraftlint_knowledge::kafka::address;
use kraftlint_reading::by_name::is_same_file_on_two_hosts;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::sort::distinct;

/// Maps each node of `after` to the same node in `before`, if there is one.
pub fn pair_nodes<'m>(before: &'m Model, after: &'m Model) -> HashMap<NodeRef, &'m Node> {
    let (old_stages, new_stages) = (&before.compose.stages, &after.compose.stages);
    let mut pairs = pair_hosts_with_new_containers(before, after);
    // Stages have the same disks and addresses, so each is only compared with its own earlier revision.
    for (new_project, old_project) in &new_stages.earlier_projects {
        if new_stages.by_project.contains_key(new_project) || old_stages.by_project.contains_key(old_project)
        {
            let old_nodes = before.nodes_of(*old_project).collect();
            let new_nodes = after.nodes_of(*new_project).collect();
            pairs.extend(pair_by_keys(before, old_nodes, after, new_nodes));
        }
    }

    let taken: HashSet<NodeRef> = pairs.values().map(|node| node.node_ref).collect();
    let old_nodes = before
        .nodes
        .iter()
        .filter(|node| !taken.contains(&node.node_ref) && !is_superseded(node, after))
        .collect();
    let new_nodes = after.nodes.iter().filter(|node| !pairs.contains_key(&node.node_ref)).collect();
    let continued: HashSet<&DeploymentRef> = new_stages.earlier_projects.values().collect();
    for (at, old) in pair_by_keys(before, old_nodes, after, new_nodes) {
        let new = after.node(at);
        let is_in_stage = new.is_some_and(|new| after.stage_of(new.process).is_some());
        let was_in_continued_stage = before.stage_of(old.process).is_some()
            && old.process.is_some_and(|process| continued.contains(&process.deployment));
        let crosses_stages = is_in_stage && was_in_continued_stage;
        let changes_stage_kind = new.is_some_and(|new| are_in_other_kinds_of_stage(before, old, after, new));
        // A stage that continues was already compared with its own later revision, so its remaining nodes are gone.
        if !crosses_stages && !changes_stage_kind {
            pairs.insert(at, old);
        }
    }
    pairs
}

/// Whether an earlier node is in a [superseded](crate::compose::stage::Stages::superseded) project.
pub(crate) fn is_superseded(old: &Node, after: &Model) -> bool {
    old.process.is_some_and(|at| after.compose.stages.superseded.contains(&at.deployment))
}

/// Whether two nodes in the same folder are in stages of different kinds. An assumed stage or a trial stage comes and goes with an
/// overlay, and does not take the place of a stage of another kind.
fn are_in_other_kinds_of_stage(before: &Model, old: &Node, after: &Model, new: &Node) -> bool {
    let stages = before.stage_of(old.process).zip(after.stage_of(new.process));
    old.folder == new.folder && stages.is_some_and(|(old_stage, new_stage)| old_stage.kind != new_stage.kind)
}

/// Pairs new containers with the nodes on hosts whose ids and addresses they have. The containers replace those nodes, although the old
/// property files may stay behind.
fn pair_hosts_with_new_containers<'m>(before: &'m Model, after: &Model) -> HashMap<NodeRef, &'m Node> {
    let has_files = |model: &Model| model.nodes.iter().any(|node| node.process.is_none());
    if !has_files(before) || !has_files(after) {
        return HashMap::default();
    }
    let mut owners: HashMap<(String, i32), Vec<&Node>> = HashMap::default();
    for old in &before.nodes {
        let Some(id) = old.id() else { continue };
        for socket in distinct(listener_addresses(old)) {
            owners.entry((socket, id)).or_default().push(old);
        }
    }

    let (mut pairs, mut taken) = (HashMap::default(), HashSet::default());
    for new in after.nodes.iter().filter(|new| has_address_of_machine(after, new)) {
        let Some(id) = new.id() else { continue };
        let mut keys = listener_addresses(new).map(|socket| (socket, id));
        if let Some([old]) = keys.find_map(|key| owners.get(&key)).map(Vec::as_slice)
            && old.process.is_none()
            && !before.may_be_unused(old)
            && taken.insert(old.node_ref)
        {
            pairs.insert(new.node_ref, *old);
        }
    }
    pairs
}

/// Returns `true` if the node is a container that represents a machine. The name of a service is not enough: it only resolves inside its
/// project, which may be for development.
fn has_address_of_machine(model: &Model, node: &Node) -> bool {
    let Some((at, process)) = node.process.zip(model.process_of(node)) else { return false };
    if model.is_pod(node) {
        return false;
    }

    let is_service = |host: &str| {
        process.instance.endpoints.iter().any(|endpoint| endpoint.host.as_str().eq_ignore_ascii_case(host))
    };
    // The only node of a project whose quorum spans hosts is taken for one machine of several.
    let is_one_of_several = node.quorum_spans_hosts() && model.nodes_of(at.deployment).count() == 1;
    is_one_of_several || listener_addresses(node).all(|socket| !is_service(address::host_of(&socket)))
}

/// Pairs the `old` and `new` nodes by each of the [`IDENTITY_KEYS`] in turn.
fn pair_by_keys<'m>(
    before: &Model,
    mut old: Vec<&'m Node>,
    after: &Model,
    mut new: Vec<&Node>,
) -> HashMap<NodeRef, &'m Node> {
    let mut pairs: HashMap<NodeRef, &Node> = HashMap::default();
    let mut taken = HashSet::default();
    for keys_of in IDENTITY_KEYS {
        let old_by_key = nodes_by_key(before, &old, keys_of);
        for (key, later) in nodes_by_key(after, &new, keys_of) {
            if let (Some(later), Some(Some(earlier))) = (later, old_by_key.get(&key))
                && !pairs.contains_key(&later.node_ref)
                && may_be_same(before, earlier, after, later)
                && taken.insert(earlier.node_ref)
            {
                pairs.insert(later.node_ref, earlier);
            }
        }
        old.retain(|node| !taken.contains(&node.node_ref));
        new.retain(|node| !pairs.contains_key(&node.node_ref));
    }
    pairs
}

/// Returns `false` if `new` cannot get the disks of `old`, whatever else they have in common.
fn may_be_same(before: &Model, old: &Node, after: &Model, new: &Node) -> bool {
    // A service may have been removed, while its file stayed behind.
    if old.process.is_some() && after.may_be_unused(new) {
        return false;
    }
    let are_on_hosts =
        (old.host.is_some() && new.host.is_some()) || is_same_file_on_two_hosts(&old.folder, &new.folder);
    if are_on_hosts && !before.is_pod(old) && !after.is_pod(new) {
        // Disks stay on their machine, so the nodes must share a machine name, unless one of them has none.
        let (old_names, new_names) = (old.machine_names(), new.machine_names());
        return old_names.is_empty()
            || new_names.is_empty()
            || new_names.iter().any(|name| old_names.contains(name));
    }

    may_be_same_on_platform(before, old, after, new)
}

/// Returns `false` if the nodes cannot share disks because of what runs them: only one is a pod, or they have different operators, or
/// their operator gives them different claims.
fn may_be_same_on_platform(before: &Model, old: &Node, after: &Model, new: &Node) -> bool {
    let (old_member, new_member) = match (&old.operator_member, &new.operator_member) {
        (None, None) => return before.is_pod(old) == after.is_pod(new),
        (Some(old_member), Some(new_member)) if old_member.operator == new_member.operator => {
            (old_member, new_member)
        }
        _ => return false,
    };
    match after.strimzi_cluster(new) {
        // A cluster without pools has a node that only represents its settings, and has no disks.
        Some(cluster) => !old_member.keeps_data || !cluster.pools.is_empty(),
        None => {
            name_without_folder(before, old) == name_without_folder(after, new)
                && !old_member.object.is_in_other_namespace_than(&new_member.object)
        }
    }
}

/// The node that has each key; `None` if several nodes have it.
fn nodes_by_key<'m>(
    model: &Model,
    nodes: &[&'m Node],
    keys_of: IdentityKeys,
) -> BTreeMap<String, Option<&'m Node>> {
    let mut owners = BTreeMap::new();
    for node in nodes {
        for key in keys_of(model, node) {
            let owner = owners.entry(key).or_insert(Some(*node));
            if *owner != Some(*node) {
                *owner = None;
            }
        }
    }
    owners
}
