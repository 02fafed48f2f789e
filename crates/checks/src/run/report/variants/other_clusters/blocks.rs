//! The blocks of a file, by their indentation. Whoever reads one line of a block also gets a line that is added to it.

use crate::base::prelude::*;
use kraftlint_reading::source::{File, Sources};

/// The lines around the start of `place` that are indented at least `depth` columns. For a depth of 0, that is the whole file.
pub(super) fn block_around(sources: &Sources, place: Span, depth: usize) -> Span {
    let file = sources.file(place.file);
    if depth == 0 {
        return Span::new(place.file, 0..file.bytes().len());
    }

    let own = file.line_of(place.start);
    let is_inside = |line: &usize| indentation(line_text(file, *line)).is_none_or(|found| found >= depth);
    let first = (0..own).rev().take_while(is_inside).last().unwrap_or(own);
    let last = (own + 1..file.lines().len()).take_while(is_inside).last().unwrap_or(own);
    Span::new(place.file, line_start(file, first)..line_start(file, last + 1))
}

/// The block that has the line of `entry` as one of its own entries.
pub(super) fn block_of(sources: &Sources, entry: Span) -> Span {
    let file = sources.file(entry.file);
    let depth = indentation(line_text(file, file.line_of(entry.start)));
    block_around(sources, entry, depth.unwrap_or(0))
}

/// The whole line in which `place` starts.
pub(super) fn line_around(sources: &Sources, place: Span) -> Span {
    let file = sources.file(place.file);
    let line = file.line_of(place.start);
    Span::new(place.file, line_start(file, line)..line_start(file, line + 1))
}

/// The blocks that merge `block` with `<<`. They may replace each of its entries, and still get a new one.
pub(super) fn merging_blocks(sources: &Sources, block: Span) -> Vec<Span> {
    let file = sources.file(block.file);
    let Some(anchor) = anchor_above(file, block) else { return Vec::new() };
    let alias = format!("*{anchor}");

    let mut found = Vec::new();
    for line in 0..file.lines().len() {
        let text = String::from_utf8_lossy(line_text(file, line));
        if text.contains("<<") && text.split([' ', ',', '[', ']', '\r', '\n']).any(|word| word == alias) {
            let start = line_start(file, line);
            found.push(block_of(sources, Span::new(block.file, start..start)));
        }
    }
    found
}

/// `env` for a block below `environment: &env`.
fn anchor_above(file: &File, block: Span) -> Option<&str> {
    let heading = line_text(file, file.line_of(block.start).checked_sub(1)?);
    str::from_utf8(heading).ok()?.split_whitespace().find_map(|word| word.strip_prefix('&'))
}

/// `None` for an empty line or a comment, which end no block.
fn indentation(line: &[u8]) -> Option<usize> {
    let text = line.trim_ascii_start();
    (!text.is_empty() && !text.starts_with(b"#")).then_some(line.len() - text.len())
}

fn line_text(file: &File, line: usize) -> &[u8] {
    file.bytes().get(line_start(file, line)..line_start(file, line + 1)).unwrap_or_default()
}

fn line_start(file: &File, line: usize) -> usize {
    file.lines().get(line).map_or(file.bytes().len(), |start| *start as usize)
}
