//! The folder in which tests write their files.
//!
//! kraftlint looks at the work tree and the settings above a folder. So tests run it here, outside both, and get the same result
//! in a clone, in an archive, and inside another repository.

use std::cell::RefCell;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;
use std::{env, fs};

use kraftlint_reading::source::native;
use tempfile::TempDir;

/// Users have such characters in their paths, so every test gets them.
const PREFIX: &str = "kraftlint tests ü ";

static ROOT: OnceLock<PathBuf> = OnceLock::new();

thread_local! {
    /// The folders of the test that this thread runs.
    static OF_THIS_TEST: RefCell<Vec<PathBuf>> = RefCell::default();
}

/// The scratch folder of this run.
pub(crate) fn root() -> &'static Path {
    ROOT.get_or_init(create_root)
}

/// Removes the scratch folder, or names it if a test has failed.
pub(crate) fn clean_up(has_failed: bool) {
    let Some(root) = ROOT.get() else { return };
    if has_failed {
        println!("\nThe files of the tests are still in {}", root.display());
    } else if let Err(why) = fs::remove_dir_all(root) {
        println!("\n{} could not be removed: {why}", root.display());
    }
}

/// Removes the folders of the test that has just ended, unless it has failed. Files that have reached the disk can take minutes to remove.
pub(crate) fn end_test(has_failed: bool) {
    let folders = OF_THIS_TEST.take();
    if has_failed {
        return;
    }
    for folder in folders {
        _ = fs::remove_dir_all(folder);
    }
}

/// An empty folder at this path below the scratch folder, until the test ends.
pub(crate) fn named_folder(path: &str) -> PathBuf {
    let folder = root().join(path);
    if folder.exists() {
        fs::remove_dir_all(&folder).unwrap();
    }
    fs::create_dir_all(&folder).unwrap();
    OF_THIS_TEST.with_borrow_mut(|folders| folders.push(folder.clone()));
    folder
}

/// A new, empty folder, which is removed when it is dropped.
pub(crate) fn new_folder() -> TempDir {
    tempfile::tempdir_in(root()).unwrap()
}

/// A new copy of a folder, until the test ends. It keeps the name, because Compose names a project after its folder.
pub(crate) fn copy_of(original: &Path) -> PathBuf {
    let above = new_folder().keep();
    let copy = above.join(original.file_name().unwrap());
    OF_THIS_TEST.with_borrow_mut(|folders| folders.push(above));
    copy_folder(original, &copy);
    copy
}

/// Copies all files below `from` into the folder `to`.
pub(crate) fn copy_folder(from: &Path, to: &Path) {
    fs::create_dir_all(to).unwrap();
    for entry in fs::read_dir(from).unwrap_or_else(|why| panic!("{}: {why}", from.display())) {
        let entry = entry.unwrap();
        let copy = to.join(entry.file_name());
        if entry.file_type().unwrap().is_dir() {
            copy_folder(&entry.path(), &copy);
        } else {
            fs::copy(entry.path(), copy).unwrap();
        }
    }
}

fn create_root() -> PathBuf {
    for parent in [env::temp_dir(), env!("CARGO_TARGET_TMPDIR").into(), "/tmp".into()] {
        // On macOS, the temporary folder is behind a link, and kraftlint prints real paths.
        let Ok(real) = parent.canonicalize() else { continue };
        if real.ancestors().any(changes_results) {
            continue;
        }
        if let Ok(folder) = tempfile::Builder::new().prefix(PREFIX).tempdir_in(native::from_system(&real)) {
            return folder.keep();
        }
    }
    panic!("set TMPDIR to a folder that has no .git and no kraftlint.toml above it");
}

fn changes_results(folder: &Path) -> bool {
    folder.join(".git").exists() || folder.join("kraftlint.toml").exists()
}
