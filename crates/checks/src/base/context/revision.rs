//! [`Revision`], the result of checking one version of the files.

use std::collections::BTreeSet;

use crate::base::context::problem_counts::ProblemCounts;
use crate::base::diagnostic::{Code, Diagnostic};
use crate::base::report::Report;
use kraftlint_model::diff::change::RevisionModel;
use kraftlint_model::{Clusters, Model};
use kraftlint_reading::source::Span;

/// The result of a run. A later run can be compared with it.
#[derive(Debug)]
pub struct Revision {
    /// The findings, and the files that they point into.
    pub report: Report,
    /// What the files define.
    pub model: Model,
    /// Which nodes belong together.
    pub clusters: Clusters,
    /// All errors and warnings, including those that are not reported.
    pub problem_counts: ProblemCounts,
    /// The findings about the change that an ignore comment accepts.
    pub accepted_findings: Vec<Diagnostic>,
    /// The findings about the files that an ignore comment hides.
    pub(crate) ignored_findings: Vec<Diagnostic>,
    /// The rules with an error or a warning that the settings hide, or turn into a hint.
    pub silenced_rules: BTreeSet<Code>,
    /// The comments that may contain directives for kraftlint.
    pub(crate) comments: Vec<Span>,
}

impl Revision {
    /// Returns this revision as an input for [`compare`](kraftlint_model::diff::change::compare).
    pub fn as_revision_model(&self) -> RevisionModel<'_> {
        RevisionModel { model: &self.model, clusters: &self.clusters }
    }

    /// Returns `true` if the assumed plain start has an error or a warning that no other start has, and that it did
    /// not have `before`. Otherwise, reporting that start would only be noise.
    ///
    /// A plain start is `docker compose up` with the values in `.env`, which every known command overrides.
    pub fn needs_plain_start(&self, before: Option<&Revision>) -> bool {
        let codes = &self.problem_counts.plain_start_codes;
        codes.iter().any(|code| {
            before.is_none_or(|before| before.plain_start_findings(*code) < self.plain_start_findings(*code))
        })
    }

    /// Returns the number of errors and warnings of the rule `code` that only the assumed plain start has.
    fn plain_start_findings(&self, code: Code) -> usize {
        self.problem_counts.plain_start_codes.iter().filter(|reported| **reported == code).count()
    }
}
