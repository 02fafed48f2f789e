//! Fast comparisons of a short string with a list of words.
//!
//! The methods of `str` call `memcmp` for each word and position. Nearly all words already differ in one byte, which is much quicker to
//! test.

/// Does `text` start with one of `words`? None of them may be empty.
pub fn starts_with_any(text: &str, words: &[&str]) -> bool {
    let first = text.as_bytes().first();
    words.iter().any(|word| word.as_bytes().first() == first && text.starts_with(word))
}

/// Does it end with one?
pub fn ends_with_any(text: &str, words: &[&str]) -> bool {
    let last = text.as_bytes().last();
    words.iter().any(|word| word.as_bytes().last() == last && text.ends_with(word))
}

/// Does it contain one?
pub fn contains_any(text: &str, words: &[&str]) -> bool {
    // From here on, `str` searches with vectors.
    const LONG: usize = 64;
    if text.len() >= LONG {
        return words.iter().any(|word| text.contains(word));
    }

    words.iter().any(|word| {
        let word = word.as_bytes();
        text.as_bytes().windows(word.len().max(1)).any(|part| part.first() == word.first() && part == word)
    })
}

/// Is `word` in `list`, which has a space between its words?
pub fn is_listed(word: &str, list: &str) -> bool {
    list.contains(word) && list.split(' ').any(|known| known == word)
}

/// Which groups of three bytes a text has. One pass over it then rules out most words without a search.
#[derive(Debug)]
pub struct TrigramFilter(Box<[u8; SLOTS / 8]>);

const SLOTS: usize = 1 << 12;

impl TrigramFilter {
    /// Those of `text`.
    pub fn of(text: &[u8]) -> TrigramFilter {
        let mut seen = Box::new([0; SLOTS / 8]);
        for slot in slots(text) {
            if let Some(bits) = seen.get_mut(slot / 8) {
                *bits |= 1 << (slot % 8);
            }
        }
        TrigramFilter(seen)
    }

    /// False if the text cannot contain `word`.
    pub fn allow(&self, word: &str) -> bool {
        let is_seen = |slot: usize| self.0.get(slot / 8).is_some_and(|bits| bits & (1 << (slot % 8)) != 0);
        slots(word.as_bytes()).skip(2).all(is_seen)
    }
}

/// A hash of each byte and the two before it; earlier ones are shifted out.
fn slots(text: &[u8]) -> impl Iterator<Item = usize> {
    text.iter().scan(0, |slot, byte| {
        *slot = ((*slot << 4) ^ usize::from(*byte)) % SLOTS;
        Some(*slot)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    proptest::proptest! {
        #[test]
        fn agrees_with_str(text in "[abé]{0,80}", a in "[abé]{1,3}", b in "[abé]{1,5}") {
            let words = [a.as_str(), b.as_str()];
            assert_eq!(starts_with_any(&text, &words), words.iter().any(|word| text.starts_with(word)));
            assert_eq!(ends_with_any(&text, &words), words.iter().any(|word| text.ends_with(word)));
            assert_eq!(is_listed(&a, &format!("{text} {b}")), a == text || a == b);
            assert!(TrigramFilter::of([&*a, &*b, &*text].concat().as_bytes()).allow(&b));
            assert_eq!(contains_any(&text, &words), words.iter().any(|word| text.contains(word)));
        }
    }
}
