//! Reads the files and folders that nodes get, each once and within limits.

use std::cell::{Cell, OnceCell, RefCell};

use crate::shared::prelude::*;
use kraftlint_model::diff::node_inputs::{InputContent, InputFile, InputPart, InputParts, TakesEffect};
use kraftlint_model::diff::subject::{FileRoute, InputSubject};
use kraftlint_reading::source::{Glob, ReadError};

const MAX_FILES: usize = 2000;
const TOO_MANY_FILES: &str = "it has more than 2000 files";

/// For all files of one revision.
const MAX_BYTES: usize = 256 * 1024 * 1024;
const TOO_MANY_BYTES: &str = "the nodes get more than 256 MiB of files";

pub(super) struct InputOpener<'r> {
    pub(super) reader: &'r Reader<'r>,
    /// The data directories of the nodes, and the files that describe containers.
    left_out: HashSet<String>,
    /// The paths of all files, sorted.
    listed: OnceCell<Vec<String>>,
    known: RefCell<HashMap<String, Result<InputFile, ReadError>>>,
    folders: RefCell<HashMap<String, InputPart>>,
    bytes: Cell<usize>,
}

impl<'r> InputOpener<'r> {
    pub(super) fn new(reader: &'r Reader<'r>, model: &Model) -> InputOpener<'r> {
        let mut left_out = HashSet::default();
        for dir in model.nodes.iter().flat_map(|node| model.data_dirs(node)) {
            left_out.extend(dir.mount.and_then(|mount| mount.on_host(dir.path)));
        }
        for deployment in model.deployments.iter().filter(|deployment| !deployment.is_kubernetes()) {
            let files = deployment.files.iter().chain(&deployment.env_files);
            left_out.extend(files.map(|file| reader.sources.name(*file).to_owned()));
        }

        let (listed, known, folders, bytes) = Default::default();
        InputOpener { reader, left_out, listed, known, folders, bytes }
    }

    /// The file or folder at `name`, which `place` refers to. `None` if it is not here, or has data.
    pub(super) fn part(&self, name: &str, place: Span, takes: TakesEffect) -> Option<InputPart> {
        if self.is_folder(name) {
            return self.folder(name, place, takes);
        }
        let content = match self.file(name) {
            Ok(file) => InputContent::File(file),
            // Another release of an archive has another size.
            Err(ReadError::TooLarge(size)) => InputContent::Text(Text::decoded(size.to_string(), place)),
            Err(ReadError::Other(why)) if why == TOO_MANY_BYTES => InputContent::BeyondLimit(TOO_MANY_BYTES),
            Err(_) => return None,
        };
        Some(InputPart::new(content, takes))
    }

    pub(super) fn is_folder(&self, name: &str) -> bool {
        self.reader.files.kind(if name.is_empty() { "." } else { name }) == Kind::Directory
    }

    pub(super) fn file(&self, name: &str) -> Result<InputFile, ReadError> {
        if let Some(id) = self.reader.sources.find(name) {
            return Ok(InputFile::of(&self.reader.sources, id));
        }
        self.known.borrow_mut().entry(name.to_owned()).or_insert_with(|| self.read(name)).clone()
    }

    fn read(&self, name: &str) -> Result<InputFile, ReadError> {
        if self.bytes.get() > MAX_BYTES {
            return Err(ReadError::Other(TOO_MANY_BYTES.to_owned()));
        }
        let bytes = self.reader.files.read(name)?;
        self.bytes.set(self.bytes.get() + bytes.len());
        Ok(InputFile {
            name: name.to_owned(),
            id: None,
            content: kraftlint_reading::source::FileContent::decode(&bytes),
        })
    }

    fn folder(&self, folder: &str, place: Span, takes: TakesEffect) -> Option<InputPart> {
        if let Some(known) = self.folders.borrow().get(folder) {
            return Some(known.clone());
        }
        let names = self.names_below(folder);
        if names.len() > MAX_FILES {
            return Some(InputPart::new(InputContent::BeyondLimit(TOO_MANY_FILES), takes));
        }

        let mut parts = InputParts::new();
        for name in names.iter().filter(|name| !self.is_folder(name)) {
            InputSubject::File(FileRoute::Inside, path::relative(name, folder))
                .add_to(&mut parts, self.part(name, place, takes));
        }
        // git keeps no empty folders.
        if parts.is_empty() {
            return None;
        }

        let part = InputPart::object(parts, place);
        self.folders.borrow_mut().insert(folder.to_owned(), part.clone());
        Some(part)
    }

    /// What a path that may have wildcards stands for, seen from `folder`.
    pub(super) fn matching(&self, folder: &str, pattern: &str) -> Vec<String> {
        let Some((start, _)) = pattern.split_once(['*', '?', '[']) else { return vec![pattern.to_owned()] };
        let Ok(glob) = Glob::new(&path::join("/", pattern)) else { return Vec::new() };

        let top = path::join(folder, path::parent(start).trim_start_matches('/'));
        let names = self.names_below(&top).into_iter().map(|name| path::relative(&name, folder));
        names.filter(|name| glob.matches(name)).collect()
    }

    /// The files below `folder` that a program may read at its start.
    pub(super) fn names_below(&self, folder: &str) -> Vec<String> {
        let files = self.reader.files;
        if self.left_out.contains(folder) {
            return Vec::new();
        }
        let listed = self.listed.get_or_init(|| files.listed(&|_| true));
        let mut names = Vec::from_iter(path::all_below(listed, folder).cloned());
        // A folder outside the paths that the user has named was not searched.
        if names.is_empty() && self.is_folder(folder) && !files.is_ignored(folder) {
            files.discover(folder);
            names.extend(path::all_below(&files.listed(&|_| true), folder).cloned());
        }

        let formatted = names.iter().filter(|name| path::file_name(name) == "meta.properties");
        let formatted: HashSet<String> = formatted.map(|name| path::parent(name).to_owned()).collect();
        let is_left_out = |name: &str| self.left_out.contains(name) || formatted.contains(name);
        names.retain(|name| !is_never_read(name) && !path::upwards(name).any(is_left_out));
        names
    }
}

/// Prose, logs, and the files of git and kraftlint.
pub(super) fn is_never_read(name: &str) -> bool {
    let name = path::file_name(name);
    starts_with_any(name, &[".git", "CHANGELOG", "LICENSE", "NOTES.txt", "README", "kraftlint"])
        || ends_with_any(name, &[".md", ".log"])
        || name.contains(".log.")
}
