//! Finds and parses the files from which a shell or make loads variables, as in `source prod.env` or `include .env`.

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

/// A file of the repository that a [`VariableImport`] loads.
///
/// It is not added to the [`Sources`], because most such files have no variables for Compose.
pub(crate) struct SourcedFile {
    pub(crate) path: String,
    /// The assignments, in the order of the file.
    pub(crate) variables: Vec<SourcedVariable>,
    /// The file may itself load variables from elsewhere, for example with `source` or `eval`.
    pub(crate) loads_more: bool,
}

/// An assignment in a [`SourcedFile`].
pub(crate) struct SourcedVariable {
    pub(crate) name: String,
    /// The file exports the variable, with `export` or `set -a`.
    pub(crate) is_exported: bool,
    /// The value, if the assignment always runs and the value that arrives is known.
    pub(crate) literal: Option<SourcedValue>,
}

/// The literal value of a [`SourcedVariable`].
pub(crate) struct SourcedValue {
    pub(crate) value: String,
    /// The byte range of the variable's name in the file.
    pub(crate) name_range: Range<usize>,
    /// The byte range of the value in the file.
    pub(crate) value_range: Range<usize>,
}

impl VariableImport {
    /// Returns the path of the loaded file without an unknown leading folder: `prod.env` for `"$DIR/prod.env"`.
    ///
    /// Returns `None` if any other part of the path is unknown.
    pub(crate) fn written_path(&self, sources: &Sources) -> Option<String> {
        let Some(path) = &self.path else { return env_file_in(sources, self.place) };
        let rest = path.strip_prefix(HOLE).and_then(|rest| rest.strip_prefix('/')).unwrap_or(path);
        (!rest.has_hole() && !rest.is_empty()).then(|| rest.to_owned())
    }

    /// Returns the name of the loaded file without its folder. The name may have holes.
    pub(crate) fn file_name(&self, sources: &Sources) -> Option<String> {
        let written = self.path.clone().or_else(|| self.written_path(sources))?;
        Some(path::file_name(&written).to_owned())
    }

    /// Returns the paths that the loaded file may have, the most likely first. A path on a host is returned unchanged.
    pub(crate) fn possible_paths(&self, sources: &Sources) -> Vec<String> {
        let Some(written) = self.written_path(sources) else { return Vec::new() };
        if is_on_host(&written) {
            return vec![written];
        }

        let script = sources.name(self.place.file);
        // An unknown leading folder is usually derived from the script's location, so the working directory does not matter.
        let has_unknown_base = self.path.as_ref().is_some_and(|path| path.starts_with(HOLE));
        let folders = if has_unknown_base {
            ShellDirectory::default().candidate_folders(script)
        } else {
            self.folder.candidate_folders(script)
        };
        folders.iter().map(|folder| path::join(folder, &written)).collect()
    }

    fn value_handling(&self, sources: &Sources) -> ValueHandling {
        match self.kind {
            LoadKind::Source => ValueHandling::QuotesRemoved,
            LoadKind::Verbatim => ValueHandling::QuotesKept,
            // Lines with a path come from make's `include`, and those without one from a command such as `export $(cat FILE)`.
            LoadKind::Lines if self.path.is_some() => ValueHandling::QuotesUncertain,
            LoadKind::Lines => match self.written_path(sources) {
                Some(file) if prints_whole_file(&sources.text(self.place), &file) => {
                    ValueHandling::QuotesUncertain
                }
                _ => ValueHandling::Filtered,
            },
        }
    }
}

/// What a load does to the values in its file.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum ValueHandling {
    /// A shell or systemd removes the quotes.
    QuotesRemoved,
    /// make keeps the quotes, and passes them on.
    QuotesKept,
    /// What happens to the quotes depends on the rest of the makefile, or on the command around `$(cat FILE)`.
    QuotesUncertain,
    /// The values go through a program that may change them.
    Filtered,
}

/// A parsed file, or `None` if it is not in the repository.
type FileLookup = Option<Rc<SourcedFile>>;

/// A cache of loaded files, so that a file is not parsed again for each command that loads it.
pub(crate) struct SourcedFiles<'f> {
    files: &'f dyn Files,
    sources: &'f Sources,
    full_of_nuls: &'f FullOfNuls,
    /// The key is the span and the path of a load, since one `include` may name several files.
    by_load: RefCell<HashMap<(Span, Option<String>), FileLookup>>,
    by_path: RefCell<HashMap<(String, ValueHandling), FileLookup>>,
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
            by_load: RefCell::default(),
            by_path: RefCell::default(),
        }
    }

    /// Returns the file that `load` reads, if it is in the repository.
    pub(crate) fn read(&self, load: &VariableImport) -> FileLookup {
        let key = (load.place, load.path.clone());
        self.by_load.borrow_mut().entry(key).or_insert_with(|| self.find(load)).clone()
    }

    fn find(&self, load: &VariableImport) -> FileLookup {
        let handling = load.value_handling(self.sources);
        if is_on_host(&load.written_path(self.sources)?) {
            return None;
        }
        load.possible_paths(self.sources).into_iter().find_map(|path| {
            let mut cache = self.by_path.borrow_mut();
            cache.entry((path.clone(), handling)).or_insert_with(|| self.open(path, handling)).clone()
        })
    }

    fn open(&self, path: String, handling: ValueHandling) -> FileLookup {
        let content = self.files.content(&path).ok()?;
        self.full_of_nuls.record_if_affected(&path, &content);
        Some(Rc::new(SourcedFile::parse(path, content.as_str(), handling)))
    }
}

impl SourcedFile {
    /// Parses `source` both as a shell script and as a makefile, since either program may load it.
    fn parse(path: String, source: &str, handling: ValueHandling) -> SourcedFile {
        // The file has no id of its own, and only the byte ranges of its spans are kept.
        const PLACEHOLDER_ID: FileId = FileId(0);

        let text = script::text_of(PLACEHOLDER_ID, source);
        let make_lines = makefile::lines(text.slice());
        let mut file = SourcedFile { path, variables: Vec::new(), loads_more: false };
        let mut exports_all = false;

        for command in &script::parse_script(PLACEHOLDER_ID, source).commands {
            file.loads_more |= loads_variables(command);
            exports_all |= command.texts().eq(["set", "-a"]) || command.has_word("allexport");
            let is_exported = exports_all || command.program() == "export";
            let has_known_values =
                is_unconditional_assignment(command) && handling != ValueHandling::Filtered;
            let make_assignment = make_assignment_at(&make_lines, command);

            for (name, value) in &command.assignments {
                let literal = match handling {
                    _ if !has_known_values => None,
                    // The shell parser removes the quotes in `A="b"`, so the value has to come from the make parser.
                    ValueHandling::QuotesKept if has_quotes(source, name) => {
                        make_assignment.as_ref().and_then(|assignment| literal_value(name, &assignment.value))
                    }
                    ValueHandling::QuotesUncertain if has_quotes(source, name) => None,
                    _ => literal_value(name, value),
                };
                file.variables.push(SourcedVariable { name: name.to_string(), is_exported, literal });
            }

            // `A = b` and `A ?= b` are assignments for make, but not for a shell.
            if command.assignments.is_empty()
                && let Some(assignment) = make_assignment
            {
                let name = assignment.name.as_str().into();
                file.variables.push(SourcedVariable { name, is_exported, literal: None });
            }
        }
        file
    }
}

/// Returns `true` for `A=b` or `export A=b` outside conditions and subshells.
fn is_unconditional_assignment(command: &Command) -> bool {
    matches!(command.program(), "" | "export")
        && !command.is_conditional
        && script::subshells_of(command).is_empty()
}

/// Returns `value` without a trailing carriage return, or `None` if a part of it is unknown.
fn literal_value(name: &Text, value: &Text) -> Option<SourcedValue> {
    let text = value.known_str()?.trim_end_matches('\r');
    Some(SourcedValue {
        value: text.to_owned(),
        name_range: name.span().range(),
        value_range: value.span().range(),
    })
}

/// Returns the assignment that make reads where `command` begins. `lines` are those of the command's file.
fn make_assignment_at<'c>(lines: &[MakeLine<'c>], command: &Command) -> Option<MakeAssignment<'c>> {
    let line = lines.get(lines.partition_point(|line| line.text.span().end <= command.span.start))?;
    makefile::parse_make_assignment(line.text)
        .filter(|assignment| command.span.contains(assignment.name.span()))
}

/// Returns `true` if the rest of the line after the variable `name` contains a quote.
fn has_quotes(source: &str, name: &Text) -> bool {
    let mut line = source.bytes().skip(name.span().range().end).take_while(|byte| *byte != b'\n');
    line.any(|byte| matches!(byte, b'"' | b'\''))
}

/// Returns `true` if `command` loads variables from elsewhere, as `source FILE` and `export $(cat FILE)` do.
fn loads_variables(command: &Command) -> bool {
    matches!(command.program(), "." | "source" | "eval" | "include" | "-include")
        || (command.is_export && command.words.iter().any(|word| word.text.slice().is_all_hole()))
}

/// Returns the env file that a command names, such as `prod.env` in `export $(cat prod.env)`.
fn env_file_in(sources: &Sources, command: Span) -> Option<String> {
    let text = sources.text(command);
    let is_file = |word: &&str| by_name::is_env_file(word) && word.contains('.') && !word.contains('$');
    split_words(&text).find(is_file).map(str::to_owned)
}

/// Returns `true` if the substitution in `command` prints all variables of `file`, and at most filters out comments.
fn prints_whole_file(command: &str, file: &str) -> bool {
    const HARMLESS_WORDS: [&str; 9] = ["", "$", "cat", "eval", "export", "xargs", "-v", "^#", "#"];

    split_words(command).all(|word| {
        let is_inverted_grep = word.ends_with("grep") && command.contains(" -v ");
        HARMLESS_WORDS.contains(&word) || word == file || is_inverted_grep
    })
}

/// Splits a command at whitespace, quotes, parentheses, `<` and `|`. Adjacent separators give empty words.
fn split_words(command: &str) -> impl Iterator<Item = &str> {
    command.split(|c: char| c.is_whitespace() || "()<|\"'`".contains(c))
}

#[cfg(test)]
mod tests {
    use super::prints_whole_file;

    #[test]
    fn only_comments_may_be_filtered_out() {
        assert!(prints_whole_file("export $(grep -v '^#' .env | xargs)", ".env"));
        assert!(!prints_whole_file("export $(grep KAFKA .env)", ".env"));
    }
}
