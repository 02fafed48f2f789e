//! The conditions under which a command runs.

use super::step::Step;
use crate::shared::compose_calls::RoutineCalls;
use crate::shared::delivery::digest;
use crate::shared::prelude::*;
use crate::shared::routines::{Purpose, Routine, Shell};

/// Conditions of GitHub that hold in a normal run.
const USUAL_CONDITIONS: [&str; 3] = ["!cancelled()", "always()", "success()"];

/// The calls of Compose that are written inside a function, a loop or a branch.
pub(super) struct CallsInBlocks<'r> {
    sources: &'r Sources,
    /// Their verbs and arguments.
    words: HashSet<Span>,
}

impl<'r> CallsInBlocks<'r> {
    pub(super) fn new(reader: &'r Reader<'_>) -> CallsInBlocks<'r> {
        let mut words = HashSet::default();
        for call in reader.calls.iter().flat_map(RoutineCalls::compose_calls) {
            if call.handover.is_conditional {
                words.extend(call.arguments.iter().map(|word| word.span).chain([call.handover.place]));
            }
        }
        CallsInBlocks { sources: &reader.sources, words }
    }

    /// Are `down -v` and `up` in one block? Then a short guard, as in `is_running && docker compose down -v`, does not separate them.
    pub(super) fn are_together(&self, down: &Step, up: &Step) -> bool {
        let (down, up) = (down.place, up.place);
        if !self.words.contains(&down)
            || !self.words.contains(&up)
            || down.file != up.file
            || up.start < down.end
        {
            return false;
        }
        let between = self.sources.text(Span::new(up.file, down.range().end..up.range().start));
        let ends_block =
            |word: &str| word.ends_with(";;") || ["fi", "fi;", "else", "elif", "}", "if:"].contains(&word);
        !between.split_whitespace().any(ends_block)
    }
}

/// The [branches](Step::branches) of a command. `script` stands for its script, and `previous` is the command before it.
pub(super) fn of(
    sources: &Sources,
    shell: &Shell,
    script: u64,
    command: &Command,
    previous: Option<&Command>,
) -> Vec<u64> {
    let conditions = shell.conditions.iter().map(|condition| condition.trim_matches(['$', '{', '}', ' ']));
    let mut branches =
        Vec::from_iter(conditions.filter(|condition| !USUAL_CONDITIONS.contains(condition)).map(digest));

    let mut own = script::branches_of(command);
    if let [outer @ .., _] = own
        && previous.is_some_and(|test| only_tests_existence(sources, test, command))
    {
        own = outer;
    }
    branches.extend(own.iter().map(|branch| digest((script, branch.number))));
    branches
}

/// Is the command in a function or a branch of `case` with a name such as `reset`, which nothing shows to run?
pub(super) fn is_in_reset(command: &Command) -> bool {
    let mut names = script::branches_of(command).iter().filter_map(|branch| branch.name.as_deref());
    names.any(|name| Purpose::of(name) == Some(Purpose::Reset))
}

/// Is this place in a target of make between `ifdef` or `ifeq` and its `endif`? The script of a makefile does not show that.
pub(super) fn is_in_make_conditional(sources: &Sources, target: &Routine, place: Span) -> bool {
    if !reading::source::is_makefile(sources.name(place.file)) || !target.place.contains(place) {
        return false;
    }
    let before = sources.text(Span { end: place.start, ..target.place });
    before.matches("\nif").count() > before.matches("\nendif").count()
}

/// Is `test` the whole condition for `command`, and does it only ask whether what that deletes exists?
///
/// `if [ -d data ]; then rm -r data; fi` deletes the data whenever there is any.
fn only_tests_existence(sources: &Sources, test: &Command, command: &Command) -> bool {
    let words = Vec::from_iter(test.texts().filter(|word| !matches!(*word, "]" | "]]")));
    let subject = match words.as_slice() {
        ["[" | "[[" | "test", "-d" | "-e", subject]
        | ["grep", .., subject]
        | [.., "volume", "inspect", subject] => subject,
        _ => return false,
    };
    let subject = subject.trim_matches(['^', '$']);
    let (Some(test_end), Some(start)) = (test.words.last(), command.words.last()) else { return false };
    if !command.texts().any(|word| word.trim_end_matches("/*") == subject)
        || test_end.span.file != start.span.file
    {
        return false;
    }

    let file = sources.file(test_end.span.file);
    let line_start = file.lines().get(file.line_of(test_end.span.start)).map_or(0, |start| *start as usize);
    let before = file.text(line_start..test_end.span.range().start);
    let between =
        file.text(test_end.span.range().end..start.span.range().start.max(test_end.span.range().end));
    let opens_branch = between.contains("then")
        || between.contains("&&") && script::branches_of(command).len() > script::branches_of(test).len();
    opens_branch && !between.contains("else") && !contains_any(&before, &["!", "&&", "||", "elif"])
}
