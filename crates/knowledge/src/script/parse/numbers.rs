//! Numbers that the shell computes, if commands are repeated: `$((9090 + i))`, `{1..3}` and `$(seq 1 3)`.

use super::Parser;
use super::state::Simple;
use super::word::Draft;
use crate::script::Word;
use crate::script::wrapper::is_name;
use reading::text::{Slice, Text};

/// A loop with more rounds is read once.
const MOST_ROUNDS: i64 = 64;

impl Parser<'_, '_> {
    /// Inserts the result of the `$((…))` from `start` to here, if it is a sum of products of known numbers.
    pub(super) fn arithmetic(&mut self, start: usize, draft: &mut Draft) {
        let inside = self.source.range(start + "$((".len()..self.at.saturating_sub("))".len()));
        self.assigns(inside);
        let sum = (self.state.repeats() && self.depth < super::MAX_DEPTH)
            .then(|| self.document(inside, false, false));
        let number = |word: &str| {
            let word =
                self.state.variable(word.trim()).map_or(word, |variable| variable.text.as_str()).trim();
            // With a 0 in front, it is octal.
            word.parse::<i64>()
                .ok()
                .filter(|number| *number == 0 || !word.trim_start_matches(['-', '+']).starts_with('0'))
        };
        let product =
            |term: &str| term.split('*').try_fold(1_i64, |all, factor| all.checked_mul(number(factor)?));
        let difference = |term: &str| {
            let mut parts = term.split('-').map(product);
            let first = parts.next()??;
            parts.try_fold(first, |all, part| all.checked_sub(part?))
        };
        let place = self.span(start, self.at);
        match sum.and_then(|sum| {
            sum.as_str().split('+').try_fold(0_i64, |all, term| all.checked_add(difference(term)?))
        }) {
            Some(result) => draft.text.push_decoded(&result.to_string(), place),
            None => draft.text.push_hole(place),
        }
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
                let value = Word { text: Text::hole(span), span, random_uuid: false };
                let assignments = vec![(Text::decoded(name, span), value, true)];
                self.state.command(Simple { assignments, ..Simple::default() }, true, self.depth);
            }
        }
    }

    /// Inserts the output of `$(seq 3)`, `$(seq 1 3)` or `$(hostname)`, if that follows and is known.
    pub(super) fn known_output(&mut self, start: usize, draft: &mut Draft) -> bool {
        let rest = self.rest().strip_prefix("$(").filter(|_| self.state.repeats());
        let length = rest.and_then(|rest| rest.bytes().take(40).position(|b| b == b')'));
        let Some(command) = rest.zip(length).and_then(|(rest, length)| rest.get(..length)) else {
            return false;
        };
        let end = self.at + "$()".len() + command.len();
        let texts = match command.split(' ').collect::<Vec<_>>().as_slice() {
            ["seq", last] => self.sequence("1", last, start, end),
            ["seq", first, last] => self.sequence(first, last, start, end),
            ["hostname"] | ["hostname", "-s"] => self
                .state
                .variable("HOSTNAME")
                .filter(|name| command == "hostname" || !name.text.as_str().contains('.'))
                .map(|name| vec![name.text.clone()]),
            _ => None,
        };
        let Some(texts) = texts.filter(|texts| texts.len() == 1 || self.quoting.splits()) else {
            return false;
        };
        self.at = end;
        self.several(start, command, &texts, draft);
        true
    }

    fn sequence(&self, first: &str, last: &str, start: usize, end: usize) -> Option<Vec<Text>> {
        let place = self.span(start, end);
        Some(range(first, last)?.map(|number| Text::decoded(number.to_string(), place)).collect())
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

fn range(first: &str, last: &str) -> Option<std::ops::RangeInclusive<i64>> {
    let number =
        |text: &str| text.parse::<u16>().ok().filter(|number| number.to_string() == text).map(i64::from);
    let (first, last) = (number(first)?, number(last)?);
    (0..MOST_ROUNDS).contains(&(last - first)).then_some(first..=last)
}
