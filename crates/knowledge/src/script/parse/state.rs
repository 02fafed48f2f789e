//! What is known at a place in a script: the variables, and the compound commands around it. Adds each simple
//! command to the script, and parses the scripts inside it.

use super::messages::Blocks;
use reading::hash::{HashMap, HashSet};

use super::calls::Calls;
use super::{MAX_DEPTH, Parser};
use crate::script::wrapper::{Inner, inner, is_name, reads_script};
use crate::script::{Command, LoopTest, Output, Script, Shell, Word};
use reading::sort::Order as _;
use reading::source::Span;
use reading::text::{Slice, Text};
use reading::words::contains_any;
use std::ops::Range;

/// The longest value of a variable that is expanded, in bytes.
const MAX_VALUE: usize = 4096;

/// How many characters are read again, and variables copied, before the parser gives up repeating commands.
const WORK: usize = 2_000_000;

/// The state after the second `pass`; the first only finds out which values are uncertain. Without variables, one is enough.
pub(super) fn twice(shell: Shell<'_>, pass: impl Fn(&mut State)) -> State {
    let run = |mut state: State| {
        state.has_no_others = shell.has_no_others;
        for (name, value) in shell.variables {
            state.set(name.as_str(), Some((value, false)), true);
        }
        pass(&mut state);
        state
    };
    let mut first = run(State { learning: true, ..State::default() });
    if !shell.repeats && first.counts.is_empty() {
        first.blocks.mark(&mut first.script);
        return first;
    }
    let State { counts, looped, calls, blocks, .. } = first;
    let mut state =
        run(State { counts, looped, calls, work: if shell.repeats { WORK } else { 0 }, ..State::default() });
    if shell.repeats {
        state.script.commands.retain(|command| state.work > 0 && !command.is_skipped);
    }
    blocks.mark(&mut state.script);
    state
}

/// The option of a shell in `sh -ec …`.
fn is_errexit(word: &str) -> bool {
    let letters = word.strip_prefix('-').unwrap_or_default();
    letters.contains('e') && letters.chars().all(|letter| "celouvx".contains(letter))
}

/// What a call of a function hides until its end.
pub(super) struct Outside {
    variables: HashMap<String, Variable>,
    arguments: Option<Vec<Text>>,
    locals: Vec<String>,
}

/// The variables at one point.
pub(super) struct Variables {
    values: HashMap<String, Variable>,
    touched: HashSet<String>,
}

#[derive(Clone)]
pub(super) struct Variable {
    pub(super) text: Text,
    pub(super) random: bool,
    exported: bool,
    loops: u32,
    functions: u32,
    calls: u32,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    /// `if … fi`
    Branch,
    /// `case … esac`
    Case,
    Loop,
    Function,
    /// `{ … }`
    Group,
    /// `( … )` and `$( … )`
    Subshell,
    /// A loop whose items are known, in one of its rounds.
    Round,
    /// A function that was called.
    Call,
    /// What follows `||`, or a test and `&&`.
    Tail,
    /// What follows another command that may fail, and `&&`.
    Chain,
}

pub(super) struct Scope {
    pub(super) kind: Kind,
    /// Where the variables that are set inside begin in [`State::assigned`].
    first_assigned: usize,
    /// A scope around it may not run.
    is_in_doubt: bool,
    /// It is a loop, or inside one.
    is_repeated: bool,
    /// It is a subshell that has changed its working directory.
    has_moved: bool,
    pub(super) first_command: usize,
    /// There was a `return`, `continue` or `break` for it.
    pub(super) may_be_left: bool,
    /// It is a branch or a round of a loop that certainly runs.
    pub(super) runs: bool,
}

/// Which variables of the script around it a script sees.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Sees {
    Nothing,
    Exported,
    All,
}

/// The state while reading a script and those inside it.
#[derive(Default)]
pub(super) struct State {
    pub(super) script: Script,
    variables: HashMap<String, Variable>,
    pub(super) scopes: Vec<Scope>,
    loops: u32,
    functions: u32,
    /// The variables that the open scopes have set. They are forgotten at the end of one that may not have run.
    assigned: Vec<String>,
    /// How many shells are open.
    shells: u32,
    /// How many `$(…)` are open.
    pub(super) substitutions: u32,
    /// The text is inside `$((…))`.
    pub(super) is_computing: bool,
    pub(super) calls: Calls,
    /// Variables that do not keep what they are given: `declare -i`.
    opaque: HashSet<String>,
    /// Once `IFS` is set: the characters that may or may not end a word.
    pub(super) separators: Vec<char>,
    /// See [`super::documents`]. `None` for one that is not the same each time.
    pub(super) documents: Option<HashMap<usize, Option<Text>>>,
    pub(super) expanded: usize,
    hosts: Vec<Text>,
    /// `set -e` applies.
    pub(super) ends_on_failure: bool,
    /// The rest of [`WORK`]; 0 if nothing is repeated.
    work: usize,
    /// The items of arrays.
    pub(super) lists: HashMap<String, Vec<Text>>,
    /// Those of the function that was called.
    pub(super) arguments: Option<Vec<Text>>,
    /// The variables that this function has declared.
    locals: Vec<String>,
    /// The environment has no other variables than those that it began with.
    has_no_others: bool,
    /// While that holds: the variables that were set so far.
    touched: HashSet<String>,
    /// This is the first pass, which fills the next three fields.
    pub(super) learning: bool,
    pub(super) blocks: Blocks,
    /// How often each variable is set in the whole script.
    counts: HashMap<String, u32>,
    /// Variables that are set inside a loop.
    looped: HashSet<String>,
}

/// A simple command as written.
#[derive(Default)]
pub(super) struct Simple {
    pub(super) words: Vec<Word>,
    /// Name and value, and whether the value is appended.
    pub(super) assignments: Vec<(Text, Word, bool)>,
    /// The files that its output goes to.
    pub(super) writes: Vec<Text>,
    pub(super) appends: bool,
    pub(super) output: Output,
    pub(super) reads: Vec<Text>,
    pub(super) loop_test: Option<LoopTest>,
}

impl State {
    pub(super) fn repeats(&self) -> bool {
        self.work > 0
    }

    /// Counts work. False if there was too much of it.
    pub(super) fn spend(&mut self, amount: usize) -> bool {
        self.work = self.work.saturating_sub(amount + 10 * (self.variables.len() + self.touched.len() + 1));
        self.work > 0
    }

    /// Leaves out commands: those of a branch that does not run, and those of a function where it is defined, if it is called.
    pub(super) fn skip(&mut self, commands: Range<usize>) {
        self.script
            .commands
            .get_mut(commands)
            .into_iter()
            .flatten()
            .for_each(|command| command.is_skipped = !matches!(command.program(), "(" | ")"));
    }

    /// All variables, to go back to them later.
    pub(super) fn variables(&self) -> Variables {
        Variables { values: self.variables.clone(), touched: self.touched.clone() }
    }

    pub(super) fn restore(&mut self, earlier: Variables) {
        // If the loop around it is cut short, a later round may have set them.
        if self.is_repeated() {
            let set = earlier.values.keys().filter(|name| !self.variables.contains_key(*name));
            self.assigned.extend(set.cloned());
        }
        (self.variables, self.touched) = (earlier.values, earlier.touched);
    }

    pub(super) fn keep_document(&mut self, start: usize, text: &Text) {
        let is_definition = self.repeats() && self.functions > 0;
        if is_definition {
            return;
        }
        let Some(documents) = &mut self.documents else { return };

        // A document is only known if it has the same text every time.
        let kept = documents.entry(start).or_insert_with(|| Some(text.clone()));
        if kept.as_ref().is_some_and(|known| known.as_str() != text.as_str()) {
            *kept = None;
        }
    }

    /// Begins a call.
    pub(super) fn enter(&mut self, arguments: Vec<Text>) -> Outside {
        Outside {
            variables: self.variables.clone(),
            arguments: self.arguments.replace(arguments),
            locals: std::mem::take(&mut self.locals),
        }
    }

    /// Ends a call, whose scope is closed. The variables that it has set are unknown, unless they were its own.
    pub(super) fn return_to(&mut self, mut outside: Outside) {
        outside.variables.retain(|name, _| self.variables.contains_key(name) || self.locals.contains(name));
        (self.variables, self.arguments, self.locals) =
            (outside.variables, outside.arguments, outside.locals);
    }

    /// May a command at this point not run?
    pub(super) fn is_conditional(&self) -> bool {
        self.scopes.last().is_some_and(|scope| {
            let runs =
                matches!(scope.kind, Kind::Subshell | Kind::Group | Kind::Round | Kind::Call | Kind::Chain);
            scope.is_in_doubt || scope.may_be_left || !runs && !scope.runs
        })
    }

    /// Does a shell around this one go on after it?
    pub(super) fn is_in_subshell(&self) -> bool {
        self.shells > 1
    }

    /// What the innermost scope does may not count.
    pub(super) fn doubt(&mut self) {
        if let Some(scope) = self.scopes.last_mut() {
            scope.may_be_left = true;
        }
    }

    fn is_repeated(&self) -> bool {
        self.scopes.last().is_some_and(|scope| scope.is_repeated)
    }

    pub(super) fn open(&mut self, kind: Kind) {
        self.loops += u32::from(kind == Kind::Loop);
        self.functions += u32::from(kind == Kind::Function);
        self.shells += u32::from(kind == Kind::Subshell);
        self.work = self.work.saturating_sub(self.scopes.len());
        self.scopes.push(Scope {
            kind,
            first_assigned: self.assigned.len(),
            is_in_doubt: self.is_conditional(),
            is_repeated: self.is_repeated() || matches!(kind, Kind::Loop | Kind::Round),
            has_moved: false,
            first_command: self.script.commands.len(),
            may_be_left: false,
            runs: false,
        });
    }

    pub(super) fn close(&mut self) {
        let Some(scope) = self.scopes.pop() else { return };
        self.loops -= u32::from(scope.kind == Kind::Loop);
        self.functions -= u32::from(scope.kind == Kind::Function);
        self.shells -= u32::from(scope.kind == Kind::Subshell);

        if scope.has_moved
            && let Some(last) = self.script.commands.last()
        {
            self.mark(")", last.span);
        }
        if scope.may_be_left || !scope.runs && !matches!(scope.kind, Kind::Group | Kind::Chain) {
            for name in self.assigned.drain(scope.first_assigned.min(self.assigned.len())..) {
                self.variables.remove(&name);
            }
        }
    }

    /// `cd` in a subshell only counts until its end. The commands `(` and `)` mark that stretch.
    fn moves(&mut self, span: Span) {
        if self.repeats()
            && self.is_in_subshell()
            && let Some(shell) = self.scopes.iter_mut().rfind(|scope| scope.kind == Kind::Subshell)
            && !std::mem::replace(&mut shell.has_moved, true)
        {
            self.mark("(", span);
        }
    }

    fn mark(&mut self, name: &str, span: Span) {
        let span = Span { end: span.start, ..span };
        let words = vec![Word { text: Text::decoded(name, span), span, random_uuid: false }];
        self.command(Simple { words, ..Simple::default() }, false, MAX_DEPTH);
    }

    pub(super) fn top(&self) -> Option<Kind> {
        self.scopes.last().map(|s| s.kind)
    }

    /// The variable, if its value at this point is certain.
    pub(super) fn variable(&self, name: &str) -> Option<&Variable> {
        let variable = self.variables.get(name)?;
        let next_round = self.loops > variable.loops && self.looped.contains(name);
        let is_shared = self.functions > variable.functions || self.calls.may_have_set(name, variable.calls);
        let later = is_shared && self.counts.get(name).is_some_and(|n| *n > 1);
        (!next_round && !later).then_some(variable)
    }

    /// Does the variable certainly have no value at this point? Images and shells set some on their own.
    pub(super) fn is_unset(&self, name: &str) -> bool {
        const GIVEN: [&str; 13] = [
            "HOSTNAME",
            "HOME",
            "LANG",
            "OSTYPE",
            "PATH",
            "PWD",
            "SHELL",
            "TERM",
            "UID",
            "USER",
            "VERSION",
            "_OPTS",
            "_SERVICE_HOST",
        ];
        const COUNTERS: [&str; 7] =
            ["LINENO", "OPTIND", "PPID", "RANDOM", "SECONDS", "SHLVL", "_SERVICE_PORT"];
        let may_be_set_later = self.loops + self.functions > 0 && self.counts.contains_key(name);
        self.has_no_others
            && is_name(name)
            && !self.touched.contains(name)
            && !may_be_set_later
            && !name.starts_with("BASH")
            && !GIVEN.iter().chain(&COUNTERS).any(|end| name.ends_with(end))
    }

    pub(super) fn set(&mut self, name: &str, value: Option<(&Text, bool)>, exported: bool) {
        if self.has_no_others {
            self.touched.insert(name.to_owned());
        }
        if self.learning {
            *self.counts.entry(name.to_owned()).or_default() += 1;
            if self.loops > 0 {
                self.looped.insert(name.to_owned());
            }
        }
        if self.functions > 0 {
            self.calls.set(name);
        }
        if name == "IFS" {
            self.separators.extend(
                value.map_or(",:;", |(text, _)| text.as_str()).chars().filter(char::is_ascii).chain([' ']),
            );
            self.separators.order();
            self.separators.dedup();
        }

        self.assigned.push(name.to_owned());
        let old = self.variables.remove(name);
        if let Some((text, random)) = value
            && !self.opaque.contains(name)
            && text.as_str().len() <= MAX_VALUE
        {
            let exported = exported || old.is_some_and(|old| old.exported);
            let variable = Variable {
                text: text.clone(),
                random,
                exported,
                loops: self.loops,
                functions: self.functions,
                calls: self.calls.count,
            };
            self.variables.insert(name.to_owned(), variable);
        }
    }

    /// Adds a simple command. `maybe` says that it only runs on a condition.
    pub(super) fn command(&mut self, simple: Simple, maybe: bool, depth: u32) {
        let Simple { words, assignments: set, writes, appends, output, reads, loop_test } = simple;
        let first = words.first().map_or("", |w| w.text.as_str());
        let is_export = matches!(first, "export" | "declare" | "typeset" | "local" | "readonly");
        let alone = words.is_empty();
        let mut assignments = Vec::new();
        for (name, word, append) in set {
            if alone {
                let value = (!maybe && !append).then_some((&word.text, word.random_uuid));
                self.set(name.as_str(), value, false);
            }
            let value =
                if append || self.opaque.contains(name.as_str()) { Text::hole(word.span) } else { word.text };
            assignments.push((name, value));
        }
        self.calls.run(first, self.functions > 0);
        match first {
            _ if is_export => self.declare(&words, maybe, &mut assignments),
            "read" | "unset" | "getopts" | "mapfile" | "readarray" | "let" => {
                for word in words.iter().skip(1).map(|word| word.text.as_str()) {
                    // Neither an option nor a prompt.
                    if first == "let" || !word.starts_with('-') && !word.contains(' ') {
                        names_in(word).for_each(|name| self.forget(name));
                    }
                }
            }
            _ if contains_any(first, &["]=", "]+="]) => {
                names_in(first).take(1).for_each(|name| self.forget(name))
            }
            "printf" => {
                if let [_, option, name, ..] = words.as_slice()
                    && option.text.as_str() == "-v"
                {
                    self.set(name.text.as_str(), None, false);
                }
            }
            // The user's profile adds variables, but knows nothing of this script's.
            "." | "source"
                if words.get(1).is_some_and(|file| {
                    ["profile", "bashrc"].iter().any(|end| file.text.as_str().ends_with(end))
                }) =>
            {
                self.has_no_others = false;
            }
            // The text that they read may set any variable.
            "." | "source" | "eval" => {
                self.variables.clear();
                self.lists.clear();
                self.has_no_others = false;
            }
            _ => {}
        }
        let spans =
            words.iter().map(|w| w.span).chain(assignments.iter().map(|a| a.0.place().cover(a.1.place())));
        let Some(span) = spans.reduce(Span::cover) else { return };
        if matches!(first, "cd" | "pushd" | "popd") {
            self.moves(span);
        }
        let at = self.script.commands.len();
        // Most containers have one command, which is kept for the whole run.
        self.script.commands.reserve_exact(usize::from(at == 0));
        let hosts = self.hosts.clone();
        let is_conditional = maybe || self.is_conditional();
        if first == "set" {
            self.read_set(&words);
        }
        let mut command = Command {
            words,
            assignments,
            is_export,
            hosts,
            span,
            writes,
            appends,
            input: None,
            is_repeated: self.is_repeated(),
            output,
            substitutions: self.substitutions,
            shell_sign: None,
            delegates: false,
            is_needed: self.ends_on_failure,
            is_conditional,
            is_skipped: false,
            is_message: false,
            passed_on: 0..0,
            reads,
            loop_test,
            function: None,
        };
        if depth >= MAX_DEPTH {
            self.script.commands.push(command);
            return;
        }
        let inner = inner(&command.words);
        let delegates = !matches!(inner, Inner::Nothing);
        command.passed_on = inner.among(&command.words);
        match inner {
            Inner::Nothing => {}
            Inner::Script { text, host } => {
                let sees = if host.is_none() { Sees::Exported } else { Sees::Nothing };
                // `A=1 sh -c …`, `env A=1 sh -c …`
                let before = command
                    .words
                    .iter()
                    .rev()
                    .skip(1)
                    .filter_map(|word| Some(word.text.as_str().split_once('=')?.0));
                let given = before.chain(command.assignments.iter().map(|(name, _)| name.as_str()));
                given.for_each(|name| self.forget(name));
                let is_strict = host.is_none() && command.texts().any(is_errexit);
                self.script_inside(text.slice(), host, sees, is_strict, depth);
                for inside in self.script.commands.iter_mut().skip(at) {
                    // Its output is only a part of what the whole script prints.
                    inside.substitutions += u32::from(output != Output::Inherited);
                }
            }
            Inner::Words { words, host } => {
                let count = self.hosts.len();
                // `sudo echo … > FILE`
                let writes = if host.is_none() { std::mem::take(&mut command.writes) } else { Vec::new() };
                self.hosts.extend(host);
                self.command(
                    Simple { words, writes, appends, output, loop_test, ..Simple::default() },
                    maybe,
                    depth + 1,
                );
                self.hosts.truncate(count);
            }
        }
        self.appended(&command, depth);
        self.script.commands.insert(at.min(self.script.commands.len()), Command { delegates, ..command });
    }

    /// Reads a script that another shell runs.
    fn script_inside(
        &mut self,
        text: Slice<'_>,
        host: Option<Text>,
        sees: Sees,
        is_strict: bool,
        depth: u32,
    ) {
        let (first, is_conditional) = (self.script.commands.len(), self.is_conditional());
        let is_repeated = self.is_repeated();
        let arguments = self.arguments.take_if(|_| sees != Sees::All);
        let outer = std::mem::take(&mut self.variables);
        // Skipped if that alone would take long.
        if sees != Sees::Nothing && outer.len() < 1000 {
            let seen = outer.iter().filter(|v| v.1.exported || sees == Sees::All);
            self.variables = seen.map(|(k, v)| (k.clone(), v.clone())).collect();
        }
        let (scopes, loops) = (std::mem::take(&mut self.scopes), std::mem::take(&mut self.loops));
        let functions = std::mem::take(&mut self.functions);
        let ends_on_failure = std::mem::replace(&mut self.ends_on_failure, is_strict);
        let has_no_others = self.has_no_others;
        self.has_no_others &= sees != Sees::Nothing;
        let count = self.hosts.len();
        self.hosts.extend(host);
        Parser::new(text, self, depth + 1).list(None);
        for inside in self.script.commands.iter_mut().skip(first) {
            inside.is_conditional |= is_conditional && inside.hosts.is_empty();
            inside.is_repeated |= is_repeated;
        }
        self.arguments = arguments.or(self.arguments.take());
        self.has_no_others = has_no_others;
        self.hosts.truncate(count);
        (self.variables, self.scopes, self.loops, self.functions) = (outer, scopes, loops, functions);
        self.ends_on_failure = ends_on_failure;
    }

    /// Reads a here-document that the last command runs as a script: `ssh host <<EOF`, `docker exec -i kafka bash <<EOF`.
    pub(super) fn here_script(&mut self, text: Slice<'_>, is_quoted: bool, depth: u32) {
        if depth >= MAX_DEPTH {
            return;
        }

        let Some(last) = self.script.commands.last() else { return };
        let Some(host) = reads_script(&last.words) else { return };
        let mut hosts: Vec<Text> = last.hosts.clone();
        hosts.extend(host);
        // The shell replaces variables before it passes the text on, unless the delimiter is quoted.
        let sees = if is_quoted { Sees::Nothing } else { Sees::All };
        let outside = std::mem::replace(&mut self.hosts, hosts);
        self.script_inside(text, None, sees, false, depth);
        self.hosts = outside;
    }

    /// `echo "kafka-storage format …" >> /etc/confluent/docker/ensure`: the image's start scripts run that command later. They begin with
    /// `set -o errexit`.
    fn appended(&mut self, command: &Command, depth: u32) {
        let is_start_script = |file: &Text| file.as_str().starts_with("/etc/confluent/docker/");
        let is_echo = command.words.first().is_some_and(|w| matches!(w.text.as_str(), "echo" | "printf"));
        if !is_echo || !command.writes.iter().any(is_start_script) {
            return;
        }
        let outside = std::mem::replace(&mut self.ends_on_failure, true);
        let scopes = std::mem::take(&mut self.scopes);
        for word in command.words.iter().skip(1) {
            let first = self.script.commands.len();
            Parser::new(word.text.slice(), self, depth + 1).list(None);
            let inside = self.script.commands.iter_mut().skip(first).flat_map(|c| &mut c.words);
            inside.for_each(|w| w.random_uuid |= word.random_uuid && w.text.slice().has_hole());
        }
        (self.scopes, self.ends_on_failure) = (scopes, outside);
    }

    /// `&&` or `||` follows command number `at`: whether the commands after it need its success.
    pub(super) fn is_followed(&mut self, at: usize, is_needed: bool) {
        if let Some(command) = self.script.commands.get_mut(at) {
            command.is_needed = is_needed;
        }
    }

    /// `set -e`, `set -euo pipefail`, `set -o errexit`, and the same with `+`.
    fn read_set(&mut self, words: &[Word]) {
        let mut words = words.iter().skip(1).map(|word| word.text.as_str());
        while let Some(option) = words.next()
            && option.starts_with(['-', '+'])
            && option != "--"
        {
            let is_named = option.contains('o') && words.next() == Some("errexit");
            if is_named || option.contains('e') {
                self.ends_on_failure = option.starts_with('-');
            }
        }
    }

    /// Makes a variable or an array unknown.
    fn forget(&mut self, name: &str) {
        self.set(name, None, false);
        self.lists.remove(name);
    }

    /// `export`, `local` and the like.
    fn declare(&mut self, words: &[Word], maybe: bool, assignments: &mut Vec<(Text, Text)>) {
        let Some((first, rest)) = words.split_first() else { return };
        let (options, rest): (Vec<&Word>, Vec<&Word>) =
            rest.iter().partition(|word| word.text.as_str().starts_with(['-', '+']));
        let options: String = options.iter().map(|word| word.text.as_str()).collect();
        let exports = first.text.as_str() == "export" || options.contains('x');
        for word in rest {
            let text = word.text.as_str();
            if options.contains(|c| !"-agprx".contains(c)) {
                // With -n, the value names another variable.
                for name in names_in(text).take(1 + usize::from(options.contains('n'))) {
                    self.opaque.insert(name.to_owned());
                    self.forget(name);
                }
            }
            if let ("local", Some(name)) = (first.text.as_str(), names_in(text).next()) {
                self.calls.declare(name);
                self.locals.extend(self.arguments.is_some().then(|| name.to_owned()));
                // Without a value, it hides the variable outside.
                if name == text {
                    self.set(name, None, false);
                }
            }
            self.declared(word, exports, maybe, assignments);
        }
    }

    /// Handles an argument of such a command.
    fn declared(&mut self, word: &Word, exports: bool, maybe: bool, assignments: &mut Vec<(Text, Text)>) {
        if let Some((written, value)) = word.text.slice().split_once(b'=') {
            let name = written.range(0..written.as_str().trim_end_matches('+').len());
            let is_plain = name.as_str() == written.as_str() && !self.opaque.contains(name.as_str());
            let value = if is_plain { value.to_text() } else { Text::hole(value.span()) };
            self.set(name.as_str(), (!maybe).then_some((&value, word.random_uuid)), exports);
            assignments.push((name.to_text(), value));
            return;
        }
        let value = self.variable(word.text.as_str()).map(|v| v.text.clone());
        if let Some(variable) = self.variables.get_mut(word.text.as_str()) {
            variable.exported |= exports;
        }
        if let Some(value) = value {
            assignments.push((word.text.clone(), value));
        }
    }
}

/// The parts of a text that may name variables.
fn names_in(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_ascii_alphanumeric() && c != '_').filter(|name| is_name(name))
}
