//! Texts in lines of a given width. Not for source lines: `full` cuts those.

use std::borrow::Cow;

use textwrap::core::Word;
use textwrap::{Options, WordSeparator, WordSplitter};
use unicode_width::UnicodeWidthChar as _;

use super::commands::{TextBlock, blocks, split_code};
use super::text::is_control;

/// Columns that a terminal gives to a text; escape sequences take none.
pub(super) use textwrap::core::display_width as width;

/// How a command or an option begins that a sentence only names.
const NAMED: [&str; 6] = ["`kraftlint ", "`docker ", "`kubectl ", "`helm ", "`git ", "`-"];

/// Columns between two tab stops.
pub(super) const TAB: usize = 4;

/// Columns that `c` takes in a source line, where a control character is shown as a replacement character.
pub(super) fn columns(c: char) -> usize {
    match c {
        '\t' => TAB,
        _ if c.is_ascii() || is_control(c) => 1,
        _ => c.width().unwrap_or(1),
    }
}

/// The lines of `text`, broken between words where `room` columns are not enough. A longer word gets its own line.
pub(super) fn wrap(text: &str, room: usize) -> impl Iterator<Item = Cow<'_, str>> {
    // Paths, options and addresses must stay whole, so that they can be copied.
    let options = Options::new(room)
        .break_words(false)
        .word_separator(if text.contains('`') {
            WordSeparator::Custom(words_and_commands)
        } else {
            WordSeparator::AsciiSpace
        })
        .word_splitter(WordSplitter::NoHyphenation);
    textwrap::wrap(text.trim_end(), options).into_iter().filter(|line| !line.is_empty())
}

/// A command counts as one word: with a line break, the shell would run it without its last options.
fn words_and_commands(mut rest: &str) -> Box<dyn Iterator<Item = Word<'_>> + '_> {
    Box::new(std::iter::from_fn(move || {
        let behind = behind_command(rest).unwrap_or(rest);
        let next = behind.trim_start_matches(|c| c != ' ').trim_start_matches(' ');
        let word = std::mem::replace(&mut rest, next).strip_suffix(next)?;
        (!word.is_empty()).then(|| Word::from(word))
    }))
}

/// What follows the command with which `text` begins.
fn behind_command(text: &str) -> Option<&str> {
    let text = text.trim_start_matches('(');
    if !NAMED.iter().any(|start| text.starts_with(start)) {
        return None;
    }
    split_code(text).map(|(_, rest)| rest)
}

/// The lines of advice. Each command to run has one of its own, however long it is.
pub(super) fn with_commands(text: &str, room: usize) -> Vec<String> {
    let mut lines = Vec::new();
    for block in blocks(text) {
        match block {
            TextBlock::Prose(prose) => lines.extend(wrap(&prose, room).map(String::from)),
            TextBlock::Command(command) => lines.push(format!("  {command}")),
        }
    }
    lines
}

/// Fits a table into `room` columns. Two blanks end a cell, and the cells that do not fit go below the first one.
pub(super) fn fold_rows(table: &str, room: usize) -> String {
    const DEEPEST: usize = 8;
    let mut folded = String::new();
    for row in table.lines() {
        if width(row) <= room {
            folded.extend([row, "\n"]);
            continue;
        }

        let indent = row.len() - row.trim_start().len();
        let hanging = if indent > DEEPEST { DEEPEST - 2 } else { indent + 4 };
        let (mut margin, mut rest) = (indent.min(hanging), row.trim_start());
        while !rest.is_empty() {
            let (line, after) = rest.split_at(row_break(rest, room.saturating_sub(margin)));
            folded += &format!("{:margin$}{}\n", "", line.trim_end());
            (margin, rest) = (hanging, after.trim_start());
        }
    }
    folded
}

/// After the last cell that fits; or else after a word, or after an entry of a list.
fn row_break(row: &str, room: usize) -> usize {
    let fits = |end: &usize| {
        *end <= 8 * room && row.get(..*end).is_some_and(|start| width(start.trim_end()) <= room)
    };
    let start = row.get(..row.char_indices().nth(2 * room).map_or(row.len(), |(at, _)| at)).unwrap_or(row);
    let last = |gap: &str| start.match_indices(gap).map(|(at, _)| at + gap.len()).take_while(fits).last();
    if fits(&row.len()) {
        return row.len();
    }
    ["  ", " ", ","]
        .into_iter()
        .find_map(last)
        .or_else(|| row.find([' ', ',']).map(|at| at + 1))
        .unwrap_or(row.len())
}

/// The lines of an item in a numbered list.
pub(super) fn numbered(number: usize, text: &str, room: usize) -> impl Iterator<Item = String> {
    let mut mark = format!("{number}. ");
    let indent = mark.len();
    with_commands(text, room.saturating_sub(indent))
        .into_iter()
        .map(move |line| format!("{:indent$}{line}", std::mem::take(&mut mark)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_row_is_folded_between_its_cells() {
        let table =
            "  id = 1   a:1\n  roles = broker   in file b:2\n  voters = 1@one:9093,2@two:9093   c:3\n";
        let folded = "  id = 1   a:1\n  roles = broker\n      in file b:2\n  voters =\n      1@one:9093,\n      2@two:9093   c:3\n";
        assert_eq!(fold_rows(table, 24), folded);
    }

    #[test]
    fn text_is_broken_between_words() {
        let lines = |text, room| wrap(text, room).collect::<Vec<_>>();
        assert_eq!(lines("ab cd ef", 5), ["ab cd", "ef"]);
        assert_eq!(lines("abcdefgh ij", 5), ["abcdefgh", "ij"]);
        assert_eq!(lines("ij abcdefgh kl", 5), ["ij", "abcdefgh", "kl"]);
        assert_eq!(lines("漢字 漢字 a", 7), ["漢字", "漢字 a"]);
        assert_eq!(lines("\x1b[1mab\x1b[0m cd ef", 5), ["\x1b[1mab\x1b[0m cd", "ef"]);
        assert_eq!(lines("a (`kraftlint 'b` c' d`). e", 5), ["a", "(`kraftlint 'b` c' d`).", "e"]);
        assert_eq!(lines("", 5), [""; 0]);
    }
}
