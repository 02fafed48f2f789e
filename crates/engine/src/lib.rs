//! `lint`: loads the files, checks the model, and tries the fixes.
//!
//! This package also has the paths under which the other ones were released. Other programs start with the package `kraftlint`.

pub mod cluster;
mod declared;
pub mod fixes;

pub use checks::{diagnostic, nested, path_base, policy, report, rules, settings};
pub use knowledge::{certificate, image, kafka, neighbour, script};
pub use load::is_in_data_folder;
pub use model::{change, connections, effective, file_note, handling, homes, mention, started, subject};

use cluster::Model;
use model::stage::{ReplacedValues, Stages};
use reading::source::Files;
use report::Report;
use rules::{Health, Revision};
use settings::{Settings, Survey, with_plain_starts, with_surveyor};

/// Reads everything below `roots` (paths as the user gave them). Gives the report, and the model behind it for
/// questions that the report does not answer. Never fails or panics: invalid input leads to findings.
pub fn lint(files: &dyn Files, roots: &[String], settings: &Settings) -> (Report, Model) {
    let (report, model, _) = lint_for_fixes(files, roots, settings);
    (report, model)
}

/// The same, with what it takes to tell whether a fix makes things worse.
pub fn lint_for_fixes(files: &dyn Files, roots: &[String], settings: &Settings) -> (Report, Model, Health) {
    let Revision { report, model, health, .. } = lint_since(None, files, roots, settings);
    (report, model, health)
}

/// The same, also with what the step from an [`earlier`] revision does to the clusters that run.
pub fn lint_since(
    before: Option<&Revision>,
    files: &dyn Files,
    roots: &[String],
    settings: &Settings,
) -> Revision {
    let examine = |settings: &Settings| {
        rules::examine_since(
            before,
            cluster::load_since(before.map(Revision::side), files, roots, settings),
            settings,
        )
    };
    let mut settings = Settings { is_compared: before.is_some(), ..settings.clone() };
    let mut now = examine(&settings);
    // A stage that is only assumed would be noise, unless it has a fault of its own. In a comparison, the caller decides for both revisions.
    if before.is_none() && Stages::of(&now.model).replaced_values == ReplacedValues::ProbablyUsed {
        let wider = with_plain_starts(&settings);
        let revision = examine(&wider);
        if rules::needs_plain_start(&revision, None) {
            (now, settings) = (revision, wider);
        }
    }

    // The trials of the fixes print nothing.
    let settings = &with_surveyor(&settings, None);
    let run = fixes::ReportInput { before, files, roots, settings };
    fixes::review(&mut now.report, &now.model, &now.health, &run);
    now
}

/// Reads the clusters around those of a run, so that its fixes can spare them.
pub fn survey(files: &dyn Files, roots: &[String], settings: &Settings) -> Survey {
    rules::survey(cluster::load(files, roots, settings), settings)
}

/// Reads a revision that is only there to be compared with. Its fixes are not tried.
pub fn earlier(files: &dyn Files, roots: &[String], settings: &Settings) -> Revision {
    let settings = &Settings { is_compared: true, ..settings.clone() };
    let mut then = rules::examine_since(None, cluster::load(files, roots, settings), settings);
    // A run without findings does not mark them, but old values are printed.
    rules::hide_passed_secrets(&then.model, &mut then.report.sources);
    then
}
