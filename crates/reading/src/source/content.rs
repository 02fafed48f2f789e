//! Turns the bytes of a file into text, and back. Whether a program accepts the encoding is decided by the rules.

use std::borrow::Cow;
use std::ops::Range;

use arcstr::ArcStr;
use encoding_rs::{Encoding, UTF_8, UTF_16BE, UTF_16LE};

use super::stand_in;
use crate::hash::HashSet;

/// The byte order mark, as it is in a decoded text.
pub const BYTE_ORDER_MARK: &str = "\u{feff}";

/// The encoding of a file on disk.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum FileEncoding {
    /// UTF-8, with or without a byte order mark.
    Utf8,
    /// Little-endian UTF-16 with a byte order mark, as Windows PowerShell writes it.
    Utf16Le,
    /// Big-endian UTF-16 with a byte order mark.
    Utf16Be,
    /// Anything else, such as Latin-1 or a binary file. The valid parts are read as UTF-8, and each other byte as a [`stand_in`].
    InvalidUtf8,
}

impl FileEncoding {
    /// Returns `true` for UTF-16 in either byte order.
    pub fn is_utf16(self) -> bool {
        matches!(self, FileEncoding::Utf16Le | FileEncoding::Utf16Be)
    }
}

/// The text of a file, and its encoding. Two contents are equal exactly if their files have the same bytes.
///
/// A byte order mark stays in the text, so that a finding can point at it and a fix can delete it.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct FileContent {
    pub(crate) text: ArcStr,
    encoding: FileEncoding,
}

impl FileContent {
    /// Decodes a file. No byte is lost: [`FileContent::to_disk_bytes`] returns the same bytes.
    pub fn decode(bytes: &[u8]) -> FileContent {
        let declared = Encoding::for_bom(bytes).map_or(UTF_8, |(encoding, _)| encoding);
        let (text, encoding) = match declared.decode_without_bom_handling_and_without_replacement(bytes) {
            Some(text) if declared == UTF_16LE => (text, FileEncoding::Utf16Le),
            Some(text) if declared == UTF_16BE => (text, FileEncoding::Utf16Be),
            Some(text) => (text, FileEncoding::Utf8),
            None => (stand_in::decode(bytes).into(), FileEncoding::InvalidUtf8),
        };
        FileContent { text: ArcStr::from(&*text), encoding }
    }

    /// Returns the content of a UTF-8 file with this text.
    pub fn utf8(text: impl Into<ArcStr>) -> FileContent {
        FileContent { text: text.into(), encoding: FileEncoding::Utf8 }
    }

    /// Returns a content with the given `text` and the same encoding.
    #[must_use]
    pub fn with_text(&self, text: &str) -> FileContent {
        FileContent { text: text.into(), encoding: self.encoding }
    }

    /// Returns the whole text. Spans are offsets into it.
    pub fn as_str(&self) -> &str {
        &self.text
    }

    /// Returns the whole text in UTF-8, whatever the encoding of the file is.
    pub fn bytes(&self) -> &[u8] {
        self.text.as_bytes()
    }

    /// Returns the text without a byte order mark.
    pub fn body(&self) -> &str {
        without_byte_order_mark(&self.text)
    }

    /// Returns the text with spaces in place of a byte order mark, so that all offsets stay the same.
    pub fn with_blanked_byte_order_mark(&self) -> Cow<'_, str> {
        match self.byte_order_mark_len() {
            0 => self.as_str().into(),
            length => (" ".repeat(length) + self.body()).into(),
        }
    }

    /// Returns the length of the byte order mark in the text, or 0 if there is none.
    pub fn byte_order_mark_len(&self) -> usize {
        self.text.len() - self.body().len()
    }

    /// Returns the encoding of the file on disk.
    pub fn encoding(&self) -> FileEncoding {
        self.encoding
    }

    /// Returns the range of the [`stand_in`] for the first byte that is not valid UTF-8.
    pub fn first_invalid_byte(&self) -> Option<Range<usize>> {
        if self.encoding != FileEncoding::InvalidUtf8 {
            return None;
        }
        self.text.find(stand_in::is_stand_in).map(|start| start..start + stand_in::LEN)
    }

    /// Returns `true` if every other byte at the start is NUL, as in UTF-16 without a byte order mark. No reader
    /// understands such a text.
    pub fn looks_like_unmarked_utf16(&self) -> bool {
        matches!(self.bytes(), [1..=0x7f, 0, 1..=0x7f, 0, ..] | [0, 1..=0x7f, 0, 1..=0x7f, ..])
    }

    /// Returns `true` if the file has both invalid UTF-8 and a NUL byte, as an archive, a key store or an encrypted file does.
    pub fn is_binary(&self) -> bool {
        self.encoding == FileEncoding::InvalidUtf8 && self.text.contains('\0')
    }

    /// Returns the bytes of the file in its original encoding.
    pub fn to_disk_bytes(&self) -> Vec<u8> {
        self.encode(&self.text).unwrap_or_default()
    }

    /// Encodes `text` like this file. Returns `None` if the encoding lacks one of the characters.
    pub fn encode(&self, text: &str) -> Option<Vec<u8>> {
        match self.encoding {
            FileEncoding::Utf8 => Some(text.into()),
            FileEncoding::Utf16Le => Some(text.encode_utf16().flat_map(u16::to_le_bytes).collect()),
            FileEncoding::Utf16Be => Some(text.encode_utf16().flat_map(u16::to_be_bytes).collect()),
            FileEncoding::InvalidUtf8 => self.encode_mixed(text),
        }
    }

    /// Encodes `text` for a file that is not valid UTF-8.
    ///
    /// A character that the file already has in UTF-8 stays UTF-8. Any other character is saved as Latin-1.
    fn encode_mixed(&self, text: &str) -> Option<Vec<u8>> {
        let utf8_characters: HashSet<char> =
            self.text.chars().filter(|c| !c.is_ascii() && !stand_in::is_stand_in(*c)).collect();
        let mut bytes = Vec::with_capacity(text.len());
        for c in text.chars() {
            if utf8_characters.contains(&c) {
                bytes.extend(c.encode_utf8(&mut [0; 4]).bytes());
            } else {
                bytes.push(u8::try_from(stand_in::char_for_display(c)).ok()?);
            }
        }
        Some(bytes)
    }
}

/// Returns `text` without the byte order mark at its start.
pub fn without_byte_order_mark(text: &str) -> &str {
    text.strip_prefix(BYTE_ORDER_MARK).unwrap_or(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn decodes_each_encoding() {
        let cases: [(&[u8], &str, FileEncoding); 9] = [
            (b"\xc3\xa9", "é", FileEncoding::Utf8),
            (b"\xef\xbb\xbfa", "\u{feff}a", FileEncoding::Utf8),
            (b"\xff\xfe\xe9\0", "\u{feff}é", FileEncoding::Utf16Le),
            (b"\xfe\xff\0\xe9", "\u{feff}é", FileEncoding::Utf16Be),
            (b"\xe9\x80", "é\u{80}", FileEncoding::InvalidUtf8),
            (b"\xc3\xa0\xe9", "àé", FileEncoding::InvalidUtf8),
            (b"\xef\xbb\xbf\xe9", "\u{feff}é", FileEncoding::InvalidUtf8),
            // Half a character, and UTF-16 without a mark.
            (b"\xff\xfea", "ÿþa", FileEncoding::InvalidUtf8),
            (b"a\0b\0", "a\0b\0", FileEncoding::Utf8),
        ];
        for (bytes, text, encoding) in cases {
            let content = FileContent::decode(bytes);
            assert_eq!(
                (&*stand_in::text_for_display(content.as_str()), content.encoding()),
                (text, encoding)
            );
        }
    }

    #[test]
    fn finds_the_first_invalid_byte() {
        assert_eq!(FileContent::decode(b"a\xc3\xa9").first_invalid_byte(), None);
        assert_eq!(FileContent::decode(b"a\xc3\xa9\xe9").first_invalid_byte(), Some(3..7));
        assert_eq!(FileContent::decode(b"\xef\xbb\xbfa\xe9").first_invalid_byte(), Some(4..8));
    }

    #[test]
    fn saves_new_characters_as_latin1_and_keeps_the_others() {
        let content = FileContent::decode(b"\xc3\xa0\xe9");
        assert_eq!(content.encode(&format!("{}àü", content.as_str())).unwrap(), b"\xc3\xa0\xe9\xc3\xa0\xfc");
        assert_eq!(content.encode("€"), None);

        let with_real_letter = ["\u{106fc}".as_bytes(), b"\xfc"].concat();
        assert_eq!(FileContent::decode(&with_real_letter).to_disk_bytes(), with_real_letter);
    }

    proptest::proptest! {
        #[test]
        fn loses_no_byte(mark in 0..4_usize, rest: Vec<u8>) {
            let bytes = [[&b""[..], b"\xef\xbb\xbf", b"\xff\xfe", b"\xfe\xff"][mark], &rest].concat();
            assert_eq!(FileContent::decode(&bytes).to_disk_bytes(), bytes);
        }
    }
}
