//! What is known at a place in a script: the variables, and the compound commands around it. Adds each simple
//! command to the script, and parses the scripts inside it.

use super::messages::OutputBlocks;
use kraftlint_reading::hash::{HashMap, HashSet};

use super::MAX_DEPTH;
use super::function_effects::FunctionEffects;
use crate::script::effect::{FileEffect, effects};
use crate::script::environment::{InheritedVariables, may_be_given};
use crate::script::wrapper::{WrappedCommand, inner, is_name};
use crate::script::{
    Command, CommandInput, FolderCopy, LoopTest, Output, Script, ScriptBranch, ScriptFiles, ShellOptions,
    ShellWord, fits, folder_copies,
};
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::{Span, path};
use kraftlint_reading::text::{Holes as _, Text};
use kraftlint_reading::words::contains_any;
use std::cell::Cell;
use std::ops::Range;
use std::rc::Rc;

/// The longest value of a variable that is expanded, in bytes.
const MAX_VALUE: usize = 4096;

/// How many scopes are searched for the branches of a command, so that deep nesting costs no more than its length.
const MOST_SCOPES: usize = 32;

/// How many characters are read again, and variables copied, before the parser gives up repeating commands.
const WORK: usize = 2_000_000;

/// The state after the second `pass`; the first only finds out which values are uncertain. Without variables, one is enough.
pub(super) fn twice<'f>(
    shell: ShellOptions<'_>,
    files: Option<&'f mut dyn ScriptFiles>,
    pass: impl Fn(&mut ShellState<'_>),
) -> ShellState<'f> {
    let run = |state: &mut ShellState<'_>| {
        state.has_no_others = shell.has_no_others;
        state.names = shell.variables.iter().map(|(name, _)| name.clone()).collect();
        for (name, value) in shell.variables {
            state.set(name.as_str(), Some((value, false)), true);
        }
        pass(state);
    };
    let mut state = ShellState::first_pass();
    run(&mut state);
    if shell.repeats || files.is_some() || !state.counts.is_empty() {
        let second =
            ShellState { files, work: if shell.repeats { WORK } else { 0 }, ..ShellState::default() };
        let first = std::mem::replace(&mut state, second);
        state.learn_from(first);
        run(&mut state);
    }
    if shell.repeats {
        state.script.commands.retain(|command| state.work > 0 && !command.is_skipped);
    }
    state.blocks.mark(&mut state.script);
    state
}

/// `#!/bin/sh -e`
pub(super) fn has_strict_shebang(text: &str) -> bool {
    text.lines().next().is_some_and(|first| first.starts_with("#!") && first.contains(" -e"))
}

pub(super) struct ShellFunction {
    pub(super) body: Text,
    /// Where the body begins in the outermost script, if it is in there.
    pub(super) origin: Option<usize>,
    /// Until it is called: the commands that were found where it is defined, with unknown arguments.
    pub(super) commands: Cell<Range<usize>>,
}

/// A variable that belongs to one call.
pub(super) struct LocalVariable {
    pub(super) name: String,
    pub(super) hidden: Option<ShellVariable>,
    pub(super) was_touched: bool,
}

#[derive(Clone)]
pub(super) struct ShellVariable {
    pub(super) text: Text,
    pub(super) random: bool,
    pub(super) exported: bool,
    loops: u32,
    functions: u32,
    calls: u32,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ShellScopeKind {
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
    /// A function that was called, or a file that is sourced.
    Call,
    /// What follows `||`, or a test and `&&`.
    Tail,
    /// What follows another command that may fail, and `&&`.
    Chain,
}

pub(super) struct ShellScope {
    pub(super) kind: ShellScopeKind,
    /// Only counts while it is undecided whether the scope runs.
    pub(super) branch: ScriptBranch,
    /// It is an `if` whose test is being read. That test runs in any case.
    pub(super) is_in_test: bool,
    /// It is a chain whose rest depends on a variable or a function, as in `$RESET && …`.
    pub(super) is_choice: bool,
    /// Where the variables that are set inside begin in [`ShellState::assigned`].
    pub(super) first_assigned: usize,
    /// A scope around it may not run.
    is_in_doubt: bool,
    /// It is a loop, or inside one.
    is_repeated: bool,
    /// It is a subshell that has changed its working directory.
    has_moved: bool,
    /// `PWD` before that.
    folder: Option<ShellVariable>,
    pub(super) first_command: usize,
    /// There was a `return`, `continue` or `break` for it.
    pub(super) may_be_left: bool,
    /// It is a branch or a round of a loop that certainly runs, as far as it is not dead.
    pub(super) runs: bool,
    /// See [`Command`].
    pub(super) guard: Option<bool>,
    /// The commands at this point certainly do not run.
    pub(super) is_dead: bool,
}

/// The state while reading a script and those inside it.
#[derive(Default)]
pub(super) struct ShellState<'f> {
    /// Those of the container, if its scripts are followed.
    pub(super) files: Option<&'f mut dyn ScriptFiles>,
    /// The numbers of the subshells that are open.
    pub(super) subshells: Vec<u32>,
    /// How many have been opened.
    subshell_count: u32,
    /// How many scopes have been opened.
    scope_count: u32,
    /// The branches around the command that has started the current shell.
    pub(super) outer_branches: Vec<ScriptBranch>,
    /// How many of these scripts are being read.
    pub(super) open_files: u32,
    /// Those that have had their first pass.
    pub(super) learned: HashSet<Span>,
    /// The names of the files that commands have changed, without folders.
    pub(super) written: HashSet<String>,
    /// The folders that commands have copied.
    pub(super) folder_copies: Vec<FolderCopy>,
    /// The current shell may lack what only bash has.
    pub(super) may_be_dash: bool,
    /// The commands that were added to the start scripts of the image.
    pub(super) for_entrypoint: HashSet<Span>,
    /// The number of the first command before which the current script may have ended.
    pub(super) first_exit: Option<usize>,
    /// The names of the variables with which the first shell began.
    pub(super) names: Vec<Text>,
    pub(super) defined: Rc<HashMap<String, Rc<ShellFunction>>>,
    /// Did the last command succeed? `None` if that is unknown.
    pub(super) status: Option<bool>,
    /// `set -a` applies.
    pub(super) exports_all: bool,
    pub(super) script: Script,
    pub(super) variables: HashMap<String, ShellVariable>,
    pub(super) scopes: Vec<ShellScope>,
    pub(super) loops: u32,
    pub(super) functions: u32,
    /// The variables that the open scopes have set. They are forgotten at the end of one that may not have run.
    pub(super) assigned: Vec<String>,
    /// How many shells are open.
    pub(super) shells: u32,
    /// How many `$(…)` are open.
    pub(super) substitutions: u32,
    /// The number of the scope of the innermost one, and how many hosts are around it.
    pub(super) substitution: (usize, usize),
    /// The text is inside `$((…))`.
    pub(super) is_computing: bool,
    pub(super) calls: FunctionEffects,
    /// How many `&` and `|` there were so far.
    pub(super) forks: u32,
    /// Variables that do not keep what they are given: `declare -i`.
    opaque: HashSet<String>,
    /// Once `IFS` is set: the characters that may or may not end a word.
    pub(super) separators: Vec<char>,
    /// See [`super::documents`]. `None` for one that is not the same each time.
    pub(super) documents: Option<HashMap<usize, Option<Text>>>,
    pub(super) expanded: usize,
    pub(super) hosts: Vec<Text>,
    /// `set -e` applies.
    pub(super) ends_on_failure: bool,
    /// The rest of [`WORK`]; 0 if nothing is repeated.
    work: usize,
    /// The items of arrays.
    pub(super) lists: HashMap<String, Vec<Text>>,
    /// Those of the function or script that was called.
    pub(super) arguments: Option<Vec<Text>>,
    /// In a call: the variables that it has declared.
    pub(super) locals: Option<Vec<LocalVariable>>,
    /// The environment has no other variables than those that it began with.
    pub(super) has_no_others: bool,
    /// An unknown variable counts as not set in `${NAME:-default}`.
    pub(super) takes_defaults: bool,
    /// While that holds: the variables that were set so far.
    pub(super) touched: HashSet<String>,
    /// This is the first pass, which fills the fields below.
    pub(super) learning: bool,
    pub(super) blocks: OutputBlocks,
    /// `< <(env)` with the rest of its line, by the place where its loop begins.
    pub(super) loop_inputs: HashMap<Span, Text>,
    /// How often each variable is set in the whole script.
    counts: HashMap<String, u32>,
    /// Variables that are set inside a loop.
    looped: HashSet<String>,
}

/// A simple command as written.
#[derive(Default)]
pub(super) struct SimpleCommand {
    pub(super) words: Vec<ShellWord>,
    /// Name and value, and whether the value is appended.
    pub(super) assignments: Vec<(Text, ShellWord, bool)>,
    /// The files that its output goes to.
    pub(super) writes: Vec<Text>,
    pub(super) appends: bool,
    pub(super) output: Output,
    pub(super) input: Option<CommandInput>,
    pub(super) reads: Vec<Text>,
    pub(super) loop_test: Option<LoopTest>,
}

impl ShellState<'_> {
    pub(super) fn first_pass() -> Self {
        ShellState { learning: true, ..ShellState::default() }
    }

    pub(super) fn learn_from(&mut self, first_pass: ShellState<'_>) {
        for (name, count) in first_pass.counts {
            *self.counts.entry(name).or_default() += count;
        }
        self.looped.extend(first_pass.looped);
        self.loop_inputs.extend(first_pass.loop_inputs);
        self.calls.add(first_pass.calls);
        self.blocks.add(first_pass.blocks);
    }

    pub(super) fn repeats(&self) -> bool {
        self.work > 0
    }

    /// Counts work. False if there was too much of it.
    pub(super) fn spend(&mut self, amount: usize) -> bool {
        self.work = self.work.saturating_sub(amount + 10 * (self.variables.len() + self.touched.len() + 1));
        self.work > 0
    }

    /// Leaves out the commands of a function where it is defined, because it is called.
    pub(super) fn skip(&mut self, commands: Range<usize>) {
        self.script
            .commands
            .get_mut(commands)
            .into_iter()
            .flatten()
            .for_each(|command| command.is_skipped = !matches!(command.program(), "(" | ")"));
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

    /// May a command at this point not run?
    pub(super) fn is_conditional(&self) -> bool {
        self.scopes.last().is_some_and(|scope| {
            let runs = matches!(
                scope.kind,
                ShellScopeKind::Subshell
                    | ShellScopeKind::Group
                    | ShellScopeKind::Round
                    | ShellScopeKind::Call
                    | ShellScopeKind::Chain
            );
            scope.is_in_doubt || scope.may_be_left || !runs && !scope.runs
        })
    }

    /// See [`crate::script::branches_of`].
    pub(super) fn branches(&self) -> Vec<ScriptBranch> {
        let is_undecided = |scope: &&ShellScope| {
            let is_branch = matches!(
                scope.kind,
                ShellScopeKind::Branch
                    | ShellScopeKind::Case
                    | ShellScopeKind::Tail
                    | ShellScopeKind::Function
            );
            scope.may_be_left || scope.is_choice || is_branch && !scope.runs && !scope.is_in_test
        };
        let own = self.scopes.iter().take(MOST_SCOPES).filter(is_undecided).map(|scope| &scope.branch);
        self.outer_branches.iter().chain(own).cloned().collect()
    }

    pub(super) fn name_branch(&mut self, name: &str) {
        if let Some(scope) = self.scopes.last_mut() {
            scope.branch.name = Some(name.into());
        }
    }

    /// Does a command at this point certainly not run?
    pub(super) fn is_dead(&self) -> bool {
        self.scopes.last().is_some_and(|scope| scope.is_dead)
    }

    /// Does a command at this point run whenever scope number `at` does, and in the same shell?
    pub(super) fn is_certain_in(&self, at: usize) -> bool {
        let scopes = || self.scopes.iter().skip(at);
        scopes().all(|scope| !scope.may_be_left) && scopes().skip(1).all(|scope| scope.runs)
    }

    /// Says whether the rest of the innermost scope runs, if that is known.
    pub(super) fn decide(&mut self, runs: Option<bool>) {
        if let Some(scope) = self.scopes.last_mut().filter(|scope| !scope.is_dead) {
            (scope.runs, scope.is_dead) = (runs.is_some(), runs == Some(false));
        }
    }

    /// Lets the innermost scope depend on a `grep`, if that is command number `at` and certainly runs.
    pub(super) fn depend_on_grep(&mut self, at: usize, must_find: bool) {
        let Some(scope) = self.scopes.last_mut().filter(|scope| !scope.is_in_doubt) else { return };
        if let Some([test]) = self.script.commands.get_mut(at..)
            && test.program() == "grep"
        {
            (scope.guard, test.is_conditional) = (Some(must_find), false);
        }
    }

    /// A script that was called ends here.
    pub(super) fn exit(&mut self) {
        if self.is_certain_in(0) {
            return self.scopes.iter_mut().for_each(|scope| scope.is_dead = true);
        }
        self.first_exit.get_or_insert(self.script.commands.len());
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

    pub(super) fn is_repeated(&self) -> bool {
        self.scopes.last().is_some_and(|scope| scope.is_repeated)
    }

    pub(super) fn open(&mut self, kind: ShellScopeKind) {
        self.loops += u32::from(kind == ShellScopeKind::Loop);
        self.functions += u32::from(kind == ShellScopeKind::Function);
        self.shells += u32::from(kind == ShellScopeKind::Subshell);
        if kind == ShellScopeKind::Subshell {
            self.subshell_count += 1;
            self.subshells.push(self.subshell_count);
        }
        self.work = self.work.saturating_sub(self.scopes.len());
        self.scope_count += 1;
        self.scopes.push(ShellScope {
            kind,
            branch: ScriptBranch { number: self.scope_count, name: None },
            is_in_test: false,
            is_choice: false,
            first_assigned: self.assigned.len(),
            is_in_doubt: self.is_conditional(),
            is_repeated: self.is_repeated() || matches!(kind, ShellScopeKind::Loop | ShellScopeKind::Round),
            has_moved: false,
            first_command: self.script.commands.len(),
            may_be_left: false,
            folder: None,
            guard: None,
            runs: matches!(kind, ShellScopeKind::Group | ShellScopeKind::Call) || self.is_dead(),
            is_dead: self.is_dead(),
        });
    }

    pub(super) fn close(&mut self) {
        let Some(scope) = self.scopes.pop() else { return };
        self.loops -= u32::from(scope.kind == ShellScopeKind::Loop);
        self.functions -= u32::from(scope.kind == ShellScopeKind::Function);
        self.shells -= u32::from(scope.kind == ShellScopeKind::Subshell);
        self.subshells.pop_if(|_| scope.kind == ShellScopeKind::Subshell);

        if scope.has_moved
            && let Some(last) = self.script.commands.last()
        {
            self.mark(")", last.span);
        }
        if scope.runs && (!scope.may_be_left || self.is_dead()) {
            return;
        }
        self.status = None;
        if scope.may_be_left || scope.kind != ShellScopeKind::Chain {
            for name in self.assigned.drain(scope.first_assigned.min(self.assigned.len())..) {
                self.variables.remove(&name);
                self.touched.extend(self.has_no_others.then_some(name));
            }
        }
        self.variables.extend(scope.folder.map(|folder| ("PWD".to_owned(), folder)));
    }

    /// `cd` in a subshell only counts until its end. The commands `(` and `)` mark that stretch.
    fn moves(&mut self, span: Span) {
        if self.repeats()
            && (self.is_in_subshell() || self.open_files > 0)
            && let Some(shell) = self.scopes.iter_mut().rfind(|scope| scope.kind == ShellScopeKind::Subshell)
            && !std::mem::replace(&mut shell.has_moved, true)
        {
            shell.folder = self.variables.get("PWD").cloned();
            self.mark("(", span);
        }
    }

    fn mark(&mut self, name: &str, span: Span) {
        let span = Span { end: span.start, ..span };
        let words = vec![ShellWord { text: Text::decoded(name, span), span, random_uuid: false }];
        self.command(SimpleCommand { words, ..SimpleCommand::default() }, false, MAX_DEPTH);
    }

    pub(super) fn top(&self) -> Option<ShellScopeKind> {
        self.scopes.last().map(|s| s.kind)
    }

    /// The variable, if its value at this point is certain.
    pub(super) fn variable(&self, name: &str) -> Option<&ShellVariable> {
        let variable = self.variables.get(name)?;
        let is_looped = || self.looped.contains(name) || self.repeats() && self.calls.shares(name);
        let next_round = self.loops > variable.loops && is_looped();
        let is_shared = self.functions > variable.functions || self.calls.may_have_set(name, variable.calls);
        let later = is_shared && self.counts.get(name).is_some_and(|n| *n > 1);
        (!next_round && !later).then_some(variable)
    }

    /// Does the script set this variable anywhere?
    pub(super) fn assigns(&self, name: &str) -> bool {
        self.counts.contains_key(name)
    }

    /// `$1` and those behind it, if they are certain.
    pub(super) fn arguments(&self) -> Option<&[Text]> {
        let may_be_others = self.functions > 0 || self.loops > 0 && self.looped.contains("@");
        self.arguments.as_deref().filter(|_| !may_be_others)
    }

    /// Does the variable certainly have no value at this point?
    pub(super) fn is_unset(&self, name: &str) -> bool {
        let may_be_set_later = self.loops + self.functions > 0 && self.counts.contains_key(name);
        self.has_no_others
            && is_name(name)
            && !self.touched.contains(name)
            && !may_be_set_later
            && !self.calls.may_have_set(name, 0)
            && !may_be_given(name)
    }

    pub(super) fn set(&mut self, name: &str, value: Option<(&Text, bool)>, exported: bool) {
        if self.is_dead() {
            // If the loop around it is cut short, a later round may have set it.
            return self.assigned.extend(self.is_repeated().then(|| name.to_owned()));
        }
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
            let exported = exported || self.exports_all || old.is_some_and(|old| old.exported);
            let variable = ShellVariable {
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
    pub(super) fn command(&mut self, simple: SimpleCommand, maybe: bool, depth: u32) {
        let Some(mut command) = self.run_builtin(simple, maybe).filter(|_| !self.is_dead()) else { return };
        let at = self.script.commands.len();
        // Most containers have one command, which is kept for the whole run.
        self.script.commands.reserve_exact(usize::from(at == 0));
        if depth >= MAX_DEPTH {
            return self.script.commands.push(command);
        }
        match self.find_script(&command) {
            Some(Ok(called)) => return self.follow(command, called, maybe, depth),
            Some(Err(why)) => command.unread = Some(why),
            None => {}
        }
        self.read_unseen(&command);

        let inner = inner(&command.words);
        command.delegates = !matches!(inner, WrappedCommand::Nothing);
        command.passed_on = inner.among(&command.words);
        match inner {
            WrappedCommand::Nothing => command.printed = self.printed(&command).map(Box::new),
            WrappedCommand::Script { text, host } => self.script_in_word(&command, &text, host, depth),
            WrappedCommand::Words { words, host } => {
                let count = self.hosts.len();
                // `sudo echo … > FILE`
                let writes = if host.is_none() { std::mem::take(&mut command.writes) } else { Vec::new() };
                let Command { appends, output, loop_test, .. } = command;
                self.hosts.extend(host);
                self.command(
                    SimpleCommand { words, writes, appends, output, loop_test, ..SimpleCommand::default() },
                    maybe,
                    depth + 1,
                );
                self.hosts.truncate(count);
            }
        }
        if self.files.is_some() {
            self.note_files(&mut command);
        }
        self.appended(&command, depth);
        self.script.commands.insert(at.min(self.script.commands.len()), command);
    }

    /// Notes which files a command changes, and what `envsubst` fills into them.
    fn note_files(&mut self, command: &mut Command) {
        let copies = folder_copies(command, &|name| self.path_of(name));
        self.folder_copies.extend(copies);
        let all = effects(command);
        self.written.extend(
            all.iter().filter_map(FileEffect::file).map(|file| path::file_name(file.as_str()).to_owned()),
        );
        if command.program() == "envsubst" && self.spend(0) {
            let value = |name: &str| Some(self.variable(name).filter(|found| found.exported)?.text.clone());
            let values =
                self.variables.keys().chain(&self.touched).map(|name| (name.clone(), value(name))).collect();
            let is_whole =
                self.has_no_others && self.files.as_ref().is_some_and(|files| files.shows_all_variables());
            command.environment = Some(Box::new(InheritedVariables { values, is_whole }));
        }
    }

    /// `source` or `eval`, with a text that may set any variable.
    fn read_unseen(&mut self, command: &Command) {
        if !matches!(command.texts().next(), Some("." | "source" | "eval")) {
            return;
        }
        self.has_no_others = false;
        // The user's profile adds variables, but knows nothing of this script's.
        if !command.texts().nth(1).is_some_and(|file| file.ends_with("profile") || file.ends_with("bashrc")) {
            self.variables.retain(|name, _| matches!(name.as_str(), "0" | "PWD"));
            self.lists.clear();
        }
    }

    /// The value of `NAME=value` or `NAME+=value`.
    fn assigned_value(&self, name: &str, value: Text, appends: bool) -> Option<Text> {
        if !appends || self.repeats() && self.is_unset(name) {
            return (!self.opaque.contains(name)).then_some(value);
        }
        let mut whole = self.variable(name).filter(|_| self.repeats())?.text.clone();
        whole.push(value.slice());
        Some(whole)
    }

    /// Applies what a command does to its own shell.
    fn run_builtin(&mut self, simple: SimpleCommand, maybe: bool) -> Option<Command> {
        let SimpleCommand { words, assignments: set, writes, appends, output, input, reads, loop_test } =
            simple;
        let first = words.first().map_or("", |w| w.text.as_str());
        let mut is_export = matches!(first, "export" | "declare" | "typeset" | "local" | "readonly");
        let mut assignments = Vec::new();
        for (name, word, append) in set {
            let value = self.assigned_value(name.as_str(), word.text, append);
            if words.is_empty() {
                self.set(
                    name.as_str(),
                    value.as_ref().filter(|_| !maybe).map(|value| (value, word.random_uuid)),
                    false,
                );
            }
            assignments.push((name, value.unwrap_or_else(|| Text::hole(word.span))));
        }
        if self.is_dead() {
            let declared = words.iter().skip(1).take_while(|_| is_export || first == "read");
            declared
                .filter_map(|word| names_in(word.text.as_str()).next())
                .for_each(|name| self.set(name, None, false));
            return None;
        }

        self.calls.run(first, self.functions > 0);
        self.forget_computed_names(&words);
        match first {
            _ if is_export => self.declare(&words, maybe, &mut assignments),
            "set" | "shift" => self.change_arguments(&words),
            "unset" if self.repeats() && !maybe && !words.iter().any(|word| word.text.as_str() == "-f") => {
                for name in words.iter().skip(1).filter_map(|word| names_in(word.text.as_str()).next()) {
                    self.forget(name);
                    self.touched.remove(name);
                }
            }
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
            _ => {}
        }
        if self.files.is_some() && (is_export || words.is_empty()) {
            let is_exported =
                |name: &Text| self.variables.get(name.as_str()).map_or(is_export, |found| found.exported);
            is_export = assignments.iter().all(|(name, _)| is_exported(name));
        }
        let spans =
            words.iter().map(|w| w.span).chain(assignments.iter().map(|a| a.0.place().cover(a.1.place())));
        let span = spans.reduce(Span::cover)?;
        if matches!(first, "cd" | "pushd" | "popd") {
            self.moves(span);
            if self.files.is_some() {
                self.enter_folder(&words, maybe);
            }
        }
        let hosts = self.hosts.clone();
        let is_conditional = maybe || self.is_conditional();
        if first == "set" {
            self.read_set(&words);
        }
        Some(Command {
            words,
            assignments,
            is_export,
            hosts,
            span,
            writes,
            appends,
            input,
            is_repeated: self.is_repeated(),
            output,
            substitutions: self.substitutions,
            subshells: self.subshells.iter().take(MAX_DEPTH as usize).copied().collect(),
            branches: self.branches(),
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
            guard: self
                .scopes
                .last()
                .filter(|scope| !maybe && !scope.may_be_left)
                .and_then(|scope| scope.guard),
            printed: None,
            environment: None,
            has_own_shell: false,
            unread: None,
            is_in_background: false,
            forks: self.forks,
        })
    }

    /// `&&` or `||` follows command number `at`: whether the commands after it need its success.
    pub(super) fn is_followed(&mut self, at: usize, is_needed: bool) {
        if let Some(command) = self.script.commands.get_mut(at) {
            command.is_needed = is_needed;
        }
    }

    /// `set -e`, `set -euo pipefail`, `set -o errexit`, `set -a`, and the same with `+`.
    fn read_set(&mut self, words: &[ShellWord]) {
        let mut words = words.iter().skip(1).map(|word| word.text.as_str());
        while let Some(option) = words.next()
            && option.starts_with(['-', '+'])
            && option != "--"
        {
            let name = if option.contains('o') { words.next() } else { None };
            if name == Some("allexport") || option.contains('a') {
                self.exports_all = option.starts_with('-') && !self.is_conditional();
            }
            if name == Some("errexit") || option.contains('e') {
                self.ends_on_failure = option.starts_with('-');
            }
        }
    }

    /// Makes a variable or an array unknown.
    fn forget(&mut self, name: &str) {
        self.set(name, None, false);
        self.lists.remove(name);
    }

    /// `export "$name=$value"`, `export $(cat .env)` or `read "$name"` may set any variable whose name fits.
    fn forget_computed_names(&mut self, words: &[ShellWord]) {
        // A function is read again when it is called, and then its arguments are known.
        let is_definition = self.repeats() && self.functions > 0;
        let Some((first, rest)) = words.split_first().filter(|_| self.files.is_some() && !is_definition)
        else {
            return;
        };
        let operands = match (first.text.as_str(), rest) {
            ("declare" | "export" | "local" | "readonly" | "typeset" | "unset", _) => rest,
            ("printf", [option, name, ..]) if option.text.as_str() == "-v" => std::slice::from_ref(name),
            ("read", [.., name]) => std::slice::from_ref(name),
            _ => return,
        };
        let names = operands.iter().filter_map(|word| word.text.as_str().split(['=', '[']).next());
        for computed in names.filter(|name| name.has_hole()) {
            self.variables.retain(|name, _| matches!(name.as_str(), "0" | "PWD") || !fits(computed, name));
            self.has_no_others = false;
        }
    }

    /// `export`, `local` and the like.
    fn declare(&mut self, words: &[ShellWord], maybe: bool, assignments: &mut Vec<(Text, Text)>) {
        let Some((first, rest)) = words.split_first() else { return };
        let (options, rest): (Vec<&ShellWord>, Vec<&ShellWord>) =
            rest.iter().partition(|word| word.text.as_str().starts_with(['-', '+']));
        let options: String = options.iter().map(|word| word.text.as_str()).collect();
        let exports = first.text.as_str() == "export" || options.contains('x');
        // A sourced file is no function, so what it declares stays.
        let is_in_function =
            self.locals.as_ref().is_some_and(|all| all.iter().all(|own| own.name != "BASH_SOURCE"));
        let is_local = match first.text.as_str() {
            "declare" | "typeset" => is_in_function && !options.contains('g'),
            other => other == "local",
        };
        for word in rest {
            let text = word.text.as_str();
            if options.contains(|c| !"-agprx".contains(c)) {
                // With -n, the value names another variable.
                for name in names_in(text).take(1 + usize::from(options.contains('n'))) {
                    self.opaque.insert(name.to_owned());
                    self.forget(name);
                }
            }
            if let Some(name) = names_in(text).next().filter(|_| is_local) {
                self.calls.declare(name);
                self.make_local(name);
                // Without a value, it hides the variable outside.
                if name == text {
                    self.set(name, None, false);
                }
            }
            self.declared(word, exports, maybe, assignments);
        }
    }

    /// Handles an argument of such a command.
    fn declared(
        &mut self,
        word: &ShellWord,
        exports: bool,
        maybe: bool,
        assignments: &mut Vec<(Text, Text)>,
    ) {
        if let Some((written, value)) = word.text.slice().split_once(b'=') {
            let name = written.range(0..written.as_str().trim_end_matches('+').len());
            let whole =
                self.assigned_value(name.as_str(), value.to_text(), name.as_str() != written.as_str());
            let value = whole.unwrap_or_else(|| Text::hole(value.span()));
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
