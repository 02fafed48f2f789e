//! The repository can be checked out and built on Windows and macOS, and GitHub's runner can copy it for the Action.

use std::collections::BTreeMap;
use std::fs;

use ignore::{DirEntry, WalkBuilder};
use libtest_mimic::Trial;

use crate::harness::support::{Complaints, case, trial};

/// Windows allows 260 characters, and `cargo install --git` clones into a folder with about 90.
const LONGEST_PATH: usize = 160;

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("checkout::every path works on every system", paths),
        trial("checkout::every test is compiled on every system", no_conditional_code),
        trial("checkout::names that Windows refuses", refused_names),
        trial("checkout::git converts no line end", |c| {
            c.has(
                &fs::read_to_string(case::root().join(".gitattributes")).unwrap(),
                &["\n* text=auto eol=lf\n"],
            );
        }),
    ]
}

/// The files and folders of the repository, without those that git ignores, and without a target folder of another name.
pub(super) fn entries() -> impl Iterator<Item = DirEntry> {
    let mut walk = WalkBuilder::new(case::root());
    walk.hidden(false).parents(false).require_git(false).git_global(false);
    walk.filter_entry(|entry| entry.file_name() != ".git" && !is_cache(entry));
    walk.build().skip(1).map(Result::unwrap)
}

fn is_cache(entry: &DirEntry) -> bool {
    entry.depth() == 1 && entry.path().join("CACHEDIR.TAG").exists()
}

fn paths(c: &mut Complaints) {
    let mut seen = BTreeMap::new();
    for entry in entries() {
        let path = entry.path().strip_prefix(case::root()).unwrap().to_str().expect("macOS needs UTF-8");
        let name = entry.file_name().to_string_lossy();

        c.check(!is_refused_by_windows(&name), || format!("{path}: Windows refuses this name"));
        c.check(path.len() <= LONGEST_PATH, || format!("{path}: too long for Windows"));
        c.check(!entry.path_is_symlink(), || {
            format!("{path}: a test must make its links itself; see links.rs")
        });
        if let Some(other) = seen.insert(path.to_lowercase(), path.to_owned()) {
            c.add(format!("{path} and {other} only differ in case"));
        }
    }
    c.check(seen.contains_key("cargo.toml"), || "the repository was not found".to_owned());
}

/// Source: "Naming Files, Paths, and Namespaces" in Microsoft's documentation of Win32.
fn is_refused_by_windows(name: &str) -> bool {
    let stem = name.split('.').next().unwrap().trim_end().to_uppercase();
    let is_device = match stem.strip_suffix(|c: char| c.is_ascii_digit()) {
        Some(port) => ["COM", "LPT"].contains(&port),
        None => ["CON", "PRN", "AUX", "NUL"].contains(&stem.as_str()),
    };
    is_device || name.ends_with(['.', ' ']) || name.contains(|c: char| c < ' ' || r#"<>:"\|?*"#.contains(c))
}

fn refused_names(c: &mut Complaints) {
    for name in ["aux.rs", "nul", "com1.yml", "kafka:9092", "what?", "end.", "end "] {
        c.check(is_refused_by_windows(name), || format!("{name:?} passes"));
    }
    for name in [".env", "com", "compose.yml", "console.rs", "Büro 1"] {
        c.check(!is_refused_by_windows(name), || format!("{name:?} is refused"));
    }
}

/// Code that only some systems compile breaks on the others, and nobody sees it. A test asks `needs` instead.
fn no_conditional_code(c: &mut Complaints) {
    for file in case::files_below(&case::root().join("testcases/harness")) {
        if file.extension().is_none_or(|end| end != "rs") || file.ends_with("portable_checkout.rs") {
            continue;
        }
        let text = fs::read_to_string(&file).unwrap();
        let has_condition = text.lines().any(|line| line.trim_start().starts_with("#[cfg("));
        c.check(!has_condition && !text.contains("std::os::"), || {
            format!("{} has code for some systems only; see needs.rs", file.display())
        });
    }
}
