//! Decodes bytes to text, taking byte order marks into account.

use std::sync::Arc;

use arcstr::ArcStr;

/// The contents of a file.
#[derive(Debug, Clone)]
pub enum Content {
    /// It is UTF-8.
    Text(ArcStr),
    /// It was UTF-16, which PowerShell and old editors write; here it is converted to UTF-8.
    Utf16(ArcStr, Utf16),
    /// Neither.
    Bytes(Arc<[u8]>),
}

/// The UTF-16 variant of a file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Utf16 {
    /// The high byte comes first.
    pub is_big_endian: bool,
    /// It starts with a byte order mark. Without one, Compose does not recognise UTF-16.
    pub has_mark: bool,
}

impl From<Vec<u8>> for Content {
    fn from(bytes: Vec<u8>) -> Content {
        if let Some((text, form)) = Utf16::of(&bytes).and_then(|form| Some((form.decode(&bytes)?, form))) {
            return Content::Utf16(text.into(), form);
        }
        match String::from_utf8(bytes) {
            Ok(text) => Content::Text(text.into()),
            Err(error) => Content::Bytes(error.into_bytes().into()),
        }
    }
}

impl Content {
    /// Its bytes as on disk; for UTF-16, the same text in UTF-8.
    pub fn bytes(&self) -> &[u8] {
        match self {
            Content::Text(text) | Content::Utf16(text, _) => text.as_bytes(),
            Content::Bytes(bytes) => bytes,
        }
    }

    /// Its variant, if it is UTF-16.
    pub fn utf16(&self) -> Option<Utf16> {
        if let Content::Utf16(_, form) = self { Some(*form) } else { None }
    }

    /// Converts `bytes`, a changed version of [`Content::bytes`], to what must be written to disk.
    pub fn on_disk(&self, bytes: Vec<u8>) -> Vec<u8> {
        match self.utf16() {
            Some(form) => form.encode(&String::from_utf8_lossy(&bytes)),
            None => bytes,
        }
    }
}

impl Utf16 {
    /// Guesses from the first characters: a mark, or ASCII letters with a zero byte each.
    fn of(bytes: &[u8]) -> Option<Utf16> {
        let (is_big_endian, has_mark) = match bytes {
            [0xff, 0xfe, ..] => (false, true),
            [0xfe, 0xff, ..] => (true, true),
            [1..=0x7f, 0, 1..=0x7f, 0, ..] => (false, false),
            [0, 1..=0x7f, 0, 1..=0x7f, ..] => (true, false),
            _ => return None,
        };
        bytes.len().is_multiple_of(2).then_some(Utf16 { is_big_endian, has_mark })
    }

    /// The text, including its mark; `None` if it is not UTF-16 after all.
    fn decode(self, bytes: &[u8]) -> Option<String> {
        let units = bytes.as_chunks().0.iter().map(|pair: &[u8; 2]| {
            if self.is_big_endian { u16::from_be_bytes(*pair) } else { u16::from_le_bytes(*pair) }
        });
        char::decode_utf16(units).collect::<Result<String, _>>().ok()
    }

    fn encode(self, text: &str) -> Vec<u8> {
        let bytes = |unit: u16| if self.is_big_endian { unit.to_be_bytes() } else { unit.to_le_bytes() };
        text.encode_utf16().flat_map(bytes).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_and_writes_utf16() {
        let bytes = |units: &str, big: bool| {
            let pair = |u: u16| if big { u.to_be_bytes() } else { u.to_le_bytes() };
            units.encode_utf16().flat_map(pair).collect::<Vec<u8>>()
        };
        for text in ["\u{feff}a: \u{e9}\u{1f600}\r\n", "a: b"] {
            for big in [false, true] {
                let disk = bytes(text, big);
                let content = Content::from(disk.clone());
                let form = Utf16 { is_big_endian: big, has_mark: text.starts_with('\u{feff}') };
                assert_eq!((content.bytes(), content.utf16()), (text.as_bytes(), Some(form)));
                assert_eq!(content.on_disk(text.into()), disk);
            }
        }
        // Half a character, half a surrogate pair, and other text.
        for other in [&b"\xff\xfea"[..], b"\xff\xfe\x00\xd8", b"a\0", b"ab", b"\xff\xfe\x00"] {
            let content = Content::from(other.to_vec());
            assert_eq!((content.bytes(), content.utf16()), (other, None));
            assert_eq!(content.on_disk(other.to_vec()), other);
        }
    }
}
