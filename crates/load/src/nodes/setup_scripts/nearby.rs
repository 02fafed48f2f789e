//! Indexes the nodes of one setup by file, number and name, so that a script need not be compared with every node.

use crate::shared::prelude::*;

/// The nodes near a script, with lookup tables.
#[derive(Default)]
pub(super) struct NearbyNodes<'m> {
    pub(super) all: Vec<&'m Node>,
    /// By the file that defines the node.
    pub(super) by_file: HashMap<FileId, Vec<&'m Node>>,
    /// By the host number in the node's name, such as 2 for `kafka2/server`.
    pub(super) by_number: HashMap<u32, Vec<&'m Node>>,
    /// By the last word of each of the node's [`identifying_names`].
    by_last_word: HashMap<&'m str, Vec<&'m Node>>,
}

impl<'m> NearbyNodes<'m> {
    pub(super) fn new(all: Vec<&'m Node>) -> NearbyNodes<'m> {
        let mut nearby = NearbyNodes::default();
        for node in &all {
            nearby.by_file.entry(node.anchor.file).or_default().push(node);
            if let Some(number) = by_name::host_number(&node.name) {
                nearby.by_number.entry(number).or_default().push(node);
            }
            for word in identifying_names(node).filter_map(|name| words(name).next_back()) {
                nearby.by_last_word.entry(word).or_default().push(node);
            }
        }
        NearbyNodes { all, ..nearby }
    }

    /// Returns the nodes that `text` may name. This is a quick prefilter for [`is_named_in`], and may include other nodes.
    pub(super) fn possibly_named_in(&self, text: &str) -> Vec<&'m Node> {
        let mut nodes =
            Vec::from_iter(words(text).filter_map(|word| self.by_last_word.get(word)).flatten().copied());
        nodes.order_by_key(|node| node.node_ref);
        nodes.dedup();
        nodes
    }
}

/// Returns `true` if one of the [`identifying_names`] of `node` is in `text`, and its first occurrence is a whole word.
pub(super) fn is_named_in(node: &Node, text: &str) -> bool {
    identifying_names(node).any(|name| {
        text.split_once(name).is_some_and(|(before, after)| {
            !before.ends_with(char::is_alphanumeric) && !after.starts_with(char::is_alphanumeric)
        })
    })
}

/// Returns the names by which a script may refer to `node`.
///
/// These are its machine's address, and its short host name and the components of its name if they end in a digit, such as `kafka2`.
fn identifying_names(node: &Node) -> impl Iterator<Item = &str> {
    let address = node.machine_address();
    let short_host_name =
        address.filter(|host| !address::is_ip(host)).and_then(|host| host.split('.').next());
    let parts = node.name.split('/').chain(short_host_name);
    parts.filter(|part| part.ends_with(|c: char| c.is_ascii_digit())).chain(address)
}

fn words(text: &str) -> impl DoubleEndedIterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric())
}
