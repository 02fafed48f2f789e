//! Decides from the source text whether two Compose commands are in the same function, loop or branch.

use super::step::DeployStep;
use crate::shared::compose::compose_calls::RoutineCalls;
use crate::shared::prelude::*;

/// The Compose commands that are written inside a function, a loop or a branch.
pub(super) struct CallsInBlocks<'r> {
    sources: &'r Sources,
    /// The spans of the commands' verbs and arguments.
    word_spans: HashSet<Span>,
}

impl<'r> CallsInBlocks<'r> {
    pub(super) fn new(reader: &'r Reader<'_>) -> CallsInBlocks<'r> {
        let mut word_spans = HashSet::default();
        for call in reader.calls.iter().flat_map(RoutineCalls::compose_calls) {
            if call.environment.is_conditional {
                word_spans
                    .extend(call.arguments.iter().map(|word| word.span).chain([call.environment.place]));
            }
        }
        CallsInBlocks { sources: &reader.sources, word_spans }
    }

    /// Returns `true` if a `down -v` is followed by an `up` in the same block.
    ///
    /// A short guard, as in `is_running && docker compose down -v`, does not end a block.
    pub(super) fn are_in_same_block(&self, down: &DeployStep, up: &DeployStep) -> bool {
        let (down, up) = (down.place, up.place);
        let are_in_blocks = self.word_spans.contains(&down) && self.word_spans.contains(&up);
        if !are_in_blocks || down.file != up.file || up.start < down.end {
            return false;
        }

        let between = self.sources.text(Span::new(up.file, down.range().end..up.range().start));
        // `if:` is the condition of a later step in a pipeline. The other words end a block of the shell.
        let ends_block =
            |word: &str| word.ends_with(";;") || ["fi", "fi;", "else", "elif", "}", "if:"].contains(&word);
        !between.split_whitespace().any(ends_block)
    }
}
