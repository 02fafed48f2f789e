//! Reads the fields of a YAML document: by their path, as a list, or as texts.

use reading::container::Words;
use reading::source::Span;
use reading::text::Text;
use reading::yaml::{Kind, NodeId, Problem, Tree};

/// The value at a path of keys.
pub(crate) fn at(tree: &Tree, from: NodeId, keys: &[&str]) -> Option<NodeId> {
    keys.iter().try_fold(from, |node, key| tree.get(node, key).map(|entry| entry.value))
}

pub(crate) fn items(tree: &Tree, node: Option<NodeId>) -> Vec<NodeId> {
    match node.and_then(|node| tree.resolve(node)).map(|node| tree.kind(node)) {
        Some(Kind::Sequence(items)) => items.to_vec(),
        _ => Vec::new(),
    }
}

/// A list of texts, such as a command.
pub(crate) fn words(tree: &Tree, from: NodeId, keys: &[&str]) -> Option<Words> {
    let list = at(tree, from, keys)?;
    let words: Vec<Text> = items(tree, Some(list)).into_iter().filter_map(|word| tree.text(word)).collect();
    (!words.is_empty()).then(|| Words { words, span: tree.span(list) })
}

/// The texts in a mapping.
pub(crate) fn texts(tree: &Tree, node: Option<NodeId>) -> Vec<(String, String)> {
    let text = |node: NodeId| Some(tree.str(node)?.to_owned());
    let entries = node.into_iter().flat_map(|node| tree.entries(node));
    entries.filter_map(|entry| Some((text(entry.key)?, text(entry.value)?))).collect()
}

/// The first fault at which kubectl's parser stops: its place, what is wrong, and the construct around it.
pub(crate) fn syntax_error(tree: &Tree) -> Option<(Span, String, Option<Span>)> {
    tree.problems().iter().find_map(|problem| match problem {
        Problem::Syntax { span, message, inside } => Some((*span, message.clone(), *inside)),
        Problem::UnknownAlias { alias } => {
            Some((tree.span(*alias), "there is no anchor before this alias".to_owned(), None))
        }
        // Only Compose refuses the rest, such as an empty document.
        Problem::Refused { span, message } if message.starts_with("there is a tab") => {
            Some((*span, message.clone(), None))
        }
        _ => None,
    })
}

/// The objects of Kubernetes in a file: each document, or each item of a `List` or a `StatefulSetList`.
pub(crate) fn objects(tree: &Tree) -> impl Iterator<Item = NodeId> {
    tree.documents().iter().flat_map(|root| {
        match at(tree, *root, &["kind"]).and_then(|kind| tree.str(kind)) {
            Some(kind) if kind.ends_with("List") => items(tree, at(tree, *root, &["items"])),
            _ => vec![*root],
        }
    })
}

/// Every key and value in a file, at any depth. What an alias refers to is among them anyway.
pub(crate) fn nodes(tree: &Tree) -> impl Iterator<Item = NodeId> {
    let mut rest: Vec<NodeId> = tree.documents().to_vec();
    std::iter::from_fn(move || {
        let node = rest.pop()?;
        match tree.kind(node) {
            Kind::Mapping(pairs) => rest.extend(pairs.iter().flat_map(|pair| [pair.0, pair.1])),
            Kind::Sequence(items) => rest.extend(items),
            _ => {}
        }
        Some(node)
    })
}
