//! A fast test for whether a text may contain one of a set of names.

use kraftlint_reading::sort::distinct;

/// Rules out text by the first two bytes of each name. Even a glob that matches a name must contain them, and most text does not.
#[derive(Default)]
pub(super) struct BytePairFilter {
    /// The second bytes of the names, indexed by their first byte.
    second_bytes: Vec<Vec<u8>>,
    /// Whether the filter accepts every text, because a name or its first folder is shorter than two bytes.
    accepts_all: bool,
}

impl BytePairFilter {
    pub(super) fn new<'n>(names: impl Iterator<Item = &'n String>) -> BytePairFilter {
        let mut filter =
            BytePairFilter { second_bytes: vec![Vec::new(); usize::from(u8::MAX) + 1], accepts_all: false };
        for prefix in distinct(names.map(|name| name.as_bytes().first_chunk::<2>())) {
            match prefix {
                None | Some([_, b'/']) => filter.accepts_all = true,
                Some(&[first, second]) => {
                    if let Some(seconds) = filter.second_bytes.get_mut(usize::from(first)) {
                        seconds.push(second);
                    }
                }
            }
        }
        filter
    }

    /// Returns `false` if `text` certainly contains none of the names.
    pub(super) fn may_match(&self, text: &str) -> bool {
        let mut pairs = text.bytes().zip(text.bytes().skip(1));
        self.accepts_all || pairs.any(|(first, second)| self.has_prefix(first, second))
    }

    fn has_prefix(&self, first: u8, second: u8) -> bool {
        self.second_bytes.get(usize::from(first)).is_some_and(|seconds| seconds.contains(&second))
    }
}

#[cfg(test)]
mod tests {
    use super::BytePairFilter;

    #[test]
    fn accepts_only_text_with_a_prefix() {
        let filter = BytePairFilter::new(["kafka-data".to_owned()].iter());
        assert!(filter.may_match("./ka*"));
        assert!(!filter.may_match("./logs"));
    }
}
