//! Applies go-yaml's restrictions on the names of anchors, and on how far aliases may expand a file.

use super::refuse;
use crate::yaml::YamlTree;
use crate::yaml::node::{IndexRange, NodeShape};
use crate::yaml::patches::DELETE;

/// A file that expands to at most this many nodes is always accepted.
const UNCHECKED_EXPANDED_NODES: u64 = 1000;
/// A file in which at most this many nodes come from aliases is always accepted.
const UNCHECKED_ALIASED_NODES: u64 = 100;

/// Up to this many expanded nodes, [`SMALL_FILE_ALIAS_PERCENT`] of them may come from aliases.
const SMALL_FILE_NODES: u64 = 400_000;
const SMALL_FILE_ALIAS_PERCENT: u64 = 99;
/// From this many expanded nodes on, only [`LARGE_FILE_ALIAS_PERCENT`] of them may come from aliases.
const LARGE_FILE_NODES: u64 = 4_000_000;
const LARGE_FILE_ALIAS_PERCENT: u64 = 10;

/// Reports the anchor at `range` if its `name` has a character that go-yaml does not allow.
pub(in crate::yaml) fn check_anchor_name(tree: &mut YamlTree, name: &str, range: IndexRange) {
    if !name.is_ascii() || name.contains([':', DELETE]) {
        let message = "the name of an anchor may only have printable ASCII characters other than `:`";
        refuse(tree, tree.span_of(range), message);
    }
}

/// Reports a file whose aliases expand to more nodes than go-yaml allows, and removes the targets of all its aliases
/// so that no later walk of the tree expands them.
///
/// `expanded_nodes` is the number of nodes with all aliases followed, of which `aliased_nodes` come from aliases.
pub(in crate::yaml) fn limit_alias_expansion(tree: &mut YamlTree, expanded_nodes: u64, aliased_nodes: u64) {
    if is_expansion_allowed(expanded_nodes, aliased_nodes) {
        return;
    }

    let mut last_alias = None;
    for node in &mut tree.nodes {
        if let NodeShape::Alias(target @ Some(_)) = &mut node.shape {
            *target = None;
            last_alias = Some(node.range);
        }
    }

    if let Some(range) = last_alias {
        let message = format!(
            "aliases expand {} nodes to {expanded_nodes}, which is more than Compose allows; no alias in this file was followed",
            tree.nodes.len()
        );
        refuse(tree, tree.span_of(range), message);
    }
}

fn is_expansion_allowed(expanded_nodes: u64, aliased_nodes: u64) -> bool {
    if aliased_nodes <= UNCHECKED_ALIASED_NODES || expanded_nodes <= UNCHECKED_EXPANDED_NODES {
        return true;
    }
    let alias_percent = u128::from(aliased_nodes) * 100 / u128::from(expanded_nodes);
    alias_percent <= u128::from(allowed_alias_percent(expanded_nodes))
}

/// Returns the percentage of nodes that may come from aliases. It falls linearly from the limit for small files to that
/// for large ones.
fn allowed_alias_percent(expanded_nodes: u64) -> u64 {
    let excess_nodes = expanded_nodes.clamp(SMALL_FILE_NODES, LARGE_FILE_NODES) - SMALL_FILE_NODES;
    let percent_range = SMALL_FILE_ALIAS_PERCENT - LARGE_FILE_ALIAS_PERCENT;
    SMALL_FILE_ALIAS_PERCENT - percent_range * excess_nodes / (LARGE_FILE_NODES - SMALL_FILE_NODES)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn larger_files_may_have_a_smaller_share_of_aliased_nodes() {
        assert_eq!(allowed_alias_percent(2_000), 99);
        assert_eq!(allowed_alias_percent(2_200_000), 55);
        assert_eq!(allowed_alias_percent(u64::MAX), 10);
    }
}
