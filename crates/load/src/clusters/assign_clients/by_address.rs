//! Finds the cluster that has the bootstrap servers of a client, a topic or a tool.

use crate::clusters::group_nodes;
use crate::shared::prelude::*;
use kraftlint_model::{ClusterRef, DeploymentRef, ResolvedHost, Table};
use kraftlint_reading::by_name::home;

/// Finds the cluster that the servers of a client refer to.
pub(super) struct ClustersByAddress<'m, 'p> {
    model: &'m Model,
    cluster_of: &'p Table<NodeRef, Option<ClusterRef>>,
    for_tests: &'p HashSet<FileId>,
    /// Nodes by address, with a port of the host if the address alone is not enough.
    addresses: HashMap<(String, Option<u16>), OnlyClusterByFolder<'m>>,
    /// Nodes by a port that they open.
    ports: HashMap<u16, OnlyClusterByFolder<'m>>,
    /// The clusters of the nodes behind the ports of a project's host, as far as someone has asked.
    published: HashMap<(DeploymentRef, u16), Option<ClusterRef>>,
}

impl<'m, 'p> ClustersByAddress<'m, 'p> {
    pub(super) fn new(
        model: &'m Model,
        cluster_of: &'p Table<NodeRef, Option<ClusterRef>>,
        for_tests: &'p HashSet<FileId>,
    ) -> ClustersByAddress<'m, 'p> {
        let mut ports: HashMap<u16, OnlyClusterByFolder<'_>> = HashMap::default();
        // Only clients in files look for nodes on their own host.
        let asks = model.clients.iter().any(|c| c.process.is_none())
            || model.topics.iter().any(|t| t.process.is_none())
            || model.tools.iter().any(|t| t.process().is_none());
        if asks {
            for (node, cluster) in model.nodes.iter().zip(cluster_of) {
                if for_tests.contains(&node.anchor.file) {
                    continue;
                }
                let Some(cluster) = *cluster else { continue };
                let Some((_, listeners)) = node.listeners() else { continue };
                for port in listeners.iter().filter_map(|l| l.port()) {
                    ports.entry(port).or_default().add(node, cluster);
                }
            }
        }

        ClustersByAddress {
            model,
            cluster_of,
            for_tests,
            addresses: HashMap::default(),
            ports,
            published: HashMap::default(),
        }
    }

    /// The cluster that the nearest matches are in, if it is the same for all of them.
    pub(super) fn named<'t>(
        &mut self,
        values: impl Iterator<Item = &'t Text>,
        from: Option<ProcessRef>,
        folder: &str,
    ) -> Option<ClusterRef> {
        // The number of folders to go up, and the cluster.
        let mut best: Option<(usize, Option<ClusterRef>)> = None;
        let mut mistaken = None;
        for (host, port) in values.flat_map(group_nodes::servers) {
            let Some(host) = host else { continue };
            let found = match self.model.resolve_from(from, &host) {
                ResolvedHost::Node(node) => return self.cluster_of.get(node.at).copied().flatten(),
                ResolvedHost::Outside(host) => self.outside(host.into_owned(), port, from, folder),
                ResolvedHost::Own if from.is_none() => {
                    let sight = port.and_then(|p| self.ports.get(&p));
                    let inside = sight.and_then(|s| s.inside.get(folder)).map(|c| (0, *c));
                    inside.or_else(|| Some((1, *sight?.below.get(folder)?)))
                }
                // A container that looks for a broker on itself means the one that has this port on the host.
                ResolvedHost::Own => {
                    mistaken = mistaken.or_else(|| self.published(from?.deployment, port?));
                    None
                }
                _ => None,
            };
            best = match (best, found) {
                // Two different clusters are equally near.
                (Some((up, c)), Some((other, d))) if up == other && c != d => Some((up, None)),
                (Some(a), Some(b)) => Some(if b.0 < a.0 { b } else { a }),
                (a, b) => a.or(b),
            };
        }
        best.map_or(mistaken, |(_, c)| c)
    }

    /// The cluster of the first node of a project that has this port on the host.
    fn published(&mut self, deployment: DeploymentRef, port: u16) -> Option<ClusterRef> {
        let (model, cluster_of) = (self.model, self.cluster_of);
        *self.published.entry((deployment, port)).or_insert_with(|| {
            let mut nodes = model.nodes_of(deployment);
            cluster_of.get(nodes.find(|node| model.is_machine_port(node, port))?.at).copied().flatten()
        })
    }

    fn outside(
        &mut self,
        host: String,
        port: Option<u16>,
        from: Option<ProcessRef>,
        folder: &str,
    ) -> Option<(usize, Option<ClusterRef>)> {
        let anywhere = host.contains(['.', ':']);
        // Only the name of a host leads out of the project, and only to a port of that host.
        let port = match from {
            Some(_) if !anywhere => Some(port?),
            _ => None,
        };
        let (model, cluster_of) = (self.model, self.cluster_of);
        let sight = self.addresses.entry((host, port)).or_insert_with_key(|(host, port)| {
            let mut sight = OnlyClusterByFolder::default();
            for n in model.claimed(host) {
                let cluster = cluster_of.get(*n).copied().flatten();
                if let Some((node, cluster)) = model.node(*n).zip(cluster)
                    && !model.is_in_workflow(node)
                    && (anywhere || !self.for_tests.contains(&node.anchor.file))
                    && port.is_none_or(|p| model.is_machine_port(node, p))
                {
                    sight.add(node, cluster);
                }
            }
            sight
        });
        if let Some(cluster) = sight.inside.get(folder) {
            return Some((0, *cluster));
        }
        // A common name such as `kafka` only refers to a node if both belong to the same application.
        let own = home(folder);
        path::upwards(folder).enumerate().find_map(|(up, f)| {
            let near = anywhere || path::is_below(f, own);
            let found = if near { sight.below.get(f) } else { sight.at_home.get(f) };
            found.map(|c| (up + 1, *c))
        })
    }
}

/// For each folder, the only cluster with nodes in it; `None` if there are several.
#[derive(Default)]
struct OnlyClusterByFolder<'m> {
    inside: HashMap<&'m str, Option<ClusterRef>>,
    below: HashMap<&'m str, Option<ClusterRef>>,
    /// By the folder that the nodes' files belong to; see [`home`].
    at_home: HashMap<&'m str, Option<ClusterRef>>,
}

impl<'m> OnlyClusterByFolder<'m> {
    fn add(&mut self, node: &'m Node, cluster: ClusterRef) {
        let note = |map: &mut HashMap<&'m str, Option<ClusterRef>>, folder: &'m str| {
            let known = map.entry(folder).or_insert(Some(cluster));
            *known = known.filter(|c| *c == cluster);
        };
        note(&mut self.inside, &node.folder);
        path::upwards(&node.folder).for_each(|folder| note(&mut self.below, folder));
        note(&mut self.at_home, home(&node.folder));
    }
}
