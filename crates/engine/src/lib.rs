//! `lint`: loads the files, checks the model, and tries the fixes.
//!
//! This package also has the paths under which the other ones were released. Other programs start with the package `kraftlint`.

pub mod cluster;
pub mod fixes;

pub use checks::{diagnostic, path_base, policy, report, rules, settings};
pub use knowledge::{certificate, image, kafka, neighbour, script};
pub use model::{connections, effective, file_note};

use cluster::Model;
use reading::source::Files;
use report::Report;
use rules::Health;
use settings::Settings;

/// Reads everything below `roots` (paths as the user gave them). Gives the report, and the model behind it for
/// questions that the report does not answer. Never fails or panics: invalid input leads to findings.
pub fn lint(files: &dyn Files, roots: &[String], settings: &Settings) -> (Report, Model) {
    let (report, model, _) = lint_for_fixes(files, roots, settings);
    (report, model)
}

/// The same, with what it takes to tell whether a fix makes things worse.
pub fn lint_for_fixes(files: &dyn Files, roots: &[String], settings: &Settings) -> (Report, Model, Health) {
    let (mut report, model, health) = rules::examine(cluster::load(files, roots, settings), settings);
    fixes::review(&mut report, &model, &health, &fixes::ReportInput { files, roots, settings });
    (report, model, health)
}
