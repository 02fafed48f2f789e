//! Brings YAML values into a canonical form, in which two revisions of a manifest can be compared.

use super::substitution::is_literal;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;

/// Returns `value` in canonical form, or a hole if any part of it is unknown.
///
/// A missing value becomes an empty text at the location of `owner`.
pub(super) fn canonical_text(value: &YamlValue, owner: &Text) -> Text {
    let span = value.scalar().map(Text::span).or(value.place()).unwrap_or(owner.span());
    match canonical_string(value) {
        Some(string) => Text::decoded(string, span),
        None => Text::hole(span),
    }
}

/// Serialises `value` in flow style, such as `{a: 1, b: [x, y]}`. Returns `None` if any part of it is unknown.
///
/// As in Kubernetes, order matters in a list but not in a mapping, and an empty collection equals a missing one.
fn canonical_string(value: &YamlValue) -> Option<String> {
    let mut parts = Vec::new();
    let (open, close) = match value {
        YamlValue::Missing | YamlValue::Scalar(_, None) => return Some(String::new()),
        YamlValue::Unknown(_) => return None,
        YamlValue::Scalar(text, _) => return is_literal(text.as_str()).then(|| text.as_str().to_owned()),
        YamlValue::List(items, _) => {
            for item in items {
                parts.push(canonical_string(item)?);
            }
            ('[', ']')
        }
        YamlValue::Map(entries, _) => {
            for (key, value) in entries {
                let string = canonical_string(value)?;
                // Empty collections are left out, but an empty scalar, as in `tier: ""`, is kept.
                if !string.is_empty() || value.scalar().is_some() {
                    parts.push(format!("{key}: {string}"));
                }
            }
            parts.order();
            ('{', '}')
        }
    };
    Some(if parts.is_empty() { String::new() } else { format!("{open}{}{close}", parts.join(", ")) })
}

/// Returns `value`, or `default` at the same location if `value` is empty.
pub(super) fn or_default(value: Text, default: &str) -> Text {
    if value.as_str().is_empty() { Text::decoded(default, value.span()) } else { value }
}
