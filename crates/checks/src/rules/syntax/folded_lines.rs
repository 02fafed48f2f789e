//! The line breaks that YAML has turned into spaces, which makes one shell command out of several.

use crate::base::prelude::*;
use kraftlint_knowledge::image::scripts::mentions_entrypoint;
use kraftlint_knowledge::script::{is_kafka_tool, is_utility, syntax_error};

/// A shell script in which YAML has joined lines.
pub(super) struct FoldedScript {
    /// The offsets of the spaces that are line breaks in the file.
    pub(super) joins: Vec<usize>,
    /// The script with those line breaks.
    pub(super) unfolded: String,
    /// The `>` that folds the lines. YAML also folds a value on several lines that has no `>`.
    pub(super) header: Option<Span>,
}

impl FoldedScript {
    /// Returns `None` if no lines of `script` were joined.
    pub(super) fn of(cx: &Context<'_>, script: &Text) -> Option<FoldedScript> {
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
    pub(super) fn is_valid_unfolded(&self) -> bool {
        syntax_error(&self.unfolded).is_none()
    }

    /// The advice to write `|`, unless that may cut a command off from its arguments on the next line.
    pub(super) fn literal_block_advice(&self) -> Option<&'static str> {
        let works = self.header.is_some()
            && self.is_valid_unfolded()
            && self.joins.iter().all(|join| self.is_between_commands(*join));
        works.then_some("Write `|` in place of `>`, so that YAML keeps the line breaks.")
    }

    /// Whether the line after `join` plainly starts a new command.
    pub(super) fn is_between_commands(&self, join: usize) -> bool {
        let (before, after) = self.unfolded.split_at_checked(join).unwrap_or_default();
        let last = before.split_whitespace().next_back().unwrap_or(";");
        let next = after.split([' ', '\n', ';']).find(|word| !word.is_empty()).unwrap_or("#");
        if last.ends_with([';', '&', '|']) || matches!(last, "do" | "else" | "then") {
            return true;
        }

        let lacks_operand = last == "exec" || last.starts_with("--") && !last.contains('=');
        let program = path::file_name(next);
        let is_keyword = matches!(
            next,
            "case"
                | "do"
                | "done"
                | "elif"
                | "else"
                | "esac"
                | "fi"
                | "for"
                | "if"
                | "then"
                | "until"
                | "while"
        );
        let is_assignment = next.split_once('=').is_some_and(|(name, _)| !name.contains(['.', '-', '/']));
        let is_program = is_utility(program)
            || is_kafka_tool(program)
            || by_name::has_sh_extension(program)
            || mentions_entrypoint(next);
        !lacks_operand && (is_keyword || is_assignment || is_program || next.starts_with('#'))
    }

    /// How to separate two commands that YAML has joined.
    pub(super) fn advice(&self) -> &'static str {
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
