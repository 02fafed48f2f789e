//! Texts in lines of a given width. Not for source lines: `full` cuts those.

use std::borrow::Cow;

use textwrap::{Options, WordSeparator, WordSplitter};
use unicode_width::UnicodeWidthChar as _;

use super::text::is_control;

/// Columns that a terminal gives to a text; escape sequences take none.
pub(super) use textwrap::core::display_width as width;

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
        .word_separator(WordSeparator::AsciiSpace)
        .word_splitter(WordSplitter::NoHyphenation);
    textwrap::wrap(text.trim_end(), options).into_iter().filter(|line| !line.is_empty())
}

/// The lines of an item in a numbered list.
pub(super) fn numbered(number: usize, text: &str, room: usize) -> impl Iterator<Item = String> {
    let mut mark = format!("{number}. ");
    let indent = mark.len();
    wrap(text, room.saturating_sub(indent))
        .map(move |line| format!("{:indent$}{line}", std::mem::take(&mut mark)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_is_broken_between_words() {
        let lines = |text, room| wrap(text, room).collect::<Vec<_>>();
        assert_eq!(lines("ab cd ef", 5), ["ab cd", "ef"]);
        assert_eq!(lines("abcdefgh ij", 5), ["abcdefgh", "ij"]);
        assert_eq!(lines("ij abcdefgh kl", 5), ["ij", "abcdefgh", "kl"]);
        assert_eq!(lines("漢字 漢字 a", 7), ["漢字", "漢字 a"]);
        assert_eq!(lines("\x1b[1mab\x1b[0m cd ef", 5), ["\x1b[1mab\x1b[0m cd", "ef"]);
        assert_eq!(lines("", 5), [""; 0]);
    }
}
