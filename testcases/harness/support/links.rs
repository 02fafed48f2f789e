//! Symbolic links. The repository has none, because GitHub's runner, Windows and some archivers cannot copy them.

use std::path::Path;

use super::{child, needs};

/// Makes `link` a symbolic link to `target`, or skips the test.
pub(crate) fn symlink(target: impl AsRef<Path>, link: &Path) {
    needs::symbolic_links();
    let made = child::command("ln").arg("-s").arg(target.as_ref()).arg(link).status();
    assert!(made.unwrap().success(), "{}", link.display());
}
