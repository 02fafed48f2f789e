//! The public API of the library: the items of the inner packages that other programs may use, listed one by one.
//!
//! There are no globs and no whole modules here, so that nothing becomes public by accident. Our own code imports
//! from the inner packages.

pub mod cluster;
pub mod compose;
pub mod diagnostic;
pub mod dotenv;
pub(crate) mod former;
pub mod image;
pub mod interpolate;
pub mod kafka;
pub mod properties;
pub mod report;
pub mod rules;
pub mod script;
pub mod settings;
pub mod source;
pub mod text;
pub mod yaml;

use report::Report;
use settings::Settings;
use source::Files;

/// Checks everything below `roots`, which are files or folders, and returns the findings.
///
/// It reads only through `files`, prints nothing and never fails: invalid input leads to findings.
pub fn lint(files: &dyn Files, roots: &[String], settings: &Settings) -> Report {
    former::with_model(engine::lint(files, roots, &former::current(settings)))
}
