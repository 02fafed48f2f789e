//! Which files are read: PATHs, ignore files, links and `--exclude`.

use std::fs;
use std::path::Path;

use super::{Test, cluster, mendable, piped};
use crate::harness::support::run::{self, json, refused};
use crate::harness::support::view::View;
use crate::harness::support::{Complaints, links, scratch};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("several PATHs", several_paths),
    ("settings and an absolute PATH", absolute_with_settings),
    ("a file as PATH", file_path),
    ("a folder named show", folder_named_show),
    ("--exclude", exclude),
    ("ignore files guide discovery", ignore_files),
    ("links that lead in a circle", circle),
    ("--show-files", show_files),
    ("the repository above the working directory counts", repository_above),
];

fn repository_above(c: &mut Complaints) {
    let top = scratch::new_folder();
    let compose = "services:\n  kafka:\n    image: apache/kafka:4.0.0\n    env_file: kafka.env\n    \
                   environment: {KAFKA_NODE_ID: 1, KAFKA_PROCESS_ROLES: broker}\n";
    run::write(top.path(), "deploy/compose.yml", compose);
    let said = || run::run(&top.path().join("deploy"), &["--isolated", "--hints", "--format", "concise"]).out;

    // Without a repository, these files may be a copy that lacks the env file.
    c.has(&said(), &["info[KL009]"]);
    run::write(top.path(), ".git/HEAD", "");
    c.has(&said(), &["error[KL009]"]);
    run::write(top.path(), ".gitignore", "/deploy/*.env\n");
    c.has(&said(), &["info[KL009]"]);
}

fn ignore_files(c: &mut Complaints) {
    let folder = cluster("ignore-files", "correct");
    // A controller that is not in its voter list.
    let bad = "process.roles=controller\nnode.id=9\nlisteners=CONTROLLER://:9093\n\
               controller.listener.names=CONTROLLER\ncontroller.quorum.voters=1@a:9093\n";
    let put = |path: &str, text: &str| run::write(&folder, path, text);
    put(".git/info/exclude", "excluded/\n");
    put(".gitignore", "/old/\n*.properties\n!kept.properties\n[\n");
    put(".ignore", "notes/\n");
    for path in
        ["old/a.properties", "deep/er/b.properties", "notes/kept.properties", "excluded/kept.properties"]
    {
        put(path, bad);
    }
    c.equal("nothing but the cluster", &0, &run::run(&folder, &[""; 0]).code);
    c.equal("the rules above the PATH count", &3, &run::run(&folder, &["deep/er"]).code);
    c.equal("a PATH is no discovery", &1, &run::run(&folder, &["deep/er/b.properties"]).code);
    put("deep/er/kept.properties", bad);
    c.equal("what is taken back is seen", &1, &run::run(&folder, &[""; 0]).code);
    put("deep/er/.gitignore", "kept.properties\n");
    c.equal("the nearest rule decides", &0, &run::run(&folder, &[""; 0]).code);
}

fn several_paths(c: &mut Complaints) {
    let folder = cluster("several-paths", "KL101");
    let two = json(&run::run(&folder, &["host1", "host2", "--format", "json"]));
    c.equal("nodes", &Some(2), &two.0["summary"]["nodes"].as_u64());
    c.check(two.has("KL101"), || two.list());
    let twice = json(&run::run(&folder, &["host1", "host2", "host1", "./host2/", "--format", "json"]));
    c.equal("the same PATHs twice", &two.0, &twice.0);
    let absolute = folder.canonicalize().unwrap();
    let absolute = json(&run::run(&folder, &[absolute.to_str().unwrap(), "--format", "json"]));
    c.equal("errors below an absolute PATH", &two.codes("error"), &absolute.codes("error"));
    let first = folder.join("host1").canonicalize().unwrap();
    for (from, paths) in [("", [first.to_str().unwrap(), "host2"]), ("host1", [".", "../host2"])] {
        let mixed = json(&run::run(&folder.join(from), &[paths[0], paths[1], "--format", "json"]));
        c.equal(&format!("errors below {paths:?}"), &two.codes("error"), &mixed.codes("error"));
    }
}

fn file_path(c: &mut Complaints) {
    let folder = cluster("file-path", "KL101");
    let one = json(&run::run(&folder, &["host2/docker-compose.yml", "--format", "json"]));
    c.equal("nodes", &Some(1), &one.0["summary"]["nodes"].as_u64());
    let (folder, _) = mendable("file-path-odd-name");
    fs::rename(folder.join("server.properties"), folder.join("node1.cfg")).unwrap();
    let found = json(&run::run(&folder, &["--format", "json"]));
    c.equal("nodes, by content", &Some(1), &found.0["summary"]["nodes"].as_u64());
    fs::rename(folder.join("node1.cfg"), folder.join("node1.log")).unwrap();
    c.equal("exit code, not named", &3, &run::run(&folder, &[""; 0]).code);
    let named = json(&run::run(&folder, &["node1.log", "--format", "json"]));
    c.equal("nodes, named", &Some(1), &named.0["summary"]["nodes"].as_u64());
    let folder = cluster("file-path-no-extension", "KL101");
    fs::rename(folder.join("host2/docker-compose.yml"), folder.join("stack")).unwrap();
    for args in [&["stack"][..], &["-", "--stdin-filename", "stack"]] {
        let text = fs::read_to_string(folder.join("stack")).unwrap();
        let named = json(&piped(&folder, &[args, &["--format", "json"]].concat(), &text));
        c.equal(&format!("nodes, {args:?}"), &Some(1), &named.0["summary"]["nodes"].as_u64());
    }
}

fn folder_named_show(c: &mut Complaints) {
    let folder = cluster("named-like-a-command", "KL101");
    for command in ["show", "rules", "check"] {
        let below = folder.join(command);
        fs::create_dir_all(&below).unwrap();
        fs::copy(folder.join("host1/docker-compose.yml"), below.join("compose.yml")).unwrap();
        let ran = run::run(&folder, &[&format!("./{command}"), "--format", "json"]);
        c.equal(&format!("nodes below ./{command}"), &Some(1), &json(&ran).0["summary"]["nodes"].as_u64());
    }
}

fn circle(c: &mut Complaints) {
    let folder = cluster("circle", "KL101");
    let before = run::run(&folder, &["--format", "json"]).out;
    links::symlink("..", &folder.join("host1/all"));
    links::symlink(".", &folder.join("self"));
    c.equal("output", &before, &run::run(&folder, &["--format", "json"]).out);
}

fn exclude(c: &mut Complaints) {
    let folder = cluster("exclude", "KL101");
    let nodes = |folder: &Path, args: &[&str]| {
        let ran = run::run(folder, &[&["--format", "json"], args].concat());
        View::parse(&ran.out).and_then(|view| view.0["summary"]["nodes"].as_u64())
    };
    let all = nodes(&folder, &[]);
    c.check(all.is_some_and(|n| n >= 2), || format!("{all:?}"));
    let fewer = all.map(|n| n - 1);
    for pattern in ["host1", "host1/", "./host1", "/host1", "host1/docker-compose.yml", "**/host1/*.yml"] {
        c.equal(&format!("nodes without {pattern}"), &fewer, &nodes(&folder, &["--exclude", pattern]));
    }
    c.equal("nodes from below", &fewer, &nodes(&folder.join("host2"), &["--exclude", "host1", ".."]));
    c.equal("none left", &Some(0), &nodes(&folder, &["--exclude", "*.yml", "--exclude", "*.env"]));
    // Who names a file or folder wants it read.
    for path in ["host1", "host1/docker-compose.yml"] {
        c.equal(&format!("nodes in {path}"), &Some(1), &nodes(&folder, &["--exclude", "host1", path]));
    }
    refused(&run::run(&folder, &["--exclude", "[a"]), "--exclude: `[a`", c);
    fs::write(folder.join("kraftlint.toml"), "exclude = ['/host1/']\n").unwrap();
    c.equal("with the setting", &fewer, &nodes(&folder, &[]));
    c.equal("with the setting, from below", &fewer, &nodes(&folder.join("host2"), &[".."]));
    c.equal("with both", &all.map(|n| n - 2), &nodes(&folder, &["--exclude", "host2"]));
    c.equal("with the setting, named", &Some(1), &nodes(&folder, &["host1"]));
    c.equal("with --isolated", &all, &nodes(&folder, &["--isolated"]));
}

fn show_files(c: &mut Complaints) {
    let folder = cluster("show-files", "correct");
    fs::write(folder.join("log4j.properties"), "log4j.rootLogger=INFO\n").unwrap();
    fs::write(folder.join("other.yml"), "a: b\n").unwrap();
    fs::write(folder.join("up.sh"), "cd host1 && docker compose up -d\n").unwrap();
    fs::write(folder.join("hello.sh"), "echo docker compose up -d\n").unwrap();
    let ran = run::run(&folder, &["--show-files"]);
    c.has(&ran.err, &["up.sh: commands for Compose", "hello.sh: not used"]);
    c.equal("exit code", &0, &ran.code);
    c.equal("standard output", &"", &ran.out.as_str());
    for (path, used) in
        [("host1/docker-compose.yml", true), ("log4j.properties", false), ("other.yml", false)]
    {
        let line = ran.err.lines().find(|l| l.starts_with(&format!("{path}: ")));
        let ok = line.is_some_and(|l| l.contains("not used") != used);
        c.check(ok, || format!("{path}, used {used}: {line:?}"));
    }
}

fn absolute_with_settings(c: &mut Complaints) {
    let folder = cluster("absolute-with-settings", "correct").canonicalize().unwrap();
    let settings = folder.join("kraftlint.toml");
    fs::write(
        &settings,
        "[[cluster]]\nname = \"declared-here\"\npaths = [\"host1\", \"host2\", \"host3\"]\n",
    )
    .unwrap();
    for args in [&["show", folder.to_str().unwrap()][..], &["show", "--config", settings.to_str().unwrap()]] {
        let shown = run::run(&folder, args).out;
        c.check(shown.contains("declared-here"), || format!("{args:?}: {shown}"));
    }
}
