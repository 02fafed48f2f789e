//! The nodes of one setup, with tables that find a script's own nodes without a look at all the others.

use crate::shared::prelude::*;

#[derive(Default)]
pub(super) struct NearbyNodes<'m> {
    pub(super) all: Vec<&'m Node>,
    pub(super) by_file: HashMap<FileId, Vec<&'m Node>>,
    pub(super) by_number: HashMap<u32, Vec<&'m Node>>,
    /// By the last word of each of their names.
    by_word: HashMap<&'m str, Vec<&'m Node>>,
}

impl<'m> NearbyNodes<'m> {
    pub(super) fn new(all: Vec<&'m Node>) -> NearbyNodes<'m> {
        let mut nearby = NearbyNodes::default();
        for node in &all {
            nearby.by_file.entry(node.anchor.file).or_default().push(node);
            if let Some(number) = by_name::host_number(&node.name) {
                nearby.by_number.entry(number).or_default().push(node);
            }
            for word in names(node).filter_map(|name| words(name).next_back()) {
                nearby.by_word.entry(word).or_default().push(node);
            }
        }
        NearbyNodes { all, ..nearby }
    }

    /// A few nodes, among which are all that [`is_named_in`] `text`.
    pub(super) fn candidates(&self, text: &str) -> Vec<&'m Node> {
        let mut nodes =
            Vec::from_iter(words(text).filter_map(|word| self.by_word.get(word)).flatten().copied());
        nodes.order_by_key(|node| node.at);
        nodes.dedup();
        nodes
    }
}

/// Does `text` have one of the node's names as a whole word?
pub(super) fn is_named_in(node: &Node, text: &str) -> bool {
    names(node).any(|name| {
        text.split_once(name).is_some_and(|(before, after)| {
            !before.ends_with(char::is_alphanumeric) && !after.starts_with(char::is_alphanumeric)
        })
    })
}

/// Its address, and the numbered parts of its name.
fn names(node: &Node) -> impl Iterator<Item = &str> {
    let address = node.machine_address();
    let short = address.filter(|host| !address::is_ip(host)).and_then(|host| host.split('.').next());
    let parts = node.name.split('/').chain(short);
    parts.filter(|part| part.ends_with(|c: char| c.is_ascii_digit())).chain(address)
}

fn words(text: &str) -> impl DoubleEndedIterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric())
}
