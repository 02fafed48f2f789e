//! The formats for people show and count the same faults. Those for programs have each finding.

use kraftlint::for_tests;
use kraftlint::output::{Format, Options};
use libtest_mimic::Trial;
use serde_json::Value;

use crate::harness::support::invariant::invariant;
use crate::harness::support::subject::Subject;
use crate::harness::support::{Complaints, run};

pub(super) fn trials(subjects: &[Subject]) -> Vec<Trial> {
    invariant("one_count", agree, subjects)
}

fn agree(subject: &Subject, c: &mut Complaints) {
    let report = subject.report();
    if report.diagnostics.len() < 2 {
        return;
    }

    let [full, concise, markdown, html] = [Format::Full, Format::Concise, Format::Markdown, Format::Html]
        .map(|format| run::render(report, format));
    let closing = for_tests::closing(report, &Options::default(), None);
    for severity in ["error", "warning"] {
        let shown = full.lines().filter(|line| line.starts_with(&format!("{severity}["))).count();
        c.equal("lines of concise", &shown, &concise.matches(&format!(": {severity}[")).count());
        if shown > 0 {
            for text in [markdown.lines().next().unwrap(), &html, &closing] {
                c.has(text, &[&format!(" {shown} {severity}")]);
            }
        }
    }
    c.equal("items of Markdown", &concise.lines().count(), &markdown.matches("\n- **KL").count());

    // A fault leaves out none of its places.
    for place in report
        .diagnostics
        .iter()
        .map(|d| d.primary.span)
        .filter(|place| !report.sources.is_whole_file(*place))
    {
        let (line, column) = report.sources.file(place.file).position(place.start);
        c.has(&concise, &[&format!(":{line}:{column}")]);
    }

    for (format, list) in [(Format::Json, "/diagnostics"), (Format::Sarif, "/runs/0/results")] {
        let all: Value = serde_json::from_str(&run::render(report, format)).unwrap();
        c.equal(list, &report.diagnostics.len(), &all.pointer(list).unwrap().as_array().unwrap().len());
    }
}
