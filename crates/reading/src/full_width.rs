//! Finds the `＝` or `：` of a Chinese or Japanese keyboard between a key and its value. No format treats it as a
//! separator, so parsers read the value as part of the key.

use std::ops::Range;

/// The full-width equals sign and colon.
pub const SEPARATORS: [char; 2] = ['\u{ff1d}', '\u{ff1a}'];

/// The [`SEPARATORS`], each with its name and with what Java reads in a properties file: one character for each byte.
const SIGNS: [(&str, &str, &str); 2] = [
    ("\u{ff1d}", "a full-width equals sign", "\u{ef}\u{bc}\u{9d}"),
    ("\u{ff1a}", "a full-width colon", "\u{ef}\u{bc}\u{9a}"),
];

/// A full-width sign in the place of a separator.
#[derive(Debug)]
pub struct FullWidthSeparator<'t> {
    /// The key before the sign.
    pub key: &'t str,
    /// The byte range of the sign.
    pub range: Range<usize>,
    /// The sign as it is typed.
    pub sign: &'static str,
    /// The name for messages, such as "a full-width colon".
    pub name: &'static str,
}

/// Returns the full-width separator after the key that starts `text`, as in `node.id＝1`. The key may be empty.
pub fn find_separator(text: &str) -> Option<FullWidthSeparator<'_>> {
    let after_key = text.trim_start_matches(|c: char| c.is_ascii_alphanumeric() || "._-".contains(c));
    let rest = after_key.trim_start_matches([' ', '\t']);
    for (sign, name, as_latin1) in SIGNS {
        if let Some(value) = rest.strip_prefix(sign).or_else(|| rest.strip_prefix(as_latin1)) {
            let range = text.len() - rest.len()..text.len() - value.len();
            return Some(FullWidthSeparator { key: text.strip_suffix(after_key)?, range, sign, name });
        }
    }
    None
}
