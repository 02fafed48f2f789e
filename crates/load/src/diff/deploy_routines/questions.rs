//! Recognises the commands that only run after a question such as `read -p "Delete all data? "`.

use crate::shared::prelude::*;
use kraftlint_knowledge::script::harm;
use kraftlint_reading::words::is_listed;

/// A question names the deletion if it has a word that starts like one of these verbs, and one of the [`DATA_WORDS`].
const DELETION_STEMS: [&str; 9] =
    ["delet", "destroy", "eras", "lose", "lost", "purg", "remov", "reset", "wip"];

const DATA_WORDS: &str = "claims data everything messages pvcs topic topics volume volumes";

/// The words that may precede a data word. Any other, as in `the Grafana volume`, shows that something else is deleted.
const QUALIFIERS: &str =
    "all and any broker cluster docker existing its kafka local persistent s stored the your";

/// The words with which a message promises the opposite.
const DENIALS: &str = "keep keeps kept no nothing preserved preserves without";

/// The number of lines before `read` in which a message may be its question.
const MAX_MESSAGE_LINES: usize = 2;

/// The last question of a routine, if it names a deletion.
#[derive(Default)]
pub(super) struct PendingQuestion {
    /// The branches around the commands that the answer decides about.
    branches: Option<Vec<u64>>,
    /// Whether the answer is in a variable that no command has tested yet.
    is_unused: bool,
}

impl PendingQuestion {
    /// Takes note of the next `command` of the routine, which is in these `branches`.
    pub(super) fn advance_to(&mut self, sources: &Sources, command: &Command, branches: &[u64]) {
        if command.program() == "read" && command.input.is_none() && !command.is_repeated {
            // With a timeout, nobody has to answer.
            let is_asked = !command.has_word("-t") && names_deletion(sources, command);
            *self = PendingQuestion {
                branches: is_asked.then(|| branches.to_vec()),
                is_unused: stores_answer(command),
            };
        } else if script::is_test_command(command) || command.program() == "exit" {
            self.is_unused = false;
        } else if self.guards(branches) && !harm::only_reads(command) {
            // In `[ "$answer" = y ] && docker volume rm cache`, the answer is only for that branch.
            self.branches = Some(branches.to_vec());
        }
    }

    /// Returns `true` if the answer decides about a command in these `branches`.
    pub(super) fn guards(&self, branches: &[u64]) -> bool {
        !self.is_unused && self.branches.as_ref().is_some_and(|asked| branches.starts_with(asked))
    }
}

/// Returns `true` if `read` ends with the name of a variable. Otherwise it may only wait, so that the user can interrupt.
fn stores_answer(read: &Command) -> bool {
    read.texts()
        .skip(1)
        .last()
        .is_some_and(|word| word.starts_with(char::is_alphabetic) && !word.contains(' '))
}

/// Returns `true` if the prompt of `read`, or a message right before it, says that the data is deleted.
fn names_deletion(sources: &Sources, read: &Command) -> bool {
    let Some(program) = read.words.first() else { return false };
    let code_before = sources.text(Span { start: 0, ..program.span });
    let lines = code_before.lines().rev().take(MAX_MESSAGE_LINES + 1);
    let messages = lines.filter_map(|line| Some(line.split_once("echo ").or(line.split_once("printf "))?.1));
    messages.chain(read.texts()).flat_map(|text| text.split(['.', '?', '!'])).any(sentence_names_deletion)
}

fn sentence_names_deletion(sentence: &str) -> bool {
    let sentence = sentence.to_ascii_lowercase();
    let words =
        Vec::from_iter(sentence.split(|c: char| !c.is_ascii_alphabetic()).filter(|word| !word.is_empty()));
    let is_verb = |word: &str| starts_with_any(word, &DELETION_STEMS);
    let is_data = |(previous, word): (&&str, &&str)| {
        is_listed(word, DATA_WORDS) && (is_verb(previous) || is_listed(previous, QUALIFIERS))
    };
    words.iter().any(|word| is_verb(word))
        && ["the"].iter().chain(&words).zip(&words).any(is_data)
        && !words.iter().any(|word| is_listed(word, DENIALS))
}
