//! Finds the tags of a Jinja, Helm or Terraform template without parsing their contents.

use super::header::JinjaHeader;
use crate::text::Slice;

/// A text that is split at its first tag.
pub(super) struct TagSplit<'t> {
    pub(super) before: Slice<'t>,
    /// The tag with its delimiters. A tag that is never closed extends to the end of the text.
    pub(super) tag: Slice<'t>,
    pub(super) after: Slice<'t>,
}

/// The delimiters of the three kinds of Jinja tags.
#[derive(Clone, Copy)]
pub(super) struct TagDelimiters<'t> {
    expression: DelimiterPair<'t>,
    statement: DelimiterPair<'t>,
    comment: DelimiterPair<'t>,
}

#[derive(Clone, Copy)]
struct DelimiterPair<'t> {
    open: &'t str,
    close: &'t str,
}

impl<'t> TagDelimiters<'t> {
    /// Returns the delimiters that `header` sets, and Jinja's defaults for the others.
    pub(super) fn from_header(header: JinjaHeader<'t>) -> TagDelimiters<'t> {
        // Line statements, such as `% if tls`, are not supported. These delimiters make the whole text one unclosed tag.
        if header.sets_line_prefix() {
            let whole_text = DelimiterPair { open: "", close: "\0" };
            return TagDelimiters { expression: whole_text, statement: whole_text, comment: whole_text };
        }

        let pair = |kind: &str, default_open: &'t str, default_close: &'t str| DelimiterPair {
            open: custom_delimiter(header, kind, "_start_string").unwrap_or(default_open),
            close: custom_delimiter(header, kind, "_end_string").unwrap_or(default_close),
        };
        TagDelimiters {
            expression: pair("variable", "{{", "}}"),
            statement: pair("block", "{%", "%}"),
            comment: pair("comment", "{#", "#}"),
        }
    }

    /// Returns `true` if `tag` is a closed comment, such as `{# note #}`.
    pub(super) fn is_comment(&self, tag: &str) -> bool {
        tag.starts_with(self.comment.open) && tag.ends_with(self.comment.close)
    }

    /// Returns the text after the opening delimiter, if `tag` is a statement such as `{% if tls %}`.
    pub(super) fn strip_statement_start<'s>(&self, tag: &'s str) -> Option<&'s str> {
        tag.strip_prefix(self.statement.open)
    }

    /// Returns the delimiters of the tag that `text` starts with. The longest opening delimiter wins.
    fn pair_at_start(&self, text: &str) -> Option<DelimiterPair<'t>> {
        let pairs = [self.expression, self.statement, self.comment].into_iter();
        pairs.filter(|pair| text.starts_with(pair.open)).min_by_key(|pair| text.len() - pair.open.len())
    }
}

/// Returns the value of the header option that is named `kind` followed by `suffix`, unless the value is empty.
fn custom_delimiter<'t>(header: JinjaHeader<'t>, kind: &str, suffix: &str) -> Option<&'t str> {
    let (_, delimiter) = header.options().find(|(name, _)| name.strip_prefix(kind) == Some(suffix))?;
    if delimiter.is_empty() { None } else { Some(delimiter) }
}

/// Splits `text` at its first Jinja or Helm tag.
pub(super) fn split_at_jinja_tag<'t>(
    text: Slice<'t>,
    delimiters: &TagDelimiters<'_>,
) -> Option<TagSplit<'t>> {
    let source = text.as_str();
    let (start, pair) = source
        .char_indices()
        .find_map(|(offset, _)| Some((offset, delimiters.pair_at_start(source.get(offset..)?)?)))?;
    let after_open = source.get(start + pair.open.len()..)?;
    let end = after_open.split_once(pair.close).map_or(source.len(), |(_, after)| source.len() - after.len());

    // `{%-` removes the white space before the tag, so the tag continues the line above.
    let before_end = if after_open.starts_with('-') { source.get(..start)?.trim_end().len() } else { start };

    // `-#}` removes the white space after a comment, so `1,{# note -#}\n  2` becomes `1,2`.
    let ends_with_minus = source.get(start..end)?.trim_end_matches(pair.close).ends_with('-');
    let after_start = if ends_with_minus && pair.close == delimiters.comment.close {
        source.len() - source.get(end..)?.trim_start().len()
    } else {
        end
    };

    Some(TagSplit {
        before: text.range(0..before_end),
        tag: text.range(start..end),
        after: text.range(after_start..source.len()),
    })
}

/// Splits `text` at its first `${…}`, `%{…}` or `$NAME`. Terraform ignores `$NAME`, but `envsubst` may replace it.
pub(super) fn split_at_terraform_tag(text: Slice<'_>) -> Option<TagSplit<'_>> {
    let source = text.as_str();
    let start = source
        .as_bytes()
        .windows(2)
        .position(|pair| matches!(pair, b"%{" | [b'$', b'{' | b'A'..=b'Z' | b'a'..=b'z']))?;

    let after_sigil = source.get(start + 1..)?;
    let length = if after_sigil.starts_with('{') {
        braced_length(after_sigil)
    } else {
        after_sigil.bytes().position(|byte| !byte.is_ascii_alphanumeric() && byte != b'_')
    };
    let end = length.map_or(source.len(), |length| start + 1 + length);

    Some(TagSplit {
        before: text.range(0..start),
        tag: text.range(start..end),
        after: text.range(end..source.len()),
    })
}

/// Returns the length of the `{…}` that `text` starts with, including nested braces, or `None` if it is never closed.
fn braced_length(text: &str) -> Option<usize> {
    let mut depth = 0;
    for (offset, byte) in text.bytes().enumerate() {
        match byte {
            b'{' => depth += 1,
            b'}' => depth -= 1,
            _ => {}
        }
        if depth == 0 {
            return Some(offset + 1);
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn braces_may_be_nested() {
        assert_eq!(braced_length("{a{b}}:9092"), Some(6));
        assert_eq!(braced_length("{a{b}"), None);
    }
}
