//! Decides which nodes form a cluster.
//!
//! `--one-cluster` and each `[[cluster]]` in `kraftlint.toml` take their nodes first, and an operator's nodes are grouped by their
//! resources. The other nodes are split into sets that never mix, such as different overlays or inventories (`separate_sets`).
//! Within each set:
//!
//! 1. A cluster is complete in the smallest scope (project or file, folder, parent folder …) in which each voter or bootstrap server
//!    has a node (`NodeGrouper::close_complete_groups`).
//! 2. The remaining nodes join the nodes with which they share a voter or bootstrap server (`NodeGrouper::join_open_groups`).
//! 3. A node that a wrong voter or a repeated id has cut off joins the nodes next to it (`strays`).
//! 4. Nodes that name no quorum are grouped by the location of their files (`side_by_side`).
//!
//! Property files that may be unused are added last (`beside_containers`). Two complete clusters of several nodes each are never
//! merged: ten examples in one folder are ten clusters. Step 3 may move a single node that is complete by itself.
//!
//! This file also names the clusters, and has the parser for bootstrap servers ([`servers`]) that their clients are matched with.

use std::borrow::Cow;

use super::grouper::{ALONE_EVIDENCE, NodeGrouper};
use super::members::QuorumViews;
use super::separate_sets::{self, compose_stage};
use super::{beside_containers, copied_list, founding_formats, quorum_view, side_by_side, strays};
use crate::options::LoadOptions;
use crate::select::server_files::ServerFileSelection;
use crate::shared::prelude::*;
use crate::shared::shell::command_kinds::LocatedScript;
use kraftlint_knowledge::kafka::list;
use kraftlint_model::{Cluster, Clusters};

/// The nodes that are only in their clusters by a guess.
#[derive(Default)]
pub(crate) struct GuessedMembers {
    /// Nodes that name no quorum, or only containers, and were grouped because their files are next to each other.
    pub(crate) side_by_side: Vec<NodeRef>,
    /// Groups of nodes that joined a cluster because they list the same voter. Each group would otherwise be a cluster of its own.
    pub(crate) by_voter: Vec<Vec<NodeRef>>,
}

/// Groups the nodes of `model` into clusters with unique names, ordered by their first nodes. Also returns the guessed members.
pub(crate) fn group(
    model: &Model,
    sources: &Sources,
    options: &LoadOptions<'_>,
    scripts: &[LocatedScript],
    selected: &ServerFileSelection,
    root_name: &str,
) -> (Clusters, GuessedMembers) {
    let mut ungrouped: Vec<NodeRef> = model.nodes.refs().collect();
    // These property files describe the containers' cluster a second time, so they stay separate whatever the user declares.
    let repeated =
        take_property_files(&mut ungrouped, model, |file| selected.in_second_cluster.contains(file));
    let mut clusters = take_declared_clusters(&mut ungrouped, model, sources, options);
    let operated =
        Vec::from_iter(ungrouped.extract_if(.., |node_ref| {
            model.node(*node_ref).is_some_and(|node| node.operator_member.is_some())
        }));
    // A file that may be unused must not affect how the other nodes are grouped, or what their cluster is called.
    let maybe_unused =
        take_property_files(&mut ungrouped, model, |file| selected.peer_containers.contains_key(file));
    ungrouped.extend(repeated);
    ungrouped.order();

    let views = quorum_view::views(model, &founding_formats::find(model, sources, scripts));
    let quorums = QuorumViews { nodes: &model.nodes, views: &views, sources };
    let sets = separate_sets::split(model, ungrouped, sources, options, selected);
    let guesses = group_sets(sets, model, quorums, &mut clusters);

    let is_complete = |cluster: &Cluster| quorums.have_all_voters(&cluster.nodes.iter().copied().collect());
    for cluster in &mut clusters {
        add_reasons(cluster, model, selected);
        cluster.is_complete = is_complete(cluster);
        if cluster.name.is_empty() {
            cluster.name = default_name(model, &cluster.nodes, root_name);
        }
    }
    if !maybe_unused.is_empty() {
        for alone in beside_containers::add_to_containers(&mut clusters, model, maybe_unused, selected) {
            let name = default_name(model, &[alone], root_name);
            clusters.push(Cluster { name, ..new_cluster(vec![alone], ALONE_EVIDENCE) });
        }
        for cluster in &mut clusters {
            cluster.is_complete |= is_complete(cluster);
        }
    }
    clusters.extend(operator_clusters(model, &operated));
    clusters.order_by_key(|cluster| cluster.nodes.first().copied());
    make_names_unique(&mut clusters);
    (clusters.into(), guesses)
}

/// Groups the nodes of each of the `sets`, and appends the resulting clusters to `clusters`. Returns the nodes that joined by a guess.
fn group_sets(
    sets: impl Iterator<Item = Vec<NodeRef>>,
    model: &Model,
    quorums: QuorumViews<'_>,
    clusters: &mut Vec<Cluster>,
) -> GuessedMembers {
    let mut grouper = NodeGrouper::new(quorums);
    let mut guesses = GuessedMembers::default();
    for nodes in sets {
        let mut in_set = grouper.group(&nodes);
        copied_list::separate(&mut in_set, model);
        guesses.by_voter.extend(strays::join_strays(&mut in_set, model, quorums.sources));
        guesses.side_by_side.extend(side_by_side::join(&mut in_set, model, quorums.sources));
        guesses.side_by_side.extend(beside_containers::join_brokers(&mut in_set, model));
        clusters.extend(in_set);
    }
    guesses
}

/// Removes from `ungrouped` and returns the nodes outside containers whose file `is_wanted`.
fn take_property_files(
    ungrouped: &mut Vec<NodeRef>,
    model: &Model,
    is_wanted: impl Fn(&FileId) -> bool,
) -> Vec<NodeRef> {
    let is_wanted_node = |node: &Node| node.process.is_none() && is_wanted(&node.anchor.file);
    ungrouped.extract_if(.., |node_ref| model.node(*node_ref).is_some_and(is_wanted_node)).collect()
}

/// Returns the clusters of `--one-cluster` and of each `[[cluster]]`, and removes their nodes from `ungrouped`.
fn take_declared_clusters(
    ungrouped: &mut Vec<NodeRef>,
    model: &Model,
    sources: &Sources,
    options: &LoadOptions<'_>,
) -> Vec<Cluster> {
    let mut clusters = Vec::new();
    if options.one_cluster {
        for (_, nodes) in by_stage(model, std::mem::take(ungrouped)) {
            clusters.push(Cluster { is_declared: true, ..new_cluster(nodes, "--one-cluster was passed") });
        }
    }
    for declared in options.clusters {
        let is_inside =
            |file: &FileId| declared.paths.iter().any(|top| path::is_below(sources.name(*file), top));
        let members = ungrouped.extract_if(.., |node_ref| {
            model.node(*node_ref).is_some_and(|node| node.files.iter().any(is_inside))
        });
        for (stage, nodes) in by_stage(model, members.collect()) {
            let name = match &declared.name {
                Some(name) if !stage.is_empty() => path::child(name, stage),
                name => name.clone().unwrap_or_default(),
            };
            let cluster = new_cluster(nodes, "the cluster is declared in kraftlint.toml");
            clusters.push(Cluster { name, is_declared: true, ..cluster });
        }
    }
    clusters
}

/// Groups the nodes that an operator creates by their resources. The nodes of one cluster must be consecutive in `operated`.
fn operator_clusters(model: &Model, operated: &[NodeRef]) -> Vec<Cluster> {
    let membership = |node_ref: &NodeRef| model.node(*node_ref)?.operator_member.as_deref();
    let first_node = |node_ref: &NodeRef| membership(node_ref).map(|member| member.first_node);

    let mut clusters = Vec::new();
    for nodes in operated.chunk_by(|a, b| first_node(a) == first_node(b)) {
        let Some(member) = nodes.first().and_then(membership) else { continue };
        clusters.push(Cluster {
            name: member.cluster.clone(),
            is_complete: member.has_all_nodes,
            ..new_cluster(nodes.to_vec(), "an operator creates these nodes from the same resources")
        });
    }
    clusters
}

/// Appends `#2`, `#3` and so on to repeated names, because cluster names must be unique in a run.
fn make_names_unique(clusters: &mut [Cluster]) {
    let mut counts_by_name: HashMap<String, usize> = HashMap::default();
    for cluster in clusters {
        let count = counts_by_name.entry(cluster.name.clone()).or_insert(0);
        *count += 1;
        if *count > 1 {
            cluster.name = format!("{}#{count}", cluster.name);
        }
    }
}

/// Splits nodes that the user has declared as one cluster by their Compose stage. If there is only one stage, its name is left empty.
fn by_stage(model: &Model, nodes: Vec<NodeRef>) -> impl Iterator<Item = (&str, Vec<NodeRef>)> {
    let has_several = distinct(nodes.iter().map(|node| compose_stage(model, *node))).len() > 1;
    let mut stages = Groups::default();
    for node in nodes {
        stages.add(if has_several { compose_stage(model, node) } else { "" }, node);
    }
    stages.into_iter()
}

/// Adds to the evidence of an undeclared cluster why a node is in it even though its file looks unused.
fn add_reasons(cluster: &mut Cluster, model: &Model, selected: &ServerFileSelection) {
    if cluster.is_declared {
        return;
    }

    for node in cluster.nodes.iter().filter_map(|node_ref| model.node(*node_ref)) {
        if let Some(reason) = selected.verdict_reasons.get(&node.anchor.file) {
            cluster.evidence.push(format!("{node} {reason}"));
        }
    }
}

fn new_cluster(nodes: Vec<NodeRef>, evidence: &str) -> Cluster {
    Cluster { nodes, evidence: vec![evidence.to_owned()], ..Cluster::default() }
}

/// Returns a name that the user recognises: the node's name for a single node, otherwise the path that all node names start with.
fn default_name(model: &Model, nodes: &[NodeRef], root_name: &str) -> String {
    let members: Vec<&Node> = nodes.iter().filter_map(|node_ref| model.node(*node_ref)).collect();
    if let [only] = members.as_slice() {
        return only.name.clone();
    }
    let mut names = members.iter().map(|node| node.name.as_str());
    let first = names.next().map_or("", path::parent);
    let common = names.fold(first, path::common_folder);
    if common.is_empty() { root_name.to_owned() } else { common.to_owned() }
}

/// Returns the host, in lower case, and the port of each entry in a list of bootstrap servers. Either is `None` if it is unknown.
pub(crate) fn servers(value: &Text) -> Vec<(Option<Cow<'_, str>>, Option<u16>)> {
    list::non_empty_elements(value.slice())
        .filter_map(|entry| {
            let server = address::parse_host_port(entry)?;
            Some((server.host.known_str().map(address::to_lower_case), server.port()))
        })
        .collect()
}
