//! [`Text`]: a decoded string that knows where every part of it came from.
//!
//! A value reaches Kafka through layers: YAML quotes → `${VAR:-default}` and the `.env` line that supplied it →
//! an environment variable → the properties grammar. Each layer builds its text from slices of the previous
//! one, so any part can be traced back to its bytes ([`Slice::span`]) and, if nothing was lost on the way,
//! changed there ([`Text::edit`]). An unknown part is a *hole*: one [`HOLE`] character that represents any
//! text.
//!
//! The parsers create texts, and the value types of `kafka` take slices of them.

mod encoding;
mod slice;
#[cfg(test)]
mod tests;

use std::fmt;
use std::ops::Range;

use crate::source::{FileId, Span};
use arcstr::Substr;
use encoding::encode;

pub use encoding::{Base, Edit, Encoding, Part};
pub use slice::{Extent, Same, Slice, Slices};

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

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Kind {
    /// Byte for byte as in the file.
    Literal,
    /// Encoded differently; the whole source span corresponds to the whole piece.
    Escape,
    /// Unknown; the span is its place.
    Hole,
}

#[derive(Debug, Clone, Copy)]
struct Piece {
    /// Where the piece ends in the decoded string; it starts where the previous one ends.
    end: u32,
    kind: Kind,
    span: Span,
    /// 0, or 1 + index of the variable use that the piece came from.
    via: u32,
    encoding: Encoding,
}

/// A use of a variable: `${NAME…}` in a file that Compose interpolates.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Use {
    /// The whole `${…}`.
    pub span: Span,
    /// The variable's name.
    pub name: Box<str>,
}

/// The origin of a plain text: a single word instead of a list of pieces.
#[derive(Debug, Clone, Copy)]
enum Sole {
    /// Unchanged, this many bytes after the start of the text's place.
    Literal { lead: u8, encoding: Encoding },
    /// The place as a whole corresponds to it.
    Escape,
}

impl Sole {
    /// `piece` as the only one of a text at `place`, if it can be expressed like that.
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

/// The string of a text. Texts use most of the memory, so nearly all of them are plain.
#[derive(Clone)]
enum Body {
    /// One piece of ASCII characters, or nothing. It shares its bytes, usually with its file, so a copy costs nearly nothing.
    Plain(Substr),
    Pieced(Box<Pieced>),
}

/// Any other string, with its origin.
#[derive(Clone, Default)]
struct Pieced {
    string: String,
    pieces: Vec<Piece>,
    /// The uses of variables in the text.
    uses: Vec<Use>,
}

/// A decoded string with its origin. See the module's documentation.
#[derive(Clone)]
pub struct Text {
    body: Body,
    /// The place of the whole text, which empty parts need.
    place: Span,
    /// Its origin, if it is plain and not empty.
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

    /// A text that is unchanged at `span`.
    #[inline]
    pub fn literal(string: impl AsRef<str>, span: Span, encoding: Encoding) -> Text {
        Text::literal_in(span, string, span, encoding)
    }

    /// A text that is unchanged at `span`, and whose whole (for example, with its quotes) is at `place`.
    #[inline]
    pub fn literal_in(place: Span, string: impl AsRef<str>, span: Span, encoding: Encoding) -> Text {
        let mut text = Text::at(place);
        text.push_literal(string.as_ref(), span, encoding);
        text
    }

    /// The ASCII text of a scalar at `place`, after `lead` bytes for a quote. It is not copied from its file.
    #[inline]
    pub(crate) fn shared(place: Span, lead: u8, string: Substr, encoding: Encoding) -> Text {
        debug_assert!(string.is_ascii());
        let sole = (!string.is_empty()).then_some(Sole::Literal { lead, encoding });
        Text { body: Body::Plain(string), place, sole }
    }

    /// A text that corresponds to `span` as a whole.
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

    fn add(&mut self, string: &str, kind: Kind, span: Span, encoding: Encoding) {
        let piece = Piece { end: 0, kind, span, via: 0, encoding };
        self.push_piece(string, piece, || string.is_ascii().then(|| string.into()));
    }

    /// Appends `string` as `piece`, whose end is set here. `plain` gives the same string for a plain text, if it can be one.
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

    /// Changes its pieces; a plain text becomes the first of them.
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
                Piece { end, kind: Kind::Escape, span: place, via: 0, encoding: Encoding::default() }
            }
        })
    }

    /// Its pieces and uses, unless it is plain.
    #[inline]
    fn pieced(&self) -> Option<&Pieced> {
        if let Body::Pieced(pieced) = &self.body { Some(pieced) } else { None }
    }

    /// Appends `string`, which is unchanged at `span`.
    pub fn push_literal(&mut self, string: &str, span: Span, encoding: Encoding) {
        self.add(string, Kind::Literal, span, encoding);
    }

    /// Appends `string`, which corresponds to `span` as a whole.
    pub fn push_decoded(&mut self, string: &str, span: Span) {
        self.add(string, Kind::Escape, span, Encoding::default());
    }

    /// Appends an unknown part for `span`.
    pub fn push_hole(&mut self, span: Span) {
        self.add(HOLE.encode_utf8(&mut [0; 4]), Kind::Hole, span, Encoding::default());
    }

    /// Appends `slice` with its origin and its encoding.
    pub fn push(&mut self, slice: Slice<'_>) {
        self.push_via(slice, &|encoding| encoding, None);
    }

    /// Appends `slice` with its origin. `layer` returns what this layer adds to its encoding.
    pub fn push_slice(&mut self, slice: Slice<'_>, layer: impl Fn(Encoding) -> Encoding) {
        self.push_via(slice, &layer, None);
    }

    /// Appends `slice`, the value of a variable that is used at `usage`.
    pub fn push_use(&mut self, slice: Slice<'_>, usage: Use) {
        self.push_via(slice, &|e| e, Some(usage));
    }

    fn push_via(&mut self, slice: Slice<'_>, layer: &dyn Fn(Encoding) -> Encoding, usage: Option<Use>) {
        // An outer use replaces the inner ones.
        let outer = usage.map(|usage| self.add_use(usage));
        // Only the uses inside the slice come along. With all uses of its text, each edit of a file would multiply them.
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

    /// Returns the `via` for its pieces.
    fn add_use(&mut self, usage: Use) -> u32 {
        self.change_pieces(|pieced| pieced.uses.push(usage));
        cut(self.pieced().map_or(0, |pieced| pieced.uses.len()))
    }

    /// The use of a variable that one of its pieces came from.
    fn use_of(&self, piece: Piece) -> Option<&Use> {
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
    pub fn part(&self, extent: Extent) -> Slice<'_> {
        Slice { text: self, start: extent.start as usize, end: extent.end as usize }
    }

    /// The decoded string, if it is completely known.
    #[inline]
    pub fn known(&self) -> Option<&str> {
        Some(self.as_str()).filter(|string| !(self.pieced().is_some() && string.has_hole()))
    }

    /// The bytes it came from, or the place where it would be.
    #[inline]
    pub fn span(&self) -> Span {
        match self.body {
            Body::Plain(_) => self.sole().map_or(self.place, |piece| piece.span),
            Body::Pieced(_) => self.slice().span(),
        }
    }

    /// The place of the whole text in its own file, including quotes.
    #[inline]
    pub fn place(&self) -> Span {
        self.place
    }

    /// The number that it is, blanks aside, if all of it is known.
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

    /// Sets what another layer adds to the encoding of the text.
    #[must_use]
    #[inline]
    pub fn layered(mut self, layer: impl Fn(Encoding) -> Encoding) -> Text {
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

    /// The same, but if the range came from a variable, changes the place that sets it. Other values may use that variable, too.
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

fn cut(n: usize) -> u32 {
    u32::try_from(n).unwrap_or(u32::MAX)
}

/// Does a text fit a pattern? A hole stands for any text.
pub fn fits(pattern: &str, text: &str) -> bool {
    let mut parts = pattern.split(HOLE);
    let Some(rest) = parts.next().and_then(|start| text.strip_prefix(start)) else { return false };
    let Some(end) = parts.next_back() else { return rest.is_empty() };
    parts.try_fold(rest, |rest, part| Some(rest.split_once(part)?.1)).is_some_and(|rest| rest.ends_with(end))
}
