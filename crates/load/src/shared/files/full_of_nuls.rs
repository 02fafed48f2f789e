//! Remembers the files that no reader understands, because they are probably UTF-16 without a byte order mark. KL001 names them.

use std::cell::RefCell;
use std::collections::BTreeSet;

use kraftlint_reading::source::FileContent;

/// The names of such files among those that were looked at.
#[derive(Default)]
pub(crate) struct FullOfNuls(RefCell<BTreeSet<String>>);

impl FullOfNuls {
    pub(crate) fn note(&self, name: &str, content: &FileContent) {
        if content.is_full_of_nuls() {
            self.0.borrow_mut().insert(name.to_owned());
        }
    }

    pub(crate) fn take(&self) -> impl Iterator<Item = String> + use<> {
        self.0.take().into_iter()
    }
}
