//! The editor: its open documents, how it names files, and what it can show.

use std::collections::BTreeMap;

use gen_lsp_types::{Location, TextEdit, Uri, WorkspaceEdit};
use serde_json::Value;

use super::position::PositionEncoding;
use super::uri;
use kraftlint_checks::diagnostic::Edit;
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::{BYTE_ORDER_MARK, FileContent, Sources, Span, path};

/// The contents of some files, by name.
pub(super) type DocumentTexts = HashMap<String, Vec<u8>>;

/// See the module's documentation.
#[derive(Debug, Default)]
pub(super) struct Editor {
    /// The folder in which kraftlint works, as the editor writes it. Names of files are relative to it.
    pub(super) home: String,
    pub(super) encoding: PositionEncoding,
    /// It shows the other places of a finding by itself.
    pub(super) shows_related: bool,
    /// It asks for the changes of an action when the user chooses it.
    pub(super) resolves_actions: bool,
    /// It prefers plain text to Markdown.
    pub(super) wants_plain_text: bool,
    /// It tells of files that other programs change.
    pub(super) watches_files: bool,
    /// By name.
    documents: BTreeMap<String, Document>,
}

/// A file that is open in the editor and may have changes that are not saved.
#[derive(Debug)]
struct Document {
    uri: Uri,
    text: String,
    /// The file on disk when it was opened, which shows the encoding.
    disk: FileContent,
}

impl Editor {
    /// Reads what an editor says about itself in `initialize`.
    pub(super) fn new(params: &Value) -> Editor {
        let can = |pointer: &str| params.pointer(&format!("/capabilities/{pointer}"));
        let is_set = |pointer: &str| can(pointer).and_then(Value::as_bool).unwrap_or_default();
        let resolved = can("textDocument/codeAction/resolveSupport/properties").and_then(Value::as_array);
        let formats = can("textDocument/hover/contentFormat").and_then(Value::as_array);
        Editor {
            wants_plain_text: formats.and_then(|all| all.first()).is_some_and(|first| first == "plaintext"),
            encoding: PositionEncoding::chosen(can("general/positionEncodings")),
            shows_related: is_set("textDocument/publishDiagnostics/relatedInformation"),
            resolves_actions: resolved.is_some_and(|all| all.iter().any(|property| property == "edit")),
            watches_files: is_set("workspace/didChangeWatchedFiles/dynamicRegistration"),
            ..Editor::default()
        }
    }

    /// The name under which kraftlint reads the file; `None` if `uri` is not a file.
    pub(super) fn name(&self, uri: &Uri) -> Option<String> {
        let path = path::normalise(&uri::path(uri)?);
        if !self.home.is_empty()
            && let Some(rest) = path.strip_prefix(&self.home)
            && let Some(relative) = rest.strip_prefix('/')
        {
            return Some(relative.to_owned());
        }
        Some(path)
    }

    /// The URI of the file called `name`: for an open one, as the editor wrote it.
    pub(super) fn uri(&self, name: &str) -> Uri {
        let open = self.documents.get(name).map(|document| document.uri.clone());
        open.unwrap_or_else(|| uri::of(&path::join(&self.home, name)))
    }

    /// Opens a document. `disk` is the file as it was saved.
    pub(super) fn open(&mut self, name: &str, uri: Uri, text: String, disk: Vec<u8>) {
        self.documents.insert(name.to_owned(), Document { uri, text, disk: FileContent::decode(&disk) });
    }

    pub(super) fn change(&mut self, name: &str, text: String) {
        if let Some(document) = self.documents.get_mut(name) {
            document.text = text;
        }
    }

    pub(super) fn close(&mut self, name: &str) {
        self.documents.remove(name);
    }

    /// The open documents as they would be on disk.
    pub(super) fn texts(&self) -> DocumentTexts {
        self.documents.iter().map(|(name, document)| (name.clone(), document.saved())).collect()
    }

    pub(super) fn location(&self, sources: &Sources, span: Span) -> Location {
        let span = sources.origin(span);
        Location { uri: self.uri(sources.name(span.file)), range: self.encoding.range(sources, span) }
    }

    /// The changes that the editor has to make for `edits`.
    pub(super) fn changes(&self, sources: &Sources, edits: &[Edit]) -> WorkspaceEdit {
        let mut changes: std::collections::HashMap<Uri, Vec<TextEdit>> = std::collections::HashMap::new();
        for edit in edits {
            let new_text =
                kraftlint_engine::fixes::with_line_ends_of(sources.file(edit.span.file), &edit.replacement);
            let Location { uri, range } = self.location(sources, edit.span);
            let known = changes.entry(uri).or_default();
            // Two places may come from the same bytes.
            if !known.iter().any(|known| known.range == range && known.new_text == new_text) {
                known.push(TextEdit { range, new_text });
            }
        }
        WorkspaceEdit { changes: Some(changes), ..WorkspaceEdit::default() }
    }
}

impl Document {
    /// What the editor would write. It shows neither a byte order mark nor the encoding, but keeps both.
    fn saved(&self) -> Vec<u8> {
        let mark = if self.disk.byte_order_mark_len() > 0 { BYTE_ORDER_MARK } else { "" };
        let text = if self.text.starts_with(BYTE_ORDER_MARK) {
            self.text.clone()
        } else {
            [mark, &self.text].concat()
        };
        self.disk.encode(&text).unwrap_or_else(|| text.into_bytes())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_relative_to_the_folder() {
        let editor = Editor { home: "/w/a b".to_owned(), ..Editor::default() };
        for (uri, name) in
            [("file:///w/a%20b/x/c.yml", "x/c.yml"), ("file:///w/a%20bc/c.yml", "/w/a bc/c.yml")]
        {
            assert_eq!(editor.name(&uri.into()).as_deref(), Some(name));
            assert_eq!(editor.uri(name), uri.into());
        }
        assert_eq!(editor.name(&"untitled:a".into()), None);
    }

    #[test]
    fn a_document_keeps_its_encoding() {
        let saved = |disk: &[u8], text: &str| {
            let mut editor = Editor::default();
            editor.open("a", "file:///a".into(), text.to_owned(), disk.to_vec());
            editor.texts().remove("a").unwrap()
        };
        assert_eq!(saved(b"\xef\xbb\xbfa", "b"), b"\xef\xbb\xbfb");
        assert_eq!(saved(b"\xff\xfea\0", "b"), b"\xff\xfeb\0");
        assert_eq!(saved(b"\xe9", "\u{e8}"), b"\xe8");
        assert_eq!(saved(b"\xe9", "\u{4e2d}"), "\u{4e2d}".as_bytes());
        assert_eq!(saved(b"", "\u{e9}\r\n"), "\u{e9}\r\n".as_bytes());
    }
}
