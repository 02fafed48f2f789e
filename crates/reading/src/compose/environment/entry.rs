//! Parses and inspects a single entry of `environment`.

use crate::compose::values::InterpolatedFile;
use crate::compose::variables::ComposeVariables;
use crate::container::Variable;
use crate::gap::{GapCause, InputGap};
use crate::interpolate::VariableValue;
use crate::source::Span;
use crate::text::{Slice, Text, VariableReference};

/// Parses `NAME=value` or `NAME`. If the name is unknown, as in `${PREFIX}_ID=1`, sets `gap` and returns `None`.
pub(super) fn parse_entry(
    values: &InterpolatedFile,
    text: Slice<'_>,
    gap: &mut Option<InputGap>,
) -> Option<Variable> {
    let (name, value) = match text.split_once(b'=') {
        Some((name, value)) => (name, Some(value)),
        None => (text, None),
    };
    if name.has_hole() {
        *gap = Some(InputGap::new(name.span(), GapCause::Placeholder, "the name of a variable is unknown"));
        return None;
    }

    let value = match value {
        Some(value) => Some(value.to_text()),
        None => inherited_value(&values.scope.variables, name.as_str(), name.span()),
    };
    Some(Variable {
        name: name.to_text(),
        value,
        is_from_env_file: false,
        is_list_entry: true,
        overrides: Vec::new(),
    })
}

/// Returns the value that an entry without one, such as `- NAME` at `span`, takes from the project's `variables`.
pub(super) fn inherited_value(variables: &ComposeVariables, name: &str, span: Span) -> Option<Text> {
    match variables.lookup(name) {
        VariableValue::Unset => None,
        VariableValue::Unknown => Some(Text::hole(span)),
        VariableValue::Set(value) => {
            let mut text = Text::empty_at(span);
            text.push_variable_value(value.slice(), VariableReference { span, name: name.into() });
            Some(text)
        }
    }
}

/// Returns `true` if compose-go treats the end of a variable's name as a space (`types/mapping.go`).
///
/// It tests the last byte as if it were a character, so `à` (`0xc3 0xa0`) counts as a no-break space.
pub(super) fn ends_with_space(name: &str) -> bool {
    const NEXT_LINE: u8 = 0x85;
    const NO_BREAK_SPACE: u8 = 0xa0;
    matches!(name.as_bytes().last().copied(), Some(b'\t'..=b'\r' | b' ' | NEXT_LINE | NO_BREAK_SPACE))
}

/// Returns `true` if a value is enclosed in single or double quotes.
pub(super) fn is_quoted(value: &str) -> bool {
    ['"', '\''].into_iter().any(|quote| value.strip_prefix(quote).is_some_and(|rest| rest.ends_with(quote)))
}
