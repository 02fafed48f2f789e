//! An unchanged cluster has no finding about a change, however broken its files are.

use libtest_mimic::Trial;

use crate::harness::support::Complaints;
use crate::harness::support::invariant::invariant;
use crate::harness::support::subject::Subject;

pub(super) fn trials(subjects: &[Subject]) -> Vec<Trial> {
    invariant("unchanged_clusters", check, subjects)
}

fn check(subject: &Subject, c: &mut Complaints) {
    let Subject { files, roots, settings, .. } = subject;
    let before = kraftlint_engine::earlier(&**files, roots, settings);
    let after = kraftlint_engine::lint_since(Some(&before), &**files, roots, settings);

    let findings = after.report.diagnostics.iter().chain(&after.accepted_findings);
    let about_change = findings.filter(|finding| finding.code.is_about_change());
    let messages = Vec::from_iter(about_change.map(|finding| &finding.message));
    c.check(messages.is_empty(), || format!("compared with itself: {messages:?}"));
}
