//! A piece as an ordinary file, and the way back from its bytes to those of the text.

use std::borrow::Cow;
use std::ops::Range;

use super::lines::PastedLine;
use super::piece::{PastedPiece, PieceKind};
use super::{caption, placeholders, sentences, yaml};
use kraftlint_model::uncertainty::partial_input::PartialFile;

/// It has two bytes.
pub(super) const NO_BREAK: char = '\u{a0}';

#[derive(Debug, Clone)]
pub(super) struct PieceFile {
    /// Below the name of the text, as if that were a folder.
    pub(super) name: String,
    pub(super) text: String,
    pub(super) caveat: PartialFile,
    pub(super) rows: Vec<CopiedRange>,
    /// Where its borrowed lines start.
    pub(super) own_end: usize,
    /// A new line would need a margin, or another indentation.
    pub(super) has_margins: bool,
}

/// Bytes that the file has from the text.
#[derive(Debug, Clone)]
pub(super) struct CopiedRange {
    pub(super) own: Range<usize>,
    pub(super) in_text: usize,
    /// No fix may touch it.
    pub(super) may_be_sentence: bool,
}

impl PieceFile {
    pub(super) fn new(name: String, piece: &PastedPiece<'_>) -> PieceFile {
        let text = yaml::header(piece.level, service(piece));
        let mut file = PieceFile {
            name,
            text,
            caveat: piece.caveat.clone(),
            rows: Vec::new(),
            own_end: 0,
            has_margins: false,
        };
        piece.lines.iter().for_each(|line| file.push(line, piece));
        file.own_end = file.text.len();
        piece.borrowed.iter().for_each(|line| file.push(line, piece));
        for (key, value) in &piece.from_sample {
            file.text.extend([key, "=", value, "\n"]);
        }
        file
    }

    fn push(&mut self, line: &PastedLine<'_>, piece: &PastedPiece<'_>) {
        // Web pages indent with no-break spaces.
        let is_plain = line.text.chars().take(line.indent()).all(|blank| blank.is_ascii());
        let (indent, text) = if is_plain { (0, line.text) } else { (line.indent(), line.text.trim_start()) };
        let indent = indent + line.padding + 2 * piece.level;
        self.has_margins |= line.has_margin || indent > 0;
        self.text.extend(std::iter::repeat_n(' ', indent));

        let start = self.text.len();
        let masked = placeholders::mask(&with_slashes(text, piece.kind), piece.kind, piece.is_template);
        match piece.kind {
            PieceKind::Compose | PieceKind::Script => self.text += &masked.replace(NO_BREAK, "  "),
            _ => self.text += &masked,
        }
        self.rows.push(CopiedRange {
            own: start..self.text.len(),
            in_text: line.start + line.text.len() - text.len(),
            may_be_sentence: sentences::may_be_one(line, piece.kind),
        });
        self.text.push('\n');
    }

    pub(super) fn may_have_sentence_at(&self, range: &Range<usize>) -> bool {
        let rows = self.rows.iter().skip(self.rows.partition_point(|row| row.own.end < range.start));
        rows.take_while(|row| row.own.start < range.end.max(range.start + 1)).any(|row| row.may_be_sentence)
    }

    /// The place of these bytes in the text. What was added to the file counts as the start of the next row.
    pub(super) fn in_text(&self, range: Range<usize>) -> Range<usize> {
        let [start, end] = [range.start, range.end].map(|offset| {
            let row =
                self.rows.get(self.rows.partition_point(|row| row.own.end < offset)).or(self.rows.last());
            row.map_or(0, |row| row.in_text + offset.clamp(row.own.start, row.own.end) - row.own.start)
        });
        start..end.max(start)
    }
}

/// A service whose name is not shown is taken to have the one that its settings use.
fn service<'t>(piece: &PastedPiece<'t>) -> &'t str {
    let voters = piece.quorum().into_iter().flat_map(|list| list.split(','));
    let own = voters.filter(|voter| voter.split('@').next() == piece.ids().first().copied());
    let addresses = own.chain(piece.values(&["advertised.listeners", "listeners"]).iter().copied());
    addresses.flat_map(caption::hosts_in).find(|host| !host.contains('.')).unwrap_or("kafka")
}

/// The line with slashes in the paths of a command for Windows. A shell would drop its backslashes.
fn with_slashes(line: &str, kind: PieceKind) -> Cow<'_, str> {
    if kind != PieceKind::Script || !line.contains(".bat") {
        return Cow::Borrowed(line);
    }
    let (command, end) = line.split_at(line.trim_end_matches('\\').len());
    Cow::Owned(command.replace('\\', "/") + end)
}
