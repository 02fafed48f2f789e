//! Numbers that the shell computes, if commands are repeated: `$((9090 + i))`, `{1..3}` and `$(seq 1 3)`.

use super::Parser;
use super::state::SimpleCommand;
use super::word::WordBuilder;
use crate::script::wrapper::is_name;
use crate::script::{ShellWord, arithmetic};
use kraftlint_reading::text::{Slice, Text};
use std::ops::Range;

/// A loop with more rounds is read once.
const MOST_ROUNDS: i64 = 64;

impl Parser<'_, '_, '_> {
    /// Inserts the result of the `$((…))` from `start` to here.
    pub(super) fn arithmetic(&mut self, start: usize, draft: &mut WordBuilder) {
        let inside = self.source.range(start + "$((".len()..self.at.saturating_sub("))".len()));
        self.assigns(inside);

        let place = self.span(start, self.at);
        match self.compute(inside) {
            Some(result) => draft.text.push_decoded(&result.to_string(), place),
            None => draft.text.push_hole(place),
        }
    }

    /// The value of an expression. A variable that is empty or not set counts as 0.
    pub(super) fn compute(&mut self, expression: Slice<'_>) -> Option<i64> {
        if !self.state.repeats() || self.depth >= super::MAX_DEPTH {
            return None;
        }
        let outside = std::mem::replace(&mut self.state.is_computing, true);
        let expanded = self.document(expression, false, false);
        self.state.is_computing = outside;

        let value = |name: &str| match self.state.variable(name) {
            Some(variable) if variable.text.as_str().is_empty() => Some(0),
            Some(variable) => arithmetic::number(variable.text.as_str().trim()),
            None => self.state.is_unset(name).then_some(0),
        };
        arithmetic::evaluate(expanded.known()?, &value)
    }

    /// `((ID += 100))`, `$((i++))`: all variables in such an expression are unknown after it.
    pub(super) fn assigns(&mut self, expression: Slice<'_>) {
        let text = expression.as_str();
        if !["++", "--", "="].iter().any(|sign| text.replace("==", "").contains(sign)) {
            return;
        }
        let (span, names) = (expression.span(), text.split(|c: char| !c.is_ascii_alphanumeric() && c != '_'));
        for name in names.filter(|name| is_name(name)) {
            self.state.set(name, None, false);
            if self.state.repeats() {
                let value = ShellWord { text: Text::hole(span), span, random_uuid: false };
                let assignments = vec![(Text::decoded(name, span), value, true)];
                self.state.command(
                    SimpleCommand { assignments, ..SimpleCommand::default() },
                    true,
                    self.depth,
                );
            }
        }
    }
}

/// The items that a word of a `for` stands for.
pub(super) fn items(word: &Text) -> Vec<Text> {
    let ends = word.as_str().strip_prefix('{').and_then(|rest| rest.strip_suffix('}')?.split_once(".."));
    match ends.and_then(|(first, last)| range(first, last)) {
        Some(numbers) => numbers.map(|number| Text::decoded(number.to_string(), word.span())).collect(),
        None => vec![word.clone()],
    }
}

pub(super) fn range(first: &str, last: &str) -> Option<std::ops::RangeInclusive<i64>> {
    let number =
        |text: &str| text.parse::<u16>().ok().filter(|number| number.to_string() == text).map(i64::from);
    let (first, last) = (number(first)?, number(last)?);
    (0..MOST_ROUNDS).contains(&(last - first)).then_some(first..=last)
}

/// `echo $t | cut -d: -f1`: the part that `cut` takes.
pub(super) fn field(command: &str, text: &str) -> Option<Range<usize>> {
    let option = |name: &str| Some(command.split_once(name)?.1.trim_start_matches([' ', '"', '\'']));
    let sign = option("-d")?.chars().next()?;
    let digits = option("-f")?;
    let number: usize = digits.split([' ', '"', '\'']).next()?.parse().ok()?;

    // Another command or option may follow.
    let rest = command.replacen(sign, "", 1);
    if rest.contains(['|', ';', '&', '\\', '$']) || rest.matches('-').count() != 2 {
        return None;
    }

    let mut start = 0;
    for (i, part) in text.split(sign).enumerate() {
        if i + 1 == number {
            return Some(start..start + part.len());
        }
        start += part.len() + sign.len_utf8();
    }
    None
}
