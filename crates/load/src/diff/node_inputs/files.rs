//! Reads the files and folders that nodes receive, with a cache and with limits on their number and size.

use std::cell::{Cell, OnceCell, RefCell};

use crate::shared::prelude::*;
use kraftlint_model::diff::node_inputs::{InputContent, InputFile, InputPart, InputParts, TakesEffect};
use kraftlint_model::diff::subject::{FileRoute, InputSubject};
use kraftlint_reading::comments;
use kraftlint_reading::source::{FileContent, Glob, ReadError};

const MAX_FILES_PER_FOLDER: usize = 2000;
const TOO_MANY_FILES: &str = "it has more than 2000 files";

const MAX_BYTES_PER_REVISION: usize = 256 * 1024 * 1024;
const TOO_MANY_BYTES: &str = "the nodes get more than 256 MiB of files";

/// Opens files for a plan without adding them to the sources, which the rules would see.
pub(super) struct InputOpener<'r> {
    pub(super) reader: &'r Reader<'r>,
    /// The paths that folder listings skip: the data directories of the nodes, and the files that define containers.
    excluded_paths: HashSet<String>,
    /// The sorted paths of all files, listed on first use.
    all_paths: OnceCell<Vec<String>>,
    file_cache: RefCell<HashMap<String, Result<InputFile, ReadError>>>,
    folder_cache: RefCell<HashMap<String, InputPart>>,
    bytes_read: Cell<usize>,
}

impl<'r> InputOpener<'r> {
    pub(super) fn new(reader: &'r Reader<'r>, model: &Model) -> InputOpener<'r> {
        let mut excluded_paths = HashSet::default();
        for dir in model.nodes.iter().flat_map(|node| model.data_dirs(node)) {
            excluded_paths.extend(dir.mount.and_then(|mount| mount.host_path(dir.path)));
        }
        for deployment in model.deployments.iter().filter(|deployment| !deployment.is_kubernetes()) {
            let files = deployment.files.iter().chain(&deployment.env_files);
            excluded_paths.extend(files.map(|file| reader.sources.name(*file).to_owned()));
        }

        InputOpener {
            reader,
            excluded_paths,
            all_paths: OnceCell::new(),
            file_cache: RefCell::default(),
            folder_cache: RefCell::default(),
            bytes_read: Cell::new(0),
        }
    }

    /// Returns the file or folder `name` as a part. `span` is the location that refers to it.
    ///
    /// Returns `None` for a file that cannot be read, and for a folder without relevant files, such as a data directory.
    pub(super) fn open_part(&self, name: &str, span: Span, effect: TakesEffect) -> Option<InputPart> {
        if self.is_folder(name) {
            return self.open_folder(name, span, effect);
        }
        let content = match self.open_file(name) {
            Ok(file) => InputContent::File(file),
            // A large file is compared by its size, which is enough to tell two releases of an archive apart.
            Err(ReadError::TooLarge(size)) => InputContent::Text(Text::decoded(size.to_string(), span)),
            Err(ReadError::Other(reason)) if reason == TOO_MANY_BYTES => {
                InputContent::BeyondLimit(TOO_MANY_BYTES)
            }
            Err(_) => return None,
        };
        Some(InputPart::new(content, effect))
    }

    pub(super) fn is_folder(&self, name: &str) -> bool {
        self.reader.files.kind(if name.is_empty() { "." } else { name }) == Kind::Directory
    }

    /// Returns a file from the sources if it is already loaded, and otherwise reads it once.
    pub(super) fn open_file(&self, name: &str) -> Result<InputFile, ReadError> {
        if let Some(id) = self.reader.sources.find(name) {
            return Ok(InputFile::from_sources(&self.reader.sources, id));
        }
        self.file_cache
            .borrow_mut()
            .entry(name.to_owned())
            .or_insert_with(|| self.read_within_limit(name))
            .clone()
    }

    /// Returns the text of the file `name` with its comments blanked out, or `None` if it cannot be read.
    pub(super) fn read_without_comments(&self, name: &str) -> Option<String> {
        let file = self.open_file(name).ok()?;
        Some(comments::blank_comments(name, file.content.as_str()).into_owned())
    }

    fn read_within_limit(&self, name: &str) -> Result<InputFile, ReadError> {
        if self.bytes_read.get() > MAX_BYTES_PER_REVISION {
            return Err(ReadError::Other(TOO_MANY_BYTES.to_owned()));
        }
        let bytes = self.reader.files.read(name)?;
        self.bytes_read.set(self.bytes_read.get() + bytes.len());
        Ok(InputFile { name: name.to_owned(), id: None, content: FileContent::decode(&bytes) })
    }

    /// Returns a part with the files below `folder`. A cached folder keeps the `span` and `effect` of the first call.
    fn open_folder(&self, folder: &str, span: Span, effect: TakesEffect) -> Option<InputPart> {
        if let Some(cached) = self.folder_cache.borrow().get(folder) {
            return Some(cached.clone());
        }
        let names = self.files_below(folder);
        if names.len() > MAX_FILES_PER_FOLDER {
            return Some(InputPart::new(InputContent::BeyondLimit(TOO_MANY_FILES), effect));
        }

        let mut parts = InputParts::new();
        for name in names.iter().filter(|name| !self.is_folder(name)) {
            InputSubject::File(FileRoute::Inside, path::relative(name, folder))
                .add_to(&mut parts, self.open_part(name, span, effect));
        }
        // Git does not track empty folders, so an empty folder must compare equal to a missing one.
        if parts.is_empty() {
            return None;
        }

        let part = InputPart::object(parts, span);
        self.folder_cache.borrow_mut().insert(folder.to_owned(), part.clone());
        Some(part)
    }

    /// Returns the files that `pattern` matches, relative to `folder`. A pattern without wildcards is returned as it is.
    pub(super) fn expand_glob(&self, folder: &str, pattern: &str) -> Vec<String> {
        let Some((prefix, _)) = pattern.split_once(['*', '?', '[']) else { return vec![pattern.to_owned()] };
        let Ok(glob) = Glob::new(&path::join("/", pattern)) else { return Vec::new() };

        let search_root = path::join(folder, path::parent(prefix).trim_start_matches('/'));
        let names = self.files_below(&search_root).into_iter().map(|name| path::relative(&name, folder));
        names.filter(|name| glob.matches(name)).collect()
    }

    /// Returns the files below `folder` that a program may read at startup.
    ///
    /// Data directories, the files that define containers, and [irrelevant files](is_irrelevant_to_nodes) are left out.
    pub(super) fn files_below(&self, folder: &str) -> Vec<String> {
        if self.excluded_paths.contains(folder) {
            return Vec::new();
        }

        let files = self.reader.files;
        let all_paths = self.all_paths.get_or_init(|| files.listed(&|_| true));
        let mut names = Vec::from_iter(path::all_below(all_paths, folder).cloned());
        // A folder outside the paths that the user named has not been searched yet.
        if names.is_empty() && self.is_folder(folder) && !files.is_ignored(folder) {
            files.discover(folder);
            names.extend(path::all_below(&files.listed(&|_| true), folder).cloned());
        }

        // Kafka writes a `meta.properties` into each of its data directories.
        let markers = names.iter().filter(|name| path::file_name(name) == "meta.properties");
        let data_dirs: HashSet<String> = markers.map(|name| path::parent(name).to_owned()).collect();
        let is_excluded = |name: &str| self.excluded_paths.contains(name) || data_dirs.contains(name);
        names.retain(|name| !is_irrelevant_to_nodes(name) && !path::upwards(name).any(is_excluded));
        names
    }
}

/// Returns `true` for documentation, logs, and the files of Git and kraftlint.
pub(super) fn is_irrelevant_to_nodes(file: &str) -> bool {
    let name = path::file_name(file);
    starts_with_any(name, &[".git", "CHANGELOG", "LICENSE", "NOTES.txt", "README", "kraftlint"])
        || ends_with_any(name, &[".md", ".log"])
        || name.contains(".log.")
}
