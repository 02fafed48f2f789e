//! Evaluates tests such as `[ -n "$HOST" ]` and `[[ $MODE == kraft* ]]`, if loops and calls are unrolled and the values are known.

use super::Parser;
use super::parts::MAX_PATTERN_LENGTH;
use super::state::SimpleCommand;
use crate::script::ShellWord;
use crate::script::pattern::ShellPattern;
use kraftlint_reading::text::Holes as _;

/// The two forms of a test.
#[derive(Clone, Copy, PartialEq, Eq)]
enum TestSyntax {
    /// `[ … ]` or `test …`
    Posix,
    /// `[[ … ]]`, in which the right side of `==` is a pattern.
    DoubleBracket,
}

impl Parser<'_, '_, '_> {
    /// Returns whether the command succeeds, if that is known.
    pub(super) fn status_of(&self, command: &SimpleCommand) -> Option<bool> {
        if !self.state.is_unrolling() {
            return None;
        }
        let Some((first, rest)) = command.words.split_first() else {
            // Assignments succeed unless a substitution in them fails.
            let are_known =
                command.assignments.iter().all(|assignment| assignment.value.text.known_str().is_some());
            return are_known.then_some(true);
        };
        match (first.text.as_str(), rest) {
            (":" | "echo" | "export" | "true", _) => Some(true),
            ("false", _) => Some(false),
            ("test", inside) => self.evaluate_test(inside, TestSyntax::Posix),
            ("[", [inside @ .., last]) if last.text.as_str() == "]" => {
                self.evaluate_test(inside, TestSyntax::Posix)
            }
            // dash has no `[[`.
            ("[[", _) if self.state.may_be_dash => None,
            ("[[", [inside @ .., _]) => {
                // A match with `=~` was evaluated while its pattern was read.
                self.repetition.has_matched.or_else(|| self.evaluate_joined_tests(inside))
            }
            _ => None,
        }
    }

    /// Evaluates the tests in `[[ … ]]`, if they are joined only by `&&` or only by `||`.
    fn evaluate_joined_tests(&self, words: &[ShellWord]) -> Option<bool> {
        let sign = self.operators.first().map_or('&', |operator| operator.sign);
        if !matches!(sign, '&' | '|') || self.operators.iter().any(|operator| operator.sign != sign) {
            return None;
        }
        // One true test decides `||`, and one false test decides `&&`.
        let decisive = sign == '|';
        // `operators` has an entry for each character of `&&` or `||`, and `words` lacks the leading `[[`.
        let ends = self.operators.iter().step_by(2).map(|operator| operator.next_word - 1);

        let (mut start, mut result) = (0, Some(!decisive));
        for end in ends.chain([words.len()]) {
            match self.evaluate_test(words.get(start..end)?, TestSyntax::DoubleBracket) {
                Some(holds) if holds == decisive => return Some(decisive),
                Some(_) => {}
                None => result = None,
            }
            start = end;
        }
        result
    }

    /// Evaluates the arguments of one test. Returns `None` if the result is unknown.
    fn evaluate_test(&self, words: &[ShellWord], syntax: TestSyntax) -> Option<bool> {
        let texts = Vec::from_iter(words.iter().map(|word| word.text.as_str()));
        match *texts {
            ["!", _] | ["!", "-n" | "-z" | "-e" | "-f" | "-r", _] | ["!", _, _, _] => {
                self.evaluate_test(words.get(1..)?, syntax).map(|holds| !holds)
            }
            _ if texts.iter().any(|text| text.has_hole()) => None,
            // The `[` of dash has no `==`.
            [_, "==", _] if self.state.may_be_dash => None,
            [] => Some(false),
            [text] | ["-n", text] => Some(!text.is_empty()),
            ["-z", text] => Some(text.is_empty()),
            // A file that is not known may still exist in the image.
            ["-e" | "-f" | "-r", file] => self.state.has_file(file).then_some(true),
            [left, sign @ ("=" | "==" | "!="), right] if right.contains(['*', '?', '[']) => {
                // Quotes would make plain text of the pattern. They make the word's span longer than its text.
                let last = words.last()?;
                let is_unquoted = last.span == last.text.span() && last.span.range().len() == right.len();
                if syntax == TestSyntax::Posix || !is_unquoted || right.len() >= MAX_PATTERN_LENGTH {
                    return None;
                }
                Some(ShellPattern::parse(right)?.matches(left) == (sign != "!="))
            }
            [left, "=" | "==", right] => Some(left == right),
            [left, "!=", right] => Some(left != right),
            [left, operator, right] => compare_numbers(left, operator, right),
            _ => None,
        }
    }
}

/// Evaluates a comparison such as `[ $ID -lt 3 ]`. A leading 0 makes it unknown, since `[[` reads the number as octal and `[` does not.
fn compare_numbers(left: &str, operator: &str, right: &str) -> Option<bool> {
    let number = |text: &str| text.parse::<i64>().ok().filter(|number| number.to_string() == text);
    let order = number(left)?.cmp(&number(right)?);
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
