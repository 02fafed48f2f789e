//! What exists at the paths that deployments mount or include, and what is known about missing files.

use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::path;

/// The paths that are mounted or included, as far as a check needs to know them.
#[derive(Debug, Default)]
pub struct ReferencedPaths {
    /// The files that are missing.
    pub missing_files: HashMap<String, MissingFileFacts>,
    /// The folders that nodes mount and that Docker has to create.
    pub new_folders: HashSet<String>,
    /// The files in the mounted folders of Connect workers, and of nodes and programs that name a file there. Sorted.
    pub files: Vec<String>,
}

impl ReferencedPaths {
    /// Returns `true` if `file` is one of the files in the mounted folders.
    pub fn contains(&self, file: &str) -> bool {
        // The list is sorted, so the file itself comes before any path below it.
        self.files_below(file).next().is_some_and(|first| first == file)
    }

    /// The files in a mounted folder, at any depth.
    pub fn files_below(&self, folder: &str) -> impl Iterator<Item = &String> {
        path::all_below(&self.files, folder)
    }
}

/// What is known about a missing file.
#[derive(Debug, Clone, Default)]
pub struct MissingFileFacts {
    /// Whether a `.gitignore` keeps the file out of the repository.
    pub is_git_ignored: bool,
    /// A template next to the missing file that is meant to be copied, such as `.env.example`.
    pub sample: Option<String>,
    /// Whether the file would be in a repository: there is a `.gitignore` or `.git` above it.
    pub is_in_repository: bool,
    /// Whether a script of the repository creates the file.
    pub is_created_by_script: bool,
    /// The only file with the same name, in another folder.
    pub namesake: Option<String>,
    /// The folder above the project from which the same relative path leads to a file, and the correct path to that file.
    pub resolves_from: Option<(String, String)>,
    /// Whether a command starts Compose with the folder in `resolves_from` as `--project-directory`.
    pub is_started_from_that_folder: bool,
    /// Whether the path leaves the repository, so that it depends on where the repository is checked out.
    pub is_outside_repository: bool,
}
