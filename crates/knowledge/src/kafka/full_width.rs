//! Finds the punctuation of Chinese and Japanese keyboards in settings where Kafka needs ASCII punctuation.

use std::ops::Range;

use kraftlint_reading::sort::StableSort as _;

/// Each full-width character, its ASCII equivalent, and its name.
const PUNCTUATION: [(&str, &str, &str); 7] = [
    ("\u{ff0c}", ",", "a full-width comma"),
    ("\u{ff1a}", ":", "a full-width colon"),
    ("\u{ff20}", "@", "a full-width at sign"),
    ("\u{ff0f}", "/", "a full-width slash"),
    ("\u{ff0e}", ".", "a full-width full stop"),
    ("\u{3001}", ",", "an ideographic comma"),
    ("\u{3002}", ".", "an ideographic full stop"),
];

/// The suffixes of the keys that list addresses or names. In a password or a path, a full-width character may be intended.
const LIST_KEY_SUFFIXES: [&str; 9] = [
    "bootstrap.servers",
    "enabled.mechanisms",
    "enabled.protocols",
    "listener.names",
    "listeners",
    "process.roles",
    "protocol.map",
    "quorum.voters",
    "zookeeper.connect",
];

/// A full-width punctuation character in a value.
#[derive(Debug)]
pub struct FullWidthCharacter {
    /// The byte range in the value.
    pub range: Range<usize>,
    /// The full-width character.
    pub written: &'static str,
    /// The ASCII equivalent.
    pub ascii: &'static str,
    /// The name for messages, such as "a full-width comma".
    pub name: &'static str,
}

/// Returns the full-width punctuation in the value of `key`, in order.
///
/// Returns nothing if the value also has other non-ASCII characters, as a trailing comment in Chinese does.
pub fn find_punctuation(key: &str, value: &str) -> Vec<FullWidthCharacter> {
    if value.is_ascii() || !LIST_KEY_SUFFIXES.iter().any(|suffix| key.ends_with(suffix)) {
        return Vec::new();
    }

    let mut signs = Vec::new();
    for (written, ascii, name) in PUNCTUATION {
        // In a properties file, Java reads each byte as a character.
        let as_latin1: String = written.bytes().map(char::from).collect();
        for (start, text) in value.match_indices(written).chain(value.match_indices(as_latin1.as_str())) {
            signs.push(FullWidthCharacter { range: start..start + text.len(), written, ascii, name });
        }
    }
    signs.order_by_key(|sign| sign.range.start);

    let is_ascii_or_hole = |c: char| c.is_ascii() || c == kraftlint_reading::text::HOLE;
    if with_ascii_punctuation(value, &signs).chars().all(is_ascii_or_hole) { signs } else { Vec::new() }
}

/// Returns `value` with each of `signs`, which must be in order, replaced by its ASCII equivalent.
fn with_ascii_punctuation(value: &str, signs: &[FullWidthCharacter]) -> String {
    let (mut converted, mut end) = (String::new(), 0);
    for sign in signs {
        converted.extend([value.get(end..sign.range.start).unwrap_or_default(), sign.ascii]);
        end = sign.range.end;
    }
    converted + value.get(end..).unwrap_or_default()
}
