//! Looks up and traverses the nodes of a [`YamlTree`].

use kraftlint_reading::container::CommandWords;
use kraftlint_reading::text::Text;
use kraftlint_reading::yaml::{NodeId, YamlKind, YamlTree};

/// Returns the value that is reached by following `keys` down from the mapping `from`.
pub(crate) fn node_at_path(tree: &YamlTree, from: NodeId, keys: &[&str]) -> Option<NodeId> {
    keys.iter().try_fold(from, |node, key| tree.get(node, key).map(|entry| entry.value))
}

/// Returns the items of a sequence, following an alias. Any other node has none.
pub(crate) fn sequence_items(tree: &YamlTree, node: Option<NodeId>) -> Vec<NodeId> {
    match node.and_then(|node| tree.resolve(node)).map(|node| tree.kind(node)) {
        Some(YamlKind::Sequence(items)) => items.to_vec(),
        _ => Vec::new(),
    }
}

/// Returns the sequence at `keys` as the words of a command, or `None` if it has no scalars.
pub(crate) fn command_words_at(tree: &YamlTree, from: NodeId, keys: &[&str]) -> Option<CommandWords> {
    let list = node_at_path(tree, from, keys)?;
    let words: Vec<Text> =
        sequence_items(tree, Some(list)).into_iter().filter_map(|word| tree.text(word)).collect();
    (!words.is_empty()).then(|| CommandWords { words, span: tree.span(list) })
}

/// Returns every node of a file, including keys. Aliases are not followed, since their targets are visited anyway.
pub(crate) fn all_nodes(tree: &YamlTree) -> impl Iterator<Item = NodeId> {
    nodes_below(tree, tree.documents().to_vec())
}

/// Returns the nodes in `stack` and all of their descendants, including keys. Aliases are not followed.
pub(crate) fn nodes_below(tree: &YamlTree, mut stack: Vec<NodeId>) -> impl Iterator<Item = NodeId> {
    std::iter::from_fn(move || {
        let node = stack.pop()?;
        match tree.kind(node) {
            YamlKind::Mapping(pairs) => stack.extend(pairs.iter().flat_map(|&(key, value)| [key, value])),
            YamlKind::Sequence(items) => stack.extend(items),
            _ => {}
        }
        Some(node)
    })
}
