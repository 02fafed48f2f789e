//! Which commands behind `&&` and `||` certainly run.

use super::Parser;
use super::state::ShellScopeKind;
use crate::script::programs;
use crate::script::wrapper::{bare, program};

/// What to expect of the command before `&&`.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum ExpectedStatus {
    /// It does a job, and the script relies on that: `mkdir`.
    Succeeds,
    #[default]
    MayFail,
    /// It is there to choose: `test`.
    Decides,
}

impl Parser<'_, '_, '_> {
    /// That of the command that is being read.
    pub(super) fn outcome(&self) -> ExpectedStatus {
        let first = bare(&self.words).first().map(|word| program(&word.text));
        // Whoever hides its errors expects some.
        let is_silenced = self.redirections.hides_errors;
        match first {
            _ if self.is_negated => ExpectedStatus::Decides,
            Some("[" | "[[" | "test" | "grep" | "command" | "which" | "type" | "false") => {
                ExpectedStatus::Decides
            }
            Some(name) if programs::does_a_job(name) && !is_silenced => ExpectedStatus::Succeeds,
            None if self.assignments.iter().all(|(_, value, _)| value.text.known().is_some()) => {
                ExpectedStatus::Succeeds
            }
            _ => ExpectedStatus::MayFail,
        }
    }

    /// `&&`, or else `||`.
    pub(super) fn joins(&mut self, is_and: bool) {
        let last = self.last.take();
        if let Some((at, _)) = last {
            self.state.is_followed(at, is_and);
        }
        let outcome = last.map(|(_, outcome)| outcome).unwrap_or_default();
        let was_tail = self.state.top() == Some(ShellScopeKind::Tail);
        let is_first = !was_tail && self.state.top() != Some(ShellScopeKind::Chain) && self.state.repeats();
        let guard = self.state.scopes.last().filter(|_| was_tail).and_then(|tail| tail.guard);
        // `test && a && b` is one branch.
        let branch = self.state.scopes.last().filter(|_| was_tail && is_and).map(|tail| tail.branch.number);
        let is_choice = last.is_none_or(|(at, _)| self.is_only_variable(at));
        let was_and = std::mem::replace(&mut self.repeats.was_and, is_and);
        let is_negated = self.is_negated;
        if !is_and {
            self.ends_list();
        } else if was_tail {
            self.state.close();
        }

        let runs = self.state.status.map(|succeeds| succeeds == is_and);
        match runs {
            Some(true) => {}
            _ if runs.is_some() || was_tail || !is_and || outcome == ExpectedStatus::Decides => {
                self.state.open(ShellScopeKind::Tail);
                self.state.decide(runs);
                match (last, self.state.scopes.last_mut()) {
                    (Some((at, _)), _) if is_first => self.state.depend_on_grep(at, is_and != is_negated),
                    // `grep … && sed … || echo …`
                    (_, Some(tail)) if was_and && outcome == ExpectedStatus::Succeeds => {
                        tail.guard = guard.map(|wanted| wanted == is_and)
                    }
                    _ => {}
                }
            }
            _ if self.state.top() == Some(ShellScopeKind::Chain) || outcome == ExpectedStatus::Succeeds => {}
            _ => self.state.open(ShellScopeKind::Chain),
        }
        match self.state.scopes.last_mut() {
            Some(tail) if tail.kind == ShellScopeKind::Tail => {
                tail.branch.number = branch.unwrap_or(tail.branch.number)
            }
            Some(chain) if chain.kind == ShellScopeKind::Chain => {
                chain.is_choice |= is_choice && runs.is_none()
            }
            _ => {}
        }
        (self.is_continued, self.is_negated) = (true, false);
    }

    /// Is the command with this number a single unknown word, such as `$RESET`?
    fn is_only_variable(&self, at: usize) -> bool {
        let words = self.state.script.commands.get(at).map(|command| command.words.as_slice());
        matches!(words, Some([only]) if only.text.slice().is_all_hole())
    }

    /// Ends the commands that `&&` and `||` have joined.
    pub(super) fn ends_list(&mut self) {
        (self.last, self.is_negated) = (None, false);
        if self.state.top() == Some(ShellScopeKind::Tail) {
            self.state.close();
        }
        if self.state.top() != Some(ShellScopeKind::Chain) {
            return;
        }
        // A failure in the last line ends the script, and one before the start keeps Kafka from starting.
        let is_last = self.rest().trim_start().is_empty()
            && !self.state.is_in_subshell()
            && self.state.locals.is_none()
            && self.state.open_files <= 1;
        let first = self.state.scopes.last().map_or(0, |scope| scope.first_command);
        if !is_last && !self.state.has_started_kafka(first) {
            self.state
                .script
                .commands
                .iter_mut()
                .skip(first)
                .for_each(|command| command.is_conditional = true);
            self.state.doubt();
        }
        self.state.close();
    }
}
