//! Flattens YAML into entries with dotted keys, as Spring and Quarkus do.

use super::program::ProgramEntry;
use super::spring_binding;
use kraftlint_reading::text::Text;
use kraftlint_reading::yaml::{NodeId, YamlKind, YamlTree};

/// How YAML values become entries.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum YamlReading {
    /// Keeps values as they are written. Mappings in lists are skipped, because applications have no client settings there.
    AsWritten,
    /// Like `AsWritten`, but converts values as Spring does, so that `yes` becomes `true`.
    AsSpring,
    /// Like `AsWritten`, but includes mappings in lists, with their index in the key: `kafka.clusters.0.name`.
    WithListItems,
}

/// Returns the entries of all documents, including those of mappings in lists.
pub(super) fn all_entries(tree: &YamlTree) -> Vec<ProgramEntry> {
    documents(tree, YamlReading::WithListItems).flatten().collect()
}

/// Returns the entries of each document.
pub(super) fn documents(tree: &YamlTree, reading: YamlReading) -> impl Iterator<Item = Vec<ProgramEntry>> {
    tree.documents().iter().map(move |root| {
        let mut entries = Vec::new();
        flatten(tree, *root, "", reading, &mut entries);
        entries
    })
}

/// Adds the entries below `mapping`, whose own dotted key is `prefix`.
fn flatten(
    tree: &YamlTree,
    mapping: NodeId,
    prefix: &str,
    reading: YamlReading,
    entries: &mut Vec<ProgramEntry>,
) {
    for entry in tree.entries(mapping) {
        let Some(name) = tree.str(entry.key) else { continue };
        // `"[a.b]"` is a key that contains a dot.
        let name = name.strip_prefix('[').and_then(|name| name.strip_suffix(']')).unwrap_or(name);
        let key = if prefix.is_empty() { name.to_owned() } else { [prefix, ".", name].concat() };

        let value = match tree.resolve(entry.value).map(|id| tree.kind(id)) {
            Some(YamlKind::Mapping(_)) => {
                flatten(tree, entry.value, &key, reading, entries);
                continue;
            }
            Some(YamlKind::Sequence(items))
                if reading == YamlReading::WithListItems
                    && items.iter().any(|item| tree.is_mapping(*item)) =>
            {
                for (i, item) in items.iter().enumerate() {
                    flatten(tree, *item, &format!("{key}.{i}"), reading, entries);
                }
                continue;
            }
            Some(YamlKind::Sequence(items)) => Some(join_scalars(tree, entry.value, items)),
            _ if reading == YamlReading::AsSpring => spring_binding::bound_value(tree, entry.value),
            _ => tree.text(entry.value),
        };
        if let Some(value) = value {
            entries.push(ProgramEntry { key: Text::decoded(key, tree.span(entry.key)), value });
        }
    }
}

/// Joins the scalars among the `items` of `list` with commas.
fn join_scalars(tree: &YamlTree, list: NodeId, items: &[NodeId]) -> Text {
    let mut joined = Text::empty_at(tree.span(list));
    for (i, item) in items.iter().filter_map(|item| tree.text(*item)).enumerate() {
        if i > 0 {
            joined.push_decoded(",", item.place());
        }
        joined.push(item.slice());
    }
    joined
}
