//! Remembers the files that cannot be parsed because they are full of NUL bytes, so that KL001 can report them.
//!
//! Such a file is probably UTF-16 without a byte order mark.

use std::cell::RefCell;
use std::collections::BTreeSet;

use kraftlint_reading::source::FileContent;

/// The names of the files read so far that are full of NUL bytes.
#[derive(Default)]
pub(crate) struct FullOfNuls(RefCell<BTreeSet<String>>);

impl FullOfNuls {
    /// Records the file `name` if its `content` is full of NUL bytes.
    pub(crate) fn record_if_affected(&self, name: &str, content: &FileContent) {
        if content.looks_like_unmarked_utf16() {
            self.0.borrow_mut().insert(name.to_owned());
        }
    }

    /// Removes and returns the recorded names in sorted order.
    pub(crate) fn take(&self) -> impl Iterator<Item = String> + use<> {
        self.0.take().into_iter()
    }
}
