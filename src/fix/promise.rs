//! The summary only promises the fixes that `--fix` would apply, so it tries them first.

use std::sync::atomic::Ordering;

use super::mend;
use crate::input::RunInput;
use kraftlint_checks::diagnostic::Severity;
use kraftlint_checks::report::Report;
use kraftlint_reading::source::Files;

/// Each trial checks everything again. All of them together may read this much.
const MOST_FILES: usize = 400;
const MOST_BYTES: usize = 1 << 20;

/// With fewer, even one fix of each severity could not be tried.
const FEWEST_TRIALS: usize = 4;

/// Takes from `report` the fixes that would be left out.
pub(crate) fn keep_working_fixes(report: &mut Report, input: &RunInput, files: &dyn Files) {
    if report.diagnostics.iter().all(|d| d.fixes.is_empty() || d.severity == Severity::Info) {
        return;
    }

    let sources = &report.sources;
    let bytes: usize = sources.ids().map(|id| sources.file(id).bytes().len()).sum();
    let trials = (MOST_FILES / input.reads.load(Ordering::Relaxed).max(1)).min(MOST_BYTES / bytes.max(1));
    if trials < FEWEST_TRIALS || input.settings.renderer.is_some() {
        return;
    }

    let Some(left_out) = mend::left_out(input, files, trials) else { return };
    for finding in &mut report.diagnostics {
        if let Some(refusal) = left_out.get(&finding.fingerprint) {
            refusal.apply_to(finding);
        }
    }
}
