//! The filters without arguments that convert a scalar, such as `int` and `trim`, and the filter `to_json`.
//!
//! Where possible, the result keeps the place of the input, so that a finding points at the variable's definition.

use super::arguments::JinjaArguments;
use super::traced::TracedText;
use super::value::JinjaValue;
use crate::source::Span;

/// Returns `value | name`, or `None` if the result is unknown or this module does not implement the filter for `value`.
///
/// `place` is that of the filter expression.
pub(super) fn apply(
    name: &str,
    value: &JinjaValue,
    arguments: &JinjaArguments<'_>,
    place: Span,
) -> Option<JinjaValue> {
    if !arguments.is_empty() {
        return None;
    }
    if name == "to_json" {
        return to_ascii_json(value, place);
    }
    if matches!(value, JinjaValue::List(_) | JinjaValue::Map(_)) {
        return None;
    }

    let input_place = value.place().unwrap_or(place);
    let text = value.to_traced_text(place);
    Some(match (name, value) {
        ("string", JinjaValue::Undefined) => JinjaValue::Undefined,
        ("string", JinjaValue::Unknown) => JinjaValue::Unknown,
        ("string", _) => text.into_owned().into(),
        ("bool", JinjaValue::Text(_) | JinjaValue::Bool(..) | JinjaValue::Integer(..) | JinjaValue::Null) => {
            let is_true = matches!(text.known()?.to_lowercase().as_str(), "true" | "yes" | "on" | "1");
            JinjaValue::Bool(is_true, input_place)
        }
        ("int", JinjaValue::Bool(truth, _)) => JinjaValue::Integer(i64::from(*truth), input_place),
        ("int", JinjaValue::Text(_) | JinjaValue::Integer(..) | JinjaValue::Float(..)) => {
            JinjaValue::Integer(parse_int(text.known()?)?, input_place)
        }
        // `true | lower` is the common way to print `true` instead of Python's `True`.
        ("lower", JinjaValue::Bool(..)) => JinjaValue::string(text.as_str().to_lowercase(), input_place),
        ("trim", _) if value.place().is_some() => trim(&text).into(),
        ("quote", _) if value.place().is_some() && !needs_shell_quotes(text.as_str()) => {
            text.into_owned().into()
        }
        ("basename", JinjaValue::Text(_)) => {
            JinjaValue::string(text.known()?.rsplit('/').next()?, input_place)
        }
        ("dirname", JinjaValue::Text(_)) => JinjaValue::string(dirname(text.known()?)?, input_place),
        ("comment", JinjaValue::Text(_)) => JinjaValue::string(comment_out(text.as_str()), place),
        _ => return None,
    })
}

/// Converts `value` to JSON, unless the JSON has holes or other non-ASCII characters, which Python would escape.
fn to_ascii_json(value: &JinjaValue, place: Span) -> Option<JinjaValue> {
    let json = value.to_json(place);
    if json.as_str().is_ascii() { Some(json.into()) } else { None }
}

/// Converts a text as Jinja's `int` does: a fraction is cut off, and a word becomes 0. Returns `None` for forms such as `1e3`.
fn parse_int(text: &str) -> Option<i64> {
    let text = text.trim();
    let integer_part = match text.split_once('.') {
        Some((integer_part, fraction)) if fraction.bytes().all(|byte| byte.is_ascii_digit()) => integer_part,
        _ => text,
    };
    if let Ok(number) = integer_part.parse() {
        return Some(number);
    }

    // Python parses `inf` and `nan` as floats.
    let is_word = !text.contains(char::is_numeric) && !matches!(text, "inf" | "nan");
    if is_word { Some(0) } else { None }
}

fn trim(text: &TracedText) -> TracedText {
    let string = text.as_str();
    let start = string.len() - string.trim_start().len();
    text.slice(start..start + string.trim().len())
}

/// Returns `true` if Python's `shlex.quote` would change `text`.
fn needs_shell_quotes(text: &str) -> bool {
    let is_safe = |c: char| c.is_ascii_alphanumeric() || "@%+=:,./-_".contains(c);
    text.is_empty() || !text.chars().all(is_safe)
}

/// Returns the text before the last slash, or `None` for the special cases of `os.path.dirname`: `a`, `/a` and `a//b`.
fn dirname(path: &str) -> Option<&str> {
    let (folder, _) = path.rsplit_once('/')?;
    if folder.is_empty() || folder.ends_with('/') { None } else { Some(folder) }
}

/// Formats `text` as Ansible's `comment` does by default: each line starts with `#`, and a lone `#` is above and below.
fn comment_out(text: &str) -> String {
    let lines =
        text.split('\n').map(|line| if line.is_empty() { "#\n".to_owned() } else { format!("# {line}\n") });
    format!("#\n{}#", String::from_iter(lines))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_integers_like_jinja() {
        assert_eq!(parse_int(" 9092 "), Some(9092));
        assert_eq!(parse_int("3.9"), Some(3));
        assert_eq!(parse_int("kafka"), Some(0));
        assert_eq!(parse_int("1e3"), None);
    }
}
