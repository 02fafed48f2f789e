//! Splits lines such as `kafka1 id=1 rack="east 1"` into words, for INI inventories and for the short form of a task.

use crate::shared::prelude::*;

/// The kind of line that is split into words.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum LineSyntax {
    /// A line of an INI inventory, where `#` starts a comment.
    Inventory,
    /// The short form of a task, where a Jinja tag such as `{{ a }}` keeps a word together.
    Task,
}

/// Returns the lines of a file. As in Python and YAML, a lone CR also ends a line.
pub(super) fn lines(text: &Text) -> impl Iterator<Item = Slice<'_>> {
    text.slice().split(b'\n').flat_map(|line| line.split(b'\r'))
}

/// Returns the words of a line. Quotes keep a word together.
pub(super) fn split(line: Slice<'_>, syntax: LineSyntax) -> Vec<Slice<'_>> {
    let is_task = syntax == LineSyntax::Task;
    let mut words = Vec::new();
    let (mut word_start, mut open_quote, mut open_tags) = (0, None, 0_usize);
    let bytes = line.as_str().as_bytes();
    for (index, byte) in bytes.iter().enumerate() {
        match (byte, bytes.get(index..index + 2)) {
            (_, Some(b"{{" | b"{%")) if is_task => open_tags += 1,
            (_, Some(b"}}" | b"%}")) if is_task => open_tags = open_tags.saturating_sub(1),
            _ if open_tags > 0 => {}
            _ if open_quote == Some(*byte) => open_quote = None,
            _ if open_quote.is_some() => {}
            (b'"' | b'\'', _) => open_quote = Some(*byte),
            (b'#', _) if !is_task => return split(line.range(0..index), syntax),
            _ if byte.is_ascii_whitespace() => {
                words.push(line.range(word_start..index));
                word_start = index + 1;
            }
            _ => {}
        }
    }

    words.push(line.range(word_start..bytes.len()));
    words.retain(|word| !word.is_empty());
    words
}

/// Returns the text between the quotes, if `word` starts and ends with the same kind of quote.
pub(super) fn unquoted(word: Slice<'_>) -> Option<Slice<'_>> {
    let inside =
        ['"', '\''].into_iter().find_map(|quote| word.as_str().strip_prefix(quote)?.strip_suffix(quote))?;
    Some(word.range(1..1 + inside.len()))
}
