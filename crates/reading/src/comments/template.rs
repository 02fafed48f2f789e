//! Finds and writes directives, such as `{# kraftlint: ignore[KL101] #}`, in Jinja templates.
//!
//! A new directive must not change the rendered bytes, or an Ansible handler would restart Kafka. `oracle/ansible/handlers` records
//! how Ansible behaves.

use crate::by_name;
use crate::comment_signs::{self, CommentSigns, JINJA};
use crate::source::{File, FileId, Span, TemplateOptions, without_byte_order_mark};

/// The delimiters of a comment that removes the whitespace after it: its line break, and the indentation of the next line.
const TRIMMING_COMMENT: CommentSigns = CommentSigns { close: "-#}", ..JINJA };

/// The opening and closing delimiters of Jinja's expressions, statements and comments.
const TAG_DELIMITERS: [(&str, &str); 3] = [("{{", "}}"), ("{%", "%}"), ("{#", "#}")];

/// Returns `true` if an Ansible task renders `file`, or if it has the extension of a Jinja template.
pub fn is_jinja(file: &File) -> bool {
    file.template.is_some() || matches!(by_name::extension(file.name()), "j2" | "jinja" | "jinja2")
}

/// Returns the `{# … #}` directives of a Jinja template. Only those on a line of their own count.
pub fn find(id: FileId, file: &File) -> Vec<Span> {
    if !is_jinja(file) {
        return Vec::new();
    }

    let mut directives = Vec::new();
    let mut line_start = 0;
    for line in file.as_str().split_inclusive('\n') {
        let text = without_byte_order_mark(line).trim_ascii();
        if comment_signs::split_directive(text).is_some_and(|(signs, _)| signs == JINJA) {
            let end = line_start + line.trim_ascii_end().len();
            directives.push(Span::new(id, end - text.len()..end));
        }
        line_start += line.len();
    }
    directives
}

/// Returns a line with a comment that contains `text`, to insert at the byte offset `line_start`. The line has no line break.
///
/// Returns `None` if a comment there could change the rendered output.
pub fn comment_line_above(file: &File, line_start: usize, text: &str) -> Option<String> {
    let before = file.text(0..line_start);
    let after = file.text(line_start..file.bytes().len());
    let next_line = after.lines().next().unwrap_or_default();
    let indent = next_line.strip_suffix(next_line.trim_start())?;
    let options = effective_options(file, &before);

    // A tag such as `{{-` would only remove the whitespace back to the new comment.
    let next_tag_trims = ["{{-", "{%-", "{#-"].iter().any(|tag| after.trim_start().starts_with(tag));
    if options.has_custom_comment_delimiters
        || next_tag_trims
        || ends_in_tag_or_raw_block(&before)
        || keeps_carriage_returns(file)
    {
        return None;
    }

    // A tag such as `-%}` removes all whitespace up to the next line's text, so the comment must do the same.
    let previous_tag_trims = ["-}}", "-%}", "-#}"].iter().any(|tag| before.trim_end().ends_with(tag));
    if previous_tag_trims {
        return Some(format!("{indent}{}", TRIMMING_COMMENT.format_comment(text)?));
    }

    // `trim_blocks` removes the line break after the comment. The comment is not indented, because Jinja would print the indentation.
    if !options.keeps_line_ends {
        return JINJA.format_comment(text);
    }

    // The comment's own indentation replaces the indentation that it trims. That fails if the next line is blank, which would be
    // trimmed entirely, or if `lstrip_blocks` removes the comment's indentation.
    let is_next_line_blank = next_line == indent;
    if is_next_line_blank || (options.strips_indents && !indent.is_empty()) {
        return None;
    }
    Some(format!("{indent}{}", TRIMMING_COMMENT.format_comment(text)?))
}

/// Returns the options of the task that renders `file`, combined with those of a header such as `#jinja2: trim_blocks: False` at the
/// start of `text`.
fn effective_options(file: &File, text: &str) -> TemplateOptions {
    let header = text.strip_prefix("#jinja2:").and_then(|rest| rest.lines().next());
    let header = header.unwrap_or_default().replace(' ', "");

    let mut options = file.template.unwrap_or_default();
    options.keeps_line_ends |= header.contains("trim_blocks") && !header.contains("trim_blocks:True");
    options.strips_indents |= header.contains("lstrip_blocks") && !header.contains("lstrip_blocks:False");
    options.has_custom_comment_delimiters |= header.contains("comment_");
    options
}

/// Returns `true` if `text` ends inside a Jinja tag, or between `{% raw %}` and `{% endraw %}`.
fn ends_in_tag_or_raw_block(text: &str) -> bool {
    ends_in_raw_block(text) || TAG_DELIMITERS.iter().any(|(open, close)| text.rfind(open) > text.rfind(close))
}

fn ends_in_raw_block(text: &str) -> bool {
    for after_delimiter in text.rsplit("{%") {
        let Some((statement, _)) = after_delimiter.split_once("%}") else { continue };
        match statement.trim_matches(['-', '+', ' ']) {
            "raw" => return true,
            "endraw" => return false,
            _ => {}
        }
    }
    false
}

/// Returns `true` if `file` has carriage returns but no tag. Ansible only converts the line breaks of a file that has a tag, so a first
/// comment would change them.
fn keeps_carriage_returns(file: &File) -> bool {
    let text = file.text(0..file.bytes().len());
    text.contains('\r') && !TAG_DELIMITERS.iter().any(|(open, _)| text.contains(open))
}
