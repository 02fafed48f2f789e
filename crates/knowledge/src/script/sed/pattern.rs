//! Translates POSIX regular expressions, basic and extended, to the syntax of the regex crate.

use kraftlint_reading::text::{Holes as _, Slice};
use regex::{Regex, RegexBuilder};
use std::iter::Peekable;
use std::str::Chars;

/// The operators of the extended syntax that need a backslash in the basic syntax.
const EXTENDED_OPERATORS: &str = "(){}+?|";

/// The maximum size of a compiled pattern.
const MAX_COMPILED_BYTES: usize = 1 << 18;

/// Compiles a pattern of `grep` or the shell. Returns `None` if the pattern has alternatives, because these programs take the
/// longest one, and the regex crate the first.
pub(in crate::script) fn regex_without_alternatives(pattern: Slice<'_>, is_extended: bool) -> Option<Regex> {
    let regex = undelimited_regex(pattern, is_extended)?;
    (!has_alternatives(&regex)).then_some(regex)
}

/// Compiles a pattern that is not enclosed in delimiters, such as that of `grep`.
pub(in crate::script) fn undelimited_regex(pattern: Slice<'_>, is_extended: bool) -> Option<Regex> {
    delimited_regex(pattern, '\n', is_extended)
}

/// Returns `true` if `pattern` has a `|`, or a group that is optional or repeated.
pub(super) fn has_alternatives(pattern: &Regex) -> bool {
    ["|", ")?", ")*", ")+", "){"].iter().any(|operator| pattern.as_str().contains(operator))
}

/// Compiles a pattern that is written between two `delimiter`s. Returns `None` if the pattern is partly unknown, or if the regex crate
/// may read it differently.
pub(super) fn delimited_regex(pattern: Slice<'_>, delimiter: char, is_extended: bool) -> Option<Regex> {
    let text = pattern.as_str();
    if text.is_empty() || text.has_hole() {
        return None;
    }
    let translated = translate(text, delimiter, is_extended)?;
    RegexBuilder::new(&translated).dot_matches_new_line(true).size_limit(MAX_COMPILED_BYTES).build().ok()
}

/// Returns `pattern` in the syntax of the regex crate, or `None` if it cannot be translated safely.
fn translate(pattern: &str, delimiter: char, is_extended: bool) -> Option<String> {
    let mut out = String::new();
    let mut chars = pattern.chars().peekable();
    let (mut is_branch_start, mut may_repeat) = (true, false);

    while let Some(c) = chars.next() {
        let start = out.len();
        match c {
            '\\' => push_escape(&mut out, chars.next()?, delimiter, is_extended)?,
            '[' => push_bracket_expression(&mut out, &mut chars)?,
            // In the basic syntax, `$` and `^` are only anchors at the ends of a branch.
            '$' if !is_extended && !is_branch_end(&chars) => push_literal(&mut out, c),
            '^' if !is_extended && !is_branch_start => push_literal(&mut out, c),
            c if !is_extended && EXTENDED_OPERATORS.contains(c) => push_literal(&mut out, c),
            c => out.push(c),
        }

        // `.*?`, `(?i)`, `^*`, `[]…]` and `[+--]` mean something else to the regex crate.
        let token = out.get(start..)?;
        let is_quantifier = matches!(token, "*" | "+" | "?" | "{");
        if (is_quantifier && !may_repeat) || matches!(token, "[]" | "[^]") || token.contains("--") {
            return None;
        }
        is_branch_start = matches!(token, "(" | "|");
        may_repeat = !is_branch_start && !is_quantifier && !matches!(token, "^" | "}");
    }
    Some(out)
}

/// Returns `true` if the `rest` of a basic pattern is empty, or starts with `\)` or `\|`.
fn is_branch_end(rest: &Peekable<Chars<'_>>) -> bool {
    let mut rest = rest.clone();
    matches!((rest.next(), rest.next()), (None, _) | (Some('\\'), Some(')' | '|')))
}

fn push_literal(out: &mut String, c: char) {
    out.push_str(&regex::escape(c.encode_utf8(&mut [0; 4])));
}

/// Translates a backslash that is followed by `escaped`.
fn push_escape(out: &mut String, escaped: char, delimiter: char, is_extended: bool) -> Option<()> {
    match escaped {
        // Releases of `sed` differ in whether an escaped delimiter keeps its special meaning: `s|a\|b||`.
        c if c == delimiter && (EXTENDED_OPERATORS.contains(c) || ".*^$[".contains(c)) => return None,
        c if c == delimiter => push_literal(out, c),
        c if EXTENDED_OPERATORS.contains(c) && !is_extended => out.push(c),
        c @ ('s' | 'S' | 'w' | 'b' | 't') => out.extend(['\\', c]),
        // The exceptions are GNU's anchors for words and for the whole text.
        c if c.is_ascii_punctuation() && !"<>`'".contains(c) => push_literal(out, c),
        _ => return None,
    }
    Some(())
}

/// Copies a bracket expression such as `[0-9]` or `[[:space:]]`. `chars` starts after the opening bracket.
fn push_bracket_expression(out: &mut String, chars: &mut Peekable<Chars<'_>>) -> Option<()> {
    out.push('[');
    let mut depth = 1;
    while depth > 0 {
        let c = chars.next()?;
        match c {
            '[' if chars.peek() == Some(&':') => depth += 1,
            ']' => depth -= 1,
            // POSIX takes these characters literally, but the regex crate has escapes, set operators and nested classes.
            '\\' | '&' | '~' | '[' => return None,
            _ => {}
        }
        out.push(c);
    }
    Some(())
}

#[cfg(test)]
mod tests {
    use super::translate;

    #[test]
    fn translates_the_basic_syntax() {
        assert_eq!(translate(r"^\(a\)+$", '/', false).as_deref(), Some(r"^(a)\+$"));
        assert_eq!(translate("a$b[[:space:]]", '/', false).as_deref(), Some(r"a\$b[[:space:]]"));
    }

    #[test]
    fn rejects_what_the_regex_crate_reads_differently() {
        for pattern in [".*?", "(?i)a", r"[\d]"] {
            assert_eq!(translate(pattern, '/', true), None, "{pattern}");
        }
    }
}
