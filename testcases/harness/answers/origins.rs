//! A command counts the same in a script, a Makefile and both kinds of pipeline.
//!
//! Each line of `origins.txt` has a form, and a command that changes its answers or doubts.

use libtest_mimic::Trial;
use serde_json::Value;

use super::{form, write};
use crate::harness::{Complaints, run, trial};

/// Each file up to its command.
const ORIGINS: [&str; 4] = [
    "up.sh\n",
    "Makefile\nup:\n\t",
    ".github/workflows/up.yml\non: push\njobs:\n  up:\n    steps:\n      - run: |\n          ",
    ".gitlab-ci.yml\nup:\n  script:\n    - |\n      ",
];

pub(super) fn trials() -> Vec<Trial> {
    let lines = include_str!("origins.txt").lines().enumerate();
    lines
        .map(|(at, line)| trial(format!("answers::origins::{line}"), move |c| try_each(at, line, c)))
        .collect()
}

fn try_each(number: usize, line: &str, c: &mut Complaints) {
    let (base, command) = line.split_once(": ").unwrap();
    let with = |file: &str| result(number, &format!("{}=== {file}\n", form(base)));

    let results = ORIGINS.map(|origin| with(&format!("{origin}{command}")));
    c.check(results[0] != with("up.sh\ntrue"), || "the command changes nothing".to_owned());
    for (origin, result) in ORIGINS.iter().zip(&results) {
        c.equal(origin, &results[0], result);
    }
}

/// The verdict, the answers and the doubts, without their places.
fn result(number: usize, files: &str) -> Vec<String> {
    let folder = write(&format!("origins-{number}"), files, "", &[]);
    let shown: Value = serde_json::from_str(&run::run(&folder, &["show", "--format", "json"]).out).unwrap();
    let cluster = &shown["clusters"][0];

    let rows = [&cluster["answers"], &shown["doubts"]].into_iter().flat_map(|list| list.as_array().unwrap());
    let fields =
        rows.flat_map(|row| ["status", "reason", "about", "subject", "workload"].map(|key| &row[key]));
    fields.chain([&cluster["verdict"]]).filter(|field| !field.is_null()).map(Value::to_string).collect()
}
