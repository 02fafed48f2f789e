//! How `--fix` and `--add-ignore` write other people's files: completely or not at all, and without changing
//! owner or permissions.

use std::fs;
use std::path::Path;

use crate::harness::support::folders::{copy, empty};
use crate::harness::support::run::{self, refused};
use crate::harness::support::{Complaints, Test, links, needs, trial};
use libtest_mimic::Trial;

pub(super) fn trials() -> Vec<Trial> {
    let tests: &[(&str, Test)] = &[
        ("one of three files cannot be written", one_of_three),
        ("a file keeps its mode", mode),
        ("a file stays whose it is", owner),
        ("two names of one file", two_names),
        ("a diff has the line ends of its file", diff_line_ends),
        ("fixes repair a cluster", repaired),
        ("a fix that brings an error is left out", left_out),
    ];
    tests.iter().map(|(name, test)| trial(format!("writing::{name}"), *test)).collect()
}

const SERVER: &str = "process.roles=broker,controller\nnode.id=1\ncontroller.quorum.voters=1@a:9093\n\
    controller.listener.names=CONTROLLER\nlisteners=PLAINTEXT://:9092,CONTROLLER://:9093\n\
    advertised.listeners=PLAINTEXT://a:9092\nlog.dirs=/var/lib/kafka\nNum.Partitions=1\n";

fn left(folder: &Path) -> Vec<String> {
    let mut names: Vec<String> = fs::read_dir(folder)
        .unwrap()
        .map(|e| e.unwrap().file_name().to_string_lossy().into_owned())
        .collect();
    names.sort();
    names
}

fn one_of_three(c: &mut Complaints) {
    let folder = empty("writing-one-of-three");
    let path = |host: &str| folder.join(host).join("server.properties");
    for host in ["a", "b", "c"] {
        fs::create_dir(folder.join(host)).unwrap();
        fs::write(path(host), SERVER.replace("a:909", &format!("{host}:909"))).unwrap();
    }
    let locked = |is_locked| {
        let mut permissions = fs::metadata(path("b")).unwrap().permissions();
        permissions.set_readonly(is_locked);
        fs::set_permissions(path("b"), permissions).unwrap();
    };
    let read = || ["a", "b", "c"].map(|host| fs::read_to_string(path(host)).unwrap());
    let before = read();
    locked(true);
    for args in [&["--fix", "--unsafe-fixes"][..], &["--add-ignore=x"]] {
        let ran = run::run(&folder, args);
        refused(&ran, "cannot write b/server.properties: it is read-only; no file was changed", c);
        c.check(before == read(), || format!("{args:?} has changed a file"));
        c.equal("files", &vec!["server.properties".to_owned()], &left(&folder.join("a")));
    }
    locked(false);
    let ran = run::run(&folder, &["--fix", "--unsafe-fixes", "--select", "KL501"]);
    c.has(&ran.err, &["Fixed 3 findings"]);
    c.check(read().iter().all(|text| text.contains("\nnum.partitions=1\n")), || format!("{:?}", read()));
}

fn mode(c: &mut Complaints) {
    stays_as_set("writing-mode", "chmod 640", c);
}

fn owner(c: &mut Complaints) {
    needs::root();
    stays_as_set("writing-owner", "chown 4321:8765", c);
}

/// What `command` sets on a file or a baseline is still there after kraftlint has written it.
fn stays_as_set(name: &str, command: &str, c: &mut Complaints) {
    let folder = empty(name);
    let path = folder.join("server.properties");
    fs::write(&path, SERVER).unwrap();
    run::unix_tool(command, &path);
    let before = attributes("ls -lni", &path);
    c.has(&run::run(&folder, &["--fix"]).err, &["Fixed 1 finding"]);
    c.equal("file, mode, owner and group", &before, &attributes("ls -lni", &path));

    run::run(&folder, &["baseline", "create"]);
    let baseline = folder.join("kraftlint-baseline.json");
    run::unix_tool(command, &baseline);
    let before = attributes("ls -ln", &baseline);
    run::run(&folder, &["baseline", "update"]);
    c.equal("mode, owner and group of the baseline", &before, &attributes("ls -ln", &baseline));
}

/// The columns of `ls` before the size, the three of the date, and the name.
fn attributes(ls: &str, path: &Path) -> Vec<String> {
    let line = run::unix_tool(ls, path).replace(path.to_str().unwrap(), "");
    line.split_whitespace().rev().skip(4).map(str::to_owned).collect()
}

fn two_names(c: &mut Complaints) {
    for is_hard in [false, true] {
        let folder = empty(&format!("writing-two-names-{is_hard}"));
        fs::write(folder.join("server.properties"), SERVER).unwrap();
        let other = folder.join("server2.properties");
        if is_hard {
            fs::hard_link(folder.join("server.properties"), &other).unwrap();
        } else {
            links::symlink("server.properties", &other);
        }
        let ran = run::run(&folder, &["--fix", "--select", "KL501"]);
        c.equal("exit code", &0, &ran.code);
        c.has(&ran.err, &["Fixed "]);
        let new = SERVER.replace("Num.P", "num.p");
        c.equal("the file", &new, &fs::read_to_string(folder.join("server.properties")).unwrap());
        c.equal("its other name", &new, &fs::read_to_string(&other).unwrap());
        c.equal("a link", &!is_hard, &fs::symlink_metadata(&other).unwrap().is_symlink());
    }
}

fn repaired(c: &mut Complaints) {
    let folder = copy("writing-repaired", "examples/three-hosts");
    let read = || {
        ["host1", "host2", "host3"].map(|h| fs::read_to_string(folder.join(h).join("compose.yml")).unwrap())
    };
    let before = read();
    let diff = run::run(&folder, &["--diff", "--unsafe-fixes"]).out;
    c.equal("lines that a diff adds", &3, &diff.lines().filter(|l| l.starts_with("+ ")).count());
    c.check(before == read(), || "--diff has changed a file".to_owned());
    let ran = run::run(&folder, &["--fix", "--unsafe-fixes"]);
    c.check(ran.code == 0 && ran.err.contains("Fixed 3 findings"), || format!("{}{}", ran.out, ran.err));
    let after = read();
    let [_, second, third] = &after;
    let expected = [
        before[0].clone(),
        before[1].replace("\"9092:9092\"\n", "\"9092:9092\"\n      - \"9093:9093\"\n"),
        before[2]
            .replace("NODE_ID: 2", "NODE_ID: 3")
            .replace("8vXq1nJpTgKc5dZrWm0bYQ", "qYt2K7hPRk6sXw9uVb3LNg"),
    ];
    c.check(after == expected, || format!("{second}{third}"));
    run::run(&folder, &["--fix", "--unsafe-fixes"]);
    c.check(after == read(), || "the second run has changed a file".to_owned());
}

fn left_out(c: &mut Complaints) {
    let folder = empty("writing-left-out");
    let path = folder.join("server.properties");
    let alone = "offsets.topic.replication.factor=1\ntransaction.state.log.replication.factor=1\n\
                 transaction.state.log.min.isr=1\ndefault.replication.facto=3\n";
    fs::write(&path, format!("{SERVER}{alone}")).unwrap();
    let ran = run::run(&folder, &["--fix", "--unsafe-fixes", "--one-cluster"]);
    c.has(&ran.err, &["because it would bring a new finding, KL310"]);
    c.lacks(&ran.err, &["Preview"]);
    let expected = format!("{SERVER}{alone}").replace("Num.P", "num.p");
    c.equal("the file", &expected, &fs::read_to_string(&path).unwrap());
}

fn diff_line_ends(c: &mut Complaints) {
    let folder = empty("writing-diff");
    fs::write(folder.join("server.properties"), SERVER.replace('\n', "\r\n")).unwrap();
    let ran = run::run(&folder, &["--diff"]);
    c.check(ran.out.contains("\r\n-Num.Partitions=1\r\n+num.partitions=1\r\n"), || format!("{:?}", ran.out));
}
