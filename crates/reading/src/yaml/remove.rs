//! Removes nodes from a [`YamlTree`], as Compose's `!reset` tag requires.

use super::YamlTree;
use super::node::{IndexRange, NodeId, NodeShape};

impl YamlTree {
    /// Removes every sequence item and every mapping entry for whose value `should_remove` returns `true`.
    ///
    /// Returns the removed mapping entries as `(mapping, key, value)`, ordered by mapping. Their node ids stay valid.
    pub fn remove_values(
        &mut self,
        should_remove: impl Fn(&YamlTree, NodeId) -> bool,
    ) -> Vec<(NodeId, NodeId, NodeId)> {
        let mut removed_entries = Vec::new();
        for id in (0..self.nodes.len()).map(NodeId::from_index) {
            match self.node(id).shape {
                NodeShape::Sequence(items) => {
                    let old_items = items.slice(&self.items).iter().copied();
                    let kept: Vec<NodeId> = old_items.filter(|item| !should_remove(self, *item)).collect();
                    let items = overwrite_start(&mut self.items, items, &kept);
                    self.set_shape(id, NodeShape::Sequence(items));
                }
                NodeShape::Mapping { has_merge_key, has_duplicate_key, pairs } => {
                    let old_pairs = pairs.slice(&self.pairs).iter().copied();
                    let (removed, kept): (Vec<_>, Vec<_>) =
                        old_pairs.partition(|(_, value)| should_remove(self, *value));
                    if removed.is_empty() {
                        continue;
                    }

                    let pairs = overwrite_start(&mut self.pairs, pairs, &kept);
                    // The positions in the index are now out of date. Lookups fall back to a linear search.
                    self.sorted_keys.remove(&id);
                    self.set_shape(id, NodeShape::Mapping { has_merge_key, has_duplicate_key, pairs });
                    removed_entries.extend(removed.into_iter().map(|(key, value)| (id, key, value)));
                }
                NodeShape::Scalar { .. } | NodeShape::Alias(_) => {}
            }
        }
        removed_entries
    }

    fn set_shape(&mut self, id: NodeId, shape: NodeShape) {
        if let Some(node) = self.node_mut(id) {
            node.shape = shape;
        }
    }
}

/// Copies `kept` to the start of `range` in `buffer`, and returns the range that the copy occupies.
fn overwrite_start<T: Copy>(buffer: &mut [T], range: IndexRange, kept: &[T]) -> IndexRange {
    let start = range.start as usize;
    for (slot, item) in buffer.iter_mut().skip(start).zip(kept) {
        *slot = *item;
    }
    IndexRange::new(start, start + kept.len())
}
