//! Reads the Compose project that one [`ComposeStart`] describes, without searching for other projects.

use super::finder::ProjectFinder;
use super::load::LoadedProject;
use super::options::{Options, ProjectSpec, ProjectView};
use super::projects::ComposeProjects;
use super::start::ComposeStart;
use crate::source::{Files, Sources};

impl ComposeStart {
    /// Reads the project of this start. `project_name` is the value of `-p`.
    ///
    /// Returns the project with the files and comments that were read for it, and the profiles that are selected.
    pub fn read_project(
        &self,
        project_name: Option<&str>,
        files: &dyn Files,
        sources: &mut Sources,
        options: &Options,
    ) -> (ComposeProjects, Vec<String>) {
        let mut finder = ProjectFinder::new(files, sources, options, ProjectView::Rules);
        let spec = ProjectSpec { name: project_name.map(str::to_owned), ..self.spec() };
        let LoadedProject { project, starts, .. } = finder.load(&spec);

        let projects = ComposeProjects {
            projects: vec![project],
            skipped: Vec::new(),
            used: finder.file_cache.file_uses,
            comments: finder.file_cache.comments,
        };
        (projects, starts.selected_profiles)
    }
}
