//! Reads the project of one start.

use super::finder::ProjectFinder;
use super::load::LoadedProject;
use super::options::{Options, ProjectSpec, ProjectView};
use super::projects::ComposeProjects;
use super::start::ComposeStart;
use crate::source::{Files, Sources};

impl ComposeStart {
    /// This one project, with the files and comments that were read for it, and the profiles that its variables select. `name` is that of `-p`.
    pub fn read(
        &self,
        name: Option<&str>,
        files: &dyn Files,
        sources: &mut Sources,
        options: &Options,
    ) -> (ComposeProjects, Vec<String>) {
        let mut finder = ProjectFinder::new(files, sources, options, ProjectView::Rules);
        let LoadedProject { project, starts, .. } =
            finder.load(&ProjectSpec { name: name.map(str::to_owned), ..self.spec() });
        let (used, comments) = (finder.store.used, finder.store.comments);
        (
            ComposeProjects { projects: vec![project], skipped: Vec::new(), used, comments },
            starts.selected_profiles,
        )
    }
}
