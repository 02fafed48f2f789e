//! Decides which branch of an `if` or a `case` runs, if commands are repeated and the values in its test are known.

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
    /// Whether an earlier branch has run, if that is known.
    is_done: Option<bool>,
    /// Whether the current branch runs, if that is known.
    runs: Option<bool>,
    /// The `guard` of the previous branch's scope. `else` gets the opposite.
    guard: Option<bool>,
}

impl Parser<'_, '_, '_> {
    /// Starts to track an `if` or a `case`, whose first scope has just been opened.
    pub(super) fn begin_conditional(&mut self) {
        if self.state.repeats() {
            let depth = self.state.scopes.len();
            self.repeats.conditionals.push(OpenConditional {
                depth,
                subject: None,
                is_done: Some(false),
                runs: None,
                guard: None,
            });
        }
    }

    /// Returns the `if` or `case` that the innermost scope belongs to, and drops any whose scopes are already closed.
    fn current_conditional(&mut self) -> Option<&mut OpenConditional> {
        let depth = self.state.scopes.len();
        while self.repeats.conditionals.pop_if(|conditional| conditional.depth > depth).is_some() {}
        let is_branch = matches!(self.state.top(), Some(ShellScopeKind::Branch | ShellScopeKind::Case));
        self.repeats.conditionals.last_mut().filter(|conditional| conditional.depth == depth && is_branch)
    }

    /// Decides at `then` whether the branch runs.
    pub(super) fn end_test(&mut self) {
        self.begin_branch(self.state.status);
        if self.current_conditional().is_some_and(|conditional| conditional.is_done == Some(false)) {
            let first = self.state.scopes.last().map_or(0, |scope| scope.first_command);
            self.state.depend_on_grep(first, !self.repeats.was_negated);
        }
    }

    /// Begins an `elif` (with `has_test`) or an `else`, after the previous branch has ended.
    pub(super) fn begin_else(&mut self, has_test: bool) {
        if !has_test
            || self.current_conditional().is_some_and(|conditional| conditional.is_done == Some(true))
        {
            self.begin_branch(Some(true));
        }
        let guard =
            self.current_conditional().and_then(|conditional| conditional.guard).filter(|_| !has_test);
        if let Some(scope) = self.state.scopes.last_mut() {
            scope.guard = guard.map(|wanted| !wanted);
        }
    }

    /// Records the subject of `case WORD in`.
    pub(super) fn begin_case(&mut self, words: &[ShellWord]) {
        if let (Some(conditional), [subject, _]) = (self.current_conditional(), words) {
            conditional.subject = subject.text.known().map(str::to_owned);
        }
    }

    /// Decides after a pattern such as `a|b*)` whether its branch runs.
    pub(super) fn end_pattern(&mut self, written: &str) {
        self.state.name_branch(written);
        let subject = self.current_conditional().and_then(|conditional| conditional.subject.clone());
        let subject = subject.filter(|subject| self.state.spend(subject.len() * written.len()));
        self.begin_branch(subject.and_then(|subject| matches_any(written, &subject)));
    }

    /// Ends a branch of `case` and opens the scope of the next. `;&` and `;;&` fall through, which makes the later branches unknown.
    pub(super) fn end_case_branch(&mut self, falls_through: bool) {
        if let Some(conditional) = self.current_conditional().filter(|_| falls_through) {
            (conditional.subject, conditional.runs) = (None, None);
        }
        self.end_branch(false);
        self.state.open(ShellScopeKind::Case);
    }

    /// Decides whether the current branch runs, given whether its own test `holds`.
    fn begin_branch(&mut self, holds: Option<bool>) {
        let Some(conditional) = self.current_conditional() else { return };
        let runs = match (conditional.is_done, holds) {
            (Some(true), _) | (_, Some(false)) => Some(false),
            (Some(false), holds) => holds,
            (None, _) => None,
        };
        conditional.runs = runs;
        self.state.decide(runs);
    }

    /// Closes the scope of a branch.
    pub(super) fn end_branch(&mut self, is_last: bool) {
        let guard = self.state.scopes.last().and_then(|scope| scope.guard);
        if let Some(conditional) = self.current_conditional() {
            conditional.guard = guard;
            conditional.is_done =
                if conditional.runs == Some(false) { conditional.is_done } else { conditional.runs };
            conditional.runs = None;
            self.repeats.conditionals.pop_if(|_| is_last);
        }
        self.state.close();
    }
}

/// Returns whether `subject` matches one of the `patterns` in `a|b*)`, or `None` if they have expansions or quoted wildcards.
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

#[cfg(test)]
mod tests {
    use super::matches_any;

    #[test]
    fn expansions_and_quoted_wildcards_are_unknown() {
        assert_eq!(matches_any("$MODE)", "kraft"), None);
        assert_eq!(matches_any("'k*')", "kraft"), None);
    }
}
