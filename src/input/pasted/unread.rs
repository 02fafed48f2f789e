//! Finds what is plainly about Kafka, but is in no piece.

use super::lines::PastedLine;
use super::pattern::LazyPattern;
use super::piece::PastedPiece;
use super::shape::LineShape;
use kraftlint_reading::hash::HashSet;

static JAAS: LazyPattern = LazyPattern::new(r"^\s*(?:\w+\.)?Kafka(?:Server|Client)\s*\{");
/// After a backtick, a sentence only names the tool.
static TOOL: LazyPattern = LazyPattern::new(r#"^[^`#]*\bkafka-[a-z-]+(?:\.sh|\.bat)?"?\s+(?:--|\\$)"#);

/// Some lines that nothing checks.
pub(super) struct UnreadLines {
    pub(super) what: &'static str,
    /// The first and the last one.
    pub(super) bounds: (usize, usize),
}

pub(super) fn find(lines: &[PastedLine<'_>], pieces: &[PastedPiece<'_>]) -> Vec<UnreadLines> {
    let taken = HashSet::from_iter(pieces.iter().flat_map(|piece| &piece.lines).map(|line| line.number));
    let mut found = Vec::new();
    for diff in lines.split(|line| line.shape != LineShape::Diff) {
        let bounds = diff.first().zip(diff.last()).map(|(first, last)| (first.number, last.number));
        found.extend(bounds.map(|bounds| UnreadLines { what: "a diff", bounds }));
    }

    let mut rest = lines.iter().peekable();
    while let Some(first) = rest.next() {
        let (what, goes_on): (_, fn(&PastedLine<'_>) -> bool) = match first.text {
            _ if taken.contains(&first.number) || first.shape == LineShape::Diff => continue,
            text if JAAS.is_match(text) => ("JAAS", |line| !line.text.trim_end().ends_with("};")),
            text if TOOL.is_match(text) => ("commands of clients", |line| line.is_continued()),
            _ => continue,
        };

        let mut last = first;
        while let Some(next) = rest.next_if(|next| goes_on(last) && !next.shape.is_border()) {
            last = next;
        }
        found.push(UnreadLines { what, bounds: (first.number, last.number) });
    }
    found
}
