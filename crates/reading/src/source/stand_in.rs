//! Keeps bytes that are not valid UTF-8 in a text: each becomes one stand-in character, like Python's `surrogateescape`.
//!
//! The stand-ins are 128 signs of the ancient script Linear A. Unlike private-use characters, they are letters, so parsers and
//! the masking of secrets treat them as part of a word.

use std::borrow::Cow;

/// The stand-in for a byte is this code point plus the byte.
const BASE: u32 = 0x1_0600;

/// The length of a stand-in in UTF-8, in bytes.
pub const LEN: usize = 4;

/// Decodes `bytes` as UTF-8, with a stand-in for each invalid byte.
pub(super) fn decode(bytes: &[u8]) -> String {
    let to_stand_in = |byte: u8| char::from_u32(BASE + u32::from(byte));
    let mut text = String::with_capacity(bytes.len());
    for chunk in bytes.utf8_chunks() {
        for c in chunk.valid().chars() {
            if is_stand_in(c) {
                // A real Linear A sign would be saved as one byte, so each of its four bytes gets a stand-in.
                text.extend(c.encode_utf8(&mut [0; LEN]).bytes().filter_map(to_stand_in));
            } else {
                text.push(c);
            }
        }
        text.extend(chunk.invalid().iter().copied().filter_map(to_stand_in));
    }
    text
}

/// Returns the byte that `c` stands for, or `None` if `c` is not a stand-in.
pub fn original_byte(c: char) -> Option<u8> {
    u8::try_from(u32::from(c).checked_sub(BASE)?).ok().filter(|byte| !byte.is_ascii())
}

/// Returns `true` if `c` is a stand-in.
pub fn is_stand_in(c: char) -> bool {
    original_byte(c).is_some()
}

/// Returns the Latin-1 character for the byte of a stand-in. Any other character is returned unchanged.
pub fn char_for_display(c: char) -> char {
    original_byte(c).map_or(c, char::from)
}

/// Returns `text` with each stand-in replaced by the Latin-1 character for its byte.
pub fn text_for_display(text: &str) -> Cow<'_, str> {
    if text.is_ascii() || !text.contains(is_stand_in) {
        text.into()
    } else {
        text.chars().map(char_for_display).collect()
    }
}

/// Returns `text` as Java reads it from a property file: each byte on disk is one Latin-1 character.
pub fn as_latin1(text: &str) -> String {
    let mut latin1 = String::with_capacity(text.len());
    for c in text.chars() {
        match original_byte(c) {
            Some(byte) => latin1.push(char::from(byte)),
            None => latin1.extend(c.encode_utf8(&mut [0; 4]).bytes().map(char::from)),
        }
    }
    latin1
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_stand_in_is_a_letter_that_remembers_its_byte() {
        for invalid in 0x80..=0xff {
            let text = decode(&[invalid]);
            let c = text.chars().next().unwrap();
            assert_eq!((text.len(), c.is_alphabetic(), original_byte(c)), (LEN, true, Some(invalid)));
        }
    }
}
