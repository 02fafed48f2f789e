//! [`Text`]: a decoded string that knows where every part of it came from.
//!
//! A value reaches Kafka through layers: YAML quotes → `${VAR:-default}` and the `.env` line that supplied it →
//! an environment variable → the properties grammar. Each layer builds its text from slices of the previous
//! one, so any part can be traced back to its bytes ([`Slice::span`]) and, if nothing was lost on the way,
//! changed there ([`Text::edit`]). An unknown part is a *hole*: one [`HOLE`] character that represents any
//! text.
//!
//! The parsers create texts, and the value types of `kraftlint_knowledge::kafka` take slices of them.

mod encoding;
mod slice;
#[cfg(test)]
mod tests;

use std::fmt;
use std::ops::Range;

use crate::source::{FileId, Span};
use arcstr::Substr;
use encoding::encode;

pub use encoding::{Edit, FileGrammar, PropertyPart, ValueEncoding};
pub use slice::{Equality, Slice, SliceBounds, Slices};

/// Represents an unknown part. A noncharacter that does not occur in configuration; if it does, it is treated
/// as unknown too.
pub const HOLE: char = '\u{fdd0}';

/// For strings that were taken from a [`Text`].
pub trait Holes {
    /// True if a part is unknown.
    fn has_hole(&self) -> bool;
}

impl Holes for str {
    #[inline]
    fn has_hole(&self) -> bool {
        // Much faster than the search: there is no hole without a non-ASCII byte.
        !self.is_ascii() && self.contains(HOLE)
    }
}

/// How a piece of a text relates to the bytes in its file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Kind {
    /// Byte for byte as in the file.
    Literal,
    /// Encoded differently; the whole source span corresponds to the whole piece.
    Escape,
    /// Unknown. The span is where the unknown part is written.
    Hole,
}

/// A part of a text that comes from one span of one file.
#[derive(Debug, Clone, Copy)]
struct Piece {
    /// Where the piece ends in the decoded string; it starts where the previous one ends.
    end: u32,
    kind: Kind,
    span: Span,
    /// 0, or 1 + index of the variable use that the piece came from.
    via: u32,
    encoding: ValueEncoding,
}

/// A use of a variable: `${NAME…}` in a file that Compose interpolates.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct VariableReference {
    /// The whole `${…}`.
    pub span: Span,
    /// The variable's name.
    pub name: Box<str>,
}

/// The origin of a plain text, stored compactly instead of as a list of pieces.
#[derive(Debug, Clone, Copy)]
enum Sole {
    /// The text is in the file unchanged, `lead` bytes after the start of its place.
    Literal { lead: u8, encoding: ValueEncoding },
    /// The text corresponds to its place as a whole.
    Escape,
}

impl Sole {
    /// The compact form of `piece` as the only piece of a text at `place`. `None` if the piece has no such form.
    #[inline]
    fn of(piece: Piece, place: Span) -> Option<Sole> {
        let Piece { end, kind, span, via: 0, encoding } = piece else { return None };
        match kind {
            Kind::Literal => {
                let lead = span.start.checked_sub(place.start).and_then(|n| u8::try_from(n).ok())?;
                let fits = span.file == place.file && span.start.checked_add(end) == Some(span.end);
                fits.then_some(Sole::Literal { lead, encoding })
            }
            Kind::Escape => (span == place).then_some(Sole::Escape),
            Kind::Hole => None,
        }
    }
}

/// The string of a text. Texts use most of kraftlint's memory, so nearly all of them have the compact form `Plain`.
#[derive(Clone)]
enum Body {
    /// One piece of ASCII characters, or nothing. It shares its bytes, usually with its file, so a copy costs nearly nothing.
    Plain(Substr),
    Pieced(Box<Pieced>),
}

/// A string that is not plain, with the origin of each piece.
#[derive(Clone, Default)]
struct Pieced {
    string: String,
    pieces: Vec<Piece>,
    /// The uses of variables in the text.
    uses: Vec<VariableReference>,
}

/// A decoded string that records, for each of its parts, which bytes of which file it came from.
///
/// Parts may be unknown, such as a variable without a value. Use [`Text::known`] to get a string that can be compared.
#[derive(Clone)]
pub struct Text {
    body: Body,
    /// The location of the whole text, including any quotes. Empty parts have no bytes of their own, so they point here.
    place: Span,
    /// The origin of the text, if it is plain and not empty.
    sole: Option<Sole>,
}

impl fmt::Display for Text {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.as_str())
    }
}

impl fmt::Debug for Text {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?}@{}..{}", self.as_str(), self.place.start, self.place.end)
    }
}

impl Text {
    /// An empty text at `place` that will be filled piece by piece.
    #[inline]
    pub fn at(place: Span) -> Text {
        Text { body: Body::Plain(Substr::new()), place, sole: None }
    }

    /// A text whose `string` is in the file at `span`, byte for byte.
    #[inline]
    pub fn literal(string: impl AsRef<str>, span: Span, encoding: ValueEncoding) -> Text {
        Text::literal_in(span, string, span, encoding)
    }

    /// Like [`Text::literal`], for a string inside a larger `place`, such as a scalar with its quotes.
    #[inline]
    pub fn literal_in(place: Span, string: impl AsRef<str>, span: Span, encoding: ValueEncoding) -> Text {
        let mut text = Text::at(place);
        text.push_literal(string.as_ref(), span, encoding);
        text
    }

    /// The ASCII text of a scalar at `place`, after `lead` bytes for a quote. The text shares the bytes of its file instead of copying
    /// them.
    #[inline]
    pub(crate) fn shared(place: Span, lead: u8, string: Substr, encoding: ValueEncoding) -> Text {
        debug_assert!(string.is_ascii());
        let sole = (!string.is_empty()).then_some(Sole::Literal { lead, encoding });
        Text { body: Body::Plain(string), place, sole }
    }

    /// A text that corresponds to `span` only as a whole, such as a decoded escape sequence. Its parts cannot be edited.
    pub fn decoded(string: impl AsRef<str>, span: Span) -> Text {
        let mut text = Text::at(span);
        text.push_decoded(string.as_ref(), span);
        text
    }

    /// A completely unknown text for `span`.
    pub fn hole(span: Span) -> Text {
        let mut text = Text::at(span);
        text.push_hole(span);
        text
    }

    fn add(&mut self, string: &str, kind: Kind, span: Span, encoding: ValueEncoding) {
        let piece = Piece { end: 0, kind, span, via: 0, encoding };
        self.push_piece(string, piece, || string.is_ascii().then(|| string.into()));
    }

    /// Appends `string` as `piece`, and sets the end of the piece. `plain` returns the string in the form for a plain text, if it has
    /// one.
    #[inline]
    fn push_piece(&mut self, string: &str, piece: Piece, plain: impl FnOnce() -> Option<Substr>) {
        if string.is_empty() {
            return;
        }
        let piece = Piece { end: cut(self.as_str().len() + string.len()), ..piece };
        if matches!((&self.body, self.sole), (Body::Plain(_), None))
            && let Some(sole) = Sole::of(piece, self.place)
            && let Some(plain) = plain()
        {
            (self.body, self.sole) = (Body::Plain(plain), Some(sole));
        } else {
            self.change_pieces(|pieced| {
                pieced.string.push_str(string);
                pieced.pieces.push(piece);
            });
        }
    }

    /// Lets `change` modify the list of pieces. A plain text is first converted to such a list.
    fn change_pieces(&mut self, change: impl FnOnce(&mut Pieced)) {
        if let Body::Plain(string) = &self.body {
            let pieces = self.sole().into_iter().collect();
            let pieced = Pieced { string: string.as_str().to_owned(), pieces, uses: Vec::new() };
            (self.body, self.sole) = (Body::Pieced(Box::new(pieced)), None);
        }
        if let Body::Pieced(pieced) = &mut self.body {
            change(pieced);
        }
    }

    /// The piece of a plain text.
    #[inline]
    fn sole(&self) -> Option<Piece> {
        let (place, end) = (self.place, cut(self.as_str().len()));
        Some(match self.sole? {
            Sole::Literal { lead, encoding } => {
                let start = place.start + u32::from(lead);
                let span = Span { file: place.file, start, end: start + end };
                Piece { end, kind: Kind::Literal, span, via: 0, encoding }
            }
            Sole::Escape => {
                Piece { end, kind: Kind::Escape, span: place, via: 0, encoding: ValueEncoding::default() }
            }
        })
    }

    /// The pieces and variable uses of the text. `None` for a plain text.
    #[inline]
    fn pieced(&self) -> Option<&Pieced> {
        if let Body::Pieced(pieced) = &self.body { Some(pieced) } else { None }
    }

    /// Appends `string`, which is in the file at `span`, byte for byte.
    pub fn push_literal(&mut self, string: &str, span: Span, encoding: ValueEncoding) {
        self.add(string, Kind::Literal, span, encoding);
    }

    /// Appends `string`, which corresponds to `span` as a whole.
    pub fn push_decoded(&mut self, string: &str, span: Span) {
        self.add(string, Kind::Escape, span, ValueEncoding::default());
    }

    /// Appends an unknown part for `span`.
    pub fn push_hole(&mut self, span: Span) {
        self.add(HOLE.encode_utf8(&mut [0; 4]), Kind::Hole, span, ValueEncoding::default());
    }

    /// Appends `slice` with its origin and its encoding.
    pub fn push(&mut self, slice: Slice<'_>) {
        self.push_via(slice, &|encoding| encoding, None);
    }

    /// Appends `slice` with its origin. `layer` maps the encoding of each piece to the encoding that it has in this text.
    pub fn push_slice(&mut self, slice: Slice<'_>, layer: impl Fn(ValueEncoding) -> ValueEncoding) {
        self.push_via(slice, &layer, None);
    }

    /// Appends `slice`, the value of a variable that is used at `usage`.
    pub fn push_use(&mut self, slice: Slice<'_>, usage: VariableReference) {
        self.push_via(slice, &|e| e, Some(usage));
    }

    fn push_via(
        &mut self,
        slice: Slice<'_>,
        layer: &dyn Fn(ValueEncoding) -> ValueEncoding,
        usage: Option<VariableReference>,
    ) {
        // An outer use replaces the inner ones.
        let outer = usage.map(|usage| self.add_use(usage));
        // Copy only the uses inside the slice. If all uses of its text were copied, each edit of a file would multiply them.
        let (mut theirs, mut ours) = (0, 0);
        for (piece, span, range) in slice.parts() {
            if outer.is_none() && piece.via != theirs {
                theirs = piece.via;
                ours = slice.text.use_of(piece).map_or(0, |inner| self.add_use(inner.clone()));
            }
            let via = outer.unwrap_or(ours);
            let string = slice.text.as_str().get(range.clone()).unwrap_or_default();
            let piece = Piece { span, via, encoding: layer(piece.encoding), ..piece };
            self.push_piece(string, piece, || match &slice.text.body {
                Body::Plain(whole) => Some(whole.substr(range)),
                Body::Pieced(_) => string.is_ascii().then(|| string.into()),
            });
        }
    }

    /// About how many bytes of memory a copy takes.
    pub(crate) fn weight(&self) -> usize {
        self.as_str().len() + self.pieced().map_or(0, |pieced| size_of_val(pieced.pieces.as_slice()))
    }

    /// Records the use of a variable, and returns the `via` for the pieces that come from it.
    fn add_use(&mut self, usage: VariableReference) -> u32 {
        self.change_pieces(|pieced| pieced.uses.push(usage));
        cut(self.pieced().map_or(0, |pieced| pieced.uses.len()))
    }

    /// The use of a variable that `piece` came from, if any.
    fn use_of(&self, piece: Piece) -> Option<&VariableReference> {
        self.pieced()?.uses.get((piece.via as usize).checked_sub(1)?)
    }

    /// The pieces that end after `from`, and where the first of them starts.
    #[inline]
    fn pieces_from(&self, from: u32) -> (impl Iterator<Item = Piece>, u32) {
        let all = self.pieced().map_or(&[][..], |p| &p.pieces);
        let first = all.partition_point(|p| p.end <= from);
        let start = first.checked_sub(1).and_then(|i| all.get(i)).map_or(0, |p| p.end);
        let sole = self.sole().filter(|p| p.end > from);
        (sole.into_iter().chain(all.get(first..).unwrap_or_default().iter().copied()), start)
    }

    /// The decoded string, with [`HOLE`] for each unknown part.
    #[inline]
    pub fn as_str(&self) -> &str {
        match &self.body {
            Body::Plain(string) => string,
            Body::Pieced(pieced) => &pieced.string,
        }
    }

    /// The whole text as a slice.
    #[inline]
    pub fn slice(&self) -> Slice<'_> {
        Slice { text: self, start: 0, end: self.as_str().len() }
    }

    /// The part of this text at `extent`.
    #[inline]
    pub fn part(&self, extent: SliceBounds) -> Slice<'_> {
        Slice { text: self, start: extent.start as usize, end: extent.end as usize }
    }

    /// The decoded string, if it is completely known.
    #[inline]
    pub fn known(&self) -> Option<&str> {
        Some(self.as_str()).filter(|string| !(self.pieced().is_some() && string.has_hole()))
    }

    /// The bytes that the text came from, or its place if it is empty.
    #[inline]
    pub fn span(&self) -> Span {
        match self.body {
            Body::Plain(_) => self.sole().map_or(self.place, |piece| piece.span),
            Body::Pieced(_) => self.slice().span(),
        }
    }

    /// The location of the whole text in its own file, including quotes.
    #[inline]
    pub fn place(&self) -> Span {
        self.place
    }

    /// Parses the trimmed text as a number. `None` if it is not a number, or if a part is unknown.
    pub fn number<N: std::str::FromStr>(&self) -> Option<N> {
        self.known()?.trim().parse().ok()
    }

    /// The file of [`Text::place`].
    pub fn file(&self) -> FileId {
        self.place.file
    }

    /// Sets the place of the whole text (for example, with its quotes).
    #[must_use]
    #[inline]
    pub fn placed(mut self, place: Span) -> Text {
        if let Some(piece) = self.sole() {
            match Sole::of(piece, place) {
                Some(sole) => self.sole = Some(sole),
                None => self.change_pieces(|_| {}),
            }
        }
        self.place = place;
        self
    }

    /// Applies `layer` to the encoding of each piece, to record a further layer of syntax that edits must escape for.
    #[must_use]
    #[inline]
    pub fn layered(mut self, layer: impl Fn(ValueEncoding) -> ValueEncoding) -> Text {
        match (&mut self.body, &mut self.sole) {
            (Body::Pieced(pieced), _) => {
                pieced.pieces.iter_mut().for_each(|p| p.encoding = layer(p.encoding))
            }
            (_, Some(Sole::Literal { encoding, .. })) => *encoding = layer(*encoding),
            _ => {}
        }
        self
    }

    /// Replaces `range` of the decoded string with `new`, encoded for each layer. `None` if that is not safe:
    /// the range has an escape or a hole, came from a variable, or `new` cannot be written there.
    pub fn edit(&self, range: Range<usize>, new: &str) -> Option<Edit> {
        let is_own = self.slice().range(range.clone()).parts().all(|(piece, _, _)| piece.via == 0);
        if is_own { self.edit_at_source(range, new) } else { None }
    }

    /// Like [`Text::edit`], but if the range came from a variable, edits the definition of that variable. Other values may use the
    /// variable, too.
    pub fn edit_at_source(&self, range: Range<usize>, new: &str) -> Option<Edit> {
        let slice = self.slice().range(range);
        let mut span: Option<Span> = None;
        let mut encoding = None;
        let via = slice.parts().next().map(|(piece, _, _)| piece.via);
        for (piece, part, _) in slice.parts() {
            if piece.kind != Kind::Literal || Some(piece.via) != via {
                return None;
            }
            if encoding.is_some_and(|e| e != piece.encoding) || span.is_some_and(|s| s.end != part.start) {
                return None;
            }
            encoding = Some(piece.encoding);
            span = Some(span.map_or(part, |s| s.cover(part)));
        }
        Some(Edit { span: span?, replacement: encode(new, encoding?)? })
    }
}

/// Converts a length to `u32`, saturating.
fn cut(n: usize) -> u32 {
    u32::try_from(n).unwrap_or(u32::MAX)
}

/// Whether `text` matches `pattern`, in which each hole is a wildcard.
pub fn fits(pattern: &str, text: &str) -> bool {
    crate::wildcard::matches(pattern, HOLE, text)
}
