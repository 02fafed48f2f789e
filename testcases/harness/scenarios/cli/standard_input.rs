//! Standard input as a file, or in place of one.

use std::fs;
use std::io::Read as _;
use std::process::Stdio;

use super::{Test, cluster, mendable, piped};
use crate::harness::support::Complaints;
use crate::harness::support::folders::empty;
use crate::harness::support::run::{self, json, refused};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("standard input", standard_input),
    ("standard input in place of a file", stdin_filename),
    ("standard input with --fix", stdin_fix),
    ("standard input is not read", no_stdin),
];

fn standard_input(c: &mut Complaints) {
    let folder = cluster("standard-input", "KL101");
    let compose = fs::read_to_string(folder.join("host1/docker-compose.yml")).unwrap();
    let empty = empty("standard-input-alone");
    let server = "process.roles=broker,controller\nnode.id=1\n";
    for (text, is_found) in [(compose.as_str(), true), (server, true), ("web:\n  a: b\n", false)] {
        let ran = piped(&empty, &["-", "--format", "json"], text);
        let nodes = json(&ran).0["summary"]["nodes"].as_u64();
        c.equal(&format!("nodes in {text}"), &Some(u64::from(is_found)), &nodes);
    }
    let shown = piped(&empty, &["show", "-"], server);
    c.has(&shown.out, &["node.id = 1", "stdin:2"]);
    refused(&piped(&empty, &["-"], ""), "standard input is empty", c);
    refused(&piped(&empty, &["-"], "some words\n"), "add --stdin-filename NAME", c);
    refused(&piped(&empty, &["-", "--add-ignore"], server), "--add-ignore", c);
    refused(&piped(&folder, &["--stdin-filename", "host1"], server), "is a folder", c);
    c.equal("files in the folder", &0, &fs::read_dir(&empty).unwrap().count());
}

fn stdin_filename(c: &mut Complaints) {
    let folder = cluster("stdin-filename", "KL101");
    let name = "host1/docker-compose.yml";
    let path = folder.join(name);
    let text = fs::read_to_string(&path).unwrap();
    let alone = run::run(&folder, &[name, "--format", "json"]);
    for args in [&["-", "--stdin-filename", name][..], &["--stdin-filename", "./host1/docker-compose.yml"]] {
        let ran = piped(&folder, &[args, &["--format", "json"]].concat(), &text);
        c.equal(&format!("output with {args:?}"), &alone.out, &ran.out);
    }
    // The others of the cluster, with this one as an editor has it.
    let whole = run::run(&folder, &["--format", "json"]);
    let absolute = folder.canonicalize().unwrap().join(name);
    fs::write(&path, "services: {}\n").unwrap();
    for name in [name, absolute.to_str().unwrap()] {
        let ran = piped(&folder, &[".", "--stdin-filename", name, "--format", "json"], &text);
        c.equal("the whole cluster", &json(&whole).codes("error"), &json(&ran).codes("error"));
        c.equal("nodes", &json(&whole).0["summary"]["nodes"], &json(&ran).0["summary"]["nodes"]);
    }
    // What is beside the name counts, whether the file exists or not.
    fs::write(folder.join("host1/.env"), "ID=7\n").unwrap();
    fs::write(
        folder.join("host1/compose.override.yml"),
        "services: {k: {environment: {KAFKA_PROCESS_ROLES: broker}}}\n",
    )
    .unwrap();
    fs::remove_file(&path).unwrap();
    let text =
        "services:\n  k:\n    image: apache/kafka:4.1.0\n    environment:\n      KAFKA_NODE_ID: ${ID}\n";
    let shown = piped(&folder, &["show", "-", "--stdin-filename", "host1/compose.yml"], text);
    c.check(shown.out.contains("node.id = 7"), || format!("{}{}", shown.out, shown.err));
    c.has(&shown.out, &["process.roles = broker "]);
    fs::write(folder.join("host1/kraftlint.toml"), "kafka-version = '4.2'\n").unwrap();
    let shown = piped(&folder, &["show", "-", "--stdin-filename", "host1/compose.yml"], text);
    c.check(shown.out.contains("Kafka 4.2"), || format!("{}{}", shown.out, shown.err));
}

fn stdin_fix(c: &mut Complaints) {
    let (folder, old) = mendable("stdin-fix");
    let new = old.replace("Advertised.Listeners", "advertised.listeners");
    for args in
        [&["-"][..], &["--stdin-filename", "server.properties"], &["--stdin-filename", "new.properties"]]
    {
        let ran = piped(&folder, &[args, &["--fix", "--unsafe-fixes"]].concat(), &old);
        c.equal(&format!("standard output with {args:?}"), &new, &ran.out);
        c.has(&ran.err, &["Fixed 1 finding"]);
    }
    // What no fix corrects is reported where the text is not.
    let spoil = |text: &str| text.replace("=1@a", "=2@a");
    let broken = spoil(&old);
    let ran = piped(&folder, &["-", "--fix", "--unsafe-fixes", "--format", "concise"], &broken);
    c.equal("a text that stays broken", &spoil(&new), &ran.out);
    c.check(ran.err.contains("KL114") && ran.code == 1, || ran.err.clone());
    let diff = piped(&folder, &["-", "--diff", "--unsafe-fixes"], &old);
    c.has(&diff.out, &["+advertised.listeners="]);
    c.equal("the file", &old, &fs::read_to_string(folder.join("server.properties")).unwrap());
    c.equal("files in the folder", &1, &fs::read_dir(&folder).unwrap().count());
}

fn no_stdin(c: &mut Complaints) {
    let folder = cluster("stdin", "KL101");
    let mut child = run::kraftlint(&folder)
        .args(["--isolated", "--format", "json"])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .spawn()
        .unwrap();
    // Kept open: a program that reads it would wait forever.
    let open = child.stdin.take();
    let mut out = String::new();
    child.stdout.take().unwrap().read_to_string(&mut out).unwrap();
    c.equal("exit code", &Some(1), &child.wait().unwrap().code());
    c.has(&out, &["KL101"]);
    drop(open);
}
