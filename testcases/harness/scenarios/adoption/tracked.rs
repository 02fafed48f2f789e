//! What git tracks is read, whatever `.gitignore` says.

use std::path::{Path, PathBuf};

use super::{SOUND_NODE, Test, commit, edit, git, told};
use crate::harness::support::Complaints;
use crate::harness::support::folders::empty;
use crate::harness::support::run::{self, json};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("tracked: an ignored file is read, unless the user excludes it", ignored),
    ("tracked: the output of a build stays skipped", build_output),
    ("tracked: both revisions have an ignored file", since),
    ("tracked: a plain run needs no git, and runs no program from its settings", only_lists),
    ("tracked: without git, an ignored file that may be a node is named", without_git),
];

/// A repository that tracks a node in each of the `files`, although it ignores the `patterns`.
fn tracking(name: &str, files: &[&str], patterns: &str) -> PathBuf {
    let folder = empty(&format!("tracked-{name}"));
    for (number, file) in files.iter().enumerate() {
        run::write(&folder, file, SOUND_NODE.replace("alpha", &"x".repeat(number + 1)));
    }
    run::write(&folder, ".gitignore", patterns);
    git(&folder, &["init", "--quiet"]);
    git(&folder, &["add", "--force", "."]);
    folder
}

fn nodes(folder: &Path, args: &[&str]) -> u64 {
    let ran = run::run(folder, &[&["--format", "json", "--allow-empty"], args].concat());
    json(&ran).0["summary"]["nodes"].as_u64().unwrap()
}

fn ignored(c: &mut Complaints) {
    let folder = tracking("ignored", &["site/a/server.properties", "elm.conf"], "site/\n*.conf\n");
    for untracked in ["site/a/trial.properties", "site/b/server.properties", "oak.conf"] {
        run::write(&folder, untracked, SOUND_NODE);
    }
    c.equal("a plain run", &2, &nodes(&folder, &[]));
    c.equal("in a hook", &2, &nodes(&folder, &["--tracked"]));
    c.equal("with --exclude", &1, &nodes(&folder, &["--exclude", "site/"]));

    run::write(&folder, ".ignore", "a/\nelm.conf\n");
    c.equal("with .ignore", &0, &nodes(&folder, &[]));
}

fn build_output(c: &mut Complaints) {
    let files = ["shop/target", "cart/build", "node_modules/bus", "env/lib", "mirror/target", "ops/build"]
        .map(|folder| format!("{folder}/server.properties"));
    let folder = tracking("output", &files.each_ref().map(String::as_str), "target/\nbuild/\nenv/\n");
    for sign in ["shop/pom.xml", "cart/build.gradle", "env/pyvenv.cfg"] {
        run::write(&folder, sign, "");
    }
    c.equal("only those in mirror and ops", &2, &nodes(&folder, &[]));
}

fn since(c: &mut Complaints) {
    let folder = tracking("since", &["target/server.properties"], "target/\n");
    commit(&folder);
    c.equal("unchanged", &"", &told(&folder, &["--since", "HEAD"]).as_str());
    edit(&folder.join("target/server.properties"), "/data", "/other");
    c.has(&told(&folder, &["--since", "HEAD"]), &["KL952"]);
}

fn only_lists(c: &mut Complaints) {
    let folder = tracking("only-lists", &["a/server.properties", "b/server.properties"], "b/\n");
    run::write(&folder, ".gitattributes", "* filter=own\n");
    for key in ["core.fsmonitor", "core.pager", "pager.ls-files", "filter.own.clean"] {
        git(&folder, &["config", key, "touch ran; true"]);
    }
    c.equal("with git", &2, &nodes(&folder, &[]));
    c.check(!folder.join("ran").exists(), || "a program from the settings has run".to_owned());

    let ran = run::finish(run::command(&folder).env("PATH", folder.join("a")).args(["--format", "json"]));
    c.equal("without git", &Some(1), &json(&ran).0["summary"]["nodes"].as_u64());
}

fn without_git(c: &mut Complaints) {
    let files = ["a/server.properties", "site/b/server.properties", "elm.properties"];
    let folder = tracking("without-git", &files, "site/\nelm.*\n");
    run::write(&folder, "site/web.yml", "services: {web: {image: nginx}}\n");
    run::write(&folder, "site/compose.prod.yml", "services: {oak: {environment: {KAFKA_NODE_ID: 2}}}\n");
    let strict = |more: &[&str]| {
        let mut command = run::command(&folder);
        run::finish(
            command.env("PATH", folder.join("a")).args(["--strict", "--format", "concise"]).args(more),
        )
        .out
    };

    let out = strict(&[]);
    c.has(&out, &["site/b/server.properties:1:1", "elm.properties:1:1: error[KL903]", "git is missing"]);
    c.has(&out, &["site/compose.prod.yml:1:1"]);
    c.lacks(&out, &["web.yml"]);
    c.lacks(&strict(&["--exclude", "site/", ".", "elm.properties"]), &["git is missing"]);
    c.lacks(&run::run(&folder, &["--strict"]).out, &["git is missing"]);
}
