//! `--since`: only what is new.

use std::fs;

use super::{Test, commit, edit, git, repository, second_slip, told};
use crate::harness::support::folders::empty;
use crate::harness::support::run::{self, refused};
use crate::harness::support::{Complaints, links, scratch};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("--since", since),
    ("a known finding that gets worse is new", worse),
    ("--since in a hook", since_in_a_hook),
    ("--since in a shallow clone", since_shallow),
    ("--since with a mistake", since_mistakes),
    ("--since follows links", since_links),
];

fn since(c: &mut Complaints) {
    let folder = repository("since");
    let ran = run::run(&folder, &["--since", "HEAD"]);
    c.equal("exit code when nothing is new", &0, &ran.code);
    c.has(&ran.err, &["Findings not shown: 1 not new."]);
    // A change to one file causes a finding in others, which is still new.
    edit(&folder.join("host2/docker-compose.yml"), "3@", "4@");
    let found = told(&folder, &["--since", "HEAD"]);
    c.check(!found.is_empty() && !found.contains("KL101"), || found.clone());
    commit(&folder);
    c.equal("since the commit before", &found, &told(&folder, &["--since", "HEAD~1"]));
    c.equal("since now", &String::new(), &told(&folder, &["--since", "HEAD"]));
    c.equal("from a folder below", &found, &told(&folder.join("host1"), &["--since", "HEAD~1", ".."]));
    c.equal("from outside", &found, &told(folder.parent().unwrap(), &["--since", "HEAD~1", "since"]));
    // Moving lines does not make a finding new.
    edit(&folder.join("host3/docker-compose.yml"), "services:", "# a\n# b\nservices:");
    c.equal("moved lines", &String::new(), &told(&folder, &["--since", "HEAD"]));
    // An uncommitted file is new, and a deleted one no longer exists.
    fs::write(
        folder.join("host1/client.properties"),
        "bootstrap.servers=x:1\nfetch.min.byte=1\nmax.poll.records=1\n",
    )
    .unwrap();
    c.equal("a new file", &"KL501".to_owned(), &told(&folder, &["--since", "HEAD", "--select", "KL501"]));
    commit(&folder);
    fs::remove_file(folder.join("host1/client.properties")).unwrap();
    c.equal("a file that is gone", &String::new(), &told(&folder, &["--since", "HEAD"]));
}

fn worse(c: &mut Complaints) {
    const COMPOSE: &str = "services:\n  bus:\n    image: confluentinc/cp-kafka:7.7.1\n    environment:\n      CLUSTER_ID: ours\n      \
        KAFKA_NODE_ID: 1\n      KAFKA_PROCESS_ROLES: controller\n      KAFKA_LISTENERS: CONTROLLER://:9093\n      \
        KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER\n      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@bus:9093\n      \
        KAFKA_CFG_NUM_PARTITIONS: 4\n";
    let folder = empty("worse");
    let (file, baseline) = (folder.join("compose.yml"), folder.join("kraftlint-baseline.json"));
    fs::write(&file, COMPOSE).unwrap();
    git(&folder, &["init", "--quiet"]);
    commit(&folder);
    run::run(&folder, &["baseline", "create"]);
    let new = |args: [&str; 2]| told(&folder, &[&args[..], &["--select", "KL13,KL601"]].concat());
    let both = [["--since", "HEAD"], ["--baseline", "kraftlint-baseline.json"]];
    c.equal("unchanged", &[""; 2].map(String::from), &both.map(new));
    fs::write(&file, COMPOSE.replace("7.7.1", "7.5.0") + "      KAFKA_CFG_MIN_INSYNC_REPLICAS: 2\n").unwrap();
    c.equal("more severe, and one more key", &["KL132 KL601"; 2].map(String::from), &both.map(new));
    // Baselines from before these fields keep their meaning.
    let mut old: serde_json::Value = serde_json::from_slice(&fs::read(&baseline).unwrap()).unwrap();
    for entry in old["findings"].as_array_mut().unwrap() {
        entry.as_object_mut().unwrap().retain(|key, _| key != "severity" && key != "other_keys");
    }
    fs::write(&baseline, old.to_string()).unwrap();
    c.equal("an older baseline", &String::new(), &new(both[1]));
}

/// git tells its hooks which repository they are in, and in a linked work tree that is not the `.git` folder.
fn since_in_a_hook(c: &mut Complaints) {
    let folder = repository("since-in-a-hook");
    let tree = empty("since-in-a-hook-tree").join("linked");
    git(&folder, &["worktree", "add", "--quiet", tree.to_str().unwrap()]);
    second_slip(&tree);
    let hidden = folder.join(".git/worktrees/linked");
    let ran = run::command(&tree)
        .args(["--since", "HEAD", "--format", "json", "host1", "host2", "host3"])
        .env("GIT_DIR", &hidden)
        .env("GIT_INDEX_FILE", hidden.join("index"))
        .output()
        .unwrap();
    let said = String::from_utf8_lossy(&ran.stdout).into_owned() + &String::from_utf8_lossy(&ran.stderr);
    c.has(&said, &["KL115"]);
    c.lacks(&said, &["KL101"]);
}

fn since_shallow(c: &mut Complaints) {
    let folder = repository("since-shallow");
    second_slip(&folder);
    commit(&folder);
    let url = format!("file://{}", folder.to_str().unwrap());
    let clone = empty("since-shallow-clone").join("clone");
    git(&folder, &["clone", "--quiet", "--depth=1", &url, clone.to_str().unwrap()]);
    refused(&run::run(&clone, &["--since", "HEAD~1"]), "this clone is shallow", c);
    c.equal("since what is there", &String::new(), &told(&clone, &["--since", "HEAD"]));
    git(&clone, &["fetch", "--quiet", "--depth=2", "origin"]);
    let found = told(&clone, &["--since", "HEAD~1"]);
    c.has(&found, &["KL115"]);
    c.lacks(&found, &["KL101"]);
}

fn since_mistakes(c: &mut Complaints) {
    let folder = repository("since-mistakes");
    refused(
        &run::run(&folder, &["--since", "no-such-revision"]),
        "this clone has no revision `no-such-revision`",
        c,
    );
    refused(&run::run(&folder, &["--since", "--help"]), "--since", c);
    refused(&run::run(&folder, &["--since=--output=x"]), "this clone has no revision", c);
    let ran = run::run(scratch::new_folder().path(), &["--since", "HEAD"]);
    refused(&ran, "not a git repository", c);
}

fn since_links(c: &mut Complaints) {
    let folder = repository("since-links");
    fs::rename(folder.join("host1"), folder.join("real")).unwrap();
    links::symlink("real", &folder.join("host1"));
    links::symlink("../real/docker-compose.yml", &folder.join("host2/other.yml"));
    links::symlink("loop", &folder.join("loop"));
    commit(&folder);
    c.check(told(&folder, &[]).contains("KL101"), || told(&folder, &[]));
    c.equal("nothing is new", &String::new(), &told(&folder, &["--since", "HEAD"]));
    c.equal(
        "nothing is new below a link",
        &String::new(),
        &told(&folder.join("host1"), &["--since", "HEAD", "..", "."]),
    );
}
