//! [`Sources`], the table of all files that a run has read.

mod file;
mod rendered;
mod rendering;

use std::borrow::Cow;
use std::sync::{Arc, OnceLock};

pub use file::{File, TemplateOptions};
pub use rendered::record_extracted_file;
pub use rendering::{RenderedOrigin, Rendering};

use super::{FileContent, FileId, Span};
use crate::hash::HashMap;

/// Every file that was read in this run.
#[derive(Debug, Default)]
pub struct Sources {
    files: Vec<File>,
    by_name: HashMap<Arc<str>, FileId>,
}

impl Sources {
    /// Decodes and adds a file. If a file with that name exists, returns its id instead.
    pub fn add(&mut self, name: &str, bytes: impl Into<Vec<u8>>) -> FileId {
        self.find(name).unwrap_or_else(|| self.share(name, FileContent::decode(&bytes.into())))
    }

    /// Like [`Sources::add`], but takes content that is already decoded.
    pub fn share(&mut self, name: &str, content: FileContent) -> FileId {
        if let Some(id) = self.find(name) {
            return id;
        }
        let name: Arc<str> = name.into();
        let id = self.push(File::new(Arc::clone(&name), content));
        self.by_name.insert(name, id);
        id
    }

    /// Returns the file that was added under `name`, if any.
    pub fn find(&self, name: &str) -> Option<FileId> {
        self.by_name.get(name).copied()
    }

    /// Returns the file with this `id`, or an empty file if the id is unknown.
    pub fn file(&self, id: FileId) -> &File {
        static EMPTY_FILE: OnceLock<File> = OnceLock::new();
        self.files
            .get(id.0 as usize)
            .unwrap_or_else(|| EMPTY_FILE.get_or_init(|| File::new("".into(), FileContent::utf8(""))))
    }

    /// Marks a part of a file as a secret, although it does not look like one.
    pub fn hide(&mut self, span: Span) {
        if let Some(file) = self.file_mut(span.file) {
            file.hidden.push(span.range());
        }
    }

    /// Records that an Ansible task uses this file as a template. If several tasks use it, their options are merged.
    pub fn mark_template(&mut self, id: FileId, options: TemplateOptions) {
        let Some(file) = self.file_mut(id) else { return };
        let merged = file.template.get_or_insert_default();
        merged.keeps_line_ends |= options.keeps_line_ends;
        merged.strips_indents |= options.strips_indents;
        merged.has_custom_comment_delimiters |= options.has_custom_comment_delimiters;
    }

    /// Returns `true` if `span` overlaps a range that is marked as a secret.
    pub fn is_hidden(&self, span: Span) -> bool {
        let range = span.range();
        self.file(span.file).hidden.iter().any(|secret| secret.start < range.end && range.start < secret.end)
    }

    /// Returns the path of a file for display.
    pub fn name(&self, id: FileId) -> &str {
        self.file(id).name()
    }

    /// Returns the text at `span`.
    pub fn text(&self, span: Span) -> Cow<'_, str> {
        self.file(span.file).text(span.range())
    }

    /// Returns `span` with the offsets that output formats report; see [`File::reported_offset`].
    pub fn reported(&self, span: Span) -> Span {
        let file = self.file(span.file);
        Span { start: file.reported_offset(span.start), end: file.reported_offset(span.end), ..span }
    }

    /// Returns the file and the 0-based line in which `span` begins.
    pub fn line(&self, span: Span) -> (FileId, usize) {
        (span.file, self.file(span.file).line_of(span.start))
    }

    /// Returns the number of files.
    pub fn len(&self) -> usize {
        self.files.len()
    }

    /// Returns `true` if no file was read.
    pub fn is_empty(&self) -> bool {
        self.files.is_empty()
    }

    /// Returns the ids of all files, in the order in which they were added.
    pub fn ids(&self) -> impl Iterator<Item = FileId> + use<> {
        (0..u32::try_from(self.files.len()).unwrap_or(u32::MAX)).map(FileId)
    }

    fn file_mut(&mut self, id: FileId) -> Option<&mut File> {
        self.files.get_mut(id.0 as usize)
    }

    /// Appends `file` without registering its name.
    fn push(&mut self, file: File) -> FileId {
        let id = FileId(u32::try_from(self.files.len()).unwrap_or(u32::MAX));
        self.files.push(file);
        id
    }
}

/// Adds the file `id` of `donor` to `sources`, along with the ranges that are marked as secrets. Returns its id in `sources`.
pub fn adopt_file(sources: &mut Sources, donor: &Sources, id: FileId) -> FileId {
    let file = donor.file(id);
    let new_id =
        sources.find(file.name()).unwrap_or_else(|| sources.share(file.name(), file.content().clone()));
    for secret in file.hidden() {
        sources.hide(Span::new(new_id, secret.clone()));
    }
    new_id
}
