//! The second part of kraftlint: from projects to nodes to clusters to findings.
//!
//! ```text
//! projects ──► nodes ──► clusters ──► findings
//! compose      image      cluster      rules
//!              kafka
//!              script
//! ```
//!
//! This package decides what Kafka, its images and its tools do with the files, and what is wrong. It has no
//! output and no command line. Other programs start with the package `kraftlint`.

pub mod certificate;
pub mod cluster;
pub mod connections;
pub mod diagnostic;
pub mod effective;
pub mod file_note;
pub mod fixes;
pub mod image;
pub mod kafka;
pub mod neighbour;
pub mod path_base;
pub mod policy;
pub mod report;
pub mod rules;
pub mod script;
mod secret;
pub mod settings;
mod spelling;

use cluster::Model;
use reading::source::Files;
use report::Report;
use rules::Health;
use settings::Settings;

/// Reads everything below `roots` (paths as the user gave them). Gives the report, and the model behind it for
/// questions that the report does not answer. Never fails or panics: invalid input leads to findings.
#[must_use]
pub fn lint(files: &dyn Files, roots: &[String], settings: &Settings) -> (Report, Model) {
    let (report, model, _) = lint_for_fixes(files, roots, settings);
    (report, model)
}

/// The same, with what it takes to tell whether a fix makes things worse.
#[must_use]
pub fn lint_for_fixes(files: &dyn Files, roots: &[String], settings: &Settings) -> (Report, Model, Health) {
    let (mut report, model, health) = rules::examine(cluster::load(files, roots, settings), settings);
    fixes::review(&mut report, &model, &health, &fixes::Run { files, roots, settings });
    (report, model, health)
}
