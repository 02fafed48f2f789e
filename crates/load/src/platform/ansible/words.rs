//! Lines such as `alder1 id=1 rack="east 1"`, in INI inventories and in the short form of a task.

use crate::shared::prelude::*;

/// The lines of a file. Python and YAML also end one at a lone CR.
pub(super) fn lines(text: &Text) -> impl Iterator<Item = Slice<'_>> {
    text.slice().split(b'\n').flat_map(|line| line.split(b'\r'))
}

/// The words of a line. Quotes keep a word together, and with `has_tags` so do the tags of Jinja.
pub(super) fn split(line: Slice<'_>, has_tags: bool) -> Vec<Slice<'_>> {
    let (mut words, mut start, mut quote, mut tags) = (Vec::new(), 0, None, 0_usize);
    let bytes = line.as_str().as_bytes();
    for (at, byte) in bytes.iter().enumerate() {
        match (byte, bytes.get(at..at + 2)) {
            (_, Some(b"{{" | b"{%")) if has_tags => tags += 1,
            (_, Some(b"}}" | b"%}")) if has_tags => tags = tags.saturating_sub(1),
            _ if tags > 0 => {}
            _ if quote.is_some() => quote = quote.filter(|quote| quote != byte),
            (b'"' | b'\'', _) => quote = Some(*byte),
            // In an inventory, the rest is a comment.
            (b'#', _) if !has_tags => return split(line.range(0..at), has_tags),
            _ if byte.is_ascii_whitespace() => {
                words.push(line.range(start..at));
                start = at + 1;
            }
            _ => {}
        }
    }

    words.push(line.range(start..bytes.len()));
    words.retain(|word| !word.is_empty());
    words
}

/// What is inside the quotes, if there are any around all of it.
pub(super) fn unquoted(word: Slice<'_>) -> Option<Slice<'_>> {
    let inside =
        ['"', '\''].into_iter().find_map(|quote| word.as_str().strip_prefix(quote)?.strip_suffix(quote))?;
    Some(word.range(1..1 + inside.len()))
}
