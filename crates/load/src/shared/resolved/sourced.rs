//! The files from which a shell or make takes variables.

use std::ops::Range;

use super::exports::{Load, LoadKind};
use super::folder::{Folder, is_on_host};
use knowledge::script::{self, Command};
use reading::by_name;
use reading::source::{FileId, Files, Sources, Span, path};
use reading::text::{HOLE, Holes as _, Text};

/// A file of the repository that a [`Load`] reads. It is not made one of the sources, because most have nothing for Compose.
pub(crate) struct SourcedFile {
    pub(crate) path: String,
    /// In the order of its lines.
    pub(crate) variables: Vec<SourcedVariable>,
    /// It may get further variables from somewhere else.
    pub(crate) loads_more: bool,
}

/// A variable that such a file sets.
pub(crate) struct SourcedVariable {
    pub(crate) name: String,
    /// The file has `export` or `set -a` for it.
    pub(crate) is_exported: bool,
    /// `None` unless its line always runs and has a plain value.
    pub(crate) literal: Option<Literal>,
}

/// A plain value, with the places of its name and of itself in the file.
pub(crate) struct Literal {
    pub(crate) value: String,
    pub(crate) places: [Range<usize>; 2],
}

impl Load {
    /// The path of its file as it is written, without an unknown folder in front. `None` if the name is unknown.
    pub(crate) fn written_path(&self, sources: &Sources) -> Option<String> {
        let Some(path) = &self.path else { return env_file_in(sources, self.place) };
        let rest = path.strip_prefix(HOLE).and_then(|rest| rest.strip_prefix('/')).unwrap_or(path);
        (!rest.has_hole() && !rest.is_empty()).then(|| rest.to_owned())
    }

    /// Its file, if that is in the repository.
    pub(crate) fn read(&self, files: &dyn Files, sources: &Sources) -> Option<SourcedFile> {
        let written = self.written_path(sources).filter(|written| !is_on_host(written))?;
        let script = sources.name(self.place.file);
        let is_from_script = self.path.as_ref().is_some_and(|path| path.starts_with(HOLE));
        let folders = if is_from_script {
            Folder::default().candidates(script)
        } else {
            self.folder.candidates(script)
        };

        let mut paths = folders.iter().map(|folder| path::join(folder, &written));
        let (bytes, path) = paths.find_map(|path| Some((files.read(&path).ok()?, path)))?;
        let mut file = SourcedFile::parse(path, &bytes, self.kind == LoadKind::Source);
        if self.path.is_none() && !prints_whole_file(&sources.text(self.place), &written) {
            file.variables.iter_mut().for_each(|variable| variable.literal = None);
        }
        Some(file)
    }
}

impl SourcedFile {
    fn parse(path: String, bytes: &[u8], removes_quotes: bool) -> SourcedFile {
        let mut file = SourcedFile { path, variables: Vec::new(), loads_more: false };
        let mut exports_all = false;
        for command in &script::parse_script(FileId(0), bytes).commands {
            file.loads_more |= loads_more(command);
            exports_all |= command.texts().eq(["set", "-a"]) || command.has_word("allexport");
            let is_exported = exports_all || command.program() == "export";
            let is_plain = is_plain_assignment(command);
            for (name, value) in &command.assignments {
                let is_literal = is_plain && (removes_quotes || !has_quotes(bytes, name));
                let literal = literal(name, value).filter(|_| is_literal);
                file.variables.push(SourcedVariable { name: name.to_string(), is_exported, literal });
            }
            if let Some(name) = assigned_by_make(command) {
                file.variables.push(SourcedVariable { name: name.to_owned(), is_exported, literal: None });
            }
        }
        file
    }
}

fn is_plain_assignment(command: &Command) -> bool {
    matches!(command.program(), "" | "export")
        && !command.is_conditional
        && script::subshells_of(command).is_empty()
}

fn literal(name: &Text, value: &Text) -> Option<Literal> {
    let text = value.known()?.trim_end_matches('\r');
    Some(Literal { value: text.to_owned(), places: [name.span().range(), value.span().range()] })
}

/// Only a shell that reads the file itself takes them away.
fn has_quotes(bytes: &[u8], name: &Text) -> bool {
    let line = bytes.iter().skip(name.span().range().end).take_while(|byte| **byte != b'\n');
    line.copied().any(|byte| matches!(byte, b'"' | b'\''))
}

/// `A` in `A = b` and `export A ?= b`.
fn assigned_by_make(command: &Command) -> Option<&str> {
    let mut words = command.texts().skip_while(|word| *word == "export");
    let name = words.next()?;
    matches!(words.next()?, "=" | ":=" | "?=" | "+=").then_some(name)
}

fn loads_more(command: &Command) -> bool {
    matches!(command.program(), "." | "source" | "eval" | "include" | "-include")
        || command.is_export && command.words.iter().any(|word| word.text.slice().is_all_hole())
}

/// `prod.env` in `export $(cat prod.env)`.
fn env_file_in(sources: &Sources, command: Span) -> Option<String> {
    let text = sources.text(command);
    let is_file = |word: &&str| by_name::is_env_file(word) && word.contains('.') && !word.contains('$');
    words_in(&text).find(is_file).map(str::to_owned)
}

/// Does the substitution in this command give all variables of `file`? Filtering out comments is all it may do.
fn prints_whole_file(command: &str, file: &str) -> bool {
    let is_harmless = |word: &str| {
        matches!(word, "" | "$" | "cat" | "eval" | "export" | "xargs" | "-v" | "^#" | "#") || word == file
    };
    words_in(command).all(|word| is_harmless(word) || word.ends_with("grep") && command.contains(" -v "))
}

fn words_in(command: &str) -> impl Iterator<Item = &str> {
    command.split(|c: char| c.is_whitespace() || "()<|\"'`".contains(c))
}
