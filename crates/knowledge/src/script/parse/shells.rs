//! Reads scripts that another shell runs, saving and restoring the state of the calling shell.
//!
//! These are the text of `bash -c` or `ssh`, a here-document, a file, or lines appended to the start scripts of an image.

use super::state::{LocalVariable, ShellFunction, ShellScope, ShellScopeKind, ShellState, ShellVariable};
use super::{MAX_DEPTH, Parser};
use crate::script::wrapper::{host_of_script_on_stdin, is_variable_name, program, without_wrappers};
use crate::script::{Command, Output, ScriptBranch};
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::text::{Slice, Text};
use std::mem::{replace, take};
use std::rc::Rc;

/// From this many variables and names on, a new shell inherits none, since copying them would take too long.
const MAX_INHERITED_VARIABLES: usize = 1000;

/// Which of the calling shell's variables a new shell sees.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum VariableVisibility {
    #[default]
    Nothing,
    Exported,
    All,
}

/// The initial state of a new shell.
#[derive(Default)]
pub(super) struct NewShell {
    host: Option<Text>,
    visible: VariableVisibility,
    /// The variables that the command passes, as in `A=1 sh …` and `env A=1 sh …`.
    pub(super) variables: Vec<(String, Text)>,
    pub(super) arguments: Option<Vec<Text>>,
    pub(super) ends_on_failure: bool,
    /// Whether the shell runs a script file.
    pub(super) is_file: bool,
    /// Whether the shell is `sh`, which may be bash or dash depending on the image.
    pub(super) is_sh: bool,
}

impl NewShell {
    /// Returns the shell that `command` starts on the same host.
    pub(super) fn started_by(command: &Command) -> NewShell {
        let wrappers =
            command.words.iter().take(command.words.len() - without_wrappers(&command.words).len());
        // After `env -i` or `env -u NAME`, no variable is assumed to be inherited.
        let clears_environment =
            wrappers.clone().any(|word| matches!(word.text.as_str(), "-i" | "-u" | "--unset"))
                && wrappers.clone().any(|word| program(&word.text) == "env");
        let assigned = command.assignments.iter().map(|(name, value)| (name.slice(), value.slice()));
        let given = assigned.chain(wrappers.filter_map(|word| word.text.slice().split_once(b'=')));
        NewShell {
            visible: if clears_environment {
                VariableVisibility::Nothing
            } else {
                VariableVisibility::Exported
            },
            variables: given
                .filter(|(name, _)| is_variable_name(name.as_str()))
                .map(|(name, value)| (name.as_str().to_owned(), value.to_text()))
                .collect(),
            ends_on_failure: command.texts().any(is_errexit),
            is_sh: without_wrappers(&command.words).first().is_some_and(|word| program(&word.text) == "sh"),
            ..NewShell::default()
        }
    }
}

/// The variables of the calling shell, saved while a new shell runs.
struct SavedVariables {
    variables: HashMap<String, ShellVariable>,
    /// `None` if the new shell sees no variables, in which case the names are not restored.
    names_ever_set: Option<HashSet<String>>,
    knows_all_names: bool,
    arguments: Option<Vec<Text>>,
    locals: Option<Vec<LocalVariable>>,
    assigned_count: usize,
}

/// The scopes, functions and options of the calling shell, saved while a new shell runs. The fields are those of [`ShellState`].
struct SavedShellContext {
    outer_branches: Vec<ScriptBranch>,
    scopes: Vec<ShellScope>,
    loop_depth: u32,
    function_depth: u32,
    shell_depth: u32,
    substitution_scope: usize,
    defined_functions: Rc<HashMap<String, Rc<ShellFunction>>>,
    first_exit: Option<usize>,
    ends_on_failure: bool,
    exports_all: bool,
    may_be_dash: bool,
}

/// Returns `true` for a shebang such as `#!/bin/sh` or `#!/usr/bin/env sh`.
pub(super) fn is_for_sh(script: &str) -> bool {
    let shebang = script.lines().next().and_then(|line| line.strip_prefix("#!"));
    shebang.is_some_and(|line| line.split([' ', '/']).any(|word| word == "sh"))
}

/// Returns `true` for a shebang that enables `set -e`, such as `#!/bin/sh -e`.
pub(super) fn has_strict_shebang(text: &str) -> bool {
    text.lines().next().is_some_and(|first| first.starts_with("#!") && first.contains(" -e"))
}

/// Returns `true` for an option of a shell that enables `set -e`, as in `sh -ec …`.
fn is_errexit(word: &str) -> bool {
    let letters = word.strip_prefix('-').unwrap_or_default();
    letters.contains('e') && letters.chars().all(|letter| "celouvx".contains(letter))
}

impl ShellState<'_> {
    /// Reads the script `text`, which is among the words of `command`, as in `bash -c "…"`.
    pub(super) fn read_inline_script(
        &mut self,
        command: &Command,
        text: &Text,
        host: Option<Text>,
        depth: u32,
    ) {
        let mut shell = if host.is_some() {
            NewShell { host, ..NewShell::default() }
        } else {
            NewShell::started_by(command)
        };
        // `eval` has no arguments of its own.
        if self.files.is_some() && command.program() != "eval" {
            // The first word after the script is `$0`.
            let rest = command.words.iter().skip(command.started_words.end + 1);
            shell.arguments = Some(rest.map(|word| word.text.clone()).collect());
        }

        let (first, level) = (self.script.commands.len(), self.subshells.len());
        self.in_new_shell(text.slice(), shell, depth);
        for inside in self.script.commands.iter_mut().skip(first) {
            // `eval` runs in the current shell, so its text is not a subshell.
            if command.program() == "eval" && level < inside.subshells.len() {
                inside.subshells.remove(level);
            }
            // If the script's output is piped or redirected, each command only prints a part of it, as in a substitution.
            inside.substitutions += u32::from(command.output != Output::Inherited);
        }
    }

    /// Reads a script in a new shell, and then restores the state of the calling shell.
    pub(super) fn in_new_shell(&mut self, text: Slice<'_>, mut shell: NewShell, depth: u32) {
        let (first, host_count) = (self.script.commands.len(), self.hosts.len());
        let (is_conditional, is_repeated) = (self.is_conditional(), self.is_repeated());

        // Which variables are certain depends on the context, so they are saved first.
        let variables = self.save_variables(shell.visible, shell.arguments.take());
        let context = self.save_context(&shell);
        let arrays_and_separators =
            shell.is_file.then(|| (take(&mut self.arrays), take(&mut self.separators)));
        self.hosts.extend(shell.host);
        for (name, value) in &shell.variables {
            self.export_text(name, value);
        }

        Parser::new(text, self, depth + 1).read_list(ShellScopeKind::Subshell, None);
        if shell.is_file {
            self.end_file(first);
        }
        for inside in self.script.commands.iter_mut().skip(first) {
            // The new shell began without scopes, so its commands do not know yet about the branches and loops around it.
            inside.is_conditional |= is_conditional && inside.hosts.is_empty();
            inside.is_repeated |= is_repeated;
            if is_conditional {
                inside.printed = None;
            }
        }

        self.hosts.truncate(host_count);
        if let Some(arrays_and_separators) = arrays_and_separators {
            (self.arrays, self.separators) = arrays_and_separators;
        }
        self.restore_context(context);
        self.restore_variables(variables);
    }

    /// Replaces the variables and arguments with those that a new shell starts with, and returns the old ones.
    fn save_variables(
        &mut self,
        mut visible: VariableVisibility,
        arguments: Option<Vec<Text>>,
    ) -> SavedVariables {
        if self.variables.len() + self.names_ever_set.len() >= MAX_INHERITED_VARIABLES {
            visible = VariableVisibility::Nothing;
        }
        let (sees_any, sees_all) =
            (visible != VariableVisibility::Nothing, visible == VariableVisibility::All);
        let names = self.variables.keys().take_while(|_| sees_any);
        let certain = names.filter_map(|name| Some((name.clone(), self.variable(name)?.clone())));
        let inherited = certain.filter(|(_, variable)| variable.exported || sees_all).collect();
        let arguments = if sees_all { self.arguments.clone() } else { arguments };

        let saved = SavedVariables {
            variables: replace(&mut self.variables, inherited),
            names_ever_set: sees_any.then(|| self.names_ever_set.clone()),
            knows_all_names: self.knows_all_names,
            arguments: replace(&mut self.arguments, arguments),
            locals: self.locals.take(),
            assigned_count: self.assigned.len(),
        };
        self.knows_all_names &= sees_any;
        saved
    }

    fn restore_variables(&mut self, saved: SavedVariables) {
        self.variables = saved.variables;
        if let Some(names_ever_set) = saved.names_ever_set {
            self.names_ever_set = names_ever_set;
        }
        self.knows_all_names = saved.knows_all_names;
        self.arguments = saved.arguments;
        self.locals = saved.locals;
        self.assigned.truncate(saved.assigned_count);
    }

    /// Resets the scopes and options for a new shell, and returns the old ones.
    fn save_context(&mut self, shell: &NewShell) -> SavedShellContext {
        let branches = self.branches();
        let may_be_dash = shell.is_sh && self.files.as_ref().is_some_and(|files| files.sh_may_be_dash());
        SavedShellContext {
            outer_branches: replace(&mut self.outer_branches, branches),
            scopes: take(&mut self.scopes),
            loop_depth: take(&mut self.loop_depth),
            function_depth: take(&mut self.function_depth),
            shell_depth: if shell.is_file { take(&mut self.shell_depth) } else { self.shell_depth },
            substitution_scope: take(&mut self.substitution_scope),
            defined_functions: self.defined_functions.clone(),
            first_exit: self.first_exit.take(),
            ends_on_failure: replace(&mut self.ends_on_failure, shell.ends_on_failure),
            exports_all: take(&mut self.exports_all),
            may_be_dash: replace(&mut self.may_be_dash, may_be_dash),
        }
    }

    fn restore_context(&mut self, saved: SavedShellContext) {
        self.outer_branches = saved.outer_branches;
        self.scopes = saved.scopes;
        self.loop_depth = saved.loop_depth;
        self.function_depth = saved.function_depth;
        self.shell_depth = saved.shell_depth;
        self.substitution_scope = saved.substitution_scope;
        self.defined_functions = saved.defined_functions;
        self.first_exit = saved.first_exit;
        self.ends_on_failure = saved.ends_on_failure;
        self.exports_all = saved.exports_all;
        self.may_be_dash = saved.may_be_dash;
    }

    /// Reads a here-document that the last command runs as a script: `ssh host <<EOF`, `docker exec -i kafka bash <<EOF`.
    pub(super) fn read_here_script(&mut self, text: Slice<'_>, is_quoted: bool, depth: u32) {
        if depth >= MAX_DEPTH {
            return;
        }

        let Some(last) = self.script.commands.last() else { return };
        let Some(host) = host_of_script_on_stdin(&last.words) else { return };
        let mut hosts: Vec<Text> = last.hosts.clone();
        hosts.extend(host);
        // The shell replaces variables before it passes the text on, unless the delimiter is quoted.
        let visible = if is_quoted { VariableVisibility::Nothing } else { VariableVisibility::All };
        let outside = replace(&mut self.hosts, hosts);
        self.in_new_shell(text, NewShell { visible, ..NewShell::default() }, depth);
        self.hosts = outside;
    }

    /// Reads the commands in `echo "kafka-storage format …" >> /etc/confluent/docker/ensure`. The image's start scripts run them
    /// later, under `set -o errexit`.
    pub(super) fn read_appended_commands(&mut self, command: &Command, depth: u32) {
        let is_start_script = |file: &Text| file.as_str().starts_with("/etc/confluent/docker/");
        let is_echo =
            command.words.first().is_some_and(|word| matches!(word.text.as_str(), "echo" | "printf"));
        if !is_echo || !command.writes.iter().any(is_start_script) {
            return;
        }
        let outside = replace(&mut self.ends_on_failure, true);
        let scopes = take(&mut self.scopes);
        for word in command.words.iter().skip(1) {
            let first = self.script.commands.len();
            Parser::new(word.text.slice(), self, depth + 1).read_list(ShellScopeKind::Subshell, None);
            self.appended_to_entrypoint
                .extend(self.script.commands.iter().skip(first).map(|inside| inside.span));
            // In `echo "… -t $(kafka-storage random-uuid)"`, the id was generated before the line was split into words.
            for inside in self.script.commands.iter_mut().skip(first).flat_map(|command| &mut command.words) {
                inside.has_random_uuid |= word.has_random_uuid && inside.text.slice().has_hole();
            }
        }
        self.scopes = scopes;
        self.ends_on_failure = outside;
    }
}
