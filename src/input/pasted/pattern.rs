//! A regular expression that costs nothing until a text is pasted.

use std::sync::OnceLock;

use regex::{Captures, Regex};

pub(super) struct LazyPattern(&'static str, OnceLock<Regex>);

impl LazyPattern {
    pub(super) const fn new(source: &'static str) -> LazyPattern {
        LazyPattern(source, OnceLock::new())
    }

    /// The first group that takes part in the first match.
    pub(super) fn group<'t>(&self, text: &'t str) -> Option<&'t str> {
        first_group(&self.captures(text)?)
    }

    /// The same for each match.
    pub(super) fn groups<'t>(&self, text: &'t str) -> impl Iterator<Item = &'t str> {
        self.captures_iter(text).filter_map(|found| first_group(&found))
    }
}

fn first_group<'t>(found: &Captures<'t>) -> Option<&'t str> {
    Some(found.iter().skip(1).flatten().next()?.as_str())
}

impl std::ops::Deref for LazyPattern {
    type Target = Regex;

    #[expect(clippy::expect_used, reason = "the patterns are constants, and the tests use each of them")]
    fn deref(&self) -> &Regex {
        // Unicode's classes take ten times as long to compile, and Chinese has no blanks around a name.
        let ascii =
            || self.0.replace(r"\w", "[0-9A-Za-z_]").replace(r"\d", "[0-9]").replace(r"\b", r"(?-u:\b)");
        self.1.get_or_init(|| Regex::new(&ascii()).expect("a valid pattern"))
    }
}
