//! The environment of every program that a test starts.
//!
//! It only has the variables that are listed here. In a git hook, `GIT_DIR` and others would point a test's git at the user's repository.

use std::ffi::OsStr;
use std::path::PathBuf;
use std::process::Command;
use std::sync::LazyLock;
use std::{env, fs};

use super::scratch;

/// The variables that programs need in order to start. Windows ignores the case of their names.
const KEPT: &str =
    "PATH PATHEXT COMSPEC SYSTEMDRIVE SYSTEMROOT WINDIR LD_LIBRARY_PATH DEVELOPER_DIR LLVM_PROFILE_FILE";

/// The same for Wine, and for the version managers of Rust and Python.
const KEPT_PREFIXES: [&str; 3] = ["WINE", "RUSTUP_", "PYENV_"];

/// A command for `program` that sees nothing of the user's settings, terminal or repository.
pub(crate) fn command(program: impl AsRef<OsStr>) -> Command {
    static HOME: LazyLock<PathBuf> = LazyLock::new(|| own_folder("home"));
    static TEMPORARY: LazyLock<PathBuf> = LazyLock::new(|| own_folder("tmp"));

    let mut command = Command::new(program);
    command.env_clear().envs(env::vars_os().filter(|(name, _)| is_kept(name)));
    command.current_dir(&*HOME).env("HOME", &*HOME);
    for name in ["TMPDIR", "TMP", "TEMP"] {
        command.env(name, &*TEMPORARY);
    }

    command.env("GIT_CONFIG_NOSYSTEM", "1");
    for who in ["AUTHOR", "COMMITTER"] {
        command.env(format!("GIT_{who}_NAME"), "tester");
        command.env(format!("GIT_{who}_EMAIL"), "tester@example.com");
    }
    command
}

fn is_kept(name: &OsStr) -> bool {
    let name = name.to_string_lossy().to_uppercase();
    KEPT.split(' ').any(|kept| kept == name) || KEPT_PREFIXES.iter().any(|prefix| name.starts_with(prefix))
}

fn own_folder(name: &str) -> PathBuf {
    let folder = scratch::root().join(name);
    fs::create_dir(&folder).unwrap();
    folder
}
