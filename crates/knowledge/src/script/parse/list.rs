//! Decides which commands after `&&` and `||` run.

use super::Parser;
use super::state::ShellScopeKind;
use crate::script::programs;
use crate::script::wrapper::{program, without_wrappers};

/// What to expect of the command before `&&`.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum ExpectedStatus {
    /// The script relies on the command to succeed, as with `mkdir`.
    Succeeds,
    #[default]
    MayFail,
    /// The command is a condition, such as `test`.
    Decides,
}

/// A simple command that has been read.
#[derive(Clone, Copy)]
pub(super) struct FinishedCommand {
    /// The index in the script's commands, or `None` for `((…))`, which is not among them.
    pub(super) index: Option<usize>,
    pub(super) expected: ExpectedStatus,
}

/// `&&` or `||`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum AndOr {
    And,
    Or,
}

/// The part of a list before an `&&` or `||`.
struct LeftSide {
    /// The index of its last command, if that is among the script's commands.
    last_index: Option<usize>,
    expected: ExpectedStatus,
    is_negated: bool,
    /// Whether the previous operator was `&&`.
    follows_and: bool,
    /// Whether no earlier operator of the list has opened a scope.
    starts_list: bool,
    /// The `Tail` scope that an earlier operator has opened.
    tail: Option<PreviousTail>,
}

/// What the next scope of a list takes over from the `Tail` before it.
#[derive(Clone, Copy)]
struct PreviousTail {
    branch_number: u32,
    guard: Option<bool>,
}

impl Parser<'_, '_, '_> {
    /// Returns what to expect of the command that is being read.
    pub(super) fn expected_status(&self) -> ExpectedStatus {
        let first = without_wrappers(&self.words).first().map(|word| program(&word.text));
        // A script that hides a command's errors with `2>/dev/null` expects it to fail at times.
        let is_silenced = self.redirections.hides_errors;
        match first {
            _ if self.is_negated => ExpectedStatus::Decides,
            Some("[" | "[[" | "test" | "grep" | "command" | "which" | "type" | "false") => {
                ExpectedStatus::Decides
            }
            Some(name) if programs::is_expected_to_succeed(name) && !is_silenced => ExpectedStatus::Succeeds,
            // Assignments succeed unless a substitution in them fails.
            None if self.assignments.iter().all(|assignment| assignment.value.text.known_str().is_some()) => {
                ExpectedStatus::Succeeds
            }
            _ => ExpectedStatus::MayFail,
        }
    }

    /// Handles `&&` or `||`: records whether a failure of the last command stops the list, closes the scopes that end here,
    /// and opens the scope for what follows, unless that certainly runs.
    pub(super) fn continue_list(&mut self, operator: AndOr) {
        let is_and = operator == AndOr::And;
        // `$RESET && …` and `some_function && …` are deliberate choices. A followed call leaves no last command.
        let is_choice =
            self.last_command.is_none_or(|last| last.index.is_some_and(|index| self.is_only_variable(index)));
        let left = self.take_left_side();
        self.repetition.was_and = is_and;
        if let Some(command) = left.last_index.and_then(|index| self.state.script.commands.get_mut(index)) {
            // Even under `set -e`, the script continues after a failure before `||`.
            command.stops_on_failure = is_and;
        }

        // The right side of `||` runs if any earlier part of the list fails, so it is outside all of the list's scopes.
        if !is_and {
            self.end_list();
        } else if left.tail.is_some() {
            self.state.close_scope();
        }
        let runs = self.state.status.map(|succeeds| succeeds == is_and);
        self.open_right_side(&left, operator, runs);

        if let Some(scope) = self.state.scopes.last_mut() {
            match (scope.kind, left.tail) {
                // `test && a && b` is one branch.
                (ShellScopeKind::Tail, Some(previous)) if is_and => {
                    scope.branch.number = previous.branch_number
                }
                (ShellScopeKind::Chain, _) => scope.is_choice |= is_choice && runs.is_none(),
                _ => {}
            }
        }
        self.is_continued = true;
        self.is_negated = false;
    }

    /// Takes the last command, and describes the list up to it.
    fn take_left_side(&mut self) -> LeftSide {
        let last = self.last_command.take();
        let tail = self.state.scopes.last().filter(|scope| scope.kind == ShellScopeKind::Tail);
        LeftSide {
            last_index: last.and_then(|last| last.index),
            expected: last.map(|last| last.expected).unwrap_or_default(),
            is_negated: self.is_negated,
            follows_and: self.repetition.was_and,
            starts_list: !matches!(
                self.state.innermost_scope(),
                Some(ShellScopeKind::Tail | ShellScopeKind::Chain)
            ),
            tail: tail.map(|tail| PreviousTail { branch_number: tail.branch.number, guard: tail.guard }),
        }
    }

    /// Opens a `Tail` if the right side does not run or depends on a test, or a `Chain` if only a failure would skip it.
    fn open_right_side(&mut self, left: &LeftSide, operator: AndOr, runs: Option<bool>) {
        let follows_test =
            left.tail.is_some() || operator == AndOr::Or || left.expected == ExpectedStatus::Decides;
        let is_in_chain = self.state.innermost_scope() == Some(ShellScopeKind::Chain);
        match runs {
            Some(false) => self.open_tail(left, operator, runs),
            None if follows_test => self.open_tail(left, operator, runs),
            None if left.expected == ExpectedStatus::MayFail && !is_in_chain => {
                self.state.open_scope(ShellScopeKind::Chain)
            }
            _ => {}
        }
    }

    /// Opens a `Tail`, and records whether a `grep` decides it.
    fn open_tail(&mut self, left: &LeftSide, operator: AndOr, runs: Option<bool>) {
        let is_and = operator == AndOr::And;
        let may_depend_on_grep = left.starts_list && self.state.is_unrolling();
        self.state.open_scope(ShellScopeKind::Tail);
        self.state.set_scope_runs(runs);

        if may_depend_on_grep && let Some(index) = left.last_index {
            self.state.depend_on_grep(index, is_and != left.is_negated);
        } else if left.follows_and
            && left.expected == ExpectedStatus::Succeeds
            && let Some(tail) = self.state.scopes.last_mut()
        {
            // In `grep … && sed … || echo …`, the `echo` also depends on the `grep`.
            tail.guard = left.tail.and_then(|previous| previous.guard).map(|must_find| must_find == is_and);
        }
    }

    /// Returns `true` if the command with the given `index` is a single unknown word, such as `$RESET`.
    fn is_only_variable(&self, index: usize) -> bool {
        let words = self.state.script.commands.get(index).map(|command| command.words.as_slice());
        matches!(words, Some([only]) if only.text.slice().is_all_hole())
    }

    /// Ends a list: forgets its last command and its `!`, and closes the scopes that `&&` and `||` have opened.
    pub(super) fn end_list(&mut self) {
        self.last_command = None;
        self.is_negated = false;
        if self.state.innermost_scope() == Some(ShellScopeKind::Tail) {
            self.state.close_scope();
        }
        if self.state.innermost_scope() == Some(ShellScopeKind::Chain) {
            self.end_chain();
        }
    }

    /// Closes the scope after `may_fail &&`, and marks its commands as conditional.
    ///
    /// A chain is treated as certain if it ends the script or starts Kafka, since nothing of interest runs after its failure.
    fn end_chain(&mut self) {
        let ends_script = self.rest().trim_start().is_empty()
            && !self.state.is_in_subshell()
            && self.state.locals.is_none()
            && self.state.open_files <= 1;
        let first = self.state.scopes.last().map_or(0, |scope| scope.first_command);
        if !ends_script && !self.state.has_started_kafka(first) {
            for command in self.state.script.commands.iter_mut().skip(first) {
                command.is_conditional = true;
            }
            self.state.mark_uncertain();
        }
        self.state.close_scope();
    }
}
