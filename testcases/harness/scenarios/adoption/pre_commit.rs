//! The real pre-commit runs the published hook for changes, in each of the ways that teams start it.

use std::path::{Path, PathBuf};
use std::{env, fs};

use serde_yaml::Value;

use super::hooks::three_hosts;
use super::{Test, commit};
use crate::harness::support::run::{self, Ran};
use crate::harness::support::{Complaints, case, needs, scratch};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("pre-commit, a commit", |c| reviews("commit", ON_COMMIT, c)),
    ("pre-commit, a merge", |c| reviews("merge", ON_MERGE, c)),
    ("pre-commit, a push", |c| reviews("push", ON_PUSH, c)),
    ("pre-commit, the push of a new branch", |c| reviews("new-branch", ON_NEW_BRANCH, c)),
    ("pre-commit, a push after a merge of main", |c| reviews("merged", &after_update("merge --no-edit"), c)),
    ("pre-commit, a push after a rebase", |c| reviews("rebased", &after_update("rebase"), c)),
    ("pre-commit, a push of main to another branch", |c| reviews("deploy", ON_DEPLOYMENT, c)),
    ("pre-commit, --all-files", |c| reviews("all-files", ALL_FILES, c)),
    ("pre-commit, --from-ref", |c| reviews("from-ref", FROM_REF, c)),
    ("pre-commit, a range that does not end at HEAD", other_range),
    ("pre-commit, a range in a shallow clone", shallow_clone),
    ("pre-commit, another --since wins over the range", own_since),
    ("pre-commit, a checkout is not a change", checkout),
];

/// The node loses its data: KL952.
const HARMFUL: &str = "sed -i s/data:/fresh:/ vm1/compose.yml";
const HARMLESS: &str = "echo '# A comment.' >>vm1/compose.yml";

const ON_COMMIT: &str = r#"pre-commit install
    eval "$EDIT"; git commit --quiet --all --message edit"#;

/// The edit is made while the merge is open, so it is not among the changes of the other branch.
const ON_MERGE: &str = r#"git checkout --quiet -b other; git commit --quiet --allow-empty --message other
    git checkout --quiet main; git commit --quiet --allow-empty --message own
    pre-commit install --hook-type pre-commit --hook-type pre-merge-commit
    git merge --quiet --no-commit other
    eval "$EDIT"; git commit --quiet --all --message merge"#;

const ON_PUSH: &str = r#"pre-commit install --hook-type pre-push
    eval "$EDIT"; git commit --quiet --all --message edit; git commit --quiet --allow-empty --message later
    git push --quiet origin main"#;

const ON_NEW_BRANCH: &str = r#"pre-commit install --hook-type pre-push
    git checkout --quiet -b edit; eval "$EDIT"; git commit --quiet --all --message edit
    git push --quiet origin edit"#;

const ON_DEPLOYMENT: &str = r#"git push --quiet origin main:production
    eval "$EDIT"; git commit --quiet --all --message edit; git push --quiet origin main
    pre-commit install --hook-type pre-push
    git push --quiet origin main:production"#;

/// Main has a harmful commit of somebody else, which the branch gets with this command of git.
fn after_update(command: &str) -> String {
    format!(
        r#"git checkout --quiet -b edit; git commit --quiet --allow-empty --message start; git push --quiet origin edit
        git checkout --quiet main; sed -i s/data:/other:/ vm2/compose.yml; git commit --quiet --all --message later
        git push --quiet origin main
        git checkout --quiet edit; git {command} --quiet main
        eval "$EDIT"; git commit --quiet --all --message edit
        pre-commit install --hook-type pre-push
        git push --quiet --force origin edit"#
    )
}

const ALL_FILES: &str = r#"eval "$EDIT"; pre-commit run --all-files"#;

/// The branch lacks a later commit of main, which must not look as if it was reverted.
const FROM_REF: &str = r#"git branch edit
    sed -i s/data:/other:/ vm2/compose.yml; git commit --quiet --all --message later
    git checkout --quiet edit; eval "$EDIT"; git commit --quiet --all --message edit
    pre-commit run --from-ref main --to-ref HEAD"#;

/// A repository with a healthy cluster on `main`, a remote that has it too, and the hook with these `args`.
fn repository(name: &str, args: &[&str]) -> PathBuf {
    needs::program("pre-commit");
    needs::gnu_tools();
    let published = fs::read_to_string(case::root().join(".pre-commit-hooks.yaml")).unwrap();
    let published: Vec<Value> = serde_yaml::from_str(&published).unwrap();
    let mut hook = published.into_iter().find(|hook| hook["id"] == "kraftlint-changes-system").unwrap();
    hook["args"] = Value::from(args);

    let folder = three_hosts(&format!("pre-commit-{name}"));
    let config = serde_json::json!({ "repos": [{ "repo": "local", "hooks": [hook] }] });
    run::write(&folder, ".pre-commit-config.yaml", config.to_string());
    commit(&folder);

    let script = "git branch -M main
        git clone --quiet --bare . .git/remote
        git remote add origin .git/remote
        git fetch --quiet origin";
    assert_eq!(shell(&folder, script, "").code, 0);
    folder
}

/// Runs a script with the built kraftlint in `PATH`, and `edit` in `$EDIT`. Both streams are in `out`.
fn shell(folder: &Path, script: &str, edit: &str) -> Ran {
    let built = Path::new(env!("CARGO_BIN_EXE_kraftlint")).parent().unwrap().to_owned();
    let path = env::var_os("PATH").unwrap();
    let path = env::join_paths([built].into_iter().chain(env::split_paths(&path))).unwrap();
    let cache = scratch::new_folder();

    let mut command = assert_cmd::Command::from(run::sh());
    command.current_dir(folder).args(["-ec", &format!("exec 2>&1\n{script}")]);
    run::finish(command.env("PATH", path).env("PRE_COMMIT_HOME", cache.path()).env("EDIT", edit))
}

fn passes(ran: &Ran, c: &mut Complaints) {
    c.check(ran.code == 0 && ran.out.contains("Passed"), || format!("exit code {}:\n{}", ran.code, ran.out));
}

/// The script fails with a harmful edit, and passes with a harmless one.
fn reviews(name: &str, script: &str, c: &mut Complaints) {
    let ran = shell(&repository(&format!("{name}-harmful"), &[]), script, HARMFUL);
    c.equal("exit code", &1, &ran.code);
    c.has(&ran.out, &["Failed", "KL952"]);

    let ran = shell(&repository(&format!("{name}-harmless"), &[]), script, HARMLESS);
    passes(&ran, c);
    c.lacks(&ran.out, &["KL952", "not compared"]);
}

fn other_range(c: &mut Complaints) {
    let script = r#"git checkout --quiet -b edit; eval "$EDIT"; git commit --quiet --all --message edit
        git checkout --quiet main
        pre-commit run --from-ref main --to-ref edit"#;
    let remark = "the commits from main to edit were not compared";

    let ran = shell(&repository("other-range", &[]), script, HARMFUL);
    passes(&ran, c);
    c.has(&ran.out, &[remark]);
    c.lacks(&ran.out, &["nothing to do"]);

    let ran = shell(&repository("other-range-strict", &["--strict"]), script, HARMFUL);
    c.has(&ran.out, &["Failed", remark]);
}

fn shallow_clone(c: &mut Complaints) {
    let script = r#"git checkout --quiet -b edit; eval "$EDIT"; git commit --quiet --all --message edit
        git clone --quiet --depth=1 --no-single-branch "file://$PWD" .git/shallow
        cd .git/shallow
        pre-commit run --from-ref origin/main --to-ref HEAD"#;
    let ran = shell(&repository("shallow", &[]), script, HARMFUL);
    passes(&ran, c);
    c.has(&ran.out, &["not compared", "--unshallow"]);
}

fn own_since(c: &mut Complaints) {
    let script = r#"eval "$EDIT"; git commit --quiet --all --message edit; git commit --quiet --allow-empty --message later
        pre-commit run --from-ref HEAD~1 --to-ref HEAD"#;
    let ran = shell(&repository("own-since", &["--since", "origin/main"]), script, HARMFUL);
    c.has(&ran.out, &["Failed", "KL952"]);
}

fn checkout(c: &mut Complaints) {
    let script = r#"git checkout --quiet -b edit; eval "$EDIT"; git commit --quiet --all --message edit
        git checkout --quiet main
        pre-commit install --hook-type post-checkout
        git checkout --quiet edit"#;
    passes(&shell(&repository("checkout", &[]), script, HARMFUL), c);
}
