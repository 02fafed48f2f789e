//! Decides which commands after `&&` and `||` run.

use super::Parser;
use super::state::ShellScopeKind;
use crate::script::programs;
use crate::script::wrapper::{bare, program};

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
    /// The index in the script's commands, or `usize::MAX` for `((…))`, which is not among them.
    pub(super) index: usize,
    pub(super) expected: ExpectedStatus,
}

/// `&&` or `||`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum AndOr {
    And,
    Or,
}

impl Parser<'_, '_, '_> {
    /// Returns what to expect of the command that is being read.
    pub(super) fn expected_status(&self) -> ExpectedStatus {
        let first = bare(&self.words).first().map(|word| program(&word.text));
        // A script that hides a command's errors with `2>/dev/null` expects it to fail at times.
        let is_silenced = self.redirections.hides_errors;
        match first {
            _ if self.is_negated => ExpectedStatus::Decides,
            Some("[" | "[[" | "test" | "grep" | "command" | "which" | "type" | "false") => {
                ExpectedStatus::Decides
            }
            Some(name) if programs::does_a_job(name) && !is_silenced => ExpectedStatus::Succeeds,
            None if self.assignments.iter().all(|assignment| assignment.value.text.known().is_some()) => {
                ExpectedStatus::Succeeds
            }
            _ => ExpectedStatus::MayFail,
        }
    }

    /// Opens the scope for what follows `&&` or `||`, unless that certainly runs.
    pub(super) fn continue_list(&mut self, operator: AndOr) {
        let is_and = operator == AndOr::And;
        let last = self.last.take();
        if let Some(last) = last {
            self.state.set_needed(last.index, is_and);
        }
        let expected = last.map(|last| last.expected).unwrap_or_default();
        let is_choice = last.is_none_or(|last| self.is_only_variable(last.index));
        let was_and = std::mem::replace(&mut self.repeats.was_and, is_and);
        let was_negated = self.is_negated;

        let is_first_operator =
            !matches!(self.state.top(), Some(ShellScopeKind::Tail | ShellScopeKind::Chain));
        let may_depend_on_grep = is_first_operator && self.state.repeats();
        let old_tail = self.state.scopes.last().filter(|scope| scope.kind == ShellScopeKind::Tail);
        let was_tail = old_tail.is_some();
        let old_guard = old_tail.and_then(|tail| tail.guard);
        // `test && a && b` is one branch.
        let continued_branch = old_tail.filter(|_| is_and).map(|tail| tail.branch.number);
        if !is_and {
            self.end_list();
        } else if was_tail {
            self.state.close();
        }

        let runs = self.state.status.map(|succeeds| succeeds == is_and);
        let follows_test = was_tail || !is_and || expected == ExpectedStatus::Decides;
        if runs.map_or(follows_test, |runs| !runs) {
            self.state.open(ShellScopeKind::Tail);
            self.state.decide(runs);
            if may_depend_on_grep && let Some(last) = last {
                self.state.depend_on_grep(last.index, is_and != was_negated);
            } else if was_and
                && expected == ExpectedStatus::Succeeds
                && let Some(tail) = self.state.scopes.last_mut()
            {
                // In `grep … && sed … || echo …`, the `echo` also depends on the `grep`.
                tail.guard = old_guard.map(|must_find| must_find == is_and);
            }
        } else if runs.is_none()
            && expected == ExpectedStatus::MayFail
            && self.state.top() != Some(ShellScopeKind::Chain)
        {
            self.state.open(ShellScopeKind::Chain);
        }

        if let Some(scope) = self.state.scopes.last_mut() {
            match scope.kind {
                ShellScopeKind::Tail => scope.branch.number = continued_branch.unwrap_or(scope.branch.number),
                ShellScopeKind::Chain => scope.is_choice |= is_choice && runs.is_none(),
                _ => {}
            }
        }
        (self.is_continued, self.is_negated) = (true, false);
    }

    /// Returns `true` if the command with the index `at` is a single unknown word, such as `$RESET`.
    fn is_only_variable(&self, at: usize) -> bool {
        let words = self.state.script.commands.get(at).map(|command| command.words.as_slice());
        matches!(words, Some([only]) if only.text.slice().is_all_hole())
    }

    /// Closes the scopes that `&&` and `||` have opened.
    pub(super) fn end_list(&mut self) {
        (self.last, self.is_negated) = (None, false);
        if self.state.top() == Some(ShellScopeKind::Tail) {
            self.state.close();
        }
        if self.state.top() != Some(ShellScopeKind::Chain) {
            return;
        }
        // A chain is treated as certain if it ends the script or starts Kafka, since nothing of interest runs after its failure.
        let is_last = self.rest().trim_start().is_empty()
            && !self.state.is_in_subshell()
            && self.state.locals.is_none()
            && self.state.open_files <= 1;
        let first = self.state.scopes.last().map_or(0, |scope| scope.first_command);
        if !is_last && !self.state.has_started_kafka(first) {
            for command in self.state.script.commands.iter_mut().skip(first) {
                command.is_conditional = true;
            }
            self.state.mark_uncertain();
        }
        self.state.close();
    }
}
