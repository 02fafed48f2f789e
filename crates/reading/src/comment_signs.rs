//! The signs around one comment for kraftlint. Finding it in a file is the job of `comments`.

use std::ops::Range;

use crate::source::MARK;

/// What comes before and after the text of a comment.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Signs {
    /// Such as `//`.
    pub open: &'static str,
    /// Empty if the comment ends with its line.
    pub close: &'static str,
}

pub(crate) const HASH: Signs = Signs::line("#");
pub(crate) const SLASHES: Signs = Signs::line("//");
pub(crate) const DASHES: Signs = Signs::line("--");
pub(crate) const REM: Signs = Signs::line("REM");
pub(crate) const MARKUP: Signs = Signs { open: "<!--", close: "-->" };
pub(crate) const JINJA: Signs = Signs { open: "{#", close: "#}" };

/// Apart from `#` and `!`, which may be repeated.
const OTHERS: [Signs; 9] = [
    SLASHES,
    DASHES,
    REM,
    MARKUP,
    JINJA,
    Signs::line("rem"),
    Signs::line("::"),
    Signs::line(";"),
    Signs { open: "/*", close: "*/" },
];

impl Signs {
    const fn line(open: &'static str) -> Signs {
        Signs { open, close: "" }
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
pub fn split(comment: &str) -> Option<(Signs, Range<usize>)> {
    let other = OTHERS.iter().find_map(|signs| Some((*signs, comment.strip_prefix(signs.open)?)));
    let (signs, rest) = other.unwrap_or_else(|| (HASH, comment.trim_start_matches(['#', '!'])));

    let start = comment.len() - rest.trim_start().len();
    let end = comment.trim_end().strip_suffix(signs.close)?.len();
    let is_ours = comment.get(start..end)?.starts_with(MARK.trim_end_matches(':'));
    (is_ours && rest.len() < comment.len()).then_some((signs, start..end))
}
