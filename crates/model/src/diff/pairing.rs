//! Finds each node of a revision in an earlier one.
//!
//! A node is recognised by its disks, then by its name, then by its machine. It is never recognised by its
//! id, which may be what has changed.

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

/// What a node may have in common with itself in another revision.
type Sign = fn(&Model, &Node) -> Vec<String>;

/// The most telling first. A sign only counts if exactly one node has it on each side.
const SIGNS: [Sign; 14] = [
    // An operator numbers the pods of a pool, and may name them after ids that are not known.
    |_, node| in_pool(node, |member| &member.cluster),
    |_, node| in_pool(node, |member| path::file_name(&member.cluster)),
    |_, node| in_pool(node, |_| &node.folder),
    // Each host may have a volume of the same name.
    |model, node| model.disks_of(node).into_iter().map(|disk| format!("{disk} {}", node.name)).collect(),
    Model::disks_of,
    |_, node| vec![node.name.clone()],
    // The stages have moved to another folder.
    |model, node| {
        Vec::from_iter(
            model.stage_of(node.process).map(|stage| format!("{} {}", stage.name, own_name(model, node))),
        )
    },
    // A name only has as much of its path as it needs, so another file may change it.
    |model, node| vec![format!("{} {}", node.folder, own_name(model, node))],
    |_, node| addresses(node).collect(),
    |model, node| in_last_folders(model, node, 2),
    |model, node| in_last_folders(model, node, 1),
    // Another tool has other names for what runs on the same machine.
    |_, node| node.machine_names().iter().map(|name| format!("{name} {:?}", node.roles())).collect(),
    // The file has another name, and the node another address.
    |model, node| {
        model
            .data_dirs(node)
            .iter()
            .filter(|dir| dir.lasts())
            .map(|dir| format!("{} {dir}", node.folder))
            .collect()
    },
    // In Kubernetes, claims and addresses are named after the object, so all of them change with its name.
    |model, node| {
        let kind = match &node.member {
            Some(member) => (member.first == node.at).then(|| format!("{:?}", member.operator)),
            None => model.is_pod(node).then(|| {
                format!("{:?}", (node.is_broker(), node.is_controller(), model.ordinal(node).unwrap_or(0)))
            }),
        };
        Vec::from_iter(kind.map(|kind| format!("{} {kind}", node.folder)))
    },
];

/// The earlier node for each later one that has one.
pub fn pair<'m>(before: &'m Model, after: &'m Model) -> HashMap<NodeRef, &'m Node> {
    // Stages have the same disks and addresses, so each is only compared with its earlier self.
    let (then, now) = (&before.compose.stages, &after.compose.stages);
    let mut pairs = taken_over_by_containers(before, after);
    for (is, was) in
        now.earlier.iter().filter(|(is, was)| now.all.contains_key(is) || then.all.contains_key(was))
    {
        pairs.extend(by_signs(before, before.nodes_of(*was).collect(), after, after.nodes_of(*is).collect()));
    }

    let taken: HashSet<NodeRef> = pairs.values().map(|node| node.at).collect();
    let old =
        before.nodes.iter().filter(|node| !taken.contains(&node.at) && !is_superseded(node, after)).collect();
    let new = after.nodes.iter().filter(|node| !pairs.contains_key(&node.at)).collect();
    let continued: HashSet<&DeploymentRef> = now.earlier.values().collect();
    for (is, was) in by_signs(before, old, after, new) {
        let is_in_stage = after.node(is).is_some_and(|node| after.stage_of(node.process).is_some());
        let is_of_other_stage = before
            .stage_of(was.process)
            .and(was.process)
            .is_some_and(|at| continued.contains(&at.deployment));
        let is_other_kind =
            after.node(is).is_some_and(|node| are_in_other_kinds_of_stage(before, was, after, node));
        if !(is_in_stage && is_of_other_stage || is_other_kind) {
            pairs.insert(is, was);
        }
    }
    pairs
}

/// Whether an earlier node is in a [superseded](Stages::superseded) project.
pub(crate) fn is_superseded(old: &Node, after: &Model) -> bool {
    old.process.is_some_and(|at| after.compose.stages.superseded.contains(&at.deployment))
}

/// Whether only one of two nodes in the same folder is in an assumed stage, or in a trial stage. Such a stage comes and goes with an
/// overlay, and does not take the place of another one.
fn are_in_other_kinds_of_stage(before: &Model, old: &Node, after: &Model, new: &Node) -> bool {
    let stages = before.stage_of(old.process).zip(after.stage_of(new.process));
    old.folder == new.folder && stages.is_some_and(|(was, is)| was.kind != is.kind)
}

/// New containers with the ids and addresses of hosts. They replace these, although the old property files may stay behind.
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

/// Whether a container stands for a machine. The name of a service only counts inside its project, which may be for development.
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

fn by_signs<'m>(
    before: &Model,
    mut old: Vec<&'m Node>,
    after: &Model,
    mut new: Vec<&Node>,
) -> HashMap<NodeRef, &'m Node> {
    let mut pairs: HashMap<NodeRef, &Node> = HashMap::default();
    let mut taken = HashSet::default();
    for sign in SIGNS {
        let (of_old, of_new) = (owners(before, &old, sign), owners(after, &new, sign));
        for (text, later) in of_new {
            if let (Some(later), Some(Some(earlier))) = (later, of_old.get(&text))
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
        // Without pools, its node only stands for the settings.
        Some(cluster) => !was.keeps_data || !cluster.pools.is_empty(),
        None => own_name(before, old) == own_name(after, new) && !was.object.is_apart_from(&is.object),
    }
}

/// The node that has each sign; `None` if several have it.
fn owners<'m>(model: &Model, nodes: &[&'m Node], sign: Sign) -> BTreeMap<String, Option<&'m Node>> {
    let mut owners = BTreeMap::new();
    for node in nodes {
        for text in sign(model, node) {
            let owner = owners.entry(text).or_insert(Some(*node));
            *owner = owner.filter(|owner| owner == node);
        }
    }
    owners
}

/// Its place in its pool, after what `around` says about the cluster.
fn in_pool<'n>(node: &'n Node, around: impl Fn(&'n OperatorMember) -> &'n str) -> Vec<String> {
    Vec::from_iter(node.member.iter().map(|own| format!("{} {} {}", around(own), own.pool, own.ordinal)))
}

/// Its name, after the last `count` parts of its folder.
fn in_last_folders(model: &Model, node: &Node, count: usize) -> Vec<String> {
    let folders = Vec::from_iter(node.folder.rsplit('/').take(count));
    let ordinal = node.member.as_ref().map(|member| member.ordinal);
    vec![format!("{folders:?} {} {ordinal:?}", own_name(model, node))]
}

impl Model {
    /// A name for each lasting directory of a node. A path only says something together with the machine.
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

/// The addresses by which it says that other machines reach it.
fn addresses(node: &Node) -> impl Iterator<Item = String> {
    let listeners = node.advertised().into_iter().chain(node.listeners()).flat_map(|(_, all)| all.iter());
    listeners.filter_map(|listener| {
        let host = listener.host().filter(|host| names_machine(host))?;
        Some(format!("{}:{}", address::lower(host), listener.port()?))
    })
}

impl Node {
    /// What its listeners, its own entry among the voters and its inventory call its machine.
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

/// Its name without any folder.
fn own_name(model: &Model, node: &Node) -> String {
    match model.process_of(node) {
        Some(process) => process.instance.numbered_name().unwrap_or_else(|| process.name.to_string()),
        None => path::file_name(&node.name).to_owned(),
    }
}
