//! The files from which a shell or make takes variables.

use std::cell::RefCell;
use std::ops::Range;
use std::rc::Rc;

use super::exports::{LoadKind, VariableImport};
use super::working_directory::{ShellDirectory, is_on_host};
use crate::shared::files::full_of_nuls::FullOfNuls;
use kraftlint_knowledge::script::makefile::{self, MakeAssignment, MakeLine};
use kraftlint_knowledge::script::{self, Command};
use kraftlint_reading::by_name;
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::{FileId, Files, Sources, Span, path};
use kraftlint_reading::text::{HOLE, Holes as _, Text};

/// A file of the repository that a [`VariableImport`] reads. It is not made one of the sources, because most have nothing for Compose.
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
    pub(crate) literal: Option<SourcedValue>,
}

/// A plain value, with the places of its name and of itself in the file.
pub(crate) struct SourcedValue {
    pub(crate) value: String,
    pub(crate) places: [Range<usize>; 2],
}

impl VariableImport {
    /// The path of its file as it is written, without an unknown folder in front. `None` if the name is unknown.
    pub(crate) fn written_path(&self, sources: &Sources) -> Option<String> {
        let Some(path) = &self.path else { return env_file_in(sources, self.place) };
        let rest = path.strip_prefix(HOLE).and_then(|rest| rest.strip_prefix('/')).unwrap_or(path);
        (!rest.has_hole() && !rest.is_empty()).then(|| rest.to_owned())
    }

    /// The name of its file, without the folder. It may have holes.
    pub(crate) fn file_name(&self, sources: &Sources) -> Option<String> {
        let written = self.path.clone().or_else(|| self.written_path(sources))?;
        Some(path::file_name(&written).to_owned())
    }

    /// The paths that its file may have, the likeliest first. One on a host stays as it is.
    pub(crate) fn possible_paths(&self, sources: &Sources) -> Vec<String> {
        let Some(written) = self.written_path(sources) else { return Vec::new() };
        if is_on_host(&written) {
            return vec![written];
        }
        let script = sources.name(self.place.file);
        let is_from_script = self.path.as_ref().is_some_and(|path| path.starts_with(HOLE));
        let folders = if is_from_script {
            ShellDirectory::default().candidates(script)
        } else {
            self.folder.candidates(script)
        };
        folders.iter().map(|folder| path::join(folder, &written)).collect()
    }

    fn reading(&self, sources: &Sources) -> Reading {
        if self.kind == LoadKind::Source {
            return Reading::WithoutQuotes;
        }
        match self.written_path(sources) {
            _ if self.kind == LoadKind::Verbatim => Reading::ByMake,
            _ if self.path.is_some() => Reading::AsWritten,
            Some(file) if prints_whole_file(&sources.text(self.place), &file) => Reading::AsWritten,
            _ => Reading::Filtered,
        }
    }
}

/// What a load makes of the values in its file.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Reading {
    WithoutQuotes,
    /// make keeps the quotes, and passes them on.
    ByMake,
    /// What happens to the quotes depends on the rest of the makefile, or on the command around `$(cat FILE)`.
    AsWritten,
    /// They go through a program that may change them.
    Filtered,
}

/// A file, or `None` if it is not in the repository.
type Found = Option<Rc<SourcedFile>>;

/// The files of all loads. Each is parsed once, however many commands load it.
pub(crate) struct SourcedFiles<'f> {
    files: &'f dyn Files,
    sources: &'f Sources,
    full_of_nuls: &'f FullOfNuls,
    by_place: RefCell<HashMap<(Span, Option<String>), Found>>,
    by_path: RefCell<HashMap<(String, Reading), Found>>,
}

impl<'f> SourcedFiles<'f> {
    pub(crate) fn new(
        files: &'f dyn Files,
        sources: &'f Sources,
        full_of_nuls: &'f FullOfNuls,
    ) -> SourcedFiles<'f> {
        SourcedFiles {
            files,
            sources,
            full_of_nuls,
            by_place: RefCell::default(),
            by_path: RefCell::default(),
        }
    }

    /// The file of a load, if that is in the repository.
    pub(crate) fn read(&self, load: &VariableImport) -> Found {
        // One `include` may name several files.
        let key = (load.place, load.path.clone());
        self.by_place.borrow_mut().entry(key).or_insert_with(|| self.find(load)).clone()
    }

    fn find(&self, load: &VariableImport) -> Found {
        let reading = load.reading(self.sources);
        if is_on_host(&load.written_path(self.sources)?) {
            return None;
        }
        load.possible_paths(self.sources).into_iter().find_map(|path| {
            let parse = || {
                let content = self.files.content(&path).ok()?;
                self.full_of_nuls.note(&path, &content);
                Some(Rc::new(SourcedFile::parse(path.clone(), content.as_str(), reading)))
            };
            self.by_path.borrow_mut().entry((path.clone(), reading)).or_insert_with(parse).clone()
        })
    }
}

impl SourcedFile {
    fn parse(path: String, source: &str, reading: Reading) -> SourcedFile {
        let mut file = SourcedFile { path, variables: Vec::new(), loads_more: false };
        let mut exports_all = false;
        let text = script::text_of(FileId(0), source);
        let lines = makefile::lines(text.slice());
        for command in &script::parse_script(FileId(0), source).commands {
            file.loads_more |= loads_more(command);
            exports_all |= command.texts().eq(["set", "-a"]) || command.has_word("allexport");
            let is_exported = exports_all || command.program() == "export";
            let is_plain = is_plain_assignment(command) && reading != Reading::Filtered;
            let of_make = assignment_of_make(&lines, command);
            for (name, value) in &command.assignments {
                let literal = match reading {
                    _ if !is_plain => None,
                    Reading::ByMake if has_quotes(source, name) => {
                        of_make.as_ref().and_then(|own| literal(name, &own.value))
                    }
                    Reading::AsWritten if has_quotes(source, name) => None,
                    _ => literal(name, value),
                };
                file.variables.push(SourcedVariable { name: name.to_string(), is_exported, literal });
            }
            // `A = b` and `A ?= b` are no assignments for a shell.
            if let Some(own) = of_make.filter(|_| command.assignments.is_empty()) {
                file.variables.push(SourcedVariable {
                    name: own.name.as_str().into(),
                    is_exported,
                    literal: None,
                });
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

fn literal(name: &Text, value: &Text) -> Option<SourcedValue> {
    let text = value.known()?.trim_end_matches('\r');
    Some(SourcedValue { value: text.to_owned(), places: [name.span().range(), value.span().range()] })
}

/// The assignment that make reads where `command` begins, among the `lines` of its file.
fn assignment_of_make<'c>(lines: &[MakeLine<'c>], command: &Command) -> Option<MakeAssignment<'c>> {
    let line = lines.get(lines.partition_point(|line| line.text.span().end <= command.span.start))?;
    makefile::assignment(line.text).filter(|found| command.span.contains(found.name.span()))
}

/// Whether the value behind this `name` has quotes. Only a shell that reads the file itself removes them.
fn has_quotes(source: &str, name: &Text) -> bool {
    let mut line = source.bytes().skip(name.span().range().end).take_while(|byte| *byte != b'\n');
    line.any(|byte| matches!(byte, b'"' | b'\''))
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
