//! Patches the parser's input, so that the parser accepts what Compose's YAML library, go-yaml, accepts.
//!
//! Every replacement has as many bytes as the original. Spans therefore stay valid, and a patched scalar can be
//! decoded from the real source.

use std::borrow::Cow;
use std::ops::Range;

use granit_parser::{ErrorKind, ScanError};

use super::scan;

pub(super) const DELETE: char = '\u{7f}';
pub(super) const NEXT_LINE: char = '\u{85}';
const LINE_SEPARATOR: char = '\u{2028}';
const PARAGRAPH_SEPARATOR: char = '\u{2029}';

/// The text that the parser reads in place of the source.
pub(super) struct PatchedSource<'s> {
    pub(super) text: Cow<'s, str>,
    /// Whether the source has a character for which [`is_special_character`] is true.
    pub(super) has_special_characters: bool,
    /// The patches that were applied to `text`.
    pub(super) patches: Vec<SourcePatch>,
}

impl<'s> PatchedSource<'s> {
    /// Replaces the special characters of `source`. `is_ascii` says whether `source` is ASCII, which allows a faster search.
    pub(super) fn new(source: &'s str, is_ascii: bool) -> PatchedSource<'s> {
        let has_special_characters = if is_ascii {
            memchr::memchr(DELETE as u8, source.as_bytes()).is_some()
        } else {
            source.contains(is_special_character)
        };
        let text = if has_special_characters {
            Cow::Owned(replace_special_characters(source))
        } else {
            Cow::Borrowed(source)
        };
        PatchedSource { text, has_special_characters, patches: Vec::new() }
    }

    pub(super) fn apply(&mut self, patch: SourcePatch) {
        let mut bytes = std::mem::take(&mut self.text).into_owned().into_bytes();
        patch.kind.rewrite(bytes.get_mut(patch.range.clone()).unwrap_or_default());
        // The bytes are still UTF-8, because a patch only replaces ASCII characters or whole comments.
        self.text = Cow::Owned(String::from_utf8(bytes).unwrap_or_default());
        self.patches.push(patch);
    }
}

/// Returns `true` for a character that go-yaml reads differently from the parser.
///
/// Like YAML 1.1, go-yaml treats U+0085, U+2028 and U+2029 as line breaks. It treats the other control characters
/// from U+007F to U+009F as letters.
#[inline]
pub(super) fn is_special_character(character: char) -> bool {
    matches!(character, DELETE..='\u{9f}' | LINE_SEPARATOR | PARAGRAPH_SEPARATOR)
}

/// Replaces each special character with line breaks or a letter of the same length in bytes.
fn replace_special_characters(source: &str) -> String {
    let mut replaced = String::with_capacity(source.len());
    for character in source.chars() {
        match character {
            NEXT_LINE => replaced.push_str("\r\n"),
            LINE_SEPARATOR | PARAGRAPH_SEPARATOR => replaced.push_str("\r\n\n"),
            DELETE => replaced.push('x'),
            _ if is_special_character(character) => replaced.push('é'),
            _ => replaced.push(character),
        }
    }
    replaced
}

/// A part of the source that must be rewritten before the parser accepts it.
#[derive(PartialEq, Eq)]
pub(super) struct SourcePatch {
    pub(super) range: Range<usize>,
    pub(super) kind: PatchKind,
}

impl SourcePatch {
    /// Returns the patch that avoids `error`, or `None` if the error is not one that go-yaml tolerates.
    ///
    /// `parsed_end` is the end of what the parser has reported so far, and `outermost_bracket` is the position of the
    /// first bracket in that part that is still open.
    pub(super) fn for_error(
        error: &ScanError,
        source: &str,
        parsed_end: usize,
        outermost_bracket: Option<usize>,
    ) -> Option<SourcePatch> {
        let offset = error.marker().byte_offset()?;
        let unparsed = parsed_end..offset;
        let (range, kind) = match error.kind() {
            ErrorKind::CommentNotSeparated => (comment_at(source, offset)?, PatchKind::UnseparatedComment),
            ErrorKind::UnknownQuotedScalarEscape => {
                (scalar_with_escaped_apostrophe(source, offset)?, PatchKind::EscapedApostrophes)
            }
            ErrorKind::InvalidQuotedScalarIndent => {
                (open_quoted_scalar(source, unparsed)?, PatchKind::LineBreaksInQuotes)
            }
            ErrorKind::TabInBlockIndentation | ErrorKind::TabInIndentation | ErrorKind::TabNotAllowed => {
                if let Some(scalar) = open_quoted_scalar(source, unparsed.clone()) {
                    (scalar, PatchKind::LineBreaksInQuotes)
                } else {
                    let bracket = outermost_bracket.or_else(|| scan::open_bracket(source, unparsed))?;
                    (bracket..scan::flow_collection_end(source, bracket), PatchKind::TabsInBrackets)
                }
            }
            _ => return None,
        };
        Some(SourcePatch { range, kind })
    }
}

/// A construct that go-yaml accepts and the parser does not.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum PatchKind {
    /// A quoted scalar whose later lines are indented too little, or with tabs. Its line breaks become spaces.
    LineBreaksInQuotes,
    /// A double-quoted scalar with `\'`, which becomes `\"`.
    EscapedApostrophes,
    /// A flow collection whose lines are indented with tabs, which become spaces.
    TabsInBrackets,
    /// A comment without a space before it, as in `"x"# comment`. The whole comment becomes spaces.
    UnseparatedComment,
}

impl PatchKind {
    /// Rewrites the `bytes` of the construct in place.
    fn rewrite(self, bytes: &mut [u8]) {
        let mut is_in_indentation = false;
        let mut is_escaped = false;
        for byte in bytes {
            let is_line_break = matches!(byte, b'\r' | b'\n');
            is_in_indentation = is_line_break || (is_in_indentation && matches!(byte, b' ' | b'\t'));
            match self {
                PatchKind::UnseparatedComment => *byte = b' ',
                PatchKind::LineBreaksInQuotes if is_line_break => *byte = b' ',
                PatchKind::TabsInBrackets if is_in_indentation && *byte == b'\t' => *byte = b' ',
                PatchKind::EscapedApostrophes if is_escaped && *byte == b'\'' => *byte = b'"',
                _ => {}
            }
            is_escaped = *byte == b'\\' && !is_escaped;
        }
    }
}

/// Returns the range of the comment that starts at `start`, if there is one.
fn comment_at(source: &str, start: usize) -> Option<Range<usize>> {
    let rest = source.get(start..)?;
    rest.starts_with('#').then(|| start..start + scan::first_line(rest).len())
}

/// Returns the range of the double-quoted scalar at `start`, if its first invalid escape is `\'`.
fn scalar_with_escaped_apostrophe(source: &str, start: usize) -> Option<Range<usize>> {
    let after_quote = source.get(start..)?.strip_prefix('"')?;
    let end = scan::closing_quote(source.as_bytes(), start, source.len())? + 1;
    let backslash = start + 1 + scan::first_invalid_escape(after_quote)?;
    if backslash >= end || !source.get(backslash + 1..)?.starts_with('\'') {
        return None;
    }
    Some(start..end)
}

/// Returns the range of the quoted scalar that starts in `unparsed` and is still open at its end.
///
/// Returns `None` unless the scalar is closed properly: within its document, and at a place where a value can end.
fn open_quoted_scalar(source: &str, unparsed: Range<usize>) -> Option<Range<usize>> {
    let start = scan::open_quote(source, unparsed)?;
    let end = scan::closing_quote(source.as_bytes(), start, source.len())? + 1;
    if !can_follow_value(source.get(end..)?) {
        return None;
    }

    let mut later_lines = source.get(start..end)?.split(['\r', '\n']).skip(1);
    if later_lines.any(is_document_marker) {
        return None;
    }
    Some(start..end)
}

/// Returns `true` if `rest` starts with something that ends a value: a line break, `,`, `]`, `}`, a comment or the end of the file.
fn can_follow_value(rest: &str) -> bool {
    let next = rest.trim_start_matches([' ', '\t']);
    let is_comment = next.starts_with('#') && next.len() < rest.len();
    next.is_empty() || next.starts_with(['\r', '\n', ',', ']', '}']) || is_comment
}

/// Returns `true` if `line` starts with the marker `---` or `...`.
fn is_document_marker(line: &str) -> bool {
    let rest = line.strip_prefix("---").or_else(|| line.strip_prefix("..."));
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with([' ', '\t']))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn replacing_special_characters_keeps_the_length() {
        let source = "a\u{7f}\u{80}\u{85}\u{2028}\u{2029}b";
        assert_eq!(replace_special_characters(source).len(), source.len());
    }

    #[test]
    fn a_comment_after_a_value_needs_a_space() {
        assert!(can_follow_value(" # comment"));
        assert!(!can_follow_value("# comment"));
    }
}
