//! What users of other linters expect: a hidden settings file, a gate that no comment opens, and output that other tools can use.

use std::fs;

use libtest_mimic::Trial;

use super::plain_values::{cluster, revisions, severity, written};
use crate::harness::support::{Complaints, run, trial};

const IGNORE: &str = "ignore = ['KL101']";

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("habits::.kraftlint.toml is read", hidden_settings),
        trial("habits::--no-ignore-comments in a check", comments_in_check),
        trial("habits::--no-ignore-comments in a plan", comments_in_plan),
        trial("habits::patch applies a diff for a path with a space", path_with_space),
        trial("habits::a folder's name is no command in an annotation", annotation),
        trial("habits::an error of git keeps its cause", error_of_git),
    ]
}

fn with_repeated_id() -> String {
    cluster().replace("${ID3:-3}", "2")
}

fn hidden_settings(c: &mut Complaints) {
    let rows: [(&[(&str, &str)], &str); 5] = [
        (&[(".kraftlint.toml", IGNORE)], "none"),
        (&[("prod/.kraftlint.toml", IGNORE)], "none"),
        (&[("other/.kraftlint.toml", IGNORE)], "error"),
        (&[(".kraftlint.toml", IGNORE), ("kraftlint.toml", "")], "error"),
        (&[("prod/.kraftlint.toml", IGNORE), ("prod/kraftlint.toml", "")], "error"),
    ];
    let compose = with_repeated_id();
    for (settings, expected) in rows {
        let folder = written(&[&[("prod/compose.yml", &*compose)], settings].concat());
        c.equal(&format!("{settings:?}"), &expected, &severity(&folder, "KL101", &[]).as_str());
    }

    let folder = written(&[("compose.yml", &compose), (".kraftlint.toml", IGNORE)]);
    c.has(&run::run(folder.path(), &["init"]).err, &[".kraftlint.toml already exists"]);
}

fn comments_in_check(c: &mut Complaints) {
    let compose = cluster().replace("${ID3:-3}", "2 # kraftlint: ignore[KL101] a spare");
    let folder = written(&[("compose.yml", &compose)]);
    c.equal("without the option", &"none", &severity(&folder, "KL101", &[]).as_str());
    c.equal("with it", &"error", &severity(&folder, "KL101", &["--no-ignore-comments"]).as_str());
    c.equal("an unused comment", &"none", &severity(&folder, "KL901", &["--no-ignore-comments"]).as_str());
}

fn comments_in_plan(c: &mut Complaints) {
    let moved = cluster().replace(
        "/3:/var/lib/kafka/data']",
        "/three:/var/lib/kafka/data'] # kraftlint: ignore[KL952] copied",
    );
    let folder = revisions(&[], &[("compose.yml", &cluster())], &[("compose.yml", &moved)]);
    let args = ["changes", "--before", "before", "after", "--no-ignore-comments"];
    c.equal("without the option", &0, &run::run(folder.path(), &args[..4]).code);
    let ran = run::run(folder.path(), &args);
    c.equal("with it", &1, &ran.code);
    c.lacks(&ran.out, &["To accept a change"]);
}

fn path_with_space(c: &mut Complaints) {
    let folder = written(&[("my cluster/compose.yml", &with_repeated_id())]);
    let diff = run::run(folder.path(), &["--diff", "--unsafe-fixes"]).out;
    c.has(&diff, &["--- a/my cluster/compose.yml\t\n+++ b/my cluster/compose.yml\t\n"]);

    fs::write(folder.path().join("fix.diff"), diff).unwrap();
    let patched =
        run::sh().args(["-c", "patch -p1 --batch <fix.diff"]).current_dir(folder.path()).output().unwrap();
    c.check(patched.status.success(), || String::from_utf8_lossy(&patched.stdout).into_owned());
    c.equal("afterwards", &"none", &severity(&folder, "KL101", &[]).as_str());
}

fn annotation(c: &mut Complaints) {
    let folder = written(&[("##[group]a/compose.yml", &with_repeated_id())]);
    let log = run::run(folder.path(), &["--format", "github"]).out;
    c.has(&log, &["::error file="]);
    c.lacks(&log, &["##["]);
}

fn error_of_git(c: &mut Complaints) {
    let folder = written(&[("compose.yml", &cluster())]);
    run::git().args(["init", "--quiet"]).current_dir(folder.path()).status().unwrap();
    let mut command = run::command(folder.path());
    let ran = run::finish(command.arg("--tracked").env("GIT_TEST_ASSUME_DIFFERENT_OWNER", "1"));
    c.has(&ran.err, &["dubious ownership", "safe.directory"]);
}
