//! Which clusters the connections of a neighbour lead to.

use kraftlint_knowledge::neighbour::mirror_maker;
use kraftlint_model::{
    Client, ClusterRef, Model, Neighbour, NeighbourConnection, Node, ProcessRef, ResolvedHost,
};
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::path;

/// The hosts in a list of addresses, in lower case; `None` for one that is unknown.
pub(crate) fn hosts(servers: &kraftlint_reading::text::Text) -> impl Iterator<Item = Option<String>> {
    kraftlint_knowledge::kafka::voter::bootstrap_servers(servers.slice())
        .into_iter()
        .map(|server| server.address.and_then(|address| address.host.known_str().map(str::to_lowercase)))
}

/// The clusters that the addresses of a connection lead to.
pub(crate) fn clusters_at(
    model: &Model,
    neighbour: &Neighbour,
    link: &NeighbourConnection<'_>,
    cluster_of: impl Fn(&Node) -> Option<ClusterRef>,
) -> Vec<ClusterRef> {
    // Many clusters have a node called `kafka`. Without containers, folders side by side are often machines.
    let are_machines = |node: &Node| {
        let is_beside = path::parent(&node.folder) == path::parent(&neighbour.folder);
        node.process.is_none() && neighbour.process.is_none() && is_beside
    };
    let is_near = |node: &Node| {
        path::is_below(&node.folder, &neighbour.folder)
            || path::is_below(&neighbour.folder, &node.folder)
            || are_machines(node)
    };
    let from = neighbour.process.or_else(|| container_of_mirror(model, neighbour, link));
    let nodes = |host: String| match model.resolve_from(from, &host) {
        ResolvedHost::Node(node) => vec![node],
        ResolvedHost::Outside(host) => {
            let claimed = model.nodes_claiming(&host).iter().filter_map(|n| model.node(*n));
            let mut found: Vec<&Node> =
                claimed.filter(|node| host.contains(['.', ':']) || is_near(node)).collect();
            // Of those above it, the nearest one hides the others.
            let above = found.iter().filter(|node| path::is_below(&neighbour.folder, &node.folder));
            let nearest = above.map(|node| node.folder.len()).max().unwrap_or(0);
            found.retain(|node| host.contains(['.', ':']) || node.folder.len() >= nearest);
            found
        }
        _ => Vec::new(),
    };
    hosts(&link.servers.value).flatten().flat_map(nodes).filter_map(cluster_of).collect()
}

/// The container that runs with the file of a MirrorMaker. It may reach clusters of other projects.
fn container_of_mirror(
    model: &Model,
    neighbour: &Neighbour,
    link: &NeighbourConnection<'_>,
) -> Option<ProcessRef> {
    if neighbour.program.name != mirror_maker::PROGRAM.name {
        return None;
    }
    let has_link = |client: &&Client| {
        client.bootstrap.iter().any(|(_, servers)| servers.span() == link.servers.value.span())
    };
    model.clients.iter().filter(has_link).find_map(|client| client.process)
}

/// The MirrorMakers of each cluster. Unlike other programs, each belongs to several.
pub(crate) fn mirrors(
    model: &Model,
    cluster_of: impl Fn(&Node) -> Option<ClusterRef>,
) -> HashMap<ClusterRef, Vec<&Neighbour>> {
    let mut found: HashMap<ClusterRef, Vec<&Neighbour>> = HashMap::default();
    for mirror in model.neighbours.iter().filter(|n| n.program.name == mirror_maker::PROGRAM.name) {
        let clusters: HashSet<ClusterRef> =
            mirror.connections().flat_map(|link| clusters_at(model, mirror, &link, &cluster_of)).collect();
        clusters.into_iter().for_each(|cluster| found.entry(cluster).or_default().push(mirror));
    }
    found
}
