//! Splits text of any format into lines without comments, and finds the settings of a Kafka server in them.

use std::ops::Range;
use std::sync::LazyLock;

use kraftlint_reading::source::without_byte_order_mark;
use memchr::memmem::{self, Finder};

use kraftlint_knowledge::neighbour::variables::is_message_size_limit;

/// Settings that a Kafka server has, but a client does not.
const SERVER_KEYS: [&str; 8] = [
    "process.roles",
    "controller.quorum.voters",
    "controller.quorum.bootstrap.servers",
    "controller.listener.names",
    "advertised.listeners",
    "inter.broker.listener.name",
    "node.id",
    "log.dirs",
];

/// The [`SERVER_KEYS`] that programs other than Kafka use, too.
const AMBIGUOUS_KEYS: [&str; 2] = ["node.id", "log.dirs"];

/// Substrings for a quick search. Each of the [`SERVER_KEYS`] contains one of them, except for the [`AMBIGUOUS_KEYS`].
const SERVER_KEY_FRAGMENTS: [&str; 3] = ["process.roles", "controller.quorum.", ".listener"];

/// A line without its indentation and its trailing comment.
#[derive(Clone, Copy)]
pub(crate) struct StrippedLine<'t> {
    pub(crate) text: &'t str,
    /// The byte offset of `text` in the file.
    start: usize,
}

impl<'t> StrippedLine<'t> {
    /// Returns the byte range in the file of the first occurrence of `word`, which the line is expected to contain.
    pub(crate) fn range_of(&self, word: &str) -> Range<usize> {
        let start = self.start + self.text.find(word).unwrap_or(0);
        start..start + word.len()
    }

    /// Splits `key: value` or `key = value`, and removes quotes and a leading list dash.
    pub(crate) fn key_and_value(&self) -> Option<(&'t str, &'t str)> {
        let (key, value) = self.text.trim_start_matches(['-', ' ']).split_once([':', '='])?;
        let unquote = |text: &'t str| text.trim_matches([' ', '\t', '"', '\'', ',']);
        Some((unquote(key), unquote(value)))
    }

    /// Returns the name after each `$`, if the line has a server setting, a cluster or broker id, or a message size limit.
    pub(crate) fn variables_in_server_setting(self) -> impl Iterator<Item = &'t str> {
        let is_relevant = self.text.contains('$') && self.affects_server();
        let text = if is_relevant { self.text } else { "" };
        text.split('$').skip(1).filter_map(|rest| {
            rest.trim_start_matches('{').split(|c: char| !c.is_ascii_alphanumeric() && c != '_').next()
        })
    }

    fn affects_server(self) -> bool {
        ["CLUSTER_ID", "BROKER_ID", "broker.id"].iter().any(|name| self.text.contains(name))
            || self.server_keys().next().is_some()
            || self.sets_size_limit()
    }

    /// Returns `true` if the line sets a broker's `message.max.bytes`, or any message size limit as an environment variable.
    ///
    /// Client properties in lower case are left out, because the property files of clients are not filled in from env files.
    fn sets_size_limit(self) -> bool {
        self.key_and_value().is_some_and(|(key, _)| {
            key == "message.max.bytes" || (is_message_size_limit(key) && !key.contains(char::is_lowercase))
        })
    }

    /// Returns the server settings that the line names, as in `node.id` or `KAFKA_NODE_ID`, with their byte ranges in the file.
    pub(crate) fn server_keys(self) -> impl Iterator<Item = (&'static str, Range<usize>)> {
        let dotted = self.text.to_ascii_lowercase().replace('_', ".");
        SERVER_KEYS.into_iter().filter_map(move |key| {
            let start = self.start + dotted.find(key)?;
            Some((key, start..start + key.len()))
        })
    }
}

/// Returns the lines that are neither empty nor comments. Each ends before its first byte that is not valid UTF-8.
pub(crate) fn lines(text: &[u8]) -> impl Iterator<Item = StrippedLine<'_>> {
    let mut next_start = 0;
    text.split(|byte| matches!(byte, b'\n' | b'\r')).filter_map(move |bytes| {
        let start = next_start;
        next_start += bytes.len() + 1;
        strip_line(bytes, start)
    })
}

/// Strips the line at the byte offset `start`. Returns `None` if it is empty or a comment.
fn strip_line(bytes: &[u8], start: usize) -> Option<StrippedLine<'_>> {
    let line = bytes.utf8_chunks().next()?.valid();
    let unindented = without_byte_order_mark(line).trim_ascii_start();
    if unindented.starts_with(['#', ';']) || unindented.starts_with("//") {
        return None;
    }

    // The search for one character is faster than that for a string, and most lines have no `#`.
    let code = if unindented.contains('#') { unindented.split(" #").next()? } else { unindented };
    let text = code.trim_end();
    if text.is_empty() {
        return None;
    }
    Some(StrippedLine { text, start: start + line.len() - unindented.len() })
}

/// Returns `true` if `word` occurs outside comments. Only the lines that contain `word` are stripped.
pub(crate) fn contains_outside_comments(mut text: &[u8], word: &str) -> bool {
    while let Some(offset) = memmem::find(text, word.as_bytes()) {
        let (before, after) = text.split_at(offset);
        let start = memchr::memrchr(b'\n', before).unwrap_or(0);
        let end = memchr::memchr(b'\n', after).map_or(text.len(), |length| offset + length);
        if lines(text.get(start..end).unwrap_or_default()).any(|line| line.text.contains(word)) {
            return true;
        }
        text = text.get(end..).unwrap_or_default();
    }
    false
}

/// Returns the byte range of the first server setting that only Kafka has, provided that `text` names another server setting, too.
pub(crate) fn first_server_setting(text: &[u8]) -> Option<Range<usize>> {
    let earliest = earliest_of_several_keys(text)?;
    let keys = || {
        lines(text)
            .skip_while(|line| line.start + line.text.len() < earliest)
            .flat_map(StrippedLine::server_keys)
    };

    let (first_key, range) = keys().find(|(key, _)| !AMBIGUOUS_KEYS.contains(key))?;
    keys().any(|(key, _)| key != first_key).then_some(range)
}

/// Returns the offset of the first server key, if `text` has at least two different ones, even in comments.
///
/// This rules out most files without splitting them into lines.
fn earliest_of_several_keys(text: &[u8]) -> Option<usize> {
    static FRAGMENTS: LazyLock<[Finder<'_>; 3]> = LazyLock::new(|| SERVER_KEY_FRAGMENTS.map(Finder::new));

    let dotted: Vec<u8> =
        text.iter().map(|byte| if *byte == b'_' { b'.' } else { byte.to_ascii_lowercase() }).collect();
    if !FRAGMENTS.iter().any(|fragment| fragment.find(&dotted).is_some()) {
        return None;
    }

    let offsets = Vec::from_iter(SERVER_KEYS.iter().filter_map(|key| memmem::find(&dotted, key.as_bytes())));
    if offsets.len() < 2 {
        return None;
    }
    offsets.into_iter().min()
}
