//! Files, spans in them, and line numbers.
//!
//! [`Files`] is the only access to the outside: the disk, a map in memory or a git revision. [`Sources`] keeps
//! everything that was read, so all other modules can refer to a location by a [`Span`]. Nothing here knows what a
//! file means.

mod content;
mod discovery;
mod disk;
mod excluded;
mod failures;
mod files_by_name;
mod filtered;
pub mod fs;
mod generated;
mod git;
mod git_command;
mod git_config;
mod glob;
mod ignore;
mod ignore_files;
mod memory;
mod named_folders;
mod names;
pub mod native;
mod nearest;
mod opened;
mod overlay;
pub mod path;
mod relocated;
pub mod render;
mod roots;
mod search;
mod size;
pub mod stand_in;
mod state_folder;
mod tracked;
mod unchanged;
mod untracked;
mod walk;

use std::fmt;
use std::ops::Range;
use std::sync::{Arc, LazyLock, OnceLock};

use gix_glob::pattern::Case;
use memchr::memmem::Finder;

pub use content::{BYTE_ORDER_MARK, FileContent, FileEncoding, without_mark};
pub use discovery::{
    Candidate, Role, is_cloud_config, is_makefile, is_user_data, role_of, role_of_named, role_of_text,
};
pub use excluded::{ExcludePatterns, exclude_within, excludes_something};
pub use failures::UnreadablePaths;
pub use filtered::FilteredFiles;
pub use git::{
    GitFiles, MissingGitObject, commit_hash, is_in_git, is_sealed, is_unchanged, lacking_in,
    main_branch_without_head, newer_commit_of_main, sparse, start_of_range, untracked_around,
};
pub use glob::{Glob, without_dot};
pub use memory::MemoryFiles;
pub use nearest::NearestByFolder;
pub use opened::OpenedPaths;
pub use overlay::OverlayFiles;
pub use relocated::RelocatedFiles;
pub use roots::{DiskFiles, recording_in, unreadable_on, with_named_paths, without_untracked};
pub use size::has_more_entries;
pub use state_folder::StateFolder;
pub use tracked::may_be_tracked;
pub use unchanged::UnchangedFiles;
pub use untracked::UntrackedFiles;

/// The maximum size of a file, in bytes. Real configuration is a thousand times smaller.
pub const SIZE_LIMIT: u64 = 16 * 1024 * 1024;

/// The start of a comment for kraftlint, after its `#`.
pub const MARK: &str = "kraftlint:";

/// A file of this run, by its index in [`Sources`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct FileId(pub u32);

/// A byte range in one file, referring to [`File::bytes`]. May be empty.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Span {
    /// The file.
    pub file: FileId,
    /// First byte.
    pub start: u32,
    /// The end (exclusive).
    pub end: u32,
}

impl Span {
    /// `range` of `file`. Offsets beyond 4 GiB cannot occur (see [`SIZE_LIMIT`]) and are truncated.
    pub fn new(file: FileId, range: Range<usize>) -> Span {
        let cut = |n: usize| u32::try_from(n).unwrap_or(u32::MAX);
        Span { file, start: cut(range.start), end: cut(range.end.max(range.start)) }
    }

    /// The byte range, for slicing.
    pub fn range(self) -> Range<usize> {
        self.start as usize..self.end as usize
    }

    /// True if it is empty.
    pub fn is_empty(self) -> bool {
        self.start >= self.end
    }

    /// The smallest span that covers both; `self` if they are in different files.
    pub fn cover(self, other: Span) -> Span {
        if self.file != other.file {
            return self;
        }
        Span { file: self.file, start: self.start.min(other.start), end: self.end.max(other.end) }
    }

    /// True if `other` is inside.
    pub fn contains(self, other: Span) -> bool {
        self.file == other.file && self.start <= other.start && other.end <= self.end
    }
}

/// Why a file could not be read.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ReadError {
    /// There is no such file.
    Missing,
    /// It is a directory.
    Directory,
    /// It is a pipe, a socket or a device, which are never opened.
    NotRegular,
    /// It is outside the roots of this run, possibly through a link.
    Outside,
    /// It is larger than [`SIZE_LIMIT`].
    TooLarge(u64),
    /// Permission denied.
    Denied,
    /// Anything else, in the operating system's words.
    Other(String),
}

impl fmt::Display for ReadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ReadError::Missing => f.write_str("it does not exist"),
            ReadError::Directory => f.write_str("it is a directory"),
            ReadError::NotRegular => f.write_str("it is not a regular file"),
            ReadError::Outside => f.write_str("it is outside the folder being checked"),
            ReadError::TooLarge(n) => write!(f, "it has {n} bytes; kraftlint reads at most {SIZE_LIMIT}"),
            ReadError::Denied => f.write_str("permission denied"),
            ReadError::Other(text) => f.write_str(text),
        }
    }
}

/// The type of whatever is at a path.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    /// A regular file that may be read.
    File,
    /// A directory.
    Directory,
    /// Nothing.
    Missing,
    /// Something that is never read: a pipe, a device, or a link that leads out of the roots.
    Other,
}

/// Access to files. Paths use `/` and are normalised by [`path::join`]; they are relative to the working
/// directory, or absolute.
pub trait Files: Sync {
    /// The bytes of the regular file at `path`.
    ///
    /// # Errors
    /// If it is missing, not a regular file, outside the roots, too large or unreadable.
    fn read(&self, path: &str) -> Result<Vec<u8>, ReadError>;

    /// The type of what is at `path`, following links.
    fn kind(&self, path: &str) -> Kind;

    /// The files below `root` whose names make them worth reading, in path order; if `root` is a file, it is
    /// the only candidate. The second part lists what could not be opened.
    fn discover(&self, root: &str) -> (Vec<Candidate>, Vec<(String, ReadError)>);

    /// True if it is already known that `folder` has none of these names, as is the case for most folders that
    /// [`Files::discover`] visited.
    fn lacks(&self, folder: &str, names: &[&str]) -> bool {
        let _ = (folder, names);
        false
    }

    /// The files that [`Files::discover`] visited whose name, without folders, is `wanted`, in path order.
    /// Includes files that it does not use otherwise or that git ignores.
    fn listed(&self, wanted: &dyn Fn(&str) -> bool) -> Vec<String> {
        let _ = wanted;
        Vec::new()
    }

    /// The file that the link `path` leads to, if discovery also found that file directly: the two are then the
    /// same.
    fn target(&self, path: &str) -> Option<String> {
        let _ = path;
        None
    }

    /// May anybody execute the file at `path`? True if that is unknown, as on Windows.
    fn is_executable(&self, path: &str) -> bool {
        let _ = path;
        true
    }

    /// Does the repository tell git to ignore the file at `path`, which need not exist? git ignores no file that it tracks. The user's
    /// global ignore file does not count here. Costs nothing unless it is called.
    fn is_ignored(&self, path: &str) -> bool {
        has_ignore_pattern(self, path)
    }
}

impl dyn Files + '_ {
    /// The decoded file at `path`.
    ///
    /// # Errors
    /// Those of [`Files::read`].
    pub fn content(&self, path: &str) -> Result<FileContent, ReadError> {
        self.read(path).map(|bytes| FileContent::decode(&bytes))
    }
}

/// Whether a `.gitignore` among these `files` matches `path`. Unlike [`Files::is_ignored`], it makes no exception for a named folder.
pub fn has_ignore_pattern<F: Files + ?Sized>(files: &F, path: &str) -> bool {
    let path = path::normalise(path);
    let look = |folder: &str| {
        let bytes = files.read(&path::child(folder, ".gitignore")).unwrap_or_default();
        let is_top = matches!(files.kind(&path::child(folder, ".git")), Kind::Directory | Kind::File);
        let (git, work_tree) = (ignore::patterns(&bytes), is_top.then_some(Case::Sensitive));
        Arc::new(ignore::FolderIgnoreFiles { path: folder.to_owned(), git, work_tree, ..Default::default() })
    };
    !path.starts_with("..")
        && ignore::IgnoreRules::new(path::folders_above(&path).map(look), None).git_hides(&path)
            != ignore::IgnoreStatus::No
}

/// One file that was read.
#[derive(Debug)]
pub struct File {
    name: Arc<str>,
    content: FileContent,
    lines: OnceLock<Vec<u32>>,
    hidden: Vec<Range<usize>>,
    rendering: Option<Box<render::Rendering>>,
    is_rendered_from: bool,
    /// Set if a task of Ansible fills it in, whatever its name is.
    pub(crate) template: Option<TemplateOptions>,
}

/// How a task of Ansible deviates from the usual way to fill in a template.
#[derive(Debug, Clone, Copy, Default)]
pub struct TemplateOptions {
    /// `trim_blocks` may be off.
    pub keeps_line_ends: bool,
    /// `lstrip_blocks` may be on.
    pub strips_indents: bool,
    /// `comment_start_string` or `comment_end_string` is set.
    pub has_other_signs: bool,
}

impl File {
    fn new(name: Arc<str>, content: FileContent) -> File {
        // The NUL bytes keep the secrets in such a file from being recognised.
        let hidden = Vec::from_iter(content.is_full_of_nuls().then(|| 0..content.bytes().len()));
        File {
            name,
            content,
            lines: OnceLock::new(),
            hidden,
            rendering: None,
            is_rendered_from: false,
            template: None,
        }
    }

    /// What it was made of, if Helm or Kustomize has printed it. [`Sources::origin`] leads from there to the user's files.
    pub fn rendering(&self) -> Option<&render::Rendering> {
        self.rendering.as_deref()
    }

    /// Returns `true` if a task of Ansible fills in this file.
    pub fn is_ansible_template(&self) -> bool {
        self.template.is_some()
    }

    /// The parts that [`Sources::hide`] has marked.
    pub fn hidden(&self) -> &[Range<usize>] {
        &self.hidden
    }

    /// Its path for display: relative to the working directory, with `/`.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Its text, including a byte order mark.
    pub fn as_str(&self) -> &str {
        self.content.as_str()
    }

    /// Its text in UTF-8, whatever the encoding on disk is.
    pub fn bytes(&self) -> &[u8] {
        self.content.bytes()
    }

    /// False if no comment in it can be for kraftlint, as in nearly every file.
    pub fn may_have_directive(&self) -> bool {
        // A comment that lacks the colon is reported.
        static FINDER: LazyLock<Finder<'_>> = LazyLock::new(|| Finder::new(MARK.trim_end_matches(':')));
        FINDER.find(self.bytes()).is_some()
    }

    /// Its contents, for sharing.
    pub fn content(&self) -> &FileContent {
        &self.content
    }

    /// How it is saved.
    pub fn encoding(&self) -> FileEncoding {
        self.content.encoding()
    }

    /// Where the 0-based `line` starts, after a byte order mark. The end of the file if there is no such line.
    pub fn line_start(&self, line: usize) -> usize {
        let start = self.lines().get(line).map_or(self.bytes().len(), |start| *start as usize);
        start.max(self.content.mark_len())
    }

    /// The byte offset that output formats give for `offset`. A [`stand_in`] counts as the one byte that it is on disk.
    pub fn reported_offset(&self, offset: u32) -> u32 {
        if self.encoding() != FileEncoding::InvalidUtf8 {
            return offset;
        }
        let stand_ins = self.text(0..offset as usize).matches(stand_in::is).count();
        offset - u32::try_from(stand_ins * (stand_in::LEN - 1)).unwrap_or(0)
    }

    /// The offsets at which lines start. LF, CR and CRLF end a line.
    pub fn lines(&self) -> &[u32] {
        self.lines.get_or_init(|| {
            let mut starts = vec![0];
            for i in memchr::memchr2_iter(b'\n', b'\r', self.bytes()) {
                // In CRLF, the second byte ends the line.
                if !matches!(self.bytes().get(i..i + 2), Some(b"\r\n")) {
                    starts.push(u32::try_from(i + 1).unwrap_or(u32::MAX));
                }
            }
            starts
        })
    }

    /// The 0-based line that contains byte `offset`.
    pub fn line_of(&self, offset: u32) -> usize {
        self.lines().partition_point(|start| *start <= offset).saturating_sub(1)
    }

    /// Line and column of byte `offset`, both 1-based, the column in characters. A byte order mark does not
    /// count.
    pub fn position(&self, offset: u32) -> (usize, usize) {
        let line = self.line_of(offset);
        (line + 1, self.text(self.line_start(line)..offset as usize).chars().count() + 1)
    }

    /// The text in `range`, limited to the file.
    pub fn text(&self, range: Range<usize>) -> std::borrow::Cow<'_, str> {
        let end = range.end.min(self.bytes().len());
        let bytes = self.bytes().get(range.start.min(end)..end).unwrap_or_default();
        String::from_utf8_lossy(bytes)
    }
}

/// Every file that was read in this run.
#[derive(Debug, Default)]
pub struct Sources {
    files: Vec<File>,
    by_name: crate::hash::HashMap<Arc<str>, FileId>,
}

/// Gives `sources` a file of `other` sources, with the marks of its secrets. Returns its new id.
pub fn adopt(sources: &mut Sources, other: &Sources, id: FileId) -> FileId {
    let file = other.file(id);
    let own = sources.find(file.name()).unwrap_or_else(|| sources.share(file.name(), file.content.clone()));
    for part in &file.hidden {
        sources.hide(Span::new(own, part.clone()));
    }
    own
}

impl Sources {
    /// Adds a file, or returns the existing one with that name.
    pub fn add(&mut self, name: &str, bytes: impl Into<Vec<u8>>) -> FileId {
        self.find(name).unwrap_or_else(|| self.share(name, FileContent::decode(&bytes.into())))
    }

    /// The same for contents that are already decoded.
    pub fn share(&mut self, name: &str, content: FileContent) -> FileId {
        if let Some(id) = self.by_name.get(name) {
            return *id;
        }
        let id = FileId(u32::try_from(self.files.len()).unwrap_or(u32::MAX));
        let name: Arc<str> = name.into();
        self.files.push(File::new(Arc::clone(&name), content));
        self.by_name.insert(name, id);
        id
    }

    /// The file read under `name`, if it was.
    pub fn find(&self, name: &str) -> Option<FileId> {
        self.by_name.get(name).copied()
    }

    /// The file `id`. An id of another run returns an empty file.
    pub fn file(&self, id: FileId) -> &File {
        static NOTHING: OnceLock<File> = OnceLock::new();
        self.files
            .get(id.0 as usize)
            .unwrap_or_else(|| NOTHING.get_or_init(|| File::new("".into(), FileContent::utf8(""))))
    }

    /// Marks a part of a file as a secret, although it does not look like one.
    pub fn hide(&mut self, span: Span) {
        if let Some(file) = self.files.get_mut(span.file.0 as usize) {
            file.hidden.push(span.range());
        }
    }

    /// Records that a task of Ansible fills in this file.
    pub fn mark_template(&mut self, id: FileId, options: TemplateOptions) {
        let Some(file) = self.files.get_mut(id.0 as usize) else { return };
        // Several tasks may use it.
        let known = file.template.get_or_insert_default();
        known.keeps_line_ends |= options.keeps_line_ends;
        known.strips_indents |= options.strips_indents;
        known.has_other_signs |= options.has_other_signs;
    }

    /// Has [`Sources::hide`] marked a part of `span`?
    pub fn is_hidden(&self, span: Span) -> bool {
        let place = span.range();
        self.file(span.file).hidden.iter().any(|part| part.start < place.end && place.start < part.end)
    }

    /// The path of `id` for display.
    pub fn name(&self, id: FileId) -> &str {
        self.file(id).name()
    }

    /// The text at `span`.
    pub fn text(&self, span: Span) -> std::borrow::Cow<'_, str> {
        self.file(span.file).text(span.range())
    }

    /// `span` with the offsets that output formats give; see [`File::reported_offset`].
    pub fn reported(&self, span: Span) -> Span {
        let file = self.file(span.file);
        Span { start: file.reported_offset(span.start), end: file.reported_offset(span.end), ..span }
    }

    /// The file and the line in which `span` begins.
    pub fn line(&self, span: Span) -> (FileId, usize) {
        (span.file, self.file(span.file).line_of(span.start))
    }

    /// How many files were read.
    pub fn len(&self) -> usize {
        self.files.len()
    }

    /// True if nothing was read.
    pub fn is_empty(&self) -> bool {
        self.files.is_empty()
    }

    /// All ids, in the order of reading.
    pub fn ids(&self) -> impl Iterator<Item = FileId> + use<> {
        (0..u32::try_from(self.files.len()).unwrap_or(u32::MAX)).map(FileId)
    }
}
