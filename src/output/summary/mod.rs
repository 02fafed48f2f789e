//! What a run comes to, as data: a checklist for each cluster, notes on what could not be checked, and the totals.
//!
//! The terminal, `show`, Markdown, HTML and the playground only lay it out. Its texts are plain, and have short names.

mod checklist;
mod closing;
mod draft;
mod gaps;
mod line;
mod notes;
mod overview;
mod problems;
mod standing;
pub(super) mod terminal;
mod totals;
mod verdict;

use std::ops::Range;

use super::all_of;
use engine::cluster::ClusterRef;
use engine::diagnostic::{Code, Diagnostic, Severity};
use reading::source::Span;

pub use closing::closing;
pub(crate) use closing::{Run, closing_after, is_about_harm, not_checked};
pub use line::summary;
pub(crate) use line::{summary_of_faults, with_verdicts};
pub(super) use notes::{NOT_CHECKED, Notes};
pub(super) use overview::Summary;
pub(super) use totals::used_files;

/// How much a reader wants to know.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Depth {
    /// Only what needs attention, for the clusters that fare worst. A cluster that is alone also shows what was compared.
    Glance,
    /// Every cluster, with each check that applies.
    Page,
    /// Also the checks that do not apply.
    Everything,
}

/// What a reader wants to know, and what the reader sees beside the summary.
#[derive(Clone, Copy)]
pub(super) struct Reader {
    pub(super) depth: Depth,
    /// The findings from this severity on are printed.
    pub(super) printed: Option<Severity>,
    /// They are too far away for the summary to only name them.
    pub(super) needs_sentences: bool,
    /// Even for a gap that has another remedy.
    pub(super) wants_last_resort: bool,
}

impl Reader {
    pub(super) fn new(depth: Depth, printed: Option<Severity>) -> Reader {
        Reader { depth, printed, needs_sentences: false, wants_last_resort: depth == Depth::Everything }
    }

    fn has_read(self, finding: &Diagnostic) -> bool {
        !self.needs_sentences && self.printed.is_some_and(|least| finding.severity >= least)
    }
}

/// The mark of a cluster or a row, the worst first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Grade {
    Error,
    Warning,
    Unknown,
    Good,
    /// There is nothing to judge.
    Skipped,
}

impl Grade {
    pub(super) fn of(severity: Severity) -> Grade {
        if severity == Severity::Error { Grade::Error } else { Grade::Warning }
    }

    /// In ASCII, an `x` could be taken for a tick.
    pub(super) fn sign(self, is_unicode: bool) -> &'static str {
        let (unicode, ascii) = match self {
            Grade::Error => ("✗", "FAIL"),
            Grade::Warning => ("!", "WARN"),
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
            Grade::Unknown | Grade::Skipped => "hint",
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
    /// What the verdict has before its subject, which is mostly nothing.
    lead: &'static str,
    /// `will not form: no broker can join it`
    verdict: String,
    /// The same without a remedy or a reference to a note.
    gist: String,
    pub(super) rows: Vec<Row>,
    /// The notes that no earlier checklist refers to.
    pub(super) notes: Range<usize>,
    /// What still works if nodes fail.
    pub(super) tolerance: Vec<String>,
}

impl Checklist {
    /// `prod (3 nodes, Kafka 3.9.1) should form.` Its `names` and other `words` get their markup.
    pub(super) fn headline_with(
        &self,
        names: &dyn Fn(&str) -> String,
        words: &dyn Fn(&str) -> String,
    ) -> String {
        let kafka = if self.release.is_empty() { "" } else { ", Kafka " };
        let stop = if self.verdict.ends_with('.') { "" } else { "." };
        self.about(&format!("{}{kafka}{}", self.size, self.release), names, words) + stop
    }

    pub(super) fn headline(&self) -> String {
        self.headline_with(&str::to_owned, &str::to_owned)
    }

    /// The same for a list: `prod (3 nodes) should form`.
    pub(super) fn entry(&self, names: &dyn Fn(&str) -> String, words: &dyn Fn(&str) -> String) -> String {
        self.about(&self.size, names, words)
    }

    /// `the 3 setups below (1 node each) should start`, for a layout that lists the names below the verdict.
    fn entry_without_names(&self) -> String {
        let facts = if self.size.is_empty() { String::new() } else { format!(" ({})", self.size) };
        format!("{}the {} setups below{facts} {}", self.lead, self.names().count(), self.verdict)
    }

    /// The names of all clusters that share this checklist.
    fn names(&self) -> impl Iterator<Item = &String> {
        [&self.name].into_iter().chain(&self.others)
    }

    fn about(&self, facts: &str, names: &dyn Fn(&str) -> String, words: &dyn Fn(&str) -> String) -> String {
        let subject = all_of(self.names().map(|name| names(name)));
        let facts = if facts.is_empty() { String::new() } else { format!(" ({})", words(facts)) };
        format!("{}{subject}{facts} {}", self.lead, words(&self.verdict))
    }

    /// For a reader who sees the name beside it: `should form`.
    fn without_name(&self) -> String {
        if self.lead.is_empty() { self.verdict.clone() } else { format!("{}it {}", self.lead, self.verdict) }
    }

    /// `This setup should form a cluster.`
    pub(super) fn caption(&self) -> String {
        let this = if self.lead.is_empty() { "This" } else { "this" };
        format!("{}{this} setup {}.", self.lead, self.gist)
    }
}

/// One marked line.
pub(super) struct Row {
    pub(super) grade: Grade,
    /// One of the six checks; empty for anything else.
    pub(super) title: String,
    pub(super) text: String,
    pub(super) rules: Vec<Code>,
    pub(super) place: Option<Span>,
    /// The gaps that it is about. In a finished row, only those that it explains itself, without a note.
    gaps: Vec<usize>,
}

impl Row {
    fn new(grade: Grade, text: String) -> Row {
        Row { grade, title: String::new(), text, rules: Vec::new(), place: None, gaps: Vec::new() }
    }

    /// `node2 and node3 both have id 2 (KL101)`
    pub(super) fn with_rules(&self) -> String {
        match self.rules.as_slice() {
            [] => self.text.clone(),
            rules => format!("{} ({})", self.text, all_of(rules.iter().map(|code| code.id()))),
        }
    }
}
