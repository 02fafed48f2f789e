//! What a node sets, leaves blank or lacks.

use crate::base::prelude::*;

/// True for a blank text. A text with unknown parts is not blank.
pub(super) fn is_blank(text: &Text) -> bool {
    text.as_str().trim().is_empty()
}

/// True when a part of a text is not known.
pub(super) fn is_partly_known(text: &Text) -> bool {
    text.as_str().has_hole()
}

/// True when a key is set to something, or may be.
pub(super) fn has(node: &Node, key: &str) -> bool {
    node.settings.get(key).is_some_and(|s| !is_blank(&s.value))
}

/// The settings that come from the container's variables.
pub(super) fn from_variables(node: &Node) -> impl Iterator<Item = &Setting> {
    node.settings.iter().filter(|s| s.mapped_key.is_some())
}

/// The keys that a KRaft node needs and that neither its variables nor its files set.
pub(super) fn lacking(node: &Node) -> Vec<&'static str> {
    const NEEDED: [(&str, &[&str]); 4] = [
        ("process.roles", &[]),
        ("node.id", &["broker.id"]),
        ("controller.listener.names", &[]),
        ("controller.quorum.voters", &["controller.quorum.bootstrap.servers"]),
    ];
    let lacks = |(key, others): &(&'static str, &[&str])| {
        (!has(node, key) && !others.iter().any(|k| has(node, k))).then_some(*key)
    };
    NEEDED.iter().filter_map(lacks).collect()
}
