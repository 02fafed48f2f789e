//! Finds what the program says about itself: its version, and the pages of its rules.

use std::path::Path;
use std::process::Command;
use std::{env, fs, io};

fn main() -> io::Result<()> {
    let commit = commit().map(|hash| format!(" ({hash})")).unwrap_or_default();
    println!("cargo::rustc-env=KRAFTLINT_LONG_VERSION={}{commit}", env!("CARGO_PKG_VERSION"));
    list_pages()
}

fn commit() -> Option<String> {
    // A copy of the sources may lie in somebody else's repository.
    if !Path::new(".git").exists() {
        return None;
    }

    let branch = git(&["symbolic-ref", "HEAD"]);
    for name in ["HEAD", "logs/HEAD"].into_iter().chain(branch.as_deref()) {
        // For a missing file, cargo would build again every time.
        if let Some(file) = git(&["rev-parse", "--git-path", name]).filter(|file| Path::new(file).exists()) {
            println!("cargo::rerun-if-changed={file}");
        }
    }
    git(&["rev-parse", "--short=9", "HEAD"])
}

fn git(args: &[&str]) -> Option<String> {
    // In a hook, `GIT_DIR` names the user's repository.
    let output = Command::new("git").arg("--git-dir=.git").args(args).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

/// In the order of their codes, for `src/pages.rs`.
fn list_pages() -> io::Result<()> {
    println!("cargo::rerun-if-changed=rules");
    let mut names = Vec::new();
    for entry in fs::read_dir("rules")? {
        names.extend(
            entry?.file_name().into_string().ok().filter(|n| n.starts_with("KL") && n.ends_with(".md")),
        );
    }
    names.sort();
    let include = |name| format!("include_str!(concat!(env!(\"CARGO_MANIFEST_DIR\"), \"/rules/{name}\")),\n");
    let list: String = names.iter().map(include).collect();
    let out = env::var_os("OUT_DIR").unwrap_or_default();
    fs::write(Path::new(&out).join("pages.rs"), format!("&[\n{list}]"))
}
