//! How much a run has found, and in how many files.

use super::gaps::RankedCluster;
use super::standing::ClusterStanding;
use super::{Grade, UnprintedReason};
use crate::output::full::sections::FindingGroup;
use crate::output::{all_of, count, plain};
use kraftlint_checks::diagnostic::Severity;
use kraftlint_checks::report::{ClusterFate, FoundingCheck, Report};
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::sort::distinct;

const NO_NODES: &str =
    "No cluster was checked, because kraftlint could not read any Kafka node from these files.";

/// A fault that several nodes share counts once, as it is printed once.
#[derive(Default, Clone, Copy)]
pub(in crate::output) struct FindingCounts {
    pub(super) errors: usize,
    pub(super) warnings: usize,
    pub(super) hints: usize,
}

impl FindingCounts {
    pub(super) fn of<'f>(faults: impl Iterator<Item = &'f FindingGroup<'f>>) -> FindingCounts {
        let mut counts = FindingCounts::default();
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
        (self.errors + self.warnings > 0).then(|| FindingCounts { hints: 0, ..self }.describe())
    }

    /// The same with the hints.
    pub(super) fn describe(self) -> String {
        let all = [(self.errors, "error"), (self.warnings, "warning"), (self.hints, "hint")];
        all_of(all.into_iter().filter(|(number, _)| *number > 0).map(|(number, what)| count(number, what)))
    }
}

/// What the closing lines of a summary are made of.
pub(in crate::output) struct Totals {
    pub(super) counts: FindingCounts,
    /// `3 files`, or the name of the only text.
    files: String,
    /// `2 ignored by comments`
    pub(super) hidden: Vec<String>,
    pub(super) has_nodes: bool,
    clients: usize,
    /// For each cluster with the mark [`Grade::Note`], why its problem has no error or warning.
    notes: Vec<UnprintedReason>,
    /// `fully check 2 of 7 clusters and 1 file`, if something could not be checked.
    missed: Option<String>,
    /// A verdict has a condition, or a cluster in test data did not pass.
    has_reservations: bool,
    has_only_test_data: bool,
    /// The files have no Kafka configuration that could be checked.
    has_nothing: bool,
}

impl Totals {
    /// `other_files` is the number of files with a gap that belongs to no cluster.
    pub(super) fn of(
        report: &Report,
        counts: FindingCounts,
        clusters: &[RankedCluster<'_>],
        test_data: &[RankedCluster<'_>],
        other_files: usize,
    ) -> Totals {
        let standings = || clusters.iter().map(|(standing, _)| standing);
        let with_note = standings().filter(|standing| standing.grade == Grade::Note);
        Totals {
            counts,
            files: checked_files(report),
            hidden: hidden(report),
            has_nodes: report.node_count() > 0,
            clients: report.client_count(),
            notes: with_note.map(ClusterStanding::why_unprinted).collect(),
            has_nothing: report.nothing_found(),
            has_only_test_data: clusters.is_empty() && !test_data.is_empty(),
            missed: missed(clusters, other_files),
            has_reservations: standings().any(|standing| !standing.conditions().is_empty())
                || test_data.iter().any(|(standing, _)| standing.grade < Grade::Good),
        }
    }

    /// `Found 1 error in 3 files.` Only a caller that knows the exit code can say that the run `passes`.
    pub(in crate::output) fn found(&self, passes: bool) -> String {
        let (files, new) = (&self.files, if self.hidden.is_empty() { "" } else { "new " });
        let clients = count(self.clients, "Kafka client");
        let found = match self.counts.problems() {
            Some(problems) => format!("Found {problems} in {files}."),
            None if !self.notes.is_empty() => self.unprinted_problems(passes),
            None if self.has_nothing => return NO_NODES.to_owned(),
            None if !self.has_nodes && self.is_incomplete() => match self.clients {
                0 => return NO_NODES.to_owned(),
                _ => return format!("{NO_NODES} The settings of {clients} have no {new}errors or warnings."),
            },
            None if self.has_only_test_data => {
                format!("Found no {new}errors or warnings in {files}, and no cluster outside the test data.")
            }
            None if self.is_incomplete() || self.has_reservations => {
                format!("The checks that ran found no {new}errors or warnings in {files}.")
            }
            None if !self.has_nodes && self.clients > 0 => {
                format!("No {new}problems found in the settings of {clients} ({files}).")
            }
            None => format!("No {new}problems found in {files}."),
        };
        if self.has_nodes { found } else { format!("{found} {NO_NODES}") }
    }

    fn unprinted_problems(&self, passes: bool) -> String {
        let is_one = self.notes.len() == 1;
        let have = if is_one {
            "has a problem, but its finding is"
        } else {
            "have problems, but their findings are"
        };
        let why = match distinct(self.notes.iter().copied()).as_slice() {
            [UnprintedReason::Ignored] => "ignored",
            [UnprintedReason::Hint] if is_one => "only a hint",
            [UnprintedReason::Hint] => "only hints",
            _ => "ignored or only hints",
        };
        let so = if passes { ", so the run passes" } else { "" };
        format!("{} {have} {why}{so} ({}).", count(self.notes.len(), "cluster"), self.files)
    }

    /// The same without what was found, for a reader who sees that in a heading.
    pub(in crate::output) fn scope(&self) -> String {
        let checked = format!("Checked {}.", self.files);
        if self.has_nodes { checked } else { format!("{checked} {NO_NODES}") }
    }

    pub(in crate::output) fn not_shown(&self) -> Option<String> {
        (!self.hidden.is_empty()).then(|| format!("Findings not shown: {}.", all_of(&self.hidden)))
    }

    pub(super) fn is_incomplete(&self) -> bool {
        self.missed.is_some()
    }

    /// The last line of a run that could not check everything.
    pub(in crate::output) fn incomplete(&self) -> Option<String> {
        Some(format!("Incomplete: could not {}. See `kraftlint explain KL903`.", self.missed.as_ref()?))
    }
}

/// What could not be checked, to follow "could not". It names the checks if nothing else is unknown.
fn missed(clusters: &[RankedCluster<'_>], other_files: usize) -> Option<String> {
    let is_partly_checked = |(standing, gaps): &&RankedCluster<'_>| {
        !gaps.all.is_empty() || standing.grade == Grade::Unknown || standing.conditions().len() > 1
    };
    let partly = Vec::from_iter(clusters.iter().filter(is_partly_checked));
    let which = match (partly.len(), clusters.len()) {
        (0, _) => return (other_files > 0).then(|| format!("fully check {}", count(other_files, "file"))),
        (1, 1) => "this cluster".to_owned(),
        (some, all) if some == all && other_files > 0 => format!("the {all} clusters"),
        (2, 2) => "either cluster".to_owned(),
        (some, all) if some == all => format!("any of the {all} clusters"),
        (some, all) => format!("{some} of {all} clusters"),
    };
    if other_files > 0 {
        return Some(format!("fully check {which} and {}", count(other_files, "other file")));
    }

    let only_lacks_checks = |(standing, gaps): &&RankedCluster<'_>| {
        let is_of_check = |id| gaps.of_checks.iter().any(|(_, own)| own == id);
        standing.fate() != Some(ClusterFate::Unknown)
            && standing.has_any_result()
            && !gaps.all.is_empty()
            && gaps.all.iter().all(is_of_check)
    };
    let checks = distinct(partly.iter().flat_map(|(_, gaps)| &gaps.of_checks).map(|(check, _)| *check));
    let checks = Vec::from_iter(checks.into_iter().map(FoundingCheck::title));
    Some(match (partly.iter().all(only_lacks_checks), checks.len(), clusters.len()) {
        (true, _, 1) => format!("check the {}", all_of(checks)),
        (true, 1, _) => format!("check the {} of {which}", all_of(checks)),
        _ => format!("fully check {which}"),
    })
}

/// How many files were used.
pub(in crate::output) fn used_files(report: &Report) -> usize {
    if report.files.is_empty() {
        report.sources.len()
    } else {
        report.files.iter().filter(|file| file.is_used).count()
    }
}

/// The same for people. A file with an error or a warning was checked, even if it configures nothing.
fn checked_files(report: &Report) -> String {
    // The pieces of a pasted text are files to the engine alone.
    let sources = &report.sources;
    let used = report.files.iter().filter(|file| file.is_used).filter_map(|file| sources.find(&file.path));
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
fn hidden(report: &Report) -> Vec<String> {
    let hidden = report.suppressed;
    let all = [
        (hidden.by_comments, "ignored by comments"),
        (hidden.by_baseline, "in the baseline"),
        (hidden.not_new, "not new"),
    ];
    all.into_iter().filter(|(number, _)| *number > 0).map(|(number, why)| format!("{number} {why}")).collect()
}
