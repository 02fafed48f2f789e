//! Decides which files one `docker compose` command reads: those of `-f`, those of `COMPOSE_FILE`, or those with a default name.

use super::finder::ProjectFinder;
use super::options::ProjectSpec;
use super::recognise::{OVERRIDE_FILES, is_default_file};
use crate::by_name::COMPOSE_FILES;
use crate::hash::HashSet;
use crate::sort::StableSort as _;
use crate::source::{FileId, Kind, path};

/// The maximum number of folders in which a compose file is searched, going up from the working directory.
const MAX_SEARCHED_FOLDERS: usize = 64;

const COMPOSE_FILE_VARIABLE: &str = "COMPOSE_FILE";

/// A YAML file that may be a compose file.
#[derive(Clone, Copy)]
pub(super) struct ComposeCandidate {
    pub(super) file: FileId,
    /// Whether the user named the file itself, and not a folder that contains it.
    pub(super) is_named: bool,
}

impl ProjectFinder<'_> {
    /// Returns the project that Compose reads for `location`, a compose file or the folder in which it runs.
    pub(super) fn spec_for_location(&mut self, location: &str) -> Option<ProjectSpec> {
        let options = self.options;
        if !options.files.is_empty() {
            return Some(self.spec_from_paths(&options.files, &[], &[]));
        }
        if self.files.kind(location) == Kind::File {
            return Some(self.spec_from_paths(&[location.to_owned()], &[], &[]));
        }

        let spec = match self.compose_file_paths_in_folder(location) {
            Some(paths) => self.spec_from_paths(&paths, &[], &[]),
            None => self.find_default_files_upwards(location)?,
        };
        Some(ProjectSpec { start_folder: Some(location.to_owned()), ..spec })
    }

    /// Returns the project of the nearest folder at or above `start` that has a file such as `compose.yaml`.
    fn find_default_files_upwards(&mut self, start: &str) -> Option<ProjectSpec> {
        let mut folder = start.to_owned();
        for _ in 0..MAX_SEARCHED_FOLDERS {
            if let Some(main_file) = self.open_first_of(&folder, &COMPOSE_FILES) {
                let override_file = self.open_first_of(&folder, &OVERRIDE_FILES);
                let files = [main_file].into_iter().chain(override_file).collect();
                return Some(ProjectSpec { folder, files, ..ProjectSpec::default() });
            }

            let parent = path::join(&folder, "..");
            if parent == folder || self.files.kind(&parent) != Kind::Directory {
                return None;
            }
            folder = parent;
        }
        None
    }

    /// Returns the projects that `COMPOSE_FILE` defines, in a `.env` or in `--env`, wherever their files are.
    pub(super) fn specs_from_compose_file_variable(
        &mut self,
        candidates: &[ComposeCandidate],
    ) -> Vec<ProjectSpec> {
        let is_set_by_user = self.options.env.iter().any(|(name, _)| name == COMPOSE_FILE_VARIABLE);

        let mut folders: Vec<String> = Vec::new();
        // `--env` also applies in folders without a `.env`, and the `.env` next to a named file may not have been discovered.
        if is_set_by_user || candidates.iter().any(|candidate| candidate.is_named) {
            folders.extend(candidates.iter().map(|candidate| self.folder_of_candidate(candidate).to_owned()));
        }
        let dotenv_files = self.files.listed(&|name| name == ".env");
        folders.extend(dotenv_files.iter().map(|file| path::parent(file).to_owned()));
        folders.order();
        folders.dedup();

        let mut specs = Vec::new();
        for folder in folders {
            if !is_set_by_user && !self.dotenv_mentions_compose_file(&folder) {
                continue;
            }
            let Some(paths) = self.compose_file_paths_in_folder(&folder) else { continue };
            let spec = self.spec_from_paths(&paths, &[], &[]);
            if !spec.files.is_empty() {
                specs.push(ProjectSpec { start_folder: Some(folder), ..spec });
            }
        }
        specs
    }

    /// Searches the `.env` of `folder` without parsing it, because most such files belong to other programs.
    fn dotenv_mentions_compose_file(&self, folder: &str) -> bool {
        let content = self.files.content(&path::child(folder, ".env"));
        content.is_ok_and(|content| content.as_str().contains(COMPOSE_FILE_VARIABLE))
    }

    /// Returns the projects for the compose files of one folder: one for `compose.yaml` with its override file, and one for each
    /// other file. `claimed_files` already belong to projects that the user or a `.env` defines.
    pub(super) fn specs_in_folder(
        &mut self,
        folder: &str,
        compose_files: &[ComposeCandidate],
        claimed_files: &HashSet<FileId>,
    ) -> Vec<ProjectSpec> {
        let spec_for = |files| ProjectSpec { folder: folder.to_owned(), files, ..ProjectSpec::default() };
        let mut specs = Vec::new();
        let mut remaining: Vec<FileId> = compose_files.iter().map(|candidate| candidate.file).collect();

        if let Some(main_file) = self.find_main_file(folder, compose_files) {
            let is_claimed = claimed_files.contains(&main_file);
            if !is_claimed {
                let default_files = self.with_override_file(folder, main_file);
                if remaining.iter().any(|file| default_files.contains(file)) {
                    remaining.retain(|file| !default_files.contains(file));
                    specs.push(spec_for(default_files));
                }
            }
            if is_claimed || !specs.is_empty() {
                self.skip_override_files(&mut remaining);
            }
        }

        specs.extend(remaining.into_iter().map(|file| spec_for(vec![file])));
        specs
    }

    /// Returns the file such as `compose.yaml` that Compose reads by default in `folder`.
    fn find_main_file(&mut self, folder: &str, compose_files: &[ComposeCandidate]) -> Option<FileId> {
        // Discovery would have found a main file, but it does not run for the files that the user names.
        let may_exist = compose_files.iter().any(|candidate| {
            candidate.is_named
                || is_default_file(path::file_name(self.file_cache.sources.name(candidate.file)))
        });
        if may_exist { self.open_first_of(folder, &COMPOSE_FILES) } else { None }
    }

    /// Returns `main_file`, followed by the override file of `folder` if there is one.
    fn with_override_file(&mut self, folder: &str, main_file: FileId) -> Vec<FileId> {
        let override_file = if self.files.lacks(folder, &OVERRIDE_FILES) {
            None
        } else {
            self.open_first_of(folder, &OVERRIDE_FILES)
        };
        [main_file].into_iter().chain(override_file).collect()
    }

    /// Removes the override files from `files`, and records them as skipped. Compose reads at most one, and none with `-f`.
    fn skip_override_files(&mut self, files: &mut Vec<FileId>) {
        let is_override = |file: &mut FileId| {
            OVERRIDE_FILES.contains(&path::file_name(self.file_cache.sources.name(*file)))
        };
        for file in files.extract_if(.., is_override) {
            self.skipped.push((file, "an override file that Compose does not read here".to_owned()));
        }
    }

    /// Opens the first of the files called `names` that is readable in `folder`.
    fn open_first_of(&mut self, folder: &str, names: &[&str]) -> Option<FileId> {
        names.iter().find_map(|name| self.file_cache.open(&path::child(folder, name)).ok())
    }

    pub(super) fn folder_of_candidate(&self, candidate: &ComposeCandidate) -> &str {
        path::parent(self.file_cache.sources.name(candidate.file))
    }
}
