//! Decides whether a word is a typo of a known word, or a different word.

/// Are two texts the same but for at most two letters that are missing, extra, wrong or swapped?
pub fn is_near(a: &str, b: &str) -> bool {
    const MOST_TYPOS: usize = 2;
    // The distance takes a step for each pair of letters, so counting them first rules out most texts much faster.
    if a.is_ascii()
        && b.is_ascii()
        && (a.len().abs_diff(b.len()) > MOST_TYPOS || unmatched(a, b) > MOST_TYPOS)
    {
        return false;
    }
    distance(a, b) <= MOST_TYPOS
}

/// How many letters are missing, extra, wrong or swapped. What both texts start and end with takes no time.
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

/// Is one host name a slip of the finger for the other? `kafka2` and `kafka-b` are other hosts than `kafka1` and `kafka-a`.
pub fn is_slip(a: &str, b: &str) -> bool {
    let letters = |name: &str| name.replace(|c: char| c.is_ascii_digit(), "");
    let is_series = || a.len() == b.len() && a.bytes().rev().skip(1).eq(b.bytes().rev().skip(1));
    a.len().abs_diff(b.len()) < 2
        && is_near(a, b)
        && strsim::osa_distance(a, b) == 1
        && letters(a) != letters(b)
        && !is_series()
}

/// The word in `known`, which has spaces between them, that `typed` is a misspelling of.
pub fn meant<'k>(typed: &str, known: &'k str) -> Option<&'k str> {
    // In a shorter word, two other letters make another word.
    const LONG: usize = 12;
    if typed.len() < 3 || known.split(' ').any(|word| word == typed) {
        return None;
    }

    let (typed, most) = (typed.to_ascii_lowercase(), if typed.len() < LONG { 1 } else { 2 });
    let typos = |word: &&str| strsim::osa_distance(&typed, &word.to_ascii_lowercase());
    let alike = known.split(' ').filter(|word| word.len().abs_diff(typed.len()) <= most);
    alike.min_by_key(typos).filter(|word| typos(word) <= most)
}

/// How many letters of `b` are left when those of `a` are taken away.
fn unmatched(a: &str, b: &str) -> usize {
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
