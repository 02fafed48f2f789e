//! KL140 for an inventory: the hosts of one group get one template, and each is its own only voter.

use crate::base::prelude::*;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let earlier = out.iter().filter(|finding| finding.code == Code::KL140);
    let reported: HashSet<NodeRef> = earlier.flat_map(|finding| finding.nodes.iter().copied()).collect();

    let mut groups = Groups::default();
    for (_, cluster) in cx.clusters().filter(|(_, cluster)| !cluster.is_declared && cluster.nodes.len() == 1)
    {
        for node in cx.nodes(cluster).filter(|node| !reported.contains(&node.node_ref)) {
            let Some(host) = node.host.as_deref().filter(|host| host.place.is_some()) else { continue };
            if node.is_controller() && node.id().is_some_and(|id| node.voter_ids() == Some(vec![id])) {
                let template = cx.sources.template_of(node.anchor.file);
                groups.add((&host.inventory, &host.groups, template), node);
            }
        }
    }

    for nodes in groups.into_values().filter(|nodes| are_meant_as_one(nodes)) {
        out.extend(finding(&nodes));
    }
}

/// A group may also have a broker for each site or developer, so two signs have to agree.
fn are_meant_as_one(nodes: &[&Node]) -> bool {
    let hosts: HashSet<&str> = nodes.iter().map(|node| node.folder.as_str()).collect();
    let ids: HashSet<Option<&str>> = nodes.iter().map(|node| node.written_cluster_id()).collect();
    if nodes.len() < 2 || hosts.len() < nodes.len() || ids.len() > 1 {
        return false;
    }

    let stems: HashSet<String> =
        hosts.iter().map(|host| host.replace(|c: char| c.is_ascii_digit(), "")).collect();
    let (has_one_id, are_numbered, are_many) = (!ids.contains(&None), stems.len() == 1, nodes.len() > 2);
    [has_one_id, are_numbered, are_many].into_iter().filter(|sign| *sign).count() >= 2
}

fn finding(nodes: &[&Node]) -> Option<Finding> {
    let (voters, _) = nodes.first()?.voters()?;
    let names = join_nodes(nodes.iter());

    let message = format!(
        "{names} are in one host group, but form separate clusters, because each lists only itself as a voter"
    );
    let finding = Finding::at(Code::KL140, voters.place(), message)
        .label("one voter on each host")
        .help("Each node looks healthy, but does not see the other nodes or their topics.")
        .advise(
            "If they should be one cluster, check the variables behind this value: each host needs its own \
             node id and the list of all voters.",
        )
        .precaution("Clusters that have run cannot be merged: keep their directories, and copy their topics to the new cluster.")
        .key(voters.key());
    Some(nodes.iter().fold(finding, |finding, node| finding.node(node)))
}
