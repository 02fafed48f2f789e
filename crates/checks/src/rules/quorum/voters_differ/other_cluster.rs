//! A node in the folder of one cluster that names the controllers of another, as after a copy from staging.
//!
//! Its list agrees with that of the cluster which it joins, so only a look at both clusters shows the fault.

use crate::base::prelude::*;

/// A cluster whose controllers are all in the files.
struct Home<'m> {
    at: ClusterRef,
    cluster: &'m Cluster,
    controller: &'m Node,
    /// The folder that has all of its controllers.
    folder: &'m str,
}

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let homes = Vec::from_iter(cx.clusters().filter_map(|(at, cluster)| home(cx, at, cluster)));
    let mut by_folder: HashMap<&str, Vec<&Home<'_>>> = HashMap::default();
    for home in &homes {
        by_folder.entry(home.folder).or_default().push(home);
    }

    for joined in homes.iter().filter(|home| !home.cluster.is_declared) {
        for node in cx.nodes(joined.cluster) {
            let mut own_folders =
                path::upwards(&node.folder).take_while(|folder| !path::is_below(joined.folder, folder));
            if !path::is_below(&node.folder, joined.folder)
                && let Some([beside]) =
                    own_folders.find_map(|folder| by_folder.get(folder)).map(Vec::as_slice)
                && beside.cluster.nodes.len() > 1
                && beside.controller.process.is_some() == node.process.is_some()
            {
                out.extend(finding(node, joined, beside));
            }
        }
    }
}

fn home<'m>(cx: &WholeRun<'m>, at: ClusterRef, cluster: &'m Cluster) -> Option<Home<'m>> {
    if !cluster.is_complete {
        return None;
    }

    let mut controllers = cx.nodes(cluster).filter(|node| node.is_meant_as_controller());
    let controller = controllers.next()?;
    let folder = controllers
        .fold(controller.folder.as_str(), |folder, node| path::common_folder(folder, &node.folder));
    Some(Home { at, cluster, controller, folder })
}

fn finding(node: &Node, joined: &Home<'_>, beside: &Home<'_>) -> Option<Finding> {
    let (own, expected) = (node.quorum_addresses()?, beside.controller.quorum_addresses()?);
    if own.iter().any(|entry| entry.host == "localhost" || expected.binary_search(entry).is_ok()) {
        return None;
    }

    let (theirs, ours) = (path::file_name(joined.folder), path::file_name(beside.folder));
    let message = format!("{node} is in the folder {ours}, but lists the controllers of {theirs}");
    let finding = Finding::at(Code::KL116, node.quorum_list()?.slice().trim(), message)
        .severity(Severity::Warning)
        .label(format!("the controllers of {theirs}"))
        .related_value(beside.controller.quorum_list()?.slice().trim(), format!("the controllers of {ours}"))
        .help(format!("A node only contacts the controllers in its own list, so this node never joins {ours}."))
        .advise(format!(
            "Use the same list as {}. If the node does belong to {theirs}, declare that in a [[cluster]] \
             in kraftlint.toml.",
            beside.controller
        ))
        .precaution("If it has already joined the other cluster, first move its partitions to the other brokers there.");
    Some(finding.node(node).cluster(beside.at).key("controller.quorum.voters"))
}
