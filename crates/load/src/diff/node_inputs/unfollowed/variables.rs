//! Plain variables, as most languages write them.

use crate::shared::files::ansible_delivery::digest;
use crate::shared::prelude::*;
use crate::shared::search::variable_references::is_in_name;

/// Longer values are not filled in, and a line grows by little more, so that variables cannot multiply.
const LONGEST_VALUE: usize = 300;

/// With a digest after it, it stands for a value that was not filled in.
pub(super) const LEFT_OUT: char = '\u{fdd1}';

/// The signs before and after the name of a variable that is used.
const USES: [(&str, &str); 9] = [
    ("${env.", "}"),
    ("${", "}"),
    ("$(", ")"),
    ("{{ ", " }}"),
    ("{{.", "}}"),
    ("{{", "}}"),
    ("{", "}"),
    ("%", "%"),
    ("$", ""),
];

#[derive(Default)]
pub(super) struct PlainVariables(HashMap<String, String>);

impl PlainVariables {
    /// Remembers the value that this line assigns, if it does.
    pub(super) fn learn(&mut self, line: &str) {
        let Some((name, value)) = assignment(line) else { return };
        let value = if value.len() > LONGEST_VALUE { left_out(value) } else { value.to_owned() };
        self.0.insert(name.to_owned(), value);
    }

    pub(super) fn are_used_in(&self, text: &str) -> bool {
        !self.0.is_empty() && text.split(|c| !is_in_name(c)).any(|name| self.0.contains_key(name))
    }

    /// The line with the values of these variables, or else those of the `shared` ones.
    pub(super) fn fill_in(&self, line: &str, shared: &PlainVariables) -> String {
        let (mut filled, mut rest) = (String::new(), line);
        while let Some(start) = rest.find(is_in_name) {
            let (before, from_name) = rest.split_at(start);
            let (name, after) =
                from_name.split_at(from_name.find(|c| !is_in_name(c)).unwrap_or(from_name.len()));
            filled.push_str(before);
            rest = after;

            let value = self.0.get(name).or_else(|| shared.0.get(name));
            match value.zip(signs_of_use(&filled, name)) {
                Some((value, (open, close))) => {
                    filled.truncate(filled.len() - open.len());
                    if filled.len() > line.len() + LONGEST_VALUE {
                        filled.push_str(&left_out(value));
                    } else {
                        filled.push_str(value);
                    }
                    rest = after.strip_prefix(close).unwrap_or(after);
                }
                None => filled.push_str(name),
            }
        }
        filled + rest
    }
}

fn left_out(value: &str) -> String {
    format!("${LEFT_OUT}{:x}", digest(value))
}

/// A constant in source code needs no signs.
fn signs_of_use(before: &str, name: &str) -> Option<(&'static str, &'static str)> {
    let is_argument = before.ends_with(['(', '*']) || before.ends_with(", ");
    let is_constant = is_argument && !name.contains(char::is_lowercase);
    USES.into_iter().find(|(open, _)| before.ends_with(open)).or(is_constant.then_some(("", "")))
}

/// The name and the value in `export A=1`, `A := 1`, `def a = '1'` or `a: 1`.
pub(super) fn assignment(line: &str) -> Option<(&str, &str)> {
    let (left, right) = line.split_once(['=', ':'])?;
    let mut words = left.trim_end_matches(['?', '+']).split_whitespace();
    let name = words.next_back()?.trim_start_matches('$');
    let value = right.trim_start_matches('=').trim_matches([' ', '\t', '"', '\'', ';']);

    // `${DIR:-/srv/kafka}` usually has its default.
    let default = value.strip_suffix('}').and_then(|inner| inner.split_once(":-"));
    let value = default.filter(|_| value.starts_with("${")).map_or(value, |(_, default)| default);

    (words.count() <= 1 && name.chars().all(is_in_name) && !value.is_empty()).then_some((name, value))
}
