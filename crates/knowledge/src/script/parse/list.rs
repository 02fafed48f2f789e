//! Which commands behind `&&` and `||` certainly run.

use super::Parser;
use super::branch::holds;
use super::state::Kind;
use crate::script::wrapper::{bare, program};
use crate::script::{programs, starts_server};

/// What to expect of the command before `&&`.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Outcome {
    /// It does a job, and the script relies on that: `mkdir`.
    Succeeds,
    #[default]
    MayFail,
    /// It is there to choose: `test`.
    Decides,
}

impl Parser<'_, '_> {
    /// That of the command that is being read.
    pub(super) fn outcome(&self) -> Outcome {
        let first = bare(&self.words).first().map(|word| program(&word.text));
        // Whoever hides its errors expects some.
        let is_silenced = self.redirections.hides_errors;
        match first {
            _ if self.is_negated => Outcome::Decides,
            Some("[" | "[[" | "test" | "grep" | "command" | "which" | "type" | "false") => Outcome::Decides,
            Some(name) if programs::does_a_job(name) && !is_silenced => Outcome::Succeeds,
            None if self.assignments.iter().all(|(_, value, _)| value.text.known().is_some()) => {
                Outcome::Succeeds
            }
            _ => Outcome::MayFail,
        }
    }

    /// `&&`, or else `||`.
    pub(super) fn joins(&mut self, is_and: bool) {
        let runs = self.result().map(|holds| holds == is_and);
        let last = self.last.take();
        if let Some((at, _)) = last {
            self.state.is_followed(at, is_and);
        }
        let outcome = last.map(|(_, outcome)| outcome).unwrap_or_default();
        if !is_and {
            self.ends_list();
        }
        match (self.state.top(), outcome) {
            (Some(Kind::Tail), _) => {
                self.ends_tail();
                self.begins_tail(None);
            }
            _ if !is_and || outcome == Outcome::Decides => self.begins_tail(runs),
            (Some(Kind::Chain), _) | (_, Outcome::Succeeds) => {}
            _ => self.state.open(Kind::Chain),
        }
        (self.is_continued, self.is_negated) = (true, false);
    }

    /// The result of the test that has just ended, if it is known and the first command of its list.
    fn result(&self) -> Option<bool> {
        let is_first = !matches!(self.state.top(), Some(Kind::Tail | Kind::Chain));
        if !self.state.repeats() || !is_first || self.is_negated {
            return None;
        }

        let (at, _) = self.last?;
        let [test] = self.state.script.commands.get(at..)? else { return None };
        match self.repeats.has_matched {
            Some(has_matched) if test.program() == "[[" => Some(has_matched),
            _ if self.has_operator => None,
            _ => holds(test),
        }
    }

    /// `runs` is `None` if it is unknown whether the next command runs.
    fn begins_tail(&mut self, runs: Option<bool>) {
        self.state.open(Kind::Tail);
        let depth = self.state.scopes.len();
        self.repeats.skipped.retain(|(other, _)| *other < depth);
        if runs == Some(false) && self.state.spend(0) {
            self.repeats.skipped.push((depth, self.state.variables()));
        }
        if let Some(scope) = self.state.scopes.last_mut() {
            scope.runs = runs == Some(true);
        }
    }

    fn ends_tail(&mut self) {
        let (depth, first) =
            (self.state.scopes.len(), self.state.scopes.last().map_or(0, |scope| scope.first_command));
        self.state.close();
        if let Some((_, before)) = self.repeats.skipped.pop_if(|(own, _)| *own == depth) {
            self.state.skip(first..self.state.script.commands.len());
            self.state.restore(before);
        }
    }

    /// Ends the commands that `&&` and `||` have joined.
    pub(super) fn ends_list(&mut self) {
        (self.last, self.is_negated, self.has_operator) = (None, false, false);
        if self.state.top() == Some(Kind::Tail) {
            self.ends_tail();
        }
        if self.state.top() != Some(Kind::Chain) {
            return;
        }
        // A failure in the last line ends the script, and one before the start keeps Kafka from starting.
        let is_last = self.rest().trim_start().is_empty() && !self.state.is_in_subshell();
        let first = self.state.scopes.last().map_or(0, |scope| scope.first_command);
        let commands = self.state.script.commands.get_mut(first..).unwrap_or_default();
        if !is_last && !commands.iter().any(starts_server) {
            commands.iter_mut().for_each(|command| command.is_conditional = true);
            self.state.doubt();
        }
        self.state.close();
    }
}
