//! The value that most nodes have.

use crate::base::prelude::*;

/// A value that more than half of the votes are for.
pub(crate) struct Majority<'m, V> {
    pub(crate) value: V,
    pub(crate) nodes: Vec<&'m Node>,
}

impl<'m, V: Ord> Majority<'m, V> {
    pub(crate) fn among(votes: impl IntoIterator<Item = (&'m Node, V)>) -> Option<Majority<'m, V>> {
        let (mut by_value, mut all) = (Groups::default(), 0);
        for (node, value) in votes {
            by_value.add(value, node);
            all += 1;
        }
        let (value, nodes) = by_value.into_iter().find(|(_, nodes)| 2 * nodes.len() > all)?;
        Some(Majority { value, nodes })
    }

    pub(crate) fn has_several(&self) -> bool {
        self.nodes.len() > 1
    }
}

/// `k1 and k2 have 9093`
pub(crate) fn have(nodes: &[&Node], what: impl std::fmt::Display) -> String {
    match nodes {
        [only] => format!("{only} has {what}"),
        [first, second, rest @ ..] if rest.len() > 2 => {
            format!("{first}, {second} and {} other nodes have {what}", rest.len())
        }
        _ => format!("{} have {what}", join_nodes(nodes)),
    }
}
