//! Reads the project of one start.

use super::finder::Finder;
use super::load::Loaded;
use super::options::{Options, Spec, View};
use super::projects::Projects;
use super::start::Start;
use crate::source::{Files, Sources};

impl Start {
    /// This one project, with the files and comments that were read for it, and the profiles that its variables select. `name` is that of `-p`.
    pub fn read(
        &self,
        name: Option<&str>,
        files: &dyn Files,
        sources: &mut Sources,
        options: &Options,
    ) -> (Projects, Vec<String>) {
        let mut finder = Finder::new(files, sources, options, View::Rules);
        let Loaded { project, starts, .. } =
            finder.load(&Spec { name: name.map(str::to_owned), ..self.spec() });
        let (used, comments) = (finder.store.used, finder.store.comments);
        (Projects { projects: vec![project], skipped: Vec::new(), used, comments }, starts.selected_profiles)
    }
}
