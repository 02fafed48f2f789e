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
    earlier_branch_ran: Option<bool>,
    /// Whether the current branch runs, if that is known.
    runs: Option<bool>,
    /// If a `grep` decides the previous branch: whether it must find a line. `else` needs the opposite.
    guard: Option<bool>,
}

impl Parser<'_, '_, '_> {
    /// Starts to track an `if` or a `case` whose first scope has just been opened, if commands are repeated.
    pub(super) fn begin_conditional(&mut self) {
        if self.state.is_unrolling() {
            let depth = self.state.scopes.len();
            self.repetition.conditionals.push(OpenConditional {
                depth,
                subject: None,
                earlier_branch_ran: Some(false),
                runs: None,
                guard: None,
            });
        }
    }

    /// Returns the `if` or `case` that the innermost scope belongs to, and drops any whose scopes are already closed.
    fn current_conditional(&mut self) -> Option<&mut OpenConditional> {
        let depth = self.state.scopes.len();
        while self.repetition.conditionals.pop_if(|conditional| conditional.depth > depth).is_some() {}
        let is_branch =
            matches!(self.state.innermost_scope(), Some(ShellScopeKind::Branch | ShellScopeKind::Case));
        self.repetition.conditionals.last_mut().filter(|conditional| conditional.depth == depth && is_branch)
    }

    /// Decides at `then` whether the branch runs. If no earlier branch has run and the test is a `grep`, the branch depends on it.
    pub(super) fn end_test(&mut self) {
        self.begin_branch(self.state.status);
        if self.current_conditional().is_some_and(|conditional| conditional.earlier_branch_ran == Some(false))
        {
            let first = self.state.scopes.last().map_or(0, |scope| scope.first_command);
            self.state.depend_on_grep(first, !self.repetition.was_negated);
        }
    }

    /// Begins an `elif`, after the previous branch has ended. Its test does not run if an earlier branch has.
    pub(super) fn begin_elif(&mut self) {
        if self.current_conditional().is_some_and(|conditional| conditional.earlier_branch_ran == Some(true))
        {
            self.begin_branch(Some(true));
        }
        if let Some(scope) = self.state.scopes.last_mut() {
            scope.guard = None;
        }
    }

    /// Begins an `else`, after the previous branch has ended. If a `grep` decided that branch, `else` needs the opposite result.
    pub(super) fn begin_else(&mut self) {
        self.begin_branch(Some(true));
        let previous_guard = self.current_conditional().and_then(|conditional| conditional.guard);
        if let Some(scope) = self.state.scopes.last_mut() {
            scope.guard = previous_guard.map(|must_find| !must_find);
        }
    }

    /// Records the subject of `case WORD in`.
    pub(super) fn begin_case(&mut self, words: &[ShellWord]) {
        if let (Some(conditional), [subject, _]) = (self.current_conditional(), words) {
            conditional.subject = subject.text.known_str().map(str::to_owned);
        }
    }

    /// Names a branch of `case` after its pattern, such as `a|b*)`, and decides whether it runs.
    pub(super) fn end_pattern(&mut self, written: &str) {
        self.state.name_branch(written);
        let subject = self.current_conditional().and_then(|conditional| conditional.subject.clone());
        let matches = match subject {
            Some(subject) if self.state.charge_budget(subject.len() * written.len()) => {
                matches_any(written, &subject)
            }
            _ => None,
        };
        self.begin_branch(matches);
    }

    /// Ends a branch of `case` and opens the scope of the next. `;&` and `;;&` fall through, which makes the later branches unknown.
    pub(super) fn end_case_branch(&mut self, falls_through: bool) {
        if let Some(conditional) = self.current_conditional()
            && falls_through
        {
            conditional.subject = None;
            conditional.runs = None;
        }
        self.end_branch();
        self.state.open_scope(ShellScopeKind::Case);
    }

    /// Decides whether the current branch runs, given whether its own test `holds`.
    fn begin_branch(&mut self, holds: Option<bool>) {
        let Some(conditional) = self.current_conditional() else { return };
        let runs = match (conditional.earlier_branch_ran, holds) {
            (Some(true), _) | (_, Some(false)) => Some(false),
            (Some(false), holds) => holds,
            (None, _) => None,
        };
        conditional.runs = runs;
        self.state.set_scope_runs(runs);
    }

    /// Closes the scope of a branch that another one follows, and records whether it has run and which `grep` result it needed.
    pub(super) fn end_branch(&mut self) {
        let guard = self.state.scopes.last().and_then(|scope| scope.guard);
        if let Some(conditional) = self.current_conditional() {
            conditional.guard = guard;
            if conditional.runs != Some(false) {
                conditional.earlier_branch_ran = conditional.runs;
            }
            conditional.runs = None;
        }
        self.state.close_scope();
    }

    /// Closes the scope of the last branch at `fi` or `esac`, and stops tracking the conditional.
    pub(super) fn end_conditional(&mut self) {
        if self.current_conditional().is_some() {
            self.repetition.conditionals.pop();
        }
        self.state.close_scope();
    }
}

/// Returns whether `subject` matches one of the `patterns` in `a|b*)`, or `None` if they have expansions or quoted wildcards.
fn matches_any(patterns: &str, subject: &str) -> Option<bool> {
    let patterns = patterns.strip_suffix(')')?;
    let mut quoted = patterns.split(['"', '\'']).skip(1).step_by(2);
    if patterns.contains(['$', '`', '~']) || quoted.any(|part| part.contains(['*', '?', '[', '|'])) {
        return None;
    }
    let mut has_match = false;
    for pattern in patterns.split('|') {
        has_match |= ShellPattern::parse(&pattern.trim().replace(['"', '\''], ""))?.matches(subject);
    }
    Some(has_match)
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
