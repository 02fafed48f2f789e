//! What the fixes of `--fix` and `--diff` do to a cluster that runs: the rules about changes judge them.
//!
//! The files may be those of a new cluster, so these findings are apart from the report and its exit code.
//! Settings and comments choose what is fixed. None of them hides a finding here, or lowers its severity.

use std::cell::OnceCell;

use super::mend::FixedFiles;
use crate::input::{RunInput, step};
use kraftlint_checks::Revision;
use kraftlint_checks::report::Report;
use kraftlint_checks::settings::{Detail, Settings};
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::source::{Files, OverlayFiles};

pub(crate) const HEADING: &str =
    "If the cluster is already deployed, read this before you roll out the fixes:";

/// Reviews all fixes together. The files must not have been written yet.
pub(crate) fn of(mended: &FixedFiles, input: &RunInput) -> Option<Report> {
    if mended.fixed == 0 {
        return None;
    }
    let unfixed = input.disk();
    let texts = mended.texts().map(|(name, _, new)| (name.to_owned(), new.to_vec()));
    Some(FixReviewer::default().review(input, &unfixed, &OverlayFiles::new(&unfixed, texts.collect())))
}

/// Reviews several fixes of the same files, and reads those only once.
#[derive(Default)]
pub(crate) struct FixReviewer {
    unfixed: OnceCell<(Revision, Settings)>,
}

impl FixReviewer {
    /// Only the findings about the change from `unfixed` to `fixed`.
    pub(crate) fn review(&self, input: &RunInput, unfixed: &dyn Files, fixed: &dyn Files) -> Report {
        let mut settings = Settings { detail: Detail::Names, ..input.settings.unfiltered() };
        let Some(running) = &input.known.before else {
            let read = || (step::earlier(&input.texts, unfixed, &input.roots, &mut settings), settings);
            let (running, settings) = self.unfixed.get_or_init(read);
            return about_change(step::later(running, input, fixed, settings));
        };

        // That revision runs, so a fix that goes back to it does no harm.
        let anyway = about_change(step::later(running, input, unfixed, &settings));
        let known = HashSet::from_iter(anyway.diagnostics.into_iter().map(|d| (d.fingerprint, d.message)));

        let mut review = about_change(step::later(running, input, fixed, &settings));
        review.diagnostics.retain(|d| !known.contains(&(d.fingerprint, d.message.clone())));
        review
    }
}

fn about_change(revision: Revision) -> Report {
    let mut report = revision.report;
    report.diagnostics.retain(|d| d.code.is_about_change());
    report.diagnostics.extend(revision.accepted);
    report
}
