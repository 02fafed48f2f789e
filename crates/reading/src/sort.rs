//! Sorting and grouping that are quick to compile.
//!
//! Each call of the standard sort with a closure adds 7 KB of machine code, and each kind of `BTreeMap` 9 KB. These functions share one
//! copy of the standard sort, which only moves the positions of the items.

use std::cmp::Ordering;

/// Like `sort`, `sort_by` and `sort_by_key`. Equal items keep their order.
pub trait StableSort<T> {
    /// Sorts with a function that compares two items.
    fn order_by(&mut self, compare: impl Fn(&T, &T) -> Ordering);

    /// Sorts by a key, which is computed for each comparison.
    fn order_by_key<K: Ord>(&mut self, key: impl Fn(&T) -> K) {
        self.order_by(|a, b| key(a).cmp(&key(b)));
    }

    /// Sorts by the items themselves.
    fn order(&mut self)
    where
        T: Ord,
    {
        self.order_by(T::cmp);
    }
}

#[expect(clippy::indexing_slicing, reason = "all positions are below the length")]
impl<T> StableSort<T> for [T] {
    fn order_by(&mut self, compare: impl Fn(&T, &T) -> Ordering) {
        if let Some(positions) = sorted_positions(self.len(), &|a, b| compare(&self[a], &self[b])) {
            arrange(positions, &mut |a, b| self.swap(a, b));
        }
    }
}

/// For each place, the position of the item that belongs there. `None` if the items are sorted already.
fn sorted_positions(length: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Option<Vec<usize>> {
    if (1..length).all(|at| compare(at - 1, at).is_le()) {
        return None;
    }

    let mut positions = Vec::from_iter(0..length);
    positions.sort_by(|a, b| compare(*a, *b));
    Some(positions)
}

/// Moves each item to its place, with at most one swap for each.
#[expect(clippy::indexing_slicing, reason = "all positions are below the length")]
fn arrange(mut positions: Vec<usize>, swap: &mut dyn FnMut(usize, usize)) {
    for start in 0..positions.len() {
        let mut place = start;
        loop {
            let source = std::mem::replace(&mut positions[place], place);
            if source == start {
                break;
            }
            swap(place, source);
            place = source;
        }
    }
}

/// The items in order, each once.
pub fn distinct<T: Ord>(items: impl IntoIterator<Item = T>) -> Vec<T> {
    let mut items = Vec::from_iter(items);
    items.order();
    items.dedup();
    items
}

/// Collects values by key. The groups come out in the order of their keys, and their values in the order in which they were added.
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

    /// The groups without their keys.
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
                Some((last, values)) if *last == key => values.push(value),
                _ => groups.push((key, vec![value])),
            }
        }
        groups.into_iter()
    }
}

/// Disjoint sets of 0..n.
#[derive(Debug)]
pub struct DisjointSets {
    parent: Vec<usize>,
}

impl DisjointSets {
    /// Each number in a set of its own.
    pub fn new(n: usize) -> DisjointSets {
        DisjointSets { parent: (0..n).collect() }
    }

    /// The smallest number in the set of `i`.
    pub fn find(&mut self, mut i: usize) -> usize {
        while let Some(&p) = self.parent.get(i) {
            if p == i {
                break;
            }
            let grand = self.parent.get(p).copied().unwrap_or(p);
            if let Some(slot) = self.parent.get_mut(i) {
                *slot = grand;
            }
            i = grand;
        }
        i
    }

    /// Makes one set of two.
    pub fn join(&mut self, a: usize, b: usize) {
        let (a, b) = (self.find(a), self.find(b));
        if let Some(slot) = self.parent.get_mut(a.max(b)) {
            *slot = a.min(b);
        }
    }

    /// All sets.
    pub fn sets(&mut self) -> Vec<Vec<usize>> {
        let mut out = Groups::default();
        for i in 0..self.parent.len() {
            out.add(self.find(i), i);
        }
        out.into_values().collect()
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
