//! What each of the six founding checks says about a cluster.

use crate::base::diagnostic::Code;
use crate::base::diagnostic::gap::GapKind;
pub use crate::base::diagnostic::rule_properties::FoundingCheck;
use kraftlint_model::mention::unmarked;
use kraftlint_reading::source::Span;

/// The short form of an answer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Status {
    /// All values were compared, and they fit.
    Holds,
    /// There is an error or a warning, even if the user ignores it.
    Broken,
    /// There is nothing to compare.
    NotApplicable,
    /// The files do not show enough.
    Unknown,
}

impl Status {
    /// The name used in JSON.
    pub fn name(self) -> &'static str {
        match self {
            Status::Holds => "holds",
            Status::Broken => "broken",
            Status::NotApplicable => "not-applicable",
            Status::Unknown => "unknown",
        }
    }

    /// What people call it.
    pub fn title(self) -> &'static str {
        match self {
            Status::Holds | Status::Broken => self.name(),
            Status::NotApplicable => "does not apply",
            Status::Unknown => "not known",
        }
    }
}

/// What one check says about one cluster. Its texts have names and numbers, but no other values.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Answer {
    /// The check.
    pub check: FoundingCheck,
    /// Its result.
    pub status: Status,
    /// What was compared, what is wrong, why it does not apply, or what is missing.
    pub reason: String,
    /// How to supply what is missing.
    pub help: Option<String>,
    /// The place of the fault, or of what is missing. Otherwise a saved file, if the answer rests on those.
    pub span: Option<Span>,
    /// The rules that report the fault. If it is unknown: those whose findings may be the cause.
    pub rules: Vec<Code>,
    /// The `reason` with its mentions of nodes, which an output may shorten.
    pub marked_reason: String,
    /// The kind of what is missing.
    pub gap: Option<GapKind>,
    /// Whether the result is unknown although nothing is missing. The values then do not fit, and another finding usually says why.
    pub waits_for_fix: bool,
}

impl Answer {
    pub(crate) fn new(check: FoundingCheck, status: Status, marked_reason: String) -> Answer {
        let reason = unmarked(&marked_reason).into_owned();
        Answer {
            check,
            status,
            reason,
            help: None,
            span: None,
            rules: Vec::new(),
            marked_reason,
            gap: None,
            waits_for_fix: false,
        }
    }
}
