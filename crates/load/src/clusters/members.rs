//! Indexes over sets of nodes, which answer the questions that arise while nodes are merged into clusters: which quorum entries
//! (voters or bootstrap servers) a set matches, which complete cluster has a missing voter, and whether two nodes with one id are
//! the same node or copies.

use std::cmp::Ordering;
use std::collections::BTreeSet;

use super::quorum_view::{HostNodeId, MatchToken, QuorumEntry, QuorumEntryText, QuorumView};
use super::side_by_side;
use crate::shared::prelude::*;
use crate::shared::properties::same_node;
use kraftlint_model::Table;

/// The nodes with their views of the quorum.
#[derive(Clone, Copy)]
pub(crate) struct QuorumViews<'m> {
    pub(crate) nodes: &'m Table<NodeRef, Node>,
    pub(crate) views: &'m Table<NodeRef, QuorumView>,
    pub(crate) sources: &'m Sources,
}

impl<'m> QuorumViews<'m> {
    pub(crate) fn entries(self, node_ref: NodeRef) -> &'m [QuorumEntry] {
        self.views.get(node_ref).map_or(&[], |view| &view.entries)
    }

    pub(crate) fn offered_tokens(self, node_ref: NodeRef) -> &'m [MatchToken] {
        self.views.get(node_ref).map_or(&[], |view| &view.offered_tokens)
    }

    pub(crate) fn id(self, node_ref: NodeRef) -> Option<i32> {
        self.nodes.get(node_ref).and_then(Node::id)
    }

    /// Returns `true` if the `members` list voters or bootstrap servers, no list has unknown parts, and each entry matches a member.
    pub(crate) fn have_all_voters(self, members: &BTreeSet<NodeRef>) -> bool {
        let views = || members.iter().filter_map(|node_ref| self.views.get(*node_ref));
        if views().any(|view| view.has_unknown_entries) || views().all(|view| view.entries.is_empty()) {
            return false;
        }
        let offered = OfferedTokens::new(self, members);
        views().flat_map(|view| &view.entries).all(|entry| offered.matches(entry))
    }
}

/// The tokens that some nodes offer, sorted.
pub(crate) struct OfferedTokens(Vec<MatchToken>);

impl OfferedTokens {
    pub(crate) fn new<'n>(
        quorums: QuorumViews<'_>,
        members: impl IntoIterator<Item = &'n NodeRef>,
    ) -> OfferedTokens {
        let mut tokens = Vec::new();
        for node_ref in members {
            tokens.extend_from_slice(quorums.offered_tokens(*node_ref));
        }
        tokens.order();
        OfferedTokens(tokens)
    }

    /// Returns `true` if `entry` refers to its own node, or to a node that offers one of these tokens.
    pub(crate) fn matches(&self, entry: &QuorumEntry) -> bool {
        entry.is_self || entry.accepted_tokens.iter().any(|token| self.0.binary_search(token).is_ok())
    }
}

/// Some nodes, the entries that they match, and the entries that still need a node.
#[derive(Default)]
pub(crate) struct PartialCluster {
    offered: HashSet<MatchToken>,
    matched: HashSet<QuorumEntryText>,
    /// The entries without a node, by each token that would match them.
    unmatched: HashMap<MatchToken, HashSet<QuorumEntryText>>,
    ids: HashSet<i32>,
}

impl PartialCluster {
    pub(crate) fn new<'n>(
        quorums: QuorumViews<'_>,
        members: impl IntoIterator<Item = &'n NodeRef>,
    ) -> PartialCluster {
        let mut cluster = PartialCluster::default();
        cluster.add(quorums, members);
        cluster
    }

    pub(crate) fn add<'n>(
        &mut self,
        quorums: QuorumViews<'_>,
        members: impl IntoIterator<Item = &'n NodeRef>,
    ) {
        for node_ref in members {
            self.ids.extend(quorums.id(*node_ref));
            for token in quorums.offered_tokens(*node_ref) {
                if self.offered.insert(*token) {
                    self.matched.extend(self.unmatched.remove(token).into_iter().flatten());
                }
            }
            for entry in quorums.entries(*node_ref) {
                if entry.is_self || entry.accepted_tokens.iter().any(|token| self.offered.contains(token)) {
                    self.matched.insert(entry.text);
                } else {
                    for token in &entry.accepted_tokens {
                        self.unmatched.entry(*token).or_default().insert(entry.text);
                    }
                }
            }
        }
    }

    pub(crate) fn has_id(&self, id: i32) -> bool {
        self.ids.contains(&id)
    }

    /// Returns `true` if the two sets together match more entries than each does on its own.
    pub(crate) fn gains_matches_from(&mut self, other: &PartialCluster) -> bool {
        let matched = &self.matched;
        let is_new = |text: &QuorumEntryText| !matched.contains(text) && !other.matched.contains(text);
        for token in &other.offered {
            if let Some(unmatched) = self.unmatched.get_mut(token) {
                // Entries that another token has matched in the meantime can be skipped.
                unmatched.retain(|text| !matched.contains(text));
                if unmatched.iter().any(is_new) {
                    return true;
                }
            }
        }
        let mut matched_by_self = other.unmatched.iter().filter(|(token, _)| self.offered.contains(*token));
        if matched_by_self.any(|(_, unmatched)| unmatched.iter().any(is_new)) {
            return true;
        }

        // Otherwise the union is only larger if each set matches an entry that the other does not.
        let only_matched_by_other = other.matched.iter().filter(|text| !matched.contains(*text)).count();
        only_matched_by_other > 0 && matched.len() + only_matched_by_other > other.matched.len()
    }
}

/// The nodes of a set, indexed by what makes two of them the same node in different configurations: they have
/// the same id and roles, and nothing shows that they have different addresses.
#[derive(Default)]
pub(crate) struct DuplicateIndex {
    nodes: HashMap<(Identity, HostKey), Vec<NodeRef>>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
struct Identity {
    id: i32,
    /// Whether the node is a broker and whether it is a controller, if that is known.
    roles: Option<(bool, bool)>,
}

/// The host under which a node is indexed.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum HostKey {
    /// The number of a host that the node claims.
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
    let roles = quorums.nodes.get(node_ref)?.roles().map(|roles| (roles.broker, roles.controller));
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

/// Nodes of complete clusters, indexed by how nodes of incomplete clusters find them.
pub(crate) struct CompleteClusterIndex {
    /// The first node that refers to an address or has it.
    addresses: HashMap<MatchToken, NodeRef>,
    /// Controllers by the port that they open on a host.
    controllers: HashMap<MatchToken, LocalControllers>,
}

#[derive(Default)]
struct LocalControllers {
    nodes: Vec<NodeRef>,
    /// How many of the first `nodes` are known to have a broker in their cluster.
    with_broker: usize,
}

impl CompleteClusterIndex {
    /// Indexes `nodes`, which must be in ascending order.
    pub(crate) fn new(quorums: QuorumViews<'_>, nodes: &[NodeRef]) -> CompleteClusterIndex {
        let mut index =
            CompleteClusterIndex { addresses: HashMap::default(), controllers: HashMap::default() };
        for node_ref in nodes {
            let listed = quorums
                .entries(*node_ref)
                .iter()
                .filter_map(|entry| entry.outside_address)
                .map(MatchToken::Address);
            let is_controller = quorums.nodes.get(*node_ref).is_some_and(Node::is_controller);
            for token in listed.chain(quorums.offered_tokens(*node_ref).iter().copied()) {
                match token {
                    MatchToken::Address(_) | MatchToken::Node(_) => {
                        index.addresses.entry(token).or_insert(*node_ref);
                    }
                    MatchToken::Local(..) if is_controller => {
                        index.controllers.entry(token).or_default().nodes.push(*node_ref);
                    }
                    MatchToken::Local(..) | MatchToken::Id(_) => {}
                }
            }
        }
        index
    }

    /// Returns the first node that the entry's name leads to, or that claims or lists the entry's outside address.
    pub(crate) fn node_at_address(&self, entry: &QuorumEntry) -> Option<NodeRef> {
        let is_exact =
            |token: &&MatchToken| entry.outside_address.is_some() || matches!(token, MatchToken::Node(_));
        entry
            .accepted_tokens
            .iter()
            .filter(is_exact)
            .filter_map(|token| self.addresses.get(token))
            .min()
            .copied()
    }

    /// Returns a controller on the host of the entry's node, preferably one whose cluster has no broker yet.
    pub(crate) fn controller_on_machine(
        &mut self,
        entry: &QuorumEntry,
        has_broker: impl Fn(NodeRef) -> bool,
    ) -> Option<NodeRef> {
        let (mut first, mut without_broker) = (None::<NodeRef>, None::<NodeRef>);
        let least = |a: Option<NodeRef>, b: Option<NodeRef>| a.into_iter().chain(b).min();
        // A controller whose id is unknown does not count as a match.
        for token in entry
            .accepted_tokens
            .iter()
            .filter(|token| !matches!(token, MatchToken::Local(_, _, HostNodeId::Unknown)))
        {
            let Some(LocalControllers { nodes, with_broker }) = self.controllers.get_mut(token) else {
                continue;
            };
            first = least(first, nodes.first().copied());
            // Clusters gain brokers but never lose them.
            while nodes.get(*with_broker).is_some_and(|node_ref| has_broker(*node_ref)) {
                *with_broker += 1;
            }
            without_broker = least(without_broker, nodes.get(*with_broker).copied());
        }
        without_broker.or(first)
    }
}
