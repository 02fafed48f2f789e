//! Applies the `s` command of `sed` to one line. Each part of the result keeps its origin, in the line or in the script.

use super::instruction::{take, take_char};
use super::pattern::has_alternatives;
use super::{MAX_TEXT_LENGTH, is_in_no_file};
use kraftlint_reading::source::Span;
use kraftlint_reading::text::{FileGrammar, Holes as _, Slice, Text, ValueEncoding};
use regex::{Captures, Regex};
use std::ops::Range;

/// Replaces up to `limit` matches of `pattern` in `line`. Returns `None` if the result is unknown or too long.
pub(super) fn substitute(
    line: &Text,
    pattern: &Regex,
    replacement: Slice<'_>,
    limit: usize,
    script_span: Span,
) -> Option<Text> {
    let matches: Vec<_> = pattern.captures_iter(line.as_str()).take(limit).collect();
    if !matches.iter().all(|groups| is_certain_match(pattern, groups, line.as_str())) {
        return None;
    }

    let mut out = Text::empty_at(line.place());
    if matches.is_empty() {
        out.push(line.slice());
        return Some(out);
    }

    let fallback_span = is_in_no_file(line.slice()).then_some(script_span);
    let mut edited = EditedLine { original: line.slice(), fallback_span, out };
    let mut end = 0;
    for groups in &matches {
        let whole = groups.get(0)?;
        edited.copy(end..whole.start());
        edited.push_replacement(replacement, groups)?;
        end = whole.end();
        if edited.out.as_str().len() > MAX_TEXT_LENGTH {
            return None;
        }
    }
    edited.copy(end..line.as_str().len());
    Some(edited.out)
}

/// Returns `true` if `sed` certainly finds the same match as the regex crate.
///
/// Of several alternatives, `sed` takes the longest, and the crate the first. Only `.*` and `.+` are sure to match an unknown value.
fn is_certain_match(pattern: &Regex, groups: &Captures<'_>, line: &str) -> bool {
    let Some(whole_match) = groups.get(0) else { return false };
    if whole_match.end() != line.len() && has_alternatives(pattern) {
        return false;
    }
    !whole_match.as_str().has_hole() || pattern.as_str().contains(".*") || pattern.as_str().contains(".+")
}

/// The result of a substitution, while it is being built.
struct EditedLine<'l> {
    original: Slice<'l>,
    /// The span of the script, if the original line is in no file. Findings about such a line point at the script.
    fallback_span: Option<Span>,
    out: Text,
}

impl EditedLine<'_> {
    /// Appends a part of the original line.
    fn copy(&mut self, range: Range<usize>) {
        let part = self.original.range(range);
        match (part.known_str(), self.fallback_span) {
            (Some(text), Some(span)) => self.out.push_decoded(text, span),
            _ => self.out.push(part),
        }
    }

    /// Appends `replacement` for one match, with `&` and escapes expanded. Returns `None` for an escape that is not supported.
    fn push_replacement(&mut self, replacement: Slice<'_>, groups: &Captures<'_>) -> Option<()> {
        let mut rest = replacement;
        while !rest.is_empty() && self.out.as_str().len() <= MAX_TEXT_LENGTH {
            let length = rest.as_str().find(['\\', '&']).unwrap_or(rest.as_str().len());
            let literal = take(&mut rest, length);
            self.out
                .push_with_encoding(literal, |encoding| ValueEncoding { base: FileGrammar::Sed, ..encoding });

            let escape_span = rest.range(0..2).span();
            match take_char(&mut rest) {
                Some('&') => self.copy(groups.get(0)?.range()),
                Some(_) => self.push_escape(&mut rest, escape_span, groups)?,
                None => {}
            }
        }
        Some(())
    }

    /// Expands the escape at `span`. `rest` is the part of the replacement after the backslash.
    fn push_escape(&mut self, rest: &mut Slice<'_>, span: Span, groups: &Captures<'_>) -> Option<()> {
        let matched = groups.get(0)?.as_str();
        match take_char(rest)? {
            'n' => self.out.push_decoded("\n", span),
            // `\L&` is the match in lower case. It is only supported at the end of the replacement.
            'L' if rest.as_str() == "&" && matched.is_ascii() => {
                self.out.push_decoded(&matched.to_ascii_lowercase(), take(rest, 1).span());
            }
            digit @ '1'..='9' => {
                let number = usize::from(digit as u8 - b'0');
                if number >= groups.len() {
                    return None;
                }
                self.copy(groups.get(number).map_or(0..0, |group| group.range()));
            }
            c if c.is_ascii_punctuation() || c == '\n' => {
                self.out.push_decoded(c.encode_utf8(&mut [0; 4]), span)
            }
            _ => return None,
        }
        Some(())
    }
}
