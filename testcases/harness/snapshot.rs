//! The `expected.snap` of a case. Only the rule under test is there in full, so rewording a rule changes no other rule's folder.
//!
//! A case that belongs to no rule keeps its whole output, with the summary.

use std::fmt::Write as _;

use kraftlint_checks::diagnostic::Code;

use crate::harness::support::case::Case;
use crate::harness::support::run;
use crate::harness::support::view::{View, text};

/// `json`, `terminal` and `exit_code` are those of a run over the case with `--hints`.
pub(super) fn compare(case: &Case, json: &View, terminal: impl FnOnce() -> String, exit_code: i32) {
    let output = match case.rule.map(Code::id) {
        Some(code) if json.has(code) => findings_of(code, &terminal()) + &others(code, json) + &counts(json),
        Some(code) => others(code, json) + &counts(json),
        None => terminal(),
    };
    let arguments = String::from_iter(case.args.iter().map(|argument| format!(" {argument}")));
    let text = format!("$ kraftlint --hints{arguments}\n{output}exit code: {exit_code}\n");

    let mut settings = run::snapshots_in(&case.folder);
    settings.set_description(case.about.as_str());
    settings.bind(|| insta::assert_snapshot!("expected", text));
}

/// The findings of one rule as the terminal shows them. Each goes on until the next line that is not indented.
fn findings_of(code: &str, terminal: &str) -> String {
    let starts = ["error", "warning", "hint"].map(|severity| format!("{severity}[{code}]"));

    let mut kept = String::new();
    let mut is_of_rule = false;
    for line in terminal.split_inclusive('\n') {
        if !line.starts_with(char::is_whitespace) {
            is_of_rule = starts.iter().any(|start| line.starts_with(start));
        }
        if is_of_rule {
            kept.push_str(line);
        }
    }
    assert!(!kept.is_empty(), "{code} is in the JSON, but not in the terminal");
    kept
}

/// A line for each finding of another rule: `KL121 hint compose.yaml:5:35`.
fn others(code: &str, json: &View) -> String {
    let mut lines = String::new();
    for finding in json.diagnostics().iter().filter(|finding| finding["code"] != code) {
        let (code, severity) = (text(&finding["code"]), text(&finding["severity"]).replace("info", "hint"));
        let place = &finding["labels"][0];
        let (file, line, column) = (text(&place["file"]), &place["line"], &place["column"]);
        writeln!(lines, "{code} {severity} {file}:{line}:{column}").unwrap();
    }
    lines
}

/// A near-miss is also silent if its nodes are no longer read, so their number is kept.
fn counts(json: &View) -> String {
    let summary = &json.0["summary"];
    format!(
        "clusters: {}, nodes: {}, clients: {}\n",
        summary["clusters"], summary["nodes"], summary["clients"]
    )
}
