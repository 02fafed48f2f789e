//! The ways to write the limit of a producer, and what only looks like one. `sizes.txt` has the cases.
//!
//! A case starts with `## KIND: NAME`, and adds its files to a cluster that accepts 6 MB. `§` is 9 in one run,
//! and 3 in another. The larger limit is `found` as one warning, leaves the answer `open`, may fit if it
//! is `compressed`, or is `ignored`. With the smaller one, the check always holds.

use std::fs;

use libtest_mimic::Trial;
use serde_json::Value;

use super::{answer_to, form, is, write};
use crate::harness::support::{Complaints, case, run, trial};

pub(super) fn trials() -> Vec<Trial> {
    let text =
        fs::read_to_string(case::root().join("testcases/harness/invariants/answers/sizes.txt")).unwrap();
    let mut trials = Vec::new();
    for (number, case) in text.split("## ").skip(1).enumerate() {
        let (title, files) = case.split_once('\n').unwrap();
        let status = match title.split_once(':') {
            Some(("found", _)) => "broken",
            Some(("open" | "compressed", _)) => "unknown",
            Some(("ignored", _)) => "holds",
            _ => panic!("{title}"),
        };

        let files = form("compose") + files;
        trials.push(trial(format!("answers::sizes::{title}"), move |c| {
            expect(number, &files.replace('§', "9"), status, c);
            expect(number, &files.replace('§', "3"), "holds", c);
        }));
    }
    trials
}

fn expect(number: usize, files: &str, status: &str, c: &mut Complaints) {
    let folder = write(&format!("sizes-{number}"), files, "", &[]);
    let report: Value = serde_json::from_str(&run::run(&folder, &["--format", "json"]).out).unwrap();
    let answer = answer_to("message-sizes", &report);
    c.check(is(&answer, &[status]), || format!("not {status}: {answer}"));

    let all = report["diagnostics"].as_array().unwrap().iter();
    let found = Vec::from_iter(all.filter(|one| one["code"] == "KL401" && one["severity"] != "info"));
    c.equal("findings", &usize::from(status == "broken"), &found.len());
    for finding in found {
        c.equal("severity", &Some("warning"), &finding["severity"].as_str());
        c.has(finding["help"].as_str().unwrap(), &["kraftlint assumes that"]);
    }
}
