//! A folder that the user names is searched as usual, even if git ignores it.

use std::path::{Path, PathBuf};

use super::Test;
use crate::harness::support::Complaints;
use crate::harness::support::folders::empty;
use crate::harness::support::run::{self, json};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("a named folder is searched, however git ignores it", each_pattern),
    ("a named folder keeps the other patterns", other_patterns),
    ("a named folder with chosen files keeps its patterns", chosen_files),
    ("a named folder is searched in both revisions", both_revisions),
    ("a named folder blocks no commit with its ignored files", commit_hook),
];

const FOLDER: &str = "out/rendered";

/// An ignore file, and its patterns that hide all of [`FOLDER`].
const PATTERNS: [(&str, &str); 8] = [
    (".gitignore", "rendered\n"),
    (".gitignore", "/out/\n"),
    (".gitignore", "out/rendered/*\n!.gitkeep\n"),
    (".gitignore", "out/**\n"),
    (".gitignore", "*\n"),
    (".gitignore", "out/**\n!out/**/\n!.gitkeep\n"),
    (".git/info/exclude", "rendered/\n"),
    ("out/rendered/.gitignore", "*\n!.gitignore\n"),
];

fn node(host: &str, id: u32) -> String {
    format!(
        "process.roles=broker,controller\nnode.id={id}\ncontroller.listener.names=CONTROLLER\n\
         controller.quorum.voters=1@ash:9093,2@elm:9093,3@oak:9093\nlog.dirs=/srv/kafka\n\
         listeners=PLAINTEXT://{host}:9092,CONTROLLER://{host}:9093\n"
    )
}

/// Three nodes in `folder`. Only its content shows that the last file is one.
fn write_nodes(folder: &Path, last_id: u32) {
    run::write(folder, "ash.properties", node("ash", 1));
    run::write(folder, "elm.properties", node("elm", 2));
    run::write(folder, "oak.cfg", node("oak", last_id));
}

/// A work tree in which two nodes of [`FOLDER`] have the same id.
fn work_tree(name: &str, ignore_file: &str, patterns: &str) -> PathBuf {
    let top = empty(&format!("named-{name}"));
    git(&top, "init --quiet");
    write_nodes(&top.join(FOLDER), 2);
    run::write(&top.join(FOLDER), ".gitkeep", "");
    run::write(&top.join(FOLDER), "logs/.gitkeep", "");
    run::write(&top, ignore_file, patterns);
    top
}

fn git(folder: &Path, command: &str) {
    assert!(run::git().current_dir(folder).args(command.split(' ')).status().unwrap().success());
}

fn count_nodes(folder: &Path, args: &[&str]) -> u64 {
    let ran = run::run(folder, &[args, &["--format", "json"]].concat());
    json(&ran).0["summary"]["nodes"].as_u64().unwrap()
}

fn each_pattern(c: &mut Complaints) {
    let outside_git = empty("named-outside-git");
    write_nodes(&outside_git.join(FOLDER), 2);
    let expected = run::run(&outside_git, &[FOLDER]).out;
    c.has(&expected, &["error[KL101]", "oak.cfg"]);

    for (ignore_file, patterns) in PATTERNS {
        let top = work_tree("each-pattern", ignore_file, patterns);
        c.equal(patterns, &expected, &run::run(&top, &[FOLDER]).out);
        c.equal(&format!("from inside, with {patterns}"), &3, &count_nodes(&top.join(FOLDER), &[]));
        c.equal(&format!("not named, with {patterns}"), &0, &count_nodes(&top, &[]));
    }
}

fn other_patterns(c: &mut Complaints) {
    let top = work_tree("other-patterns", ".gitignore", "out/*\nold/\n*.cfg\n");
    write_nodes(&top.join(FOLDER).join("old"), 3);
    run::write(&top.join(FOLDER), "data/.gitignore", "*\n");
    write_nodes(&top.join(FOLDER).join("data"), 3);
    c.equal("nodes", &2, &count_nodes(&top, &[FOLDER]));
}

fn chosen_files(c: &mut Complaints) {
    let top = work_tree("chosen-files", ".gitignore", "out/rendered/*\n!ash.properties\n");
    c.equal("with a pattern", &1, &count_nodes(&top, &[FOLDER]));

    run::write(&top, ".gitignore", "out/\n");
    run::write(&top.join(FOLDER), ".gitignore", "*\n!ash.properties\n");
    c.equal("with its own patterns", &1, &count_nodes(&top, &[FOLDER]));

    run::write(&top.join(FOLDER), ".gitignore", "*\n");
    git(&top, "add --force out/rendered/elm.properties");
    c.equal("with a tracked file", &1, &count_nodes(&top, &[FOLDER]));
}

fn both_revisions(c: &mut Complaints) {
    let top = work_tree("both-revisions", ".gitignore", "out/**\n");
    write_nodes(&top.join("out/before"), 3);
    let plan = run::run(&top, &["changes", "--before", "out/before", FOLDER]);
    c.has(&plan.out, &["KL101", "oak.cfg"]);

    write_nodes(&top.join(FOLDER), 3);
    let plan = run::run(&top, &["changes", "--before", "out/before", FOLDER]);
    c.has(&plan.out, &["No change"]);
}

fn commit_hook(c: &mut Complaints) {
    let top = work_tree("commit-hook", ".gitignore", "out/\n");
    git(&top, "add --force out/rendered/ash.properties out/rendered/elm.properties");
    c.equal("nodes of the commit", &2, &count_nodes(&top, &["--tracked", FOLDER]));
    c.equal("nodes on the disk", &3, &count_nodes(&top, &[FOLDER]));
}
