//! A file that was read: its text, its line numbers, and what loading has recorded about it.

use std::borrow::Cow;
use std::ops::Range;
use std::sync::{Arc, LazyLock, OnceLock};

use memchr::memmem::Finder;

use super::rendering::Rendering;
use crate::source::{DIRECTIVE_PREFIX, FileContent, FileEncoding, stand_in};

/// One file that was read.
#[derive(Debug)]
pub struct File {
    name: Arc<str>,
    content: FileContent,
    /// The offset of each line, computed on first use.
    line_starts: OnceLock<Vec<u32>>,
    /// The byte ranges that output must treat as secrets.
    pub(super) hidden: Vec<Range<usize>>,
    pub(super) rendering: Option<Box<Rendering>>,
    /// Whether this file is the template or the variant of a rendered file.
    pub(super) is_rendering_input: bool,
    /// Set if an Ansible task uses this file as a template, whatever its name is.
    pub(crate) template: Option<TemplateOptions>,
}

/// The options with which an Ansible task deviates from the default way to render a Jinja template.
#[derive(Debug, Clone, Copy, Default)]
pub struct TemplateOptions {
    /// `trim_blocks` may be off.
    pub keeps_line_ends: bool,
    /// `lstrip_blocks` may be on.
    pub strips_indents: bool,
    /// `comment_start_string` or `comment_end_string` is set.
    pub has_custom_comment_delimiters: bool,
}

impl File {
    pub(super) fn new(name: Arc<str>, content: FileContent) -> File {
        let mut hidden = Vec::new();
        // In UTF-16 without a byte order mark, the NUL bytes keep secrets from being recognised, so the whole file is hidden.
        if content.looks_like_unmarked_utf16() {
            hidden.push(0..content.bytes().len());
        }
        File {
            name,
            content,
            line_starts: OnceLock::new(),
            hidden,
            rendering: None,
            is_rendering_input: false,
            template: None,
        }
    }

    /// Returns the inputs of this file if it was generated, for example by Helm or Kustomize.
    ///
    /// [`Sources::origin`](super::Sources::origin) maps a span in such a file to the user's files.
    pub fn rendering(&self) -> Option<&Rendering> {
        self.rendering.as_deref()
    }

    /// Returns `true` if an Ansible task uses this file as a template.
    pub fn is_ansible_template(&self) -> bool {
        self.template.is_some()
    }

    /// Returns the byte ranges that are marked as secrets, such as by [`Sources::hide`](super::Sources::hide).
    pub fn hidden(&self) -> &[Range<usize>] {
        &self.hidden
    }

    /// Returns the path for display: relative to the working directory, with `/`.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Returns the text, including a byte order mark.
    pub fn as_str(&self) -> &str {
        self.content.as_str()
    }

    /// Returns the text in UTF-8, whatever the encoding on disk is.
    pub fn bytes(&self) -> &[u8] {
        self.content.bytes()
    }

    /// Returns `true` if the file mentions `kraftlint`. This quickly rules out directives in nearly every file.
    pub fn may_have_directive(&self) -> bool {
        // The colon is optional here, because a directive that lacks it is reported.
        static FINDER: LazyLock<Finder<'_>> =
            LazyLock::new(|| Finder::new(DIRECTIVE_PREFIX.trim_end_matches(':')));
        FINDER.find(self.bytes()).is_some()
    }

    /// Returns the decoded content, which is cheap to clone.
    pub fn content(&self) -> &FileContent {
        &self.content
    }

    /// Returns the encoding of the file on disk.
    pub fn encoding(&self) -> FileEncoding {
        self.content.encoding()
    }

    /// Returns the offset at which the 0-based `line` starts, after any byte order mark, or the end of the file if there is no such line.
    pub fn line_start(&self, line: usize) -> usize {
        let start = self.lines().get(line).map_or(self.bytes().len(), |start| *start as usize);
        start.max(self.content.byte_order_mark_len())
    }

    /// Returns the byte offset that output formats report for `offset`. A [`stand_in`] counts as the one byte that it is on disk.
    pub fn reported_offset(&self, offset: u32) -> u32 {
        if self.encoding() != FileEncoding::InvalidUtf8 {
            return offset;
        }
        let stand_ins = self.text(0..offset as usize).matches(stand_in::is_stand_in).count();
        offset - u32::try_from(stand_ins * (stand_in::LEN - 1)).unwrap_or(0)
    }

    /// Returns the offsets at which lines start. LF, CR and CRLF end a line.
    pub fn lines(&self) -> &[u32] {
        self.line_starts.get_or_init(|| find_line_starts(self.bytes()))
    }

    /// Returns the 0-based line that contains the byte at `offset`.
    pub fn line_of(&self, offset: u32) -> usize {
        self.lines().partition_point(|start| *start <= offset).saturating_sub(1)
    }

    /// Returns the 1-based line and column of the byte at `offset`. The column counts characters, without a byte order mark.
    pub fn position(&self, offset: u32) -> (usize, usize) {
        let line = self.line_of(offset);
        (line + 1, self.text(self.line_start(line)..offset as usize).chars().count() + 1)
    }

    /// Returns the text in `range`, which is clamped to the file.
    pub fn text(&self, range: Range<usize>) -> Cow<'_, str> {
        let end = range.end.min(self.bytes().len());
        let bytes = self.bytes().get(range.start.min(end)..end).unwrap_or_default();
        String::from_utf8_lossy(bytes)
    }
}

fn find_line_starts(text: &[u8]) -> Vec<u32> {
    let mut starts = vec![0];
    for offset in memchr::memchr2_iter(b'\n', b'\r', text) {
        // In CRLF, the second byte ends the line.
        if !matches!(text.get(offset..offset + 2), Some(b"\r\n")) {
            starts.push(u32::try_from(offset + 1).unwrap_or(u32::MAX));
        }
    }
    starts
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lf_cr_and_crlf_each_end_one_line() {
        assert_eq!(find_line_starts(b"a\nb\rc\r\nd"), [0, 2, 4, 7]);
    }
}
