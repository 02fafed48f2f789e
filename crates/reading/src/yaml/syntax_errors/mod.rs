//! Explains the parser's errors: chooses a message, and marks the text that a person would have to change.

mod messages;

use std::ops::Range;

use granit_parser::ErrorKind;

use super::scan;
use crate::invisible;

/// A syntax error as kraftlint reports it.
pub(super) struct YamlSyntaxError {
    /// The invalid bytes: at least one character, if the file has any.
    pub(super) range: Range<usize>,
    pub(super) message: String,
    /// The position of the bracket or quote that is open at the error, if it is in the text that has not been parsed yet.
    pub(super) open_delimiter: Option<usize>,
    /// Whether libyaml is known to reject the text too.
    pub(super) stops_libyaml: bool,
}

/// Explains the error that the parser reports at `offset`.
///
/// `parsed_end` is the end of what the parser has reported before the error. If a plain scalar ends there,
/// `plain_scalar_start` is its start.
pub(super) fn explain(
    kind: &ErrorKind,
    source: &str,
    offset: usize,
    parsed_end: usize,
    plain_scalar_start: Option<usize>,
) -> YamlSyntaxError {
    let offset = source.floor_char_boundary(offset);
    let rest = source.get(offset..).unwrap_or_default();
    let open_delimiter = if is_inside_quotes(kind) {
        scan::open_quote(source, parsed_end..offset)
    } else {
        scan::open_bracket(source, parsed_end..offset)
    };

    // If the file ends inside quotes after a line break, the parser complains about the indentation of the last line.
    if matches!(kind, ErrorKind::InvalidQuotedScalarIndent)
        && rest.trim().is_empty()
        && let Some(quote) = open_delimiter
    {
        let message = messages::UNCLOSED_QUOTE.to_owned();
        return YamlSyntaxError {
            range: quote..quote + 1,
            message,
            open_delimiter: None,
            stops_libyaml: true,
        };
    }

    // In `a: 1⏎  b: 2`, the parser reads `1 b` as one scalar and stops at the second `:`.
    if matches!(kind, ErrorKind::MappingValueNotAllowed)
        && rest.starts_with(':')
        && let Some(scalar_start) = plain_scalar_start
        && let Some(scalar) = source.get(scalar_start..offset)
        && let Some((_, last_line)) = scalar.rsplit_once(['\r', '\n'])
    {
        // The scalar starts with what was meant as the first key of the mapping.
        if let Some(message) = messages::for_full_width_separator(scalar) {
            let range = scalar_start..scalar_start + scalar.find(['\r', '\n']).unwrap_or(0);
            return YamlSyntaxError { range, message, open_delimiter, stops_libyaml: true };
        }
        let key_start = offset - last_line.trim_start().len();
        let message = messages::KEY_CONTINUES_VALUE.to_owned();
        return YamlSyntaxError {
            range: key_start..offset + 1,
            message,
            open_delimiter,
            stops_libyaml: true,
        };
    }

    let start = error_start(kind, source, offset, parsed_end);
    let message = messages::for_error(kind, source, start);
    // libyaml accepts more escapes than the parser, and some of the errors that have no message of their own.
    let stops_libyaml = message.is_some() && !matches!(kind, ErrorKind::UnknownQuotedScalarEscape);
    let message = message.unwrap_or_else(|| format!("this is not valid YAML: {kind}"));
    YamlSyntaxError { range: error_range(kind, source, start), message, open_delimiter, stops_libyaml }
}

/// Returns the range and message for an invisible character that probably caused the error at `offset`.
///
/// Such a character is on the line of the error or the line above, at a place where a space belongs: in the indentation,
/// or next to a `:`.
pub(super) fn explain_invisible_character(source: &str, offset: usize) -> Option<(Range<usize>, String)> {
    let error_line_start = line_start(source, offset);
    let search_start = line_start(source, error_line_start.saturating_sub(1));
    let search_end =
        source.get(error_line_start..)?.find('\n').map_or(source.len(), |i| error_line_start + i);

    // The dashes of list items are treated as indentation.
    let mut is_in_indentation = true;
    let mut previous = '\n';
    for (i, character) in source.get(search_start..search_end)?.char_indices() {
        let start = search_start + i;
        let end = start + character.len_utf8();
        if invisible::name(character).is_none() {
            is_in_indentation =
                character == '\n' || (is_in_indentation && matches!(character, ' ' | '\t' | '-'));
        } else if is_in_indentation || previous == ':' || source.as_bytes().get(end) == Some(&b':') {
            let message = format!(
                "there is an invisible {} where a space belongs; YAML does not treat it as whitespace",
                invisible::describe(character)
            );
            return Some((start..end, message));
        }
        previous = character;
    }
    None
}

/// Returns `true` for the errors that the parser reports when more text follows a document that seemed complete.
pub(super) fn may_follow_root(kind: &ErrorKind) -> bool {
    matches!(
        kind,
        ErrorKind::ExpectedDocumentStart
            | ErrorKind::MissingDocumentEndBeforeDirective
            | ErrorKind::MappingValueNotAllowed
    )
}

/// Returns `true` for the errors that the parser reports while it reads a quoted scalar.
fn is_inside_quotes(kind: &ErrorKind) -> bool {
    matches!(
        kind,
        ErrorKind::UnclosedQuotedScalar
            | ErrorKind::DocumentIndicatorInQuotedScalar
            | ErrorKind::InvalidQuotedScalarIndent
            | ErrorKind::TabInIndentation
            | ErrorKind::UnknownQuotedScalarEscape
            | ErrorKind::InvalidQuotedScalarHexEscape
            | ErrorKind::InvalidUnicodeEscape
    )
}

/// Returns where the invalid text starts. The parser's `offset` can be elsewhere, such as at the start of the enclosing scalar.
fn error_start(kind: &ErrorKind, source: &str, offset: usize, parsed_end: usize) -> usize {
    let before = source.get(..offset).unwrap_or_default();
    let rest = source.get(offset..).unwrap_or_default();
    match kind {
        ErrorKind::UnexpectedCharacter { character } => offset + rest.find(*character).unwrap_or(0),
        ErrorKind::UnknownQuotedScalarEscape => offset + scan::first_invalid_escape(rest).unwrap_or(0),
        ErrorKind::ExpectedBlockMappingKey | ErrorKind::SimpleKeyExpected if rest.is_empty() => {
            parsed_end.min(offset)
        }
        // For a list item in place of a key, mark its `-` and not the text after it.
        ErrorKind::ExpectedBlockMappingKey => {
            before.trim_end_matches([' ', '\t']).strip_suffix('-').map_or(offset, str::len)
        }
        ErrorKind::TabInBlockIndentation | ErrorKind::TabInIndentation => before.trim_end_matches('\t').len(),
        ErrorKind::TabInPlainScalar | ErrorKind::TabAtBlockScalarStart => {
            offset + tab_in_later_indentation(rest).unwrap_or(0)
        }
        _ => offset,
    }
}

/// Returns the position of the first tab in the indentation of a line of `text`, ignoring its first line.
fn tab_in_later_indentation(text: &str) -> Option<usize> {
    for (line_break, _) in text.match_indices(['\r', '\n']) {
        let after_spaces = text.get(line_break + 1..)?.trim_start_matches(' ');
        if after_spaces.starts_with('\t') {
            return Some(text.len() - after_spaces.len());
        }
    }
    None
}

/// Returns the bytes to mark for an error that starts at `start`.
fn error_range(kind: &ErrorKind, source: &str, start: usize) -> Range<usize> {
    let rest = source.get(start..).unwrap_or_default();
    let line = scan::first_line(rest);
    let Some(first_character) = line.chars().next() else {
        // Something is missing at the end of a line, so mark the last character before it.
        let before = source.get(..start).unwrap_or_default().trim_end();
        return match before.char_indices().next_back() {
            Some((last, character)) => last..last + character.len_utf8(),
            None => start..start + rest.chars().next().map_or(0, char::len_utf8),
        };
    };

    let length = if marks_rest_of_line(kind) {
        let before_comment = line.split_once(" #").map_or(line, |(before, _)| before);
        before_comment.trim_end().len()
    } else if matches!(kind, ErrorKind::UnknownQuotedScalarEscape) {
        // Mark the backslash and the character after it.
        line.chars().take(2).map(char::len_utf8).sum()
    } else {
        first_character.len_utf8()
    };
    start..start + length.max(first_character.len_utf8())
}

/// Returns `true` for the errors that concern the rest of their line, and not a single character.
fn marks_rest_of_line(kind: &ErrorKind) -> bool {
    matches!(
        kind,
        ErrorKind::SimpleKeyExpected
            | ErrorKind::InvalidSimpleKey
            | ErrorKind::ExpectedBlockMappingKey
            | ErrorKind::ExpectedDocumentStart
            | ErrorKind::InvalidDocumentEnd
            | ErrorKind::InvalidTrailingSingleQuotedScalar
            | ErrorKind::InvalidTrailingDoubleQuotedScalar
            | ErrorKind::InvalidBlockScalarHeader
            | ErrorKind::InvalidQuotedScalarIndent
            | ErrorKind::ExpectedBlockSequenceEntry
    )
}

/// Returns the position after the last `\n` before `offset`, or 0 if there is none.
fn line_start(source: &str, offset: usize) -> usize {
    let before = source.get(..offset).unwrap_or_default();
    before.rfind('\n').map_or(0, |line_break| line_break + 1)
}
