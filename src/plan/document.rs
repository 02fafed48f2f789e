//! Compares the two revisions of a file, apart from its comments.

use std::borrow::Cow;
use std::ops::Range;

use super::difference::PlanLocation;
use kraftlint_model::diff::node_inputs::{InputContent, InputFile};
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::{FileEncoding, Sources, Span, path};
use kraftlint_reading::text::Text;
use kraftlint_reading::words::contains_any;
use kraftlint_reading::{comment_signs, comments};

/// The kinds of files whose comments are known. In any other, such as one with a password, each byte counts.
const WITH_COMMENTS: [&str; 19] = [
    "Containerfile",
    "Dockerfile",
    "bash",
    "cfg",
    "conf",
    "config",
    "container",
    "env",
    "hcl",
    "hosts",
    "ini",
    "properties",
    "py",
    "service",
    "sh",
    "tf",
    "xml",
    "yaml",
    "yml",
];

/// A file, or a text that becomes one.
#[derive(Clone, Copy)]
pub(super) struct ComparedDocument<'d> {
    sources: &'d Sources,
    /// It tells the format.
    name: &'d str,
    body: Body<'d>,
}

#[derive(Clone, Copy)]
enum Body<'d> {
    File(&'d InputFile),
    Text(&'d Text),
}

/// A line that counts.
pub(super) struct ComparedLine {
    pub(super) code: Vec<u8>,
    /// Where it is in its document, without the indent; `None` for a binary file, which is one line, and for the encoding.
    range: Option<Range<usize>>,
}

impl<'d> ComparedDocument<'d> {
    pub(super) fn file(sources: &'d Sources, file: &'d InputFile) -> ComparedDocument<'d> {
        ComparedDocument { sources, name: &file.name, body: Body::File(file) }
    }

    /// `None` unless the part `name` is a file.
    pub(super) fn of(
        sources: &'d Sources,
        name: &'d str,
        content: &'d InputContent,
    ) -> Option<ComparedDocument<'d>> {
        match content {
            InputContent::File(file) => Some(ComparedDocument::file(sources, file)),
            InputContent::Text(text) => Some(ComparedDocument { sources, name, body: Body::Text(text) }),
            _ => None,
        }
    }

    pub(super) fn as_str(self) -> &'d str {
        match self.body {
            Body::File(file) => file.content.as_str(),
            Body::Text(text) => text.as_str(),
        }
    }

    pub(super) fn bytes(self) -> &'d [u8] {
        self.as_str().as_bytes()
    }

    fn encoding(self) -> FileEncoding {
        if let Body::File(file) = self.body { file.content.encoding() } else { FileEncoding::Utf8 }
    }

    /// All of it, if it is among the sources.
    pub(super) fn whole(self) -> Option<Span> {
        self.span_of(0..self.bytes().len())
    }

    pub(super) fn span(self, line: &ComparedLine) -> Option<Span> {
        self.span_of(line.range.clone()?)
    }

    fn span_of(self, range: Range<usize>) -> Option<Span> {
        match self.body {
            Body::File(file) => Some(Span::new(file.id?, range)),
            Body::Text(text) => Some(text.slice().range(range).span()),
        }
    }

    pub(super) fn place(self, line: &ComparedLine) -> PlanLocation {
        if let Some(span) = self.span(line) {
            return PlanLocation::of(self.sources, span);
        }
        let before = line.range.as_ref().and_then(|range| self.bytes().get(..range.start));
        let line = before.map(|before| before.split(|byte| *byte == b'\n').count());
        PlanLocation { file: self.name.to_owned(), line, is_earlier: false }
    }

    /// The lines that a program reads.
    pub(super) fn lines(self) -> Vec<ComparedLine> {
        let text = self.as_str();
        if matches!(self.body, Body::File(file) if file.content.is_binary()) {
            return vec![ComparedLine { code: text.into(), range: None }];
        }
        let format = self.format(text);
        let code = format
            .map_or(Cow::Borrowed(text), |format| comments::blank_comments(&format!(".{format}"), text));

        let (mut lines, mut start) = (Vec::new(), 0);
        for (written, code) in text.split('\n').zip(code.split('\n')) {
            let is_exact = format.is_none() || (start == 0 && written.starts_with("#!"));
            let code = if is_exact { written } else { code.trim_end() };
            if (is_exact || !code.is_empty()) && !self.is_ignore_in_template(written) {
                let range = start + code.len() - code.trim_start().len()..start + code.len();
                lines.push(ComparedLine { code: code.into(), range: Some(range) });
            }
            start += written.len() + 1;
        }

        if format == Some("properties")
            && self.name.contains("properties")
            && !lines.iter().any(|line| line.code.ends_with(b"\\"))
        {
            lines.order_by(|a, b| a.key().cmp(b.key()));
        }
        // The same text in UTF-16 is a change, too.
        if self.encoding().is_utf16() {
            lines.push(ComparedLine { code: format!("{:?}", self.encoding()).into(), range: None });
        }
        lines
    }

    fn is_ignore_in_template(self, line: &str) -> bool {
        let is_ours =
            comment_signs::split_directive(line.trim()).is_some_and(|(signs, _)| signs.open == "{#");
        is_ours && matches!(self.body, Body::File(_))
    }

    /// The extension that stands for its kind of comments. A template has it before its own.
    fn format(self, text: &str) -> Option<&'d str> {
        let named = path::file_name(self.name).rsplit('.').find(|part| WITH_COMMENTS.contains(part));
        match named {
            // Pods often have a checksum of all that such a template prints.
            _ if text.contains("{{") && contains_any(text, &["kind: ConfigMap", "kind: Secret"]) => None,
            // For Kustomize, Docker and systemd, only a whole line is a comment.
            Some("env") => Some("properties"),
            None if text.starts_with("#!") || text.contains("_OPTS=") => Some("sh"),
            None | Some("conf" | "config") if text.contains("LoginModule") => Some("jaas"),
            named => named,
        }
    }

    /// The first place at which this revision differs from the `earlier` one.
    pub(super) fn difference_from(self, earlier: ComparedDocument<'_>) -> Option<PlanLocation> {
        if self.bytes() == earlier.bytes() && self.encoding() == earlier.encoding() {
            return None;
        }
        Some(match first_difference(&earlier.lines(), &self.lines())? {
            LineEdit::Removed(line) => earlier.place(line).earlier(),
            LineEdit::Written(line) => self.place(line),
        })
    }
}

impl ComparedLine {
    /// That of a property. Only the order of lines with the same key counts.
    fn key(&self) -> &[u8] {
        self.code.trim_ascii_start().split(|byte| b"=: \t".contains(byte)).next().unwrap_or_default()
    }
}

/// A line that only one revision has.
pub(super) enum LineEdit<'l> {
    Removed(&'l ComparedLine),
    Written(&'l ComparedLine),
}

pub(super) fn first_difference<'l>(old: &'l [ComparedLine], new: &'l [ComparedLine]) -> Option<LineEdit<'l>> {
    let is_same = |(old, new): &(&ComparedLine, &ComparedLine)| old.code == new.code;
    let start = old.iter().zip(new).take_while(is_same).count();
    let end = old.iter().rev().zip(new.iter().rev()).take_while(is_same).count();

    if new.len() < old.len() && start + end >= new.len() {
        return old.get(start).map(LineEdit::Removed);
    }
    new.get(start).map(LineEdit::Written)
}
