//! Finds each node of a revision in an earlier one.
//!
//! A node is recognised by its disks, then by its name, then by its machine. It is never recognised by its id alone, which may be what
//! has changed.

use std::collections::BTreeMap;

use crate::kafka::node::Node;
use crate::kubernetes::operator::OperatorMember;
use crate::model::Model;
use crate::storage::disks::Disk;
use crate::table::{DeploymentRef, NodeRef};
use kraftlint_knowledge::kafka::address;
use kraftlint_reading::by_name::for_two_hosts;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::sort::distinct;
use kraftlint_reading::source::path;
use kraftlint_reading::text::Text;

/// Returns keys that a node may have in common with itself in another revision.
type IdentityKeys = fn(&Model, &Node) -> Vec<String>;

/// The ways to recognise a node, the most reliable first. A key only matches if exactly one node has it in each revision.
const IDENTITY_KEYS: [IdentityKeys; 14] = [
    // An operator numbers the pods of a pool, and may name them after ids that are not known.
    |_, node| position_in_pool(node, |member| &member.cluster),
    |_, node| position_in_pool(node, |member| path::file_name(&member.cluster)),
    |_, node| position_in_pool(node, |_| &node.folder),
    disks_with_node_name,
    Model::disks_of,
    |_, node| vec![node.name.clone()],
    name_in_stage,
    name_in_folder,
    |_, node| addresses(node).collect(),
    |model, node| name_in_last_folders(model, node, 2),
    |model, node| name_in_last_folders(model, node, 1),
    machine_with_roles,
    data_dirs_in_folder,
    kind_of_pod_in_folder,
];

/// Maps each node of `after` to the same node in `before`, if there is one.
// RENAME pair_nodes
pub fn pair<'m>(before: &'m Model, after: &'m Model) -> HashMap<NodeRef, &'m Node> {
    let (old_stages, new_stages) = (&before.compose.stages, &after.compose.stages);
    let mut pairs = taken_over_by_containers(before, after);
    // Stages have the same disks and addresses, so each is only compared with its own earlier revision.
    for (new_project, old_project) in &new_stages.earlier {
        if new_stages.all.contains_key(new_project) || old_stages.all.contains_key(old_project) {
            let old_nodes = before.nodes_of(*old_project).collect();
            let new_nodes = after.nodes_of(*new_project).collect();
            pairs.extend(pair_by_keys(before, old_nodes, after, new_nodes));
        }
    }

    let taken: HashSet<NodeRef> = pairs.values().map(|node| node.at).collect();
    let old_nodes =
        before.nodes.iter().filter(|node| !taken.contains(&node.at) && !is_superseded(node, after)).collect();
    let new_nodes = after.nodes.iter().filter(|node| !pairs.contains_key(&node.at)).collect();
    let continued: HashSet<&DeploymentRef> = new_stages.earlier.values().collect();
    for (at, old) in pair_by_keys(before, old_nodes, after, new_nodes) {
        let new = after.node(at);
        let is_in_stage = new.is_some_and(|new| after.stage_of(new.process).is_some());
        let was_in_continued_stage = before.stage_of(old.process).is_some()
            && old.process.is_some_and(|process| continued.contains(&process.deployment));
        let crosses_stages = is_in_stage && was_in_continued_stage;
        let changes_stage_kind = new.is_some_and(|new| are_in_other_kinds_of_stage(before, old, after, new));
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

/// Whether only one of two nodes in the same folder is in an assumed stage, or in a trial stage. Such a stage comes and goes with an
/// overlay, and does not take the place of another one.
fn are_in_other_kinds_of_stage(before: &Model, old: &Node, after: &Model, new: &Node) -> bool {
    let stages = before.stage_of(old.process).zip(after.stage_of(new.process));
    old.folder == new.folder && stages.is_some_and(|(was, is)| was.kind != is.kind)
}

/// Pairs new containers with the nodes on hosts whose ids and addresses they have. The containers replace those nodes, although the old
/// property files may stay behind.
fn taken_over_by_containers<'m>(before: &'m Model, after: &Model) -> HashMap<NodeRef, &'m Node> {
    let has_files = |model: &Model| model.nodes.iter().any(|node| node.process.is_none());
    if !has_files(before) || !has_files(after) {
        return HashMap::default();
    }
    let mut owners: HashMap<(String, i32), Vec<&Node>> = HashMap::default();
    for old in &before.nodes {
        for key in distinct(addresses(old)).into_iter().zip(old.id().into_iter().cycle()) {
            owners.entry(key).or_default().push(old);
        }
    }

    let (mut pairs, mut taken) = (HashMap::default(), HashSet::default());
    for new in after.nodes.iter().filter(|new| has_address_of_machine(after, new)) {
        let mut keys = addresses(new).zip(new.id().into_iter().cycle());
        if let Some([old]) = keys.find_map(|key| owners.get(&key)).map(Vec::as_slice)
            && old.process.is_none()
            && !before.may_be_unused(old)
            && taken.insert(old.at)
        {
            pairs.insert(new.at, *old);
        }
    }
    pairs
}

/// Returns `true` if the node is a container that represents a machine. The name of a service is not enough: it only resolves inside its
/// project, which may be for development.
fn has_address_of_machine(model: &Model, node: &Node) -> bool {
    let Some((at, process)) = node.process.zip(model.process_of(node)).filter(|_| !model.is_pod(node)) else {
        return false;
    };
    let is_service = |host: &str| {
        process.instance.endpoints.iter().any(|own| own.host.as_str().eq_ignore_ascii_case(host))
    };
    let is_one_of_several = node.quorum_spans_hosts() && model.nodes_of(at.deployment).count() == 1;
    is_one_of_several || addresses(node).all(|own| !is_service(address::host_of(&own)))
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
                && !pairs.contains_key(&later.at)
                && may_be_same(before, earlier, after, later)
                && taken.insert(earlier.at)
            {
                pairs.insert(later.at, earlier);
            }
        }
        old.retain(|node| !taken.contains(&node.at));
        new.retain(|node| !pairs.contains_key(&node.at));
    }
    pairs
}

/// False if `new` cannot get the disks of `old`, whatever else they have in common.
fn may_be_same(before: &Model, old: &Node, after: &Model, new: &Node) -> bool {
    // A service may have been removed, while its file stayed behind.
    if old.process.is_some() && after.may_be_unused(new) {
        return false;
    }
    let are_on_hosts = (old.host.is_some() && new.host.is_some()) || for_two_hosts(&old.folder, &new.folder);
    if are_on_hosts && !before.is_pod(old) && !after.is_pod(new) {
        let (was, is) = (old.machine_names(), new.machine_names());
        return was.is_empty() || is.is_empty() || is.iter().any(|name| was.contains(name));
    }

    let (was, is) = match (&old.member, &new.member) {
        (None, None) => return before.is_pod(old) == after.is_pod(new),
        (Some(was), Some(is)) if was.operator == is.operator => (was, is),
        _ => return false,
    };
    match after.strimzi_cluster(new) {
        // A cluster without pools has a node that only represents its settings, and has no disks.
        Some(cluster) => !was.keeps_data || !cluster.pools.is_empty(),
        None => own_name(before, old) == own_name(after, new) && !was.object.is_apart_from(&is.object),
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
            *owner = owner.filter(|owner| owner == node);
        }
    }
    owners
}

/// The pool and ordinal of a node that an operator runs, prefixed with what `cluster_key` returns for its cluster.
fn position_in_pool<'n>(node: &'n Node, cluster_key: impl Fn(&'n OperatorMember) -> &'n str) -> Vec<String> {
    let Some(member) = &node.member else { return Vec::new() };
    vec![format!("{} {} {}", cluster_key(member), member.pool, member.ordinal)]
}

/// Each disk together with the name of the node, because each host may have a volume of the same name.
fn disks_with_node_name(model: &Model, node: &Node) -> Vec<String> {
    model.disks_of(node).into_iter().map(|disk| format!("{disk} {}", node.name)).collect()
}

/// Recognises a node whose stage has moved to another folder.
fn name_in_stage(model: &Model, node: &Node) -> Vec<String> {
    let Some(stage) = model.stage_of(node.process) else { return Vec::new() };
    vec![format!("{} {}", stage.name, own_name(model, node))]
}

/// Recognises a node that another file has renamed: `Node::name` only has as much of the path as it needs to be unique.
fn name_in_folder(model: &Model, node: &Node) -> Vec<String> {
    vec![format!("{} {}", node.folder, own_name(model, node))]
}

/// Recognises a node that stays on its machine, but is deployed by another tool that gives it another name.
fn machine_with_roles(_: &Model, node: &Node) -> Vec<String> {
    node.machine_names().iter().map(|name| format!("{name} {:?}", node.roles())).collect()
}

/// Recognises a node whose file name and address have both changed.
fn data_dirs_in_folder(model: &Model, node: &Node) -> Vec<String> {
    let dirs = model.data_dirs(node);
    dirs.iter().filter(|dir| dir.lasts()).map(|dir| format!("{} {dir}", node.folder)).collect()
}

/// Recognises a pod whose Kubernetes object was renamed. Claims and addresses are named after the object, so they all change with it.
fn kind_of_pod_in_folder(model: &Model, node: &Node) -> Vec<String> {
    let kind = match &node.member {
        Some(member) if member.first == node.at => format!("{:?}", member.operator),
        None if model.is_pod(node) => {
            format!("{:?}", (node.is_broker(), node.is_controller(), model.ordinal(node).unwrap_or(0)))
        }
        _ => return Vec::new(),
    };
    vec![format!("{} {kind}", node.folder)]
}

/// The name of the node, prefixed with the last `count` components of its folder.
fn name_in_last_folders(model: &Model, node: &Node, count: usize) -> Vec<String> {
    let folders = Vec::from_iter(node.folder.rsplit('/').take(count));
    let ordinal = node.member.as_ref().map(|member| member.ordinal);
    vec![format!("{folders:?} {} {ordinal:?}", own_name(model, node))]
}

impl Model {
    /// A name for each persistent data directory of a node. A path on a host only identifies a disk together with the machine.
    pub fn disks_of(&self, node: &Node) -> Vec<String> {
        if let Some(member) = node.member.as_ref().filter(|member| member.keeps_data) {
            let namespace = member.object.namespace.as_ref().map_or("", Text::as_str);
            return vec![format!("the claims of {namespace}/{} {}", own_name(self, node), member.ordinal)];
        }

        let machine = || addresses(node).next().map(|own| address::host_of(&own).to_owned());
        let lasting = self.data_dirs(node).into_iter().filter(|dir| dir.lasts());
        let named = lasting.map(|dir| match dir.disk {
            Disk::Machine if node.process.is_none() => {
                format!("{dir} on {}", machine().unwrap_or_else(|| node.folder.clone()))
            }
            _ => dir.to_string(),
        });
        named.collect()
    }
}

/// The `host:port` addresses at which the node's listeners say that other machines reach it.
fn addresses(node: &Node) -> impl Iterator<Item = String> {
    let listeners = node.advertised().into_iter().chain(node.listeners()).flat_map(|(_, all)| all.iter());
    listeners.filter_map(|listener| {
        let host = listener.host().filter(|host| names_machine(host))?;
        Some(format!("{}:{}", address::lower(host), listener.port()?))
    })
}

impl Node {
    /// The names of the node's machine, according to its listeners, its own entry among the voters and its inventory.
    pub fn machine_names(&self) -> Vec<String> {
        let own_voter = || self.voters()?.1.get(self.id()?)?.host();
        let mut others = Vec::from_iter(self.is_controller().then(own_voter).flatten());
        others.extend(self.host.as_ref().and_then(|host| host.address.as_deref()));
        others.retain(|name| names_machine(name));
        others.extend(self.host.as_ref().map(|host| host.name.as_str()));

        let of_listeners = addresses(self).map(|own| address::host_of(&own).to_owned());
        of_listeners.chain(others.into_iter().map(|name| address::lower(name).into_owned())).collect()
    }
}

fn names_machine(host: &str) -> bool {
    !host.is_empty() && !address::is_wildcard(host) && !address::is_loopback(host)
}

/// The name of the node without any folder.
fn own_name(model: &Model, node: &Node) -> String {
    match model.process_of(node) {
        Some(process) => process.instance.numbered_name().unwrap_or_else(|| process.name.to_string()),
        None => path::file_name(&node.name).to_owned(),
    }
}
