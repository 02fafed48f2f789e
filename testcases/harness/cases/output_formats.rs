//! One folder with all kinds of findings, `testcases/formats/all`, in every format, so that changes to an
//! output are visible.

use libtest_mimic::Trial;

use crate::harness::support::{case, run, trial};

pub(super) fn trials() -> Vec<Trial> {
    run::FORMATS.iter().map(|(name, _)| trial(format!("formats::{name}"), move |_| snapshot(name))).collect()
}

fn snapshot(format: &str) {
    const FOLDER: &str = "testcases/formats/all";
    let ran = run::run(&case::copy_of(FOLDER), &["--color", "never", "--quiet", "--format", format]);
    let settings = run::snapshots_in(&case::root().join(FOLDER));
    // It contains the complete pages of the rules, which have their own tests.
    let text = if format == "sarif" { without_pages(&ran.out) } else { ran.out };
    // So that a new colour does not change it.
    let text = match text
        .split_once("<style>")
        .and_then(|(head, rest)| Some((head, rest.split_once("</style>")?.1)))
    {
        Some((head, rest)) => format!("{head}{rest}"),
        None => text,
    };
    settings.bind(|| insta::assert_snapshot!(format!("expected-{format}"), text));
}

fn without_pages(log: &str) -> String {
    let mut log: serde_json::Value = serde_json::from_str(log).unwrap();
    for rule in log["runs"][0]["tool"]["driver"]["rules"].as_array_mut().unwrap() {
        rule["help"]["markdown"] = "(the page)".into();
    }
    serde_json::to_string_pretty(&log).unwrap()
}
