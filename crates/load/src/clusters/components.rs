//! Splits nodes into connected components: sets whose nodes share an address or a voter list, or list each other as voters.

use std::collections::BTreeSet;

use super::members::QuorumViews;
use super::quorum_view::{MatchToken, QuorumEntry};
use crate::shared::prelude::*;
use kraftlint_reading::sort::DisjointSets;

/// Which of the things that nodes have in common connect them.
#[derive(Clone, Copy)]
pub(super) enum Links {
    /// Shared addresses and lists, and references to each other.
    Strong,
    /// Also the same voter ids in nearby nodes.
    StrongAndWeak,
}

/// Returns the connected components of `nodes`.
pub(super) fn components(
    quorums: QuorumViews<'_>,
    nodes: &[NodeRef],
    links: Links,
) -> Vec<BTreeSet<NodeRef>> {
    if let [only] = nodes {
        return vec![BTreeSet::from([*only])];
    }
    let views = || nodes.iter().enumerate().filter_map(|(i, node)| Some((i, quorums.views.get(*node)?)));
    let mut sets = DisjointSets::new(nodes.len());
    let mut first_with_key: HashMap<u32, usize> = HashMap::default();
    // Each token that nodes refer to, and the first node that offers it.
    let mut referenced: HashMap<MatchToken, Option<usize>> = HashMap::default();

    // Connect the nodes that share a key.
    for (i, view) in views() {
        let weak_keys = match links {
            Links::Strong => &[][..],
            Links::StrongAndWeak => view.weak_keys.as_slice(),
        };
        for key in view.keys.iter().chain(weak_keys) {
            sets.join(i, *first_with_key.entry(*key).or_insert(i));
        }
        referenced
            .extend(view.entries.iter().flat_map(QuorumEntry::joining_tokens).map(|token| (token, None)));
    }
    // Connect the nodes that offer the same referenced token.
    for (i, view) in views() {
        for token in &view.offered_tokens {
            if let Some(first) = referenced.get_mut(token) {
                sets.join(i, *first.get_or_insert(i));
            }
        }
    }
    // Connect each node with the nodes that it refers to.
    for (i, view) in views() {
        for token in view.entries.iter().flat_map(QuorumEntry::joining_tokens) {
            if let Some(Some(first)) = referenced.get(&token) {
                sets.join(i, *first);
            }
        }
    }
    let sets = sets.sets().into_iter();
    sets.map(|set| set.into_iter().filter_map(|i| nodes.get(i).copied()).collect()).collect()
}
