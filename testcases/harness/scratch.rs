//! The folder in which tests write their files.
//!
//! kraftlint looks at the work tree and the settings above a folder. So tests run it here, outside both, and get the same result
//! in a clone, in an archive, and inside another repository.

use std::path::{Path, PathBuf};
use std::sync::OnceLock;
use std::{env, fs};

use reading::source::native;
use tempfile::TempDir;

/// Users have such characters in their paths, so every test gets them.
const PREFIX: &str = "kraftlint tests ü ";

static ROOT: OnceLock<PathBuf> = OnceLock::new();

/// The scratch folder of this run.
pub(super) fn root() -> &'static Path {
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

/// A new, empty folder, which is removed when it is dropped.
pub(super) fn new_folder() -> TempDir {
    tempfile::tempdir_in(root()).unwrap()
}

/// A new copy of a folder. It keeps the name, because Compose names a project after its folder.
pub(super) fn copy_of(original: &Path) -> PathBuf {
    let copy = new_folder().keep().join(original.file_name().unwrap());
    copy_folder(original, &copy);
    copy
}

/// Copies all files below `from` into the folder `to`.
pub(super) fn copy_folder(from: &Path, to: &Path) {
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
