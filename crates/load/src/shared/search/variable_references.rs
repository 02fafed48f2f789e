//! Finds and expands variable references in the syntaxes of Compose, Kubernetes and CI pipelines, such as `${NAME}` and `$(NAME)`.
//!
//! A reference whose value is unknown becomes a hole in the resulting [`Text`].

use std::ops::Range;

use kraftlint_reading::source::Span;
use kraftlint_reading::text::{Text, VariableReference};

/// Longer values are treated as unknown, since values that refer to each other could grow without bound.
const MAX_VALUE_LENGTH: usize = 1024;

/// The number of bytes that are searched for the `}` that closes a reference.
const MAX_REFERENCE_LENGTH: usize = 4096;

/// Returns `true` if `c` may occur in the name of a variable.
pub(crate) fn is_variable_name_char(c: char) -> bool {
    c.is_ascii_alphanumeric() || c == '_'
}

/// Returns the variable name at the start of `${NAME}`, `${NAME:?error}` or `$NAME`, or an empty string for any other text.
pub(crate) fn variable_at_start(written: &str) -> &str {
    let rest = written.strip_prefix('$').unwrap_or_default().trim_start_matches('{');
    rest.split(|c| !is_variable_name_char(c)).next().unwrap_or_default()
}

/// Returns the name and byte range of each `$NAME` and `${NAME…}` in Compose syntax, including nested ones as in `${A:-$B}`.
pub(crate) fn find_compose_references(text: &str) -> Vec<(&str, Range<usize>)> {
    let mut references = Vec::new();
    let mut dollars = text.match_indices('$').map(|(offset, _)| offset);
    while let Some(start) = dollars.next() {
        let after_dollar = text.get(start + 1..).unwrap_or_default();
        // `$$` is an escaped dollar sign.
        if after_dollar.starts_with('$') {
            dollars.next();
            continue;
        }

        let after_brace = after_dollar.strip_prefix('{');
        let name = after_brace
            .unwrap_or(after_dollar)
            .split(|c| !is_variable_name_char(c))
            .next()
            .unwrap_or_default();
        if name.is_empty() || name.starts_with(|c: char| c.is_ascii_digit()) {
            continue;
        }

        let length = after_brace.and_then(find_closing_brace).map_or(name.len(), |end| end + "{}".len());
        references.push((name, start..start + 1 + length));
    }
    references
}

/// Returns the offset of the first `}` in the first line of `text`.
fn find_closing_brace(text: &str) -> Option<usize> {
    text.bytes().take(MAX_REFERENCE_LENGTH).take_while(|byte| *byte != b'\n').position(|byte| byte == b'}')
}

/// Replaces each reference between the delimiters `open` and `close` with a hole.
pub(crate) fn replace_references_with_holes(value: &Text, open: &str, close: &str) -> Text {
    expand_delimited(value, open, close, |_| None)
}

/// Replaces each `{{ … }}` and `${{ … }}` with a hole. Ansible and GitHub fill these in before a shell sees the script.
pub(crate) fn replace_template_tags_with_holes(script: &Text) -> Text {
    let mut result = Text::empty_at(script.place());
    let mut rest = script.slice();
    while let Some((before, tag)) = rest.as_str().split_once("{{")
        && let Some((_, after)) = tag.split_once("}}")
    {
        let start = before.trim_end_matches('$').len();
        let end = rest.as_str().len() - after.len();
        result.push(rest.range(0..start));
        result.push_hole(rest.range(start..end).span());
        rest = rest.range(end..end + after.len());
    }
    result.push(rest);
    result
}

/// Expands each `$(NAME)` in the value of a pod's environment variable. `lookup` returns the variables that are defined before it.
pub(crate) fn expand_pod_env_value<'v>(value: &Text, lookup: impl Fn(&str) -> Option<&'v Text>) -> Text {
    expand_delimited(value, "$(", ")", lookup)
}

/// Expands a word of a pod's command as the kubelet does: `$$` becomes `$`, and `$(NAME)` is kept if there is no such variable.
///
/// `lookup` returns `None` if the container has no such variable, and `Some(None)` if it has one with an unknown value.
///
/// Source: `Expand` in Kubernetes' `third_party/forked/golang/expansion/expand.go`.
pub(crate) fn expand_pod_command_word<'v>(
    word: &Text,
    lookup: impl Fn(&str) -> Option<Option<&'v Text>>,
) -> Text {
    let text = word.as_str();
    let mut result = Text::empty_at(word.span());
    let mut copied_up_to = 0;
    let mut cursor = 0;

    while let Some((before, after)) = text.get(cursor..).and_then(|rest| rest.split_once('$')) {
        let start = cursor + before.len();
        cursor = start + 1;
        if after.starts_with('$') {
            result.push(word.slice().range(copied_up_to..cursor));
            cursor += 1;
            copied_up_to = cursor;
        } else if let Some(inside) = after.strip_prefix('(') {
            let Some((name, _)) = inside.split_once(')') else { break };
            cursor = start + "$()".len() + name.len();
            let Some(value) = lookup(name) else { continue };

            result.push(word.slice().range(copied_up_to..start));
            let span = word.slice().range(start..cursor).span();
            match value.filter(|value| is_short_enough(value)) {
                Some(value) => push_value(&mut result, value, name, span),
                None => result.push_hole(span),
            }
            copied_up_to = cursor;
        }
    }

    let is_unchanged = copied_up_to == 0;
    if is_unchanged {
        return word.clone();
    }
    result.push(word.slice().range(copied_up_to..text.len()));
    result
}

/// Expands each `$NAME` and `${NAME}` with the value that `lookup` returns, and replaces `$$` with `$`.
pub(crate) fn expand_dollar_references<'v>(value: &Text, lookup: impl Fn(&str) -> Option<&'v Text>) -> Text {
    let mut result = Text::empty_at(value.span());
    let mut rest = value.slice();
    while let Some((before, after)) = rest.split_once(b'$') {
        result.push(before);

        let start = before.as_str().len();
        let length = reference_length(after.as_str());
        let span = rest.range(start..start + 1 + length).span();
        let name = after.range(0..length).as_str().trim_matches(['{', '}']);
        match lookup(name).filter(|value| is_short_enough(value)) {
            Some(value) => push_value(&mut result, value, name, span),
            // A lone `$` and the escape `$$` both give a dollar sign.
            None if matches!(name, "" | "$") => result.push_decoded("$", span),
            None => result.push_hole(span),
        }
        rest = after.range(length..after.as_str().len());
    }
    result.push(rest);
    result
}

/// Returns the length of the `NAME`, `{NAME}` or second `$` that follows a dollar sign.
fn reference_length(after_dollar: &str) -> usize {
    match after_dollar.as_bytes().first() {
        Some(b'$') => 1,
        Some(b'{') => after_dollar.find('}').map_or(after_dollar.len(), |close| close + 1),
        _ => after_dollar.bytes().take_while(|byte| is_variable_name_char(char::from(*byte))).count(),
    }
}

/// Expands each reference between the delimiters `open` and `close`. An unclosed reference extends to the end of `value`.
fn expand_delimited<'v>(
    value: &Text,
    open: &str,
    close: &str,
    lookup: impl Fn(&str) -> Option<&'v Text>,
) -> Text {
    let mut result = Text::empty_at(value.span());
    let mut rest = value.slice();
    while let Some(start) = rest.as_str().find(open) {
        let text = rest.as_str();
        result.push(rest.range(0..start));

        let close_offset = text.get(start..).and_then(|reference| reference.find(close));
        let end = close_offset.map_or(text.len(), |offset| start + offset + close.len());
        let name = text.get(start + open.len()..end).and_then(|name| name.strip_suffix(close)).unwrap_or("");
        match lookup(name).filter(|replacement| is_short_enough(replacement)) {
            Some(replacement) => push_value(&mut result, replacement, name, rest.range(start..end).span()),
            None => result.push_hole(value.span()),
        }
        rest = rest.range(end..text.len());
    }
    result.push(rest);
    result
}

fn is_short_enough(value: &Text) -> bool {
    value.as_str().len() <= MAX_VALUE_LENGTH
}

/// Appends the `value` of the variable `name`, and records that it comes from the reference at `span`.
fn push_value(result: &mut Text, value: &Text, name: &str, span: Span) {
    result.push_variable_value(value.slice(), VariableReference { span, name: name.into() });
}

#[cfg(test)]
mod tests {
    use super::find_compose_references;

    #[test]
    fn finds_nested_references_and_skips_escapes() {
        assert_eq!(find_compose_references("${A:-$B} $$C $1"), [("A", 0..8), ("B", 5..7)]);
    }
}
