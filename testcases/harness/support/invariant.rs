//! Building blocks for an invariant over all cases: make its tests, change the files of a case, and compare the findings.

use std::collections::BTreeSet;

use kraftlint_checks::report::Report;
use kraftlint_reading::source::MemoryFiles;
use libtest_mimic::Trial;

use super::subject::Subject;
use super::{Complaints, sample};

type Test = fn(&Subject, &mut Complaints);

/// Files, each with its name and content.
pub(crate) type Written = Vec<(String, Vec<u8>)>;

/// The tests of an invariant. A `test` that checks nothing says that its subject does not meet the condition.
pub(crate) fn invariant<'s>(
    name: &str,
    test: Test,
    subjects: impl IntoIterator<Item = &'s Subject>,
) -> Vec<Trial> {
    let one = |subject: Subject| (subject.name.clone(), move |c: &mut Complaints| test(&subject, c));
    sample::of_invariant(name, subjects.into_iter().cloned().map(one))
}

/// Numbers below a limit, which only depend on the name of the subject.
pub(crate) fn numbers(subject: &Subject) -> impl FnMut(usize) -> usize {
    let seed = sample::seed();
    let mut state =
        subject.name.bytes().fold(seed, |sum: u64, byte| sum.wrapping_mul(31).wrapping_add(byte.into()));
    move |limit| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        usize::try_from(state >> 33).unwrap() % limit
    }
}

/// The same files, each as `change` gives it back.
pub(crate) fn changed(subject: &Subject, mut change: impl FnMut(&str, &[u8]) -> Written) -> MemoryFiles {
    let mut files = MemoryFiles::default();
    for (name, bytes) in subject.files.iter() {
        for (new, bytes) in change(name, bytes) {
            files.insert(&new, bytes);
            if !kraftlint_reading::source::Files::is_executable(&*subject.files, name) {
                files.forbid_execution(&new);
            }
        }
    }
    files
}

/// What was found, and with `places` where.
pub(crate) fn findings(report: &Report, places: bool) -> Vec<String> {
    let found = report.diagnostics.iter().map(|d| {
        let (file, start) = (report.sources.name(d.primary.span.file), d.primary.span.start);
        let place = if places {
            format!("{file}@{start} {}", d.message)
        } else {
            report.sources.text(d.primary.span).lines().next().unwrap_or_default().to_owned()
        };
        format!("{} {} {:?} {place}", d.code.id(), d.severity.name(), BTreeSet::from_iter(&d.keys))
    });
    let mut found: Vec<String> = found.collect();
    found.sort();
    found
}

pub(crate) fn same(what: &str, before: &[String], after: &[String], complaints: &mut Complaints) {
    let only = |one: &[String], other: &[String]| {
        one.iter().filter(|f| !other.contains(f)).cloned().collect::<Vec<_>>()
    };
    complaints.check(before == after, || {
        format!("{what}: gone {:?}, new {:?}", only(before, after), only(after, before))
    });
}
