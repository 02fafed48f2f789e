//! Which branch of an `if` runs, if commands are repeated and the values in its test are known: `[ -n "$HOST" ]`, `[[ $MODE == kraft ]]`.

use super::Parser;
use super::state::{Kind, Variables};
use crate::script::Command;

/// An `if` whose end is not reached yet.
pub(super) struct Choice {
    /// How many scopes are open in its branches.
    depth: usize,
    /// Where the test of the current branch begins, until its `then`.
    test: Option<usize>,
    /// Has an earlier branch run? `None` if that is unknown.
    is_done: Option<bool>,
    /// Does the current branch run?
    runs: Option<bool>,
    /// The variables before a branch that does not run.
    before: Option<Variables>,
}

impl Parser<'_, '_> {
    /// `if`
    pub(super) fn begins_choice(&mut self) {
        if self.state.repeats() {
            let (depth, test) = (self.state.scopes.len(), Some(self.at));
            self.repeats.choices.push(Choice { depth, test, is_done: Some(false), runs: None, before: None });
        }
    }

    /// Are the words in the test of an `if`?
    pub(super) fn is_in_test(&self) -> bool {
        self.repeats
            .choices
            .last()
            .is_some_and(|choice| choice.test.is_some() && choice.depth == self.state.scopes.len())
    }

    /// The `if` that the innermost scope belongs to.
    fn choice(&mut self) -> Option<&mut Choice> {
        let depth = self.state.scopes.len();
        while self.repeats.choices.pop_if(|choice| choice.depth > depth).is_some() {}
        self.repeats
            .choices
            .last_mut()
            .filter(|choice| choice.depth == depth && self.state.top() == Some(Kind::Branch))
    }

    /// `then`
    pub(super) fn ends_test(&mut self) {
        let Some(start) = self.choice().and_then(|choice| choice.test.take()) else { return };
        let text = self.source.as_str().get(start..self.at).unwrap_or_default().trim_start();
        let first = self.state.scopes.last().map_or(0, |scope| scope.first_command);
        let is_one_test = text.starts_with("[[") && !text.contains(['&', '|']);
        let holds = match self.state.script.commands.get(first..) {
            Some([_]) if is_one_test && self.repeats.has_matched.is_some() => self.repeats.has_matched,
            Some([only]) if !text.starts_with('!') && !text.contains(['&', '|', '(', '<', '>']) => {
                holds(only)
            }
            _ => None,
        };
        self.begins_branch(holds);
    }

    /// `elif` and `else`, after the branch before them has ended.
    pub(super) fn goes_on(&mut self, has_test: bool) {
        let test = Some(self.at);
        match self.choice() {
            Some(choice) if has_test => choice.test = test,
            _ => self.begins_branch(Some(true)),
        }
    }

    fn begins_branch(&mut self, holds: Option<bool>) {
        let Some(is_done) = self.choice().map(|choice| choice.is_done) else { return };
        let runs = match (is_done, holds) {
            (Some(true), _) | (_, Some(false)) => Some(false),
            (Some(false), holds) => holds,
            (None, _) => None,
        };
        let before = (runs == Some(false) && self.state.spend(0)).then(|| self.state.variables());
        if let Some(choice) = self.choice() {
            (choice.runs, choice.before) = (runs, before);
        }
        if let Some(scope) = self.state.scopes.last_mut() {
            scope.runs = runs == Some(true);
        }
    }

    /// `elif`, `else` and `fi`: closes the scope of a branch.
    pub(super) fn ends_branch(&mut self, is_last: bool) {
        let first = self.state.scopes.last().map_or(0, |scope| scope.first_command);
        let before = self.choice().and_then(|choice| {
            choice.is_done = if choice.runs == Some(false) { choice.is_done } else { choice.runs };
            choice.runs = None;
            choice.before.take()
        });
        if is_last && self.choice().is_some() {
            self.repeats.choices.pop();
        }
        self.state.close();
        if let Some(before) = before {
            self.state.skip(first..self.state.script.commands.len());
            self.state.restore(before);
        }
    }
}

/// The result of a test for an empty text, or of a comparison.
pub(super) fn holds(command: &Command) -> Option<bool> {
    if !command.assignments.is_empty() {
        return None;
    }

    let words: Vec<&str> = command.words.iter().map(|word| word.text.known()).collect::<Option<_>>()?;
    let (["[", inside @ .., "]"] | ["[[", inside @ .., "]]"] | ["test", inside @ ..]) = words.as_slice()
    else {
        return None;
    };

    let compare = |words: &[&str]| match *words {
        [] => Some(false),
        [text] | ["-n", text] => Some(!text.is_empty()),
        ["-z", text] => Some(text.is_empty()),
        // It may be a pattern.
        [_, _, other] if other.contains(['*', '?', '[']) => None,
        [one, "=" | "==", other] => Some(one == other),
        [one, "!=", other] => Some(one != other),
        [one, operator, other] => compare_numbers(one, operator, other),
        _ => None,
    };
    match inside {
        ["!", rest @ ..] if !matches!(rest, [] | ["=" | "==" | "!=", _]) => compare(rest).map(|holds| !holds),
        _ => compare(inside),
    }
}

/// `[ $ID -lt 3 ]`. With a 0 in front, `[[` reads a number as octal and `[` does not.
fn compare_numbers(one: &str, operator: &str, other: &str) -> Option<bool> {
    let number = |text: &str| text.parse::<i64>().ok().filter(|number| number.to_string() == text);
    let order = number(one)?.cmp(&number(other)?);
    Some(match operator {
        "-eq" => order.is_eq(),
        "-ne" => order.is_ne(),
        "-lt" => order.is_lt(),
        "-le" => order.is_le(),
        "-gt" => order.is_gt(),
        "-ge" => order.is_ge(),
        _ => return None,
    })
}
