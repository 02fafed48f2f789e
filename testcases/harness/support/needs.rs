//! What a test needs of its machine. If that is missing, the test ends at the call, and counts as skipped.
//!
//! Call these in the function that starts the program or makes the link, so that each test which uses it is covered.
//! In a property test, call them before the runner, which would take the end for a failure.

use std::env;
use std::panic;
use std::path::PathBuf;
use std::sync::LazyLock;

use super::{child, scratch};

/// With this variable, a test fails if something is missing. `.ci/run` sets it.
pub(crate) const REQUIRED: &str = "KRAFTLINT_TEST_TOOLS";

/// Even then, these may be missing.
const OPTIONAL: [&str; 3] = ["root", "zsh in PATH", "fish in PATH"];

/// What a test lacks. It unwinds with this, up to [`super::trial`].
pub(crate) struct Missing(pub(crate) String);

pub(crate) fn require(what: &str, is_there: bool) {
    if is_there {
        return;
    }
    let may_skip = env::var_os(REQUIRED).is_none() || OPTIONAL.contains(&what);
    assert!(may_skip, "this test needs {what}, and {REQUIRED} forbids skipping it");
    // Unlike a panic, this prints nothing.
    panic::resume_unwind(Box::new(Missing(what.to_owned())));
}

/// Needs a program in `PATH`, and returns its path.
pub(crate) fn program(name: &str) -> PathBuf {
    let found = find(name);
    require(&format!("{name} in PATH"), found.is_some());
    found.unwrap()
}

const RENDERERS: [&str; 3] = ["helm", "kustomize", "kubectl"];

/// Needs the programs that `--render` starts.
pub(crate) fn renderers() {
    require("helm, kustomize and kubectl in PATH", has_renderers());
}

pub(crate) fn has_renderers() -> bool {
    RENDERERS.iter().all(|name| find(name).is_some())
}

/// Needs Python 3. A fresh Windows has a `python3` that only points to its store.
pub(crate) fn python() {
    static RUNS: LazyLock<bool> = LazyLock::new(|| output_of("python3", &["-c", "print(3)"]).trim() == "3");
    require("python3 in PATH", *RUNS);
}

/// Needs `sh`, the tools of POSIX, and the paths and file modes of Unix. The `sh` of git for Windows has other paths than our program.
pub(crate) fn unix() {
    require("Unix", cfg!(unix));
}

/// Needs `/proc`, and a `ulimit` that limits the memory.
pub(crate) fn linux() {
    require("Linux", cfg!(target_os = "linux"));
}

/// Needs a current bash. That of macOS is 3.2.
pub(crate) fn bash() {
    static MAJOR: LazyLock<u32> =
        LazyLock::new(|| output_of("bash", &["-c", "echo $BASH_VERSINFO"]).trim().parse().unwrap_or(0));
    unix();
    require("bash 5 or later", *MAJOR >= 5);
}

/// Needs the sed, grep and coreutils of GNU, not those of BSD or BusyBox.
pub(crate) fn gnu_tools() {
    // BusyBox answers "This is not GNU sed".
    static ARE_GNU: LazyLock<bool> = LazyLock::new(|| {
        ["sed", "grep", "cp"].iter().all(|name| output_of(name, &["--version"]).contains("(GNU "))
    });
    unix();
    require("GNU's sed, grep and coreutils", *ARE_GNU);
}

/// Needs the right to give a file to another user.
pub(crate) fn root() {
    unix();
    require("root", output_of("id", &["-u"]).trim() == "0");
}

/// Needs `ln`, and a file system on which it can make symbolic links.
pub(crate) fn symbolic_links() {
    static CAN_LINK: LazyLock<bool> = LazyLock::new(|| {
        let folder = scratch::new_folder();
        let link = folder.path().join("link");
        output_of("ln", &["-s", ".", link.to_str().unwrap()]);
        link.is_symlink()
    });
    unix();
    require("symbolic links", *CAN_LINK);
}

/// Needs a scratch folder whose files can be executed. Some systems mount `/tmp` with `noexec`.
pub(crate) fn programs_in_scratch() {
    static CAN_RUN: LazyLock<bool> = LazyLock::new(|| {
        output_of("sh", &["-c", "echo 'echo ran' >probe && chmod +x probe && ./probe"]) == "ran\n"
    });
    unix();
    require("a TMPDIR in which programs can run", *CAN_RUN);
}

fn find(name: &str) -> Option<PathBuf> {
    let file = format!("{name}{}", env::consts::EXE_SUFFIX);
    let folders = env::var_os("PATH").unwrap_or_default();
    env::split_paths(&folders).map(|folder| folder.join(&file)).find(|program| program.is_file())
}

/// What a program prints, which is nothing if it is missing.
fn output_of(program: &str, arguments: &[&str]) -> String {
    let printed = child::command(program).args(arguments).output().map(|ran| ran.stdout);
    String::from_utf8_lossy(&printed.unwrap_or_default()).into_owned()
}
