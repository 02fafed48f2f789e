//! Looks up and traverses the nodes of a [`YamlTree`].

use kraftlint_reading::container::CommandWords;
use kraftlint_reading::text::Text;
use kraftlint_reading::yaml::{NodeId, YamlKind, YamlTree};

/// Returns the value that is reached by following `keys` down from the mapping `from`.
// RENAME node_at_path
pub(crate) fn at(tree: &YamlTree, from: NodeId, keys: &[&str]) -> Option<NodeId> {
    keys.iter().try_fold(from, |node, key| tree.get(node, key).map(|entry| entry.value))
}

/// Returns the items of a sequence, following an alias. Any other node has none.
// RENAME sequence_items
pub(crate) fn items(tree: &YamlTree, node: Option<NodeId>) -> Vec<NodeId> {
    match node.and_then(|node| tree.resolve(node)).map(|node| tree.kind(node)) {
        Some(YamlKind::Sequence(items)) => items.to_vec(),
        _ => Vec::new(),
    }
}

/// Returns the sequence at `keys` as the words of a command, or `None` if it has no scalars.
// RENAME command_words_at
pub(crate) fn words(tree: &YamlTree, from: NodeId, keys: &[&str]) -> Option<CommandWords> {
    let list = at(tree, from, keys)?;
    let words: Vec<Text> = items(tree, Some(list)).into_iter().filter_map(|word| tree.text(word)).collect();
    (!words.is_empty()).then(|| CommandWords { words, span: tree.span(list) })
}

/// Returns every node of a file, including keys. Aliases are not followed, since their targets are visited anyway.
// RENAME all_nodes
pub(crate) fn nodes(tree: &YamlTree) -> impl Iterator<Item = NodeId> {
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
