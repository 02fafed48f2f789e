//! Recognises the commands that only run after a question such as `read -p "Delete all data? "`.

use crate::shared::prelude::*;
use kraftlint_knowledge::script::harm;

/// A question names the deletion if it contains one of these verbs, and one of the [`DATA_WORDS`].
const DELETION_STEMS: [&str; 9] =
    ["delet", "destroy", "eras", "lose", "lost", "purg", "remov", "reset", "wip"];

const DATA_WORDS: [&str; 7] = ["claim", "data", "everything", "message", "pvc", "topic", "volume"];

/// The number of lines before `read` in which a message may be its question.
const MAX_MESSAGE_LINES: usize = 2;

/// The last question of a routine, if it names a deletion.
#[derive(Default)]
pub(super) struct PendingQuestion {
    /// The branches around the commands that the answer decides about.
    branches: Option<Vec<u64>>,
}

impl PendingQuestion {
    /// Takes note of the next `command` of the routine, which is in these `branches`.
    pub(super) fn advance_to(&mut self, sources: &Sources, command: &Command, branches: &[u64]) {
        if command.program() == "read" && command.input.is_none() && !command.is_repeated {
            self.branches = names_deletion(sources, command).then(|| branches.to_vec());
        } else if self.guards(branches) && !harm::only_reads(command) {
            // In `[ "$answer" = y ] && docker volume rm cache`, the answer is only for that branch.
            self.branches = Some(branches.to_vec());
        }
    }

    /// Returns `true` if the answer decides about a command in these `branches`.
    pub(super) fn guards(&self, branches: &[u64]) -> bool {
        self.branches.as_ref().is_some_and(|asked| branches.starts_with(asked))
    }
}

/// Returns `true` if the prompt of `read`, or a message right before it, says that data is deleted.
fn names_deletion(sources: &Sources, read: &Command) -> bool {
    let Some(program) = read.words.first() else { return false };
    let code_before = sources.text(Span { start: 0, ..program.span });
    let lines = code_before.lines().rev().take(MAX_MESSAGE_LINES + 1);
    let messages = lines.filter(|line| contains_any(line, &["echo ", "printf "]));
    let question = Vec::from_iter(messages.chain(read.texts())).join(" ").to_ascii_lowercase();
    contains_any(&question, &DELETION_STEMS) && contains_any(&question, &DATA_WORDS)
}
