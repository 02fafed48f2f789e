//! What a run comes to, as data: a checklist for each cluster, entries for what could not be checked, and the totals.
//!
//! The terminal, `show`, Markdown, HTML and the playground only lay it out. Its texts are plain, and have short names.

mod checklist;
mod closing;
mod entries;
mod facts;
mod gaps;
mod line;
mod overview;
mod problems;
mod standing;
pub(super) mod terminal;
mod totals;
mod verdict;

use super::all_of;
use kraftlint_checks::diagnostic::{Code, Severity};
use kraftlint_model::ClusterRef;
use kraftlint_reading::source::Span;
use verdict::VerdictText;

pub use closing::closing;
pub(crate) use closing::{RunFacts, closing_after, is_about_harm, not_checked};
pub(super) use entries::{GapEntry, NOT_CHECKED};
pub use line::summary;
pub(crate) use line::{summary_of_faults, with_verdicts};
pub(super) use overview::Summary;
pub(super) use totals::used_files;

/// How much a reader wants to know.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum SummaryDepth {
    /// Only what needs attention, for the clusters that fare worst. A cluster that is alone also shows what was compared.
    Glance,
    /// Every cluster, with each check that applies.
    Page,
    /// Also the checks that do not apply.
    Everything,
}

/// Where the reader sees the errors and warnings.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum FindingsPosition {
    Above,
    /// They follow the summary, or stand beside it.
    Nearby,
    /// They are too far away for the summary to only count them.
    Elsewhere,
}

/// What a reader wants to know, and what the reader sees beside the summary.
#[derive(Clone, Copy)]
pub(super) struct SummaryOptions {
    pub(super) depth: SummaryDepth,
    pub(super) findings: FindingsPosition,
    /// The hints are printed too. An entry then has every place of its kind of gap, and not only the first.
    pub(super) sees_hints: bool,
}

impl SummaryOptions {
    pub(super) fn new(depth: SummaryDepth, findings: FindingsPosition) -> SummaryOptions {
        SummaryOptions { depth, findings, sees_hints: false }
    }
}

/// The mark of a cluster or a row, the worst first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Grade {
    Error,
    Warning,
    /// There is a problem, but its finding is only a hint or is ignored.
    Note,
    Unknown,
    Good,
    /// There is nothing to judge.
    Skipped,
}

impl Grade {
    pub(super) fn of(severity: Severity) -> Grade {
        match severity {
            Severity::Error => Grade::Error,
            Severity::Warning => Grade::Warning,
            Severity::Info => Grade::Note,
        }
    }

    /// In ASCII, an `x` could be taken for a tick.
    pub(super) fn sign(self, is_unicode: bool) -> &'static str {
        let (unicode, ascii) = match self {
            Grade::Error => ("✗", "FAIL"),
            Grade::Warning => ("!", "WARN"),
            Grade::Note => ("i", "note"),
            Grade::Unknown => ("?", "?"),
            Grade::Good => ("✓", "ok"),
            Grade::Skipped => ("-", "-"),
        };
        if is_unicode { unicode } else { ascii }
    }

    /// Its class in HTML and SVG.
    pub(super) fn tone(self) -> &'static str {
        match self {
            Grade::Error => "error",
            Grade::Warning => "warning",
            Grade::Good => "good",
            Grade::Note | Grade::Unknown | Grade::Skipped => "hint",
        }
    }
}

/// What is said about one cluster. At a glance, those with the same result share one.
pub(super) struct Checklist {
    pub(super) at: ClusterRef,
    /// The worst of its verdict, its findings and its checks.
    pub(super) grade: Grade,
    /// A file or folder.
    pub(super) name: String,
    /// The names of the other clusters that share it.
    pub(super) others: Vec<String>,
    /// `3 nodes`; empty if these clusters differ in size.
    pub(super) size: String,
    /// `3.9.1`; empty if it is not known.
    pub(super) release: String,
    verdict: VerdictText,
    pub(super) rows: Vec<ChecklistRow>,
    /// What could not be checked in it. At a glance, the summary has these for all clusters.
    pub(super) entries: Vec<GapEntry>,
    /// What still works if nodes fail.
    pub(super) tolerance: Vec<String>,
}

impl Checklist {
    /// `prod (3 nodes, Kafka 3.9.1) should form a cluster.` Its `names` and other `words` get their markup.
    pub(super) fn headline_with(
        &self,
        names: &dyn Fn(&str) -> String,
        words: &dyn Fn(&str) -> String,
    ) -> String {
        let kafka = if self.release.is_empty() { "" } else { ", Kafka " };
        let stop = if self.verdict.is_unknown { "" } else { "." };
        let subject = all_of(self.names().map(|name| names(name)));
        self.about(&subject, &format!("{}{kafka}{}", self.sizes(), self.release), words) + stop
    }

    pub(super) fn headline(&self) -> String {
        self.headline_with(&str::to_owned, &str::to_owned)
    }

    /// The same for a list: `prod (3 nodes) should form a cluster`.
    pub(super) fn item(&self, names: &dyn Fn(&str) -> String, words: &dyn Fn(&str) -> String) -> String {
        self.about(&all_of(self.names().map(|name| names(name))), &self.sizes(), words)
    }

    /// `the 3 clusters below (1 node each) should start`, for a layout that lists the names below the verdict.
    fn item_without_names(&self) -> String {
        self.about(&format!("the {} clusters below", self.names().count()), &self.sizes(), &str::to_owned)
    }

    /// `This setup should form a cluster.`
    pub(super) fn caption(&self) -> String {
        let subject = if self.verdict.is_unknown { "kraftlint" } else { "This setup" };
        format!("{subject} {}.", self.verdict())
    }

    /// The names of all clusters that share this checklist.
    fn names(&self) -> impl Iterator<Item = &String> {
        [&self.name].into_iter().chain(&self.others)
    }

    fn sizes(&self) -> String {
        let each = if self.others.is_empty() || self.size.is_empty() { "" } else { " each" };
        format!("{}{each}", self.size)
    }

    fn verdict(&self) -> &str {
        if self.others.is_empty() { &self.verdict.for_one } else { &self.verdict.for_several }
    }

    fn about(&self, subject: &str, facts: &str, words: &dyn Fn(&str) -> String) -> String {
        let facts = if facts.is_empty() { String::new() } else { format!(" ({})", words(facts)) };
        let colon = if self.verdict.is_unknown { ":" } else { "" };
        format!("{subject}{facts}{colon} {}", words(self.verdict()))
    }

    fn has_same_result(&self, other: &Checklist) -> bool {
        let words = |row: &ChecklistRow| (row.grade, row.title.clone(), row.in_full());
        self.grade == other.grade
            && self.verdict == other.verdict
            && self.rows.iter().map(words).eq(other.rows.iter().map(words))
    }

    /// Makes it stand for the cluster of `other`, too.
    fn absorb(&mut self, other: Checklist) {
        if self.size != other.size {
            self.size.clear();
        }
        self.release.clear();
        self.others.push(other.name);
    }
}

/// Why a problem has no error or warning.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum UnprintedReason {
    Hint,
    /// A comment, a baseline or the selection of rules hides its finding.
    Ignored,
}

/// One marked line.
pub(super) struct ChecklistRow {
    pub(super) grade: Grade,
    /// One of the six checks; empty for anything else.
    pub(super) title: String,
    pub(super) text: String,
    pub(super) rules: Vec<Code>,
    /// What it is about, for the layouts that show a place in each row.
    pub(super) place: Option<Span>,
    /// `compose.yml:27`, if the text cannot be understood without it.
    location: Option<String>,
    unprinted: Option<UnprintedReason>,
}

impl ChecklistRow {
    fn new(grade: Grade, text: String) -> ChecklistRow {
        ChecklistRow {
            grade,
            title: String::new(),
            text,
            rules: Vec::new(),
            place: None,
            location: None,
            unprinted: None,
        }
    }

    /// `kafka2 and kafka3 both have node id 2 (compose.yml:27, KL101, ignored)`
    pub(super) fn in_full(&self) -> String {
        self.text.clone() + &self.brackets(self.location.as_deref(), &|code| code.id().to_owned())
    }

    /// What follows the text: ` (KL101, ignored)`. `rule` writes the code of a rule.
    pub(super) fn brackets(&self, location: Option<&str>, rule: &dyn Fn(Code) -> String) -> String {
        let mut parts = Vec::from_iter(location.map(str::to_owned));
        parts.extend(self.rules.iter().copied().map(rule));
        parts.extend(
            self.unprinted
                .map(|why| if why == UnprintedReason::Hint { "hint" } else { "ignored" }.to_owned()),
        );
        if parts.is_empty() { String::new() } else { format!(" ({})", parts.join(", ")) }
    }
}
