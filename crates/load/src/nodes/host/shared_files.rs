//! The file of a controller that several containers mount, and start with a program that is not followed, such as supervisord.

use crate::shared::prelude::*;

/// Records the voters that are named like these containers. Each probably gets an id of its own at its start.
pub(super) fn find(reader: &Reader<'_>, model: &mut Model) {
    let controllers =
        Vec::from_iter(model.nodes.iter().filter(|node| node.process.is_none() && node.is_controller()));
    if controllers.is_empty() {
        return;
    }

    let mounts = mounts_of_others(model);
    let mut found = Vec::new();
    for node in controllers {
        let Some((_, voters)) = node.voters() else { continue };
        let file = reader.sources.name(node.anchor.file);
        let mounts_it = |host: &str| path::upwards(file).any(|source| mounts.contains(&(host, source)));

        let mounting = voters.iter().filter(|voter| voter.host().is_some_and(mounts_it));
        let ids = Vec::from_iter(mounting.filter_map(|voter| voter.id));
        if ids.len() > 1 {
            found.push((node.at, ids));
        }
    }
    model.update_nodes(found, |node, ids| node.mounted_by_voters = ids);
}

/// Each name of a container that is not a node, with each file or folder that it mounts.
fn mounts_of_others(model: &Model) -> HashSet<(&str, &str)> {
    let of_nodes: HashSet<ProcessRef> = model.nodes.iter().filter_map(|node| node.process).collect();
    let mut found = HashSet::default();
    for (_, process) in model.processes().filter(|(at, _)| !of_nodes.contains(at)) {
        for source in process.mounts.iter().filter_map(Mount::beside) {
            found.extend(process.instance.endpoints.iter().map(|name| (name.host.as_str(), source)));
        }
    }
    found
}
