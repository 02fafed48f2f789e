//! What the fixes of `--fix` and `--diff` do to a cluster that runs: the rules about changes judge them.
//!
//! The files may be those of a new cluster, so these findings are apart from the report and its exit code.

use super::mend::Mended;
use crate::input::Input;
use engine::report::Report;
use engine::rules::Revision;
use engine::settings::Settings;
use reading::hash::HashSet;
use reading::source::{Files, Overlay};

pub(crate) const HEADING: &str = "If the cluster already runs, read this before you deploy the fixes:";

/// Only the findings about the change that the fixes make. The files must not have been written yet.
pub(crate) fn of(mended: &Mended, input: &Input, settings: &Settings) -> Option<Report> {
    if mended.fixed == 0 {
        return None;
    }
    let unfixed = input.disk();
    let texts = mended.texts().map(|(name, _, new)| (name.to_owned(), new.to_vec()));
    let fixed = Overlay::new(&unfixed, texts.collect());
    let step = |running: &Revision, files: &dyn Files| {
        engine::lint_since(Some(running), files, &input.roots, settings).report
    };

    let mut known = HashSet::default();
    let mut review = match &input.known.before {
        // That is what runs, so a fix that goes back to it does no harm.
        Some(before) => {
            known.extend(step(before, &unfixed).diagnostics.iter().map(|d| d.fingerprint));
            step(before, &fixed)
        }
        None => step(&engine::earlier(&unfixed, &input.roots, settings), &fixed),
    };

    review.diagnostics.retain(|d| d.code.is_about_change() && !known.contains(&d.fingerprint));
    Some(review)
}
