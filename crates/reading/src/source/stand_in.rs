//! Keeps bytes that are not valid UTF-8 in a text: each becomes one stand-in character, like Python's `surrogateescape`.
//!
//! The stand-ins are 128 signs of the ancient script Linear A. Unlike private-use characters, they are letters, so parsers and
//! the masking of secrets treat them as part of a word.

use std::borrow::Cow;

/// The stand-in for a byte is this code point plus the byte.
const BASE: u32 = 0x1_0600;

/// The length of a stand-in in a text.
pub const LEN: usize = 4;

/// `bytes` as text, with a stand-in for each invalid byte.
pub(super) fn decode(bytes: &[u8]) -> String {
    let stand_in = |byte: u8| char::from_u32(BASE + u32::from(byte));
    let mut text = String::with_capacity(bytes.len());
    for chunk in bytes.utf8_chunks() {
        for c in chunk.valid().chars() {
            match is(c) {
                // The real letter would be saved as one byte.
                true => text.extend(c.encode_utf8(&mut [0; LEN]).bytes().filter_map(stand_in)),
                false => text.push(c),
            }
        }
        text.extend(chunk.invalid().iter().copied().filter_map(stand_in));
    }
    text
}

/// The byte that `c` stands for, if it is a stand-in.
pub fn byte(c: char) -> Option<u8> {
    u8::try_from(u32::from(c).checked_sub(BASE)?).ok().filter(|byte| !byte.is_ascii())
}

/// Returns `true` if `c` is a stand-in.
pub fn is(c: char) -> bool {
    byte(c).is_some()
}

/// The Latin-1 character for a stand-in; any other character stays.
pub fn letter(c: char) -> char {
    byte(c).map_or(c, char::from)
}

/// `text` with the [`letter`] for each stand-in.
pub fn shown(text: &str) -> Cow<'_, str> {
    if text.is_ascii() || !text.contains(is) { text.into() } else { text.chars().map(letter).collect() }
}

/// `text` as Java reads it from a property file: each byte on disk is one Latin-1 character.
pub fn as_latin1(text: &str) -> String {
    let mut read = String::with_capacity(text.len());
    for c in text.chars() {
        match byte(c) {
            Some(byte) => read.push(char::from(byte)),
            None => read.extend(c.encode_utf8(&mut [0; 4]).bytes().map(char::from)),
        }
    }
    read
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_stand_in_is_a_letter_that_remembers_its_byte() {
        for invalid in 0x80..=0xff {
            let text = decode(&[invalid]);
            let c = text.chars().next().unwrap();
            assert_eq!((text.len(), c.is_alphabetic(), byte(c)), (LEN, true, Some(invalid)));
        }
    }
}
