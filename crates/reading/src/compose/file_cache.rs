//! The files of projects: each is read once per run, and parsed once for each folder that needs it.

use std::rc::Rc;

use super::options::ProjectView;
use super::parsed::ParsedComposeFile;
use crate::dotenv::{self, Dotenv};
use crate::hash::HashSet;
use crate::source::{self, FileId, Files, ReadError, Sources, Span};

/// See the module's documentation.
pub(super) struct ComposeFileCache<'a> {
    files: &'a dyn Files,
    pub(super) sources: &'a mut Sources,
    view: ProjectView,
    /// By file.
    parsed: Vec<Option<Rc<ParsedComposeFile>>>,
    /// By file, in the usual format and in the raw one.
    dotenvs: [Vec<Option<Rc<Dotenv>>>; 2],
    seen: HashSet<(FileId, &'static str)>,
    pub(super) used: Vec<(FileId, &'static str)>,
    /// Comments with instructions for kraftlint.
    pub(super) comments: Vec<Span>,
}

impl<'a> ComposeFileCache<'a> {
    pub(super) fn new(
        files: &'a dyn Files,
        sources: &'a mut Sources,
        view: ProjectView,
    ) -> ComposeFileCache<'a> {
        ComposeFileCache {
            files,
            sources,
            view,
            parsed: Vec::new(),
            dotenvs: Default::default(),
            seen: HashSet::default(),
            used: Vec::new(),
            comments: Vec::new(),
        }
    }

    /// Frees the memory of a file's tree; it is parsed again if needed.
    pub(super) fn forget(&mut self, file: FileId) {
        if let Some(slot) = self.parsed.get_mut(file.0 as usize) {
            *slot = None;
        }
    }

    /// True for a folder.
    pub(super) fn is_folder(&self, path: &str) -> bool {
        self.files.kind(if path.is_empty() { "." } else { path }) == source::Kind::Directory
    }

    /// True for a file or a folder.
    pub(super) fn is_there(&self, path: &str) -> bool {
        matches!(self.files.kind(path), source::Kind::File | source::Kind::Directory)
    }

    /// The file at `path`, read if it was not yet.
    pub(super) fn open(&mut self, path: &str) -> Result<FileId, ReadError> {
        if let Some(file) = self.sources.find(path) {
            return Ok(file);
        }
        Ok(self.sources.add(path, self.files.read(path)?))
    }

    /// The file as YAML.
    pub(super) fn yaml(&mut self, file: FileId) -> Rc<ParsedComposeFile> {
        if let Some(Some(known)) = self.parsed.get(file.0 as usize) {
            return Rc::clone(known);
        }
        let source = self.sources.file(file);
        let mut parsed = ParsedComposeFile::new(file, source.content(), source.may_have_directive());
        // Compose does not support templates.
        parsed.has_template &= self.view == ProjectView::Rules;
        let parsed = Rc::new(parsed);
        self.comments.extend(parsed.tree.comments());
        if self.parsed.len() < self.sources.len() {
            self.parsed.resize(self.sources.len(), None);
        }
        if let Some(slot) = self.parsed.get_mut(file.0 as usize) {
            *slot = Some(Rc::clone(&parsed));
        }
        parsed
    }

    /// The file as a `.env`, or in the raw format.
    pub(super) fn dotenv(&mut self, file: FileId, raw: bool) -> Rc<Dotenv> {
        let [usual, in_raw] = &mut self.dotenvs;
        let of_format = if raw { in_raw } else { usual };
        if of_format.len() < self.sources.len() {
            of_format.resize(self.sources.len(), None);
        }
        let slot = of_format.get_mut(file.0 as usize);
        if let Some(Some(known)) = slot {
            return Rc::clone(known);
        }
        let source = self.sources.file(file);
        let parse = if raw { dotenv::parse_raw } else { dotenv::parse };
        let parsed = Rc::new(parse(file, source.content()));
        if source.may_have_directive() {
            self.comments.extend(&parsed.comments);
        }
        if let Some(slot) = slot {
            *slot = Some(Rc::clone(&parsed));
        }
        parsed
    }

    /// Records what a file was read as.
    pub(super) fn note(&mut self, file: FileId, what: &'static str) {
        if self.seen.insert((file, what)) {
            self.used.push((file, what));
        }
    }
}
