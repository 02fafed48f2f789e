//! Finds the properties that a template of a property file sets on every host.

use kraftlint_reading::hash::HashSet;
use kraftlint_reading::jinja::{self, TemplateSyntax};
use kraftlint_reading::properties::{self, Properties};
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

/// Returns the properties that every host gets from `template`, and `true` if it cannot produce any other keys.
///
/// A value is unknown if a conditional part of the template may set it again or extend it.
pub(crate) fn unconditional_properties(template: &Text, syntax: TemplateSyntax) -> (Properties, bool) {
    let rendered = jinja::parse_skeleton(template.slice(), syntax);
    let conditional_properties =
        rendered.conditional_texts.iter().flat_map(|part| properties::parse_text(*part).properties);
    let conditional_keys: HashSet<String> =
        conditional_properties.map(|property| property.key.as_str().to_owned()).collect();

    let mut parsed = properties::parse_text(rendered.text.slice());
    let has_statements = ["{%", "%{"].iter().any(|opener| template.as_str().contains(opener));
    let has_all_keys = !has_statements
        && rendered.block_starts.is_empty()
        && parsed.properties.iter().all(|property| property.key.known_str().is_some());
    parsed.properties.retain(|property| property.key.known_str().is_some());

    for property in &mut parsed.properties {
        // A block inside a value, as in `listeners=A://:1{% if tls %},B://:2{% endif %}`, may add entries to a list.
        if conditional_keys.contains(property.key.as_str())
            || contains_block(property.value.span(), &rendered.block_starts)
        {
            property.value = Text::hole(property.value.span());
        }
    }
    (parsed, has_all_keys)
}

/// Returns `true` if `value` contains one of the `blocks`, which are sorted by position.
fn contains_block(value: Span, blocks: &[Span]) -> bool {
    let next = blocks.partition_point(|block| block.start < value.start);
    blocks.get(next).is_some_and(|block| value.contains(*block))
}
