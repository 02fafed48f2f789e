//! Compares nodes with the same id: they are either one node in two configurations, or copies of a file that are meant to be two nodes.

use std::cmp::Ordering;
use std::collections::BTreeSet;

use super::members::QuorumViews;
use super::side_by_side;
use crate::shared::prelude::*;
use crate::shared::properties::same_node;

/// The nodes of a set, indexed by what makes two of them the same node in different configurations: they have
/// the same id and roles, and nothing shows that they have different addresses.
#[derive(Default)]
pub(crate) struct DuplicateIndex {
    nodes: HashMap<(Identity, HostKey), Vec<NodeRef>>,
}

/// What two nodes must have in common to be duplicates, besides their host.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
struct Identity {
    id: i32,
    /// `None` if the roles are unknown.
    roles: Option<RoleFlags>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
struct RoleFlags {
    is_broker: bool,
    is_controller: bool,
}

/// The host under which a node is indexed.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum HostKey {
    /// A host that the node claims, interned as a number.
    Known(u32),
    /// The node claims no known host.
    Unknown,
    /// Every node is also indexed under this key.
    Any,
}

impl DuplicateIndex {
    pub(crate) fn add<'n>(
        &mut self,
        quorums: QuorumViews<'_>,
        members: impl IntoIterator<Item = &'n NodeRef>,
    ) {
        // If there are many duplicates, a few are enough.
        const MAX_DUPLICATES: usize = 4;
        for node_ref in members {
            let Some((identity, hosts)) = identity(quorums, *node_ref) else { continue };
            let unknown = hosts.is_empty().then_some(HostKey::Unknown);
            for host in hosts.iter().copied().map(HostKey::Known).chain(unknown).chain([HostKey::Any]) {
                let duplicates = self.nodes.entry((identity, host)).or_default();
                if duplicates.len() < MAX_DUPLICATES {
                    duplicates.push(*node_ref);
                }
            }
        }
    }

    /// Returns the nodes that may be the same as `node_ref`. If there are many, only some are returned.
    pub(crate) fn duplicates_of(
        &self,
        quorums: QuorumViews<'_>,
        node_ref: NodeRef,
    ) -> impl Iterator<Item = NodeRef> {
        let identified = identity(quorums, node_ref);
        let hosts = identified.map_or(&[][..], |(_, hosts)| hosts).iter().copied().map(HostKey::Known);
        // A node without a known host may be on the host of any other node.
        let fallback = if hosts.len() == 0 { HostKey::Any } else { HostKey::Unknown };
        hosts
            .chain([fallback])
            .filter_map(move |host| self.nodes.get(&(identified?.0, host)))
            .flatten()
            .copied()
    }
}

/// Returns the identity of a node, and the numbers of the hosts that it claims.
fn identity(quorums: QuorumViews<'_>, node_ref: NodeRef) -> Option<(Identity, &[u32])> {
    let roles = quorums
        .nodes
        .get(node_ref)?
        .roles()
        .map(|roles| RoleFlags { is_broker: roles.broker, is_controller: roles.controller });
    Some((Identity { id: quorums.id(node_ref)?, roles }, &quorums.views.get(node_ref)?.hosts))
}

/// Recognises nodes with the same id whose files were copied from each other, to set up a voter that has no other node.
pub(crate) struct CopiedNodes {
    /// The ids of the nodes whose paths fit each [pattern](by_name::wildcard_patterns). If they differ, each node has its own host.
    ids_by_pattern: HashMap<String, HashSet<i32>>,
    ids: HashSet<i32>,
    controller_count: usize,
}

impl CopiedNodes {
    /// Collects the ids, the controllers and the path patterns of the `members` that have a known id.
    pub(crate) fn among(quorums: QuorumViews<'_>, members: &BTreeSet<NodeRef>) -> CopiedNodes {
        let mut copies =
            CopiedNodes { ids_by_pattern: HashMap::default(), ids: HashSet::default(), controller_count: 0 };
        for node in members.iter().filter_map(|node_ref| quorums.nodes.get(*node_ref)) {
            let Some(id) = node.id() else { continue };
            copies.ids.insert(id);
            copies.controller_count += usize::from(node.is_meant_as_controller());

            if node.quorum_spans_hosts() {
                for pattern in by_name::wildcard_patterns(&node.name) {
                    copies.ids_by_pattern.entry(pattern).or_default().insert(id);
                }
            }
        }
        copies
    }

    /// Returns `true` if `a` and `b`, which have the same id, are meant to be two nodes.
    pub(crate) fn are_copies(&self, quorums: QuorumViews<'_>, a: NodeRef, b: NodeRef) -> bool {
        let voter_count = quorums.entries(a).len();
        let (Some(a), Some(b)) = (quorums.nodes.get(a), quorums.nodes.get(b)) else { return false };

        // The evidence that is needed depends on whether there is a controller for each voter, and on whether any ids differ.
        // With more controllers than voters, no voter is left for a copy.
        let is_for_voter = match (self.controller_count.cmp(&voter_count), self.ids.len() > 1) {
            (Ordering::Equal, true) => same_node::have_same_keys(a, b),
            (Ordering::Equal, false) | (Ordering::Less, true) => {
                side_by_side::are_copies(a, b, quorums.sources)
            }
            (Ordering::Less, false) => {
                a.quorum_spans_hosts()
                    && same_node::have_same_tuning(a, b)
                    && side_by_side::are_numbered(a, b, quorums.sources)
            }
            (Ordering::Greater, _) => false,
        };
        if is_for_voter {
            return true;
        }

        // Otherwise, the paths must show that the files are on different hosts.
        let has_host = |pattern: String| self.ids_by_pattern.get(&pattern).is_some_and(|ids| ids.len() > 1);
        a.quorum_spans_hosts()
            && (by_name::is_same_file_on_two_hosts(&a.name, &b.name)
                || by_name::wildcard_patterns(&a.name).any(has_host))
    }
}
