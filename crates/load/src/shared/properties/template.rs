//! What a template of a property file says for certain.

use kraftlint_reading::hash::HashSet;
use kraftlint_reading::jinja::{self, TemplateSyntax};
use kraftlint_reading::properties::{self, Properties};
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

/// The properties that every host gets, and whether there are no others. One that a condition may set again is unknown.
pub(crate) fn certain(template: &Text, syntax: TemplateSyntax) -> (Properties, bool) {
    let rendered = jinja::render(template.slice(), syntax);
    let again = rendered.uncertain.iter().flat_map(|part| properties::parse_text(*part).properties);
    let again: HashSet<String> = again.map(|property| property.key.as_str().to_owned()).collect();
    let mut parsed = properties::parse_text(rendered.text.slice());
    let has_all_keys = !["{%", "%{"].iter().any(|statement| template.as_str().contains(statement))
        && rendered.blocks.is_empty()
        && parsed.properties.iter().all(|p| p.key.known().is_some());
    parsed.properties.retain(|property| property.key.known().is_some());
    // A block may add entries to a list.
    let has_block = |value: Span| {
        let next = rendered.blocks.partition_point(|block| block.start < value.start);
        rendered.blocks.get(next).is_some_and(|block| value.contains(*block))
    };
    for property in
        parsed.properties.iter_mut().filter(|p| again.contains(p.key.as_str()) || has_block(p.value.span()))
    {
        property.value = Text::hole(property.value.span());
    }
    (parsed, has_all_keys)
}
