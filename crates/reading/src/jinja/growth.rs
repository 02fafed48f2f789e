//! The operators, filters and methods whose result can be far larger than what they get. It is estimated
//! before it is made, in the unit of [`JinjaValue::size`]. All others are only measured afterwards.

use minijinja::machinery::ast::BinOpKind;

use super::library::JinjaArguments;
use super::value::JinjaValue;

/// The largest result of an operator; 0 if it cannot grow much.
pub(super) fn of_operator(op: BinOpKind, left: &JinjaValue, right: &JinjaValue) -> usize {
    match op {
        BinOpKind::Mul => repeated(left, right).max(repeated(right, left)),
        BinOpKind::Rem => formatted(left.source(), right.size()),
        _ => 0,
    }
}

/// The same for a filter or a method.
pub(super) fn of_call(name: &str, value: &JinjaValue, arguments: &JinjaArguments<'_>) -> usize {
    match name {
        "format" => formatted(value.source(), arguments.size()),
        "join" => value.items().map_or(0, |items| items.len()).saturating_mul(arguments.size()),
        "product" | "replace" | "regex_replace" => value.size().saturating_mul(arguments.size()),
        _ => 0,
    }
}

fn repeated(value: &JinjaValue, times: &JinjaValue) -> usize {
    let times = times.as_integer().and_then(|times| usize::try_from(times).ok()).unwrap_or(0);
    match value {
        JinjaValue::Text(text) => text.as_str().len().saturating_mul(times) / 16,
        JinjaValue::List(_) => value.size().saturating_mul(times),
        _ => 0,
    }
}

/// Each field of `pattern` may print all arguments, and pad them: `%9s`, `%(name).9f`, `{0:>9}`.
fn formatted(pattern: &str, size_of_arguments: usize) -> usize {
    let old_style = pattern.split('%').skip(1).filter_map(|field| {
        let named = field.strip_prefix('(').and_then(|rest| rest.split_once(')'));
        named.map_or(field, |(_, rest)| rest).split(char::is_alphabetic).next()
    });
    let new_style = pattern.split('{').skip(1).filter_map(|field| field.split('}').next());

    let mut size = 0_usize;
    for field in old_style.chain(new_style) {
        let numbers = field.split(|c: char| !c.is_ascii_digit()).filter_map(|digits| digits.parse().ok());
        let width: usize = numbers.max().unwrap_or(0);
        size = size.saturating_add(size_of_arguments).saturating_add(width / 16);
    }
    size
}
