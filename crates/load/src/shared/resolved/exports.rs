//! Follows what a shell exports, to tell which variables reach each of its commands.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use super::folder::Folder;
use knowledge::script::{Command, Word};
use reading::source::{Span, path};
use reading::text::Text;

/// The variables that a command gets from its script.
#[derive(Clone, Default)]
pub(crate) struct Exports {
    /// By name. There are several if branches set it.
    pub(crate) variables: BTreeMap<String, Vec<Export>>,
    pub(crate) loads: Vec<Load>,
    /// The names that the shell has unset, or set without `export`. A loaded file or the caller may have exported them.
    pub(super) changed: BTreeSet<String>,
    /// `ssh` or `sudo` has dropped the variables that the script itself was started with.
    pub(crate) is_cut_off: bool,
}

/// One value of an exported variable.
#[derive(Clone)]
pub(crate) struct Export {
    pub(crate) name: Text,
    pub(crate) value: Text,
    /// Where people find it: its name, or the line or section that exports it.
    pub(crate) place: Span,
    pub(crate) is_certain: bool,
    /// How many loads came before it. The others may replace its value.
    pub(crate) earlier_loads: usize,
}

/// A command that may set any variable: `source FILE`, `export $(cat FILE)` or `eval "$(…)"`.
#[derive(Clone)]
pub(crate) struct Load {
    /// The file of `source`. It may have holes.
    pub(crate) path: Option<String>,
    pub(crate) place: Span,
    pub(crate) kind: LoadKind,
    /// The folder in which it runs.
    pub(super) folder: Rc<Folder>,
    pub(crate) is_certain: bool,
    /// Each variable of the file may be exported, and not only those behind `export`.
    pub(super) exports_all: bool,
}

/// Who reads the lines of a loaded file.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum LoadKind {
    /// A shell or systemd, which remove quotes.
    Source,
    /// make, or the caller of `$(cat FILE)`.
    Lines,
}

/// The exported variables of one shell.
#[derive(Clone, Default)]
pub(super) struct Environment {
    pub(super) exports: Rc<Exports>,
    /// `set -a`, with whether that has certainly run.
    exports_all: Option<bool>,
}

impl Environment {
    pub(super) fn new(exports: Rc<Exports>) -> Environment {
        Environment { exports, exports_all: None }
    }

    /// Takes in the next command of the shell.
    pub(super) fn follow(&mut self, command: &Command, folder: &Rc<Folder>) {
        match command.program() {
            "set" => {
                let is_certain = !command.is_conditional;
                self.exports_all =
                    allexport(command).map_or(self.exports_all, |is_on| is_on.then_some(is_certain));
            }
            "unset" => command.texts().skip(1).for_each(|name| self.exports_mut().unset(name)),
            "." | "source" => self.source(command, folder),
            "eval" if command.words.iter().any(|word| word.text.slice().is_all_hole()) => {
                self.load_output(command, folder)
            }
            _ if command.is_export || command.words.is_empty() => self.assign(command, folder),
            _ => {}
        }
    }

    fn source(&mut self, command: &Command, folder: &Rc<Folder>) {
        let load = Load {
            // In a unit, a `-` says that the file is optional.
            path: command.texts().nth(1).map(|path| path.trim_start_matches('-').to_owned()),
            kind: LoadKind::Source,
            is_certain: !command.is_conditional && self.exports_all != Some(false),
            // Only the `EnvironmentFile` of a unit delegates.
            exports_all: self.exports_all.is_some() || command.delegates,
            ..Load::of_lines(command.span, folder)
        };
        self.exports_mut().loads.push(load);
    }

    fn load_output(&mut self, command: &Command, folder: &Rc<Folder>) {
        let load = Load { is_certain: !command.is_conditional, ..Load::of_lines(command.span, folder) };
        self.exports_mut().loads.push(load);
    }

    fn assign(&mut self, command: &Command, folder: &Rc<Folder>) {
        let is_certain = !command.is_conditional;
        let is_export = command.program() == "export" || command.texts().any(|word| has_flag(word, '-', 'x'));

        // The parser only lists an assignment for `export NAME` if it knows the value.
        for word in command.words.iter().skip(1).filter(|_| is_export) {
            if is_name(word.text.as_str()) {
                self.exports_mut().set(word.text.clone(), Text::hole(word.span), is_certain);
            } else if word.text.slice().is_all_hole() {
                self.load_output(command, folder);
            }
        }
        for (name, value) in &command.assignments {
            if is_export
                || self.exports_all == Some(true)
                || self.exports.variables.contains_key(name.as_str())
            {
                self.exports_mut().set(name.clone(), value.clone(), is_certain);
            } else {
                self.exports_mut().changed.insert(name.to_string());
            }
        }
    }

    fn exports_mut(&mut self) -> &mut Exports {
        Rc::make_mut(&mut self.exports)
    }
}

impl Load {
    /// A load that always runs, and exports each line of a file or of a program's output.
    pub(super) fn of_lines(place: Span, folder: &Rc<Folder>) -> Load {
        let folder = Rc::clone(folder);
        Load { path: None, place, kind: LoadKind::Lines, folder, is_certain: true, exports_all: true }
    }
}

impl Exports {
    pub(super) fn cut_off() -> Exports {
        Exports { is_cut_off: true, ..Exports::default() }
    }

    /// What the program of a command gets of these, behind its assignments and its `wrappers`.
    pub(super) fn passed_through(
        self: &Rc<Exports>,
        command: &Command,
        wrappers: &[Word],
        folder: &Rc<Folder>,
    ) -> Rc<Exports> {
        let mut exports = Rc::clone(self);
        for (name, value) in &command.assignments {
            Rc::make_mut(&mut exports).set(name.clone(), value.clone(), true);
        }

        let mut is_behind_env = false;
        for (at, word) in wrappers.iter().enumerate() {
            is_behind_env |= path::file_name(word.text.as_str()) == "env";
            if drops_variables(wrappers.get(at..).unwrap_or_default()) {
                exports = Rc::new(Exports::cut_off());
            } else if is_behind_env && word.text.slice().is_all_hole() {
                Rc::make_mut(&mut exports).loads.push(Load::of_lines(word.span, folder));
            } else if is_behind_env && word.text.as_str() == "-u" {
                wrappers
                    .get(at + 1)
                    .into_iter()
                    .for_each(|name| Rc::make_mut(&mut exports).unset(name.text.as_str()));
            } else if let Some((name, value)) = assignment(word) {
                Rc::make_mut(&mut exports).set(name, value, true);
            }
        }
        exports
    }

    /// Adds the variables in `make up DIR=prod`, which make exports to its recipes.
    pub(crate) fn add_arguments(&mut self, make: &Command) {
        for (name, value) in make.words.iter().filter_map(assignment) {
            self.set(name, value, true);
        }
    }

    fn unset(&mut self, name: &str) {
        self.variables.remove(name);
        self.changed.insert(name.to_owned());
    }

    fn set(&mut self, name: Text, value: Text, is_certain: bool) {
        self.add(Export { place: name.span(), name, value, is_certain, earlier_loads: self.loads.len() });
    }

    pub(super) fn add(&mut self, export: Export) {
        let values = self.variables.entry(export.name.to_string()).or_default();
        if export.is_certain {
            values.clear();
        }
        values.push(export);
    }
}

/// Do these words begin with a wrapper that does not pass variables on?
fn drops_variables(words: &[Word]) -> bool {
    let mut words = words.iter().map(|word| word.text.as_str());
    match words.next().map(path::file_name) {
        Some("sudo") => !words.any(|word| has_flag(word, '-', 'E') || word.starts_with("--preserve-env")),
        Some("doas") => true,
        Some("env") => words.next() == Some("-i"),
        _ => false,
    }
}

/// Does this call of `set` switch `allexport` on or off?
fn allexport(set: &Command) -> Option<bool> {
    let has_flag = |sign, letter| set.texts().any(|word| has_flag(word, sign, letter));
    if set.has_word("allexport") {
        return Some(!has_flag('+', 'o'));
    }
    (has_flag('-', 'a') || has_flag('+', 'a')).then(|| has_flag('-', 'a'))
}

/// Is `letter` among the options in a word such as `-eu`?
fn has_flag(word: &str, sign: char, letter: char) -> bool {
    word.strip_prefix(sign).is_some_and(|letters| !letters.starts_with('-') && letters.contains(letter))
}

fn assignment(word: &Word) -> Option<(Text, Text)> {
    let (name, value) = word.text.slice().split_once(b'=')?;
    is_name(name.as_str()).then(|| (name.to_text(), value.to_text()))
}

/// Can it be the name of a variable?
pub(crate) fn is_name(name: &str) -> bool {
    name.starts_with(|c: char| c.is_ascii_alphabetic() || c == '_')
        && name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_')
}
