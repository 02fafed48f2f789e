//! Collects the evidence that a file is missing on purpose, for example because git ignores it or a script creates it.

use crate::shared::files::examples::find_example_file;
use crate::shared::prelude::*;
use kraftlint_knowledge::script::CreatedFiles;
use kraftlint_model::MissingFileFacts;
use kraftlint_reading::source::has_ignore_pattern;

/// Inspects the repository around missing files.
pub(super) struct MissingFileInspector<'f> {
    pub(super) files: &'f dyn Files,
    pub(super) created_by_scripts: &'f CreatedFiles,
    /// The folder that is being checked.
    pub(super) root: &'f str,
    /// The absolute path of the working directory. If it is not known, this is empty, and paths stay relative.
    pub(super) working_directory: &'f str,
}

impl MissingFileInspector<'_> {
    /// Returns the facts about the missing `file` that do not depend on what refers to it.
    pub(super) fn inspect(&self, file: &str) -> MissingFileFacts {
        let folders = self.folders_up_to_repository_root(path::parent(file));
        MissingFileFacts {
            // If the user names a folder that git ignores, its files are not treated as ignored, but still cannot be committed.
            is_git_ignored: self.files.is_ignored(file)
                || has_ignore_pattern(self.files, &self.absolute(file)),
            sample: find_example_file(self.files, file),
            is_in_repository: folders
                .iter()
                .any(|folder| self.is_repository_root(folder) || self.has_gitignore(folder)),
            is_created_by_script: self.created_by_scripts.may_create(file),
            is_outside_repository: self.is_outside_repository(file),
            ..MissingFileFacts::default()
        }
    }

    /// Returns `true` if the checked folder is in a git repository, and `file` is not in that repository.
    fn is_outside_repository(&self, file: &str) -> bool {
        let Some(outermost) = self.folders_up_to_repository_root(self.root).pop() else { return false };
        self.is_repository_root(&outermost)
            && !path::is_below(&self.absolute(file), &self.absolute(&outermost))
    }

    /// Returns `folder` and its ancestors, ending with the repository root if there is one.
    ///
    /// The search only continues above the working directory if the absolute path of that directory is known.
    fn folders_up_to_repository_root(&self, folder: &str) -> Vec<String> {
        let mut folders = Vec::new();
        let mut folder = folder.to_owned();
        loop {
            let absolute = self.absolute(&folder);
            // The top is `/` or, if the working directory is unknown, that directory or a path that already leads out of it.
            let is_top = matches!(path::file_name(&absolute), "" | "..");
            let is_last = self.is_repository_root(&folder) || is_top;
            let parent = path::join(&folder, "..");
            folders.push(folder);
            if is_last {
                return folders;
            }
            folder = parent;
        }
    }

    fn absolute(&self, name: &str) -> String {
        path::join(self.working_directory, name)
    }

    fn is_repository_root(&self, folder: &str) -> bool {
        // In a submodule or a linked work tree, `.git` is a file.
        matches!(self.files.kind(&path::join(folder, ".git")), Kind::Directory | Kind::File)
    }

    fn has_gitignore(&self, folder: &str) -> bool {
        self.files.kind(&path::join(folder, ".gitignore")) == Kind::File
    }
}
