//! Exit codes, and the one line that says why the program stopped.

use std::fs;

use super::{Test, cluster};
use crate::harness::support::Complaints;
use crate::harness::support::folders::empty;
use crate::harness::support::run::{self, json, refused};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("exit code 0: no findings", clean),
    ("exit code 1: findings", findings),
    ("exit code 2: unknown option", unknown_option),
    ("exit code 2: missing PATH", missing_path),
    ("exit code 2: one PATH of two is missing", one_missing_path),
    ("PATH that may not be read", unreadable),
    ("exit code 2: bad values", bad_values),
    ("exit code 2: output cannot be written", unwritable),
    ("exit code 3: no Kafka configuration", nothing),
    ("--fail-on", fail_on),
];

fn clean(c: &mut Complaints) {
    let ran = run::run(&cluster("clean", "correct"), &[""; 0]);
    c.equal("exit code", &0, &ran.code);
    c.equal("standard output", &"", &ran.out.as_str());
    c.has(&ran.err, &["3 nodes", "No problems found"]);
}

fn findings(c: &mut Complaints) {
    let ran = run::run(&cluster("findings", "KL101"), &["--format", "concise"]);
    c.equal("exit code", &1, &ran.code);
    c.has(&ran.out, &["KL101"]);
}

fn unknown_option(c: &mut Complaints) {
    let folder = cluster("unknown-option", "KL101");
    refused(&run::run(&folder, &["--formt", "json"]), "--formt", c);
    refused(&run::run(&folder, &["show", "--fix"]), "--fix", c);
}

fn missing_path(c: &mut Complaints) {
    let folder = cluster("missing-path", "KL101");
    refused(&run::run(&folder, &["no-such-folder"]), "no-such-folder: it does not exist", c);
    refused(&run::run(&folder, &["show", "no-such-folder"]), "no-such-folder: it does not exist", c);
}

fn one_missing_path(c: &mut Complaints) {
    refused(&run::run(&cluster("one-missing", "KL101"), &["host1", "hots2"]), "hots2", c);
}

fn unreadable(c: &mut Complaints) {
    let folder = cluster("unreadable", "KL101");
    let closed = folder.join("host1");
    run::unix_tool("chmod 000", &closed);
    let may = fs::read_dir(&closed).is_ok();
    let ran = run::run(&folder, &["host1"]);
    run::unix_tool("chmod 755", &closed);
    // Root can read everything, so the file is linted.
    if may {
        c.check(ran.code < 2, || format!("exit code {}: {}", ran.code, ran.err));
    } else {
        refused(&ran, "host1: permission denied", c);
    }
    // Anything other than a regular file is never opened, even if the user names it.
    refused(&run::run(&folder, &["/dev/zero"]), "not a regular file", c);
}

fn bad_values(c: &mut Complaints) {
    let folder = cluster("bad-values", "KL101");
    for (args, why) in [
        (&["--kafka-version", "2.8"][..], "2.8"),
        (&["--kafka-version", "x"], "is not a Kafka release"),
        (&["--select", "KL9999"], "KL9999"),
        (&["--ignore", "duplicate-nod-id"], "duplicate-node-id"),
        (&["--fail-on", "fatal"], "fatal"),
        (&["--format", "yaml"], "yaml"),
        (&["--env", "X"], "NAME=VALUE"),
        (&["--env-file", "none.env"], "none.env"),
        (&["-f", "none.yml"], "none.yml"),
        (&["--config", "none.toml"], "none.toml"),
        (&["--config", "none.toml", "--isolated"], "--isolated"),
        (&["--unsafe-fixes"], "--fix"),
        (&["explain", "KL9999"], "KL9999"),
        (&["explain"], "RULE"),
    ] {
        let before = c.0.len();
        refused(&run::run(&folder, args), why, c);
        if c.0.len() > before {
            c.add(format!("    with {args:?}"));
        }
    }
}

fn unwritable(c: &mut Complaints) {
    let folder = cluster("unwritable", "KL101");
    refused(&run::run(&folder, &["-o", "no-such-folder/out.txt"]), "no-such-folder/out.txt", c);
}

fn nothing(c: &mut Complaints) {
    let folder = empty("nothing");
    fs::write(folder.join("compose.yml"), "services:\n  web:\n    image: nginx\n").unwrap();
    fs::write(folder.join("log4j.properties"), "log4j.rootLogger=INFO\n").unwrap();
    let ran = run::run(&folder, &[""; 0]);
    c.equal("exit code", &3, &ran.code);
    c.equal("standard output", &"", &ran.out.as_str());
    c.has(&ran.err, &["no Kafka configuration"]);
    c.equal("exit code with --allow-empty", &0, &run::run(&folder, &["--allow-empty"]).code);
    c.equal("exit code of show", &3, &run::run(&folder, &["show"]).code);
    let ran = run::run(&folder, &["--format", "json"]);
    c.equal("exit code with JSON", &3, &ran.code);
    c.equal("nodes in JSON", &Some(0), &json(&ran).0["summary"]["nodes"].as_u64());
}

fn fail_on(c: &mut Complaints) {
    // A warning, not an error: the key is misspelt.
    let folder = cluster("fail-on", "correct");
    let path = folder.join("host1/docker-compose.yml");
    let compose = fs::read_to_string(&path).unwrap();
    fs::write(&path, compose.replace("KAFKA_MESSAGE_MAX_BYTES", "KAFKA_MESAGE_MAX_BYTES")).unwrap();
    let warned = json(&run::run(&folder, &["--format", "json"]));
    c.check(warned.has("KL501") && !warned.codes("warning").is_empty(), || warned.list());
    for (level, warning, error) in [("error", 0, 1), ("warning", 1, 1), ("info", 1, 1), ("never", 0, 0)] {
        let args = ["--fail-on", level, "--select", "KL501"];
        c.equal(&format!("warning, --fail-on {level}"), &warning, &run::run(&folder, &args).code);
        let errors = cluster(&format!("fail-on-{level}"), "KL101");
        c.equal(&format!("error, --fail-on {level}"), &error, &run::run(&errors, &["--fail-on", level]).code);
    }
}
