//! Finds the cluster that has the bootstrap servers of a client, a topic or a tool.

use std::cmp::Ordering;

use crate::clusters::group_nodes;
use crate::shared::prelude::*;
use kraftlint_model::{ClusterRef, DeploymentRef, ResolvedHost, Table};

/// Finds the cluster that the servers of a client refer to. Of a cluster with several stages, only the first stage is found.
pub(super) struct ClustersByAddress<'m> {
    model: &'m Model,
    /// For each node, the first stage of its cluster.
    cluster_of: Table<NodeRef, Option<ClusterRef>>,
    /// The CI pipelines whose nodes only exist for their own tests.
    test_pipelines: &'m HashSet<FileId>,
    /// A cache of the clusters by host. The key also has the port if a container uses a name without a domain.
    by_host: HashMap<(String, Option<u16>), CandidatesByFolder<'m>>,
    /// The clusters by the ports that their nodes listen on.
    by_listener_port: HashMap<u16, CandidatesByFolder<'m>>,
    /// A cache of the clusters by the ports that a project publishes.
    by_published_port: HashMap<(DeploymentRef, u16), Option<ClusterRef>>,
}

impl<'m> ClustersByAddress<'m> {
    pub(super) fn new(
        model: &'m Model,
        cluster_of: &Table<NodeRef, Option<ClusterRef>>,
        test_pipelines: &'m HashSet<FileId>,
    ) -> Self {
        let stages = &model.compose.stages;
        let mut index = ClustersByAddress {
            model,
            cluster_of: cluster_of.iter().map(|cluster| Some(stages.first_cluster((*cluster)?))).collect(),
            test_pipelines,
            by_host: HashMap::default(),
            by_listener_port: HashMap::default(),
            by_published_port: HashMap::default(),
        };
        // Only clients outside containers look for nodes on their own host.
        if has_clients_outside_containers(model) {
            index.add_listener_ports();
        }
        index
    }

    fn add_listener_ports(&mut self) {
        for (node, cluster) in self.model.nodes.iter().zip(&self.cluster_of) {
            if self.test_pipelines.contains(&node.anchor.file) {
                continue;
            }
            let Some(cluster) = *cluster else { continue };
            let Some((_, listeners)) = node.listeners() else { continue };
            for port in listeners.iter().filter_map(|listener| listener.port()) {
                self.by_listener_port.entry(port).or_default().add(node, cluster);
            }
        }
    }

    /// Returns the cluster with the nearest nodes that the `server_lists` name, or `None` if several clusters are equally near.
    /// `from` is the client's container, if any.
    ///
    /// A host that resolves directly to a node decides at once. A container's `localhost` is only used if nothing else matches.
    pub(super) fn find<'t>(
        &mut self,
        server_lists: impl Iterator<Item = &'t Text>,
        from: Option<ProcessRef>,
        folder: &str,
    ) -> Option<ClusterRef> {
        let mut nearest: Option<AddressMatch> = None;
        let mut fallback = None;
        for (host, port) in server_lists.flat_map(group_nodes::servers) {
            let Some(host) = host else { continue };
            let found = match self.model.resolve_from(from, &host) {
                ResolvedHost::Node(node) => return self.cluster_of.get(node.node_ref).copied().flatten(),
                ResolvedHost::Outside(host) => self.match_outside_host(host.into_owned(), port, from, folder),
                ResolvedHost::OwnStack if from.is_none() => self.match_listener_port(port, folder),
                // A container that looks for a broker on `localhost` means the one that publishes this port.
                ResolvedHost::OwnStack => {
                    fallback = fallback.or_else(|| self.cluster_publishing(from?.deployment, port?));
                    None
                }
                ResolvedHost::OtherService | ResolvedHost::Unknown => None,
            };
            if let Some(found) = found {
                nearest = Some(nearest.map_or(found, |nearest| nearest.nearer(found)));
            }
        }
        nearest.map_or(fallback, |nearest| nearest.candidates.only())
    }

    /// Matches the nodes in or below `folder` that listen on `port`.
    fn match_listener_port(&self, port: Option<u16>, folder: &str) -> Option<AddressMatch> {
        let by_folder = self.by_listener_port.get(&port?)?;
        if let Some(&candidates) = by_folder.inside.get(folder) {
            return Some(AddressMatch { distance: Distance::SameFolder, candidates });
        }
        Some(AddressMatch {
            distance: Distance::Below { levels_up: 0 },
            candidates: *by_folder.below.get(folder)?,
        })
    }

    /// Returns the cluster of the first node of a project that has this port on the host.
    fn cluster_publishing(&mut self, deployment: DeploymentRef, port: u16) -> Option<ClusterRef> {
        let (model, cluster_of) = (self.model, &self.cluster_of);
        *self.by_published_port.entry((deployment, port)).or_insert_with(|| {
            let node = model.nodes_of(deployment).find(|node| model.is_reachable_on_host_port(node, port))?;
            *cluster_of.get(node.node_ref)?
        })
    }

    /// Matches the nearest nodes that claim `host`, an address outside the client's project.
    fn match_outside_host(
        &mut self,
        host: String,
        port: Option<u16>,
        from: Option<ProcessRef>,
        folder: &str,
    ) -> Option<AddressMatch> {
        // A name with a domain, or an IP address, means the same everywhere.
        let is_global = host.contains(['.', ':']);
        // From a container, a plain name only leads out of the project if it names a host, and then only to a port of that host.
        let port = if from.is_some() && !is_global { Some(port?) } else { None };

        let (model, cluster_of, test_pipelines) = (self.model, &self.cluster_of, self.test_pipelines);
        let by_folder = self.by_host.entry((host, port)).or_insert_with_key(|(host, port)| {
            let mut by_folder = CandidatesByFolder::default();
            for at in model.nodes_claiming(host) {
                if let Some(node) = model.node(*at)
                    && let Some(&Some(cluster)) = cluster_of.get(*at)
                    && !model.is_in_workflow(node)
                    && (is_global || !test_pipelines.contains(&node.anchor.file))
                    && port.is_none_or(|port| model.is_reachable_on_host_port(node, port))
                {
                    by_folder.add(node, cluster);
                }
            }
            by_folder
        });
        by_folder.nearest(folder, is_global)
    }
}

fn has_clients_outside_containers(model: &Model) -> bool {
    model.clients.iter().any(|client| client.process.is_none())
        || model.topics.iter().any(|topic| topic.process.is_none())
        || model.tools.iter().any(|tool| tool.process().is_none())
}

/// The clusters that an address may refer to.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Candidates {
    One(ClusterRef),
    Several,
}

impl Candidates {
    fn merge(self, other: Self) -> Self {
        if self == other { self } else { Candidates::Several }
    }

    fn only(self) -> Option<ClusterRef> {
        match self {
            Candidates::One(cluster) => Some(cluster),
            Candidates::Several => None,
        }
    }
}

/// How far nodes are from a client's folder. Nearer values sort first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Distance {
    SameFolder,
    /// The nodes are below the folder that is this many levels above the client's.
    Below {
        levels_up: usize,
    },
}

/// The clusters that an address may refer to, and how far their nodes are from the client.
#[derive(Clone, Copy)]
struct AddressMatch {
    distance: Distance,
    candidates: Candidates,
}

impl AddressMatch {
    /// Returns the nearer of two matches, or merges them if they are equally near.
    fn nearer(self, other: Self) -> Self {
        match self.distance.cmp(&other.distance) {
            Ordering::Less => self,
            Ordering::Greater => other,
            Ordering::Equal => Self { candidates: self.candidates.merge(other.candidates), ..self },
        }
    }
}

/// The clusters of the nodes that have one address or port, by folder.
#[derive(Default)]
struct CandidatesByFolder<'m> {
    /// By the folder of each node.
    inside: HashMap<&'m str, Candidates>,
    /// By the folder of each node, and by all folders above it.
    below: HashMap<&'m str, Candidates>,
    /// By the folder of each node's application; see [`by_name::application_root`].
    by_application: HashMap<&'m str, Candidates>,
}

impl<'m> CandidatesByFolder<'m> {
    fn add(&mut self, node: &'m Node, cluster: ClusterRef) {
        let new = Candidates::One(cluster);
        let add_to = |map: &mut HashMap<&'m str, Candidates>, folder: &'m str| {
            let known = map.entry(folder).or_insert(new);
            *known = known.merge(new);
        };
        add_to(&mut self.inside, &node.folder);
        for folder in path::upwards(&node.folder) {
            add_to(&mut self.below, folder);
        }
        add_to(&mut self.by_application, by_name::application_root(&node.folder));
    }

    /// Returns the match nearest to a client in `folder`. `is_global` says that the address means the same everywhere.
    fn nearest(&self, folder: &str, is_global: bool) -> Option<AddressMatch> {
        if let Some(&candidates) = self.inside.get(folder) {
            return Some(AddressMatch { distance: Distance::SameFolder, candidates });
        }
        let application = by_name::application_root(folder);
        for (levels_up, above) in path::upwards(folder).enumerate() {
            // A common name such as `kafka` only refers to a node if both belong to the same application.
            let searches_subfolders = is_global || path::is_below(above, application);
            let index = if searches_subfolders { &self.below } else { &self.by_application };
            if let Some(&candidates) = index.get(above) {
                return Some(AddressMatch { distance: Distance::Below { levels_up }, candidates });
            }
        }
        None
    }
}
