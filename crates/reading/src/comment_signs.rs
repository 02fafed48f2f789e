//! The delimiters of a `kraftlint:` comment, such as `#` or `<!-- -->`, and how far the comment reaches. The module `comments` finds
//! such comments in a file.

use std::ops::Range;

use crate::by_name;
use crate::source::{File, MARK};

/// What comes before and after the text of a comment.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct CommentSigns {
    /// Such as `//`.
    pub open: &'static str,
    /// Empty if the comment ends with its line.
    pub close: &'static str,
}

pub(crate) const HASH: CommentSigns = CommentSigns::line("#");
pub(crate) const SLASHES: CommentSigns = CommentSigns::line("//");
pub(crate) const DASHES: CommentSigns = CommentSigns::line("--");
pub(crate) const REM: CommentSigns = CommentSigns::line("REM");
pub(crate) const MARKUP: CommentSigns = CommentSigns { open: "<!--", close: "-->" };
pub(crate) const JINJA: CommentSigns = CommentSigns { open: "{#", close: "#}" };

/// Apart from `#` and `!`, which may be repeated.
const OTHERS: [CommentSigns; 9] = [
    SLASHES,
    DASHES,
    REM,
    MARKUP,
    JINJA,
    CommentSigns::line("rem"),
    CommentSigns::line("::"),
    CommentSigns::line(";"),
    CommentSigns { open: "/*", close: "*/" },
];

impl CommentSigns {
    const fn line(open: &'static str) -> CommentSigns {
        CommentSigns { open, close: "" }
    }

    /// The comment that says `text`, unless that would end it early or continue it on the next line.
    pub fn around(self, text: &str) -> Option<String> {
        let end = if self == MARKUP { "--" } else { self.close };
        if text.ends_with('\\') || !end.is_empty() && text.contains(end) {
            return None;
        }
        Some(format!("{} {text} {}", self.open, self.close).trim_end().to_owned())
    }
}

/// The signs of a comment that begins with our name, and where the text between them is.
pub fn split(comment: &str) -> Option<(CommentSigns, Range<usize>)> {
    let other = OTHERS.iter().find_map(|signs| Some((*signs, comment.strip_prefix(signs.open)?)));
    let (signs, rest) = other.unwrap_or_else(|| (HASH, comment.trim_start_matches(['#', '!'])));

    let start = comment.len() - rest.trim_start().len();
    let end = comment.trim_end().strip_suffix(signs.close)?.len();
    let is_ours = comment.get(start..end)?.starts_with(MARK.trim_end_matches(':'));
    (is_ours && rest.len() < comment.len()).then_some((signs, start..end))
}

/// The lines that a comment above `line` is for: that one, and in Terraform the here-document that it opens.
///
/// A comment inside would change a value such as `user_data`, which can replace the machine.
pub fn lines_covered(file: &File, line: usize) -> Range<usize> {
    line..end_of_here_document(file, line).unwrap_or(line + 1)
}

/// Is it for Terraform or Nomad?
pub fn is_hcl(file: &File) -> bool {
    matches!(by_name::extension(file.name()), "tf" | "tfvars" | "hcl" | "nomad")
}

fn end_of_here_document(file: &File, first: usize) -> Option<usize> {
    if !is_hcl(file) {
        return None;
    }
    let rest = file.bytes().get(*file.lines().get(first)? as usize..)?;
    let mut lines = rest.split(|byte| *byte == b'\n').map(<[u8]>::trim_ascii);

    let (_, mark) = std::str::from_utf8(lines.next()?).ok()?.rsplit_once("<<")?;
    let length = lines.position(|line| line == mark.trim_start_matches('-').as_bytes())?;
    Some(first + 1 + length)
}
