//! The tests neither depend on the repository around them nor change it.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{env, fs};

use libtest_mimic::Trial;

use crate::harness::support::{Complaints, case, child, run, scratch, trial};

/// What a test must not call by itself, and the file that does it for all.
const ONE_PLACE: [(&str, &str); 5] = [
    ("Command::new(", "child.rs"),
    ("env_clear(", "child.rs"),
    ("tempdir(", "scratch.rs"),
    ("tempdir_in(", "scratch.rs"),
    ("temp_dir(", "scratch.rs"),
];

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("isolation::one place starts programs, and one makes folders", one_place),
        trial("isolation::a run from a git hook leaves the repository alone", from_a_hook),
    ]
}

fn one_place(c: &mut Complaints) {
    for file in case::files_below(&case::root().join("testcases/harness")) {
        if file.extension().is_none_or(|end| end != "rs") || file.ends_with("isolation.rs") {
            continue;
        }
        let text = fs::read_to_string(&file).unwrap();
        for (call, home) in ONE_PLACE {
            c.check(file.ends_with(home) || !text.contains(call), || {
                format!("{} has `{call}`; use {home}", file.display())
            });
        }
    }
}

/// Runs the tests of the hooks again, with the variables that git gives a hook in a linked work tree.
fn from_a_hook(c: &mut Complaints) {
    let outer = scratch::new_folder();
    for command in ["init --quiet", "commit --quiet --allow-empty --message first"] {
        assert!(run::git().current_dir(&outer).args(command.split(' ')).status().unwrap().success());
    }
    let before = contents(outer.path());

    let repository = outer.path().join(".git");
    let mut tests = child::command(env::current_exe().unwrap());
    tests.arg("adoption::hooks").env("CARGO_MANIFEST_DIR", case::root());
    tests.env("GIT_DIR", &repository).env("GIT_INDEX_FILE", repository.join("index"));
    let ran = tests.output().unwrap();

    let printed = String::from_utf8_lossy(&ran.stdout);
    c.has(&printed, &["\ntest result: ok."]);
    c.lacks(&printed, &[" 0 passed"]);
    c.check(contents(outer.path()) == before, || "the outer repository has changed".to_owned());
}

fn contents(folder: &Path) -> BTreeMap<PathBuf, Vec<u8>> {
    case::files_below(folder).into_iter().map(|file| (file.clone(), fs::read(file).unwrap())).collect()
}
