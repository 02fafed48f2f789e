//! How much a run has found, and in how many files.

use crate::output::full::sections::Fault;
use crate::output::{all_of, count, plain};
use engine::diagnostic::Severity;
use engine::report::Report;
use reading::hash::HashSet;
use reading::sort::distinct;

const NO_NODES: &str =
    "No cluster was checked, because kraftlint could not read any Kafka node from these files.";

/// A fault that several nodes share counts once, as it is printed once.
#[derive(Default, Clone, Copy)]
pub(in crate::output) struct Counts {
    pub(super) errors: usize,
    pub(super) warnings: usize,
    pub(super) hints: usize,
}

impl Counts {
    pub(super) fn of<'f>(faults: impl Iterator<Item = &'f Fault<'f>>) -> Counts {
        let mut counts = Counts::default();
        for fault in faults {
            match fault.first.severity {
                Severity::Error => counts.errors += 1,
                Severity::Warning => counts.warnings += 1,
                Severity::Info => counts.hints += 1,
            }
        }
        counts
    }

    /// `2 errors and 1 warning`; `None` if there are neither.
    pub(super) fn problems(self) -> Option<String> {
        (self.errors + self.warnings > 0).then(|| Counts { hints: 0, ..self }.describe())
    }

    /// The same with the hints.
    pub(super) fn describe(self) -> String {
        let all = [(self.errors, "error"), (self.warnings, "warning"), (self.hints, "hint")];
        all_of(all.into_iter().filter(|(number, _)| *number > 0).map(|(number, what)| count(number, what)))
    }
}

pub(in crate::output) struct Totals {
    pub(super) counts: Counts,
    /// `3 files`, or the name of the only text.
    pub(super) files: String,
    /// `2 ignored by comments`
    pub(super) hidden: Vec<String>,
    pub(super) has_nodes: bool,
    pub(super) clients: usize,
    /// Something could not be checked.
    pub(super) has_gaps: bool,
    /// None of the six checks could run for any cluster.
    pub(super) is_unchecked: bool,
    /// A cluster is marked as wrong, if only for a finding that is ignored.
    pub(super) has_bad_cluster: bool,
}

impl Totals {
    /// `Found 1 error in 3 files.` It also says if something was not checked.
    pub(in crate::output) fn found(&self) -> String {
        let files = &self.files;
        let scope =
            if self.has_gaps { format!("{files} (some parts could not be checked)") } else { files.clone() };
        let new = if self.hidden.is_empty() { "" } else { "new " };
        let found = match self.counts.problems() {
            Some(problems) => format!("Found {problems} in {scope}."),
            None if self.has_bad_cluster => format!(
                "Checked {scope}. The problem above does not fail the run: it is only a hint, or is ignored."
            ),
            None if self.is_unchecked => {
                format!(
                    "kraftlint read {files}, but could not check node ids, voters or any other cluster-wide setting."
                )
            }
            None if !self.has_nodes && self.clients > 0 => {
                let clients = count(self.clients, "Kafka client");
                format!("No {new}problems found in the settings of {clients} ({files}).")
            }
            None if !self.has_nodes && self.has_gaps => return NO_NODES.to_owned(),
            None => format!("No {new}problems found in {scope}."),
        };
        if self.has_nodes { found } else { format!("{found} {NO_NODES}") }
    }

    /// The same without what was found, for a reader who sees that in a heading.
    pub(in crate::output) fn scope(&self) -> String {
        format!("Checked {}.", self.files)
    }

    pub(in crate::output) fn not_shown(&self) -> Option<String> {
        (!self.hidden.is_empty()).then(|| format!("Findings not shown: {}.", all_of(&self.hidden)))
    }

    /// Why the scope is not the whole truth.
    pub(in crate::output) fn caveat(&self) -> Option<&'static str> {
        if !self.has_nodes {
            return Some(NO_NODES);
        }
        self.has_gaps.then_some("Some parts were not checked, so problems may have been missed.")
    }
}

/// How many files were used.
pub(in crate::output) fn used_files(report: &Report) -> usize {
    if report.files.is_empty() {
        report.sources.len()
    } else {
        report.files.iter().filter(|file| file.used).count()
    }
}

/// The same for people. A file with an error or a warning was checked, even if it configures nothing.
pub(super) fn checked_files(report: &Report) -> String {
    // The pieces of a pasted text are files to the engine alone.
    let sources = &report.sources;
    let used = report.files.iter().filter(|file| file.used).filter_map(|file| sources.find(&file.path));
    let pieces = Vec::from_iter(used.filter(|file| sources.template_of(*file) != *file));
    let texts = distinct(pieces.iter().map(|piece| sources.template_of(*piece)));
    let files = used_files(report).saturating_sub(pieces.len()) + texts.len();
    if let ([only], 1) = (texts.as_slice(), files) {
        return plain(sources.name(*only)).into_owned();
    }

    let problems = report.diagnostics.iter().filter(|finding| finding.severity > Severity::Info);
    let with_problems = HashSet::from_iter(problems.map(|finding| finding.primary.span.file)).len();
    count(files.max(with_problems).max(report.cluster_count().min(1)), "file")
}

/// How many findings are not listed, and why.
pub(super) fn hidden(report: &Report) -> Vec<String> {
    let hidden = report.suppressed;
    let all = [
        (hidden.by_comments, "ignored by comments"),
        (hidden.by_baseline, "in the baseline"),
        (hidden.not_new, "not new"),
    ];
    all.into_iter().filter(|(number, _)| *number > 0).map(|(number, why)| format!("{number} {why}")).collect()
}
