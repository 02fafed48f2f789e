//! Parses one command of `ExecStart=` or a similar setting, and finds shell syntax in it, which systemd does not interpret.

use super::variables::UnitVariables;
use super::words::UnitWord;
use crate::script::wrapper::{is_shell, program};
use kraftlint_reading::text::Text;
use std::ops::Range;

pub(super) struct ExecCommand {
    /// The program and its arguments, up to the first shell operator. A command substitution is a hole.
    pub(super) words: Vec<Text>,
    /// The first piece of syntax that only a shell understands, such as `&&` or `$(`, unless it is passed to a shell.
    pub(super) shell_syntax: Option<Text>,
}

impl ExecCommand {
    pub(super) fn parse(written: &[UnitWord], variables: &mut UnitVariables<'_>) -> ExecCommand {
        let Some((first, arguments)) = written.split_first() else {
            return ExecCommand { words: Vec::new(), shell_syntax: None };
        };
        let (prefixes, executable) = split_prefixes(&first.text);
        let mut words = vec![variables.expand_braces(&executable)];
        let mut shell_syntax = None;
        // The prefix `|` runs the command in a shell.
        let mut has_shell = prefixes.contains('|');

        // With the prefix `@`, the second word is the name of the process.
        let mut arguments = arguments.iter().skip(usize::from(prefixes.contains('@')));
        while let Some(UnitWord { text: word, is_bare }) = arguments.next() {
            let (text, previous) = (word.as_str(), words.last().map_or("", program));
            has_shell |= is_shell(previous) || matches!(previous, "su" | "runuser" | "ssh");
            // Docker and Podman pass the value of `--health-cmd` to a shell.
            let is_for_shell = has_shell || previous.starts_with("--health") || text.starts_with("--health");

            if *is_bare && let Some(length) = operator_length(text) {
                if !is_for_shell {
                    shell_syntax.get_or_insert_with(|| word.slice().range(0..length).to_text());
                }
                break;
            }

            if !is_for_shell && let Some(Substitution { opening, closing }) = Substitution::find(text) {
                shell_syntax.get_or_insert_with(|| word.slice().range(opening.clone()).to_text());
                // Skip the other words of the substitution: `$(cat FILE)` has two.
                if !text.get(opening.end..).is_some_and(|inside| inside.contains(closing)) {
                    arguments.find(|later| later.text.as_str().contains(closing));
                }
                words.push(unknown_from(word, opening.start));
            } else if prefixes.contains(':') {
                // The prefix `:` turns off the expansion of variables.
                words.push(word.clone());
            } else {
                words.extend(variables.expand_argument(word));
            }
        }
        ExecCommand { words, shell_syntax }
    }
}

/// Splits the first word of a command into systemd's prefixes and the executable: `-` and `/bin/rm` for `-/bin/rm`.
fn split_prefixes(word: &Text) -> (&str, Text) {
    let text = word.as_str();
    let length = text.find(|c| !"@-:+!|".contains(c)).unwrap_or(text.len());
    let executable = word.slice().range(length..text.len());
    (word.slice().range(0..length).as_str(), executable.to_text().with_place(executable.span()))
}

/// Returns the length of the shell operator that `word` is, or of the output redirection with which it starts.
fn operator_length(word: &str) -> Option<usize> {
    let is_operator = matches!(word, "|" | "||" | "&&" | "&" | "<")
        || word.trim_start_matches(['1', '2', '&']).starts_with('>');
    is_operator.then(|| word.find(|c| !"12&|<>".contains(c)).unwrap_or(word.len()))
}

/// Returns `word` with a hole in place of everything from the offset `start` on.
fn unknown_from(word: &Text, start: usize) -> Text {
    let mut known = word.slice().range(0..start).to_text();
    known.push_hole(word.place());
    known.with_place(word.place())
}

/// The start of a command substitution in a word.
struct Substitution {
    /// The range of the `$(` or the backtick.
    opening: Range<usize>,
    /// The character that ends the substitution.
    closing: char,
}

impl Substitution {
    fn find(word: &str) -> Option<Substitution> {
        for (opening, closing) in [("$(", ')'), ("`", '`')] {
            if let Some(start) = word.find(opening) {
                return Some(Substitution { opening: start..start + opening.len(), closing });
            }
        }
        None
    }
}

#[cfg(test)]
mod tests {
    use super::operator_length;

    #[test]
    fn finds_shell_operators() {
        assert_eq!(operator_length("&&"), Some(2));
        assert_eq!(operator_length("2>>kafka.log"), Some(3));
        assert_eq!(operator_length("a>b"), None);
    }
}
