//! One state of the files, with everything that is known about it.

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
    /// The findings, and the files.
    pub report: Report,
    /// What the files define.
    pub model: Model,
    /// Which nodes belong together.
    pub clusters: Clusters,
    /// What is wrong, whether it is reported or not.
    pub health: ProblemCounts,
    /// The findings about the change that a comment accepts.
    pub accepted: Vec<Diagnostic>,
    /// The rules with an error or a warning that the settings hide, or turn into a hint.
    pub switched_off: BTreeSet<Code>,
    /// The comments that may have instructions for kraftlint.
    pub(crate) comments: Vec<Span>,
}

impl Revision {
    /// Its side of a [comparison](kraftlint_model::diff::change::compare).
    pub fn side(&self) -> RevisionModel<'_> {
        RevisionModel { model: &self.model, clusters: &self.clusters }
    }

    /// Whether an assumed plain start has an error or a warning of its own that it did not have `before`. If not, the run is better off
    /// without that stage.
    pub fn needs_plain_start(&self, before: Option<&Revision>) -> bool {
        let count = |one: &Revision, code| {
            one.health.faults_of_plain_starts.iter().filter(|own| *own == code).count()
        };
        let is_new = |code| before.is_none_or(|before| count(before, code) < count(self, code));
        self.health.faults_of_plain_starts.iter().any(is_new)
    }
}
