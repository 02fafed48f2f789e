//! The words of which programs make their messages.
//!
//! `vocabulary.txt` has those of Kafka, Java, the shell, Helm, Kustomize and our own refusals, in lower case and mostly without endings.
//! A word that is missing there only costs stars. A word that people take as a password does not belong there.

use std::sync::LazyLock;

use kraftlint_reading::hash::HashSet;

use super::words;

static WORDS: LazyLock<HashSet<&str>> =
    LazyLock::new(|| include_str!("vocabulary.txt").split_whitespace().collect());

/// The words that follow each other in the usual messages.
static PAIRS: LazyLock<HashSet<(&str, &str)>> = LazyLock::new(|| {
    let all = include_str!("phrases.txt").lines().flat_map(words::of);
    all.map(|word| (word.text, word.next)).filter(|(_, next)| !next.is_empty()).collect()
});

/// The endings of English words, and what the stem has in their place.
const ENDINGS: [(&str, &str); 10] = [
    ("s", ""),
    ("es", ""),
    ("ies", "y"),
    ("d", ""),
    ("ed", ""),
    ("ied", "y"),
    ("ing", ""),
    ("ing", "e"),
    ("ly", ""),
    ("er", ""),
];

/// Is this run of letters and digits a known word, or several in `camelCase`? It may be numbered, like `broker2`.
pub(super) fn has(run: &str) -> bool {
    if is_word(run) {
        return true;
    }
    let name = run.trim_end_matches(|c: char| c.is_ascii_digit());
    if name.is_empty() || run.len() - name.len() > 2 {
        return false;
    }
    // Random letters are also a row of short words.
    let parts = camel_parts(name);
    (parts.len() == 1 || name.len() >= parts.len() * 3) && parts.into_iter().all(is_word)
}

pub(super) fn has_pair(first: &str, second: &str) -> bool {
    PAIRS.contains(&(first, second))
}

fn is_word(word: &str) -> bool {
    let word = word.to_ascii_lowercase();
    let has_stem = |(ending, instead): &(&str, &str)| match word.strip_suffix(ending) {
        Some(stem) => stem.len() > 1 && WORDS.contains(format!("{stem}{instead}").as_str()),
        None => false,
    };
    word.len() == 1 || WORDS.contains(word.as_str()) || ENDINGS.iter().any(has_stem)
}

/// `SSLHandshakeFailed` is `SSL`, `Handshake` and `Failed`.
fn camel_parts(name: &str) -> Vec<&str> {
    let is_lower = |at: usize| name.as_bytes().get(at).is_some_and(u8::is_ascii_lowercase);
    let (mut parts, mut start) = (Vec::new(), 0);
    for (at, letter) in name.char_indices().skip(1) {
        if letter.is_ascii_uppercase() && (is_lower(at - 1) || is_lower(at + 1)) {
            parts.extend(name.get(start..at));
            start = at;
        }
    }
    parts.extend(name.get(start..));
    parts
}
