//! Standard input in place of a file. The files next to that file are read from the disk as always.

use std::sync::Arc;

use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::{Candidate, DiskFiles, Files, GitFiles, Kind, ReadError, path, sparse};

/// What standard input held, and the file that it is read as.
#[derive(Debug, Clone)]
pub(crate) struct StdinFile {
    /// Normalised; `stdin` when no file is named.
    pub(crate) name: String,
    pub(crate) text: Vec<u8>,
}

impl StdinFile {
    /// The folder of the file, from which more may be read.
    pub(crate) fn folder(&self) -> &str {
        Some(path::parent(&self.name)).filter(|folder| !folder.is_empty()).unwrap_or(".")
    }
}

/// The disk, with standard input in place of one file.
pub(crate) struct FilesWithStdin {
    pub(super) disk: DiskFiles,
    pub(super) stdin: Option<StdinFile>,
    /// Roots that only an earlier revision has. They count as empty folders.
    pub(super) deleted: Vec<String>,
    /// It has the files that a sparse checkout leaves out.
    pub(super) git: Option<Arc<GitFiles>>,
}

impl FilesWithStdin {
    fn left_out<T>(&self, name: &str, ask: fn(&GitFiles, &str) -> Option<T>) -> Option<T> {
        ask(self.git.as_ref()?, name)
    }

    fn replaced(&self, name: &str) -> Option<&StdinFile> {
        self.stdin.as_ref().filter(|stdin| stdin.name == name)
    }
}

impl Files for FilesWithStdin {
    fn read(&self, name: &str) -> Result<Vec<u8>, ReadError> {
        match self.replaced(name) {
            Some(stdin) => Ok(stdin.text.clone()),
            None => self.left_out(name, sparse::read).unwrap_or_else(|| self.disk.read(name)),
        }
    }

    fn is_executable(&self, name: &str) -> bool {
        self.left_out(name, sparse::is_executable).unwrap_or_else(|| self.disk.is_executable(name))
    }

    fn kind(&self, name: &str) -> Kind {
        if self.replaced(name).is_some() {
            return Kind::File;
        }
        self.left_out(name, sparse::kind).unwrap_or_else(|| self.disk.kind(name))
    }

    fn discover(&self, root: &str) -> (Vec<Candidate>, Vec<(String, ReadError)>) {
        if self.deleted.iter().any(|deleted| deleted == root) || self.left_out(root, sparse::kind).is_some() {
            Default::default()
        } else {
            self.disk.discover(root)
        }
    }

    fn lacks(&self, folder: &str, names: &[&str]) -> bool {
        let is_one = |stdin: &StdinFile| {
            path::parent(&stdin.name) == folder && names.contains(&path::file_name(&stdin.name))
        };
        let leaves_out =
            |git: &GitFiles| names.iter().any(|name| sparse::kind(git, &path::child(folder, name)).is_some());
        !self.stdin.as_ref().is_some_and(is_one)
            && self.disk.lacks(folder, names)
            && !self.git.as_deref().is_some_and(leaves_out)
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
