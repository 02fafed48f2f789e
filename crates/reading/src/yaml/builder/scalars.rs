//! Adds scalars to the tree, and corrects the parser's range and text where they differ from what the tree needs.

use granit_parser::ScalarStyle;

use super::TreeBuilder;
use crate::yaml::node::{IndexRange, NodeShape, ScalarStorage, YamlStyle};
use crate::yaml::patches::{NEXT_LINE, is_special_character};
use crate::yaml::scalar_type::{self, ScalarType};
use crate::yaml::{decode, scan};

impl TreeBuilder<'_, '_> {
    /// Adds the scalar that the parser found at `parser_range` and decoded as `parser_value`.
    pub(super) fn add_scalar(
        &mut self,
        parser_value: &str,
        style: ScalarStyle,
        parser_range: IndexRange,
        tag: Option<IndexRange>,
    ) {
        let style = convert_style(style);
        let mut value = parser_value;
        let mut range = parser_range;
        let mut block_indent = None;
        if style.is_block() {
            (range, block_indent) = self.block_range_and_indent(parser_range, style);
        } else if style == YamlStyle::Plain && range.is_empty() {
            // The parser returns `~` for a missing value.
            value = "";
            range = self.missing_value_range(parser_range);
        }

        // The parser adds a line break to a block scalar at the end of the file, but go-yaml does not.
        let has_added_line_break = style.is_block() && self.ends_file_without_line_break(parser_range);
        let value_from_source;
        if has_added_line_break || self.may_be_patched(range, style) {
            value_from_source = decode::to_string(self.source, range.to_range(), style, block_indent);
            value = &value_from_source;
        }

        let (storage, text) = self.store_text(value, range, style);
        let untagged_type = if style == YamlStyle::Plain {
            scalar_type::plain_scalar_type(value)
        } else {
            ScalarType::String
        };
        let id = self.push_node(
            range,
            NodeShape::Scalar { style, untagged_type, block_indent, storage, text },
            tag,
        );
        self.advance_to(range.end);
        self.pending_nodes.push(id);
    }

    fn ends_file_without_line_break(&self, range: IndexRange) -> bool {
        range.end as usize == self.source.len() && !self.source.ends_with(['\n', '\r'])
    }

    /// Returns `true` if the parser may have read other text than the source has for the scalar at `range`.
    #[inline]
    fn may_be_patched(&self, range: IndexRange, style: YamlStyle) -> bool {
        let input = self.attempt.input;
        if input.has_special_characters {
            // U+0085 was replaced by exactly one line break, which decodes to the same text.
            let changes_value = |character| is_special_character(character) && character != NEXT_LINE;
            // A block scalar also depends on the line breaks after its range.
            if style.is_block() || range.substring(self.source).contains(changes_value) {
                return true;
            }
        }
        input.patches.iter().any(|patch| patch.range.start == range.start as usize)
    }

    /// Returns where the tree keeps `value`, the decoded text of the scalar at `range`. The text is only copied if the
    /// source does not have it verbatim.
    #[inline]
    fn store_text(
        &mut self,
        value: &str,
        range: IndexRange,
        style: YamlStyle,
    ) -> (ScalarStorage, IndexRange) {
        let content = match style {
            YamlStyle::Plain => Some(range),
            YamlStyle::Single | YamlStyle::Double => {
                Some(IndexRange { start: range.start + 1, end: range.end.saturating_sub(1) })
            }
            YamlStyle::Literal | YamlStyle::Folded => None,
        };
        if let Some(content) = content
            && content.slice(self.source.as_bytes()) == value.as_bytes()
        {
            return (ScalarStorage::Source, content);
        }
        (ScalarStorage::Decoded, self.tree.store_decoded(value))
    }

    /// Moves the empty range of a missing value, as in `key:`, after the `:`. The parser puts it before the `:`.
    fn missing_value_range(&self, parser_range: IndexRange) -> IndexRange {
        let start = parser_range.start as usize;
        let rest = self.source.as_bytes().get(start..).unwrap_or_default();
        let blanks = rest.iter().take_while(|byte| matches!(byte, b' ' | b'\t')).count();
        if !self.expects_mapping_value() || rest.get(blanks) != Some(&b':') {
            return parser_range;
        }
        let after_colon = start + blanks + 1;
        IndexRange::new(after_colon, after_colon)
    }

    /// Returns the range of a block scalar from its `|` or `>` to the end of its content, and the indentation of the content.
    ///
    /// The parser's range goes from the first character of the content to the next token.
    fn block_range_and_indent(
        &self,
        parser_range: IndexRange,
        style: YamlStyle,
    ) -> (IndexRange, Option<u16>) {
        let source = self.source.as_bytes();
        let content_start = parser_range.start as usize;
        let header = scan::find_indicator(source, self.parsed_end as usize..content_start, |byte| {
            matches!(byte, b'|' | b'>')
        });

        let has_content = content_start > header && !parser_range.is_empty();
        let indent = if has_content { count_spaces_before(source, content_start) } else { None };

        let limit = (parser_range.end as usize).max(header + 1).min(source.len());
        let end = decode::block_end(source, header..limit, style, indent);
        (IndexRange::new(header, end), indent)
    }
}

#[inline]
fn convert_style(style: ScalarStyle) -> YamlStyle {
    match style {
        ScalarStyle::Plain => YamlStyle::Plain,
        ScalarStyle::SingleQuoted => YamlStyle::Single,
        ScalarStyle::DoubleQuoted => YamlStyle::Double,
        ScalarStyle::Literal => YamlStyle::Literal,
        ScalarStyle::Folded => YamlStyle::Folded,
    }
}

/// Returns the number of spaces directly before `offset`, or `None` if there are `u16::MAX` or more.
fn count_spaces_before(source: &[u8], offset: usize) -> Option<u16> {
    let before = source.get(..offset).unwrap_or_default();
    let spaces = before.iter().rev().take_while(|byte| **byte == b' ').count();
    u16::try_from(spaces).ok().filter(|spaces| *spaces < u16::MAX)
}
