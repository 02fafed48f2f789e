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

/// Checks everything below `roots`, which are paths as the user gave them.
///
/// Returns the report and the model that it is based on. Never fails or panics: invalid input leads to findings.
pub fn lint(files: &dyn Files, roots: &[String], settings: &Settings) -> (Report, Model) {
    let (report, model, _) = lint_for_fixes(files, roots, settings);
    (report, model)
}

/// Like [`lint`], but also returns the [`ProblemCounts`], which show whether a fix causes a regression.
pub fn lint_for_fixes(
    files: &dyn Files,
    roots: &[String],
    settings: &Settings,
) -> (Report, Model, ProblemCounts) {
    let Revision { report, model, problem_counts: health, .. } = lint_since(None, files, roots, settings);
    (report, model, health)
}

/// Like [`lint_for_fixes`], but also reports what the change since the revision `before` does to the running clusters.
/// [`earlier`] loads that revision.
pub fn lint_since(
    before: Option<&Revision>,
    files: &dyn Files,
    roots: &[String],
    settings: &Settings,
) -> Revision {
    let examine = |settings: &Settings| {
        kraftlint_checks::examine_since(
            before,
            loading::load_since(before.map(Revision::as_revision_model), files, roots, settings),
            settings,
        )
    };
    let mut settings = settings.clone();
    settings.run.is_compared = before.is_some();
    let mut current = examine(&settings);

    // If every known start overrides a value, as in `NODE_ID=2 docker compose up`, someone may still run a plain
    // `docker compose up` and get the value from `.env`. Check that start too, and keep the result only if it has a
    // problem of its own. If the earlier revision has such values too, the caller decides this for both revisions.
    let replaced_before =
        before.map_or(ReplacedValues::None, |before| before.model.compose.stages.replaced_values);
    if replaced_before == ReplacedValues::None
        && current.model.compose.stages.replaced_values == ReplacedValues::ProbablyUsed
    {
        let mut plain_settings = settings.clone();
        plain_settings.run.assumes_plain_starts = true;
        let with_plain_starts = examine(&plain_settings);
        if with_plain_starts.needs_plain_start(None) {
            (current, settings) = (with_plain_starts, plain_settings);
        }
    }

    // The trial runs for fixes print nothing, so they need no survey of the clusters outside the checked paths.
    settings.run.surveyor = None;
    let input = fixes::ReportInput { before, files, roots, settings: &settings };
    fixes::review(&mut current.report, &current.model, &current.problem_counts, &input);
    current
}

/// Loads the clusters around the checked paths, so that a fix can avoid the lines that those clusters depend on.
pub fn survey(files: &dyn Files, roots: &[String], settings: &Settings) -> Survey {
    kraftlint_checks::survey(loading::load(files, roots, settings), settings)
}

/// Loads and checks the earlier revision of a comparison. Its fixes are not tried.
pub fn earlier(files: &dyn Files, roots: &[String], settings: &Settings) -> Revision {
    let settings = &mut settings.clone();
    settings.run.is_compared = true;
    let mut revision = kraftlint_checks::examine_since(None, loading::load(files, roots, settings), settings);
    // A run without findings does not mark its secrets, but a comparison prints values of the old revision.
    kraftlint_checks::hide_passed_secrets(&revision.model, &mut revision.report.sources);
    revision
}
