//! Works out the conditions under which a command runs: shell branches, pipeline conditions and make conditionals.

use super::nodes::NodeIndex;
use super::step::DeployStep;
use super::variables::partly_known;
use crate::shared::compose::compose_calls::RoutineCalls;
use crate::shared::files::ansible_delivery::digest;
use crate::shared::prelude::*;
use crate::shared::shell::routines::{Routine, RoutinePurpose, ShellSession, name_has_any_word};
use kraftlint_reading::source::is_makefile;

/// The conditions of GitHub Actions that hold in a normal run.
const NORMALLY_TRUE_CONDITIONS: [&str; 3] = ["!cancelled()", "always()", "success()"];

/// Texts which show that a test looks for failed or missing containers, as in `docker ps | grep -v kafka`.
const FAILED_CONTAINER_MARKERS: [&str; 7] =
    [" -qv", " -v", "dead", "exit", "paused", "restarting", "unhealthy"];

/// Lists the branches around the commands of one shell session.
pub(super) struct BranchFinder {
    /// The branches that are taken whenever a cluster exists, as in `if [ -d data ]`. They do not count as conditions.
    always_taken: HashSet<u64>,
}

impl BranchFinder {
    /// Analyses the `commands` of a session. Each comes with a digest that identifies its script.
    pub(super) fn new<'c>(
        sources: &Sources,
        nodes: &NodeIndex<'_>,
        commands: impl Iterator<Item = (u64, &'c Command)>,
    ) -> BranchFinder {
        let mut always_taken = HashSet::default();
        let mut previous_command = None;
        for (script_digest, command) in commands {
            let branches = script::branches_of(command);
            if let Some(test) = previous_command
                && let Some(opened_branch) = branches.get(script::branches_of(test).len())
                && (tests_existence(sources, test, command)
                    || tests_for_running_containers(sources, nodes, test))
                && is_sole_condition(sources, test, command)
            {
                always_taken.insert(digest((script_digest, opened_branch.number)));
            }

            // A branch that exits remains a condition, because the commands after it do not run together with it.
            if matches!(command.program(), "exit" | "return")
                && let Some(exited_branch) = branches.last()
            {
                always_taken.remove(&digest((script_digest, exited_branch.number)));
            }

            if !command.only_starts_commands {
                previous_command = Some(command);
            }
        }
        BranchFinder { always_taken }
    }

    /// Returns the [branches](DeployStep::branches) around a command.
    pub(super) fn branches_around(
        &self,
        shell: &ShellSession,
        script_digest: u64,
        command: &Command,
    ) -> Vec<u64> {
        let pipeline_conditions = shell
            .conditions
            .iter()
            .map(|condition| condition.trim_matches(['$', '{', '}', ' ']))
            .filter(|condition| !NORMALLY_TRUE_CONDITIONS.contains(condition))
            .map(digest);
        let shell_branches = script::branches_of(command)
            .iter()
            .map(|branch| digest((script_digest, branch.number)))
            .filter(|branch| !self.always_taken.contains(branch));
        pipeline_conditions.chain(shell_branches).collect()
    }
}

/// Returns `true` if `test` only checks that an operand of `command` exists.
///
/// `if [ -d data ]; then rm -r data; fi` deletes the data whenever there is any.
fn tests_existence(sources: &Sources, test: &Command, command: &Command) -> bool {
    let words = words_without_closing_bracket(test);
    let is_existence_test = matches!(
        words.as_slice(),
        ["[" | "[[" | "test", "-d" | "-e", _] | ["grep", .., _] | [.., "volume", "inspect", _]
    );
    if !is_existence_test {
        return false;
    }
    let Some(subject) = test.words.iter().take(words.len()).next_back() else { return false };

    let subject = partly_known(sources, subject.text.slice());
    command.words.iter().map(|word| partly_known(sources, word.text.slice())).any(|operand| {
        operand.text.trim_end_matches("/*") == subject.text.trim_matches(['^', '$'])
            && operand.references == subject.references
    })
}

/// Returns `true` if `test` only checks that containers run, as `[ -n "$(docker compose ps -q)" ]` and `docker ps | grep -q kafka` do.
fn tests_for_running_containers(sources: &Sources, nodes: &NodeIndex<'_>, test: &Command) -> bool {
    let Some(producer) = code_producing_tested_output(sources, nodes, test) else { return false };
    let producer = producer.to_ascii_lowercase();

    let names_container_tool = contains_any(&producer, &["compose", "docker", "podman"]);
    let lists_containers = producer.contains(" ps -") || (names_container_tool && producer.contains(" ps "));
    lists_containers && !contains_any(&producer, &FAILED_CONTAINER_MARKERS)
}

/// Returns the code whose output `test` requires to be non-empty, to be non-zero, or to match a node.
fn code_producing_tested_output(sources: &Sources, nodes: &NodeIndex<'_>, test: &Command) -> Option<String> {
    let operand = match words_without_closing_bracket(test).as_slice() {
        ["[" | "[[" | "test", "-n", _] => test.words.get(2)?,
        ["[" | "[[" | "test", _] | ["[" | "[[" | "test", _, "-gt" | "-ne", "0"] => test.words.get(1)?,
        ["grep", .., pattern] if may_match_node(nodes, test.span.file, pattern) => {
            return Some(line_up_to(sources, test.words.last()?.span));
        }
        _ => return None,
    };
    Some(sources.text(operand.text.slice().span()).into_owned())
}

fn words_without_closing_bracket(test: &Command) -> Vec<&str> {
    test.texts().filter(|word| !matches!(*word, "]" | "]]")).collect()
}

/// Returns `true` if a `grep` pattern may match a running node in a list of containers, rather than only some other container.
fn may_match_node(nodes: &NodeIndex<'_>, file: FileId, pattern: &str) -> bool {
    let pattern = pattern.trim_matches(['^', '$']);
    matches!(pattern, "." | "Up" | "healthy" | "running")
        || contains_any(&pattern.to_ascii_lowercase(), &["broker", "kafka"])
        || !nodes.in_containers(file, &[pattern]).is_empty()
}

/// Returns `true` if `command` runs exactly when `test` succeeds, as in `if test; then command` and `test && command`.
fn is_sole_condition(sources: &Sources, test: &Command, command: &Command) -> bool {
    let Some(test_end) = test.words.last().map(|word| word.span) else { return false };
    let Some(command_end) = command.words.last().map(|word| word.span) else { return false };
    if test_end.file != command_end.file || command_end.start < test_end.end {
        return false;
    }

    let between = sources.text(Span { start: test_end.end, end: command_end.start, ..command_end });
    let connectors = ["&&", "||", "then"].into_iter().filter_map(|word| Some((between.find(word)?, word)));
    // Commands that only print are not listed, so the branch may have ended before `command`.
    let is_in_branch = match connectors.min() {
        Some((_, "then")) => !name_has_any_word(&between, &["elif", "else", "fi"]),
        Some((_, "&&")) => {
            !between.replace("\\\n", "").contains(['\n', ';']) && !script::is_test_command(command)
        }
        _ => false,
    };

    // The test must be neither negated nor part of a larger condition.
    is_in_branch && !contains_any(&line_up_to(sources, test_end), &["!", "&&", "||", "elif"])
}

/// Returns the line that contains `word`, up to the end of that word.
fn line_up_to(sources: &Sources, word: Span) -> String {
    let file = sources.file(word.file);
    let start = file.lines().get(file.line_of(word.start)).copied().unwrap_or(word.start);
    sources.text(Span { start, ..word }).into_owned()
}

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
        let ends_block =
            |word: &str| word.ends_with(";;") || ["fi", "fi;", "else", "elif", "}", "if:"].contains(&word);
        !between.split_whitespace().any(ends_block)
    }
}

/// Returns `true` if a command is in a branch of `case` or an uncalled function with a name such as `reset`.
pub(super) fn is_in_reset_branch(command: &Command) -> bool {
    let mut names = script::branches_of(command).iter().filter_map(|branch| branch.name.as_deref());
    names.any(|name| RoutinePurpose::from_name(name) == Some(RoutinePurpose::Reset))
}

/// Returns `true` if `place` is in a make `target`, between an `ifdef` or `ifeq` and its `endif`.
pub(super) fn is_in_make_conditional(sources: &Sources, target: &Routine, place: Span) -> bool {
    if !is_makefile(sources.name(place.file)) || !target.place.contains(place) {
        return false;
    }
    let before = sources.text(Span { end: place.start, ..target.place });
    before.matches("\nif").count() > before.matches("\nendif").count()
}
