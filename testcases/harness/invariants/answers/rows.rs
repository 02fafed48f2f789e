//! Each answer says what it compared. `rows.txt` has the cases.
//!
//! A case starts with `## CHECK STATUS: NAME`, and its next line is a part of the reason. Its files are added to the
//! cluster in `forms/compose.txt`, unless it has nodes in property files.

use std::fs;

use libtest_mimic::Trial;
use serde_json::Value;

use super::{answer_to, form, is, write};
use crate::harness::support::{Complaints, case, run, trial};

pub(super) fn trials() -> Vec<Trial> {
    let text =
        fs::read_to_string(case::root().join("testcases/harness/invariants/answers/rows.txt")).unwrap();
    let mut trials = Vec::new();
    for (number, case) in text.split("## ").skip(1).enumerate() {
        let (title, _) = case.split_once('\n').unwrap();
        let case = case.to_owned();
        trials.push(trial(format!("answers::rows::{title}"), move |c| expect(number, &case, c)));
    }
    trials
}

fn expect(number: usize, case: &str, c: &mut Complaints) {
    let [title, reason, files] = Vec::from_iter(case.splitn(3, '\n'))[..] else { panic!("{case}") };
    let (check, status) = title.split_once(':').unwrap().0.split_once(' ').unwrap();
    let base = if files.contains("process.roles=") { "${NAME}\n".to_owned() } else { form("compose") };

    let folder = write(&format!("rows-{number}"), &(base + files), "", &[]);
    let report: Value = serde_json::from_str(&run::run(&folder, &["--format", "json"]).out).unwrap();
    let answer = answer_to(check, &report);
    c.check(is(&answer, &[status]), || format!("not {status}: {answer}"));
    c.has(answer["reason"].as_str().unwrap_or_default(), &[reason]);
}
