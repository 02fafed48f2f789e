//! Sorts nodes into kinds, to tell the usual ones from those that differ.

use kraftlint_reading::sort::{Groups, StableSort as _};

/// The most common kind first: one item with each key. Nearly always, all nodes are alike.
pub(super) fn by_count<T, K: Ord>(items: impl Iterator<Item = T>, key: impl Fn(&T) -> K) -> Vec<T> {
    let mut groups = Groups::default();
    for (position, item) in items.enumerate() {
        groups.add(key(&item), (position, item));
    }

    let mut kinds = Vec::from_iter(groups.into_values());
    kinds.order_by_key(|kind| (std::cmp::Reverse(kind.len()), kind.first().map(|(position, _)| *position)));
    kinds.into_iter().filter_map(|kind| kind.into_iter().next()).map(|(_, item)| item).collect()
}
