//! Finds what is plainly about Kafka, but is in no piece.

use super::lines::Line;
use super::pattern::Pattern;
use super::piece::Piece;
use super::shape::Shape;
use kraftlint_reading::hash::HashSet;

static JAAS: Pattern = Pattern::new(r"^\s*(?:\w+\.)?Kafka(?:Server|Client)\s*\{");
/// After a backtick, a sentence only names the tool.
static TOOL: Pattern = Pattern::new(r#"^[^`#]*\bkafka-[a-z-]+(?:\.sh|\.bat)?"?\s+(?:--|\\$)"#);

/// Some lines that nothing checks.
pub(super) struct Unread {
    pub(super) what: &'static str,
    /// The first and the last one.
    pub(super) bounds: (usize, usize),
}

pub(super) fn find(lines: &[Line<'_>], pieces: &[Piece<'_>]) -> Vec<Unread> {
    let taken = HashSet::from_iter(pieces.iter().flat_map(|piece| &piece.lines).map(|line| line.number));
    let mut found = Vec::new();
    for diff in lines.split(|line| line.shape != Shape::Diff) {
        let bounds = diff.first().zip(diff.last()).map(|(first, last)| (first.number, last.number));
        found.extend(bounds.map(|bounds| Unread { what: "a diff", bounds }));
    }

    let mut rest = lines.iter().peekable();
    while let Some(first) = rest.next() {
        let (what, goes_on): (_, fn(&Line<'_>) -> bool) = match first.text {
            _ if taken.contains(&first.number) || first.shape == Shape::Diff => continue,
            text if JAAS.is_match(text) => ("JAAS", |line| !line.text.trim_end().ends_with("};")),
            text if TOOL.is_match(text) => ("commands of clients", |line| line.is_continued()),
            _ => continue,
        };

        let mut last = first;
        while let Some(next) = rest.next_if(|next| goes_on(last) && !next.shape.is_border()) {
            last = next;
        }
        found.push(Unread { what, bounds: (first.number, last.number) });
    }
    found
}
