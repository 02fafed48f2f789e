//! Several outputs, statistics, and what is said where nothing is found.

use std::fs;

use super::{Test, second_slip};
use crate::harness::scenarios::cli::cluster;
use crate::harness::support::folders::empty;
use crate::harness::support::run::{self, json, refused};
use crate::harness::support::{Complaints, scratch};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("--output", outputs),
    ("--statistics", statistics),
    ("completions and man", completions),
    ("nothing found says why", why_nothing),
];

fn outputs(c: &mut Complaints) {
    let folder = cluster("outputs", "KL101");
    let args = ["--output", "json=a.json", "--output=sarif=b.sarif", "--output", "concise=c=d.txt"];
    let ran = run::run(&folder, &args);
    c.equal("exit code", &1, &ran.code);
    c.equal("standard output", &run::run(&folder, &[""; 0]).out, &ran.out);
    let read = |name: &str| fs::read_to_string(folder.join(name)).unwrap_or_default();
    for (format, file) in [("json", "a.json"), ("sarif", "b.sarif"), ("concise", "c=d.txt")] {
        c.equal(file, &run::run(&folder, &["--format", format]).out, &read(file));
    }
    // One output cannot be written, so none is changed.
    fs::write(folder.join("a.json"), "old").unwrap();
    let ran = run::run(&folder, &["--output", "json=a.json", "--output", "sarif=no/such/folder.sarif"]);
    refused(&ran, "cannot write no/such/folder.sarif: its folder does not exist", c);
    refused(&run::run(&folder, &["--output", "json=a.json", "-o", "host1"]), "cannot write host1", c);
    c.equal("the other file", &"old".to_owned(), &read("a.json"));
    let left: Vec<_> = fs::read_dir(&folder).unwrap().map(|e| e.unwrap().file_name()).collect();
    c.check(!left.iter().any(|n| n.to_string_lossy().contains("kraftlint-")), || format!("{left:?}"));
    refused(&run::run(&folder, &["--output", "xml=a"]), "unknown format `xml`", c);
    refused(&run::run(&folder, &["--output", "a.json"]), "FORMAT=FILE", c);
}

fn statistics(c: &mut Complaints) {
    let folder = cluster("statistics", "KL101");
    second_slip(&folder);
    let ran = run::run(&folder, &["--statistics"]);
    c.equal("exit code", &1, &ran.code);
    c.has(&ran.out, &["1  error    KL101  duplicate-node-id  (1 with a fix)\n"]);
    let all = json(&run::run(&folder, &["--format", "json"])).diagnostics().len();
    let counted: usize =
        ran.out.lines().filter_map(|l| l.split_whitespace().next()?.parse::<usize>().ok()).sum();
    c.equal("all of them", &all, &counted);
    refused(&run::run(&folder, &["--statistics", "--format", "json"]), "cannot be used with", c);
}

fn completions(c: &mut Complaints) {
    for shell in ["bash", "zsh", "fish", "powershell", "elvish"] {
        let ran = run::run(scratch::root(), &["completions", shell]);
        c.equal(&format!("exit code, {shell}"), &0, &ran.code);
        for word in ["--unsafe-fixes", "--compose-profile", "baseline", "explain"] {
            // The scripts of the first three ask for the words.
            let asked = run::run(scratch::root(), &["completions", shell, "--", word]).out;
            let out = if matches!(shell, "bash" | "zsh" | "fish") { &asked } else { &ran.out };
            c.check(out.contains(word.trim_start_matches('-')), || {
                format!("{shell} does not complete {word}")
            });
        }
    }
    refused(&run::run(scratch::root(), &["completions", "tcsh"]), "tcsh", c);
    let page = run::run(scratch::root(), &["man"]).out;
    c.has(&page, &[".TH kraftlint 1", "\\-\\-since"]);
    let page = run::run(scratch::root(), &["man", "baseline", "create"]).out;
    c.has(&page, &[".TH kraftlint-baseline-create 1"]);
    refused(&run::run(scratch::root(), &["man", "women"]), "there is no command `women`", c);
}

fn why_nothing(c: &mut Complaints) {
    let folder = empty("why-nothing");
    let said = || run::run(&folder, &[""; 0]).err;
    c.check(said().contains("there are no compose files"), said);
    fs::write(folder.join("compose.yml"), "services:\n  web:\n    image: nginx\n").unwrap();
    c.check(said().contains("compose.yml was examined"), said);
    fs::write(folder.join("log4j.properties"), "log4j.rootLogger=INFO\n").unwrap();
    c.check(said().contains("2 files were examined"), said);
    c.equal("lines", &1, &said().lines().count());
}
