//! The messages that kraftlint shows in place of those of the YAML parser.

use granit_parser::ErrorKind;

use crate::full_width;

pub(super) const UNCLOSED_QUOTE: &str = "this quote is never closed";

/// The message for a key that the parser reads as the continuation of a multi-line plain scalar.
pub(super) const KEY_CONTINUES_VALUE: &str = "this line is read as part of the value above: it is indented deeper than the keys \
    above it, or the line above has no `:`";

/// Returns the message for a `line` such as `image：kafka`, or `None` if no full-width separator follows its key.
pub(super) fn for_full_width_separator(line: &str) -> Option<String> {
    let separator = full_width::find_separator(line).filter(|separator| !separator.key.is_empty())?;
    Some(format!("{} is followed by {}; replace it with `:` and a space", separator.key, separator.name))
}

/// Returns the message for an error whose invalid text begins at `start`, or `None` if kraftlint has none for that kind of error.
pub(super) fn for_error(kind: &ErrorKind, source: &str, start: usize) -> Option<String> {
    let before = source.get(..start).unwrap_or_default();
    let rest = source.get(start..).unwrap_or_default();
    let message = match kind {
        ErrorKind::UnclosedQuotedScalar => UNCLOSED_QUOTE,
        ErrorKind::DocumentIndicatorInQuotedScalar => {
            "there is a `---` or `...` at the start of a line inside quotes"
        }
        ErrorKind::InvalidQuotedScalarIndent => {
            "a quote is still open here, or this line of a quoted string is not indented enough"
        }
        ErrorKind::UnclosedFlowCollection { open } => return Some(format!("this `{open}` is never closed")),
        ErrorKind::UnexpectedEofFlowSequence => "the file ends before the `]`",
        ErrorKind::UnexpectedEofFlowMapping | ErrorKind::UnexpectedEofImplicitFlowMapping => {
            "the file ends before the `}`"
        }
        ErrorKind::MismatchedFlowCollectionEnd { open, close } => {
            return Some(format!("`{close}` cannot close a `{open}`"));
        }
        ErrorKind::MisplacedFlowCollectionEnd => "this bracket has no opening bracket",
        ErrorKind::ExpectedFlowSequenceSeparator => "a `,` or the closing `]` is missing before this",
        ErrorKind::ExpectedFlowMappingSeparator => "a `,` or the closing `}` is missing before this",
        ErrorKind::InvalidColonPlacement => {
            "a `:` is not allowed here; the `]` of the list before it may be missing"
        }
        ErrorKind::MappingValueNotAllowed => {
            "a `:` is not allowed here: quote the text, or check the indentation of this line"
        }
        ErrorKind::SimpleKeyExpected | ErrorKind::InvalidSimpleKey => {
            if let Some(message) = for_full_width_separator(rest) {
                return Some(message);
            }
            "this line is not `key: value`; add the missing `:`, or delete the line"
        }
        // A value such as `{{ x }}-y` is read as a flow mapping with more text after it.
        ErrorKind::ExpectedBlockMappingKey if before.ends_with(['}', ']']) => {
            "text that starts with `{` or `[` needs quotes"
        }
        ErrorKind::ExpectedBlockMappingKey if rest.starts_with('-') => {
            "there is a list entry where a key is expected; check its indentation"
        }
        ErrorKind::ExpectedBlockMappingKey => "this line is indented differently from the keys before it",
        ErrorKind::ExpectedBlockSequenceEntry => {
            "this line is indented like the list entries before it, but has no `-`"
        }
        ErrorKind::BlockSequenceEntryNotAllowed => "a list entry cannot start here: put it on its own line",
        ErrorKind::BlockEntryInFlowCollection => "`- ` is not allowed inside brackets",
        ErrorKind::InvalidIndentation | ErrorKind::InvalidFlowScalarIndent => {
            "the indentation of this line is wrong"
        }
        ErrorKind::TabInBlockIndentation
        | ErrorKind::TabInIndentation
        | ErrorKind::TabAtBlockScalarStart
        | ErrorKind::TabInPlainScalar => "there is a tab in the indentation, where YAML only allows spaces",
        ErrorKind::TabNotAllowed => "a tab is not allowed here",
        ErrorKind::InvalidBlockScalarIndent => {
            "this line of a block string is indented less than its first line"
        }
        ErrorKind::InvalidBlockScalarHeader => "nothing may follow `|` or `>` on the same line",
        ErrorKind::ZeroBlockScalarIndent => "the indentation of a block string cannot be 0",
        ErrorKind::InvalidTrailingSingleQuotedScalar | ErrorKind::InvalidTrailingDoubleQuotedScalar => {
            "nothing may follow the closing quote"
        }
        ErrorKind::CommentInterceptedScalar => "there is a comment in the middle of a multi-line string",
        ErrorKind::CommentNotSeparated => "there must be a space before this `#`",
        ErrorKind::UnknownQuotedScalarEscape => {
            "this is not a valid escape; in double quotes, write a backslash as `\\\\`"
        }
        ErrorKind::InvalidQuotedScalarHexEscape => "an escape has too few hexadecimal digits",
        ErrorKind::UnexpectedCharacter { character: character @ ('@' | '`' | '%') } => {
            return Some(format!("a string cannot start with `{character}`: put it in quotes"));
        }
        ErrorKind::UnexpectedCharacter { character } if character.is_control() => {
            return Some(format!(
                "the control character U+{:04X} is not allowed in YAML",
                u32::from(*character)
            ));
        }
        ErrorKind::RecursionLimitExceeded => "this is nested too deeply: more than 255 levels",
        ErrorKind::UndeclaredTagHandle => "this tag's handle is not declared",
        ErrorKind::BomInsideDocument => "a byte order mark is only allowed at the start of a file",
        ErrorKind::ExpectedDocumentStart => "this line probably has less indentation than the first line",
        ErrorKind::InvalidDocumentEnd => "nothing may follow `...` on its line",
        ErrorKind::MissingAnchorOrAliasName => "there is no name after `&` or `*`",
        ErrorKind::ExpectedNodeContent => "a value is missing here",
        _ => return None,
    };
    Some(message.to_owned())
}
