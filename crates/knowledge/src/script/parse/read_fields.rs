//! Splits a line into the variables of a `read`.

use super::state::ShellAssignment;
use crate::script::ShellWord;
use kraftlint_reading::text::Text;

/// The variables of a command such as `IFS=: read -r a b`.
pub(super) struct ReadFields {
    pub(super) names: Vec<String>,
    /// The command's own `IFS`. Without one, whitespace separates the values.
    pub(super) separators: Option<String>,
}

impl ReadFields {
    /// Returns `None` unless the command is a `read` with variables and no option other than `-r`.
    pub(super) fn parse(words: &[ShellWord], assignments: &[ShellAssignment]) -> Option<ReadFields> {
        let (program, arguments) = words.split_first()?;
        if program.text.as_str() != "read" {
            return None;
        }
        let mut names = Vec::new();
        for argument in arguments {
            match argument.text.as_str() {
                "-r" => {}
                // Other options may take a value, as in `-p PROMPT`.
                option if option.starts_with('-') => return None,
                name => names.push(name.to_owned()),
            }
        }
        let ifs = assignments.iter().find(|assignment| assignment.name.as_str() == "IFS");
        let separators = ifs.map(|ifs| ifs.value.text.as_str().to_owned());
        (!names.is_empty()).then_some(ReadFields { names, separators })
    }

    /// Returns the value of each variable. The last variable gets the rest of the line.
    pub(super) fn split(&self, line: &Text) -> Vec<Text> {
        let is_separator =
            |c: char| self.separators.as_ref().map_or(c.is_whitespace(), |separators| separators.contains(c));
        let (mut rest, mut values) = (line.slice().trim(), Vec::new());
        for number in 1..=self.names.len() {
            let text = rest.as_str();
            let is_last = number == self.names.len();
            // The last value loses the separator in `a:`, but not that in `a:b`.
            let end =
                text.find(is_separator).filter(|at| !is_last || at + 1 == text.len()).unwrap_or(text.len());
            values.push(rest.range(0..end).to_text());
            let separator_length =
                text.get(end..).and_then(|after| after.chars().next()).map_or(0, char::len_utf8);
            rest = rest.range(end + separator_length..text.len());
            if self.separators.is_none() {
                rest = rest.trim();
            }
        }
        values
    }
}
