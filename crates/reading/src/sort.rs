//! Sorting, grouping by key, and grouping with disjoint sets, written to keep the binary small and quick to compile.
//!
//! Each call of the standard sort with a closure adds 7 KB of machine code, and each instantiation of `BTreeMap` 9 KB. The functions
//! here share one copy of the standard sort, which sorts the indices of the items.

use std::cmp::Ordering;

/// Replacements for `sort`, `sort_by` and `sort_by_key`. Equal items keep their order.
pub trait StableSort<T> {
    /// Sorts with a function that compares two items.
    fn order_by(&mut self, compare: impl Fn(&T, &T) -> Ordering);

    /// Sorts by a key, which is computed for each comparison.
    fn order_by_key<K: Ord>(&mut self, key: impl Fn(&T) -> K) {
        self.order_by(|a, b| key(a).cmp(&key(b)));
    }

    /// Sorts the items in their natural order.
    fn order(&mut self)
    where
        T: Ord,
    {
        self.order_by(T::cmp);
    }
}

#[expect(clippy::indexing_slicing, reason = "all indices are below the length")]
impl<T> StableSort<T> for [T] {
    fn order_by(&mut self, compare: impl Fn(&T, &T) -> Ordering) {
        if let Some(indices) = sorted_indices(self.len(), &|a, b| compare(&self[a], &self[b])) {
            apply_permutation(indices, &mut |a, b| self.swap(a, b));
        }
    }
}

/// Returns the indices `0..length` sorted by `compare`, or `None` if they are already in order.
fn sorted_indices(length: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Option<Vec<usize>> {
    if (1..length).all(|index| compare(index - 1, index).is_le()) {
        return None;
    }

    let mut indices = Vec::from_iter(0..length);
    indices.sort_by(|a, b| compare(*a, *b));
    Some(indices)
}

/// Moves the item at index `sources[i]` to index `i`, with at most one swap for each item.
#[expect(clippy::indexing_slicing, reason = "all indices are below the length")]
fn apply_permutation(mut sources: Vec<usize>, swap: &mut dyn FnMut(usize, usize)) {
    for cycle_start in 0..sources.len() {
        let mut target = cycle_start;
        loop {
            // A finished index points to itself, so that its cycle is not followed again.
            let source = std::mem::replace(&mut sources[target], target);
            if source == cycle_start {
                break;
            }
            swap(target, source);
            target = source;
        }
    }
}

/// Returns the items sorted and without duplicates.
pub fn distinct<T: Ord>(items: impl IntoIterator<Item = T>) -> Vec<T> {
    let mut items = Vec::from_iter(items);
    items.order();
    items.dedup();
    items
}

/// Collects values by key. Iteration yields the groups in key order, and the values of each group in insertion order.
pub struct Groups<K, V>(Vec<(K, V)>);

impl<K, V> Default for Groups<K, V> {
    fn default() -> Self {
        Groups(Vec::new())
    }
}

impl<K: Ord, V> Groups<K, V> {
    /// Adds `value` to the group of `key`.
    pub fn add(&mut self, key: K, value: V) {
        self.0.push((key, value));
    }

    /// Returns the groups in key order, without their keys.
    pub fn into_values(self) -> impl Iterator<Item = Vec<V>> {
        self.into_iter().map(|(_, values)| values)
    }
}

impl<K: Ord, V> IntoIterator for Groups<K, V> {
    type Item = (K, Vec<V>);
    type IntoIter = std::vec::IntoIter<Self::Item>;

    fn into_iter(mut self) -> Self::IntoIter {
        self.0.order_by(|a, b| a.0.cmp(&b.0));

        let mut groups: Vec<Self::Item> = Vec::new();
        for (key, value) in self.0 {
            match groups.last_mut() {
                Some((last_key, values)) if *last_key == key => values.push(value),
                _ => groups.push((key, vec![value])),
            }
        }
        groups.into_iter()
    }
}

/// A union-find structure, which partitions the numbers `0..count` into sets.
#[derive(Debug)]
pub struct DisjointSets {
    /// The parent of each number. The smallest number of a set is its root, and its own parent.
    parents: Vec<usize>,
}

impl DisjointSets {
    /// Puts each of the numbers `0..count` in a set of its own.
    pub fn new(count: usize) -> DisjointSets {
        DisjointSets { parents: (0..count).collect() }
    }

    /// Returns the smallest number in the set that contains `member`.
    pub fn find(&mut self, mut member: usize) -> usize {
        while let Some(&parent) = self.parents.get(member) {
            if parent == member {
                break;
            }

            // Path halving shortens later searches.
            let grandparent = self.parents.get(parent).copied().unwrap_or(parent);
            if let Some(slot) = self.parents.get_mut(member) {
                *slot = grandparent;
            }
            member = grandparent;
        }
        member
    }

    /// Merges the sets that contain `a` and `b`.
    pub fn join(&mut self, a: usize, b: usize) {
        let (root_a, root_b) = (self.find(a), self.find(b));
        if let Some(slot) = self.parents.get_mut(root_a.max(root_b)) {
            *slot = root_a.min(root_b);
        }
    }

    /// Returns all sets, ordered by their smallest number. Each set is in ascending order.
    pub fn sets(&mut self) -> Vec<Vec<usize>> {
        let mut by_root = Groups::default();
        for member in 0..self.parents.len() {
            by_root.add(self.find(member), member);
        }
        by_root.into_values().collect()
    }
}

#[cfg(test)]
mod tests {
    use std::collections::{BTreeMap, BTreeSet};

    use proptest::collection::vec;

    use super::*;

    proptest::proptest! {
        #[test]
        fn agrees_with_the_standard_library(pairs in vec((0..9_u8, 0..9_u8), 0..60)) {
            let (mut ours, mut theirs) = (pairs.clone(), pairs.clone());
            ours.order_by_key(|(key, _)| *key);
            theirs.sort_by_key(|(key, _)| *key);
            assert_eq!(ours, theirs);

            assert_eq!(distinct(&pairs), Vec::from_iter(BTreeSet::from_iter(&pairs)));

            let (mut groups, mut map) = (Groups::default(), BTreeMap::<_, Vec<_>>::new());
            for (key, value) in pairs {
                groups.add(key, value);
                map.entry(key).or_default().push(value);
            }
            assert_eq!(Vec::from_iter(groups), Vec::from_iter(map));
        }
    }
}
