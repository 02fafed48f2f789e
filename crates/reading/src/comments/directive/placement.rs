//! Examines the context of a comment: whether it is inside a YAML block scalar, and whether inserting it would change the file's meaning.

use super::language::{comment_syntax, has_parser, rendered_name, signs_of_language};
use crate::by_name;
use crate::comment_signs::{MARKUP, is_hcl};
use crate::comments::scanner::without_comments;
use crate::source::{File, Role, Span, role_of, without_byte_order_mark};

/// The starts of lines that only take effect at the top of a file, such as a shebang or an XML declaration.
const FILE_HEADERS: [&str; 7] = ["#!", "<?", "#cloud-config", "# syntax=", "# escape=", "#jinja2:", "# -*-"];

/// Returns `true` if inserting a comment at the byte `offset` would not change the meaning of `file`. If in doubt, returns `false`.
///
/// Quoted strings in YAML, scripts and property files are not detected here. The parsers of those formats find no comment in a string.
pub fn can_insert_comment(file: &File, offset: usize) -> bool {
    let Some((before, after)) = file.as_str().split_at_checked(offset) else { return false };
    let is_at_top = without_byte_order_mark(before).trim().is_empty();
    if is_at_top && FILE_HEADERS.iter().any(|header| after.starts_with(header)) {
        return false;
    }

    let name = rendered_name(file);
    if before.lines().next_back().is_some_and(|line| comment_would_break_continuation(line, name)) {
        return false;
    }

    // Inside a block scalar, a comment is part of the value, so it could change a command and make Compose recreate the container.
    // That is accepted above a line of an embedded property file, and in files such as pipelines, which have no lasting container.
    let next_text = after.trim_start_matches(' ');
    if role_of(name) == Some(Role::Yaml)
        && let Some(style) = enclosing_block_style(before.as_bytes(), after.len() - next_text.len())
    {
        return style == BlockStyle::Literal
            && (starts_with_property(next_text) || by_name::has_commands(file.name()));
    }

    has_parser(file) || is_outside_of_values(file, before, next_text)
}

/// Returns `true` if `comment` is on a line of its own inside a literal block scalar (`|`) of YAML, such as an embedded script.
pub fn is_in_literal_block(file: &File, comment: Span) -> bool {
    let before = file.bytes().get(..comment.range().start).unwrap_or_default();
    let indent = before.rsplit(|byte| *byte == b'\n').next().unwrap_or_default();
    indent.trim_ascii().is_empty() && enclosing_block_style(before, indent.len()) == Some(BlockStyle::Literal)
}

/// Returns `true` if `line` continues on the next line, in a format that does not allow a comment between the two.
fn comment_would_break_continuation(line: &str, file_name: &str) -> bool {
    match by_name::extension(file_name) {
        // In a property file, a backslash does not continue a comment.
        "properties" if line.trim_start().starts_with('#') => false,
        "ps1" => line.ends_with('`'),
        "bat" | "cmd" => line.ends_with('^'),
        // systemd and Docker skip a comment between two parts of a line.
        "service" | "container" => false,
        // The first letter of `Dockerfile` and `Containerfile` may be in either case.
        _ => line.ends_with('\\') && !file_name.contains("ockerfile") && !file_name.contains("ontainerfile"),
    }
}

/// The style of a YAML block scalar.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum BlockStyle {
    /// `|`, which keeps line breaks.
    Literal,
    /// `>`, which joins lines.
    Folded,
}

/// Returns the style of the block scalar that contains a line with this `indent` after the text `before`, if there is one.
fn enclosing_block_style(before: &[u8], mut indent: usize) -> Option<BlockStyle> {
    // Walk up through the lines that are indented less than all lines below them.
    for line in before.rsplit(|byte| *byte == b'\n').map(<[u8]>::trim_ascii_end) {
        if indent == 0 {
            break;
        }
        let line_indent = line.len() - line.trim_ascii_start().len();
        let is_blank_or_comment = matches!(line.get(line_indent), None | Some(b'#'));
        if line_indent >= indent || is_blank_or_comment {
            continue;
        }

        match line {
            [.., b' ', b'|'] | [.., b' ', b'|', b'-' | b'+'] => return Some(BlockStyle::Literal),
            [.., b' ', b'>'] | [.., b' ', b'>', b'-' | b'+'] => return Some(BlockStyle::Folded),
            _ => indent = line_indent,
        }
    }
    None
}

/// Returns `true` if `text` starts like a Kafka property, such as `node.id=1` or `listeners=…`.
fn starts_with_property(text: &str) -> bool {
    let rest = text.trim_start_matches(|c: char| c.is_ascii_alphanumeric() || matches!(c, '.' | '_' | '-'));
    let key = text.strip_suffix(rest).unwrap_or_default();
    (key.contains('.') || key == "listeners") && rest.trim_start().starts_with('=')
}

/// Returns `true` if a comment between `before` and `after` would be outside of tags, strings, and here-documents that allow no comments.
fn is_outside_of_values(file: &File, before: &str, after: &str) -> bool {
    let code = without_comments(&comment_syntax(file), before);
    if signs_of_language(file) == Some(MARKUP) {
        return !ends_in_tag_or_cdata(&code);
    }

    // The here-documents of a Vagrantfile have scripts and property files, which allow comments.
    // JSON and XML do not, and their lines do not start with a letter.
    let here_document_allows_comment = by_name::is_for_provisioning(rendered_name(file))
        && !is_hcl(file)
        && after.trim_start().starts_with(char::is_alphabetic);
    !ends_in_string(&code) && (here_document_allows_comment || !ends_in_here_document(&code))
}

/// Returns `true` if the last XML tag or CDATA section in `code` is not closed.
fn ends_in_tag_or_cdata(code: &str) -> bool {
    code.rfind('<') > code.rfind('>') || code.rfind("<![CDATA[") > code.rfind("]]>")
}

/// Estimates whether `code` ends inside a string, by counting its quotes.
fn ends_in_string(code: &str) -> bool {
    // Remove `\\`, `\"` and the character literal `'"'`, none of which opens a string.
    let code = code.replace("\\\\", "").replace("\\\"", "").replace("'\"'", "");
    if code.matches('"').count() % 2 == 1 {
        return true;
    }
    code.lines().filter(|line| has_unpaired_single_quote(line)).count() % 2 == 1
}

/// Returns `true` if `line` has an odd number of single quotes, and so seems to open or close a string.
///
/// A line with `"`, `&` or `<` never counts, because its quote may be an apostrophe, as in `"it's"`, or a Rust lifetime, as in `&'a`.
fn has_unpaired_single_quote(line: &str) -> bool {
    line.matches('\'').count() % 2 == 1 && !line.contains(['"', '&', '<'])
}

/// Returns `true` if `code` ends inside a here-document of Terraform, Ruby or PHP, which starts with a marker such as `<<-EOF`.
fn ends_in_here_document(code: &str) -> bool {
    let mut awaited_terminator = None;
    for line in code.lines() {
        match awaited_terminator {
            None => awaited_terminator = here_document_terminator(line),
            Some(terminator) if line.trim_start().starts_with(terminator) => awaited_terminator = None,
            Some(_) => {}
        }
    }
    awaited_terminator.is_some()
}

/// Returns the leading letters of the terminator, if `line` opens a here-document: `EOF` for `script = <<~'EOF'`.
fn here_document_terminator(line: &str) -> Option<&str> {
    let (_, marker) = line.rsplit_once("<<")?;
    let marker = marker.trim_start_matches(['-', '~', '\'', '"']);
    marker.split(|c: char| !c.is_alphabetic()).next().filter(|letters| !letters.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_the_enclosing_block_scalar() {
        assert_eq!(enclosing_block_style(b"command: |-\n  a\n", 2), Some(BlockStyle::Literal));
        assert_eq!(enclosing_block_style(b"command: >\n", 2), Some(BlockStyle::Folded));
        assert_eq!(enclosing_block_style(b"command: |\n  a\nports:\n", 2), None);
    }

    #[test]
    fn a_here_document_ends_at_its_terminator() {
        assert!(ends_in_here_document("script = <<~'EOF'\n  a\n"));
        assert!(!ends_in_here_document("script = <<~'EOF'\n  a\n  EOF\n"));
    }
}
