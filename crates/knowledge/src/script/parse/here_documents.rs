//! Reads the text of here-documents, expands it, and passes it to their commands. Other unsplit text is expanded in the same way.

use super::Parser;
use super::messages::{CompoundCommand, goes_to_terminal_or_log};
use super::word::{Quoting, WordBuilder};
use crate::script::CommandInput;
use kraftlint_reading::text::{Slice, Text};
use std::ops::Range;

/// The context of an expansion in a here-document, where it never gives several words.
const IN_DOCUMENT: Quoting = Quoting { is_argument: false, is_quoted: true };

/// A here-document whose `<<` has been read, but not its text.
pub(super) struct PendingHereDocument {
    /// The line that ends it.
    pub(super) delimiter: String,
    /// Whether tabs at the start of a line are ignored, as with `<<-`.
    pub(super) strips_tabs: bool,
    /// Whether the delimiter is quoted, so that the shell expands nothing.
    pub(super) is_quoted: bool,
    /// The indices of the command that reads the document, and of the commands that it starts.
    pub(super) readers: Option<Range<usize>>,
}

impl Parser<'_, '_, '_> {
    /// Reads the here-documents that the last line has announced.
    pub(super) fn read_here_documents(&mut self) {
        for document in std::mem::take(&mut self.here_documents) {
            if let Some(body) = self.skip_document(&document) {
                self.add_document(document, body);
            }
        }
    }

    /// Moves past a here-document and its delimiter, and returns the range of its text. Returns `None` if the delimiter is missing.
    fn skip_document(&mut self, document: &PendingHereDocument) -> Option<Range<usize>> {
        let start = self.offset;
        while !self.rest().is_empty() {
            let line_start = self.offset;
            let line = self.rest().split('\n').next().unwrap_or("");
            self.offset = (self.offset + line.len() + 1).min(self.source.as_str().len());
            let line = line.strip_suffix('\r').unwrap_or(line);
            let line = if document.strips_tabs { line.trim_start_matches('\t') } else { line };
            if line == document.delimiter {
                return Some(start..line_start);
            }
        }
        None
    }

    /// Passes a here-document to the commands that read it, and parses it if they run it as a script.
    fn add_document(&mut self, document: PendingHereDocument, body: Range<usize>) {
        let readers = document.readers.unwrap_or_default();
        if self.state.is_unreachable() && readers.is_empty() {
            return;
        }
        let written = self.source.range(body.clone());
        let count = self.state.script.commands.len();
        self.state.read_here_script(written, document.is_quoted, self.depth);
        let is_script = self.state.script.commands.len() > count;
        self.record_document_reader(readers.clone(), written, is_script);

        if self.state.is_unrolling() || self.state.documents.is_some() {
            let text = self.expand_document(written, document.strips_tabs, document.is_quoted);
            if let Some(origin) = self.origin {
                self.state.keep_document(origin + body.start, &text);
            }
            self.set_input(readers, &CommandInput::Text(text));
        }
    }

    /// Records which command reads a here-document. If it is a script, its commands print to where their shell does.
    fn record_document_reader(&mut self, readers: Range<usize>, written: Slice<'_>, is_script: bool) {
        let state = &mut *self.state;
        match state.script.commands.get_mut(readers).and_then(<[_]>::last_mut) {
            None => state.script.items.push(written.to_text()),
            Some(reader) if !is_script => reader.reads.push(written.to_text()),
            Some(shell) if state.is_first_pass && !goes_to_terminal_or_log(shell.output, &shell.writes) => {
                state.blocks.redirected.add(CompoundCommand { span: written.span(), function: None });
            }
            Some(_) => {}
        }
    }

    /// Expands the variables and substitutions in a text, without splitting it into words or removing quotes.
    pub(super) fn expand_text(&mut self, written: Slice<'_>) -> Text {
        self.expand_document(written, false, false)
    }

    /// Returns the text of a here-document as its command receives it.
    fn expand_document(&mut self, written: Slice<'_>, strips_tabs: bool, is_quoted: bool) -> Text {
        let mut builder =
            WordBuilder { text: Text::empty_at(written.span()), start: 0, is_random: false, is_quoted: true };
        let mut inside = Parser::new(written, self.state, self.depth + 1);
        let mut starts_line = true;
        while let Some(c) = inside.peek() {
            let (at, rest) = (inside.offset, inside.rest());
            match c {
                '\t' if strips_tabs && starts_line => {
                    inside.offset += 1;
                    continue;
                }
                '$' if !is_quoted => inside.read_dollar(&mut builder, IN_DOCUMENT),
                '`' if !is_quoted => inside.read_backquote(&mut builder, IN_DOCUMENT),
                '\\' if !is_quoted
                    && rest.get(1..).is_some_and(|s| s.starts_with(['$', '`', '\\', '\n'])) =>
                {
                    inside.read_backslash(&mut builder);
                }
                _ => {
                    inside.offset +=
                        rest.find(['$', '`', '\\', '\n']).unwrap_or(rest.len()).max(c.len_utf8());
                    inside.push_source(at, inside.offset, &mut builder);
                }
            }
            starts_line = c == '\n';
        }
        builder.text
    }
}
