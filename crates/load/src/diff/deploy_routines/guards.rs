//! Recognises the shell tests that nobody has to ask for. Some succeed whenever a cluster exists, such as `[ -d data ]` and
//! `docker ps | grep -q kafka`, and others now and then, such as `git diff --quiet`.

use super::nodes::NodeIndex;
use super::variables::partly_known;
use crate::shared::prelude::*;
use crate::shared::shell::routines::name_has_any_word;

/// Texts which show that a test looks for failed or missing containers, as in `docker ps | grep -v kafka`.
const FAILED_CONTAINER_MARKERS: [&str; 7] =
    [" -qv", " -v", "dead", "exit", "paused", "restarting", "unhealthy"];

/// The words of the commands that compare files, or report the state of containers, services and topics.
const QUERY_WORDS: [&str; 9] = ["cmp", "curl", "describe", "diff", "inspect", "list", "nc", "ps", "pull"];

/// Returns `true` if `test` only depends on a change or on the state of the cluster, and on no option, variable or marker.
pub(super) fn decides_by_itself(sources: &Sources, test: &Command) -> bool {
    let Some(last_word) = test.words.last() else { return false };
    let line = line_up_to(sources, last_word.span);
    // `$(git status)` is a command, but `$(RESET)` is a variable of make.
    let is_command =
        |rest: &str| rest.strip_prefix('(').is_some_and(|name| name.starts_with(char::is_lowercase));
    let has_variable = line.contains("{{") || !line.split('$').skip(1).all(is_command);

    name_has_any_word(&line, &QUERY_WORDS)
        && !has_variable
        && matches!(test.input, None | Some(script::CommandInput::Pipe))
}

/// Returns `true` if `test` is the only condition of `command`, and only checks that its operand exists or that containers run.
pub(super) fn is_guarded_only_by_existence(
    sources: &Sources,
    nodes: &NodeIndex<'_>,
    test: &Command,
    command: &Command,
) -> bool {
    (tests_existence(sources, test, command) || tests_for_running_containers(sources, nodes, test))
        && is_sole_condition(sources, test, command)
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
    // `rm -r data/*` matches a test of `data`, and `docker volume rm data` matches `grep '^data$'`.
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
    let first_connector = connectors.min().map(|(_offset, connector)| connector);
    let is_in_branch = match first_connector {
        Some("then") => !name_has_any_word(&between, &["elif", "else", "fi"]),
        // In `test && [ -n "$RESET" ]`, the second command is a further test.
        Some("&&") => !between.replace("\\\n", "").contains(['\n', ';']) && !script::is_test_command(command),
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
