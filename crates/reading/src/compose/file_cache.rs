//! Caches the compose files and env files of projects, and records what each file was used for.

use std::rc::Rc;

use super::options::{EnvExample, ProjectView};
use super::parsed::ParsedComposeFile;
use crate::dotenv::{self, Dotenv};
use crate::hash::{HashMap, HashSet};
use crate::source::{self, FileId, Files, ReadError, Sources, Span};
use crate::text::Text;

/// Reads each file once per run, and keeps its parsed form. A YAML tree can be dropped to save memory.
pub(super) struct ComposeFileCache<'a> {
    files: &'a dyn Files,
    pub(super) sources: &'a mut Sources,
    /// The examples of missing env files, by the path of the missing file.
    examples: &'a HashMap<String, EnvExample>,
    view: ProjectView,
    compose_files: ParsedFiles<ParsedComposeFile>,
    env_files: ParsedFiles<Dotenv>,
    raw_env_files: ParsedFiles<Dotenv>,
    /// The entries of `file_uses`, to detect duplicates.
    recorded_uses: HashSet<(FileId, &'static str)>,
    /// Each file with what it was read as, such as `"env file"`, in the order of first use.
    pub(super) file_uses: Vec<(FileId, &'static str)>,
    /// The comments that may be directives for kraftlint.
    pub(super) comments: Vec<Span>,
}

impl<'a> ComposeFileCache<'a> {
    pub(super) fn new(
        files: &'a dyn Files,
        sources: &'a mut Sources,
        examples: &'a HashMap<String, EnvExample>,
        view: ProjectView,
    ) -> ComposeFileCache<'a> {
        ComposeFileCache {
            files,
            sources,
            examples,
            view,
            compose_files: ParsedFiles::new(),
            env_files: ParsedFiles::new(),
            raw_env_files: ParsedFiles::new(),
            recorded_uses: HashSet::default(),
            file_uses: Vec::new(),
            comments: Vec::new(),
        }
    }

    /// Frees the YAML tree of a file. The file is parsed again if it is needed later.
    pub(super) fn drop_tree(&mut self, file: FileId) {
        self.compose_files.remove(file);
    }

    /// Returns `true` if `path` is a folder. The empty path is the working directory.
    pub(super) fn is_folder(&self, path: &str) -> bool {
        self.files.kind(if path.is_empty() { "." } else { path }) == source::Kind::Directory
    }

    /// Returns `true` if `path` is a file or a folder.
    pub(super) fn exists(&self, path: &str) -> bool {
        matches!(self.files.kind(path), source::Kind::File | source::Kind::Directory)
    }

    /// Returns the id of the file at `path`, and reads the file on first use.
    pub(super) fn open(&mut self, path: &str) -> Result<FileId, ReadError> {
        if let Some(file) = self.sources.find(path) {
            return Ok(file);
        }
        Ok(self.sources.add(path, self.files.read(path)?))
    }

    /// Returns a file parsed as a compose file.
    pub(super) fn yaml(&mut self, file: FileId) -> Rc<ParsedComposeFile> {
        if let Some(cached) = self.compose_files.get(file) {
            return cached;
        }

        let source = self.sources.file(file);
        let mut parsed = ParsedComposeFile::new(file, source.content(), source.may_have_directive());
        // Only the rules make allowances for templates. Compose itself does not support them.
        parsed.is_template &= self.view == ProjectView::Rules;
        self.comments.extend(parsed.tree.comments());
        self.compose_files.insert(file, parsed)
    }

    /// Returns a file parsed as an env file.
    pub(super) fn dotenv(&mut self, file: FileId, format: EnvFileFormat) -> Rc<Dotenv> {
        let is_raw = format == EnvFileFormat::Raw;
        let cache = if is_raw { &mut self.raw_env_files } else { &mut self.env_files };
        if let Some(cached) = cache.get(file) {
            return cached;
        }

        let source = self.sources.file(file);
        let parse = if is_raw { dotenv::parse_raw } else { dotenv::parse };
        let parsed = parse(file, source.content());
        if source.may_have_directive() {
            self.comments.extend(&parsed.comments);
        }
        cache.insert(file, parsed)
    }

    /// Reads the example for the missing env file at `path`, if there is one. What is unknown or left to fill in becomes a hole.
    pub(super) fn example_for(&mut self, path: &str) -> Option<ParsedExample<'a>> {
        let usage = self.examples.get(path)?;
        let file = self.open(&usage.path).ok()?;
        self.record_use(file, "example of a missing env file");

        let mut dotenv = Rc::unwrap_or_clone(self.dotenv(file, EnvFileFormat::Dotenv));
        for entry in &mut dotenv.entries {
            let (name, Some(value)) = (entry.key.as_str(), &mut entry.value) else { continue };
            if usage.unknown.contains(name) {
                value.text = Text::hole(value.text.place());
            } else if usage.unset.contains(name) {
                value.text = (usage.without_placeholders)(name, &value.text);
            }
        }
        Some(ParsedExample { file, dotenv, usage })
    }

    /// Records that a file was read in a `role`, such as `"compose file"`.
    pub(super) fn record_use(&mut self, file: FileId, role: &'static str) {
        if self.recorded_uses.insert((file, role)) {
            self.file_uses.push((file, role));
        }
    }
}

/// An example that stands in for a missing env file. Its problems are not reported, because Compose never reads it.
pub(super) struct ParsedExample<'a> {
    pub(super) file: FileId,
    pub(super) dotenv: Dotenv,
    pub(super) usage: &'a EnvExample,
}

/// How the lines of an env file are parsed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum EnvFileFormat {
    /// The syntax of `.env`.
    Dotenv,
    /// Values are taken as they are written, including quotes, as with `format: raw`.
    Raw,
}

/// The parsed form of files, indexed by [`FileId`].
struct ParsedFiles<T>(Vec<Option<Rc<T>>>);

impl<T> ParsedFiles<T> {
    fn new() -> ParsedFiles<T> {
        ParsedFiles(Vec::new())
    }

    fn get(&self, file: FileId) -> Option<Rc<T>> {
        self.0.get(file.0 as usize)?.clone()
    }

    /// Stores the parsed form of `file`, and returns a shared reference to it.
    fn insert(&mut self, file: FileId, parsed: T) -> Rc<T> {
        let index = file.0 as usize;
        if self.0.len() <= index {
            self.0.resize(index + 1, None);
        }

        let parsed = Rc::new(parsed);
        if let Some(slot) = self.0.get_mut(index) {
            *slot = Some(Rc::clone(&parsed));
        }
        parsed
    }

    fn remove(&mut self, file: FileId) {
        if let Some(slot) = self.0.get_mut(file.0 as usize) {
            *slot = None;
        }
    }
}
