//! Builds, parses and merges trees of Helm values, from values files and from YAML in strings.

use super::set_syntax;
use crate::shared::prelude::*;
use crate::shared::search::variable_references::replace_references_with_holes;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::schema::KubernetesType;
use kraftlint_reading::source::FileContent;
use kraftlint_reading::{jinja, yaml};

/// Returns `text` as a YAML string.
pub(crate) fn scalar(text: Text) -> YamlValue {
    YamlValue::Scalar(text, Some(KubernetesType::Text))
}

/// Merges `overlay` into `base`. Mappings are merged key by key, and any other value that is present replaces that of `base`.
pub(crate) fn merge(base: &mut YamlValue, overlay: YamlValue) {
    match (base, overlay) {
        (YamlValue::Map(entries, _), YamlValue::Map(overlay_entries, _)) => {
            merge_entries(entries, overlay_entries)
        }
        (_, YamlValue::Missing) => {}
        (base, overlay) => *base = overlay,
    }
}

fn merge_entries(entries: &mut Vec<(Text, YamlValue)>, overlay: Vec<(Text, YamlValue)>) {
    let indices: HashMap<String, usize> =
        entries.iter().enumerate().map(|(index, (key, _))| (key.as_str().to_owned(), index)).collect();
    for (key, value) in overlay {
        match indices.get(key.as_str()).and_then(|index| entries.get_mut(*index)) {
            Some((base_key, base_value)) => {
                // The key is replaced for its span, so that findings point at the overlay.
                *base_key = key;
                merge(base_value, value);
            }
            None => entries.push((key, value)),
        }
    }
}

/// Returns the span of `key` itself in `map`, rather than that of its value.
pub(super) fn key_span(map: &YamlValue, key: &str) -> Option<Span> {
    map.entries()
        .iter()
        .find(|(entry_key, _)| entry_key.as_str() == key)
        .map(|(entry_key, _)| entry_key.span())
}

/// Returns a mapping at `place` with each value at its dotted path. Missing values are left out.
pub(crate) fn map<const N: usize>(place: Span, entries: [(&str, YamlValue); N]) -> YamlValue {
    let mut tree = YamlValue::Map(Vec::new(), place);
    for (path, value) in entries.into_iter().filter(|(_, value)| value.place().is_some()) {
        set_syntax::set(&mut tree, Text::decoded(path, place).slice(), value);
    }
    tree
}

/// Returns a copy of `value` with all texts and spans mapped. Nulls become missing values, and unknown values become holes.
fn map_tree(
    value: &YamlValue,
    map_text: &dyn Fn(&Text) -> Text,
    map_span: &dyn Fn(Span) -> Span,
) -> YamlValue {
    let map_child = |child: &YamlValue| map_tree(child, map_text, map_span);
    match value {
        YamlValue::Missing | YamlValue::Scalar(_, None) => YamlValue::Missing,
        YamlValue::Unknown(span) => scalar(Text::hole(map_span(*span))),
        YamlValue::Scalar(text, kind) => YamlValue::Scalar(map_text(text), *kind),
        YamlValue::List(items, span) => {
            YamlValue::List(items.iter().map(map_child).collect(), map_span(*span))
        }
        YamlValue::Map(entries, span) => {
            let entries = entries.iter().map(|(key, value)| (map_text(key), map_child(value)));
            YamlValue::Map(entries.collect(), map_span(*span))
        }
    }
}

/// Returns `values` without nulls, and with a hole for each `{{ … }}` and `${…}` that Helm, Flux or a pipeline fills in.
pub(crate) fn with_placeholder_holes(values: &YamlValue) -> YamlValue {
    let replace_placeholders = |text: &Text| {
        let text = jinja::replace_tags_with_holes(text);
        if text.as_str().contains("${") { replace_references_with_holes(&text, "${", "}") } else { text }
    };
    map_tree(values, &replace_placeholders, &|span| span)
}

/// Returns the values in a string that contains YAML, with spans that point into the file. Returns `None` if the YAML is not valid.
pub(crate) fn values_in_string(string: &Text) -> Option<YamlValue> {
    let values = read_values(&parse_string(string))?;
    let span_in_file = |span: Span| string.slice().range(span.range()).span();
    Some(map_tree(&values, &|text| locate_in_string(text, string), &span_in_file))
}

/// Parses the YAML in `string`. The spans of the tree are offsets into the string, not into its file.
pub(super) fn parse_string(string: &Text) -> YamlTree {
    let with_comments = false;
    yaml::parse(string.file(), &FileContent::utf8(string.as_str()), with_comments)
}

/// Returns `text`, which was parsed from `string`, with the spans that its lines have in the file.
fn locate_in_string(text: &Text, string: &Text) -> Text {
    let source_at = |span: Span| string.slice().range(span.range());
    let mut located = Text::empty_at(source_at(text.place()).span());
    for (index, line) in text.slice().split(b'\n').enumerate() {
        let source = source_at(line.span());
        let line_break = if index > 0 { "\n" } else { "" };
        located.push_decoded(line_break, source.range(0..0).span());
        if source.as_str() == line.as_str() {
            located.push(source);
        } else {
            located.push_decoded(line.as_str(), source.span());
        }
    }
    located
}

/// Returns the first mapping in a values file, or [`YamlValue::Missing`] if it has none. Returns `None` after a syntax error.
pub(crate) fn read_values(tree: &YamlTree) -> Option<YamlValue> {
    if tree.problems().iter().any(|problem| matches!(problem, yaml::YamlProblem::Syntax { .. })) {
        return None;
    }
    let first =
        YamlValue::documents(tree).into_iter().find(|document| matches!(document, YamlValue::Map(..)));
    Some(first.unwrap_or(YamlValue::Missing))
}
