//! Named folders in which a test runs kraftlint: empty ones, and copies from the repository.

use std::fs;
use std::path::PathBuf;

use super::{case, scratch};

/// A new, empty folder for the test `name`.
pub(crate) fn empty(name: &str) -> PathBuf {
    scratch::named_folder(&format!("cli/{name}"))
}

/// A copy of a folder of the repository, as if it were the top of a work tree.
pub(crate) fn copy(name: &str, from: &str) -> PathBuf {
    let folder = empty(name);
    scratch::copy_folder(&case::root().join(from), &folder);
    fs::create_dir(folder.join(".git")).unwrap();
    folder
}
