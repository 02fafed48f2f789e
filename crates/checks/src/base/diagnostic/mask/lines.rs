//! Finds the secrets of a text line by line: a secret may continue on the lines below its key.

use std::ops::Range;

use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::File;

use super::harmless::{ShownWords, trust};
use super::phrases::{announces_block, inside, is_key_char};
use kraftlint_knowledge::secret::{LONGEST_KEY, has_secret_substring, is_reference, is_secret_key};

/// False for a text in which [`inside`] and [`leading`] find no secret.
fn may_show_secret(text: &str) -> bool {
    const MARKS: [&str; 6] = ["curl", "--user", "user_", "-u ", "-----BEGIN", "\\"];
    has_secret_substring(text) || MARKS.iter().any(|mark| text.contains(mark))
}

/// What the previous lines mean for this one.
#[derive(Default)]
struct State {
    /// The previous line belongs to a secret and ends in a backslash.
    continued: bool,
    /// The key of a property that continues on this line before its separator.
    key: String,
    /// The indentation of a secret key whose value is on the lines below it, indented further. The flag says
    /// that nothing but an anchor followed the key.
    block: Option<(usize, bool)>,
    /// A quoted secret continues until this quote.
    quote: Option<char>,
    /// The PEM block of a private key continues.
    pem: bool,
    /// That block began in a comment, so it ends at the next key of YAML at the latest.
    pem_in_comment: bool,
    /// The previous line announced a secret whose value is on this one (`- --password`).
    announced: bool,
}

impl State {
    /// True if the previous lines do not affect this one.
    fn is_idle(&self) -> bool {
        let open = self.continued || self.pem || self.block.is_some() || self.quote.is_some();
        !open && self.key.is_empty() && !self.announced
    }
}

/// The byte ranges of `file` that must be hidden, as returned by [`secrets`].
pub fn of_file(file: &File) -> Vec<Range<usize>> {
    let text = file.as_str();
    let mut found = secrets(text);
    found.extend(super::stray_lines::below_secret_keys(file.name(), text));
    found.extend_from_slice(file.hidden());
    merge(found)
}

/// Those of `secrets` that overlap `range`. They are sorted and do not overlap each other.
pub fn touching(secrets: &[Range<usize>], range: Range<usize>) -> &[Range<usize>] {
    let first = secrets.partition_point(|s| s.end <= range.start);
    let last = secrets.partition_point(|s| s.start < range.end);
    secrets.get(first..last).unwrap_or_default()
}

/// The byte ranges of `text` that must be hidden: sorted, without overlaps, on character boundaries.
pub fn secrets(text: &str) -> Vec<Range<usize>> {
    let mut found = super::credentials(text);
    super::manifests::secrets(text, &mut found);
    super::remarks::secrets(text, &mut found);
    if !may_show_secret(text) {
        return merge(found);
    }
    let mut state = State::default();
    let last = |c: char| text.rfind(c).unwrap_or(0);
    let last_quotes = [('"', last('"')), ('\'', last('\''))];
    let mut at = 0;
    while at < text.len() {
        let rest = text.get(at..).unwrap_or("");
        let length = memchr::memchr2(b'\n', b'\r', rest.as_bytes()).unwrap_or(rest.len());
        line(rest.get(..length).unwrap_or(""), at, &last_quotes, &mut state, &mut found);
        at += length + 1;
    }
    merge(found)
}

/// The same bytes in sorted ranges that do not overlap.
pub fn merge(mut ranges: Vec<Range<usize>>) -> Vec<Range<usize>> {
    ranges.retain(|r| r.start < r.end);
    ranges.order_by_key(|r| (r.start, r.end));
    let mut out: Vec<Range<usize>> = Vec::with_capacity(ranges.len());
    for range in ranges {
        match out.last_mut() {
            Some(last) if range.start <= last.end => last.end = last.end.max(range.end),
            _ => out.push(range),
        }
    }
    out
}

fn line(
    line: &str,
    at: usize,
    last_quotes: &[(char, usize)],
    state: &mut State,
    out: &mut Vec<Range<usize>>,
) {
    // Excludes nearly all lines at once.
    if state.is_idle() && !may_show_secret(line) {
        return;
    }
    let body = line.trim_start();
    let indent = line.len() - body.len();
    if body.is_empty() {
        // For Java, a blank line ends a continued value, but the author probably meant the next line.
        return;
    }
    let whole = at + indent..at + line.trim_end().len();
    let goes_on = ends_in_backslash(line);
    let announced = std::mem::take(&mut state.announced);

    state.pem &= !state.pem_in_comment || line.trim_start().starts_with('#') || !line.contains(':');
    if state.pem {
        state.pem = !line.contains("-----END");
        out.push(whole);
        return;
    }
    if let Some(quote) = state.quote {
        if let Some(end) = line.find(quote) {
            state.quote = None;
            out.push(at..at + end);
            inside(line.get(end..).unwrap_or(""), at + end, false, out);
        } else {
            out.push(whole);
        }
        return;
    }
    if state.continued {
        state.continued = goes_on;
        out.push(whole);
        return;
    }
    if let Some((depth, bare)) = state.block {
        if indent > depth {
            // In a compose file's `secrets:`, `kafka_password:` is followed by a mapping, not a value.
            let mapping = ["file:", "external:", "name:", "environment:"].iter().any(|k| body.starts_with(k));
            if bare && is_plain_variable(body) {
                inside(line, at, false, out);
            } else if !(bare && mapping) {
                out.push(whole);
            }
            return;
        }
        state.block = None;
    }
    let item = body.trim_start_matches("- ").trim_start();
    let word = item.trim_end().trim_matches(['"', '\'', ',']);
    if announced && body.starts_with('-') && !word.starts_with("--") {
        out.push(at + line.len() - item.len()..whole.end);
        return;
    }
    if let Some(begin) =
        line.find("-----BEGIN").filter(|i| line.get(*i..).unwrap_or("").contains("PRIVATE KEY"))
    {
        state.pem = !line.contains("-----END");
        state.pem_in_comment = line.trim_start().starts_with('#');
        out.push(at + begin..whole.end);
    }
    // Everything after a secret key is hidden up to the end of the line, so there is nothing more to find.
    let open = leading(line, at, last_quotes, state, out).unwrap_or(line.len());
    inside(line.get(..open).unwrap_or(""), at, false, out);
    state.announced = word.starts_with("--") && !word.contains([' ', '=']) && is_secret_key(word);
}

/// Does the line have the variable for a setting of Kafka that is no secret? Compose files share them under any name, such as `x-creds: &creds`.
fn is_plain_variable(body: &str) -> bool {
    let name = body.strip_prefix("KAFKA_").and_then(|rest| rest.split_once(": "));
    name.is_some_and(|(name, _)| trust(name) == ShownWords::Everything)
}

fn ends_in_backslash(line: &str) -> bool {
    line.bytes().rev().take_while(|b| *b == b'\\').count() % 2 == 1
}

/// In `-e NAME=word \`, the command goes on, but the value does not.
fn is_whole_option(line: &str) -> bool {
    let pair = line.trim_start().strip_prefix("-e ").and_then(|rest| rest.strip_suffix(" \\"));
    pair.is_some_and(|pair| !pair.ends_with('=') && !pair.contains([' ', '"', '\'', '`', '(', '\\']))
}

/// Handles the key at the start of the line. Its value extends to the end of the line, and possibly beyond.
/// Returns where a hidden value starts.
fn leading(
    line: &str,
    at: usize,
    last_quotes: &[(char, usize)],
    state: &mut State,
    out: &mut Vec<Range<usize>>,
) -> Option<usize> {
    let mut rest = line.trim_start();
    let indent = line.len() - rest.len();
    for prefix in ["#", "!", "- ", "-e ", "export ", "ENV ", "ARG ", "set "] {
        while let Some(next) = rest.strip_prefix(prefix) {
            rest = next.trim_start();
        }
    }
    let from = rest;
    let dash = line.trim_start().starts_with("- ") || line.trim_start().starts_with('#');
    rest = rest.trim_start_matches(['"', '\'', '[', '{', '-']);
    let length = rest.find(|c: char| !is_key_char(c)).unwrap_or(rest.len());
    if length > LONGEST_KEY || length + state.key.len() > LONGEST_KEY {
        state.key.clear();
        return None;
    }
    let goes_on = ends_in_backslash(line);
    let part = rest.get(..length).unwrap_or("");
    let behind = rest.get(length..).unwrap_or("");
    let mut key = std::mem::take(&mut state.key);
    key.push_str(part);
    if behind.is_empty() && goes_on {
        key.truncate(key.trim_end_matches('\\').len());
        state.key = key;
        return None;
    }
    if !is_secret_key(&key) {
        return None;
    }
    let quoted_key = behind.trim_start_matches(['"', '\'']);
    let blank = quoted_key.trim_start();
    let value = match blank.strip_prefix([':', '=']) {
        // `KEY:VALUE` is not a mapping in YAML, but it is a property.
        Some(value) => value.trim_start(),
        None if blank.len() < quoted_key.len() && !dash && !blank.starts_with(['-', '|', '&', '>']) => blank,
        None => return None,
    };
    let separator = blank.chars().next();
    let start = line.len() - value.len();
    let trimmed = value.trim_end();
    if separator == Some(':') && !line.trim_start().starts_with(['#', '!']) {
        // The other keys of a list item are aligned with its first key, and are not part of the value.
        let beside = line.len() - from.len();
        let is_anchor = trimmed.starts_with('&') && !trimmed.contains(' ');
        state.block = Some((if dash { beside } else { indent }, trimmed.is_empty() || is_anchor));
    } else if dash && separator == Some('=') {
        state.block = Some((indent, false));
    }
    state.continued = goes_on && !trimmed.is_empty() && !is_whole_option(line);
    if trimmed.is_empty() || is_reference(trimmed) {
        return None;
    }
    if separator == Some(':') && announces_block(trimmed) {
        return None;
    }
    let mut hidden = start..start + trimmed.len();
    if let Some(quote @ ('"' | '\'')) = trimmed.chars().next() {
        hidden.start += 1;
        let inner = trimmed.get(1..).unwrap_or("");
        match inner.strip_suffix(quote) {
            Some(inner) if !inner.ends_with('\\') => hidden.end = hidden.start + inner.len(),
            _ if !inner.contains(quote) && !key.contains('.') => {
                // A quoted value in a `.env` file continues on the next line, if it ends at all.
                let ends = last_quotes.iter().any(|(c, last)| *c == quote && *last >= at + line.len());
                if ends {
                    state.quote = Some(quote);
                }
            }
            _ => {}
        }
    }
    out.push(at + hidden.start..at + hidden.end);
    Some(start)
}
