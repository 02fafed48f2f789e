//! Parses the paths and values of Helm's `--set` option, and applies them to a tree of values.

use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::schema::KubernetesType;

/// The highest index to which `--set` extends a list.
const MAX_LIST_INDEX: usize = 256;

/// The number of segments of a `--set` path that are followed.
const MAX_PATH_SEGMENTS: usize = 32;

/// From this number on, Helm prints a number from a values file in exponent form, such as `1e+06`.
const EXPONENT_THRESHOLD: u32 = 1_000_000;

/// Parses the value of a `--set` option: `null`, a list such as `{a,b}`, or a scalar.
pub(super) fn parse_value(value: Slice<'_>) -> YamlValue {
    let parse_scalar = |text: Slice<'_>| typed_scalar(unescaped(text));
    let text = value.as_str();
    // `{{ … }}` is a template action.
    let is_list = text.starts_with('{') && text.ends_with('}') && !text.starts_with("{{");
    if is_list {
        let items = split(value.range(1..text.len() - 1), b',');
        return YamlValue::List(items.into_iter().map(parse_scalar).collect(), value.span());
    }
    if text == "null" { YamlValue::Missing } else { parse_scalar(value) }
}

/// Returns a value of `--set` with its type. A large number stays a string: unlike one from a file, Helm prints it unchanged.
fn typed_scalar(text: Text) -> YamlValue {
    let kind = match text.as_str() {
        "true" | "false" => KubernetesType::Boolean,
        _ if text.number::<u32>().is_some_and(|number| number < EXPONENT_THRESHOLD) => KubernetesType::Number,
        _ => KubernetesType::Text,
    };
    YamlValue::Scalar(text, Some(kind))
}

/// Splits an argument of `--set` at each `separator` that is neither escaped nor in braces.
pub(super) fn split(text: Slice<'_>, separator: u8) -> Vec<Slice<'_>> {
    let mut parts = Vec::new();
    let mut start = 0;
    let mut is_escaped = false;
    let mut is_in_braces = false;
    for (offset, byte) in text.as_str().bytes().enumerate() {
        match byte {
            _ if is_escaped => {}
            b'{' | b'}' => is_in_braces = byte == b'{',
            _ if byte == separator && !is_in_braces => {
                parts.push(text.range(start..offset));
                start = offset + 1;
            }
            _ => {}
        }
        is_escaped = byte == b'\\' && !is_escaped;
    }
    parts.push(text.range(start..text.as_str().len()));
    parts
}

/// Returns a part of a `--set` argument without its backslashes.
pub(super) fn unescaped(text: Slice<'_>) -> Text {
    let mut without_backslashes = Text::empty_at(text.span());
    text.split(b'\\').for_each(|part| without_backslashes.push(part));
    without_backslashes
}

/// Sets the value at a path such as `sasl.client.users[0]` or `data.server\.properties`, creating the mappings and lists on the way.
///
/// The value is not set if an index exceeds both the length of its list and [`MAX_LIST_INDEX`].
pub(super) fn set(mut tree: &mut YamlValue, path: Slice<'_>, value: YamlValue) {
    for segment in split(path, b'.').into_iter().take(MAX_PATH_SEGMENTS) {
        let (key, index) = match segment.split_once(b'[') {
            Some((key, rest)) => (key, rest.as_str().trim_end_matches(']').parse::<usize>().ok()),
            None => (segment, None),
        };
        let Some(child) = ensure_entry(tree, unescaped(key), segment.span()) else { return };
        tree = child;

        if let Some(index) = index {
            let Some(item) = ensure_item(tree, index, segment.span()) else { return };
            tree = item;
        }
    }
    *tree = value;
}

/// Returns the value at `key`, which is added if needed. If `tree` is not a mapping, it first becomes an empty one at `span`.
fn ensure_entry(tree: &mut YamlValue, key: Text, span: Span) -> Option<&mut YamlValue> {
    if !matches!(tree, YamlValue::Map(..)) {
        *tree = YamlValue::Map(Vec::new(), span);
    }
    let YamlValue::Map(entries, _) = tree else { return None };
    let Some(index) = entries.iter().position(|(entry_key, _)| entry_key.as_str() == key.as_str()) else {
        entries.push((key, YamlValue::Missing));
        return entries.last_mut().map(|(_, value)| value);
    };

    let (entry_key, value) = entries.get_mut(index)?;
    // The key is replaced for its span, so that findings point at the latest assignment.
    *entry_key = key;
    Some(value)
}

/// Returns the item at `index`, extending the list up to [`MAX_LIST_INDEX`]. If `tree` is not a list, it first becomes one at `span`.
fn ensure_item(tree: &mut YamlValue, index: usize, span: Span) -> Option<&mut YamlValue> {
    if !matches!(tree, YamlValue::List(..)) {
        *tree = YamlValue::List(Vec::new(), span);
    }
    let YamlValue::List(items, _) = tree else { return None };
    items.resize(items.len().max(index.min(MAX_LIST_INDEX) + 1), YamlValue::Missing);
    items.get_mut(index)
}
