//! Detects a controller's property file that several containers mount, when they start Kafka through a program that kraftlint
//! does not analyse, such as supervisord.

use crate::shared::prelude::*;

/// Records on each controller outside a container the ids of the voters whose containers mount its file, if there are several.
///
/// Each of these containers probably replaces the node id when it starts.
pub(super) fn record_mounting_voters(reader: &Reader<'_>, model: &mut Model) {
    let controllers =
        Vec::from_iter(model.nodes.iter().filter(|node| node.process.is_none() && node.is_controller()));
    if controllers.is_empty() {
        return;
    }

    let mounts = mounts_of_non_node_containers(model);
    let mut updates = Vec::new();
    for node in controllers {
        let Some((_, voters)) = node.voters() else { continue };
        let file = reader.sources.name(node.anchor.file);
        let mounts_file =
            |host: &str| path::upwards(file).any(|source| mounts.contains(&HostMount { host, source }));

        let mounting_voters = voters.iter().filter(|voter| voter.host().is_some_and(mounts_file));
        let ids = Vec::from_iter(mounting_voters.filter_map(|voter| voter.id));
        if ids.len() > 1 {
            updates.push((node.node_ref, ids));
        }
    }
    model.update_nodes(updates, |node, ids| node.mounted_by_voters = ids);
}

/// A host name of a container, with a file or folder that the container mounts.
#[derive(PartialEq, Eq, Hash)]
struct HostMount<'m> {
    host: &'m str,
    source: &'m str,
}

fn mounts_of_non_node_containers(model: &Model) -> HashSet<HostMount<'_>> {
    let node_processes: HashSet<ProcessRef> = model.nodes.iter().filter_map(|node| node.process).collect();
    let mut mounts = HashSet::default();
    for (_, process) in model.processes().filter(|(process_ref, _)| !node_processes.contains(process_ref)) {
        for source in process.mounts.iter().filter_map(Mount::source_in_project) {
            let endpoints = process.instance.endpoints.iter();
            mounts.extend(endpoints.map(|endpoint| HostMount { host: endpoint.host.as_str(), source }));
        }
    }
    mounts
}
