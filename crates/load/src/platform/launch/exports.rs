//! Follows what a shell exports, to tell which variables reach each of its commands.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::shared::prelude::*;

/// The programs that only start the one behind them.
pub(super) const WRAPPERS: [&str; 6] = ["env", "exec", "nohup", "sudo", "time", "timeout"];

/// The variables that a command gets from its script.
#[derive(Clone, Default)]
pub(crate) struct Exports {
    /// By name. There are several if branches set it.
    pub(crate) variables: BTreeMap<String, Vec<Export>>,
    pub(crate) loads: Vec<Load>,
    /// `ssh` or `sudo` has dropped the variables that the script itself was started with.
    pub(crate) is_cut_off: bool,
}

/// One value of an exported variable.
#[derive(Clone)]
pub(crate) struct Export {
    pub(crate) name: Text,
    pub(crate) value: Text,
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
    pub(crate) is_certain: bool,
}

/// The shell of a script, and those that it has started with `ssh` or `sh -c`.
#[derive(Default)]
pub(super) struct Shells {
    own: Scope,
    /// The innermost last.
    inner: Vec<Scope>,
}

#[derive(Default)]
struct Scope {
    /// The command that has started it on the same host.
    wrapper: Option<Span>,
    /// How many hosts deep it is.
    hosts: usize,
    exports: Rc<Exports>,
    /// `set -a`
    exports_all: bool,
}

impl Shells {
    /// Takes in the next command of the script.
    pub(super) fn follow(&mut self, command: &Command) {
        while self.inner.last().is_some_and(|scope| !scope.runs(command)) {
            self.inner.pop();
        }
        let hosts = command.hosts.len();
        if hosts > self.current().hosts {
            self.inner.push(Scope { hosts, exports: Rc::new(Exports::cut_off()), ..Scope::default() });
        }

        if command.delegates && !matches!(command.program(), "." | "eval") {
            let exports = self.exports_for(command);
            self.inner.push(Scope { wrapper: Some(command.span), hosts, exports, exports_all: false });
        } else {
            self.inner.last_mut().unwrap_or(&mut self.own).follow(command);
        }
    }

    /// What the program of the latest command gets, behind `A=b`, `env` and `sudo`.
    pub(super) fn exports_for(&self, command: &Command) -> Rc<Exports> {
        let mut exports = Rc::clone(&self.current().exports);
        for (name, value) in &command.assignments {
            Rc::make_mut(&mut exports).set(name.clone(), value.clone(), true);
        }

        let lead = words_before_program(command);
        for (at, word) in lead.iter().enumerate() {
            if drops_variables(lead.get(at..).unwrap_or_default()) {
                exports = Rc::new(Exports::cut_off());
            } else if word.text.slice().is_all_hole() && command.has_word("env") {
                Rc::make_mut(&mut exports).loads.push(Load {
                    path: None,
                    place: word.span,
                    is_certain: true,
                });
            } else if let Some((name, value)) = assignment(word) {
                Rc::make_mut(&mut exports).set(name, value, true);
            }
        }
        exports
    }

    fn current(&self) -> &Scope {
        self.inner.last().unwrap_or(&self.own)
    }
}

impl Scope {
    fn runs(&self, command: &Command) -> bool {
        // The other words may come from a variable of make.
        let last = command.words.last().map_or(command.span, |word| word.span);
        command.hosts.len() >= self.hosts && self.wrapper.is_none_or(|wrapper| wrapper.contains(last))
    }

    fn follow(&mut self, command: &Command) {
        let is_certain = !command.is_conditional;
        match command.program() {
            "set" => {
                self.exports_all = allexport(command).map_or(self.exports_all, |is_on| is_on && is_certain)
            }
            "unset" => command.texts().for_each(|name| _ = self.exports_mut().variables.remove(name)),
            "." | "source" => self.load(command, command.texts().nth(1)),
            "eval" if command.words.iter().any(|word| word.text.slice().is_all_hole()) => {
                self.load(command, None)
            }
            _ if command.is_export || command.words.is_empty() => self.assign(command),
            _ => {}
        }
    }

    fn load(&mut self, command: &Command, path: Option<&str>) {
        // In a unit, a `-` says that the file is optional.
        let path = path.map(|path| path.trim_start_matches('-').to_owned());
        self.exports_mut().loads.push(Load {
            path,
            place: command.span,
            is_certain: !command.is_conditional,
        });
    }

    fn assign(&mut self, command: &Command) {
        let is_certain = !command.is_conditional;
        let is_export = command.program() == "export" || command.texts().any(|word| has_flag(word, '-', 'x'));

        // The parser only lists an assignment for `export NAME` if it knows the value.
        for word in command.words.iter().skip(1).filter(|_| is_export) {
            if is_name(word.text.as_str()) {
                self.exports_mut().set(word.text.clone(), Text::hole(word.span), is_certain);
            } else if word.text.slice().is_all_hole() {
                self.load(command, None);
            }
        }
        for (name, value) in &command.assignments {
            if is_export || self.exports_all || self.exports.variables.contains_key(name.as_str()) {
                self.exports_mut().set(name.clone(), value.clone(), is_certain);
            }
        }
    }

    fn exports_mut(&mut self) -> &mut Exports {
        Rc::make_mut(&mut self.exports)
    }
}

impl Exports {
    fn cut_off() -> Exports {
        Exports { is_cut_off: true, ..Exports::default() }
    }

    /// The variables that are set whichever branches run.
    pub(super) fn certain(&self) -> impl Iterator<Item = &Export> {
        self.variables.values().filter_map(|values| values.last()).filter(|export| export.is_certain)
    }

    /// Adds the variables in `make up DIR=prod`, which make exports to its recipes.
    pub(super) fn add_arguments(&mut self, make: &Command) {
        for (name, value) in make.words.iter().filter_map(assignment) {
            self.set(name, value, true);
        }
    }

    fn set(&mut self, name: Text, value: Text, is_certain: bool) {
        let values = self.variables.entry(name.to_string()).or_default();
        if is_certain {
            values.clear();
        }
        values.push(Export { name, value, is_certain, earlier_loads: self.loads.len() });
    }
}

/// `sudo -u kafka A=b` in `sudo -u kafka A=b docker compose up`.
fn words_before_program(command: &Command) -> &[script::Word] {
    if !WRAPPERS.contains(&command.program()) {
        return &[];
    }
    let is_program = |word: &str| {
        let name = path::file_name(word);
        !word.contains('=')
            && (script::is_shell(name)
                || matches!(name, "docker" | "ssh" | "su")
                || name.ends_with("compose"))
    };
    command
        .words
        .get(..command.texts().position(is_program).unwrap_or(command.words.len()))
        .unwrap_or_default()
}

/// Do these words begin with a wrapper that does not pass variables on?
fn drops_variables(words: &[script::Word]) -> bool {
    let mut words = words.iter().map(|word| word.text.as_str());
    match words.next().map(path::file_name) {
        Some("sudo") => !words.any(|word| has_flag(word, '-', 'E') || word.starts_with("--preserve-env")),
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

fn assignment(word: &script::Word) -> Option<(Text, Text)> {
    let (name, value) = word.text.slice().split_once(b'=')?;
    is_name(name.as_str()).then(|| (name.to_text(), value.to_text()))
}

/// Can it be the name of a variable?
pub(crate) fn is_name(name: &str) -> bool {
    name.starts_with(|c: char| c.is_ascii_alphabetic() || c == '_')
        && name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_')
}
