//! Java's methods for strings, where they differ from Rust's.

/// `String.trim`, which also removes control characters.
pub fn trim(text: &str) -> &str {
    text.trim_matches(|c: char| c <= ' ')
}

/// `String.split`, which drops empty parts at the end. At least one part remains.
pub(crate) fn split(text: &str, sign: char) -> impl Iterator<Item = &str> {
    text.trim_end_matches(sign).split(sign)
}
