//! The filters that rearrange lists and dictionaries without computing on their items, so that holes and places are kept.

use super::arguments::JinjaArguments;
use super::traced::TracedText;
use super::value::JinjaValue;
use crate::sort::StableSort as _;
use crate::source::Span;

/// Returns `value | name(arguments)`, or `None` if the result is unknown or this module does not implement the filter for `value`.
pub(super) fn apply(
    name: &str,
    value: &JinjaValue,
    arguments: &JinjaArguments<'_>,
    place: Span,
) -> Option<JinjaValue> {
    let items = value.loop_items()?;
    let has_no_keywords = arguments.keywords.is_empty();

    match (name, value, arguments.positional.as_slice()) {
        ("list", ..) => Some(JinjaValue::list(items.into_owned())),
        ("length" | "count", ..) => Some(JinjaValue::from_count(items.len(), place)),
        ("first", ..) => Some(items.first().cloned().unwrap_or(JinjaValue::Undefined)),
        ("last", ..) => Some(items.last().cloned().unwrap_or(JinjaValue::Undefined)),
        ("join", _, [] | [_]) if has_no_keywords => join(&items, arguments.positional.first(), place),
        ("zip", _, [other]) => Some(zip(&items, &other.loop_items()?)),
        ("product", _, [other]) if has_no_keywords => Some(product(&items, &other.loop_items()?)),
        ("flatten", JinjaValue::List(_), []) if has_no_keywords => flatten(value).map(JinjaValue::list),
        ("combine", JinjaValue::Map(_), _) => combine(value, arguments),
        ("items", JinjaValue::Map(_), []) => Some(value.entries_as_pairs()),
        ("dictsort", JinjaValue::Map(_), []) if has_no_keywords => sort_entries(value),
        ("dict2items", JinjaValue::Map(_), []) if has_no_keywords => Some(dictionary_to_items(value, place)),
        ("items2dict", JinjaValue::List(_), []) if has_no_keywords => items_to_dictionary(&items),
        _ => None,
    }
}

/// Joins `items` into one string. Returns `None` if an item is undefined.
fn join(items: &[JinjaValue], separator: Option<&JinjaValue>, place: Span) -> Option<JinjaValue> {
    let separator = separator.map(|separator| separator.to_traced_text(place));
    let mut joined = TracedText::new("", place);
    for (index, item) in items.iter().enumerate() {
        if item.is_defined() == Some(false) {
            return None;
        }
        if index > 0
            && let Some(separator) = &separator
        {
            joined.push_str(separator.as_str());
        }
        joined.push(&item.to_traced_text(place), None);
    }
    Some(joined.into())
}

/// Pairs the items at equal positions.
fn zip(firsts: &[JinjaValue], seconds: &[JinjaValue]) -> JinjaValue {
    JinjaValue::list(firsts.iter().zip(seconds).map(|(first, second)| JinjaValue::pair(first, second)))
}

/// Pairs each of `firsts` with each of `seconds`.
fn product(firsts: &[JinjaValue], seconds: &[JinjaValue]) -> JinjaValue {
    let mut pairs = Vec::new();
    for first in firsts {
        pairs.extend(seconds.iter().map(|second| JinjaValue::pair(first, second)));
    }
    JinjaValue::list(pairs)
}

/// Returns the scalars and dictionaries in nested lists, or `None` if an item is undefined or may itself be a list.
fn flatten(value: &JinjaValue) -> Option<Vec<JinjaValue>> {
    match value {
        JinjaValue::List(_) => {
            let mut leaves = Vec::new();
            for item in value.as_list() {
                leaves.extend(flatten(item)?);
            }
            Some(leaves)
        }
        _ if !value.has_known_type() => None,
        // Ansible drops `none`, and also the strings that spell it.
        JinjaValue::Null => Some(Vec::new()),
        _ if matches!(value.as_str(), Some("None" | "null")) => Some(Vec::new()),
        _ => Some(vec![value.clone()]),
    }
}

/// Merges the dictionaries in the arguments into `dictionary`. The only supported option is `recursive`.
fn combine(dictionary: &JinjaValue, arguments: &JinjaArguments<'_>) -> Option<JinjaValue> {
    let is_recursive = match arguments.keywords.as_slice() {
        [] => false,
        [("recursive", recursive)] => recursive.truthiness()?,
        _ => return None,
    };

    let mut combined = dictionary.clone();
    for added in arguments.positional.iter().flat_map(JinjaValue::as_list) {
        combined = combined.combine(added, is_recursive);
    }
    Some(combined)
}

/// Returns the `[key, value]` pairs of `dictionary`, sorted by key in any case. Returns `None` unless all keys are strings.
fn sort_entries(dictionary: &JinjaValue) -> Option<JinjaValue> {
    let mut pairs = Vec::new();
    for (key, value) in dictionary.entries() {
        pairs.push((key.as_str()?.to_lowercase(), JinjaValue::pair(key, value)));
    }
    pairs.order_by(|(left_key, _), (right_key, _)| left_key.cmp(right_key));
    Some(JinjaValue::list(pairs.into_iter().map(|(_, pair)| pair)))
}

/// Converts `{a: 1}` to `[{key: a, value: 1}]`.
fn dictionary_to_items(dictionary: &JinjaValue, place: Span) -> JinjaValue {
    let [key_name, value_name] = ["key", "value"].map(|name| JinjaValue::string(name, place));
    JinjaValue::list(dictionary.entries().map(|(key, value)| {
        JinjaValue::map([(key_name.clone(), key.clone()), (value_name.clone(), value.clone())])
    }))
}

/// Converts `[{key: a, value: 1}]` to `{a: 1}`. Returns `None` if an item lacks `key` or `value`.
fn items_to_dictionary(items: &[JinjaValue]) -> Option<JinjaValue> {
    let mut entries = Vec::new();
    for item in items {
        entries.push((item.get("key")?.clone(), item.get("value")?.clone()));
    }
    Some(JinjaValue::map(entries))
}
