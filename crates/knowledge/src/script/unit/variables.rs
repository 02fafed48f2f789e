//! Expands variables in the commands of a systemd unit.

use super::words::split_words;
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::text::{Slice, Text, VariableReference};

/// How many bytes the variables of one unit may expand to in total.
const MAX_EXPANSION: usize = 1 << 20;

/// The variables of a unit whose values are certain. Any other variable expands to a hole.
pub(super) struct UnitVariables<'v> {
    values: HashMap<&'v str, Slice<'v>>,
    /// The unused part of [`MAX_EXPANSION`].
    bytes_left: usize,
}

impl<'v> UnitVariables<'v> {
    pub(super) fn new(values: HashMap<&'v str, Slice<'v>>) -> Self {
        UnitVariables { values, bytes_left: MAX_EXPANSION }
    }

    /// Returns the value of `name`, and charges its length to the budget. Returns `None` if the value is unknown or exceeds the budget.
    fn charge_value(&mut self, name: &str) -> Option<Slice<'v>> {
        let value = *self.values.get(name)?;
        self.bytes_left = self.bytes_left.checked_sub(value.as_str().len())?;
        Some(value)
    }

    /// Expands an argument. `$NAME` is only a variable if it is the whole word, and its value is then split into words.
    pub(super) fn expand_argument(&mut self, word: &Text) -> Vec<Text> {
        let Some(name) = word.as_str().strip_prefix('$').filter(|name| !name.starts_with(['{', '$'])) else {
            return vec![self.expand_braces(word)];
        };
        let Some(value) = self.charge_value(name) else { return vec![Text::hole(word.place())] };

        let mut arguments = Vec::new();
        for part in split_words(value) {
            let mut argument = Text::empty_at(word.place());
            argument.push_variable_value(
                part.text.slice(),
                VariableReference { span: word.span(), name: name.into() },
            );
            arguments.push(argument);
        }
        arguments
    }

    /// Replaces each `${NAME}` with its value and each `$$` with `$`, whatever quotes were around them.
    pub(super) fn expand_braces(&mut self, word: &Text) -> Text {
        let (mut out, mut rest) = (Text::empty_at(word.place()), word.slice());
        while let Some(dollar) = rest.as_str().find('$') {
            let after_dollar = rest.as_str().get(dollar + 1..).unwrap_or("");
            let end = match after_dollar.strip_prefix('{').and_then(|inside| inside.split('}').next()) {
                Some(name) => {
                    let end = dollar + name.len() + "${}".len();
                    out.push(rest.range(0..dollar));
                    let span = rest.range(dollar..end).span();
                    match self.charge_value(name) {
                        Some(value) => {
                            out.push_variable_value(value, VariableReference { span, name: name.into() })
                        }
                        None => out.push_hole(span),
                    }
                    end
                }
                None => {
                    // Keep this `$`, and skip the second one of `$$`.
                    out.push(rest.range(0..dollar + 1));
                    dollar + 1 + usize::from(after_dollar.starts_with('$'))
                }
            };
            rest = rest.range(end..rest.as_str().len());
        }
        out.push(rest);
        out
    }
}
