//! Checks the keys of a mapping: their types, merge keys, duplicates and invisible characters.

use super::{duplicates, first_line_span, refuse, undecodable};
use crate::invisible;
use crate::source::Span;
use crate::yaml::YamlTree;
use crate::yaml::node::{IndexRange, NodeId, NodeShape, ScalarStorage, YamlNode};
use crate::yaml::problem::YamlProblem;
use crate::yaml::scalar_type::ScalarType;

/// Reports the invalid and duplicate keys of `mapping`, whose pairs are at `range`.
///
/// Also records what lookups need: whether the mapping has merge keys or duplicates and, if it is large, its sorted keys.
pub(in crate::yaml) fn check_and_index_keys(tree: &mut YamlTree, mapping: NodeId, range: IndexRange) {
    let pairs = range.slice(&tree.pairs);
    let mut problems = Vec::new();
    let has_merge_key = check_key_types(tree, pairs, &mut problems);

    let has_duplicate_key = if pairs.len() > duplicates::MAX_LINEAR_SEARCH_KEYS {
        let keys = duplicates::sort_keys(tree, pairs);
        let has_duplicate_key = duplicates::report_in_sorted_keys(tree, pairs, &keys, &mut problems);
        let sorted_positions = keys.iter().map(|(_, position)| *position).collect();
        tree.sorted_keys.insert(mapping, sorted_positions);
        has_duplicate_key
    } else {
        duplicates::report_by_linear_search(tree, pairs, &mut problems)
    };
    tree.problems.append(&mut problems);

    if (has_merge_key || has_duplicate_key)
        && let Some(node) = tree.node_mut(mapping)
    {
        node.shape = NodeShape::Mapping { has_merge_key, has_duplicate_key, pairs: range };
    }
}

/// Reports keys that are not strings, and invalid merge keys. Returns `true` if there is a merge key.
#[inline]
fn check_key_types(tree: &YamlTree, pairs: &[(NodeId, NodeId)], problems: &mut Vec<YamlProblem>) -> bool {
    let mut has_merge_key = false;
    for &(key, value) in pairs {
        let Some(target) = tree.resolve(key) else { continue };
        let Some(name) = tree.scalar_bytes(target) else {
            problems.push(undecodable(tree, first_line_span(tree, tree.span(key)), "a key must be a string"));
            continue;
        };
        // This shortcut applies to nearly all keys. A key with properties may have a tag that changes its type.
        if starts_like_string(name) && tree.node(target).properties.is_none() {
            continue;
        }

        let type_name = match tree.scalar_type(target) {
            // An alias to a `<<` is not a merge key.
            Some(ScalarType::Merge) if target == key => {
                if has_merge_key {
                    let message = "there is a second `<<` in one mapping; write `<<: [*a, *b]` instead";
                    problems.push(undecodable(tree, tree.span(key), message));
                } else if !tree.can_be_merged(value) {
                    problems.push(invalid_merge_value(tree, key, value));
                }
                has_merge_key = true;
                continue;
            }
            Some(ScalarType::Null) => "null",
            Some(ScalarType::Bool) => "a boolean",
            Some(ScalarType::Integer | ScalarType::Float) => "a number",
            Some(ScalarType::Timestamp) => "a date",
            _ => continue,
        };
        let message = format!("this key is {type_name}, not a string; put it in quotes");
        problems.push(undecodable(tree, key_or_colon_span(tree, key), message));
    }
    has_merge_key
}

/// Returns `true` if the first byte of `name` rules out a number, a date, a boolean, null and `<<`.
#[inline]
fn starts_like_string(name: &[u8]) -> bool {
    let Some(first) = name.first() else { return false };
    !matches!(first, b'0'..=b'9' | b'+' | b'-' | b'.' | b'~' | b'<' | b'n' | b'N' | b't' | b'T' | b'f' | b'F')
}

/// Returns the problem for a merge key whose value cannot be merged. It marks the value, or the key if the value is missing.
fn invalid_merge_value(tree: &YamlTree, key: NodeId, value: NodeId) -> YamlProblem {
    let value_span = first_line_span(tree, tree.span(value));
    let span = if value_span.is_empty() { tree.span(key) } else { value_span };
    undecodable(tree, span, "the value of `<<` must be a mapping or a list of mappings")
}

/// Returns the span of `key`. For a missing key, as in `: value`, returns that of the `:`.
fn key_or_colon_span(tree: &YamlTree, key: NodeId) -> Span {
    let mut span = tree.span(key);
    if span.is_empty() && tree.source.as_bytes().get(span.start as usize) == Some(&b':') {
        span.end += 1;
    }
    span
}

/// Reports the keys among `pairs` that contain invisible characters, such as a no-break space. The text of each is replaced
/// by the word that it looks like, so that the rest of the file is checked as the author meant it.
pub(in crate::yaml) fn remove_invisible_characters(tree: &mut YamlTree, pairs: IndexRange) {
    let keys = pairs.slice(&tree.pairs).iter().map(|(key, _)| *key);
    let corrections: Vec<_> =
        keys.filter_map(|key| Some((key, invisible::intended_word(tree.str(key)?)?))).collect();

    for (key, (visible_name, character)) in corrections {
        let span = tree.span(key);
        // If the character caused a syntax error, it has already been reported.
        if !has_syntax_error_in(tree, span) {
            let message = format!(
                "there is an invisible {} in the key `{visible_name}`; Compose reads it as part of the key",
                invisible::describe(character)
            );
            refuse(tree, span, message);
        }

        let visible_text = tree.store_decoded(&visible_name);
        if let Some(YamlNode { shape: NodeShape::Scalar { storage, text, .. }, .. }) = tree.node_mut(key) {
            *storage = ScalarStorage::Decoded;
            *text = visible_text;
        }
    }
}

fn has_syntax_error_in(tree: &YamlTree, outer: Span) -> bool {
    tree.problems
        .iter()
        .any(|problem| matches!(problem, YamlProblem::Syntax { span, .. } if outer.contains(*span)))
}
