//! References to nodes and clients inside a message.
//!
//! A rule writes `format!("{node} has no id")`, but only the output knows which short name that node gets. So while a thread is
//! [`marking`], a node prints its name between markers, which the output replaces. Everywhere else it prints its plain name.

use std::borrow::Cow;
use std::cell::Cell;
use std::fmt;
use std::hash::{BuildHasher, RandomState};
use std::sync::LazyLock;

/// It sorts before all text, so marked names keep their order.
const START: char = '\u{1}';

/// A file can hold any character, so the mark has 64 random bits, in characters for private use. It is never printed.
static MARK: LazyLock<String> = LazyLock::new(|| {
    let bytes = RandomState::new().hash_one(START).to_le_bytes();
    let random = bytes.into_iter().filter_map(|byte| char::from_u32(0xe100 + u32::from(byte)));
    [START].into_iter().chain(random).collect()
});

thread_local!(static IS_MARKING: Cell<bool> = const { Cell::new(false) });

/// This thread marks its mentions until the result is dropped.
#[must_use]
pub fn marking() -> impl Sized {
    struct Restore(bool);
    impl Drop for Restore {
        fn drop(&mut self) {
            IS_MARKING.set(self.0);
        }
    }
    Restore(IS_MARKING.replace(true))
}

/// A node, a workload or a client in a text.
#[derive(Debug, Clone, Copy, Default)]
pub struct Mention<'t> {
    /// Its name in the report.
    pub name: &'t str,
    /// ` (id 1)`, or nothing.
    pub id: &'t str,
}

impl fmt::Display for Mention<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mark = if IS_MARKING.get() { MARK.as_str() } else { "" };
        f.pad(&[mark, self.name, mark, self.id, mark].concat())
    }
}

/// Refers to the client or workload of this name. A node does that by itself.
pub fn mention(name: &str) -> String {
    Mention { name: &unmarked(name), id: "" }.to_string()
}

/// `text` with the result of `rename` for each mention.
pub fn renamed<'t>(text: &'t str, mut rename: impl FnMut(Mention<'t>) -> Mention<'t>) -> String {
    let mut out = String::with_capacity(text.len());
    let mut pieces = text.split(MARK.as_str());
    while let Some(words) = pieces.next() {
        out.push_str(words);
        if let Some(name) = pieces.next() {
            out += &rename(Mention { name, id: pieces.next().unwrap_or_default() }).to_string();
        }
    }
    out
}

/// The names that `text` mentions.
pub fn names_in(text: &str) -> impl Iterator<Item = &str> {
    text.split(MARK.as_str()).skip(1).step_by(3)
}

/// `text` with plain names.
pub fn unmarked(text: &str) -> Cow<'_, str> {
    if text.contains(START) { text.replace(MARK.as_str(), "").into() } else { text.into() }
}
