//! Looks up the effective entries of mappings: merge keys (`<<`) are applied, and the last of several equal keys wins.

use std::ops::ControlFlow;

use super::YamlTree;
use super::node::{NodeId, NodeShape};
use super::scalar_type::ScalarType;
use crate::hash::HashSet;

/// A key and its value in a mapping whose merge keys are applied.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct MappingEntry {
    /// The key. For a merged entry, this is a node of the mapping that it was merged from.
    pub key: NodeId,
    /// The value, which may be an alias.
    pub value: NodeId,
    /// The alias that merged the entry, such as `*base` in `<<: *base`. If merges are nested, this is the outermost alias.
    pub merged_by: Option<NodeId>,
}

/// A key and its value.
type Pair = (NodeId, NodeId);

/// A mapping before its merge keys are applied.
struct WrittenMapping<'t> {
    has_merge_key: bool,
    has_duplicate_key: bool,
    pairs: &'t [Pair],
}

/// A node that contributes entries: the requested mapping, a value of `<<`, or an item of such a value.
#[derive(Clone, Copy)]
struct MergeSource {
    node: NodeId,
    /// The outermost alias on the way to `node`.
    alias: Option<NodeId>,
    /// Whether `node` is the direct value of a `<<`, which may be a list of mappings.
    may_be_list: bool,
}

impl YamlTree {
    /// Returns the entries of a mapping with merge keys applied, following an alias.
    ///
    /// The mapping's own entries come first, in file order, and override merged ones. An earlier merged mapping
    /// overrides a later one. Merging is shallow.
    pub fn entries(&self, mapping: NodeId) -> Vec<MappingEntry> {
        let Some(written) = self.written_mapping(mapping) else { return Vec::new() };
        if written.has_merge_key || written.has_duplicate_key {
            return self.merged_entries(mapping);
        }
        written.pairs.iter().map(|&(key, value)| MappingEntry { key, value, merged_by: None }).collect()
    }

    /// Returns the entry that [`YamlTree::entries`] has for `key`, without collecting the others.
    pub fn get(&self, mapping: NodeId, key: &str) -> Option<MappingEntry> {
        let mapping = self.resolve(mapping)?;
        let written = self.written_mapping(mapping)?;
        if !written.has_merge_key {
            let (key, value) = self.find_last_pair(mapping, written.pairs, key.as_bytes())?;
            return Some(MappingEntry { key, value, merged_by: None });
        }

        self.visit_merge_sources(mapping, |source, pairs| {
            match self.find_last_pair(source.node, pairs, key.as_bytes()) {
                Some((key, value)) => {
                    ControlFlow::Break(MappingEntry { key, value, merged_by: source.alias })
                }
                None => ControlFlow::Continue(()),
            }
        })
    }

    /// Returns `true` if `key` is the merge key `<<`. A quoted `"<<"` is an ordinary key.
    pub fn is_merge_key(&self, key: NodeId) -> bool {
        self.scalar_bytes(key) == Some(b"<<") && self.scalar_type(key) == Some(ScalarType::Merge)
    }

    /// Returns `true` for a valid value of `<<`: a mapping or a list of mappings.
    pub(super) fn can_be_merged(&self, value: NodeId) -> bool {
        // An alias without a target is accepted, because it is reported separately.
        let may_be_mapping = |id: NodeId| self.resolve(id).is_none_or(|id| self.is_mapping(id));
        may_be_mapping(value)
            || (self.is_sequence(value) && self.items(value).iter().all(|item| may_be_mapping(*item)))
    }

    /// Returns a mapping as it is written, following an alias, or `None` for any other node.
    fn written_mapping(&self, id: NodeId) -> Option<WrittenMapping<'_>> {
        match self.node(self.resolve(id)?).shape {
            NodeShape::Mapping { has_merge_key, has_duplicate_key, pairs } => {
                Some(WrittenMapping { has_merge_key, has_duplicate_key, pairs: pairs.slice(&self.pairs) })
            }
            _ => None,
        }
    }

    /// Returns the effective entries of a mapping that has merge keys or duplicate keys.
    fn merged_entries(&self, mapping: NodeId) -> Vec<MappingEntry> {
        let mut entries = Vec::new();
        let mut names = HashSet::default();
        self.visit_merge_sources::<()>(mapping, |source, pairs| {
            // Go backwards so that the last of several equal keys wins, and then restore the file order.
            let first_new = entries.len();
            for &(key, value) in pairs.iter().rev() {
                if !self.is_merge_key(key) && self.key_bytes(key).is_none_or(|name| names.insert(name)) {
                    entries.push(MappingEntry { key, value, merged_by: source.alias });
                }
            }
            reverse_from(&mut entries, first_new);
            ControlFlow::Continue(())
        });
        entries
    }

    /// Returns the last of the `pairs` of `mapping` whose key is `name`, ignoring merge keys.
    fn find_last_pair(&self, mapping: NodeId, pairs: &[Pair], name: &[u8]) -> Option<Pair> {
        // Most files have no large mapping, and then the id need not be hashed.
        if !self.sorted_keys.is_empty()
            && let Some(sorted_positions) = self.sorted_keys.get(&mapping)
        {
            return self.find_last_pair_in_index(sorted_positions, pairs, name);
        }
        pairs
            .iter()
            .rev()
            .copied()
            .find(|(key, _)| self.key_bytes(*key) == Some(name) && !self.is_merge_key(*key))
    }

    /// Like [`YamlTree::find_last_pair`], but with a binary search in the positions of the pairs, sorted by key.
    fn find_last_pair_in_index(&self, sorted_positions: &[u32], pairs: &[Pair], name: &[u8]) -> Option<Pair> {
        let end = sorted_positions.partition_point(|position| {
            let key = pairs.get(*position as usize).and_then(|(key, _)| self.key_bytes(*key));
            key.is_some_and(|key| key <= name)
        });

        for position in sorted_positions.get(..end)?.iter().rev() {
            let (key, value) = *pairs.get(*position as usize)?;
            if self.key_bytes(key) != Some(name) {
                break;
            }
            if !self.is_merge_key(key) {
                return Some((key, value));
            }
        }
        None
    }

    /// Calls `visit` with the pairs of `mapping` and of every mapping that it merges, in order of precedence.
    /// Stops as soon as `visit` breaks, and returns the value that it breaks with.
    fn visit_merge_sources<'t, T>(
        &'t self,
        mapping: NodeId,
        mut visit: impl FnMut(MergeSource, &'t [Pair]) -> ControlFlow<T>,
    ) -> Option<T> {
        let mut stack = vec![MergeSource { node: self.resolve(mapping)?, alias: None, may_be_list: false }];
        let mut expanded_mappings = HashSet::default();
        while let Some(mut source) = stack.pop() {
            let Some(id) = self.resolve(source.node) else { continue };
            if id != source.node {
                source.alias = source.alias.or(Some(source.node));
                source.node = id;
            }

            let first_new = stack.len();
            if let Some(WrittenMapping { has_merge_key, pairs, .. }) = self.written_mapping(id) {
                // Several aliases may lead to the same mapping, but its merge keys are only followed once.
                if has_merge_key && !expanded_mappings.insert(id) {
                    continue;
                }
                if let ControlFlow::Break(result) = visit(source, pairs) {
                    return Some(result);
                }
                if has_merge_key {
                    let merges = pairs.iter().filter(|(key, _)| self.is_merge_key(*key));
                    stack.extend(merges.map(|&(_, node)| MergeSource { node, may_be_list: true, ..source }));
                }
            } else if source.may_be_list {
                let items = self.items(id).iter();
                stack.extend(items.map(|&node| MergeSource { node, may_be_list: false, ..source }));
            }
            // The first of the new sources must be popped first.
            reverse_from(&mut stack, first_new);
        }
        None
    }
}

/// Reverses the order of the items from index `start` on.
fn reverse_from<T>(items: &mut [T], start: usize) {
    if let Some(tail) = items.get_mut(start..) {
        tail.reverse();
    }
}
