//! Whether a fix has cured its finding.
//!
//! A fingerprint does not show that: the next finding of the same kind inherits it.

use std::borrow::Cow;

use kraftlint_checks::diagnostic::Diagnostic;
use kraftlint_checks::report::Report;
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::Sources;

/// Something by which a finding is recognised after an edit has moved it.
#[derive(PartialEq, Eq, Hash)]
struct Sign<'r> {
    rule: &'r str,
    file: &'r str,
    nodes: &'r [String],
    detail: Detail<'r>,
}

#[derive(PartialEq, Eq, Hash)]
enum Detail<'r> {
    Message(&'r str),
    /// A key, and the text under the label. These stay if only some keys are cured.
    Key(&'r str, Cow<'r, str>),
}

/// Are these `findings` of the report `before` all gone `after` their fixes?
pub(crate) fn are_cured(findings: &[&Diagnostic], before: &Report, after: &Report) -> bool {
    let [old, new] = [before, after].map(|report| count(&report.diagnostics, &report.sources));
    let fixed = count(findings.iter().copied(), &before.sources);
    fixed.iter().all(|(sign, fixed)| new.get(sign).unwrap_or(&0) + fixed <= *old.get(sign).unwrap_or(&0))
}

fn count<'r>(
    findings: impl IntoIterator<Item = &'r Diagnostic>,
    sources: &'r Sources,
) -> HashMap<Sign<'r>, usize> {
    let mut counts = HashMap::default();
    for finding in findings {
        let place = finding.primary.span;
        let (rule, file) = (finding.rule(), sources.name(place.file));

        let keys = finding.keys.iter().map(|key| Detail::Key(key, sources.text(place)));
        for detail in keys.chain([Detail::Message(&finding.message)]) {
            *counts.entry(Sign { rule, file, nodes: &finding.nodes, detail }).or_default() += 1;
        }
    }
    counts
}
