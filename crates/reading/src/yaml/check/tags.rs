//! Checks tags such as `!reset` and `!!int`: how they are written, and whether a scalar has the type that its tag names.

use super::{refuse, undecodable};
use crate::yaml::YamlTree;
use crate::yaml::node::{IndexRange, NodeId, NodeShape};
use crate::yaml::patches::DELETE;
use crate::yaml::scalar_type::{self, ScalarType};

/// The ASCII characters that a tag may have besides letters and digits.
const TAG_PUNCTUATION: &str = "-_;/?:@&=+$.!~*'()%";

/// Reports the tag at `range` if it has a control character, or if it is not followed by a space, as in `!reset[]`.
pub(in crate::yaml) fn check_tag_characters(tree: &mut YamlTree, range: IndexRange) {
    let span = tree.span_of(range);
    if range.substring(&tree.source).contains(DELETE) {
        refuse(tree, span, "there is a control character in a tag");
    }
    if let Some(character) = unseparated_character(&tree.source, range) {
        let message =
            format!("there is no space between a tag and `{character}`, so Compose reads both as the tag");
        refuse(tree, span, message);
    }
}

/// Returns the first ASCII character in or directly after the tag at `range` that is not meant to be part of the tag.
/// go-yaml only ends a tag at white space.
fn unseparated_character(source: &str, range: IndexRange) -> Option<char> {
    let tag = range.substring(source);
    // A verbatim tag, such as `!<tag:yaml.org,2002:str>`, may contain other punctuation.
    if !tag.starts_with("!<")
        && let Some(character) = tag.chars().find(|character| is_invalid_in_tag(*character))
    {
        return Some(character);
    }

    let next = *source.as_bytes().get(range.end as usize)?;
    (next.is_ascii() && !next.is_ascii_whitespace()).then_some(char::from(next))
}

fn is_invalid_in_tag(character: char) -> bool {
    character.is_ascii() && !character.is_ascii_alphanumeric() && !TAG_PUNCTUATION.contains(character)
}

/// Reports the scalars that do not have the type that their tag names, such as `!!int abc`.
pub(in crate::yaml) fn check_tagged_scalars(tree: &mut YamlTree) {
    if tree.properties.is_empty() {
        return;
    }

    let mut problems = Vec::new();
    for (index, node) in tree.nodes.iter().enumerate() {
        if node.properties.is_none() || !matches!(node.shape, NodeShape::Scalar { .. }) {
            continue;
        }
        let id = NodeId::from_index(index);
        if let Some((tag, _)) = tree.tag(id)
            && let Some(text) = tree.str(id)
            && let Some(expected) = mismatched_type_name(tag, text)
        {
            let message = format!("`{text}` is not a {expected}, although its tag says so");
            problems.push(undecodable(tree, tree.span(id), message));
        }
    }
    tree.problems.append(&mut problems);
}

/// Returns the name of the type that `tag` requires, if `text` does not have that type.
fn mismatched_type_name(tag: &str, text: &str) -> Option<&'static str> {
    // go-yaml resolves a tagged scalar as if it had no quotes.
    let actual = scalar_type::plain_scalar_type(text);
    match tag {
        "!!bool" if actual != ScalarType::Bool => Some("boolean"),
        "!!int" if actual != ScalarType::Integer => Some("whole number"),
        "!!float" if !matches!(actual, ScalarType::Float | ScalarType::Integer) => Some("number"),
        "!!null" if actual != ScalarType::Null => Some("null"),
        "!!timestamp" if actual != ScalarType::Timestamp => Some("date"),
        _ => None,
    }
}
