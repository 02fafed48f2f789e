//! Finds the `!reset` and `!override` tags inside a service that remove values of earlier documents: those on the entries of a
//! field, and those that a merge key (`<<`) brings in.

use super::field::Field;
use super::merged_files::{FieldLayer, ScopedNode, TagReset, TopLevelSection};
use super::values::InterpolatedFile;
use crate::yaml::{NodeId, YamlKind, YamlTree};

/// Adds a reset for each tag in the mappings that `<<` merges into a service.
///
/// Such a tag applies to the service even if the service overrides the value (`loader/reset.go`, `resolveReset`).
pub(super) fn collect_merged_tags(
    values: &InterpolatedFile,
    service_name: &str,
    service: NodeId,
    scope: u32,
    resets: &mut Vec<TagReset>,
) {
    if has_tagged_merge(values, service) {
        resets.push(TagReset::Item(TopLevelSection::Services, service_name.into()));
    }

    let tree = values.tree();
    for merged in merge_chain(tree, service).skip(1) {
        for entry in written_entries(values, merged) {
            let Some(key) = tree.str(entry.key) else { continue };
            let Some(field) = Field::named(key) else { continue };
            if entry.is_tagged(values) {
                resets.push(TagReset::Field(service_name.into(), field));
            } else if tree.get(service, key).is_none_or(|effective| effective.value != entry.value) {
                // The caller only sees the effective value of a field, so it would miss the tags in an overridden one.
                collect_entry_tags(values, service_name, field, entry.value, scope, resets);
            }
        }
    }
}

/// Adds a reset for each tagged entry in the `mapping` of a field, such as `A: !reset null` in `environment`.
pub(super) fn collect_entry_tags(
    values: &InterpolatedFile,
    service_name: &str,
    field: Field,
    mapping: NodeId,
    scope: u32,
    resets: &mut Vec<TagReset>,
) {
    if has_tagged_merge(values, mapping) {
        resets.push(TagReset::Field(service_name.into(), field));
    }

    let tree = values.tree();
    let entries = merge_chain(tree, mapping).flat_map(|node| written_entries(values, node));
    for entry in entries.filter(|entry| entry.is_tagged(values)) {
        // `drops` gets its real count when the reset is applied to the earlier layers.
        let layer = FieldLayer {
            field,
            key: entry.key,
            value: ScopedNode { file: tree.file(), node: entry.key, scope },
            is_null: false,
            reset_layer_count: Some(0),
            is_base: false,
            document: 0,
            main_document: 0,
        };
        resets.push(TagReset::Entry(service_name.into(), layer));
    }
}

/// Returns `true` if the value of a `<<` in the merge chain of `mapping` is tagged, as in `<<: !override {…}`.
///
/// Compose applies such a tag to `mapping` as a whole.
fn has_tagged_merge(values: &InterpolatedFile, mapping: NodeId) -> bool {
    let tree = values.tree();
    merge_chain(tree, mapping)
        .flat_map(|node| written_entries(values, node))
        .any(|entry| tree.is_merge_key(entry.key) && entry.is_tagged(values))
}

/// Returns `mapping`, the mapping that it merges with `<<`, the one that this merges, and so on.
fn merge_chain(tree: &YamlTree, mapping: NodeId) -> impl Iterator<Item = NodeId> {
    std::iter::successors(tree.resolve(mapping), |node| {
        let (_, merged) = pairs(tree, *node).iter().find(|(key, _)| tree.is_merge_key(*key))?;
        tree.resolve(*merged)
    })
}

/// An entry of a mapping as it is written in the file.
struct WrittenEntry {
    key: NodeId,
    value: NodeId,
    /// Whether a `!reset` has removed the entry from the tree.
    is_reset: bool,
}

impl WrittenEntry {
    fn is_tagged(&self, values: &InterpolatedFile) -> bool {
        self.is_reset || values.is_override(self.value)
    }
}

/// Returns the entries of a mapping without expanding `<<`, followed by those that a `!reset` has removed.
fn written_entries(values: &InterpolatedFile, mapping: NodeId) -> impl Iterator<Item = WrittenEntry> {
    let kept = pairs(values.tree(), mapping).iter().map(|&(key, value)| WrittenEntry {
        key,
        value,
        is_reset: false,
    });
    let removed =
        values.file.reset_entries_of(mapping).map(|(key, value)| WrittenEntry { key, value, is_reset: true });
    kept.chain(removed)
}

/// Returns the keys and values of a mapping, and nothing for any other node.
fn pairs(tree: &YamlTree, node: NodeId) -> &[(NodeId, NodeId)] {
    match tree.kind(node) {
        YamlKind::Mapping(pairs) => pairs,
        _ => &[],
    }
}
