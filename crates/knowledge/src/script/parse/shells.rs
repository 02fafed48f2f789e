//! Scripts that another shell runs: the text of `bash -c` or `ssh`, a here-document, or a file.

use super::state::{ShellScopeKind, ShellState};
use super::{MAX_DEPTH, Parser};
use crate::script::wrapper::{bare, is_name, program, reads_script};
use crate::script::{Command, Output};
use kraftlint_reading::text::{Slice, Text};
use std::mem::{replace, take};

/// Which variables of the script around it a script sees.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum Sees {
    #[default]
    Nothing,
    Exported,
    All,
}

/// How a shell begins.
#[derive(Default)]
pub(super) struct NewShell {
    host: Option<Text>,
    sees: Sees,
    /// `A=1 sh …`, `env A=1 sh …`
    pub(super) variables: Vec<(String, Text)>,
    pub(super) arguments: Option<Vec<Text>>,
    pub(super) ends_on_failure: bool,
    pub(super) is_file: bool,
    /// It is `sh`, whichever shell the image has under that name.
    pub(super) is_sh: bool,
}

impl NewShell {
    /// The one that `command` starts on this machine.
    pub(super) fn of(command: &Command) -> NewShell {
        let wrappers = command.words.iter().take(command.words.len() - bare(&command.words).len());
        let clears = wrappers.clone().any(|word| matches!(word.text.as_str(), "-i" | "-u" | "--unset"))
            && wrappers.clone().any(|word| program(&word.text) == "env");
        let own = command.assignments.iter().map(|(name, value)| (name.slice(), value.slice()));
        let given = own.chain(wrappers.filter_map(|word| word.text.slice().split_once(b'=')));
        NewShell {
            sees: if clears { Sees::Nothing } else { Sees::Exported },
            variables: given
                .filter(|(name, _)| is_name(name.as_str()))
                .map(|(name, value)| (name.as_str().to_owned(), value.to_text()))
                .collect(),
            ends_on_failure: command.texts().any(is_errexit),
            is_sh: bare(&command.words).first().is_some_and(|word| program(&word.text) == "sh"),
            ..NewShell::default()
        }
    }
}

/// `#!/bin/sh`, `#!/usr/bin/env sh`
pub(super) fn is_for_sh(script: &str) -> bool {
    let shebang = script.lines().next().and_then(|line| line.strip_prefix("#!"));
    shebang.is_some_and(|line| line.split([' ', '/']).any(|word| word == "sh"))
}

/// The option of a shell in `sh -ec …`.
fn is_errexit(word: &str) -> bool {
    let letters = word.strip_prefix('-').unwrap_or_default();
    letters.contains('e') && letters.chars().all(|letter| "celouvx".contains(letter))
}

impl ShellState<'_> {
    /// Reads the script that is among the words of `command`.
    pub(super) fn script_in_word(&mut self, command: &Command, text: &Text, host: Option<Text>, depth: u32) {
        let mut shell =
            if host.is_some() { NewShell { host, ..NewShell::default() } } else { NewShell::of(command) };
        if self.files.is_some() && command.program() != "eval" {
            // The first word behind the script is its name.
            let rest = command.words.iter().skip(command.passed_on.end + 1);
            shell.arguments = Some(rest.map(|word| word.text.clone()).collect());
        }

        let (first, level) = (self.script.commands.len(), self.subshells.len());
        self.in_new_shell(text.slice(), shell, depth);
        for inside in self.script.commands.iter_mut().skip(first) {
            if command.program() == "eval" && level < inside.subshells.len() {
                inside.subshells.remove(level);
            }
            // Its output is only a part of what the whole script prints.
            inside.substitutions += u32::from(command.output != Output::Inherited);
        }
    }

    pub(super) fn in_new_shell(&mut self, text: Slice<'_>, shell: NewShell, depth: u32) {
        let (first, is_conditional) = (self.script.commands.len(), self.is_conditional());
        let is_repeated = self.is_repeated();
        let branches = self.branches();
        let outer_branches = replace(&mut self.outer_branches, branches);

        // With very many variables, copying them alone would take long.
        let sees = if self.variables.len() + self.touched.len() < 1000 { shell.sees } else { Sees::Nothing };
        let names = self.variables.keys().take_while(|_| sees != Sees::Nothing);
        let known = names.filter_map(|name| Some((name.clone(), self.variable(name)?.clone())));
        let seen = known.filter(|(_, variable)| variable.exported || sees == Sees::All).collect();
        let variables = replace(&mut self.variables, seen);
        let touched = (sees != Sees::Nothing).then(|| self.touched.clone());
        let has_no_others = self.has_no_others;
        self.has_no_others &= sees != Sees::Nothing;

        let arguments = if sees == Sees::All { self.arguments.clone() } else { shell.arguments };
        let call = (replace(&mut self.arguments, arguments), self.locals.take(), self.defined.clone());
        let nesting = (take(&mut self.scopes), take(&mut self.loops), take(&mut self.functions), self.shells);
        let options =
            (replace(&mut self.ends_on_failure, shell.ends_on_failure), take(&mut self.exports_all));
        let lists = shell.is_file.then(|| (take(&mut self.lists), take(&mut self.separators)));
        let (hosts, assigned, exit) = (self.hosts.len(), self.assigned.len(), self.first_exit.take());
        let substitution = take(&mut self.substitution.0);
        let may_be_dash = shell.is_sh && self.files.as_ref().is_some_and(|files| files.sh_may_be_dash());
        let outer_may_be_dash = replace(&mut self.may_be_dash, may_be_dash);
        self.hosts.extend(shell.host);
        if shell.is_file {
            self.shells = 0;
        }
        for (name, value) in &shell.variables {
            self.set(name, Some((value, false)), true);
        }

        Parser::new(text, self, depth + 1).list(ShellScopeKind::Subshell, None);
        if shell.is_file {
            self.ends_file(first);
        }
        for inside in self.script.commands.iter_mut().skip(first) {
            inside.is_conditional |= is_conditional && inside.hosts.is_empty();
            inside.is_repeated |= is_repeated;
            inside.printed.take_if(|_| is_conditional);
        }

        self.substitution.0 = substitution;
        self.may_be_dash = outer_may_be_dash;
        self.outer_branches = outer_branches;
        self.hosts.truncate(hosts);
        self.assigned.truncate(assigned);
        (self.variables, self.has_no_others, self.first_exit) = (variables, has_no_others, exit);
        (self.arguments, self.locals, self.defined) = call;
        (self.scopes, self.loops, self.functions, self.shells) = nesting;
        (self.ends_on_failure, self.exports_all) = options;
        if let Some(touched) = touched {
            self.touched = touched;
        }
        if let Some(lists) = lists {
            (self.lists, self.separators) = lists;
        }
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
        self.in_new_shell(text, NewShell { sees, ..NewShell::default() }, depth);
        self.hosts = outside;
    }

    /// `echo "kafka-storage format …" >> /etc/confluent/docker/ensure`: the image's start scripts run that command later. They begin with
    /// `set -o errexit`.
    pub(super) fn appended(&mut self, command: &Command, depth: u32) {
        let is_start_script = |file: &Text| file.as_str().starts_with("/etc/confluent/docker/");
        let is_echo = command.words.first().is_some_and(|w| matches!(w.text.as_str(), "echo" | "printf"));
        if !is_echo || !command.writes.iter().any(is_start_script) {
            return;
        }
        let outside = std::mem::replace(&mut self.ends_on_failure, true);
        let scopes = std::mem::take(&mut self.scopes);
        for word in command.words.iter().skip(1) {
            let first = self.script.commands.len();
            Parser::new(word.text.slice(), self, depth + 1).list(ShellScopeKind::Subshell, None);
            self.for_entrypoint.extend(self.script.commands.iter().skip(first).map(|inside| inside.span));
            let inside = self.script.commands.iter_mut().skip(first).flat_map(|c| &mut c.words);
            inside.for_each(|w| w.random_uuid |= word.random_uuid && w.text.slice().has_hole());
        }
        (self.scopes, self.ends_on_failure) = (scopes, outside);
    }
}
