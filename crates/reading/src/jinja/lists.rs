//! Filters that rearrange lists and dictionaries without a look at their values, so holes and places stay as they are.

use super::library::JinjaArguments;
use super::traced::TracedText;
use super::value::JinjaValue;
use crate::sort::StableSort as _;
use crate::source::Span;

/// The result of such a filter; `None` if it is unknown, or another kind of filter.
pub(super) fn filter(
    name: &str,
    value: &JinjaValue,
    arguments: &JinjaArguments<'_>,
    place: Span,
) -> Option<JinjaValue> {
    let items = value.items()?;
    let pair = |key: &JinjaValue, value: &JinjaValue| JinjaValue::list([key.clone(), value.clone()]);
    let is_plain = arguments.named.is_empty();

    Some(match (name, value, arguments.listed.as_slice()) {
        ("list", ..) => JinjaValue::list(items.into_owned()),
        ("length" | "count", ..) => JinjaValue::count(items.len(), place),
        ("first", ..) => items.first().cloned().unwrap_or(JinjaValue::Undefined),
        ("last", ..) => items.last().cloned().unwrap_or(JinjaValue::Undefined),
        ("join", _, [] | [_]) if is_plain => {
            let separator = arguments.listed.first().map(|separator| separator.text(place));
            let mut joined = TracedText::new("", place);
            for (at, item) in items.iter().enumerate() {
                if item.is_defined() == Some(false) {
                    return None;
                }
                if at > 0
                    && let Some(separator) = &separator
                {
                    joined.push_str(separator.as_str());
                }
                joined.push(&item.text(place), None);
            }
            joined.into()
        }
        ("zip", _, [other]) => {
            JinjaValue::list(items.iter().zip(&*other.items()?).map(|(own, other)| pair(own, other)))
        }
        ("product", _, [other]) if is_plain => {
            let others = other.items()?;
            JinjaValue::list(items.iter().flat_map(|own| others.iter().map(move |other| pair(own, other))))
        }
        ("flatten", JinjaValue::List(_), []) if is_plain => JinjaValue::list(flat(value)?),
        ("combine", JinjaValue::Map(_), others) => {
            let is_deep = match arguments.named.as_slice() {
                [] => false,
                [("recursive", deep)] => deep.truth()?,
                _ => return None,
            };
            others
                .iter()
                .flat_map(JinjaValue::listed)
                .fold(value.clone(), |all, other| all.combine(other, is_deep))
        }
        ("items", JinjaValue::Map(_), []) => {
            JinjaValue::list(value.entries().map(|(key, value)| pair(key, value)))
        }
        ("dictsort", JinjaValue::Map(_), []) if is_plain => {
            let entries =
                value.entries().map(|(key, value)| Some((key.as_str()?.to_lowercase(), pair(key, value))));
            let mut entries: Vec<_> = entries.collect::<Option<_>>()?;
            entries.order_by(|a, b| a.0.cmp(&b.0));
            JinjaValue::list(entries.into_iter().map(|(_, entry)| entry))
        }
        ("dict2items", JinjaValue::Map(_), []) if is_plain => {
            let [key_name, value_name] = ["key", "value"].map(|name| JinjaValue::string(name, place));
            let item = |(key, value): &(JinjaValue, JinjaValue)| {
                JinjaValue::map([(key_name.clone(), key.clone()), (value_name.clone(), value.clone())])
            };
            JinjaValue::list(value.entries().map(item))
        }
        ("items2dict", JinjaValue::List(_), []) if is_plain => {
            let entries =
                items.iter().map(|item| Some((item.get("key")?.clone(), item.get("value")?.clone())));
            JinjaValue::map(entries.collect::<Option<Vec<_>>>()?)
        }
        _ => return None,
    })
}

/// The scalars and dictionaries in nested lists. An unknown item may be a list, too.
fn flat(value: &JinjaValue) -> Option<Vec<JinjaValue>> {
    match value {
        JinjaValue::List(_) => Some(value.listed().iter().map(flat).collect::<Option<Vec<_>>>()?.concat()),
        JinjaValue::Null => Some(Vec::new()),
        other if other.is_defined() != Some(true) || other.is_all_hole() => None,
        other if matches!(other.as_str(), Some("None" | "null")) => Some(Vec::new()),
        other => Some(vec![other.clone()]),
    }
}
