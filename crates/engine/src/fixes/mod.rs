//! Reviews the fixes that rules propose: which are safe, which do harm, and which can be applied together. Nothing here writes a file.

mod disk_ids;
mod harm;
mod plan;
mod references;
mod safety;

use kraftlint_checks::report::Report;
use kraftlint_checks::settings::Settings;
use kraftlint_checks::{ProblemCounts, Revision};
use kraftlint_model::Model;
use kraftlint_reading::source::Files;

pub use harm::{FixRegression, harm};
pub use plan::{Plan, apply, plan, plan_for, with_line_ends_of};

/// What a report was made from.
pub(crate) struct ReportInput<'r> {
    pub(crate) before: Option<&'r Revision>,
    pub(crate) files: &'r dyn Files,
    pub(crate) roots: &'r [String],
    pub(crate) settings: &'r Settings,
}

/// Withdraws the fixes that are incomplete or go against a disk, and leaves only those safe that prove to be.
pub(crate) fn review(report: &mut Report, model: &Model, health: &ProblemCounts, run: &ReportInput<'_>) {
    if report.diagnostics.iter().any(|d| !d.fixes.is_empty()) {
        references::withdraw(report, model);
        disk_ids::withdraw(report, health, run);
        safety::prove(report, model, health, run);
    }
}
