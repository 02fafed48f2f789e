//! The current files of a run: the disk, with standard input in place of one file, and with the files outside a sparse
//! checkout read from git.

use std::sync::Arc;

use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::{Candidate, DiskFiles, Files, GitFiles, Kind, ReadError, path, sparse};

/// The contents of standard input, and the name of the file that they replace.
#[derive(Debug, Clone)]
pub(crate) struct StdinFile {
    /// The normalised path, or `stdin` if the user named no file.
    pub(crate) name: String,
    pub(crate) text: Vec<u8>,
}

impl StdinFile {
    /// Returns the folder of the file. The run may read the other files in that folder.
    pub(crate) fn folder(&self) -> &str {
        let folder = path::parent(&self.name);
        if folder.is_empty() { "." } else { folder }
    }
}

/// The disk, with standard input in place of one file.
pub(crate) struct FilesWithStdin {
    pub(super) disk: DiskFiles,
    pub(super) stdin: Option<StdinFile>,
    /// Roots that only an earlier revision has. They are treated as empty folders.
    pub(super) deleted_roots: Vec<String>,
    /// The revision from which the files outside a sparse checkout are read.
    pub(super) git: Option<Arc<GitFiles>>,
}

impl FilesWithStdin {
    /// Asks git about the file `name`. Returns `None` unless a sparse checkout leaves that file out.
    fn outside_checkout<T>(&self, name: &str, query: fn(&GitFiles, &str) -> Option<T>) -> Option<T> {
        query(self.git.as_ref()?, name)
    }

    /// Returns standard input if it replaces the file `name`.
    fn stdin_for(&self, name: &str) -> Option<&StdinFile> {
        self.stdin.as_ref().filter(|stdin| stdin.name == name)
    }
}

impl Files for FilesWithStdin {
    fn read(&self, name: &str) -> Result<Vec<u8>, ReadError> {
        match self.stdin_for(name) {
            Some(stdin) => Ok(stdin.text.clone()),
            None => self.outside_checkout(name, sparse::read).unwrap_or_else(|| self.disk.read(name)),
        }
    }

    fn is_executable(&self, name: &str) -> bool {
        self.outside_checkout(name, sparse::is_executable).unwrap_or_else(|| self.disk.is_executable(name))
    }

    fn is_small_text(&self, name: &str) -> bool {
        self.stdin_for(name).is_some() || self.disk.is_small_text(name)
    }

    fn kind(&self, name: &str) -> Kind {
        if self.stdin_for(name).is_some() {
            return Kind::File;
        }
        self.outside_checkout(name, sparse::kind).unwrap_or_else(|| self.disk.kind(name))
    }

    fn discover(&self, root: &str) -> (Vec<Candidate>, Vec<(String, ReadError)>) {
        if self.deleted_roots.iter().any(|deleted| deleted == root)
            || self.outside_checkout(root, sparse::kind).is_some()
        {
            Default::default()
        } else {
            self.disk.discover(root)
        }
    }

    fn lacks(&self, folder: &str, names: &[&str]) -> bool {
        let is_among_names = |stdin: &StdinFile| {
            path::parent(&stdin.name) == folder && names.contains(&path::file_name(&stdin.name))
        };
        let has_any_in_git =
            |git: &GitFiles| names.iter().any(|name| sparse::kind(git, &path::child(folder, name)).is_some());
        !self.stdin.as_ref().is_some_and(is_among_names)
            && self.disk.lacks(folder, names)
            && !self.git.as_deref().is_some_and(has_any_in_git)
    }

    fn listed(&self, wanted: &dyn Fn(&str) -> bool) -> Vec<String> {
        let mut listed = self.disk.listed(wanted);
        if let Some(StdinFile { name, .. }) = &self.stdin
            && wanted(path::file_name(name))
            && !listed.contains(name)
        {
            listed.push(name.clone());
            listed.order();
        }
        listed
    }

    fn target(&self, path: &str) -> Option<String> {
        self.disk.target(path)
    }

    fn is_ignored(&self, path: &str) -> bool {
        self.disk.is_ignored(path)
    }
}
