//! Everything that can be linted: all cases and all examples of pages, in memory.

use std::sync::{Arc, OnceLock};

use kraftlint_checks::report::Report;
use kraftlint_checks::settings::Settings;
use kraftlint_reading::source::{Files, MemoryFiles};

use super::case::{self, Case};
use super::page::Page;

/// A folder in memory, and the settings for linting it.
#[derive(Clone)]
pub(crate) struct Subject {
    pub(crate) name: String,
    pub(crate) files: Arc<MemoryFiles>,
    pub(crate) settings: Settings,
    pub(crate) roots: Vec<String>,
    report: Arc<OnceLock<Report>>,
}

impl Subject {
    /// `files`, checked with the options in `args`.
    pub(crate) fn new(name: String, files: MemoryFiles, args: &[String]) -> Subject {
        let (settings, roots) = case::settings(args);
        Subject { name, files: Arc::new(files), settings, roots, report: Arc::default() }
    }

    /// The result of one run, which all tests share.
    pub(crate) fn report(&self) -> &Report {
        self.report.get_or_init(|| self.lint())
    }

    pub(crate) fn lint(&self) -> Report {
        self.lint_files(&*self.files)
    }

    pub(crate) fn lint_files(&self, files: &dyn Files) -> Report {
        kraftlint_engine::lint(files, &self.roots, &self.settings).0
    }
}

/// Every case without links, and every example.
pub(crate) fn all(cases: &[Case], pages: &[Page]) -> Vec<Subject> {
    let mut subjects = Vec::new();
    let mut add = |name, files, args: &[String]| subjects.push(Subject::new(name, files, args));
    for case in cases {
        if let Some(files) = case.files() {
            add(case.name.clone(), files, &case.args);
        }
    }
    for page in pages {
        for (i, example) in page.examples.iter().enumerate().filter(|(_, e)| e.case.is_none()) {
            add(format!("{}#{i} {}", page.code(), example.heading), example.files.clone(), &example.args);
        }
    }
    subjects
}
