//! Fast searches for words in a string, and a filter that rules out words before a long text is searched.
//!
//! The methods of `str` call `memcmp` for each word and position. Nearly all words already differ in the first byte that is compared,
//! so testing that byte first is much faster.

/// Returns `true` if `text` starts with one of `words`. The words must not be empty.
pub fn starts_with_any(text: &str, words: &[&str]) -> bool {
    let first = text.as_bytes().first();
    words.iter().any(|word| word.as_bytes().first() == first && text.starts_with(word))
}

/// Returns `true` if `text` ends with one of `words`. The words must not be empty.
pub fn ends_with_any(text: &str, words: &[&str]) -> bool {
    let last = text.as_bytes().last();
    words.iter().any(|word| word.as_bytes().last() == last && text.ends_with(word))
}

/// Returns `true` if `text` contains one of `words`. The words must not be empty.
pub fn contains_any(text: &str, words: &[&str]) -> bool {
    // From this length on, `str::contains` searches with SIMD instructions.
    const MIN_LENGTH_FOR_SIMD: usize = 64;
    if text.len() >= MIN_LENGTH_FOR_SIMD {
        return words.iter().any(|word| text.contains(word));
    }

    words.iter().any(|word| {
        let word = word.as_bytes();
        let mut windows = text.as_bytes().windows(word.len().max(1));
        windows.any(|window| window.first() == word.first() && window == word)
    })
}

/// Returns `true` if `word` is an item of the space-separated `list`.
pub fn is_listed(word: &str, list: &str) -> bool {
    // `contains` rules out most words faster than splitting the list does.
    list.contains(word) && list.split(' ').any(|item| item == word)
}

/// The number of bits in a [`TrigramFilter`], and so the number of distinct hashes.
const FILTER_BITS: usize = 1 << 12;

/// A bit set with the hashes of all three-byte sequences in a text. It rules out most words without searching the text.
#[derive(Debug)]
pub struct TrigramFilter(Box<[u8; FILTER_BITS / 8]>);

impl TrigramFilter {
    /// Builds the filter for `text`.
    pub fn new(text: &[u8]) -> TrigramFilter {
        let mut bits = Box::new([0; FILTER_BITS / 8]);
        for hash in rolling_hashes(text) {
            if let Some(byte) = bits.get_mut(hash / 8) {
                *byte |= 1 << (hash % 8);
            }
        }
        TrigramFilter(bits)
    }

    /// Returns `false` if the text certainly does not contain `word`.
    pub fn may_contain(&self, word: &str) -> bool {
        // The first two hashes cover fewer than three bytes.
        rolling_hashes(word.as_bytes()).skip(2).all(|hash| self.has_hash(hash))
    }

    fn has_hash(&self, hash: usize) -> bool {
        self.0.get(hash / 8).is_some_and(|byte| byte & (1 << (hash % 8)) != 0)
    }
}

/// Yields a hash of each byte and the two before it. Each step shifts the 12-bit hash by 4 bits, which drops the earlier bytes.
fn rolling_hashes(text: &[u8]) -> impl Iterator<Item = usize> {
    text.iter().scan(0, |hash, byte| {
        *hash = ((*hash << 4) ^ usize::from(*byte)) % FILTER_BITS;
        Some(*hash)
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
            assert!(TrigramFilter::new([&*a, &*b, &*text].concat().as_bytes()).may_contain(&b));
            assert_eq!(contains_any(&text, &words), words.iter().any(|word| text.contains(word)));
        }
    }
}
