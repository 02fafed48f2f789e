//! Java's methods for strings, where they differ from Rust's.

/// Trims as Java's `String.trim` does, which also removes control characters.
pub fn trim(text: &str) -> &str {
    text.trim_matches(|c: char| c <= ' ')
}

/// Splits as Java's `String.split` does, which drops empty parts at the end. At least one part remains.
pub(crate) fn split(text: &str, separator: char) -> impl Iterator<Item = &str> {
    text.trim_end_matches(separator).split(separator)
}

/// Returns `true` for the characters that `\s` matches in Java.
pub(super) fn is_space(c: char) -> bool {
    matches!(c, ' ' | '\t' | '\n' | '\x0b' | '\x0c' | '\r')
}
