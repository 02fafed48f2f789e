//! A file that could not be read never counts as absent, whatever git does.

use std::fs;
use std::path::{Path, PathBuf};

use super::{Test, commit, edit, git};
use crate::harness::support::folders::empty;
use crate::harness::support::run::{self, Ran, refused};
use crate::harness::support::{Complaints, needs};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("unreadable: a refusal has a command that fetches the files", partial_clone),
    ("unreadable: only the code of an application may be missing", source_code),
    ("unreadable: a git that ends halfway", ends_halfway),
    ("unreadable: each call of git may fail", each_call_fails),
    ("unreadable: a file beyond the size limit", too_large),
    ("unreadable: encrypted settings", encrypted),
    ("unreadable: an edit that git is told to overlook", overlooked),
];

const SERVER: &str =
    include_str!("../../../rules/KL952-data-directory-changed/relative/before/server.properties");

/// Without `--strict`, as in the hook.
const PLAN: [&str; 3] = ["changes", "--since", "HEAD~1"];

fn repository(name: &str) -> PathBuf {
    let folder = empty(&format!("unreadable-{name}")).join("origin");
    run::write(&folder, "server.properties", SERVER.replace("=store", "=/srv/kafka"));
    for file in ["shop/cart.py", "deploy/push.py", "Jenkinsfile"] {
        run::write(&folder, file, format!("run('{file}', 1)\n"));
    }
    git(&folder, &["init", "--quiet"]);
    git(&folder, &["config", "uploadpack.allowFilter", "true"]);
    commit(&folder);
    folder
}

fn move_data(folder: &Path) {
    edit(&folder.join("server.properties"), "/srv/kafka", "/mnt/new");
}

/// Commits, and clones with this filter.
fn clone(origin: &Path, filter: &str) -> PathBuf {
    commit(origin);
    git(
        origin,
        &["clone", "--quiet", "--filter", filter, &format!("file://{}", origin.display()), "../clone"],
    );
    origin.with_file_name("clone")
}

fn partial_clone(c: &mut Complaints) {
    for (filter, named) in
        [("blob:none", "Jenkinsfile at HEAD~1 (and 1 more file)"), ("tree:0", "cannot list")]
    {
        let origin = repository("partial");
        move_data(&origin);
        fs::remove_file(origin.join("Jenkinsfile")).unwrap();
        let clone = clone(&origin, filter);

        let ran = run::run(&clone, &PLAN);
        refused(&ran, named, c);
        refused(&run::run(&clone, &PLAN[1..]), named, c);

        let fetch = ran.err.rsplit('`').nth(1).unwrap_or_default();
        run::sh().current_dir(&clone).args(["-c", fetch]).output().unwrap();
        c.has(&run::run(&clone, &PLAN).out, &["KL952"]);
    }
}

fn source_code(c: &mut Complaints) {
    let plan = |file: &str, new: &str| {
        let origin = repository("code");
        edit(&origin.join(file), "1", new);
        run::run(&clone(&origin, "blob:none"), &PLAN)
    };
    let ran = plan("shop/cart.py", "2");
    c.equal("exit code", &0, &ran.code);
    c.has(&ran.out, &["shop/cart.py: not read at HEAD~1", "needs review"]);

    refused(&plan("shop/cart.py", "rmtree('/srv/kafka')"), "shop/cart.py", c);
    refused(&plan("deploy/push.py", "2"), "deploy/push.py", c);
}

/// Runs the hook with a `git` that is this script. In it, `git` is the real one.
fn hook_with(folder: &Path, script: &str) -> Ran {
    needs::unix();
    let (tools, path) = (folder.with_file_name("tools"), std::env::var("PATH").unwrap());
    run::write_program(&tools, "git", &format!("#!/bin/sh\nPATH='{path}'\n{script}\n"));

    let mut hook = run::command(folder);
    hook.env("PATH", format!("{}:{path}", tools.display()));
    run::finish(hook.args(["changes", "--since", "HEAD", "--brief", "--tracked", "--allow-empty"]))
}

fn ends_halfway(c: &mut Complaints) {
    let folder = repository("halfway");
    move_data(&folder);
    // Before the header, in it, and in the content.
    for bytes in [0, 20, 47, 60, 150] {
        let script =
            format!("case $* in *cat-file*) head -n 1 | git \"$@\" | head -c {bytes};; *) git \"$@\";; esac");
        refused(&hook_with(&folder, &script), "server.properties at HEAD", c);
    }
    let script = "case $* in *ls-tree*) git \"$@\" | head -c 100;; *) git \"$@\";; esac";
    refused(&hook_with(&folder, script), "cannot list", c);
}

fn each_call_fails(c: &mut Complaints) {
    let folder = repository("each-call");
    move_data(&folder);
    let log = folder.with_file_name("calls");
    hook_with(&folder, &format!("echo \"$*\" >> '{}'; exec git \"$@\"", log.display()));

    let calls = fs::read_to_string(log).unwrap();
    c.has(&calls, &["ls-tree", "cat-file"]);
    for call in calls.lines().chain(["--verify"]) {
        let ran = hook_with(&folder, &format!("case $* in *'{call}'*) exit 1;; esac; exec git \"$@\""));
        c.check(ran.code == 2 || ran.code == 1 && ran.out.contains("KL952"), || {
            format!("{call}: {}", ran.out)
        });
    }
}

fn too_large(c: &mut Complaints) {
    let (folder, padding) = (empty("unreadable-large"), "#".repeat(17 << 20));
    for side in ["before", "after"] {
        run::write(&folder.join(side), "server.properties", SERVER);
        run::write(&folder.join(side), "dump.sql", &padding);
    }
    let plan = || run::run(&folder, &["changes", "--strict", "--before", "before", "after"]);
    c.equal("beside a large file that stays", &0, &plan().code);

    run::write(&folder, "before/server.properties", format!("{SERVER}{padding}"));
    refused(&plan(), "before/server.properties", c);
}

fn encrypted(c: &mut Complaints) {
    let folder = repository("encrypted");
    for content in ["\0GITCRYPT\0one", SERVER] {
        run::write(&folder, "server.properties", content);
        commit(&folder);
    }
    refused(&run::run(&folder, &PLAN), "git-crypt", c);

    let compose =
        include_str!("../../../rules/KL952-data-directory-changed/project-option/before/compose.yml");
    run::write(&folder, "bus/compose.yml", compose);
    for content in ["\0GITCRYPT\0two", "COMPOSE_PROJECT_NAME=live\n"] {
        run::write(&folder, "bus/.env", content);
        commit(&folder);
    }
    refused(&run::run(&folder, &PLAN), "bus/.env", c);
}

/// Unchanged source files are not searched, so git must not be believed too easily. Nor may it run a filter.
fn overlooked(c: &mut Complaints) {
    let ways = [
        ["status", "--short", "."],
        ["update-index", "--assume-unchanged", "shop/cart.py"],
        ["update-index", "--skip-worktree", "shop/cart.py"],
        ["config", "filter.own.clean", "touch ../filtered; cat"],
    ];
    for way in ways {
        let folder = repository("overlooked");
        move_data(&folder);
        commit(&folder);
        git(&folder, &way);
        if way[0] == "config" {
            run::write(&folder, ".gitattributes", "*.py filter=own\n");
        }

        edit(&folder.join("shop/cart.py"), "1", "rmtree('/mnt/new')");
        c.has(&run::run(&folder, &["changes"]).out, &["shop/cart.py:1"]);
        c.check(!folder.with_file_name("filtered").exists(), || "git has run a filter".to_owned());
    }
}
