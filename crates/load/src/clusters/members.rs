//! Answers which quorum entries (voters or bootstrap servers) a set of nodes matches, and whether adding more nodes matches more.

use std::collections::BTreeSet;

use super::quorum_view::{MatchToken, QuorumEntry, QuorumEntryText, QuorumView};
use crate::shared::prelude::*;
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

    /// Adds the ids and tokens of `members`, marks the entries that these tokens match, and records the members' own entries as
    /// matched or unmatched.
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
    ///
    /// As a side effect, entries that are already matched are pruned from `self.unmatched`.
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
