//! The delimiters of a directive, which is a comment such as `# kraftlint: ignore[KL101]`, and the lines that a directive applies to.
//!
//! The module `comments` finds the directives in a file.

use std::ops::Range;

use crate::by_name;
use crate::source::{DIRECTIVE_PREFIX, File};

/// The delimiters before and after the text of a comment.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct CommentSigns {
    /// The opening delimiter, such as `//` or `<!--`.
    pub open: &'static str,
    /// The closing delimiter, such as `-->`. It is empty for a line comment.
    pub close: &'static str,
}

impl CommentSigns {
    const fn line_comment(open: &'static str) -> CommentSigns {
        CommentSigns { open, close: "" }
    }

    /// Returns a comment with `text`, or `None` if `text` would end the comment early or continue it on the next line.
    pub fn format_comment(self, text: &str) -> Option<String> {
        // XML forbids `--` anywhere inside a comment.
        let forbidden = if self == MARKUP { "--" } else { self.close };
        let ends_early = !forbidden.is_empty() && text.contains(forbidden);
        if text.ends_with('\\') || ends_early {
            return None;
        }
        Some(format!("{} {text} {}", self.open, self.close).trim_end().to_owned())
    }
}

pub(crate) const HASH: CommentSigns = CommentSigns::line_comment("#");
pub(crate) const SLASHES: CommentSigns = CommentSigns::line_comment("//");
pub(crate) const DASHES: CommentSigns = CommentSigns::line_comment("--");
pub(crate) const REM: CommentSigns = CommentSigns::line_comment("REM");
pub(crate) const MARKUP: CommentSigns = CommentSigns { open: "<!--", close: "-->" };
pub(crate) const JINJA: CommentSigns = CommentSigns { open: "{#", close: "#}" };

/// All delimiters of directives except `#` and `!`, which may be repeated, as in `## kraftlint: …`.
const FIXED_SIGNS: [CommentSigns; 9] = [
    SLASHES,
    DASHES,
    REM,
    MARKUP,
    JINJA,
    CommentSigns::line_comment("rem"),
    CommentSigns::line_comment("::"),
    CommentSigns::line_comment(";"),
    CommentSigns { open: "/*", close: "*/" },
];

/// Returns the delimiters of a directive and the range of its text, or `None` unless `comment` is a comment whose text starts with
/// `kraftlint`. The colon after that word is not required.
pub fn split_directive(comment: &str) -> Option<(CommentSigns, Range<usize>)> {
    let (signs, rest) = strip_opening_sign(comment)?;
    let start = comment.len() - rest.trim_start().len();
    let end = comment.trim_end().strip_suffix(signs.close)?.len();
    if !comment.get(start..end)?.starts_with(DIRECTIVE_PREFIX.trim_end_matches(':')) {
        return None;
    }
    Some((signs, start..end))
}

/// Returns the delimiters that `comment` uses, and the text after the opening one. Any run of `#` and `!` counts as [`HASH`].
fn strip_opening_sign(comment: &str) -> Option<(CommentSigns, &str)> {
    for signs in FIXED_SIGNS {
        if let Some(rest) = comment.strip_prefix(signs.open) {
            return Some((signs, rest));
        }
    }
    let rest = comment.strip_prefix(['#', '!'])?;
    Some((HASH, rest.trim_start_matches(['#', '!'])))
}

/// Returns the lines that a directive above `line` applies to: that line and, in HCL, the body of a here-document that it opens.
///
/// A comment inside the here-document would change a value such as `user_data`, which can make Terraform replace the machine.
pub fn lines_covered(file: &File, line: usize) -> Range<usize> {
    line..hcl_here_document_end(file, line).unwrap_or(line + 1)
}

/// Returns `true` if the file has an extension of HCL, the language of Terraform and Nomad.
pub fn is_hcl(file: &File) -> bool {
    matches!(by_name::extension(file.name()), "tf" | "tfvars" | "hcl" | "nomad")
}

/// Returns the index of the closing `EOF` line, if `opening_line` of an HCL file ends in a marker such as `<<EOF` or `<<-EOF`.
fn hcl_here_document_end(file: &File, opening_line: usize) -> Option<usize> {
    if !is_hcl(file) {
        return None;
    }
    let start = *file.lines().get(opening_line)? as usize;
    let mut lines = file.bytes().get(start..)?.split(|byte| *byte == b'\n').map(<[u8]>::trim_ascii);

    let (_, marker) = std::str::from_utf8(lines.next()?).ok()?.rsplit_once("<<")?;
    let terminator = marker.trim_start_matches('-').as_bytes();
    let body_lines = lines.position(|line| line == terminator)?;
    Some(opening_line + 1 + body_lines)
}
