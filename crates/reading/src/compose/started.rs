//! Reads a project again, with the options of a command that starts it.

use super::finder::Finder;
use super::options::{Options, Spec, View};
use super::projects::Projects;
use crate::source::{FileId, Files, Sources};

/// A project, and the options of the command.
#[derive(Debug)]
pub struct Started<'s> {
    /// The project directory.
    pub folder: &'s str,
    /// The folder where Compose is started, if that is another one.
    pub home: Option<&'s str>,
    /// The compose files.
    pub files: &'s [FileId],
    /// `-p`.
    pub name: Option<&'s str>,
    /// `--env-file`.
    pub env_files: &'s [String],
}

impl Started<'_> {
    /// This one project, with the files and comments that were read for it.
    pub fn read(&self, files: &dyn Files, sources: &mut Sources, options: &Options) -> Projects {
        let spec = Spec {
            folder: self.folder.to_owned(),
            home: self.home.map(str::to_owned),
            files: self.files.to_vec(),
            name: self.name.map(str::to_owned),
            env_files: self.env_files.to_vec(),
            ..Spec::default()
        };

        let mut finder = Finder::new(files, sources, options, View::Rules);
        let projects = vec![finder.load(&spec).project];
        Projects { projects, skipped: Vec::new(), used: finder.store.used, comments: finder.store.comments }
    }
}
