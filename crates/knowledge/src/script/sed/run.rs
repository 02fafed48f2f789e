//! Runs compiled `sed` commands on a text, line by line.

use super::instruction::{SedAction, SedAddress, SedInstruction};
use super::substitute::substitute;
use super::{MAX_TEXT_LENGTH, is_in_no_file};
use kraftlint_reading::text::{Slice, Text};
use regex::Regex;

/// Where a line is in the input of `sed`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::script) enum LinePosition {
    /// More lines follow.
    Inner,
    /// The last line, which ends with a line break.
    Last,
    LastWithoutNewline,
}

/// The compiled commands of one call of `sed`.
pub(in crate::script) struct SedCommands<'s>(Vec<SedInstruction<'s, Regex>>);

impl<'s> SedCommands<'s> {
    pub(super) fn new(instructions: Vec<SedInstruction<'s, Regex>>) -> Self {
        SedCommands(instructions)
    }

    /// Returns the output for the input `text`, or `None` if the output is unknown.
    pub(super) fn apply(mut self, text: &Text, work: &mut usize) -> Option<Text> {
        let mut out = Text::empty_at(text.place());
        if text.as_str().is_empty() {
            return Some(out);
        }

        let without_newline = text.as_str().strip_suffix('\n');
        let content = text.slice().range(0..without_newline.unwrap_or(text.as_str()).len());
        let mut lines = content.split(b'\n').peekable();
        let last_position =
            if without_newline.is_some() { LinePosition::Last } else { LinePosition::LastWithoutNewline };
        let mut has_sample_lines = false;
        while let Some(line) = lines.next() {
            let position = if lines.peek().is_some() { LinePosition::Inner } else { last_position };
            // `is_in_no_file` is true for any line of one character, so such lines are skipped.
            has_sample_lines |= line.as_str().len() > 1 && is_in_no_file(line);
            self.cycle(line, position, work, &mut out)?;
            if out.as_str().len() > MAX_TEXT_LENGTH {
                return None;
            }
        }

        // An address that selected no line may match a comment in Kafka's sample file, which is not known word for word.
        if has_sample_lines && self.has_unmatched_edit() {
            return None;
        }
        Some(out)
    }

    /// Returns `true` if a command other than `d` has not been applied to any line.
    fn has_unmatched_edit(&self) -> bool {
        self.0
            .iter()
            .any(|instruction| !instruction.has_matched && !matches!(instruction.action, SedAction::Delete))
    }

    /// Runs all commands on one line, and appends the result to `out`. Later commands do not see the text that `a` and `c` add.
    ///
    /// Returns `None` if the result is unknown, or if the budget in `work` runs out.
    pub(in crate::script) fn cycle(
        &mut self,
        line: Slice<'_>,
        position: LinePosition,
        work: &mut usize,
        out: &mut Text,
    ) -> Option<()> {
        let mut pattern_space = Some(line.to_text());
        let mut added_lines = Vec::new();
        for instruction in &mut self.0 {
            let Some(text) = &pattern_space else { break };
            *work = work.checked_sub(1 + text.as_str().len())?;
            match &instruction.address {
                SedAddress::Last if position == LinePosition::Inner => continue,
                SedAddress::Matching(pattern) if !pattern.is_match(text.as_str()) => continue,
                _ => instruction.has_matched = true,
            }
            match &instruction.action {
                SedAction::Delete => pattern_space = None,
                SedAction::Append(added) => added_lines.push(*added),
                SedAction::Change(added) => {
                    added_lines.insert(0, *added);
                    pattern_space = None;
                }
                SedAction::Substitute { pattern, replacement, is_global } => {
                    let limit = if *is_global { usize::MAX } else { 1 };
                    pattern_space =
                        Some(substitute(text, pattern, *replacement, limit, instruction.script_span)?);
                }
            }
        }

        for part in pattern_space.iter().map(Text::slice).chain(added_lines.iter().copied()) {
            *work = work.checked_sub(part.as_str().len())?;
            out.push(part);
            // GNU `sed` keeps a missing final line break, unless `a` or `c` adds a line.
            if position != LinePosition::LastWithoutNewline || !added_lines.is_empty() {
                out.push_decoded("\n", line.span());
            }
        }
        Some(())
    }
}
