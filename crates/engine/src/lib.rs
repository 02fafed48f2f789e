//! The entry point [`lint`], which loads the files, checks the model, and tries the proposed fixes in memory.
//!
//! Other programs should depend on the package `kraftlint`.

mod declared;
pub mod fixes;
pub mod loading;

use kraftlint_checks::report::Report;
use kraftlint_checks::settings::{Settings, Survey};
use kraftlint_checks::{ProblemCounts, Revision};
use kraftlint_model::Model;
use kraftlint_model::compose::stage::ReplacedValues;
use kraftlint_reading::source::Files;

/// Checks everything below `roots` (paths as the user gave them). Returns the report, and the model for questions that the report does
/// not answer. Never fails or panics: invalid input leads to findings.
pub fn lint(files: &dyn Files, roots: &[String], settings: &Settings) -> (Report, Model) {
    let (report, model, _) = lint_for_fixes(files, roots, settings);
    (report, model)
}

/// Like [`lint`], but also returns the [`ProblemCounts`] of the nodes, which is needed to tell whether a fix makes things worse.
pub fn lint_for_fixes(
    files: &dyn Files,
    roots: &[String],
    settings: &Settings,
) -> (Report, Model, ProblemCounts) {
    let Revision { report, model, health, .. } = lint_since(None, files, roots, settings);
    (report, model, health)
}

/// Like [`lint_for_fixes`], but also reports what the change from an [`earlier`] revision does to the running clusters.
pub fn lint_since(
    before: Option<&Revision>,
    files: &dyn Files,
    roots: &[String],
    settings: &Settings,
) -> Revision {
    let examine = |settings: &Settings| {
        kraftlint_checks::examine_since(
            before,
            loading::load_since(before.map(Revision::side), files, roots, settings),
            settings,
        )
    };
    let mut settings = settings.clone();
    settings.run.is_compared = before.is_some();
    let mut now = examine(&settings);
    // Every known `docker compose` command overrides some values in `.env` or defaults, but someone may still use them. So also check
    // the project with those values, and keep that result only if it has a problem of its own; otherwise it would be noise. In a
    // comparison, the caller decides this for both revisions.
    if before.is_none() && now.model.compose.stages.replaced_values == ReplacedValues::ProbablyUsed {
        let mut wider = settings.clone();
        wider.run.assumes_plain_starts = true;
        let revision = examine(&wider);
        if revision.needs_plain_start(None) {
            (now, settings) = (revision, wider);
        }
    }

    // The trial runs for fixes print nothing, so they need no survey of the clusters outside the checked paths.
    settings.run.surveyor = None;
    let run = fixes::ReportInput { before, files, roots, settings: &settings };
    fixes::review(&mut now.report, &now.model, &now.health, &run);
    now
}

/// Loads the clusters around the checked paths, so that a fix can avoid the lines that those clusters depend on.
pub fn survey(files: &dyn Files, roots: &[String], settings: &Settings) -> Survey {
    kraftlint_checks::survey(loading::load(files, roots, settings), settings)
}

/// Loads and checks the old revision of a comparison. Its fixes are not tried.
pub fn earlier(files: &dyn Files, roots: &[String], settings: &Settings) -> Revision {
    let settings = &mut settings.clone();
    settings.run.is_compared = true;
    let mut then = kraftlint_checks::examine_since(None, loading::load(files, roots, settings), settings);
    // A run without findings does not mark its secrets, but a comparison prints values of the old revision.
    kraftlint_checks::hide_passed_secrets(&then.model, &mut then.report.sources);
    then
}
