//! Locations in the files of a run.

use std::ops::Range;

/// A file of this run, identified by its index in [`Sources`](super::Sources).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct FileId(pub u32);

/// A byte range in one file, referring to [`File::bytes`](super::File::bytes). The range may be empty.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Span {
    /// The file that contains the range.
    pub file: FileId,
    /// The offset of the first byte.
    pub start: u32,
    /// The offset after the last byte.
    pub end: u32,
}

impl Span {
    /// Creates the span of `range` in `file`. A reversed range gives an empty span.
    ///
    /// Offsets saturate at 4 GiB, which is far above [`SIZE_LIMIT`](super::SIZE_LIMIT).
    pub fn new(file: FileId, range: Range<usize>) -> Span {
        let to_u32 = |offset: usize| u32::try_from(offset).unwrap_or(u32::MAX);
        Span { file, start: to_u32(range.start), end: to_u32(range.end.max(range.start)) }
    }

    /// Returns the byte range, for slicing.
    pub fn range(self) -> Range<usize> {
        self.start as usize..self.end as usize
    }

    /// Returns `true` if the span has no bytes.
    pub fn is_empty(self) -> bool {
        self.start >= self.end
    }

    /// Returns the smallest span that covers both spans, or `self` if they are in different files.
    pub fn cover(self, other: Span) -> Span {
        if self.file != other.file {
            return self;
        }
        Span { file: self.file, start: self.start.min(other.start), end: self.end.max(other.end) }
    }

    /// Returns `true` if `other` is entirely inside this span.
    pub fn contains(self, other: Span) -> bool {
        self.file == other.file && self.start <= other.start && other.end <= self.end
    }
}
