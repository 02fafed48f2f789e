//! What `!reset` and `!override` in a service remove from earlier documents.

use super::field::Field;
use super::merged_files::{FieldLayer, ScopedNode, TagReset, TopLevelSection};
use super::values::InterpolatedFile;
use crate::yaml::{self, NodeId};

/// Records tags in mappings that `<<` merges into a service: they apply there too, even if the service
/// overrides the value (`loader/reset.go`, `resolveReset`).
pub(super) fn tags_below_merge(
    values: &InterpolatedFile,
    name: &str,
    service: NodeId,
    scope: u32,
    resets: &mut Vec<TagReset>,
) {
    let tree = values.tree();
    // Compose sees a path through `<<` as the path of the mapping that contains it.
    if merges(tree, service).any(|at| has_tagged_merge(values, at)) {
        resets.push(TagReset::Item(TopLevelSection::Services, name.into()));
    }
    for merged in merges(tree, service).skip(1) {
        for (key, value, is_removed) in written(values, merged) {
            let Some((word, field)) = tree.str(key).and_then(|word| Some((word, Field::named(word)?))) else {
                continue;
            };
            if is_removed || values.is_override(value) {
                resets.push(TagReset::Field(name.into(), field));
            } else if tree.get(service, word).is_none_or(|e| e.value != value) {
                tags_of_entries(values, name, field, value, scope, resets);
            }
        }
    }
}

/// A mapping, the one that it merges by `<<`, the one that this merges, and so on. A chain is no longer than
/// the file.
fn merges(tree: &yaml::YamlTree, mapping: NodeId) -> impl Iterator<Item = NodeId> {
    std::iter::successors(tree.resolve(mapping), |at| {
        tree.resolve(pairs(tree, *at).iter().find(|p| tree.is_merge_key(p.0))?.1)
    })
}

/// True if a mapping that `<<` merges has a tag itself.
fn has_tagged_merge(values: &InterpolatedFile, mapping: NodeId) -> bool {
    let tree = values.tree();
    written(values, mapping)
        .any(|(key, value, is_removed)| tree.is_merge_key(key) && (is_removed || values.is_override(value)))
}

/// Records tags on the entries of a mapping in a field.
pub(super) fn tags_of_entries(
    values: &InterpolatedFile,
    name: &str,
    field: Field,
    mapping: NodeId,
    scope: u32,
    resets: &mut Vec<TagReset>,
) {
    let tree = values.tree();
    if merges(tree, mapping).any(|at| has_tagged_merge(values, at)) {
        resets.push(TagReset::Field(name.into(), field));
    }
    for (key, inner, is_removed) in merges(tree, mapping).flat_map(|node| written(values, node)) {
        if is_removed || values.is_override(inner) {
            let at = ScopedNode { file: tree.file(), node: key, scope };
            let (is_null, drops, is_base) = (false, Some(0), false);
            let layer = FieldLayer { field, key, at, is_null, drops, is_base, document: 0, main: 0 };
            resets.push(TagReset::Entry(name.into(), layer));
        }
    }
}

/// The keys and values of a mapping as written, and whether a `!reset` removes each of them.
fn written(values: &InterpolatedFile, mapping: NodeId) -> impl Iterator<Item = (NodeId, NodeId, bool)> {
    let kept = pairs(values.tree(), mapping).iter().map(|p| (p.0, p.1, false));
    kept.chain(values.file.removed(mapping).map(|p| (p.0, p.1, true)))
}

/// The pairs of a mapping that are not removed.
fn pairs(tree: &yaml::YamlTree, node: NodeId) -> &[(NodeId, NodeId)] {
    match tree.kind(node) {
        yaml::YamlKind::Mapping(pairs) => pairs,
        _ => &[],
    }
}
