//! Reads simple YAML in one pass over its lines, which takes a small part of the parser's time.
//!
//! Most files only have block mappings, lists and scalars, and other values that end on their line. [`read`] gives up at anything
//! else, such as an anchor, a tab or a mistake, and then the parser reads the whole file. Both must give the same tree.

use std::ops::Range;

use granit_parser::{ScalarStyle, StructureStyle};

use super::load::{Loader, is_odd};
use super::{Stretch, Style};

/// The parser allows keys of 1,024 characters.
const LONGEST_KEY: usize = 1000;

/// The parser allows 255 blocks in each other.
const DEEPEST: usize = 200;

/// The same for brackets, each of which takes a call.
const MOST_BRACKETS: usize = 8;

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
    if !has_ordinary_characters(source) {
        return None;
    }
    let mut reader =
        LineParser { source, loader, blocks: Vec::with_capacity(8), has_start: false, scalar_end: 0 };
    let mut start = 0;
    for end in memchr::memchr_iter(b'\n', source.as_bytes()).chain([source.len()]) {
        if start >= reader.scalar_end {
            reader.line(start, end)?;
        }
        start = end + 1;
    }
    reader.end_document()
}

/// False if it has a control character, a byte order mark, or any other line end than LF.
fn has_ordinary_characters(source: &str) -> bool {
    let is_special = |c: char| is_odd(c) || matches!(c, '\u{feff}' | '\u{fffe}' | '\u{ffff}');
    let mut leads = memchr::memchr3_iter(0xc2, 0xe2, 0xef, source.as_bytes());
    // Looks at all bytes, because the processor does that faster than stopping at the first odd one.
    source.bytes().fold(true, |all, b| all & ((b >= b' ') & (b != 0x7f) | (b == b'\n')))
        && !leads.any(|at| source.get(at..).is_some_and(|rest| rest.starts_with(is_special)))
}

struct LineParser<'s, 'l, 't> {
    source: &'s str,
    loader: &'l mut Loader<'s, 't>,
    blocks: Vec<Block>,
    /// There was a `---`.
    has_start: bool,
    /// The end of the last block scalar, whose lines were read with its header.
    scalar_end: usize,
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
            if std::mem::replace(&mut self.has_start, true) || !self.blocks.is_empty() {
                self.end_document()?;
            }
            return if text.trim_ascii_end() == "---" { Some(()) } else { None };
        }

        let is_entry = self.is_mark(first, b'-');
        if self.blocks.is_empty() && column == 0 {
            return if is_entry { self.entry(first, column, true) } else { self.pair(first, column, true) };
        }

        self.close(column, is_entry);
        let block = self.blocks.last_mut()?;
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

    /// Closes all blocks. An empty document is left to the parser.
    fn end_document(&mut self) -> Option<()> {
        let open_key = self.blocks.last()?.open_key;
        self.end_key(open_key);
        self.blocks.clear();
        self.loader.end_whole_document();
        Some(())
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
        let is_pair = self.key(first, false).is_some();
        if is_pair { self.pair(first, column + first - dash, true) } else { self.value(first) }
    }

    /// Reads a key and the rest of its line; `opens` is set for the first one of a mapping.
    fn pair(&mut self, first: usize, column: usize, opens: bool) -> Option<()> {
        let key = self.key(first, false)?;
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
        if self.blocks.len() < DEEPEST { Some(()) } else { None }
    }

    #[inline]
    fn add(&mut self, scalar: &Scalar) {
        let Scalar { style, start, end, text } = scalar;
        self.loader.verbatim(*style, Stretch::new(*start, *end), Stretch::new(text.start, text.end));
    }

    /// Reads the value that the rest of a line consists of.
    fn value(&mut self, first: usize) -> Option<()> {
        let end = match self.byte(first)? {
            b'|' => self.block_scalar(first, Style::Literal)?,
            b'>' => self.block_scalar(first, Style::Folded)?,
            _ => self.flow_node(first, 0)?,
        };
        if self.line_ends(end) { Some(()) } else { None }
    }

    /// Reads a block scalar whose text starts on the next line. Returns the place behind its header.
    fn block_scalar(&mut self, header: usize, style: Style) -> Option<usize> {
        let next_line = header + self.source.get(header..)?.find('\n')? + 1;
        let text = self.after_spaces(next_line);
        let indent = text - next_line;
        if self.byte(text)? == b'\n' || indent <= self.blocks.last()?.column {
            return None;
        }
        self.scalar_end = self.loader.block_scalar(header, style, u8::try_from(indent).ok()?.into());
        Some(header + 1 + usize::from(matches!(self.byte(header + 1)?, b'-' | b'+')))
    }

    /// Reads a scalar or a collection inside so many `brackets`. Returns the place behind it.
    #[inline]
    fn flow_node(&mut self, first: usize, brackets: usize) -> Option<usize> {
        match self.byte(first)? {
            b'[' => self.flow_collection(first, b']', brackets + 1),
            b'{' => self.flow_collection(first, b'}', brackets + 1),
            _ => {
                let scalar = self.scalar(first, brackets > 0)?;
                self.add(&scalar);
                Some(scalar.end)
            }
        }
    }

    fn flow_collection(&mut self, first: usize, closing: u8, brackets: usize) -> Option<usize> {
        if brackets > MOST_BRACKETS {
            return None;
        }
        let is_mapping = closing == b'}';
        self.loader.start(is_mapping, StructureStyle::Flow, Stretch::new(first, first + 1), None);
        let mut at = self.after_spaces(first + 1);
        while self.byte(at)? != closing {
            if is_mapping {
                let key = self.key(at, true)?;
                self.add(&key);
                at = self.after_spaces(key.end + 1);
            }
            let end = self.flow_node(at, brackets)?;
            at = self.after_spaces(end);
            match self.byte(at)? {
                b',' => at = self.after_spaces(at + 1),
                other if other == closing => {}
                _ => return None,
            }
        }
        self.loader.end(Some(Stretch::new(at, at + 1)));
        Some(at + 1)
    }

    /// The scalar at `start`, if a colon follows it.
    #[inline]
    fn key(&self, start: usize, in_brackets: bool) -> Option<Scalar> {
        self.scalar(start, in_brackets)
            .filter(|key| self.is_mark(key.end, b':') && key.end - start <= LONGEST_KEY)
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
                    if end < at {
                        return None;
                    }
                    break;
                }
                Some(b',' | b']' | b'}') if in_brackets => break,
                Some(b'[' | b'{') if in_brackets => return None,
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
