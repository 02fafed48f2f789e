//! What stands behind a value: a comment, a note after an arrow, or the prompt that follows the last line of a pasted file.
//!
//! Kafka reads such a *remark* as a part of the value. But the key only vouches for the value that was meant.

use std::ops::Range;

use super::harmless::{ShownWords, is_ordinary, trust};
use kraftlint_knowledge::kafka::address;
use kraftlint_reading::text::HOLE;

/// How a remark begins. The last three end a prompt.
const SIGNS: [&str; 16] =
    ["#", " //", " /*", " ; ", " (", " !", " - ", " -- ", "<-", "<=", "<< ", "->", "=>", "$ ", " % ", "> "];

/// The word after one of these is hidden, however ordinary it is.
const ANNOUNCING: [&str; 6] = ["pass", "passphrase", "passwd", "password", "pw", "pwd"];

/// Shorter words, such as `is`, may stand between the two.
const SHORTEST_PASSWORD: usize = 4;

/// Where the remark behind the value of `key` starts. The value of a variable such as `COMMAND` may have any sign.
pub(super) fn start(key: &str, value: &str) -> Option<usize> {
    let start = first_sign(value)?;
    let is_setting = key.contains('.') || key.starts_with("KAFKA_") || trust(key) == ShownWords::Everything;
    (is_setting && !value.contains("RULE:") && !value.trim_end().contains('\n')).then_some(start)
}

/// The place of the remark in a line with a key and a value.
pub(super) fn in_line(line: &str) -> Option<Range<usize>> {
    let separator = memchr::memchr2(b'=', b':', line.as_bytes())?;
    let (before, value) = (line.get(..separator)?, line.get(separator + 1..)?);
    if !may_have_sign(value) {
        return None;
    }
    let key = before.split_whitespace().next_back()?.trim_matches(['"', '\'']);
    let start = before.len() + 1 + start(key, value)?;
    Some(start..line.trim_end_matches(['"', '\'', ' ', '\t', '\r', '\n']).len().max(start))
}

/// The words in the remarks of a text that look like a password, or are called one.
pub(super) fn secrets(text: &str, found: &mut Vec<Range<usize>>) {
    let mut at = 0;
    for end in memchr::memchr2_iter(b'\n', b'\r', text.as_bytes()).chain([text.len()]) {
        let line = text.get(at..end).unwrap_or("");
        if let Some(remark) = in_line(line).filter(|remark| !is_real_comment(line, remark.start)) {
            passwords(line.get(remark.clone()).unwrap_or(""), at + remark.start, found);
        }
        at = end + 1;
    }
}

/// No value has a comment of YAML, nor one for kraftlint.
fn is_real_comment(line: &str, start: usize) -> bool {
    let Some((before, remark)) = line.split_at_checked(start) else { return false };
    let is_yaml = before.starts_with(' ') && (before.contains(": ") || before.trim_start().starts_with("- "));
    let is_quoted = before.matches(['"', '\'']).count() % 2 == 1;
    line.trim_start().starts_with('#')
        || remark.starts_with("# kraftlint")
        || is_yaml && !is_quoted && before.ends_with(' ') && remark.starts_with('#')
}

/// The same for one remark, which starts at the offset `at`.
pub(super) fn passwords(remark: &str, mut at: usize, found: &mut Vec<Range<usize>>) {
    let mut is_announced = false;
    for piece in remark.split_inclusive([' ', '\t']) {
        let word = piece.trim_start_matches(['#', '(', '"', '\'']);
        let start = at + piece.len() - word.len();
        let word = word.trim_end_matches([' ', '\t', ')', ':', ',', '"', '\'']);
        at += piece.len();

        if ANNOUNCING.iter().any(|known| known.eq_ignore_ascii_case(word)) {
            is_announced = true;
        } else if word.len() >= SHORTEST_PASSWORD && (std::mem::take(&mut is_announced) || is_odd(word)) {
            found.push(start..start + word.len());
        }
    }
}

/// A fix may make a listener of a name that has a remark.
fn is_odd(word: &str) -> bool {
    !is_ordinary(word) || address::split_scheme(word).is_some_and(|(name, _)| !is_ordinary(name))
}

/// False for nearly every value. Each of the [`SIGNS`] has one of these characters, and the other arrows are not ASCII.
fn may_have_sign(value: &str) -> bool {
    let bytes = value.as_bytes().trim_ascii_start();
    !bytes.is_ascii()
        || memchr::memchr2(b' ', b'#', bytes).is_some()
        || memchr::memchr2(b'<', b'>', bytes).is_some()
}

/// Outside of `${…}`, `{{ … }}`, `$(…)` and `<placeholder>`.
fn first_sign(value: &str) -> Option<usize> {
    let (mut depth, mut previous, mut has_begun) = (0_usize, ' ', false);
    for (at, sign) in value.char_indices() {
        if depth == 0 && !sign.is_ascii_alphanumeric() && (has_begun || sign == '#') {
            // Kafka reads the first byte of `←` as `â`.
            let is_arrow = !sign.is_ascii() && sign != HOLE && previous == ' ' || matches!(sign, '←' | '→');
            let rest = value.get(at..)?;
            if is_arrow || rest.starts_with("â\u{86}") || SIGNS.iter().any(|known| rest.starts_with(known)) {
                return Some(at);
            }
        }
        match sign {
            '{' | '(' | '<' => depth += 1,
            '}' | ')' | '>' => depth = depth.saturating_sub(1),
            _ => {}
        }
        previous = if sign == '\t' { ' ' } else { sign };
        has_begun |= !sign.is_whitespace();
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_quick_test_lets_each_sign_through() {
        for sign in SIGNS.into_iter().chain(["←", "â\u{86}"]) {
            assert!(in_line(&format!("node.id=1{sign}tulip")).is_some(), "{sign}");
        }
    }
}
