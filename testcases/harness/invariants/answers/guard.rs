//! What was seen and not used keeps a check from "holds". `guard.txt` has the cases.
//!
//! A case starts with `## NAME | FORM | CHECK | PLACE`. Lines `OLD -> NEW` change the form, and each
//! `=== FILE` adds a file. `‹fault¦near-miss›` marks what differs between its two versions. With the fault, the
//! answer is not known at that place. With the near-miss, the check passes.

use std::fs;

use libtest_mimic::Trial;
use serde_json::Value;

use super::{answer_to, form, is, write};
use crate::harness::support::{Complaints, case, run, trial};

struct Case {
    name: String,
    check: String,
    place: String,
    files: String,
}

pub(super) fn trials() -> Vec<Trial> {
    let text =
        fs::read_to_string(case::root().join("testcases/harness/invariants/answers/guard.txt")).unwrap();
    let cases = text.split("## ").skip(1).map(read);
    cases.map(|case| trial(format!("answers::guard::{}", case.name), move |c| try_both(&case, c))).collect()
}

fn read(text: &str) -> Case {
    let (title, body) = text.split_once('\n').unwrap();
    let [name, base, check, place] = *Vec::from_iter(title.split(" | ")) else { panic!("{title}") };
    let (changes, added) = body.split_at(body.find("=== ").unwrap_or(body.len()));

    let mut files = form(base);
    for (old, new) in changes.lines().filter_map(|line| line.split_once(" -> ")) {
        assert!(files.contains(old), "{name}: the form lacks {old}");
        files = files.replace(old, &new.replace("\\n", "\n"));
    }
    Case { name: name.to_owned(), check: check.to_owned(), place: place.to_owned(), files: files + added }
}

fn try_both(case: &Case, c: &mut Complaints) {
    let name = format!("guard-{}", case.name.replace(' ', "-"));

    let folder = write(&name, &version(&case.files, 0), "", &[]);
    let shown = run::run(&folder, &["show"]).out;
    let line = shown
        .lines()
        .find(|line| line.trim_start_matches([' ', '?']).starts_with(&case.check.replace('-', " ")));
    c.has(line.unwrap_or_default(), &["not checked", &case.place]);
    if case.check != "cluster-id" {
        c.has(&run::run(&folder, &["--strict", "--format", "concise"]).out, &["error[KL903]"]);
    }

    let folder = write(&name, &version(&case.files, 1), "", &[]);
    let report: Value = serde_json::from_str(&run::run(&folder, &["--format", "json"]).out).unwrap();
    let answer = answer_to(&case.check, &report);
    c.check(is(&answer, &["holds", "not-applicable"]), || format!("near-miss: {answer}"));
}

/// Keeps one side of each `‹fault¦near-miss›`.
fn version(files: &str, side: usize) -> String {
    let parts = files.split(['‹', '›']).enumerate();
    parts.map(|(at, part)| if at % 2 == 0 { part } else { part.split('¦').nth(side).unwrap() }).collect()
}
