//! Puts nodes in property files into the cluster of the containers whose names they list as voters.
//!
//! Only containers can resolve such a name, so grouping by addresses does not see that they belong together.

use std::borrow::Cow;

use crate::select::server_files::ServerFileSelection;
use crate::shared::prelude::*;
use crate::shared::properties::same_node;
use kraftlint_model::kafka::quorum;
use kraftlint_model::{Cluster, ResolvedHost};

/// Maps a folder and a voter's host and port to the position of the cluster that has this container below the folder.
/// The position is `None` if several clusters have one.
type ClustersByVoter<'m> = HashMap<(&'m str, Cow<'m, str>, u16), Option<usize>>;

/// Adds each of the `files`, which are in no cluster yet, to the nodes and the evidence of the cluster whose container was selected
/// as its peer. Returns the files whose container is in no cluster.
pub(super) fn add_to_containers(
    clusters: &mut [Cluster],
    model: &Model,
    files: Vec<NodeRef>,
    selected: &ServerFileSelection,
) -> Vec<NodeRef> {
    let mut positions = HashMap::default();
    for (position, cluster) in clusters.iter().enumerate() {
        positions.extend(members(model, cluster).filter_map(|node| Some((node.process?, position))));
    }

    let mut left_over = Vec::new();
    for node in files.into_iter().filter_map(|at| model.node(at)) {
        let position = selected.peer_containers.get(&node.anchor.file).and_then(|at| positions.get(at));
        match position.and_then(|position| clusters.get_mut(*position)) {
            Some(cluster) => {
                cluster
                    .evidence
                    .push(format!("{node} lists the same voters, although nothing shows that it is started"));
                cluster.nodes.push(node.node_ref);
            }
            None => left_over.push(node.node_ref),
        }
    }
    clusters.iter_mut().for_each(|cluster| cluster.nodes.order());
    left_over
}

/// Merges each cluster that only has brokers in property files into the nearest cluster of containers that they list as voters.
/// Adds evidence there, removes the emptied clusters, and returns the brokers for which the move is a guess.
pub(super) fn join_brokers(clusters: &mut Vec<Cluster>, model: &Model) -> Vec<NodeRef> {
    if !clusters.iter().any(|cluster| has_only_broker_files(model, cluster)) {
        return Vec::new();
    }
    let by_voter = index_controllers(clusters, model);

    let mut assumed = Vec::new();
    for position in 0..clusters.len() {
        let Some(home) = home_of_brokers(clusters, position, &by_voter, model) else { continue };
        let Ok([brokers, home]) = clusters.get_disjoint_mut([position, home]) else { continue };
        home.evidence.push("the brokers in property files list the names of these containers".to_owned());
        // Controllers are of no use without a broker, so the join is only a guess if the containers already have one.
        if members(model, home).any(Node::is_broker) {
            assumed.extend(&brokers.nodes);
        }
        home.nodes.append(&mut brokers.nodes);
        home.nodes.order();
    }
    clusters.retain(|cluster| !cluster.nodes.is_empty());
    assumed
}

fn members<'m>(model: &'m Model, cluster: &Cluster) -> impl Iterator<Item = &'m Node> {
    cluster.nodes.iter().filter_map(|at| model.node(*at))
}

fn has_only_broker_files(model: &Model, cluster: &Cluster) -> bool {
    let is_broker_file = |node: &Node| node.process.is_none() && node.is_broker() && !node.is_controller();
    !cluster.nodes.is_empty() && members(model, cluster).all(is_broker_file)
}

/// Indexes the clusters by the voter address of each controller in a container outside Kubernetes, in its folder and all above it.
fn index_controllers<'m>(clusters: &[Cluster], model: &'m Model) -> ClustersByVoter<'m> {
    let mut by_voter = ClustersByVoter::default();
    for (position, cluster) in clusters.iter().enumerate() {
        let containers = members(model, cluster).filter(|node| node.process.is_some() && !model.is_pod(node));
        for node in containers.filter(|node| node.is_controller()) {
            let Some(voter) = own_voter(model, node) else { continue };
            for folder in path::upwards(&node.folder) {
                let owner =
                    by_voter.entry((folder, voter.host.clone(), voter.port)).or_insert(Some(position));
                // A voter that two clusters below one folder have identifies neither.
                if *owner != Some(position) {
                    *owner = None;
                }
            }
        }
    }
    by_voter
}

/// Returns the entry in the container's quorum list that names the container itself.
fn own_voter<'m>(model: &Model, container: &'m Node) -> Option<quorum::ControllerAddress<'m>> {
    let is_own =
        |host: &str| !address::is_loopback(host) && model.resolve(container, host) == ResolvedHost::OwnStack;
    container.quorum_addresses()?.into_iter().find(|voter| is_own(&voter.host))
}

/// Returns the cluster that the one at `position` is meant for, if it only has brokers in property files.
fn home_of_brokers(
    clusters: &[Cluster],
    position: usize,
    by_voter: &ClustersByVoter<'_>,
    model: &Model,
) -> Option<usize> {
    let brokers = clusters.get(position).filter(|cluster| has_only_broker_files(model, cluster))?;
    let home = members(model, brokers).find_map(|broker| listed_cluster(broker, by_voter))?;

    // Unless the files have hosts of their own, they describe the containers' brokers a second time.
    let mut containers = members(model, clusters.get(home)?).filter(|node| node.is_broker());
    let is_repeated = |container: &Node| {
        members(model, brokers).any(|file| !same_node::have_disjoint_hosts(file, container))
    };
    (!containers.any(is_repeated)).then_some(home)
}

/// Returns the position of the cluster that has one of the broker's voters, in the nearest folder around both.
fn listed_cluster(broker: &Node, by_voter: &ClustersByVoter<'_>) -> Option<usize> {
    for folder in path::upwards(&broker.folder) {
        for voter in broker.quorum_addresses()? {
            if let Some(position) = by_voter.get(&(folder, voter.host, voter.port)) {
                return *position;
            }
        }
    }
    None
}
