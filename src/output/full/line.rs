//! A source line as it is shown: masked, without tabs and control characters, and cut to windows around its marks if it is long.

use std::ops::Range;

use super::super::wrap::{TAB, columns};
use super::super::{View, is_control};
use kraftlint_checks::diagnostic::Diagnostic;
use kraftlint_reading::source::stand_in;

/// Appends a line as it is shown, and returns where each of `marks` (sorted) is in `out`. `gap` stands for what is left out.
pub(super) fn draw(
    view: &View<'_>,
    d: &Diagnostic,
    line: Range<usize>,
    marks: &[Range<usize>],
    room: usize,
    gap: &str,
    out: &mut String,
) -> Vec<Range<usize>> {
    let line = without_indent_if_long(view, line, marks, room);
    let pieces = pieces(view, line.clone(), marks, room);
    // Where each byte that begins a shown character stands in `out`.
    let mut map: Vec<(usize, usize)> = Vec::new();
    let mut column = 0;
    let mut next = line.start;
    for piece in pieces {
        let mut secret = view.hidden(piece.clone(), d).into_iter().peekable();
        if piece.start > next {
            out.push_str(gap);
            column += gap.chars().count();
        }
        next = piece.end;
        let mut at = piece.start;
        while at < piece.end {
            let (c, length) = character(view, at);
            while secret.next_if(|s| s.end <= at).is_some() {}
            map.push((at, out.len()));
            if secret.peek().is_some_and(|s| s.start <= at) {
                out.push('*');
                column += 1;
            } else if c == '\t' {
                let spaces = TAB - column % TAB;
                out.extend(std::iter::repeat_n(' ', spaces));
                column += spaces;
            } else if at >= view.file.content().byte_order_mark_len() {
                out.push(if is_control(c) { char::REPLACEMENT_CHARACTER } else { c });
                column += columns(c);
            }
            at += length;
        }
        map.push((piece.end, out.len()));
    }
    if next < line.end {
        out.push_str(gap);
    }
    let place = |offset: usize| {
        let i = map.partition_point(|(byte, _)| *byte < offset);
        map.get(i).or(map.last()).map_or(out.len(), |(_, at)| *at)
    };
    marks.iter().map(|m| place(m.start)..place(m.end).max(place(m.start))).collect()
}

/// The key says more than the blanks before it.
fn without_indent_if_long(
    view: &View<'_>,
    line: Range<usize>,
    marks: &[Range<usize>],
    room: usize,
) -> Range<usize> {
    if forward(view, line.start, line.end, room) == line.end {
        return line;
    }
    let before = view.file.bytes().get(line.start..marks.first().map_or(line.end, |mark| mark.start));
    let indent = before.unwrap_or_default().iter().take_while(|byte| matches!(byte, b' ' | b'\t')).count();
    line.start + indent..line.end
}

/// The character at byte `at` and its length.
fn character(view: &View<'_>, at: usize) -> (char, usize) {
    let text = view.file.as_str();
    let outside = if at < text.len() { char::REPLACEMENT_CHARACTER } else { ' ' };
    text.get(at..)
        .and_then(|rest| rest.chars().next())
        .map_or((outside, 1), |c| (stand_in::char_for_display(c), c.len_utf8()))
}

/// The parts of a line that are shown: all of it if there is room, else windows around the marks.
fn pieces(view: &View<'_>, line: Range<usize>, marks: &[Range<usize>], room: usize) -> Vec<Range<usize>> {
    if forward(view, line.start, line.end, room) == line.end {
        return vec![line];
    }
    if marks.is_empty() {
        let end = forward(view, line.start, line.end, room.saturating_sub(3));
        return Vec::from([Range { start: line.start, end }]);
    }
    // Three columns at each end show that text was left out; several marks share the rest.
    let share = (room.saturating_sub(6) / marks.len()).max(20);
    let mut pieces: Vec<Range<usize>> = Vec::new();
    for mark in marks {
        let mut end = forward(view, mark.start, line.end, share - share / 4);
        // What the end of the line does not need goes to its start.
        let mut start = backward(view, end, line.start, share).min(mark.start);
        if start - line.start <= 3 {
            start = line.start;
        }
        if line.end - end <= 3 {
            end = line.end;
        }
        match pieces.last_mut() {
            Some(last) if start <= last.end + 3 => last.end = last.end.max(end),
            _ => pieces.push(start..end),
        }
    }
    pieces
}

/// The byte that is at most `room` columns after `at`, not after `end`.
fn forward(view: &View<'_>, mut at: usize, end: usize, room: usize) -> usize {
    let mut used = 0;
    while at < end {
        let (c, length) = character(view, at);
        used += columns(c);
        if used > room {
            break;
        }
        at += length;
    }
    at.min(end)
}

/// The byte that is at most `room` columns before `at`, not before `start`.
fn backward(view: &View<'_>, mut at: usize, start: usize, room: usize) -> usize {
    let mut used = 0;
    while at > start {
        let mut before = at - 1;
        while before > start && view.file.bytes().get(before).is_some_and(|b| b & 0xc0 == 0x80) {
            before -= 1;
        }
        used += columns(character(view, before).0);
        if used > room {
            break;
        }
        at = before;
    }
    at
}
