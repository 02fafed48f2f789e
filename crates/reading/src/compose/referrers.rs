//! Finds the projects that are only a part of another project, which refers to their files with `include` or `extends`.

use super::file_reference::FileReference;
use super::fragments::is_fragment;
use super::load::LoadedProject;
use crate::hash::{HashMap, HashSet};
use crate::source::FileId;

/// The references between the projects of a run. A project is identified by its index in the list given to [`Self::new`].
#[derive(Default)]
pub(super) struct ProjectReferrers {
    /// The indexes of the projects that refer to a file which is not one of their own.
    referrers_by_file: HashMap<(FileId, FileReference), Vec<usize>>,
    projects: Vec<ProjectReferences>,
}

struct ProjectReferences {
    first_file: Option<FileId>,
    referenced_files: HashSet<FileId>,
}

impl ProjectReferrers {
    pub(super) fn new<'l>(projects: impl Iterator<Item = &'l LoadedProject>) -> ProjectReferrers {
        let mut referrers = ProjectReferrers::default();
        for (index, loaded) in projects.enumerate() {
            let project_files = &loaded.project.files;
            for &(file, kind) in &loaded.referenced_files {
                if !project_files.contains(&file) {
                    referrers.referrers_by_file.entry((file, kind)).or_default().push(index);
                }
            }

            referrers.projects.push(ProjectReferences {
                first_file: project_files.first().copied(),
                referenced_files: loaded.referenced_files.iter().map(|(file, _)| *file).collect(),
            });
        }
        referrers
    }

    /// Returns `true` if other projects include all files of `loaded`, or if it is incomplete and they extend all of its files.
    pub(super) fn is_part_of_other_project(&self, index: usize, loaded: &LoadedProject) -> bool {
        let all_files_have_referrer =
            |kind| loaded.project.files.iter().all(|file| self.has_referrer(index, *file, kind));
        all_files_have_referrer(FileReference::Include)
            || (is_fragment(loaded) && all_files_have_referrer(FileReference::Extends))
    }

    /// Returns `true` if another project refers to `file`, which belongs to the project at `index`.
    fn has_referrer(&self, index: usize, file: FileId, kind: FileReference) -> bool {
        let Some(referrers) = self.referrers_by_file.get(&(file, kind)) else { return false };
        // If two projects refer to each other, the reference from the later one is ignored, so that the first one is kept.
        referrers.iter().any(|&referrer| !(index < referrer && self.refers_to(index, referrer)))
    }

    /// Returns `true` if the project at `from` refers to the first file of the project at `to`.
    fn refers_to(&self, from: usize, to: usize) -> bool {
        let (Some(from), Some(to)) = (self.projects.get(from), self.projects.get(to)) else { return false };
        to.first_file.is_some_and(|file| from.referenced_files.contains(&file))
    }
}
