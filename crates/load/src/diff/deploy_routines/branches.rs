//! The conditions under which a command runs.

use super::nodes::NodeIndex;
use super::step::DeployStep;
use super::variables::partly_known;
use crate::shared::compose::compose_calls::RoutineCalls;
use crate::shared::files::ansible_delivery::digest;
use crate::shared::prelude::*;
use crate::shared::shell::routines::{Routine, RoutinePurpose, ShellSession, has_word};

/// Conditions of GitHub that hold in a normal run.
const USUAL_CONDITIONS: [&str; 3] = ["!cancelled()", "always()", "success()"];

/// With one of these texts, a test for containers asks whether they have failed or are missing.
const FOR_FAILED_CONTAINERS: [&str; 7] = [" -qv", " -v", "dead", "exit", "paused", "restarting", "unhealthy"];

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
    pub(super) fn are_together(&self, down: &DeployStep, up: &DeployStep) -> bool {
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

/// Lists the branches around the commands of one shell.
pub(super) struct BranchFinder {
    /// Those that run whenever there is a cluster, and are therefore left out.
    usual: HashSet<u64>,
}

impl BranchFinder {
    /// Each of the `commands` comes with the digest that stands for its script.
    pub(super) fn new<'c>(
        sources: &Sources,
        nodes: &NodeIndex<'_>,
        commands: impl Iterator<Item = (u64, &'c Command)>,
    ) -> BranchFinder {
        let (mut usual, mut previous) = (HashSet::default(), None);
        for (script, command) in commands {
            let branches = script::branches_of(command);
            if let Some(test) = previous
                && let Some(opened) = branches.get(script::branches_of(test).len())
                && (tests_existence(sources, test, command) || tests_for_containers(sources, nodes, test))
                && is_whole_condition(sources, test, command)
            {
                usual.insert(digest((script, opened.number)));
            }
            // The commands behind such a branch do not run with it.
            if let ("exit" | "return", Some(left)) = (command.program(), branches.last()) {
                usual.remove(&digest((script, left.number)));
            }
            if !command.delegates {
                previous = Some(command);
            }
        }
        BranchFinder { usual }
    }

    /// The [branches](DeployStep::branches) of a command.
    pub(super) fn of(&self, shell: &ShellSession, script: u64, command: &Command) -> Vec<u64> {
        let conditions =
            shell.conditions.iter().map(|condition| condition.trim_matches(['$', '{', '}', ' ']));
        let conditions = conditions.filter(|condition| !USUAL_CONDITIONS.contains(condition)).map(digest);
        let own = script::branches_of(command).iter().map(|branch| digest((script, branch.number)));
        conditions.chain(own.filter(|branch| !self.usual.contains(branch))).collect()
    }
}

/// Is the command in a function or a branch of `case` with a name such as `reset`, which nothing shows to run?
pub(super) fn is_in_reset(command: &Command) -> bool {
    let mut names = script::branches_of(command).iter().filter_map(|branch| branch.name.as_deref());
    names.any(|name| RoutinePurpose::of(name) == Some(RoutinePurpose::Reset))
}

/// Is this place in a target of make between `ifdef` or `ifeq` and its `endif`?
pub(super) fn is_in_make_conditional(sources: &Sources, target: &Routine, place: Span) -> bool {
    if !kraftlint_reading::source::is_makefile(sources.name(place.file)) || !target.place.contains(place) {
        return false;
    }
    let before = sources.text(Span { end: place.start, ..target.place });
    before.matches("\nif").count() > before.matches("\nendif").count()
}

fn words_of_test(test: &Command) -> Vec<&str> {
    test.texts().filter(|word| !matches!(*word, "]" | "]]")).collect()
}

/// Does `test` only ask whether what `command` deletes exists?
///
/// `if [ -d data ]; then rm -r data; fi` deletes the data whenever there is any.
fn tests_existence(sources: &Sources, test: &Command, command: &Command) -> bool {
    let words = words_of_test(test);
    let asks = matches!(
        words.as_slice(),
        ["[" | "[[" | "test", "-d" | "-e", _] | ["grep", .., _] | [.., "volume", "inspect", _]
    );
    let Some(subject) = words.len().checked_sub(1).and_then(|last| test.words.get(last)).filter(|_| asks)
    else {
        return false;
    };
    let subject = partly_known(sources, subject.text.slice());
    command.words.iter().map(|word| partly_known(sources, word.text.slice())).any(|word| {
        word.text.trim_end_matches("/*") == subject.text.trim_matches(['^', '$'])
            && word.references == subject.references
    })
}

/// Does `test` only ask whether containers run, as `[ -n "$(docker compose ps -q)" ]` and `docker ps | grep -q kafka` do?
fn tests_for_containers(sources: &Sources, nodes: &NodeIndex<'_>, test: &Command) -> bool {
    let text_of =
        |at: usize| test.words.get(at).map(|word| sources.text(word.text.slice().span()).into_owned());
    let listing = match words_of_test(test).as_slice() {
        ["[" | "[[" | "test", "-n", _] => text_of(2),
        ["[" | "[[" | "test", _] | ["[" | "[[" | "test", _, "-gt" | "-ne", "0"] => text_of(1),
        ["grep", .., pattern] if may_match_node(nodes, test.span.file, pattern) => {
            test.words.last().map(|last| line_up_to(sources, last.span))
        }
        _ => None,
    };
    let listing = listing.unwrap_or_default().to_ascii_lowercase();
    (listing.contains(" ps -")
        || contains_any(&listing, &["compose", "docker", "podman"]) && listing.contains(" ps "))
        && !contains_any(&listing, &FOR_FAILED_CONTAINERS)
}

/// Does this pattern find a running node in a list of containers? It may also be meant for another container.
fn may_match_node(nodes: &NodeIndex<'_>, file: FileId, pattern: &str) -> bool {
    let pattern = pattern.trim_matches(['^', '$']);
    matches!(pattern, "." | "Up" | "healthy" | "running")
        || contains_any(&pattern.to_ascii_lowercase(), &["broker", "kafka"])
        || !nodes.in_containers(file, &[pattern]).is_empty()
}

/// Does `command` run exactly if `test` succeeds?
fn is_whole_condition(sources: &Sources, test: &Command, command: &Command) -> bool {
    let (Some(test_end), Some(start)) = (test.words.last(), command.words.last()) else { return false };
    if test_end.span.file != start.span.file || start.span.start < test_end.span.end {
        return false;
    }
    let between = sources.text(Span { start: test_end.span.end, end: start.span.start, ..start.span });
    let signs = ["&&", "||", "then"].into_iter().filter_map(|sign| Some((between.find(sign)?, sign)));
    // Commands that only print are not listed, so the branch may have ended before `command`.
    let is_in_branch = match signs.min() {
        Some((_, "then")) => !has_word(&between, &["elif", "else", "fi"]),
        Some((_, "&&")) => {
            !between.replace("\\\n", "").contains(['\n', ';']) && !script::is_test_command(command)
        }
        _ => false,
    };
    is_in_branch && !contains_any(&line_up_to(sources, test_end.span), &["!", "&&", "||", "elif"])
}

/// The line on which `word` is, up to the end of that word.
fn line_up_to(sources: &Sources, word: Span) -> String {
    let file = sources.file(word.file);
    let start = file.lines().get(file.line_of(word.start)).copied().unwrap_or(word.start);
    sources.text(Span { start, ..word }).into_owned()
}
