//! The commands of the pre-commit hooks judge the commit.

use std::fs;
use std::path::{Path, PathBuf};

use serde_yaml::Value;

use super::{Test, commit, edit, git, told};
use crate::harness::support::folders::empty;
use crate::harness::support::run::{self, Ran, refused};
use crate::harness::support::{Complaints, case};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("hooks, an untracked copy blocks nothing", untracked_copy),
    ("hooks, a voter that leaves the index is seen", removed_from_index),
    ("hooks, ignored files supply their values", ignored_files),
    ("hooks, the index of a partial commit counts", partial_commit),
    ("hooks, a finding is printed once", printed_once),
    ("hooks, a fault of all hosts counts once", counted_once),
    ("hooks, --tracked needs git", without_git),
    ("hooks, a repair is shown and nothing else", repair),
    ("hooks, a short plan still warns of an outage and of lost data", risk_to_data),
    ("hooks, what a merge brings is known", merge),
    ("hooks, what a merge breaks is new", harmful_merge),
    ("hooks, a file that is only announced blocks nothing", announced),
    ("hooks, untracked settings do not count", untracked_settings),
    ("hooks, a submodule is read as it is checked out", submodule),
    ("hooks, the guide begins with local copies of them", guide),
];

pub(super) const CHECK: usize = 0;
pub(super) const CHANGES: usize = 1;

pub(crate) fn compose(host: usize) -> String {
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
pub(super) fn three_hosts(name: &str) -> PathBuf {
    let folder = empty(name);
    (1..=3).for_each(|host| write(&folder, &format!("vm{host}/compose.yml"), &compose(host)));
    git(&folder, &["init", "--quiet"]);
    commit(&folder);
    folder
}

fn published(hook: usize) -> Value {
    let hooks = fs::read_to_string(case::root().join(".pre-commit-hooks.yaml")).unwrap();
    serde_yaml::from_str::<Value>(&hooks).unwrap()[hook].clone()
}

fn arguments(hook: usize) -> Vec<String> {
    published(hook)["entry"].as_str().unwrap().split(' ').skip(1).map(str::to_owned).collect()
}

pub(super) fn run_hook(folder: &Path, hook: usize) -> Ran {
    run::run(folder, &Vec::from_iter(arguments(hook).iter().map(String::as_str)))
}

pub(super) fn exit_codes(folder: &Path) -> [i32; 2] {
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
        let mut command = run::command(&folder);
        command.args(arguments(hook)).env("GIT_INDEX_FILE", ".git/next-index.lock");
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
        c.has(out, &["For details, run", "kraftlint check --"]);
    }
    c.has(&run::run(&folder, &["changes"]).out, &["error[KL101]"]);
}

fn counted_once(c: &mut Complaints) {
    let folder = three_hosts("hooks-count");
    for host in 1..=3 {
        let misspelt = "      KAFKA_NUM_PARTITONS: 3\n      CLUSTER_ID";
        edit(&folder.join(format!("vm{host}/compose.yml")), "      CLUSTER_ID", misspelt);
    }
    c.has(&run_hook(&folder, CHANGES).out, &["1 new finding"]);
    let markdown = run::run(&folder, &["changes", "--format", "markdown"]).out;
    c.equal("items of the plan", &1, &markdown.matches("**KL501**").count());
    for command in ["--diff", "init"] {
        c.has(&run::run(&folder, &[command]).err, &["1 warning"]);
    }
}

fn without_git(c: &mut Complaints) {
    let folder = empty("hooks-without-git");
    // The folder of the tests may be in a work tree itself.
    write(&folder, ".git", "gitdir: nowhere\n");
    refused(&run_hook(&folder, CHECK), "--tracked: ", c);
}

fn repair(c: &mut Complaints) {
    let folder = three_hosts("hooks-repair");
    write(&folder, ".gitignore", ".env\n");
    write(&folder, "vm1/.env", "ID=1\n");
    edit(&folder.join("vm1/compose.yml"), "NODE_ID: 1", "NODE_ID: ${ID}");
    edit(&folder.join("vm3/compose.yml"), "NODE_ID: 3", "NODE_ID: 2");
    commit(&folder);
    let unchanged = run_hook(&folder, CHANGES);
    c.equal("without a change", &String::new(), &(unchanged.out + &unchanged.err));

    write(&folder, "vm3/compose.yml", &compose(3));
    c.equal("exit codes", &[0, 0], &exit_codes(&folder));
    c.has(&run_hook(&folder, CHANGES).out, &["[KL975]"]);
    c.equal("pre-commit shows that", &Some(true), &published(CHANGES)["verbose"].as_bool());
}

fn risk_to_data(c: &mut Complaints) {
    let folder = empty("hooks-risk");
    write(&folder, "compose.yml", "services:\n  kafka:\n    image: apache/kafka:3.9.0\n");
    git(&folder, &["init", "--quiet"]);
    commit(&folder);
    edit(&folder.join("compose.yml"), "3.9.0", "3.9.1");
    c.has(
        &run_hook(&folder, CHANGES).out,
        &["the cluster is unavailable", "is not on a persistent disk", "To see the steps"],
    );
}

/// Makes one commit on `main` and one on `topic`, and merges `main` without committing.
fn merging(name: &str, on_main: (&str, &str), on_topic: (&str, &str)) -> PathBuf {
    let folder = three_hosts(name);
    git(&folder, &["branch", "topic"]);
    for (branch, (file, text)) in [("main", on_main), ("topic", on_topic)] {
        git(&folder, &["checkout", "--quiet", branch]);
        write(&folder, file, text);
        commit(&folder);
    }
    git(&folder, &["merge", "--quiet", "--no-commit", "main"]);
    folder
}

fn merge(c: &mut Complaints) {
    let with_new_volume = |host| compose(host).replace("data:", "fresh:");
    let folder = merging("hooks-merge", ("vm1/compose.yml", &with_new_volume(1)), ("notes.txt", "x"));
    c.equal("exit codes", &[0, 0], &exit_codes(&folder));
    c.has(&run_hook(&folder, CHANGES).out, &["KL952", "this is a merge"]);
    c.equal("outside of a hook", &1, &run::run(&folder, &["changes"]).code);

    write(&folder, "vm2/compose.yml", &with_new_volume(2));
    c.equal("with a change of its own", &[0, 1], &exit_codes(&folder));
    write(&folder, "vm2/compose.yml", &compose(2));

    let merge_head = folder.join(".git/MERGE_HEAD");
    let variable = format!("GITHEAD_{}", fs::read_to_string(&merge_head).unwrap().trim());
    fs::remove_file(merge_head).unwrap();
    c.equal("without a merge", &[0, 1], &exit_codes(&folder));
    let ran = run::finish(run::command(&folder).args(arguments(CHANGES)).env(variable, "main"));
    c.equal("as pre-merge-commit", &0, &ran.code);
}

fn harmful_merge(c: &mut Complaints) {
    let broker = compose(4).replace("broker,controller", "broker").replace(",CONTROLLER://:9093", "");
    let twin = broker.replace("10.0.0.4", "10.0.0.5");
    let folder = merging("hooks-harmful-merge", ("vm4/compose.yml", &broker), ("vm5/compose.yml", &twin));
    c.equal("exit codes", &[1, 1], &exit_codes(&folder));
    c.has(&run_hook(&folder, CHANGES).out, &["KL101"]);
}

fn announced(c: &mut Complaints) {
    let folder = three_hosts("hooks-announced");
    write(&folder, "vm4/compose.yml", &compose(3));
    git(&folder, &["add", "--intent-to-add", "vm4"]);
    c.equal("announced", &[0, 0], &exit_codes(&folder));

    write(&folder, "vm1/kraftlint.toml", "");
    git(&folder, &["add", "vm1", "vm4"]);
    c.equal("added", &[1, 1], &exit_codes(&folder));
    c.has(&run::run(&folder, &["--tracked", "--show-files"]).err, &["vm1/kraftlint.toml: settings"]);
}

fn untracked_settings(c: &mut Complaints) {
    let folder = three_hosts("hooks-untracked-settings");
    edit(&folder.join("vm3/compose.yml"), "NODE_ID: 3", "NODE_ID: 2");
    write(&folder, "kraftlint.toml", "fail-on = 'never'");
    c.equal("untracked", &[1, 1], &exit_codes(&folder));
    git(&folder, &["add", "kraftlint.toml"]);
    c.equal("added", &[0, 0], &exit_codes(&folder));
}

fn text_of_guide() -> String {
    fs::read_to_string(case::root().join("docs/src/pre-commit.md")).unwrap()
}

fn submodule(c: &mut Complaints) {
    let (inner, folder) = (three_hosts("hooks-submodule-inner"), empty("hooks-submodule"));
    git(&folder, &["init", "--quiet"]);
    fs::rename(inner, folder.join("kafka")).unwrap();
    git(&folder, &["submodule", "--quiet", "add", "./kafka", "kafka"]);
    commit(&folder);
    c.equal("as committed", &[0, 0], &exit_codes(&folder));

    edit(&folder.join("kafka/vm3/compose.yml"), "NODE_ID: 3", "NODE_ID: 2");
    c.equal("edited", &[1, 1], &exit_codes(&folder));
    c.has(&text_of_guide(), &["A submodule is read as it is checked out"]);
}

fn guide(c: &mut Complaints) {
    let text = text_of_guide();
    let first = text.split("```").nth(1).unwrap().strip_prefix("yaml").unwrap();
    let complete = text.split("```").filter_map(|block| block.strip_prefix("yaml")).nth(1).unwrap();

    for (block, hooks) in [(first, &[CHECK][..]), (complete, &[CHECK, CHANGES])] {
        c.has(block, &["repo: local", "pre-merge-commit"]);

        let config: Value = serde_yaml::from_str(block).unwrap();
        for &hook in hooks {
            for key in ["id", "entry", "verbose", "always_run", "pass_filenames"] {
                c.equal(key, &published(hook)[key], &config["repos"][0]["hooks"][hook][key]);
            }
        }
    }
}
