//! Handles arithmetic and ranges of numbers: the value of `$((9090 + i))`, the variables that `((i++))` changes, and `{1..3}`.

use super::Parser;
use super::state::{ShellAssignment, SimpleCommand};
use super::word::WordBuilder;
use crate::script::wrapper::is_variable_name;
use crate::script::{ShellWord, arithmetic};
use kraftlint_reading::text::{Slice, Text};
use std::ops::RangeInclusive;

/// The most numbers that a range is expanded to. A loop over a longer range is read once.
const MAX_ROUNDS: i64 = 64;

impl Parser<'_, '_, '_> {
    /// Inserts the result of the `$((…))` that begins at `start` and has just been read.
    pub(super) fn insert_arithmetic_result(&mut self, start: usize, builder: &mut WordBuilder) {
        let inside = self.source.range(start + "$((".len()..self.offset.saturating_sub("))".len()));
        self.forget_assigned_in(inside);

        let place = self.span(start, self.offset);
        match self.compute(inside) {
            Some(result) => builder.text.push_decoded(&result.to_string(), place),
            None => builder.text.push_hole(place),
        }
    }

    /// Returns the value of an arithmetic expression. A variable that is empty or not set is treated as 0.
    pub(super) fn compute(&mut self, expression: Slice<'_>) -> Option<i64> {
        if !self.state.is_unrolling() || self.depth >= super::MAX_DEPTH {
            return None;
        }
        let outside = std::mem::replace(&mut self.state.is_computing, true);
        let expanded = self.expand_text(expression);
        self.state.is_computing = outside;

        let value = |name: &str| match self.state.variable(name) {
            Some(variable) if variable.text.as_str().is_empty() => Some(0),
            Some(variable) => arithmetic::number(variable.text.as_str().trim()),
            None => self.state.is_unset(name).then_some(0),
        };
        arithmetic::evaluate(expanded.known_str()?, &value)
    }

    /// Makes all variables in an expression unknown if it may assign one, as `((ID += 100))` and `$((i++))` do.
    pub(super) fn forget_assigned_in(&mut self, expression: Slice<'_>) {
        let text = expression.as_str();
        let may_assign = ["++", "--", "="].iter().any(|sign| text.replace("==", "").contains(sign));
        if !may_assign {
            return;
        }
        let (span, names) = (expression.span(), text.split(|c: char| !c.is_ascii_alphanumeric() && c != '_'));
        for name in names.filter(|name| is_variable_name(name)) {
            self.state.set_unknown(name);
            if self.state.is_unrolling() {
                // An uncertain assignment among the commands tells their consumers, too, that the variable has changed.
                let value = ShellWord { text: Text::hole(span), span, has_random_uuid: false };
                let assignments =
                    vec![ShellAssignment { name: Text::decoded(name, span), value, appends: true }];
                self.state.add_command(
                    SimpleCommand { assignments, ..SimpleCommand::default() },
                    true,
                    self.depth,
                );
            }
        }
    }
}

/// Expands a word such as `{1..3}` in the list of a `for`. Any other word is a single item.
pub(super) fn expand_brace_range(word: &Text) -> Vec<Text> {
    let ends = word.as_str().strip_prefix('{').and_then(|rest| rest.strip_suffix('}')?.split_once(".."));
    match ends.and_then(|(first, last)| number_range(first, last)) {
        Some(numbers) => numbers.map(|number| Text::decoded(number.to_string(), word.span())).collect(),
        None => vec![word.clone()],
    }
}

/// Returns the numbers from `first` to `last`, unless they descend, are too many, or have leading zeros.
pub(super) fn number_range(first: &str, last: &str) -> Option<RangeInclusive<i64>> {
    let number =
        |text: &str| text.parse::<u16>().ok().filter(|number| number.to_string() == text).map(i64::from);
    let (first, last) = (number(first)?, number(last)?);
    (0..MAX_ROUNDS).contains(&(last - first)).then_some(first..=last)
}
