//! Whether a command succeeds, if commands are repeated and its values are known: `[ -n "$HOST" ]`, `[[ $MODE == kraft* ]]`.

use super::Parser;
use super::state::SimpleCommand;
use crate::script::ShellWord;
use crate::script::pattern::ShellPattern;
use kraftlint_reading::text::Holes as _;

impl Parser<'_, '_, '_> {
    pub(super) fn status_of(&self, command: &SimpleCommand) -> Option<bool> {
        if !self.state.repeats() {
            return None;
        }
        let Some((first, rest)) = command.words.split_first() else {
            return command
                .assignments
                .iter()
                .all(|(_, value, _)| value.text.known().is_some())
                .then_some(true);
        };
        match (first.text.as_str(), rest) {
            (":" | "echo" | "export" | "true", _) => Some(true),
            ("false", _) => Some(false),
            ("test", inside) => self.holds(inside, false),
            ("[", [inside @ .., last]) if last.text.as_str() == "]" => self.holds(inside, false),
            ("[[", _) if self.state.may_be_dash => None,
            ("[[", [inside @ .., _]) => self.repeats.has_matched.or_else(|| self.joined_tests(inside)),
            _ => None,
        }
    }

    /// The tests in `[[ … ]]`, if only `&&` or only `||` joins them.
    fn joined_tests(&self, words: &[ShellWord]) -> Option<bool> {
        let sign = self.operators.first().map_or('&', |(_, sign)| *sign);
        if !matches!(sign, '&' | '|') || self.operators.iter().any(|(_, other)| *other != sign) {
            return None;
        }
        let decisive = sign == '|';
        let (mut start, mut result) = (0, Some(!decisive));
        for end in self.operators.iter().step_by(2).map(|(at, _)| at - 1).chain([words.len()]) {
            match self.holds(words.get(start..end)?, true) {
                Some(holds) if holds == decisive => return Some(decisive),
                Some(_) => {}
                None => result = None,
            }
            start = end;
        }
        result
    }

    fn holds(&self, words: &[ShellWord], has_patterns: bool) -> Option<bool> {
        let texts = Vec::from_iter(words.iter().map(|word| word.text.as_str()));
        match *texts {
            ["!", _] | ["!", "-n" | "-z" | "-e" | "-f" | "-r", _] | ["!", _, _, _] => {
                self.holds(words.get(1..)?, has_patterns).map(|holds| !holds)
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
                let is_pattern =
                    has_patterns && last.span == last.text.span() && last.span.range().len() == other.len();
                Some(
                    ShellPattern::parse(other).filter(|_| is_pattern && other.len() < 128)?.matches(one)
                        == (sign != "!="),
                )
            }
            [one, "=" | "==", other] => Some(one == other),
            [one, "!=", other] => Some(one != other),
            [one, operator, other] => compare_numbers(one, operator, other),
            _ => None,
        }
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
