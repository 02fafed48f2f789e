//! Parses YAML that is embedded in a string, such as an inline `patch: |-` in a kustomization.

use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_reading::source::FileContent;
use kraftlint_reading::yaml;

/// Returns the YAML documents in the string `outer`, with spans that point into the file that contains the string.
pub(super) fn parse(outer: &Text) -> Vec<YamlValue> {
    let with_comments = false;
    let tree = yaml::parse(outer.file(), &FileContent::utf8(outer.as_str()), with_comments);
    YamlValue::documents(&tree).into_iter().map(|document| relocate_value(document, outer)).collect()
}

/// Converts all spans in `value` with [`relocate_span`]. Unknown values become missing.
fn relocate_value(value: YamlValue, outer: &Text) -> YamlValue {
    match value {
        YamlValue::Scalar(text, kind) => YamlValue::Scalar(relocate_text(&text, outer), kind),
        YamlValue::List(items, span) => {
            let items = items.into_iter().map(|item| relocate_value(item, outer));
            YamlValue::List(items.collect(), relocate_span(span, outer))
        }
        YamlValue::Map(entries, span) => {
            let entries = entries
                .into_iter()
                .map(|(key, value)| (relocate_text(&key, outer), relocate_value(value, outer)));
            YamlValue::Map(entries.collect(), relocate_span(span, outer))
        }
        YamlValue::Missing | YamlValue::Unknown(_) => YamlValue::Missing,
    }
}

/// Converts the spans of `inner` line by line, because indentation separates the lines in the file.
fn relocate_text(inner: &Text, outer: &Text) -> Text {
    let mut text = Text::empty_at(relocate_span(inner.place(), outer));
    for (index, line) in inner.slice().split(b'\n').enumerate() {
        let span = relocate_span(line.span(), outer);
        let separator = if index == 0 { "" } else { "\n" };
        text.push_decoded(separator, Span { end: span.start, ..span });
        text.push_decoded(line.as_str(), span);
    }
    text
}

/// Converts a span within the string `outer` to a span within its file.
fn relocate_span(span: Span, outer: &Text) -> Span {
    outer.slice().range(span.range()).span()
}
