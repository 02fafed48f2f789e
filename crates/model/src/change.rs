//! The same nodes and clusters in two revisions of the files. It does not judge a change.
//!
//! A node is recognised by its disks, then by its name, and never by its id, which may be what has changed.

use std::collections::BTreeMap;

use crate::kubernetes::operator::Member;
use crate::node::Node;
use crate::storage::disks::Disk;
use crate::table::{ClusterRef, NodeRef, Table};
use crate::tables::{Clusters, Model, cluster_of};
use knowledge::kafka::address;
use reading::hash::HashMap;

/// What one revision defines.
#[derive(Debug, Clone, Copy)]
pub struct Side<'m> {
    /// Its nodes, and all around them.
    pub model: &'m Model,
    /// Its clusters.
    pub clusters: &'m Clusters,
}

/// One node in both revisions. It is new if it has no `before`, and removed if it has no `after`.
#[derive(Debug, Clone, Copy)]
pub struct NodeChange<'m> {
    /// The node in the earlier revision.
    pub before: Option<&'m Node>,
    /// The node in the later one.
    pub after: Option<&'m Node>,
}

/// One cluster in both revisions.
#[derive(Debug, Default)]
pub struct ClusterChange<'m> {
    /// The earlier cluster from which most of its nodes come; `None` if all of them are new.
    pub before: Option<ClusterRef>,
    /// The later cluster; `None` if all nodes are gone.
    pub after: Option<ClusterRef>,
    /// Its nodes, also those that stay as they are. The removed ones come last.
    pub nodes: Vec<NodeChange<'m>>,
}

/// Every cluster that has nodes in one of the revisions. The removed ones come last.
pub fn compare<'m>(before: Side<'m>, after: Side<'m>) -> Vec<ClusterChange<'m>> {
    let earlier = pair(before.model, after.model);
    let old_cluster = cluster_of(before.clusters, before.model);
    let mut is_kept: Table<NodeRef, bool> = vec![false; before.model.nodes.len()].into();
    // For each earlier cluster, the most nodes that went to one later cluster, and its place in the result.
    let mut heirs: BTreeMap<ClusterRef, (usize, usize)> = BTreeMap::new();
    let mut all = Vec::new();
    for (at, cluster) in after.clusters.entries().filter(|(_, cluster)| !cluster.nodes.is_empty()) {
        let change = |node: &NodeRef| NodeChange {
            before: earlier.get(node).copied(),
            after: after.model.node(*node),
        };
        let nodes: Vec<NodeChange<'m>> = cluster.nodes.iter().map(change).collect();
        let mut origins: BTreeMap<ClusterRef, usize> = BTreeMap::new();
        for old in nodes.iter().filter_map(|node| node.before) {
            is_kept.get_mut(old.at).into_iter().for_each(|is_kept| *is_kept = true);
            if let Some(Some(origin)) = old_cluster.get(old.at) {
                *origins.entry(*origin).or_default() += 1;
            }
        }
        for (origin, count) in &origins {
            let heir = heirs.entry(*origin).or_default();
            *heir = (*heir).max((*count, all.len()));
        }
        let before = origins.into_iter().max_by_key(|(_, count)| *count).map(|(origin, _)| origin);
        all.push(ClusterChange { before, after: Some(at), nodes });
    }
    for (at, cluster) in before.clusters.entries().filter(|(_, cluster)| !cluster.nodes.is_empty()) {
        let gone = cluster.nodes.iter().filter(|node| is_kept.get(**node) == Some(&false));
        let gone = gone.map(|node| NodeChange { before: before.model.node(*node), after: None });
        match heirs.get(&at).and_then(|(_, place)| all.get_mut(*place)) {
            Some(heir) => heir.nodes.extend(gone),
            None => all.push(ClusterChange { before: Some(at), after: None, nodes: gone.collect() }),
        }
    }
    all
}

/// What a node may have in common with itself in another revision.
type Sign = fn(&Model, &Node) -> Vec<String>;

/// The most telling first. A sign only counts if exactly one node has it on each side.
const SIGNS: [Sign; 11] = [
    // An operator numbers the pods of a pool, and may name them after ids that are not known.
    |_, node| in_pool(node, |member| &member.cluster),
    |_, node| in_pool(node, |member| reading::source::path::file_name(&member.cluster)),
    |_, node| in_pool(node, |_| &node.folder),
    // Each host may have a volume of the same name.
    |model, node| disks(model, node).into_iter().map(|disk| format!("{disk} {node}")).collect(),
    disks,
    |_, node| vec![node.name.clone()],
    // A name only has as much of its path as it needs, so another file may change it.
    |model, node| vec![format!("{} {}", node.folder, own_name(model, node))],
    |_, node| addresses(node).collect(),
    |model, node| {
        vec![format!("{} {}", reading::source::path::file_name(&node.folder), own_name(model, node))]
    },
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
fn pair<'m>(before: &'m Model, after: &'m Model) -> HashMap<NodeRef, &'m Node> {
    let (mut old, mut new) = (Vec::from_iter(&before.nodes), Vec::from_iter(&after.nodes));
    let mut pairs: HashMap<NodeRef, &Node> = HashMap::default();
    let mut is_taken: Table<NodeRef, bool> = vec![false; before.nodes.len()].into();
    for sign in SIGNS {
        let (of_old, of_new) = (owners(before, &old, sign), owners(after, &new, sign));
        for (text, later) in of_new {
            if let (Some(later), Some(Some(earlier))) = (later, of_old.get(&text))
                && !pairs.contains_key(&later.at)
                && let Some(is_taken @ false) = is_taken.get_mut(earlier.at)
            {
                *is_taken = true;
                pairs.insert(later.at, earlier);
            }
        }
        old.retain(|node| is_taken.get(node.at) == Some(&false));
        new.retain(|node| !pairs.contains_key(&node.at));
    }
    pairs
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
fn in_pool<'n>(node: &'n Node, around: impl Fn(&'n Member) -> &'n str) -> Vec<String> {
    Vec::from_iter(node.member.iter().map(|own| format!("{} {} {}", around(own), own.pool, own.ordinal)))
}

/// Its lasting directories. A path only says something together with the machine.
fn disks(model: &Model, node: &Node) -> Vec<String> {
    let machine = || addresses(node).next().map(|own| address::host_of(&own).to_owned());
    let lasting = model.data_dirs(node).into_iter().filter(|dir| dir.lasts());
    let named = lasting.map(|dir| match dir.disk {
        Disk::Machine if node.process.is_none() => {
            format!("{dir} on {}", machine().unwrap_or_else(|| node.folder.clone()))
        }
        _ => dir.to_string(),
    });
    named.collect()
}

/// The addresses by which it says that other machines reach it.
fn addresses(node: &Node) -> impl Iterator<Item = String> {
    let listeners = node.advertised().into_iter().chain(node.listeners()).flat_map(|(_, all)| all.iter());
    listeners.filter_map(|listener| {
        let host = listener
            .host()
            .filter(|host| !host.is_empty() && !address::is_wildcard(host) && !address::is_loopback(host))?;
        Some(format!("{}:{}", address::lower(host), listener.port()?))
    })
}

/// Its name without any folder.
fn own_name(model: &Model, node: &Node) -> String {
    match model.process_of(node) {
        Some(process) => process.instance.numbered_name().unwrap_or_else(|| process.name.to_string()),
        None => reading::source::path::file_name(&node.name).to_owned(),
    }
}
