//! Positions in a file: kraftlint counts bytes, and an editor counts lines and the units of an encoding.

use gen_lsp_types::{Position, Range};
use serde_json::Value;

use kraftlint_reading::source::{File, Sources, Span, stand_in};

/// What an editor counts in a line.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum PositionEncoding {
    Utf8,
    /// What every editor knows.
    #[default]
    Utf16,
    Utf32,
}

impl PositionEncoding {
    const ALL: [PositionEncoding; 3] =
        [PositionEncoding::Utf8, PositionEncoding::Utf16, PositionEncoding::Utf32];

    /// The first of those that the editor offers, because it prefers that one.
    pub(super) fn chosen(offered: Option<&Value>) -> PositionEncoding {
        let mut offered = offered.and_then(Value::as_array).into_iter().flatten().filter_map(Value::as_str);
        offered
            .find_map(|name| PositionEncoding::ALL.into_iter().find(|e| e.name() == name))
            .unwrap_or_default()
    }

    pub(super) fn name(self) -> &'static str {
        match self {
            PositionEncoding::Utf8 => "utf-8",
            PositionEncoding::Utf16 => "utf-16",
            PositionEncoding::Utf32 => "utf-32",
        }
    }

    fn width(self, c: char) -> usize {
        // The editor shows a byte that is not UTF-8 as one ordinary letter.
        let c = stand_in::char_for_display(c);
        match self {
            PositionEncoding::Utf8 => c.len_utf8(),
            PositionEncoding::Utf16 => c.len_utf16(),
            PositionEncoding::Utf32 => 1,
        }
    }

    /// The position of byte `offset`.
    pub(super) fn position(self, file: &File, offset: u32) -> Position {
        let line = file.line_of(offset);
        let start = file.line_start(line);
        let before = file.text(start..(offset as usize).max(start));
        let column: usize = before.chars().map(|c| self.width(c)).sum();
        let cut = |n: usize| u32::try_from(n).unwrap_or(u32::MAX);
        Position { line: cut(line), character: cut(column) }
    }

    /// The byte at `position`, or the nearest one before it.
    pub(super) fn offset(self, file: &File, position: Position) -> u32 {
        let line = position.line as usize;
        let start = file.line_start(line);
        let end = file.lines().get(line + 1).map_or(file.bytes().len(), |next| *next as usize);
        let text = file.text(start..end);
        let (mut offset, mut column) = (start, 0);
        for c in text.trim_end_matches(['\n', '\r']).chars() {
            column += self.width(c);
            if column > position.character as usize {
                break;
            }
            offset += c.len_utf8();
        }
        u32::try_from(offset).unwrap_or(u32::MAX)
    }

    /// The place of `span`.
    pub(super) fn range(self, sources: &Sources, span: Span) -> Range {
        let file = sources.file(span.file);
        Range { start: self.position(file, span.start), end: self.position(file, span.end) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn positions_survive_in_every_encoding() {
        let text = "\u{feff}a: \u{e9}\u{1f600}x\r\nb: 2\rc\n";
        let mut sources = Sources::default();
        let id = sources.add("a.yml", text);
        let file = sources.file(id);
        let at = |what: &str| u32::try_from(text.find(what).unwrap()).unwrap();
        for (encoding, column) in
            [(PositionEncoding::Utf8, 9), (PositionEncoding::Utf16, 6), (PositionEncoding::Utf32, 5)]
        {
            let position = encoding.position(file, at("x"));
            assert_eq!(position, Position { line: 0, character: column }, "{encoding:?}");
            assert_eq!(encoding.position(file, at("a:")), Position { line: 0, character: 0 });
            assert_eq!(encoding.position(file, at("2")), Position { line: 1, character: 3 });
            assert_eq!(encoding.position(file, at("c\n")), Position { line: 2, character: 0 });
            for (i, _) in text.char_indices().filter(|(i, c)| *i > 0 && !matches!(c, '\n' | '\r')) {
                let offset = u32::try_from(i).unwrap();
                assert_eq!(encoding.offset(file, encoding.position(file, offset)), offset, "{encoding:?}");
            }
            // Behind the end of a line, and behind the last line.
            assert_eq!(encoding.offset(file, Position { line: 1, character: 99 }), at("\rc"));
            assert_eq!(encoding.offset(file, Position { line: 9, character: 0 }) as usize, text.len());
        }
    }

    #[test]
    fn a_character_of_latin_1_is_one_column() {
        let mut sources = Sources::default();
        let id = sources.add("a.properties", *b"a=\xe9\xe8x");
        let position = PositionEncoding::Utf16.position(sources.file(id), 10);
        assert_eq!(position, Position { line: 0, character: 4 });
        assert_eq!(PositionEncoding::Utf16.offset(sources.file(id), position), 10);
    }

    #[test]
    fn the_editor_prefers_an_encoding() {
        let chosen = |offered: Value| PositionEncoding::chosen(Some(&offered));
        assert_eq!(chosen(serde_json::json!(["utf-7", "utf-32", "utf-8"])), PositionEncoding::Utf32);
        assert_eq!([chosen(Value::Null), PositionEncoding::chosen(None)], [PositionEncoding::Utf16; 2]);
    }
}
