//! Tracks and substitutes simple variables, in the syntax of most shells, build tools and template languages.

use crate::shared::files::ansible_delivery::digest;
use crate::shared::prelude::*;
use crate::shared::search::variable_references::is_variable_name_char;

/// The maximum length of a substituted value. Substitution also stops once a line has grown by this much, so that nested variables
/// cannot grow exponentially.
const MAX_VALUE_LENGTH: usize = 300;

/// Marks a value that was too long to substitute. It is followed by a digest of the value.
pub(super) const LONG_VALUE_MARKER: char = '\u{fdd1}';

/// The text before and after the name in a reference to a variable.
#[derive(Clone, Copy)]
struct Delimiters {
    open: &'static str,
    close: &'static str,
}

/// The forms of a reference. The first one that matches applies, so `${` must come before `{`.
const REFERENCE_FORMS: [Delimiters; 9] = [
    Delimiters { open: "${env.", close: "}" },
    Delimiters { open: "${", close: "}" },
    Delimiters { open: "$(", close: ")" },
    Delimiters { open: "{{ ", close: " }}" },
    Delimiters { open: "{{.", close: "}}" },
    Delimiters { open: "{{", close: "}}" },
    Delimiters { open: "{", close: "}" },
    Delimiters { open: "%", close: "%" },
    Delimiters { open: "$", close: "" },
];

/// The last value that was assigned to each variable.
#[derive(Default)]
pub(super) struct VariableValues(HashMap<String, String>);

impl VariableValues {
    /// Records the value that `line` assigns, if it is an assignment. A value that is too long is replaced by a placeholder.
    pub(super) fn record_assignment(&mut self, line: &str) {
        let Some((name, value)) = parse_assignment(line) else { return };
        let value =
            if value.len() > MAX_VALUE_LENGTH { long_value_placeholder(value) } else { value.to_owned() };
        self.0.insert(name.to_owned(), value);
    }

    /// Returns `true` if `text` contains the name of one of the variables.
    pub(super) fn are_mentioned_in(&self, text: &str) -> bool {
        !self.0.is_empty() && text.split(|c| !is_variable_name_char(c)).any(|name| self.0.contains_key(name))
    }

    /// Returns `line` with each reference replaced by its value in `self`, or else in `fallback`. Other references are kept.
    ///
    /// Once the line has grown by more than [`MAX_VALUE_LENGTH`], a placeholder is inserted in place of each value.
    pub(super) fn substitute(&self, line: &str, fallback: &VariableValues) -> String {
        let mut output = String::new();
        let mut rest = line;
        while let Some(name_start) = rest.find(is_variable_name_char) {
            let (before, from_name) = rest.split_at(name_start);
            let name_length = from_name.find(|c| !is_variable_name_char(c)).unwrap_or(from_name.len());
            let (name, after) = from_name.split_at(name_length);
            output.push_str(before);
            rest = after;

            let value = self.0.get(name).or_else(|| fallback.0.get(name));
            let Some((value, Delimiters { open, close })) = value.zip(reference_delimiters(&output, name))
            else {
                output.push_str(name);
                continue;
            };

            output.truncate(output.len() - open.len());
            if output.len() > line.len() + MAX_VALUE_LENGTH {
                output.push_str(&long_value_placeholder(value));
            } else {
                output.push_str(value);
            }
            rest = after.strip_prefix(close).unwrap_or(after);
        }
        output + rest
    }
}

fn long_value_placeholder(value: &str) -> String {
    format!("${LONG_VALUE_MARKER}{:x}", digest(value))
}

/// Returns the delimiters around `name` if the text `before` it makes it a reference to a variable.
fn reference_delimiters(before: &str, name: &str) -> Option<Delimiters> {
    if let Some(delimiters) = REFERENCE_FORMS.into_iter().find(|form| before.ends_with(form.open)) {
        return Some(delimiters);
    }
    // A constant in source code has no delimiters, as in `rmtree(DATA_DIR)`.
    let is_argument = before.ends_with(['(', '*']) || before.ends_with(", ");
    let is_constant = is_argument && !name.contains(char::is_lowercase);
    is_constant.then_some(Delimiters { open: "", close: "" })
}

/// Returns the name and the value in an assignment such as `export A=1`, `A := 1`, `def a = '1'` or `a: 1`.
pub(super) fn parse_assignment(line: &str) -> Option<(&str, &str)> {
    let (left, right) = line.split_once(['=', ':'])?;
    let mut words = left.trim_end_matches(['?', '+']).split_whitespace();
    let name = words.next_back()?.trim_start_matches('$');
    // At most one keyword, such as `export`, may precede the name.
    if words.count() > 1 || !name.chars().all(is_variable_name_char) {
        return None;
    }

    let value = default_or_literal(right.trim_start_matches('=').trim_matches([' ', '\t', '"', '\'', ';']));
    if value.is_empty() { None } else { Some((name, value)) }
}

/// Returns `/srv/kafka` for `${DIR:-/srv/kafka}`, since such a variable usually has its default. Other values are returned unchanged.
fn default_or_literal(value: &str) -> &str {
    if let Some(inner) = value.strip_prefix("${").and_then(|rest| rest.strip_suffix('}'))
        && let Some((_, default)) = inner.split_once(":-")
    {
        return default;
    }
    value
}

#[cfg(test)]
mod tests {
    use super::VariableValues;

    #[test]
    fn substitutes_the_default_of_an_assignment() {
        let mut variables = VariableValues::default();
        variables.record_assignment("export DIR=${DIR:-/srv/kafka}");
        assert_eq!(
            variables.substitute("rm -r ${DIR}/logs $OTHER", &VariableValues::default()),
            "rm -r /srv/kafka/logs $OTHER"
        );
    }
}
