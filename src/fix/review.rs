//! Checks what the fixes of `--fix` and `--diff` would do to a running cluster, with the rules about changes.
//!
//! The cluster may not be deployed yet, so these findings are kept out of the main report and do not affect the exit
//! code. The rule selection and ignore comments decide what is fixed, but neither hide nor lower these findings.

use std::cell::OnceCell;

use super::fixed_files::FixedFiles;
use crate::input::{RunInput, step};
use kraftlint_checks::Revision;
use kraftlint_checks::report::Report;
use kraftlint_checks::rollout::has_data_at_stake;
use kraftlint_checks::settings::{Detail, Settings};
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::source::{Files, OverlayFiles};

pub(crate) const HEADING: &str =
    "If the cluster is already deployed, read this before you roll out the fixes:";

/// Returns the findings about rolling out all fixes together, or `None` if nothing was fixed.
///
/// Call this before the fixed files are written, because it reads the unfixed ones from disk.
pub(crate) fn review_fixes(fixed_files: &FixedFiles, input: &RunInput) -> Option<Report> {
    if fixed_files.fixed_count == 0 {
        return None;
    }
    let unfixed = input.disk();
    let fixed = OverlayFiles::new(&unfixed, fixed_files.fixed_contents());
    let reviewer = FixReviewer {
        restart_erases_data: has_data_at_stake(fixed_files.unfixed()),
        ..FixReviewer::default()
    };
    Some(reviewer.review(input, &unfixed, &fixed))
}

/// Reviews alternative fixes for the same files, and checks the unfixed files only once.
#[derive(Default)]
pub(crate) struct FixReviewer {
    /// The unfixed revision, and the settings for a comparison with it.
    unfixed: OnceCell<(Revision, Settings)>,
    /// Whether a restart is already known to erase the data of a node. [`step::earlier`] then needs one check, not two.
    restart_erases_data: bool,
}

impl FixReviewer {
    /// Returns a report with only the findings about the change from `unfixed` to `fixed`.
    ///
    /// If the run already compares with an earlier revision, that revision is the deployed one, so a fix that returns
    /// to it is harmless. The report then has the findings that the fixes add to that comparison.
    pub(crate) fn review(&self, input: &RunInput, unfixed: &dyn Files, fixed: &dyn Files) -> Report {
        let mut settings = Settings { detail: Detail::Names, ..input.settings.unfiltered() };
        let Some(deployed) = &input.known.before else {
            let (deployed, settings) = self.unfixed.get_or_init(|| {
                settings.run.needs_restarts |= self.restart_erases_data;
                let revision = step::earlier(&input.split_files, unfixed, &input.roots, &mut settings);
                (revision, settings)
            });
            return findings_about_change(step::later(deployed, input, fixed, settings));
        };

        let without_fixes = findings_about_change(step::later(deployed, input, unfixed, &settings));
        let known = HashSet::from_iter(
            without_fixes.diagnostics.into_iter().map(|finding| (finding.fingerprint, finding.message)),
        );

        let mut with_fixes = findings_about_change(step::later(deployed, input, fixed, &settings));
        with_fixes
            .diagnostics
            .retain(|finding| !known.contains(&(finding.fingerprint, finding.message.clone())));
        with_fixes
    }
}

/// Returns the report of `revision` with only the findings about the change, including those that a comment accepts.
fn findings_about_change(revision: Revision) -> Report {
    let mut report = revision.report;
    report.diagnostics.retain(|finding| finding.code.is_about_change());
    report.diagnostics.extend(revision.accepted_findings);
    report
}
