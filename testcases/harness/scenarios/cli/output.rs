//! What is written where, and how much of it.

use std::fs;
use std::io::Read as _;
use std::process::Stdio;

use super::{Test, cluster};
use crate::harness::support::Complaints;
use crate::harness::support::folders::empty;
use crate::harness::support::run::{self, json};
use crate::harness::support::view::text;

pub(super) const TESTS: &[(&str, Test)] = &[
    ("findings on standard output, the rest on standard error", streams),
    ("--hints", hints),
    ("--quiet", quiet),
    ("-o", output_file),
    ("--output-format", output_format),
    ("the summary only misses nodes that are missing", missing_nodes),
    ("a closed pipe is not an error", closed_pipe),
];

fn output_format(c: &mut Complaints) {
    let folder = cluster("output-format", "KL101");
    for command in ["check", "show"] {
        let own = run::run(&folder, &[command, "--format", "json"]);
        c.equal(command, &own.out, &run::run(&folder, &[command, "--output-format", "json"]).out);
    }
}

fn missing_nodes(c: &mut Complaints) {
    const ROLES: &str = "process.roles=broker,controller\n";
    const VOTERS: &str = "controller.quorum.voters=1@elm1:9093,2@elm2:9093,3@elm3:9093\n";
    const DYNAMIC: &str = "controller.quorum.bootstrap.servers=elm1:9093,elm2:9093,elm3:9093\n";
    let rows: [(&[i32], &[&str], bool); 6] = [
        (&[1, 2, 2], &[ROLES, VOTERS], false),
        (&[1, 2, 2], &[ROLES], false),
        (&[1, 2, 2], &[], false),
        (&[1, 2], &[ROLES, VOTERS], true),
        (&[2, 2], &[ROLES, VOTERS], true),
        (&[1], &[ROLES, DYNAMIC], true),
    ];
    for (ids, lines, is_missing) in rows {
        let folder = empty("missing-nodes");
        for (at, id) in ids.iter().enumerate() {
            let text = format!("node.id={id}\n{}", lines.concat());
            run::write(&folder, format!("node{at}.properties"), text.as_bytes());
        }
        let said = run::run(&folder, &["--format", "concise"]).err;
        c.check(said.contains("(not all of its nodes)") == is_missing, || {
            format!("{ids:?} {lines:?}: {said}")
        });
    }
}

fn streams(c: &mut Complaints) {
    let folder = cluster("streams", "KL101");
    let ran = run::run(&folder, &["--format", "json"]);
    c.equal("standard error beside JSON", &"", &ran.err.as_str());
    let view = json(&ran);
    c.equal("version", &Some(1), &view.0["version"].as_u64());
    c.equal("tool", &"kraftlint", &text(&view.0["tool"]["name"]));
    c.equal("its version", &env!("CARGO_PKG_VERSION"), &text(&view.0["tool"]["version"]));
    let ran = run::run(&folder, &["--format", "full"]);
    c.check(ran.out.contains("KL101") && !ran.out.contains('\u{1b}'), || ran.out.clone());
    c.has(&ran.err, &["1 error"]);
    c.lacks(&ran.err, &["KL101]"]);
    let ran = run::run(&folder, &["--format", "full", "--color", "always"]);
    c.check(ran.out.contains('\u{1b}'), || "no colours".to_owned());
}

fn hints(c: &mut Complaints) {
    let folder = cluster("hints", "correct");
    let path = folder.join("host1/docker-compose.yml");
    let compose = fs::read_to_string(&path).unwrap();
    fs::write(&path, compose.replace("    ports:\n", "    labels:\n      x: ${NO_VALUE}\n    ports:\n"))
        .unwrap();
    let hidden = run::run(&folder, &[""; 0]);
    c.equal("standard output", &"", &hidden.out.as_str());
    c.has(&hidden.err, &["Add --hints to see 1 hint"]);
    for (args, code) in [
        (&["--hints"][..], 0),
        // They decide the exit code.
        (&["--fail-on", "info"], 1),
        // They were asked for.
        (&["--select", "KL008"], 0),
        (&["--format", "concise"], 0),
    ] {
        let ran = run::run(&folder, args);
        let severity = if args.contains(&"concise") { "info" } else { "hint" };
        c.check(ran.out.contains(&format!("{severity}[KL008]")), || {
            format!("{args:?}: {}{}", ran.out, ran.err)
        });
        c.equal(&format!("exit code with {args:?}"), &code, &ran.code);
    }
}

fn quiet(c: &mut Complaints) {
    let folder = cluster("quiet", "KL101");
    let (loud, quiet) = (run::run(&folder, &[""; 0]), run::run(&folder, &["-q"]));
    c.equal("standard output", &loud.out, &quiet.out);
    c.equal("standard error", &"", &quiet.err.as_str());
    c.equal("exit code", &1, &quiet.code);
}

fn output_file(c: &mut Complaints) {
    let folder = cluster("output-file", "KL101");
    for (format, _) in run::FORMATS {
        let told = run::run(&folder, &["--format", format]);
        let ran = run::run(&folder, &["--format", format, "-o", "out.txt"]);
        c.equal("exit code", &1, &ran.code);
        c.equal("standard output", &"", &ran.out.as_str());
        let written = fs::read_to_string(folder.join("out.txt")).unwrap_or_default();
        c.check(written == told.out, || format!("{format}: the file is not what standard output would be"));
        fs::remove_file(folder.join("out.txt")).unwrap();
    }
}

fn closed_pipe(c: &mut Complaints) {
    // More than fits into a pipe, so that the program must notice.
    let folder = empty("closed-pipe");
    for i in 0..3000 {
        let file = format!("node.id={i}\nprocess.roles=broker\nlistners=x\n");
        fs::write(folder.join(format!("server{i}.properties")), file).unwrap();
    }
    for format in ["concise", "json", "full"] {
        let mut child = run::kraftlint(&folder)
            .args(["--isolated", "--format", format, "-q"])
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .unwrap();
        let mut some = [0; 10];
        child.stdout.take().unwrap().read_exact(&mut some).unwrap();
        let output = child.wait_with_output().unwrap();
        c.equal(&format!("exit code, {format}"), &Some(1), &output.status.code());
        c.equal("standard error", &"", &String::from_utf8_lossy(&output.stderr).as_ref());
    }
}
