//! Which branch of an `if` or a `case` runs, if commands are repeated and the values in its test are known.

use super::Parser;
use super::state::ShellScopeKind;
use crate::script::ShellWord;
use crate::script::pattern::ShellPattern;

/// An `if` or a `case` whose end is not reached yet.
pub(super) struct OpenConditional {
    /// How many scopes are open in its branches.
    depth: usize,
    /// The word of a `case`, if it is known.
    subject: Option<String>,
    /// Has an earlier branch run? `None` if that is unknown.
    is_done: Option<bool>,
    /// Does the current branch run?
    runs: Option<bool>,
    /// What a `grep` must find for the last branch to run, if that is its test.
    guard: Option<bool>,
}

impl Parser<'_, '_, '_> {
    /// `if` or `case`
    pub(super) fn begins_choice(&mut self) {
        if self.state.repeats() {
            let depth = self.state.scopes.len();
            self.repeats.choices.push(OpenConditional {
                depth,
                subject: None,
                is_done: Some(false),
                runs: None,
                guard: None,
            });
        }
    }

    /// The one that the innermost scope belongs to.
    fn choice(&mut self) -> Option<&mut OpenConditional> {
        let depth = self.state.scopes.len();
        while self.repeats.choices.pop_if(|choice| choice.depth > depth).is_some() {}
        let is_branch = matches!(self.state.top(), Some(ShellScopeKind::Branch | ShellScopeKind::Case));
        self.repeats.choices.last_mut().filter(|choice| choice.depth == depth && is_branch)
    }

    /// `then`
    pub(super) fn ends_test(&mut self) {
        self.begins_branch(self.state.status);
        if self.choice().is_some_and(|choice| choice.is_done == Some(false)) {
            let first = self.state.scopes.last().map_or(0, |scope| scope.first_command);
            self.state.depend_on_grep(first, !self.repeats.was_negated);
        }
    }

    /// `elif` and `else`, after the branch before them has ended.
    pub(super) fn goes_on(&mut self, has_test: bool) {
        if !has_test || self.choice().is_some_and(|choice| choice.is_done == Some(true)) {
            self.begins_branch(Some(true));
        }
        let guard = self.choice().and_then(|choice| choice.guard).filter(|_| !has_test);
        if let Some(scope) = self.state.scopes.last_mut() {
            scope.guard = guard.map(|wanted| !wanted);
        }
    }

    /// `case WORD in`
    pub(super) fn begins_case(&mut self, words: &[ShellWord]) {
        if let (Some(choice), [subject, _]) = (self.choice(), words) {
            choice.subject = subject.text.known().map(str::to_owned);
        }
    }

    /// `a|b*)`
    pub(super) fn ends_pattern(&mut self, written: &str) {
        self.state.name_branch(written);
        let subject = self.choice().and_then(|choice| choice.subject.clone());
        let subject = subject.filter(|subject| self.state.spend(subject.len() * written.len()));
        self.begins_branch(subject.and_then(|subject| matches_any(written, &subject)));
    }

    /// `;;`, or `;&` if the next branch may run as well.
    pub(super) fn ends_case(&mut self, goes_on: bool) {
        if let Some(choice) = self.choice().filter(|_| goes_on) {
            (choice.subject, choice.runs) = (None, None);
        }
        self.ends_branch(false);
        self.state.open(ShellScopeKind::Case);
    }

    fn begins_branch(&mut self, holds: Option<bool>) {
        let Some(choice) = self.choice() else { return };
        let runs = match (choice.is_done, holds) {
            (Some(true), _) | (_, Some(false)) => Some(false),
            (Some(false), holds) => holds,
            (None, _) => None,
        };
        choice.runs = runs;
        self.state.decide(runs);
    }

    /// Closes the scope of a branch.
    pub(super) fn ends_branch(&mut self, is_last: bool) {
        let guard = self.state.scopes.last().and_then(|scope| scope.guard);
        if let Some(choice) = self.choice() {
            choice.guard = guard;
            choice.is_done = if choice.runs == Some(false) { choice.is_done } else { choice.runs };
            choice.runs = None;
            self.repeats.choices.pop_if(|_| is_last);
        }
        self.state.close();
    }
}

fn matches_any(patterns: &str, subject: &str) -> Option<bool> {
    let patterns = patterns.strip_suffix(')')?;
    let mut quoted = patterns.split(['"', '\'']).skip(1).step_by(2);
    if patterns.contains(['$', '`', '~']) || quoted.any(|part| part.contains(['*', '?', '[', '|'])) {
        return None;
    }
    let mut found = false;
    for pattern in patterns.split('|') {
        found |= ShellPattern::parse(&pattern.trim().replace(['"', '\''], ""))?.matches(subject);
    }
    Some(found)
}
