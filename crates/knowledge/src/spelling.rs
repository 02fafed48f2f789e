//! Decides whether a word is a typo of a known word, or a different word.

/// Returns `true` if `a` and `b` differ by at most two letters that are missing, extra, wrong or swapped.
pub fn is_near(a: &str, b: &str) -> bool {
    const MAX_TYPOS: usize = 2;
    // The edit distance takes quadratic time. Comparing lengths and letter counts first rules out most texts much faster.
    let are_ascii = a.is_ascii() && b.is_ascii();
    if are_ascii && (a.len().abs_diff(b.len()) > MAX_TYPOS || unmatched_letters(a, b) > MAX_TYPOS) {
        return false;
    }
    distance(a, b) <= MAX_TYPOS
}

/// Returns the number of letters that are missing, extra, wrong or swapped. A common prefix and suffix are skipped first, for speed.
pub(crate) fn distance(a: &str, b: &str) -> usize {
    let (mut a, mut b) = (a.chars(), b.chars());
    while a.clone().next().is_some_and(|first| b.as_str().starts_with(first)) {
        a.next();
        b.next();
    }
    while a.clone().next_back().is_some_and(|last| b.as_str().ends_with(last)) {
        a.next_back();
        b.next_back();
    }
    strsim::osa_distance(a.as_str(), b.as_str())
}

/// Returns `true` if one host name is a typo for the other. `kafka1` and `kafka2` are different hosts, as are `kafka-a` and `kafka-b`.
pub fn is_host_typo(a: &str, b: &str) -> bool {
    // The first two tests are cheap, and rule out most names before the edit distance is computed.
    let is_one_edit_apart = a.len().abs_diff(b.len()) < 2 && is_near(a, b) && strsim::osa_distance(a, b) == 1;
    if !is_one_edit_apart {
        return false;
    }

    let without_digits = |name: &str| name.replace(|c: char| c.is_ascii_digit(), "");
    let only_digits_differ = without_digits(a) == without_digits(b);
    let only_last_differs = a.len() == b.len() && a.bytes().rev().skip(1).eq(b.bytes().rev().skip(1));
    !only_digits_differ && !only_last_differs
}

/// Returns the word of which `typed` is a misspelling. `known` has the candidates, separated by spaces.
///
/// Returns `None` if `typed` is itself a candidate, or is too short to judge. A difference in letter case does not count as an edit.
pub fn intended_word<'k>(typed: &str, known: &'k str) -> Option<&'k str> {
    // Below this length, two edits often give a different word, so only one is allowed.
    const LONG_WORD: usize = 12;
    const SHORTEST_WORD: usize = 3;
    if typed.len() < SHORTEST_WORD || known.split(' ').any(|word| word == typed) {
        return None;
    }

    let max_typos = if typed.len() < LONG_WORD { 1 } else { 2 };
    let typed = typed.to_ascii_lowercase();
    let typos = |word: &&str| strsim::osa_distance(&typed, &word.to_ascii_lowercase());
    let candidates = known.split(' ').filter(|word| word.len().abs_diff(typed.len()) <= max_typos);
    candidates.min_by_key(typos).filter(|word| typos(word) <= max_typos)
}

/// Returns how many letters of `b` are left after removing those of `a`. Both texts must be ASCII.
fn unmatched_letters(a: &str, b: &str) -> usize {
    let mut counts = [0_isize; 128];
    for (text, step) in [(a, -1), (b, 1)] {
        for letter in text.bytes() {
            if let Some(count) = counts.get_mut(usize::from(letter)) {
                *count += step;
            }
        }
    }
    counts.iter().filter_map(|count| usize::try_from(*count).ok()).sum()
}

#[cfg(test)]
mod tests {
    #[test]
    fn agrees_with_the_distance() {
        let words = [
            "", "ab", "acks", "akcs", "cask", "skca", "ack", "äcks", "äöks", "ackses", "ackäö", "xyks",
            "xyzs", "acksacks",
        ];
        for (a, b) in words.iter().flat_map(|a| words.map(|b| (a, b))) {
            assert_eq!(super::is_near(a, b), strsim::osa_distance(a, b) <= 2, "{a} {b}");
        }
    }
}
