//! Filters that rearrange lists and dictionaries without a look at their values, so holes and places stay as they are.

use super::library::Arguments;
use super::traced::Traced;
use super::value::Value;
use crate::sort::Order as _;
use crate::source::Span;

/// The result of such a filter; `None` if it is unknown, or another kind of filter.
pub(super) fn filter(name: &str, value: &Value, arguments: &Arguments<'_>, place: Span) -> Option<Value> {
    let items = value.items()?;
    let pair = |key: &Value, value: &Value| Value::list([key.clone(), value.clone()]);
    let is_plain = arguments.named.is_empty();

    Some(match (name, value, arguments.listed.as_slice()) {
        ("list", ..) => Value::list(items.into_owned()),
        ("length" | "count", ..) => Value::count(items.len(), place),
        ("first", ..) => items.first().cloned().unwrap_or(Value::Undefined),
        ("last", ..) => items.last().cloned().unwrap_or(Value::Undefined),
        ("join", _, [] | [_]) if is_plain => {
            let separator = arguments.listed.first().map(|separator| separator.text(place));
            let mut joined = Traced::new("", place);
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
            Value::list(items.iter().zip(&*other.items()?).map(|(own, other)| pair(own, other)))
        }
        ("product", _, [other]) if is_plain => {
            let others = other.items()?;
            Value::list(items.iter().flat_map(|own| others.iter().map(move |other| pair(own, other))))
        }
        ("flatten", Value::List(_), []) if is_plain => Value::list(flat(value)?),
        ("combine", Value::Map(_), others) => {
            let is_deep = match arguments.named.as_slice() {
                [] => false,
                [("recursive", deep)] => deep.truth()?,
                _ => return None,
            };
            others
                .iter()
                .flat_map(Value::listed)
                .fold(value.clone(), |all, other| all.combine(other, is_deep))
        }
        ("items", Value::Map(_), []) => Value::list(value.entries().map(|(key, value)| pair(key, value))),
        ("dictsort", Value::Map(_), []) if is_plain => {
            let entries =
                value.entries().map(|(key, value)| Some((key.as_str()?.to_lowercase(), pair(key, value))));
            let mut entries: Vec<_> = entries.collect::<Option<_>>()?;
            entries.order_by(|a, b| a.0.cmp(&b.0));
            Value::list(entries.into_iter().map(|(_, entry)| entry))
        }
        ("dict2items", Value::Map(_), []) if is_plain => {
            let [key_name, value_name] = ["key", "value"].map(|name| Value::string(name, place));
            let item = |(key, value): &(Value, Value)| {
                Value::map([(key_name.clone(), key.clone()), (value_name.clone(), value.clone())])
            };
            Value::list(value.entries().map(item))
        }
        ("items2dict", Value::List(_), []) if is_plain => {
            let entries =
                items.iter().map(|item| Some((item.get("key")?.clone(), item.get("value")?.clone())));
            Value::map(entries.collect::<Option<Vec<_>>>()?)
        }
        _ => return None,
    })
}

/// The scalars and dictionaries in nested lists. An unknown item may be a list, too.
fn flat(value: &Value) -> Option<Vec<Value>> {
    match value {
        Value::List(_) => Some(value.listed().iter().map(flat).collect::<Option<Vec<_>>>()?.concat()),
        Value::Null => Some(Vec::new()),
        other if other.is_defined() != Some(true) || other.is_all_hole() => None,
        other if matches!(other.as_str(), Some("None" | "null")) => Some(Vec::new()),
        other => Some(vec![other.clone()]),
    }
}
