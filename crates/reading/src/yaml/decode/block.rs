//! Decodes block scalars (`|` and `>`): their indentation, folded lines and final line breaks.

use std::ops::Range;

use super::ScalarPiece;
use super::line_breaks::{is_blank_at, line_break_end, line_end};
use crate::yaml::node::YamlStyle;

/// What happens to the line breaks at the end of a block scalar.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Chomping {
    /// `|-`: all are removed.
    Strip,
    /// `|`: the one that ends the last line of content is kept.
    Clip,
    /// `|+`: all are kept.
    Keep,
}

/// A line of a block scalar that is not empty.
#[derive(Clone, Copy)]
struct ContentLine {
    end: usize,
    /// Whether the line can be joined with its neighbours: the style is `>`, and the line has no extra indentation.
    is_foldable: bool,
}

/// Calls `emit` with each piece of the block scalar whose `|` or `>` is at the start of `range`, and returns the end
/// of its content. `indent` is the indentation of the content, or `None` if there is no content.
pub(super) fn decode(
    source: &[u8],
    range: Range<usize>,
    style: YamlStyle,
    indent: Option<u16>,
    mut emit: impl FnMut(ScalarPiece<'_>),
) -> usize {
    let end = range.end;
    let indent = indent.map_or(usize::MAX, usize::from);
    let (chomping, header_end) = read_header(source, range);
    let header_line_end = line_end(source, header_end, end);
    let mut line_start = line_break_end(source, header_line_end, end).unwrap_or(header_line_end);

    // The line breaks since the last line of content. How they are decoded depends on what follows them.
    let mut pending_breaks: Vec<Range<usize>> = Vec::new();
    let mut last_line: Option<ContentLine> = None;
    loop {
        let spaces = (line_start..end).take(indent).take_while(|i| source.get(*i) == Some(&b' ')).count();
        let text_start = line_start + spaces;
        if let Some(next_line) = line_break_end(source, text_start, end) {
            pending_breaks.push(text_start..next_line);
            line_start = next_line;
            continue;
        }
        if text_start >= end || spaces < indent {
            break;
        }

        let is_foldable = style == YamlStyle::Folded && !is_blank_at(source, text_start);
        let line = ContentLine { end: line_end(source, text_start, end), is_foldable };
        if line.is_foldable && last_line.is_some_and(|last| last.is_foldable) {
            emit_folded_breaks(&pending_breaks, text_start, &mut emit);
        } else {
            emit_line_breaks(source, &pending_breaks, &mut emit);
        }
        pending_breaks.clear();
        emit(ScalarPiece::Literal(text_start..line.end));
        last_line = Some(line);

        let Some(next_line) = line_break_end(source, line.end, end) else { break };
        pending_breaks.push(line.end..next_line);
        line_start = next_line;
    }

    match chomping {
        Chomping::Keep => {}
        Chomping::Clip if last_line.is_some() => pending_breaks.truncate(1),
        Chomping::Clip | Chomping::Strip => pending_breaks.clear(),
    }
    emit_line_breaks(source, &pending_breaks, &mut emit);
    let text_end = last_line.map_or(header_end, |line| line.end);
    pending_breaks.last().map_or(text_end, |line_break| line_break.end)
}

/// Reads a header such as `|`, `>-` or `|2+` at the start of `range`. Returns its chomping and its end.
fn read_header(source: &[u8], range: Range<usize>) -> (Chomping, usize) {
    let mut chomping = Chomping::Clip;
    let mut i = range.start + 1;
    while i < range.end {
        match source.get(i) {
            Some(b'-') => chomping = Chomping::Strip,
            Some(b'+') if chomping == Chomping::Clip => chomping = Chomping::Keep,
            Some(b'+' | b'0'..=b'9') => {}
            _ => break,
        }
        i += 1;
    }
    (chomping, i)
}

/// Emits a `\n` for each of the `line_breaks`.
fn emit_line_breaks(source: &[u8], line_breaks: &[Range<usize>], emit: &mut impl FnMut(ScalarPiece<'_>)) {
    for line_break in line_breaks {
        match source.get(line_break.clone()) {
            Some(b"\n") => emit(ScalarPiece::Literal(line_break.clone())),
            _ => emit(ScalarPiece::Decoded("\n", line_break.clone())),
        }
    }
}

/// Emits the `line_breaks` before the text at `next_text` as one piece. One line break becomes a space. Of several line
/// breaks, all but the first are kept.
fn emit_folded_breaks(
    line_breaks: &[Range<usize>],
    next_text: usize,
    emit: &mut impl FnMut(ScalarPiece<'_>),
) {
    match line_breaks {
        [] => {}
        [only] => emit(ScalarPiece::Decoded(" ", only.start..next_text)),
        [first, rest @ ..] => emit(ScalarPiece::Decoded(&"\n".repeat(rest.len()), first.start..next_text)),
    }
}
