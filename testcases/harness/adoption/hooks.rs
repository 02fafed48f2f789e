//! The commands of the pre-commit hooks judge the commit.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::{Test, commit, edit, git, told};
use crate::harness::cli::{empty, refused};
use crate::harness::run::{self, Ran};
use crate::harness::{Complaints, case};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("hooks, an untracked copy blocks nothing", untracked_copy),
    ("hooks, a voter that leaves the index is seen", removed_from_index),
    ("hooks, ignored files supply their values", ignored_files),
    ("hooks, the index of a partial commit counts", partial_commit),
    ("hooks, a finding is printed once", printed_once),
    ("hooks, --tracked needs git", without_git),
];

const CHECK: usize = 0;
const CHANGES: usize = 1;

fn compose(host: usize) -> String {
    format!(
        "services:
  kafka:
    image: apache/kafka:3.9.0
    network_mode: host
    volumes: ['data:/var/lib/kafka/data']
    environment:
      CLUSTER_ID: MkU3OEVBNTcwNTJENDM2Qg
      KAFKA_NODE_ID: {host}
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_LOG_DIRS: /var/lib/kafka/data
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://10.0.0.{host}:9092
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@10.0.0.1:9093,2@10.0.0.2:9093,3@10.0.0.3:9093
volumes:
  data:
"
    )
}

fn write(folder: &Path, name: &str, text: &str) {
    let file = folder.join(name);
    fs::create_dir_all(file.parent().unwrap()).unwrap();
    fs::write(file, text).unwrap();
}

/// A healthy cluster on three hosts, committed.
fn three_hosts(name: &str) -> PathBuf {
    let folder = empty(name);
    (1..=3).for_each(|host| write(&folder, &format!("vm{host}/compose.yml"), &compose(host)));
    git(&folder, &["init", "--quiet"]);
    commit(&folder);
    folder
}

/// The arguments of a hook, as it is published.
fn arguments(hook: usize) -> Vec<String> {
    let hooks = fs::read_to_string(case::root().join(".pre-commit-hooks.yaml")).unwrap();
    let hooks: serde_yaml::Value = serde_yaml::from_str(&hooks).unwrap();
    hooks[hook]["entry"].as_str().unwrap().split(' ').skip(1).map(str::to_owned).collect()
}

fn run_hook(folder: &Path, hook: usize) -> Ran {
    run::run(folder, &Vec::from_iter(arguments(hook).iter().map(String::as_str)))
}

fn exit_codes(folder: &Path) -> [i32; 2] {
    [CHECK, CHANGES].map(|hook| run_hook(folder, hook).code)
}

fn untracked_copy(c: &mut Complaints) {
    let folder = three_hosts("hooks-copy");
    write(&folder, "vm4/compose.yml", &compose(3));
    write(
        &folder,
        "vm1/compose.override.yml",
        "services:\n  kafka:\n    environment:\n      KAFKA_NODE_ID: 2\n",
    );
    c.has(&told(&folder, &[]), &["KL101"]);
    c.equal("untracked", &[0, 0], &exit_codes(&folder));
    c.equal("from a folder below", &String::new(), &told(&folder.join("vm1"), &["--tracked", ".."]));
    c.equal("by its whole path", &String::new(), &told(&folder, &["--tracked", folder.to_str().unwrap()]));

    // Only git knows this ignore file.
    write(&folder, ".git/own-ignores", "vm4/\n");
    git(&folder, &["config", "core.excludesFile", ".git/own-ignores"]);
    c.equal("ignored by the user", &[0, 0], &exit_codes(&folder));

    git(&folder, &["add", "vm1"]);
    c.equal("staged", &[1, 1], &exit_codes(&folder));
}

fn removed_from_index(c: &mut Complaints) {
    let folder = three_hosts("hooks-removed");
    git(&folder, &["rm", "--quiet", "-r", "--cached", "vm3"]);
    let still_on_disk = [CHECK, CHANGES].map(|hook| run_hook(&folder, hook).out);
    c.equal("exit codes", &[1, 1], &exit_codes(&folder));
    c.has(&still_on_disk[CHANGES], &["KL958"]);

    write(&folder, ".gitignore", "vm3/\n");
    c.equal("also if it is ignored from now on", &[1, 1], &exit_codes(&folder));

    fs::remove_dir_all(folder.join("vm3")).unwrap();
    c.equal("as if deleted", &[CHECK, CHANGES].map(|hook| run_hook(&folder, hook).out), &still_on_disk);
}

fn ignored_files(c: &mut Complaints) {
    let folder = three_hosts("hooks-ignored");
    write(&folder, ".gitignore", "*.env\n");
    edit(&folder.join("vm2/compose.yml"), "NODE_ID: 2", "NODE_ID: ${ID}");
    edit(&folder.join("vm3/compose.yml"), "      KAFKA_NODE_ID: 3\n", "");
    edit(&folder.join("vm3/compose.yml"), "    environment:", "    env_file: local/id.env\n    environment:");
    commit(&folder);
    write(&folder, "vm2/.env", "ID=2\n");
    write(&folder, "vm3/local/id.env", "KAFKA_NODE_ID=3\n");
    write(&folder, "vm3/local/notes.txt", "untracked\n");
    c.equal("right values", &[0, 0], &exit_codes(&folder));

    git(&folder, &["add", "--force", "vm2/.env"]);
    git(&folder, &["commit", "--quiet", "--message", "x"]);
    git(&folder, &["rm", "--quiet", "--cached", "vm2/.env"]);
    c.equal("no longer tracked", &[0, 0], &exit_codes(&folder));

    write(&folder, "vm2/.env", "ID=3\n");
    c.has(&run_hook(&folder, CHECK).out, &["KL101", "vm2/.env", "vm3/local/id.env"]);
}

/// `git commit FILE` gives its hooks an index without the other staged files.
fn partial_commit(c: &mut Complaints) {
    let folder = three_hosts("hooks-partial");
    fs::copy(folder.join(".git/index"), folder.join(".git/next-index.lock")).unwrap();
    write(&folder, "vm4/compose.yml", &compose(3));
    git(&folder, &["add", "vm4"]);
    c.equal("the usual index", &[1, 1], &exit_codes(&folder));

    for hook in [CHECK, CHANGES] {
        let mut command = Command::new(env!("CARGO_BIN_EXE_kraftlint"));
        command.args(arguments(hook)).current_dir(&folder).env("GIT_INDEX_FILE", ".git/next-index.lock");
        let ran = command.output().unwrap();
        let out = String::from_utf8_lossy(&ran.stdout);
        c.check(ran.status.success() && !out.contains("vm4"), || out.to_string());
    }
}

fn printed_once(c: &mut Complaints) {
    let folder = three_hosts("hooks-once");
    edit(&folder.join("vm3/compose.yml"), "NODE_ID: 3", "NODE_ID: 2");
    let [check, changes] = [CHECK, CHANGES].map(|hook| run_hook(&folder, hook));
    c.equal("exit codes", &[1, 1], &[check.code, changes.code]);
    c.has(&check.out, &["error[KL101]"]);
    c.has(&changes.out, &["KL101 (duplicate-node-id)", "[KL950]"]);

    let concise = run::run(&folder, &["changes", "--brief", "--format", "concise"]);
    for out in [&changes.out, &concise.out] {
        c.equal("KL101 is only named", &1, &out.matches("KL101").count());
        c.has(out, &["`kraftlint check` shows the details"]);
    }
    c.has(&run::run(&folder, &["changes"]).out, &["error[KL101]"]);
}

fn without_git(c: &mut Complaints) {
    let folder = empty("hooks-without-git");
    // The folder of the tests may be in a work tree itself.
    write(&folder, ".git", "gitdir: nowhere\n");
    refused(&run_hook(&folder, CHECK), "--tracked: ", c);
}
