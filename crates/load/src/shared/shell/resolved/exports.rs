//! Follows what a shell exports, to tell which variables reach each of its commands.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use super::working_directory::ShellDirectory;
use kraftlint_knowledge::script::{self, Command, ShellWord};
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::{Span, path};
use kraftlint_reading::text::Text;

/// About the memory that a variable takes for each command that gets it, and for each list that commands share.
pub(crate) const BYTES_OF_VARIABLE: usize = 1000;

/// The variables that a command gets from its script.
#[derive(Clone, Default)]
pub(crate) struct ExportedVariables {
    /// By name. There are several if branches set it.
    pub(crate) variables: BTreeMap<String, Vec<ExportedValue>>,
    pub(crate) loads: Vec<VariableImport>,
    /// The names that the shell has unset, or set without `export`. A loaded file or the caller may have exported them.
    pub(super) changed: BTreeSet<String>,
    /// The names that make exports without giving them a value. An included file or the caller may have one.
    pub(crate) passed_on: BTreeSet<String>,
    /// `ssh` or `sudo` has dropped the variables that the script itself was started with.
    pub(crate) is_cut_off: bool,
}

/// One value of an exported variable.
#[derive(Clone)]
pub(crate) struct ExportedValue {
    pub(crate) name: Text,
    pub(crate) value: Text,
    /// Where people find it: its name, or the line or section that exports it.
    pub(crate) place: Span,
    pub(crate) is_certain: bool,
    /// It is from make's `?=`, so it gives way to any other value.
    pub(crate) is_default: bool,
    /// How many loads came before it. The others may replace its value.
    pub(crate) earlier_loads: usize,
}

/// A command that may set any variable: `source FILE`, `export $(cat FILE)` or `eval "$(…)"`.
#[derive(Clone)]
pub(crate) struct VariableImport {
    /// The file of `source`. It may have holes.
    pub(crate) path: Option<String>,
    pub(crate) place: Span,
    pub(crate) kind: LoadKind,
    /// The folder in which it runs.
    pub(super) folder: Rc<ShellDirectory>,
    pub(crate) is_certain: bool,
    /// The command goes on without the file: `-include`, `[ -f FILE ] && . FILE` or `EnvironmentFile=-FILE`.
    pub(super) is_optional: bool,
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
    /// make, in a makefile that certainly exports the values as they are written.
    Verbatim,
}

/// The exported variables of one shell.
#[derive(Clone, Default)]
pub(super) struct ShellExports {
    pub(super) exports: Rc<ExportedVariables>,
    /// `set -a`, with whether that has certainly run.
    exports_all: Option<bool>,
    /// The file whose existence was tested last.
    tested: Option<String>,
    /// The functions so far, by their names.
    functions: Rc<HashMap<String, Rc<Function>>>,
}

#[derive(Clone, Default)]
struct Function {
    exports: Vec<ExportedValue>,
    /// The programs that it runs. They may be functions that are defined further down.
    programs: BTreeSet<String>,
}

impl ShellExports {
    pub(super) fn new(exports: Rc<ExportedVariables>) -> ShellExports {
        ShellExports { exports, ..ShellExports::default() }
    }

    /// Takes in the next command of the shell.
    pub(super) fn follow(&mut self, command: &Command, folder: &Rc<ShellDirectory>) {
        if let Some(name) = script::function_of(command) {
            self.function_mut(name).programs.insert(command.program().to_owned());
        }
        match command.program() {
            "[" | "[[" | "test" => self.tested = tested_file(command).or(self.tested.take()),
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
            name if self.functions.contains_key(name) => self.call_function(name),
            _ => {}
        }
    }

    /// A call may export what the function does, and what those do that it calls.
    fn call_function(&mut self, name: &str) {
        const MOST_FUNCTIONS: usize = 64;
        let functions = Rc::clone(&self.functions);
        let (mut open, mut seen) = (vec![name], vec![name]);
        while let Some(function) = open.pop().and_then(|name| functions.get(name)) {
            for export in &function.exports {
                if !self.exports.has(export) {
                    self.exports_mut().add_possible(export);
                }
            }
            for called in function.programs.iter().filter(|program| functions.contains_key(*program)) {
                if seen.len() < MOST_FUNCTIONS && !seen.contains(&called.as_str()) {
                    seen.push(called);
                    open.push(called);
                }
            }
        }
    }

    fn function_mut(&mut self, name: &str) -> &mut Function {
        Rc::make_mut(Rc::make_mut(&mut self.functions).entry(name.to_owned()).or_default())
    }

    fn source(&mut self, command: &Command, folder: &Rc<ShellDirectory>) {
        let written = command.texts().nth(1);
        let load = VariableImport {
            path: written.map(|path| path.trim_start_matches('-').to_owned()),
            // In a unit, a `-` says that the file is optional.
            is_optional: written.is_some_and(|path| path.starts_with('-'))
                || self.is_behind_test(command, written),
            kind: LoadKind::Source,
            is_certain: !command.is_conditional && self.exports_all != Some(false),
            // Only the `EnvironmentFile` of a unit delegates.
            exports_all: self.exports_all.is_some() || command.delegates,
            ..VariableImport::of_lines(command.span, folder)
        };
        self.exports_mut().loads.push(load);
    }

    fn load_output(&mut self, command: &Command, folder: &Rc<ShellDirectory>) {
        let load = VariableImport {
            is_certain: !command.is_conditional,
            is_optional: self.is_behind_test(command, None),
            ..VariableImport::of_lines(command.span, folder)
        };
        self.exports_mut().loads.push(load);
    }

    /// Whether a load only runs if its file exists. The name of a file in `$(cat FILE)` is not known here, so any test counts for it.
    fn is_behind_test(&self, load: &Command, file: Option<&str>) -> bool {
        let is_tested = |tested: &String| file.is_none_or(|file| path::normalise(file) == *tested);
        load.is_conditional && self.tested.as_ref().is_some_and(is_tested)
    }

    fn assign(&mut self, command: &Command, folder: &Rc<ShellDirectory>) {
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
                self.keep_for_calls(command, name.as_str());
            } else {
                self.exports_mut().changed.insert(name.to_string());
            }
        }
    }

    fn keep_for_calls(&mut self, command: &Command, name: &str) {
        if let Some(function) = script::function_of(command) {
            let export = self.exports.variables.get(name).and_then(|values| values.last()).cloned();
            self.function_mut(function).exports.extend(export);
        }
    }

    fn exports_mut(&mut self) -> &mut ExportedVariables {
        Rc::make_mut(&mut self.exports)
    }
}

impl ExportedValue {
    /// A value that is always set, before any load.
    pub(super) fn new(name: Text, value: Text) -> ExportedValue {
        ExportedValue {
            place: name.span(),
            name,
            value,
            is_certain: true,
            is_default: false,
            earlier_loads: 0,
        }
    }
}

impl VariableImport {
    /// Whether its file may give a program any variable. Without a plain `export`, make only passes on those that it is told to.
    pub(crate) fn may_export_any(&self) -> bool {
        self.exports_all || self.kind == LoadKind::Source
    }

    /// A load that always runs, and exports each line of a file or of a program's output.
    pub(super) fn of_lines(place: Span, folder: &Rc<ShellDirectory>) -> VariableImport {
        let folder = Rc::clone(folder);
        let kind = LoadKind::Lines;
        VariableImport {
            path: None,
            place,
            kind,
            folder,
            is_certain: true,
            is_optional: false,
            exports_all: true,
        }
    }
}

impl ExportedVariables {
    pub(super) fn cut_off() -> ExportedVariables {
        ExportedVariables { is_cut_off: true, ..ExportedVariables::default() }
    }

    pub(crate) fn is_exported(&self, name: &str) -> bool {
        self.variables.contains_key(name) || self.passed_on.contains(name)
    }

    /// What the program of a command gets of these, behind its assignments and its `wrappers`.
    pub(super) fn passed_through(
        self: &Rc<ExportedVariables>,
        command: &Command,
        wrappers: &[ShellWord],
        folder: &Rc<ShellDirectory>,
    ) -> Rc<ExportedVariables> {
        let mut exports = Rc::clone(self);
        for (name, value) in &command.assignments {
            Rc::make_mut(&mut exports).set(name.clone(), value.clone(), true);
        }

        let mut is_behind_env = false;
        for (at, word) in wrappers.iter().enumerate() {
            is_behind_env |= path::file_name(word.text.as_str()) == "env";
            if drops_variables(wrappers.get(at..).unwrap_or_default()) {
                exports = Rc::new(ExportedVariables::cut_off());
            } else if is_behind_env && word.text.slice().is_all_hole() {
                Rc::make_mut(&mut exports).loads.push(VariableImport::of_lines(word.span, folder));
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
        self.add(ExportedValue {
            is_certain,
            earlier_loads: self.loads.len(),
            ..ExportedValue::new(name, value)
        });
    }

    /// Adds a value that the variable may have instead of its present ones.
    pub(super) fn add_possible(&mut self, export: &ExportedValue) {
        if !self.has(export) {
            self.add(ExportedValue { is_certain: false, earlier_loads: self.loads.len(), ..export.clone() });
        }
    }

    /// Adds what the same command gets on `other` occasions. Only what both have stays certain.
    pub(super) fn add_alternative(&mut self, other: &ExportedVariables) {
        let further_loads = other.loads.iter().skip(self.loads.len());
        self.loads.extend(further_loads.map(|load| VariableImport { is_certain: false, ..load.clone() }));
        self.changed.extend(other.changed.iter().cloned());
        for (name, values) in &mut self.variables {
            if !other.variables.contains_key(name) {
                values.iter_mut().for_each(|export| export.is_certain = false);
            }
        }
        other.variables.values().flatten().for_each(|export| self.add_possible(export));
    }

    /// Adds what a shell has exported and loaded between an `earlier` state and a `later` one.
    pub(super) fn add_changes(&mut self, earlier: &ExportedVariables, later: &ExportedVariables) {
        self.loads.extend(later.loads.iter().skip(earlier.loads.len()).cloned());
        for name in later.changed.difference(&earlier.changed) {
            self.unset(name);
        }
        for export in later.variables.values().flatten().filter(|export| !earlier.has(export)) {
            if export.is_certain {
                self.add(ExportedValue { earlier_loads: self.loads.len(), ..export.clone() });
            } else {
                self.add_possible(export);
            }
        }
    }

    fn has(&self, export: &ExportedValue) -> bool {
        let mut values = self.variables.get(export.name.as_str()).into_iter().flatten();
        values.any(|own| own.place == export.place)
    }

    pub(super) fn add(&mut self, export: ExportedValue) {
        let values = self.variables.entry(export.name.to_string()).or_default();
        if export.is_certain {
            values.clear();
        }
        values.push(export);
    }
}

/// Do these words begin with a wrapper that does not pass variables on?
fn drops_variables(words: &[ShellWord]) -> bool {
    let mut words = words.iter().map(|word| word.text.as_str());
    match words.next().map(path::file_name) {
        Some("sudo") => !words.any(|word| has_flag(word, '-', 'E') || word.starts_with("--preserve-env")),
        Some("doas") => true,
        Some("env") => words.next() == Some("-i"),
        _ => false,
    }
}

/// The file in `[ -f FILE ]`.
fn tested_file(test: &Command) -> Option<String> {
    let mut words = test.texts().skip_while(|word| !matches!(*word, "-e" | "-f" | "-r" | "-s"));
    words.nth(1).map(path::normalise)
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

fn assignment(word: &ShellWord) -> Option<(Text, Text)> {
    let (name, value) = word.text.slice().split_once(b'=')?;
    is_name(name.as_str()).then(|| (name.to_text(), value.to_text()))
}

/// Can it be the name of a variable?
pub(crate) fn is_name(name: &str) -> bool {
    name.starts_with(|c: char| c.is_ascii_alphabetic() || c == '_')
        && name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_')
}
