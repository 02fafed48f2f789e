//! Evaluates tests such as `[ -n "$HOST" ]` and `[[ $MODE == kraft* ]]`, if commands are repeated and their values are known.

use super::Parser;
use super::state::SimpleCommand;
use crate::script::ShellWord;
use crate::script::pattern::ShellPattern;
use kraftlint_reading::text::Holes as _;

impl Parser<'_, '_, '_> {
    /// Returns whether the command succeeds, if that is known.
    pub(super) fn status_of(&self, command: &SimpleCommand) -> Option<bool> {
        if !self.state.repeats() {
            return None;
        }
        let Some((first, rest)) = command.words.split_first() else {
            return command
                .assignments
                .iter()
                .all(|assignment| assignment.value.text.known().is_some())
                .then_some(true);
        };
        match (first.text.as_str(), rest) {
            (":" | "echo" | "export" | "true", _) => Some(true),
            ("false", _) => Some(false),
            ("test", inside) => self.evaluate_test(inside, false),
            ("[", [inside @ .., last]) if last.text.as_str() == "]" => self.evaluate_test(inside, false),
            ("[[", _) if self.state.may_be_dash => None,
            ("[[", [inside @ .., _]) => self.repeats.has_matched.or_else(|| self.joined_tests(inside)),
            _ => None,
        }
    }

    /// Evaluates the tests in `[[ … ]]`, if they are joined only by `&&` or only by `||`.
    fn joined_tests(&self, words: &[ShellWord]) -> Option<bool> {
        let sign = self.operators.first().map_or('&', |operator| operator.sign);
        if !matches!(sign, '&' | '|') || self.operators.iter().any(|operator| operator.sign != sign) {
            return None;
        }
        // One true test decides `||`, and one false test decides `&&`.
        let decisive = sign == '|';
        // Each operator has two characters, and `words` lacks the leading `[[`.
        let ends = self.operators.iter().step_by(2).map(|operator| operator.next_word - 1);

        let (mut start, mut result) = (0, Some(!decisive));
        for end in ends.chain([words.len()]) {
            match self.evaluate_test(words.get(start..end)?, true) {
                Some(holds) if holds == decisive => return Some(decisive),
                Some(_) => {}
                None => result = None,
            }
            start = end;
        }
        result
    }

    /// Evaluates the arguments of one test. With `has_patterns`, the right side of `==` is a pattern, as it is in `[[ … ]]`.
    fn evaluate_test(&self, words: &[ShellWord], has_patterns: bool) -> Option<bool> {
        let texts = Vec::from_iter(words.iter().map(|word| word.text.as_str()));
        match *texts {
            ["!", _] | ["!", "-n" | "-z" | "-e" | "-f" | "-r", _] | ["!", _, _, _] => {
                self.evaluate_test(words.get(1..)?, has_patterns).map(|holds| !holds)
            }
            _ if texts.iter().any(|text| text.has_hole()) => None,
            [_, "==", _] if self.state.may_be_dash => None,
            [] => Some(false),
            [text] | ["-n", text] => Some(!text.is_empty()),
            ["-z", text] => Some(text.is_empty()),
            ["-e" | "-f" | "-r", file] => self.state.has_file(file).then_some(true),
            [one, sign @ ("=" | "==" | "!="), other] if other.contains(['*', '?', '[']) => {
                // Quotes would make plain text of the pattern.
                let last = words.last()?;
                let is_unquoted = last.span == last.text.span() && last.span.range().len() == other.len();
                if !has_patterns || !is_unquoted || other.len() >= 128 {
                    return None;
                }
                Some(ShellPattern::parse(other)?.matches(one) == (sign != "!="))
            }
            [one, "=" | "==", other] => Some(one == other),
            [one, "!=", other] => Some(one != other),
            [one, operator, other] => compare_numbers(one, operator, other),
            _ => None,
        }
    }
}

/// Evaluates a comparison such as `[ $ID -lt 3 ]`. A leading 0 makes it unknown, since `[[` reads the number as octal and `[` does not.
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
