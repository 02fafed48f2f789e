//! Assigns each client, neighbour, topic, tool and format command to a cluster: the one with the servers that it names,
//! otherwise the nearest one.

pub(crate) mod adjacent;
mod assignments;
mod by_address;
pub(crate) mod by_folder;
pub(crate) mod declared;
mod default_servers;
mod finder;
mod formats;
mod operated;
mod stages;
pub(crate) mod unproven;

use crate::shared::prelude::*;
use crate::shared::shell::command_kinds::LocatedScript;
use assignments::ClusterAssignments;
use kraftlint_model::{ClusterRef, Clusters, Table, cluster_by_node};

/// Gives each cluster its clients, neighbours, topics, tools and SCRAM users, and each node or cluster its format commands.
///
/// Clients that match no cluster are put into an additional cluster without nodes.
pub(crate) fn assign(
    reader: &Reader<'_>,
    model: &mut Model,
    clusters: &mut Clusters,
    scripts: &[LocatedScript],
) {
    let topic_files = model.topic_files.remove(&None).unwrap_or_default();
    stages::record(model, clusters);

    let cluster_of = cluster_by_node(clusters, model);
    let assignments = ClusterAssignments::find(reader, model, clusters, &cluster_of, scripts, topic_files);
    assign_scram_users(&reader.sources, model, clusters, &cluster_of, scripts);
    assignments.record(&reader.sources, model, clusters);
}

/// Adds each SCRAM user that a command creates to all clusters near the command's file.
fn assign_scram_users(
    sources: &Sources,
    model: &Model,
    clusters: &mut Clusters,
    cluster_of: &Table<NodeRef, Option<ClusterRef>>,
    scripts: &[LocatedScript],
) {
    let in_processes = model.processes().flat_map(|(_, process)| &process.scram_users);
    let in_scripts = scripts.iter().flat_map(|file| &file.script.scram_users);
    for user in in_processes.chain(in_scripts) {
        let nodes = model.nodes_near(sources.name(user.span.file));
        for at in distinct(nodes.filter_map(|node| *cluster_of.get(node.node_ref)?)) {
            if let Some(cluster) = clusters.get_mut(at) {
                cluster.scram_users.push(user.clone());
            }
        }
    }
}
