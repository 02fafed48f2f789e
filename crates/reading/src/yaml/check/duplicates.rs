//! Finds duplicate keys in a mapping: by a linear search if the mapping is small, and by sorting if it is large.

use crate::sort::StableSort as _;
use crate::yaml::YamlTree;
use crate::yaml::node::NodeId;
use crate::yaml::problem::YamlProblem;

/// Up to this many keys, a linear search is faster than sorting.
pub(super) const MAX_LINEAR_SEARCH_KEYS: usize = 48;

/// Reports the duplicates among at most [`MAX_LINEAR_SEARCH_KEYS`] `pairs`. Returns `true` if two keys have the same name.
#[inline]
pub(super) fn report_by_linear_search(
    tree: &YamlTree,
    pairs: &[(NodeId, NodeId)],
    problems: &mut Vec<YamlProblem>,
) -> bool {
    // Different keys rarely have the same hash, so their names seldom need to be compared.
    let mut hashes = [0; MAX_LINEAR_SEARCH_KEYS];
    let mut has_duplicate = false;
    for (i, (key, _)) in pairs.iter().enumerate() {
        let Some(name) = tree.key_bytes(*key) else { continue };
        let hash = quick_hash(name);
        let earlier_hashes = hashes.get(..i).unwrap_or_default();
        if earlier_hashes.contains(&hash)
            && let Some((first, _)) =
                pairs.iter().take(i).find(|(earlier, _)| tree.key_bytes(*earlier) == Some(name))
        {
            has_duplicate = true;
            report_duplicate(tree, *first, *key, problems);
        }
        if let Some(slot) = hashes.get_mut(i) {
            *slot = hash;
        }
    }
    has_duplicate
}

/// Hashes the length of `name` and three of its bytes. The result is never 0, which is the value of an unused slot.
#[inline]
fn quick_hash(name: &[u8]) -> u32 {
    let byte_at = |i: usize| name.get(i).map_or(0, |byte| u32::from(*byte));
    let length = u32::try_from(name.len()).unwrap_or(0);
    let quarter = byte_at(name.len() / 4);
    let middle = byte_at(name.len() / 2);
    let last = byte_at(name.len().wrapping_sub(1));
    1 | ((length << 25) ^ (middle << 17) ^ (last << 9) ^ (quarter << 1))
}

/// Returns the name of each scalar key with its position in `pairs`, sorted by name and then by position.
pub(super) fn sort_keys<'t>(tree: &'t YamlTree, pairs: &[(NodeId, NodeId)]) -> Vec<(&'t [u8], u32)> {
    let mut keys = Vec::with_capacity(pairs.len());
    for (position, (key, _)) in (0u32..).zip(pairs) {
        if let Some(name) = tree.key_bytes(*key) {
            keys.push((name, position));
        }
    }
    keys.order();
    keys
}

/// Reports the duplicates among `pairs`, given the result of [`sort_keys`]. Returns `true` if two keys have the same name.
pub(super) fn report_in_sorted_keys(
    tree: &YamlTree,
    pairs: &[(NodeId, NodeId)],
    sorted_keys: &[(&[u8], u32)],
    problems: &mut Vec<YamlProblem>,
) -> bool {
    let mut has_duplicate = false;
    for group in sorted_keys.chunk_by(|a, b| a.0 == b.0).filter(|group| group.len() > 1) {
        has_duplicate = true;
        let mut equal_pairs = group.iter().filter_map(|(_, position)| pairs.get(*position as usize));
        let Some((first, _)) = equal_pairs.next() else { continue };
        for (second, _) in equal_pairs {
            report_duplicate(tree, *first, *second, problems);
        }
    }
    has_duplicate
}

/// Reports that `second` has the same name as `first`, with two exceptions: a second `<<` has a problem of its own,
/// and go-yaml allows an alias key that resolves to the name of an ordinary key.
fn report_duplicate(tree: &YamlTree, first: NodeId, second: NodeId, problems: &mut Vec<YamlProblem>) {
    let is_alias = |id| tree.resolve(id) != Some(id);
    let are_merge_keys = tree.is_merge_key(first) && tree.is_merge_key(second);
    if !are_merge_keys && is_alias(first) == is_alias(second) {
        problems.push(YamlProblem::DuplicateKey { first, second });
    }
}
