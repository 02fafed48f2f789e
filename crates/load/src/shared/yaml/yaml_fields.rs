//! Reads the fields of a YAML document: by their path, as a list, or as texts.

use kraftlint_reading::container::CommandWords;
use kraftlint_reading::text::Text;
use kraftlint_reading::yaml::{NodeId, YamlKind, YamlTree};

/// The value at a path of keys.
pub(crate) fn at(tree: &YamlTree, from: NodeId, keys: &[&str]) -> Option<NodeId> {
    keys.iter().try_fold(from, |node, key| tree.get(node, key).map(|entry| entry.value))
}

pub(crate) fn items(tree: &YamlTree, node: Option<NodeId>) -> Vec<NodeId> {
    match node.and_then(|node| tree.resolve(node)).map(|node| tree.kind(node)) {
        Some(YamlKind::Sequence(items)) => items.to_vec(),
        _ => Vec::new(),
    }
}

/// A list of texts, such as a command.
pub(crate) fn words(tree: &YamlTree, from: NodeId, keys: &[&str]) -> Option<CommandWords> {
    let list = at(tree, from, keys)?;
    let words: Vec<Text> = items(tree, Some(list)).into_iter().filter_map(|word| tree.text(word)).collect();
    (!words.is_empty()).then(|| CommandWords { words, span: tree.span(list) })
}

/// Every key and value in a file, at any depth. What an alias refers to is among them anyway.
pub(crate) fn nodes(tree: &YamlTree) -> impl Iterator<Item = NodeId> {
    nodes_below(tree, tree.documents().to_vec())
}

/// The same for a part of the file.
pub(crate) fn nodes_below(tree: &YamlTree, mut rest: Vec<NodeId>) -> impl Iterator<Item = NodeId> {
    std::iter::from_fn(move || {
        let node = rest.pop()?;
        match tree.kind(node) {
            YamlKind::Mapping(pairs) => rest.extend(pairs.iter().flat_map(|pair| [pair.0, pair.1])),
            YamlKind::Sequence(items) => rest.extend(items),
            _ => {}
        }
        Some(node)
    })
}
