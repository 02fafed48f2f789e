//! Finds directives, which are comments such as `# kraftlint: ignore[KL101]`, and decides how and where a new one can be written.

mod language;
mod placement;

use std::ops::Range;

pub use language::signs_for_new_comment;
pub use placement::{can_insert_comment, is_in_literal_block};

use super::scanner::scan;
use crate::comment_signs::{self, REM};
use crate::source::{File, FileId, Span};

/// Returns the directives in a file for whose format there is no parser. A directive must be on a single line.
pub fn find(id: FileId, file: &File) -> Vec<Span> {
    let text = file.as_str();
    let mut candidates = Vec::new();
    scan(&language::comment_syntax(file), text, &mut |comment| {
        let trimmed_length = text.get(comment.clone()).unwrap_or_default().trim_end().len();
        candidates.push(comment.start..comment.start + trimmed_length);
    });

    // The scanner does not know the `REM` and `::` comments of batch files, which only count on a line of their own.
    if language::signs_of_language(file) == Some(REM) {
        candidates.extend(trimmed_line_ranges(text));
    }

    candidates.retain(|range| text.get(range.clone()).is_some_and(is_single_line_directive));
    candidates.into_iter().map(|range| Span::new(id, range)).collect()
}

fn is_single_line_directive(comment: &str) -> bool {
    !comment.contains('\n') && comment_signs::split_directive(comment).is_some()
}

/// Yields the range of each line without its surrounding whitespace.
fn trimmed_line_ranges(text: &str) -> impl Iterator<Item = Range<usize>> {
    let mut line_start = 0;
    text.split_inclusive('\n').map(move |line| {
        let start = line_start + line.len() - line.trim_start().len();
        line_start += line.len();
        start..start + line.trim().len()
    })
}
