//! What a run comes to, as data: a checklist for each cluster, notes on what could not be checked, and the totals.
//!
//! The terminal, `show`, Markdown, HTML and the playground only lay it out. Its texts are plain, and have short names.

mod checklist;
mod closing;
mod gaps;
mod line;
mod notes;
mod overview;
mod standing;
pub(super) mod terminal;
mod totals;
mod verdict;

use std::ops::Range;

use super::all_of;
use engine::cluster::ClusterRef;
use engine::diagnostic::{Code, Severity};
use reading::source::Span;

pub use closing::closing;
pub(crate) use closing::{Run, closing_after, not_checked};
pub use line::summary;
pub(crate) use line::with_verdicts;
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

/// What is said about one cluster.
pub(super) struct Checklist {
    pub(super) at: ClusterRef,
    /// The worst of its verdict, its findings and its checks.
    pub(super) grade: Grade,
    /// A file or folder.
    pub(super) name: String,
    /// `3 nodes`
    pub(super) size: String,
    /// `3.9.1`; empty if it is not known.
    pub(super) release: String,
    /// `will not form: no broker can join it`
    pub(super) verdict: String,
    pub(super) rows: Vec<Row>,
    /// The notes that no earlier checklist refers to.
    pub(super) notes: Range<usize>,
    /// What still works if nodes fail.
    pub(super) tolerance: Vec<String>,
}

impl Checklist {
    /// `(3 nodes, Kafka 3.9.1)`
    pub(super) fn facts(&self) -> String {
        let kafka = if self.release.is_empty() { "" } else { ", Kafka " };
        format!("({}{kafka}{})", self.size, self.release)
    }

    /// `prod (3 nodes, Kafka 3.9.1) should form.`
    pub(super) fn headline(&self) -> String {
        format!("{} {} {}.", self.name, self.facts(), self.verdict)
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
}

impl Row {
    fn new(grade: Grade, text: String) -> Row {
        Row { grade, title: String::new(), text, rules: Vec::new(), place: None }
    }

    /// `node2 and node3 both have id 2 (KL101)`
    pub(super) fn with_rules(&self) -> String {
        match self.rules.as_slice() {
            [] => self.text.clone(),
            rules => format!("{} ({})", self.text, all_of(rules.iter().map(|code| code.id()))),
        }
    }
}
