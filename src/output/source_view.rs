//! One source file, with the indexes that the output formats need to report positions in it.

use std::cell::OnceCell;
use std::ops::Range;
use std::rc::Rc;

use super::line_hash::LineHashes;
use kraftlint_checks::diagnostic::Secrets;
use kraftlint_reading::source::{File, FileId};

/// The size in bytes of the blocks for which character counts are precomputed. Counting from the start of the line
/// would be slow for a file that is one long line.
const BLOCK_SIZE: usize = 4096;

/// A source file with its secrets and cached indexes. The methods that decide what to mask are in `shown.rs`.
pub(super) struct SourceView<'r> {
    pub(super) id: FileId,
    pub(super) file: &'r File,
    pub(super) secrets: Rc<Secrets<'r>>,
    /// The byte ranges of the words that are not known to be harmless, and so may be secrets.
    pub(super) suspect_words: OnceCell<Vec<Range<usize>>>,
    /// The byte ranges of the [private parts](kraftlint_checks::diagnostic::mask::private_parts()), such as the paths of URLs.
    pub(super) private_parts: OnceCell<Vec<Range<usize>>>,
    hashes: OnceCell<LineHashes>,
    /// The number of characters that start before each block of [`BLOCK_SIZE`] bytes. Empty for an ASCII file.
    characters_before_block: Vec<u32>,
}

impl<'r> SourceView<'r> {
    pub(super) fn new(id: FileId, file: &'r File, secrets: Rc<Secrets<'r>>) -> SourceView<'r> {
        let bytes = file.bytes();
        let mut characters_before_block = Vec::new();
        if !bytes.is_ascii() {
            let mut sum = 0u32;
            for block in bytes.chunks(BLOCK_SIZE) {
                characters_before_block.push(sum);
                sum += u32::try_from(count_characters(block)).unwrap_or(0);
            }
            characters_before_block.push(sum);
        }
        SourceView {
            id,
            file,
            secrets,
            suspect_words: OnceCell::new(),
            private_parts: OnceCell::new(),
            hashes: OnceCell::new(),
            characters_before_block,
        }
    }

    /// Returns the number of characters that start before the byte `offset`.
    fn characters_before(&self, offset: usize) -> usize {
        let Some(sum) = self.characters_before_block.get(offset / BLOCK_SIZE) else { return offset };
        let block = self.file.bytes().get(offset / BLOCK_SIZE * BLOCK_SIZE..offset).unwrap_or_default();
        *sum as usize + count_characters(block)
    }

    /// Returns the 1-based line and column of `offset`, like [`File::position`], but without scanning the whole line.
    pub(super) fn position(&self, offset: u32) -> (usize, usize) {
        let offset = (offset as usize).min(self.file.bytes().len());
        let line = self.file.line_of(u32::try_from(offset).unwrap_or(u32::MAX));
        let start = self.file.line_start(line).min(offset);
        (line + 1, self.characters_before(offset) - self.characters_before(start) + 1)
    }

    /// Returns the 1-based line and column of `offset`. The column counts bytes, including a byte order mark.
    pub(super) fn byte_position(&self, offset: u32) -> (usize, usize) {
        let line = self.file.line_of(offset);
        let start = self.file.lines().get(line).map_or(0, |start| *start);
        (
            line + 1,
            self.file.reported_offset(offset).saturating_sub(self.file.reported_offset(start)) as usize + 1,
        )
    }

    /// Returns the byte range of the 0-based `line`, without its line ending.
    pub(super) fn line_range(&self, line: usize) -> Range<usize> {
        let (bytes, lines) = (self.file.bytes(), self.file.lines());
        let start = lines.get(line).map_or(bytes.len(), |start| *start as usize);
        let mut end = lines.get(line + 1).map_or(bytes.len(), |start| *start as usize).max(start);
        while end > start && matches!(bytes.get(end - 1), Some(b'\n' | b'\r')) {
            end -= 1;
        }
        start..end
    }

    /// Returns GitHub's fingerprint of the line at `offset`, or `None` if the fingerprint would depend on a secret.
    pub(super) fn line_hash(&self, offset: u32) -> Option<&str> {
        let hashes = self.hashes.get_or_init(|| LineHashes::new(self.id, self.file, &self.secrets));
        let (line, _) = self.position(offset);
        hashes.get(line)
    }
}

/// Counts the characters that start in `bytes`: every byte except UTF-8 continuation bytes (`10xxxxxx`).
fn count_characters(bytes: &[u8]) -> usize {
    bytes.iter().filter(|byte| **byte & 0xc0 != 0x80).count()
}

#[cfg(test)]
mod tests {
    use super::*;
    use kraftlint_reading::source::Sources;

    #[test]
    fn positions_are_those_of_the_file() {
        let mut sources = Sources::default();
        let text = "\u{feff}größe=1\r\nx".repeat(700);
        let id = sources.add("a", text.as_bytes());
        let view = SourceView::new(id, sources.file(id), Rc::new(Secrets::new(&sources)));
        for offset in (0..text.len()).filter(|i| text.is_char_boundary(*i) && *i != 1 && *i != 2) {
            let offset = u32::try_from(offset).unwrap();
            assert_eq!(view.position(offset), sources.file(id).position(offset), "{offset}");
        }
    }
}
