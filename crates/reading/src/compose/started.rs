//! Reads the project of one start.

use super::finder::Finder;
use super::load::switch_on;
use super::options::{Options, Spec, View};
use super::projects::Projects;
use super::start::Start;
use crate::source::{Files, Sources};

impl Start {
    /// This one project, with the files and comments that were read for it. `name` is that of `-p`.
    pub fn read(
        &self,
        name: Option<&str>,
        files: &dyn Files,
        sources: &mut Sources,
        options: &Options,
    ) -> Projects {
        let mut finder = Finder::new(files, sources, options, View::Rules);
        let mut project = finder.load(&Spec { name: name.map(str::to_owned), ..self.spec() }).project;
        switch_on(&self.profiles, &mut project.services);
        Projects {
            projects: vec![project],
            skipped: Vec::new(),
            used: finder.store.used,
            comments: finder.store.comments,
        }
    }
}
