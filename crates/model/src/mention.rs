//! References to nodes and clients inside a message.
//!
//! A rule writes `format!("{node} has no id")`, but only the output knows which short name that node gets. So while a thread is
//! [`marking`], a node prints its name between markers, which the output replaces. Everywhere else it prints its plain name.

use std::borrow::Cow;
use std::cell::Cell;
use std::fmt;
use std::hash::{BuildHasher, RandomState};
use std::sync::LazyLock;

/// The first character of [`MARK`]. This character sorts before all text, so marked names keep their order.
const START: char = '\u{1}';

/// The first of the 256 private-use characters that encode the random bytes of [`MARK`].
const PRIVATE_USE_BASE: u32 = 0xe100;

/// The marker around a mention, which never reaches the output. A file can hold any character, so the marker has 64 random bits, encoded
/// as private-use characters.
static MARK: LazyLock<String> = LazyLock::new(|| {
    let bytes = RandomState::new().hash_one(START).to_le_bytes();
    let random = bytes.into_iter().filter_map(|byte| char::from_u32(PRIVATE_USE_BASE + u32::from(byte)));
    [START].into_iter().chain(random).collect()
});

thread_local!(static IS_MARKING: Cell<bool> = const { Cell::new(false) });

/// Makes the current thread mark its mentions until the returned guard is dropped.
#[must_use]
pub fn marking() -> impl Sized {
    /// Restores the previous value of `IS_MARKING`.
    struct Restore(bool);
    impl Drop for Restore {
        fn drop(&mut self) {
            IS_MARKING.set(self.0);
        }
    }
    Restore(IS_MARKING.replace(true))
}

/// A reference to a node, a workload or a client in a message.
#[derive(Debug, Clone, Copy, Default)]
pub struct Mention<'t> {
    /// The name in the report.
    pub name: &'t str,
    /// A suffix such as ` (id 1)`, or an empty string.
    pub id: &'t str,
}

impl fmt::Display for Mention<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mark = if IS_MARKING.get() { MARK.as_str() } else { "" };
        f.pad(&[mark, self.name, mark, self.id, mark].concat())
    }
}

/// Formats a mention of the client or workload called `name`. A node's `Display` already writes a mention.
pub fn mention(name: &str) -> String {
    Mention { name: &unmarked(name), id: "" }.to_string()
}

/// Replaces each mention in `text` with the result of `rename`.
pub fn renamed<'t>(text: &'t str, mut rename: impl FnMut(Mention<'t>) -> Mention<'t>) -> String {
    let mut out = String::with_capacity(text.len());
    let mut pieces = text.split(MARK.as_str());
    while let Some(plain_text) = pieces.next() {
        out.push_str(plain_text);
        if let Some(name) = pieces.next() {
            out += &rename(Mention { name, id: pieces.next().unwrap_or_default() }).to_string();
        }
    }
    out
}

/// The names that `text` mentions.
pub fn names_in(text: &str) -> impl Iterator<Item = &str> {
    // The pieces between markers repeat: plain text, name, id.
    text.split(MARK.as_str()).skip(1).step_by(3)
}

/// Removes the markers from `text`, which leaves the plain names.
pub fn unmarked(text: &str) -> Cow<'_, str> {
    if text.contains(START) { text.replace(MARK.as_str(), "").into() } else { text.into() }
}
