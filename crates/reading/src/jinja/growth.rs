//! Estimates the size of results that can be far larger than their inputs, such as `'x' * 1000000000`, before they are computed.
//!
//! Sizes are in the units of [`JinjaValue::size`]. The estimate for any other operation is 0, since its result can safely be
//! measured afterwards.

use minijinja::machinery::ast::BinOpKind;

use super::arguments::JinjaArguments;
use super::traced::TEXT_BYTES_PER_UNIT;
use super::value::JinjaValue;

/// Estimates the size of the result of a binary operator.
pub(super) fn estimate_operator_result(op: BinOpKind, left: &JinjaValue, right: &JinjaValue) -> usize {
    match op {
        BinOpKind::Mul => repeated_size(left, right).max(repeated_size(right, left)),
        BinOpKind::Rem => formatted_size(left.raw_text(), right.size()),
        _ => 0,
    }
}

/// Estimates the size of the result of the filter or method `name`.
pub(super) fn estimate_call_result(name: &str, value: &JinjaValue, arguments: &JinjaArguments<'_>) -> usize {
    match name {
        "format" => formatted_size(value.raw_text(), arguments.size()),
        "join" => value.loop_items().map_or(0, |items| items.len()).saturating_mul(arguments.size()),
        "product" | "replace" | "regex_replace" => value.size().saturating_mul(arguments.size()),
        _ => 0,
    }
}

/// Returns the size of `value * times` for a string or a list.
fn repeated_size(value: &JinjaValue, times: &JinjaValue) -> usize {
    let times = times.as_integer().and_then(|times| usize::try_from(times).ok()).unwrap_or(0);
    match value {
        JinjaValue::Text(text) => text.as_str().len().saturating_mul(times) / TEXT_BYTES_PER_UNIT,
        JinjaValue::List(_) => value.size().saturating_mul(times),
        _ => 0,
    }
}

/// Estimates the size of a formatted string. Each field of `pattern` may print all arguments, and pad them to its width.
fn formatted_size(pattern: &str, arguments_size: usize) -> usize {
    let percent_fields = pattern.split('%').skip(1).filter_map(percent_field);
    let brace_fields = pattern.split('{').skip(1).filter_map(|rest| rest.split('}').next());

    let mut size = 0_usize;
    for field in percent_fields.chain(brace_fields) {
        let numbers = field.split(|c: char| !c.is_ascii_digit()).filter_map(|digits| digits.parse().ok());
        let width: usize = numbers.max().unwrap_or(0);
        size = size.saturating_add(arguments_size).saturating_add(width / TEXT_BYTES_PER_UNIT);
    }
    size
}

/// Returns the flags, width and precision in the text after a `%`: `9` for `%9s`, and `.9` for `%(name).9f`.
fn percent_field(after_percent: &str) -> Option<&str> {
    let named = after_percent.strip_prefix('(').and_then(|rest| rest.split_once(')'));
    let after_name = named.map_or(after_percent, |(_, rest)| rest);
    after_name.split(char::is_alphabetic).next()
}
