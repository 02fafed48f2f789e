//! `changes` in repositories as people have them: with branches, moved folders and submodules.

use std::fs;
use std::path::{Path, PathBuf};

use super::{Test, commit, edit, git};
use crate::harness::support::folders::empty;
use crate::harness::support::run::{self, refused};
use crate::harness::support::{Complaints, case};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("git: a branch that is behind", behind),
    ("git: staged changes", staged),
    ("git: files that are not in git", not_in_git),
    ("git: an encrypted file", filtered),
    ("git: a renamed folder", renamed),
    ("git: folders that move apart", moved_apart),
    ("git: a mounted folder outside the path", outside),
    ("git: a sparse checkout", sparse),
    ("git: a submodule", submodule),
    ("git: a submodule that moves or is not checked out", absent_submodule),
];

const NOTHING: &str = "Verdict: nothing to do";
const REVIEW: &str = "Verdict: needs review";
const UNCERTAIN: &str = "needs review";

/// One node with a volume, in a project that is named after its folder.
fn stack() -> String {
    let file =
        case::root().join("testcases/rules/KL952-data-directory-changed/volume-renamed/before/compose.yml");
    let retention = "environment:\n      KAFKA_LOG_RETENTION_HOURS: ${HOURS:-500}";
    fs::read_to_string(file).unwrap().replace("name: orders\n", "").replace("environment:", retention)
}

fn repository(name: &str) -> PathBuf {
    let folder = empty(&format!("git-{name}"));
    git(&folder, &["init", "--quiet"]);
    run::write(&folder, "bus/compose.yml", stack());
    run::write(&folder, ".gitignore", ".env\n*.jks\n");
    commit(&folder);
    folder
}

fn lower_retention(project: &Path) {
    edit(&project.join("compose.yml"), ":-500", ":-50");
}

/// The plan on one line.
fn plan(folder: &Path, args: &[&str]) -> String {
    let ran = run::run(folder, &[&["changes"], args].concat());
    Vec::from_iter(ran.out.split_whitespace()).join(" ") + &ran.err
}

fn unchanged(plan: &str, c: &mut Complaints) {
    c.check(plan.ends_with(NOTHING), || plan.to_owned());
}

fn behind(c: &mut Complaints) {
    let folder = repository("behind");
    git(&folder, &["branch", "topic"]);
    edit(&folder.join("bus/compose.yml"), ":-500", ":-900");
    commit(&folder);
    c.lacks(&plan(&folder, &["--since", "topic"]), &["note:"]);

    git(&folder, &["checkout", "--quiet", "topic"]);
    for format in ["text", "json", "markdown"] {
        c.has(&plan(&folder, &["--since", "main", "--format", format]), &["KL962", "is behind main"]);
    }
    c.has(&run::run(&folder, &["--since", "main"]).err, &["`--since main...`"]);
    unchanged(&plan(&folder, &["--since", "main..."]), c);
    unchanged(&plan(&folder, &["--since", "main...HEAD"]), c);
    refused(&run::run(&folder, &["--since", "topic...main"]), "not a range", c);

    git(&folder, &["merge", "--quiet", "--no-ff", "--no-commit", "main"]);
    unchanged(&plan(&folder, &["--since", "main..."]), c);
    commit(&folder);
    git(&folder, &["checkout", "--quiet", "--orphan", "other"]);
    commit(&folder);
    refused(&run::run(&folder, &["--since", "main..."]), "no common commit", c);
}

fn outside(c: &mut Complaints) {
    let folder = repository("outside");
    edit(&folder.join("bus/compose.yml"), "    volumes:", "    volumes:\n      - ../certificates:/keys");
    run::write(&folder, "certificates/node.pem", "old");
    commit(&folder);
    unchanged(&plan(&folder, &["bus"]), c);

    run::write(&folder, "certificates/node.pem", "new");
    c.has(&plan(&folder, &["bus"]), &["node.pem", "Verdict: rolling restart"]);
}

fn staged(c: &mut Complaints) {
    let folder = repository("staged");
    lower_retention(&folder.join("bus"));
    run::write(&folder, "bus/compose.override.yml", "services: {}\n");
    git(&folder, &["add", "--all"]);
    c.lacks(&plan(&folder, &[]), &["note:"]);

    run::write(&folder, "bus/compose.yml", stack());
    fs::remove_file(folder.join("bus/compose.override.yml")).unwrap();
    c.has(
        &plan(&folder, &[]),
        &[NOTHING, "bus/compose.override.yml and bus/compose.yml: the staged version differs"],
    );
}

fn not_in_git(c: &mut Complaints) {
    let folder = repository("not-in-git");
    run::write(&folder, "bus/.env", "DATABASE=orders\n");
    run::write(&folder, "bus/keys/node.jks", "key");
    unchanged(&plan(&folder, &[]), c);

    run::write(&folder, "new/compose.yml", stack());
    c.has(&plan(&folder, &[]), &[UNCERTAIN, "new/compose.yml: not in git"]);
    git(&folder, &["add", "new"]);
    c.lacks(&plan(&folder, &[]), &[UNCERTAIN]);

    let key = "      KAFKA_SSL_KEYSTORE_LOCATION: /keys/node.jks\n    volumes:\n      - ./keys:/keys";
    edit(&folder.join("bus/compose.yml"), "    volumes:", key);
    run::write(&folder, "bus/.env", "HOURS=2\n");
    commit(&folder);
    c.has(&plan(&folder, &[]), &[REVIEW, "bus/.env and bus/keys/node.jks: not in git"]);

    run::write(&folder, "bus/keys/other.jks", "key");
    fs::create_dir(folder.join("deploy")).unwrap();
    git(&folder, &["mv", "bus", "deploy"]);
    for path in [".", "deploy/bus"] {
        c.has(&plan(&folder, &[path]), &[REVIEW, "keys/other.jks: not in git"]);
    }
}

fn mount_keys(project: &Path, key: &str) {
    let lines = "      KAFKA_SSL_KEYSTORE_LOCATION: /keys/node.pem\n    volumes:\n      - ./keys:/keys";
    edit(&project.join("compose.yml"), "    volumes:", lines);
    run::write(project, "keys/node.pem", key);
}

fn filtered(c: &mut Complaints) {
    let folder = repository("filtered");
    mount_keys(&folder.join("bus"), "\0GITCRYPT\0one");
    commit(&folder);
    unchanged(&plan(&folder, &[]), c);

    run::write(&folder, "bus/keys/node.pem", "unlocked");
    c.has(&plan(&folder, &[]), &[REVIEW, "git-crypt"]);
    git(&folder, &["add", "--all"]);
    c.lacks(&plan(&folder, &[]), &[NOTHING, UNCERTAIN]);
}

fn renamed(c: &mut Complaints) {
    let folder = repository("renamed");
    let new = folder.join("events");
    run::write(&folder, "bus/.env", "HOURS=2\n");
    fs::rename(folder.join("bus"), &new).unwrap();

    let paths = [".", "events", "events/compose.yml", new.to_str().unwrap()];
    for plan in paths.iter().map(|path| plan(&folder, &[path])).chain([plan(&new, &[])]) {
        c.has(&plan, &["KL952", "bus_data"]);
        // The ignored file has moved along.
        c.lacks(&plan, &["KL962", "note:"]);
    }
    c.has(&plan(&folder, &["bus"]), &["events/compose.yml: moved out of PATH"]);
}

/// What stays behind or goes elsewhere is not deleted.
fn moved_apart(c: &mut Complaints) {
    let folder = repository("moved-apart");
    for project in ["stays", "leaves", "deploy/own"] {
        run::write(&folder, format!("{project}/compose.yml"), stack());
    }
    commit(&folder);
    git(&folder, &["mv", "bus", "deploy"]);
    git(&folder, &["mv", "leaves", "left"]);
    c.has(&plan(&folder, &["deploy"]), &["No changes to 2 clusters", NOTHING]);
    unchanged(&plan(&folder, &["deploy/bus"]), c);

    lower_retention(&folder.join("deploy/bus"));
    commit(&folder);
    c.has(&plan(&folder, &["--since", "HEAD~1", "deploy"]), &["KL962"]);
}

fn sparse(c: &mut Complaints) {
    let folder = repository("sparse");
    run::write(&folder, "other/compose.yml", stack());
    commit(&folder);
    git(&folder, &["sparse-checkout", "set", "bus"]);
    unchanged(&plan(&folder, &[]), c);
}

/// A project with the submodule `infra`.
fn project(name: &str) -> PathBuf {
    let (inner, folder) = (repository(&format!("{name}-inner")), empty(&format!("git-{name}")));
    git(&folder, &["init", "--quiet"]);
    git(&folder, &["-c", "protocol.file.allow=always", "submodule", "add", inner.to_str().unwrap(), "infra"]);
    commit(&folder);
    folder
}

fn submodule(c: &mut Complaints) {
    let folder = project("submodule");
    let inner = folder.join("infra");
    mount_keys(&inner.join("bus"), "one");
    commit(&inner);
    commit(&folder);
    unchanged(&plan(&folder, &[]), c);

    run::write(&inner, "bus/keys/node.pem", "two");
    c.has(&plan(&folder, &[]), &["node.pem"]);
    run::write(&inner, "bus/keys/node.pem", "one");

    lower_retention(&inner.join("bus"));
    c.has(&plan(&folder, &[]), &["KL962"]);
    commit(&inner);
    for path in [".", "infra", "infra/bus"] {
        c.has(&plan(&folder, &[path]), &["KL962"]);
    }
    unchanged(&plan(&inner, &[]), c);

    run::write(&inner, "bus/.env", "HOURS=2\n");
    c.has(&plan(&folder, &[]), &[REVIEW, "infra/bus/.env: not in git"]);
}

fn absent_submodule(c: &mut Complaints) {
    let folder = project("absent-submodule");
    git(&folder, &["mv", "infra", "platform"]);
    unchanged(&plan(&folder, &[]), c);
    unchanged(&plan(&folder, &["platform"]), c);
    commit(&folder);

    lower_retention(&folder.join("platform/bus"));
    commit(&folder.join("platform"));
    commit(&folder);
    git(&folder, &["submodule", "deinit", "--all"]);
    unchanged(&plan(&folder, &["--allow-empty"]), c);
    c.has(&plan(&folder, &["--allow-empty", "--since", "HEAD~1"]), &[UNCERTAIN, "platform: the submodule"]);

    git(&folder, &["rm", "--quiet", "platform"]);
    c.has(&plan(&folder, &[]), &["removed from the files"]);
}
