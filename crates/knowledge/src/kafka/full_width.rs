//! The punctuation of Chinese and Japanese keyboards, in settings where Kafka needs that of ASCII.

use std::ops::Range;

use kraftlint_reading::sort::StableSort as _;

/// Each sign, the one that it stands for, and its name.
const SIGNS: [(&str, &str, &str); 7] = [
    ("\u{ff0c}", ",", "a full-width comma"),
    ("\u{ff1a}", ":", "a full-width colon"),
    ("\u{ff20}", "@", "a full-width at sign"),
    ("\u{ff0f}", "/", "a full-width slash"),
    ("\u{ff0e}", ".", "a full-width full stop"),
    ("\u{3001}", ",", "an ideographic comma"),
    ("\u{3002}", ".", "an ideographic full stop"),
];

/// The ends of the keys for lists of addresses and names. In a password or a path, such a sign may be meant.
const LISTS: [&str; 9] = [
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

/// Such a sign in a value.
#[derive(Debug)]
pub struct FullWidthCharacter {
    /// Where it is.
    pub at: Range<usize>,
    /// The sign itself.
    pub written: &'static str,
    /// The one that was meant.
    pub meant: &'static str,
    /// `a full-width comma`
    pub name: &'static str,
}

/// The signs in the value of `key`, in order. There are none among other letters beyond ASCII, as in a comment.
pub fn signs(key: &str, value: &str) -> Vec<FullWidthCharacter> {
    if value.is_ascii() || !LISTS.iter().any(|end| key.ends_with(end)) {
        return Vec::new();
    }

    let mut found = Vec::new();
    for (written, meant, name) in SIGNS {
        // In a properties file, Java reads each byte as a character.
        let from_file: String = written.bytes().map(char::from).collect();
        for (start, text) in value.match_indices(written).chain(value.match_indices(from_file.as_str())) {
            found.push(FullWidthCharacter { at: start..start + text.len(), written, meant, name });
        }
    }
    found.order_by_key(|sign| sign.at.start);

    let is_plain = |c: char| c.is_ascii() || c == kraftlint_reading::text::HOLE;
    if replace(value, &found).chars().all(is_plain) { found } else { Vec::new() }
}

/// The value as it was meant.
fn replace(value: &str, signs: &[FullWidthCharacter]) -> String {
    let (mut meant, mut end) = (String::new(), 0);
    for sign in signs {
        meant.extend([value.get(end..sign.at.start).unwrap_or_default(), sign.meant]);
        end = sign.at.end;
    }
    meant + value.get(end..).unwrap_or_default()
}
