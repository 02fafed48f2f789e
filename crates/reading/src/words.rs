//! Compares a short text with a list of words.
//!
//! The methods of `str` call `memcmp` for each word and place. Nearly all words differ in one byte, which is much quicker to see.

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

#[cfg(test)]
mod tests {
    use super::*;

    proptest::proptest! {
        #[test]
        fn agrees_with_str(text in "[abé]{0,80}", a in "[abé]{1,3}", b in "[abé]{1,5}") {
            let words = [a.as_str(), b.as_str()];
            assert_eq!(starts_with_any(&text, &words), words.iter().any(|word| text.starts_with(word)));
            assert_eq!(ends_with_any(&text, &words), words.iter().any(|word| text.ends_with(word)));
            assert_eq!(contains_any(&text, &words), words.iter().any(|word| text.contains(word)));
        }
    }
}
