//! Adds a simple command to the script, together with the commands that it starts.

use super::MAX_DEPTH;
use super::builtins::is_declaration;
use super::state::{ShellAssignment, ShellState, SimpleCommand};
use crate::script::effect::{FileEffect, effects};
use crate::script::environment::InheritedVariables;
use crate::script::wrapper::{WrappedCommand, inner};
use crate::script::{Command, folder_copies};
use kraftlint_reading::source::{Span, path};
use kraftlint_reading::text::Text;

impl ShellState<'_> {
    /// Adds a simple command, followed by the commands that it starts. With `is_uncertain`, its effects on the shell may not apply.
    pub(super) fn add_command(&mut self, simple: SimpleCommand, is_uncertain: bool, depth: u32) {
        let Some(mut command) = self.evaluate(simple, is_uncertain).filter(|_| !self.is_dead()) else {
            return;
        };
        let at = self.script.commands.len();
        // Most containers have one command, which is kept for the whole run.
        self.script.commands.reserve_exact(usize::from(at == 0));
        if depth >= MAX_DEPTH {
            return self.script.commands.push(command);
        }
        match self.find_script(&command) {
            Some(Ok(called)) => return self.follow(command, called, is_uncertain, depth),
            Some(Err(why)) => command.unread = Some(why),
            None => {}
        }
        self.forget_after_unread_code(&command);

        let inner = inner(&command.words);
        command.delegates = !matches!(inner, WrappedCommand::Nothing);
        command.passed_on = inner.among(&command.words);
        match inner {
            WrappedCommand::Nothing => command.printed = self.output_of(&command).map(Box::new),
            WrappedCommand::Script { text, host } => self.read_inline_script(&command, &text, host, depth),
            WrappedCommand::Words { words, host } => {
                let count = self.hosts.len();
                // In `sudo echo … > FILE`, the redirection applies to the inner command.
                let writes = if host.is_none() { std::mem::take(&mut command.writes) } else { Vec::new() };
                let Command { appends, output, loop_test, .. } = command;
                self.hosts.extend(host);
                self.add_command(
                    SimpleCommand { words, writes, appends, output, loop_test, ..SimpleCommand::default() },
                    is_uncertain,
                    depth + 1,
                );
                self.hosts.truncate(count);
            }
        }
        if self.files.is_some() {
            self.note_files(&mut command);
        }
        self.read_appended_commands(&command, depth);
        self.script.commands.insert(at.min(self.script.commands.len()), command);
    }

    /// Applies what a command does to its own shell, and returns it with its context. Returns `None` if it is empty or does not run.
    fn evaluate(&mut self, simple: SimpleCommand, is_uncertain: bool) -> Option<Command> {
        let SimpleCommand { words, assignments, writes, appends, output, input, reads, loop_test } = simple;
        let mut assignments = self.evaluate_assignments(assignments, words.is_empty(), is_uncertain);
        if self.is_dead() {
            self.skip_builtin(&words);
            return None;
        }

        let program = words.first().map_or("", |word| word.text.as_str());
        self.calls.run(program, self.functions > 0);
        self.run_builtin(&words, is_uncertain, &mut assignments);

        let declares = is_declaration(program);
        let is_export = if self.files.is_some() && (declares || words.is_empty()) {
            // `NAME=value` also changes the environment if `NAME` is already exported, whereas `local NAME=value` may not.
            let is_exported =
                |name: &Text| self.variables.get(name.as_str()).map_or(declares, |found| found.exported);
            assignments.iter().all(|(name, _)| is_exported(name))
        } else {
            declares
        };
        let assignment_spans = assignments.iter().map(|(name, value)| name.place().cover(value.place()));
        let span = words.iter().map(|word| word.span).chain(assignment_spans).reduce(Span::cover)?;
        match program {
            "cd" | "pushd" | "popd" => {
                self.begin_directory_change(span);
                if self.files.is_some() {
                    self.enter_folder(&words, is_uncertain);
                }
            }
            "set" => self.read_set(&words),
            _ => {}
        }

        let certain_scope = self.scopes.last().filter(|scope| !is_uncertain && !scope.may_be_skipped);
        Some(Command {
            words,
            assignments,
            is_export,
            hosts: self.hosts.clone(),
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
            is_conditional: is_uncertain || self.is_conditional(),
            is_skipped: false,
            is_message: false,
            passed_on: 0..0,
            reads,
            loop_test,
            function: None,
            guard: certain_scope.and_then(|scope| scope.guard),
            printed: None,
            environment: None,
            has_own_shell: false,
            unread: None,
            is_in_background: false,
            forks: self.forks,
        })
    }

    /// Returns the name and value of each assignment. Assignments only set the shell's variables if they stand alone, without a command.
    fn evaluate_assignments(
        &mut self,
        assignments: Vec<ShellAssignment>,
        stand_alone: bool,
        is_uncertain: bool,
    ) -> Vec<(Text, Text)> {
        let mut evaluated = Vec::new();
        for ShellAssignment { name, value: word, appends } in assignments {
            let value = self.assigned_value(name.as_str(), word.text, appends);
            if stand_alone {
                let certain = value.as_ref().filter(|_| !is_uncertain);
                self.set(name.as_str(), certain.map(|value| (value, word.random_uuid)), false);
            }
            evaluated.push((name, value.unwrap_or_else(|| Text::hole(word.span))));
        }
        evaluated
    }

    /// Records which files a command changes, and the variables that `envsubst` fills into them.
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

    /// Forgets the variables after `eval`, or after `source` with a file that is not followed. Either may set any variable.
    fn forget_after_unread_code(&mut self, command: &Command) {
        if !matches!(command.texts().next(), Some("." | "source" | "eval")) {
            return;
        }
        self.has_no_others = false;
        // A profile such as `~/.bashrc` may add variables, but is assumed to leave those of the script alone.
        if !command.texts().nth(1).is_some_and(|file| file.ends_with("profile") || file.ends_with("bashrc")) {
            self.variables.retain(|name, _| matches!(name.as_str(), "0" | "PWD"));
            self.lists.clear();
        }
    }
}
