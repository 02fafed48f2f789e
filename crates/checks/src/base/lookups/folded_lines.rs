//! The line breaks that YAML has turned into spaces, which makes one shell command out of several.

use crate::base::prelude::*;
use knowledge::script::syntax_error;

/// A shell script in which YAML has joined lines.
pub(crate) struct FoldedScript {
    /// The offsets of the spaces that are line breaks in the file.
    pub(crate) joins: Vec<usize>,
    /// The script with those line breaks.
    pub(crate) unfolded: String,
    /// The `>` that folds the lines. YAML also folds a value on several lines that has no `>`.
    pub(crate) header: Option<Span>,
}

impl FoldedScript {
    /// Returns `None` if no lines of `script` were joined.
    pub(crate) fn of(cx: &Context<'_>, script: &Text) -> Option<FoldedScript> {
        let (mut joins, mut unfolded) = (Vec::new(), String::new());
        for (offset, character) in script.as_str().char_indices() {
            let is_join = character == ' '
                && cx.sources.text(script.slice().range(offset..offset + 1).span()).contains('\n');
            if is_join {
                joins.push(offset);
            }
            unfolded.push(if is_join { '\n' } else { character });
        }
        let first = *joins.first()?;
        let header = folding_header(cx, script.slice().range(first..first + 1).span());
        Some(FoldedScript { joins, unfolded, header })
    }

    /// Whether the script would be valid with its line breaks.
    pub(crate) fn is_valid_unfolded(&self) -> bool {
        syntax_error(&self.unfolded).is_none()
    }

    /// The advice to write `|`, unless that would split a command whose options continue on the next line.
    pub(crate) fn literal_block_advice(&self) -> Option<&'static str> {
        let continues_command = |join: &usize| {
            let (before, after) = self.unfolded.split_at_checked(*join).unwrap_or_default();
            let last_word = before.rsplit([' ', '\n']).next().unwrap_or_default();
            let ends_with_option = last_word.starts_with("--") && !last_word.contains(['=', ';']);
            ends_with_option || after.trim_start().starts_with(['-', '>', '<'])
        };
        let works =
            self.header.is_some() && self.is_valid_unfolded() && !self.joins.iter().any(continues_command);
        works.then_some("Write `|` in place of `>`, so that YAML keeps the line breaks.")
    }

    /// How to separate two commands that YAML has joined.
    pub(crate) fn advice(&self) -> &'static str {
        self.literal_block_advice()
            .unwrap_or("Separate the commands with `;`, because YAML joins their lines.")
    }
}

/// Finds the `>` above the line in which `place` starts.
fn folding_header(cx: &Context<'_>, place: Span) -> Option<Span> {
    let before = cx.sources.file(place.file).bytes().get(..place.range().start)?;
    let indentation = |line: &[u8]| line.len() - line.trim_ascii_start().len();
    let block_indentation = indentation(before.rsplit(|byte| *byte == b'\n').next()?);
    let mut line_start = before.len();
    for line in before.split_inclusive(|byte| *byte == b'\n').rev() {
        line_start -= line.len();
        if line.trim_ascii().is_empty() || indentation(line) >= block_indentation {
            continue;
        }
        let code = str::from_utf8(line).ok()?.split(" #").next()?.trim_end().trim_end_matches(['-', '+']);
        let start = line_start + code.strip_suffix('>')?.len();
        return Some(Span::new(place.file, start..start + 1));
    }
    None
}
