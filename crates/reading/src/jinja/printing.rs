//! Converts a [`JinjaValue`] to text, either as Python prints it or as JSON.

use std::borrow::Cow;

use super::traced::TracedText;
use super::value::JinjaValue;
use crate::source::Span;

/// The characters that are escaped in a JSON string. The backslash comes first, since the other escapes add backslashes.
const JSON_ESCAPES: [(char, &str); 5] =
    [('\\', "\\\\"), ('"', "\\\""), ('\n', "\\n"), ('\r', "\\r"), ('\t', "\\t")];

impl JinjaValue {
    /// Converts the value as Python's `str` does, or to a hole if the result is unknown.
    ///
    /// `place` is used for a value that has no place of its own, such as a list.
    pub fn to_traced_text(&self, place: Span) -> Cow<'_, TracedText> {
        match self {
            JinjaValue::Text(text) => Cow::Borrowed(text),
            JinjaValue::Omitted => Cow::Owned(TracedText::new("", place)),
            _ => {
                let place = self.place().unwrap_or(place);
                match python_repr(self) {
                    Some(repr) => Cow::Owned(TracedText::new(repr, place)),
                    None => Cow::Owned(TracedText::hole(place)),
                }
            }
        }
    }

    /// Converts the value to JSON, which is also valid YAML. Unknown values become strings with a hole.
    pub fn to_json(&self, place: Span) -> TracedText {
        let mut json = TracedText::new("", place);
        write_json(self, &mut json);
        json
    }
}

/// Returns Python's `repr` of `value`, or `None` if a part is unknown or needs escapes or an exponent.
fn python_repr(value: &JinjaValue) -> Option<String> {
    match value {
        JinjaValue::Null => Some("None".to_owned()),
        JinjaValue::Bool(true, _) => Some("True".to_owned()),
        JinjaValue::Bool(false, _) => Some("False".to_owned()),
        JinjaValue::Integer(number, _) => Some(number.to_string()),
        JinjaValue::Float(number, _) => {
            let repr = format!("{number:?}");
            // Forms such as `1e21`, `NaN` and `inf` may be spelled differently in Python.
            if repr.contains(['e', 'N', 'i']) { None } else { Some(repr) }
        }
        JinjaValue::Text(text) => {
            let string = text.known()?;
            let needs_escapes = string.contains(['\'', '\\', '\n', '\t']);
            if needs_escapes { None } else { Some(format!("'{string}'")) }
        }
        JinjaValue::List(_) => {
            let mut items = Vec::new();
            for item in value.as_list() {
                items.push(python_repr(item)?);
            }
            Some(format!("[{}]", items.join(", ")))
        }
        JinjaValue::Map(_) => {
            let mut entries = Vec::new();
            for (key, item) in value.entries() {
                entries.push(format!("{}: {}", python_repr(key)?, python_repr(item)?));
            }
            Some(format!("{{{}}}", entries.join(", ")))
        }
        _ => None,
    }
}

fn write_json(value: &JinjaValue, json: &mut TracedText) {
    let place = json.place();
    match value {
        JinjaValue::Null => json.push_str("null"),
        JinjaValue::Bool(truth, value_place) => {
            json.push(&TracedText::new(truth.to_string(), *value_place), None)
        }
        JinjaValue::Integer(..) | JinjaValue::Float(..) => json.push(&value.to_traced_text(place), None),
        JinjaValue::List(_) => {
            json.push_str("[");
            for (index, item) in value.as_list().iter().enumerate() {
                if index > 0 {
                    json.push_str(", ");
                }
                write_json(item, json);
            }
            json.push_str("]");
        }
        JinjaValue::Map(_) => {
            json.push_str("{");
            for (index, (key, item)) in value.entries().enumerate() {
                if index > 0 {
                    json.push_str(", ");
                }
                write_json_string(key, json);
                json.push_str(": ");
                write_json(item, json);
            }
            json.push_str("}");
        }
        _ => write_json_string(value, json),
    }
}

/// Writes the text of `value` as a quoted JSON string.
fn write_json_string(value: &JinjaValue, json: &mut TracedText) {
    let mut text = value.to_traced_text(json.place()).into_owned();
    for (character, escape) in JSON_ESCAPES {
        let ranges =
            Vec::from_iter(text.as_str().match_indices(character).map(|(start, _)| start..start + 1));
        text = text.replace(&ranges, escape);
    }

    json.push_str("\"");
    json.push(&text, None);
    json.push_str("\"");
}
