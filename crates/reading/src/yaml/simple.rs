//! Reads simple YAML in one pass over its lines, which takes a small part of the parser's time.
//!
//! Most Compose files only have ASCII text, block mappings and lists, and scalars and short lists that end on
//! their line. [`read`] gives up at anything else, such as an anchor, a tab or a mistake, and then the parser
//! reads the whole file. Both must give the same tree.

use std::ops::Range;

use granit_parser::{ScalarStyle, StructureStyle};

use super::load::Loader;
use super::{Stretch, Style};

/// The parser allows keys of 1,024 characters.
const LONGEST_KEY: usize = 1000;

/// The parser allows 255 blocks in each other.
const DEEPEST: usize = 200;

/// A block mapping or list that has not ended yet.
struct Block {
    /// The column of its keys or dashes.
    column: usize,
    is_list: bool,
    /// The place behind the `:` of a key that has no value so far.
    open_key: Option<usize>,
}

/// A scalar with its quotes.
struct Scalar {
    style: Style,
    start: usize,
    end: usize,
    /// Without the quotes.
    text: Range<usize>,
}

/// Reads all of `source` if it is simple. Otherwise, the loader must start again.
pub(super) fn read<'s>(source: &'s str, loader: &mut Loader<'s, '_>) -> Option<()> {
    // Looks at all bytes, because the processor does that faster than stopping at the first odd one.
    if !source.bytes().fold(true, |simple, b| simple & matches!(b, b' '..=b'~' | b'\n')) {
        return None;
    }
    let mut reader = LineParser { source, loader, blocks: Vec::with_capacity(8), has_start: false };
    let mut start = 0;
    for end in memchr::memchr_iter(b'\n', source.as_bytes()).chain([source.len()]) {
        reader.line(start, end)?;
        start = end + 1;
    }
    reader.close(0, false);
    let root = reader.blocks.pop()?;
    reader.end_key(root.open_key);
    reader.loader.end_document();
    Some(())
}

struct LineParser<'s, 'l, 't> {
    source: &'s str,
    loader: &'l mut Loader<'s, 't>,
    blocks: Vec<Block>,
    /// There was a `---`.
    has_start: bool,
}

impl LineParser<'_, '_, '_> {
    fn byte(&self, at: usize) -> Option<u8> {
        self.source.as_bytes().get(at).copied()
    }

    fn after_spaces(&self, at: usize) -> usize {
        let rest = self.source.as_bytes().get(at..).unwrap_or_default();
        at + rest.iter().take_while(|b| **b == b' ').count()
    }

    /// True if the line has nothing more than a comment from `at` on.
    fn line_ends(&self, at: usize) -> bool {
        let next = self.after_spaces(at);
        matches!(self.byte(next), None | Some(b'\n')) || next > at && self.byte(next) == Some(b'#')
    }

    /// True if there is a `-`, `?` or `:` at `at` that is not part of a word.
    fn is_mark(&self, at: usize, mark: u8) -> bool {
        self.byte(at) == Some(mark) && matches!(self.byte(at + 1), None | Some(b' ' | b'\n'))
    }

    fn line(&mut self, start: usize, end: usize) -> Option<()> {
        let first = self.after_spaces(start);
        if first >= end || self.byte(first) == Some(b'#') {
            return Some(());
        }
        let column = first - start;
        let text = self.source.get(first..end)?;
        if column == 0 && (text.starts_with("---") || text.starts_with("...")) {
            let is_first = self.blocks.is_empty() && !std::mem::replace(&mut self.has_start, true);
            return (is_first && text.trim_end() == "---").then_some(());
        }
        let is_entry = self.is_mark(first, b'-');
        self.close(column, is_entry);
        let Some(block) = self.blocks.last_mut() else {
            return if column == 0 && !is_entry { self.pair(first, column, true) } else { None };
        };
        let is_deeper = column > block.column;
        // A list may start in the column of its key.
        if block.open_key.is_some() && (is_deeper || is_entry) {
            block.open_key = None;
            return if is_entry { self.entry(first, column, true) } else { self.pair(first, column, true) };
        }
        // A deeper line continues a scalar, or is a mistake.
        if is_deeper || is_entry != block.is_list {
            return None;
        }
        let open_key = block.open_key.take();
        self.end_key(open_key);
        if is_entry { self.entry(first, column, false) } else { self.pair(first, column, false) }
    }

    /// Closes the blocks that a line at `column` is not part of.
    fn close(&mut self, column: usize, is_entry: bool) {
        while let Some(block) = self
            .blocks
            .pop_if(|block| block.column > column || block.column == column && block.is_list && !is_entry)
        {
            self.end_key(block.open_key);
            self.loader.end(None);
        }
    }

    /// A key that has no value ends at `place`.
    fn end_key(&mut self, place: Option<usize>) {
        if let Some(place) = place {
            self.loader.scalar("", ScalarStyle::Plain, Stretch::new(place, place), None);
        }
    }

    /// Reads a list entry; `opens` is set for the first one.
    fn entry(&mut self, dash: usize, column: usize, opens: bool) -> Option<()> {
        if opens {
            self.open(dash, column, true)?;
        }
        let first = self.after_spaces(dash + 1);
        if self.line_ends(dash + 1) {
            return None;
        }
        let is_pair = self.scalar(first, false).is_some_and(|scalar| self.is_mark(scalar.end, b':'));
        if is_pair { self.pair(first, column + first - dash, true) } else { self.value(first) }
    }

    /// Reads a key and the rest of its line; `opens` is set for the first one of a mapping.
    fn pair(&mut self, first: usize, column: usize, opens: bool) -> Option<()> {
        let key = self.scalar(first, false)?;
        if !self.is_mark(key.end, b':') || key.end - first > LONGEST_KEY {
            return None;
        }
        if opens {
            self.open(first, column, false)?;
        }
        self.add(&key);
        let behind = key.end + 1;
        if self.line_ends(behind) {
            self.blocks.last_mut()?.open_key = Some(behind);
            return Some(());
        }
        self.value(self.after_spaces(behind))
    }

    fn open(&mut self, first: usize, column: usize, is_list: bool) -> Option<()> {
        self.loader.start(!is_list, StructureStyle::Block, Stretch::new(first, first), None);
        self.blocks.push(Block { column, is_list, open_key: None });
        (self.blocks.len() < DEEPEST).then_some(())
    }

    #[inline]
    fn add(&mut self, scalar: &Scalar) {
        let Scalar { style, start, end, text } = scalar;
        self.loader.verbatim(*style, Stretch::new(*start, *end), Stretch::new(text.start, text.end));
    }

    /// Reads the value that the rest of a line consists of.
    fn value(&mut self, first: usize) -> Option<()> {
        let end = if self.byte(first) == Some(b'[') {
            self.flow_list(first)?
        } else {
            let scalar = self.scalar(first, false)?;
            self.add(&scalar);
            scalar.end
        };
        self.line_ends(end).then_some(())
    }

    /// Reads a list in brackets that only has scalars. Returns the place behind it.
    fn flow_list(&mut self, bracket: usize) -> Option<usize> {
        self.loader.start(false, StructureStyle::Flow, Stretch::new(bracket, bracket + 1), None);
        let mut at = self.after_spaces(bracket + 1);
        while self.byte(at) != Some(b']') {
            let item = self.scalar(at, true)?;
            self.add(&item);
            at = self.after_spaces(item.end);
            match self.byte(at)? {
                b',' => at = self.after_spaces(at + 1),
                b']' => {}
                _ => return None,
            }
        }
        self.loader.end(Some(Stretch::new(at, at + 1)));
        Some(at + 1)
    }

    /// The scalar at `start`, if it ends on its line and has no escapes.
    fn scalar(&self, start: usize, in_brackets: bool) -> Option<Scalar> {
        let rest = self.source.as_bytes().get(start..)?;
        let (style, quote) = match rest.first()? {
            b'"' => (Style::Double, b'"'),
            b'\'' => (Style::Single, b'\''),
            _ => return self.plain(start, in_brackets),
        };
        let inner = rest.get(1..)?;
        let length = inner
            .iter()
            .position(|b| *b == quote || matches!(b, b'\n' | b'\\' if quote == b'"' || *b == b'\n'))?;
        let end = start + length + 2;
        let is_closed = inner.get(length) == Some(&quote) && self.byte(end) != Some(quote);
        is_closed.then(|| Scalar { style, start, end, text: start + 1..end - 1 })
    }

    fn plain(&self, start: usize, in_brackets: bool) -> Option<Scalar> {
        let ends_word = |at: usize| match self.byte(at) {
            None | Some(b' ' | b'\n') => true,
            Some(b) => in_brackets && matches!(b, b',' | b'[' | b']' | b'{' | b'}'),
        };
        match self.byte(start)? {
            b',' | b'[' | b']' | b'{' | b'}' | b'#' | b'&' | b'*' | b'!' | b'|' | b'>' | b'%' | b'@'
            | b'`' | b' ' | b'\n' => {
                return None;
            }
            b'-' | b'?' | b':' if ends_word(start + 1) => return None,
            _ => {}
        }
        let mut end = start;
        // Behind the last character that is no space.
        let mut at = start;
        loop {
            match self.byte(at) {
                None | Some(b'\n') => break,
                Some(b' ') => {
                    if self.byte(at + 1) == Some(b'#') {
                        break;
                    }
                    at += 1;
                    continue;
                }
                Some(b':') if ends_word(at + 1) => {
                    if in_brackets || end < at {
                        return None;
                    }
                    break;
                }
                Some(b',' | b']') if in_brackets => break,
                Some(b'[' | b'{' | b'}') if in_brackets => return None,
                _ => {}
            }
            at += 1;
            if !in_brackets {
                let rest = self.source.as_bytes().get(at..)?;
                at += memchr::memchr3(b' ', b':', b'\n', rest).unwrap_or(rest.len());
            }
            end = at;
        }
        Some(Scalar { style: Style::Plain, start, end, text: start..end })
    }
}
