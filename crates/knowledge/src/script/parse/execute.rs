//! Adds a simple command to the script, together with the commands that it starts.

use super::MAX_DEPTH;
use super::builtins::is_declaration;
use super::state::{ShellAssignment, ShellState, SimpleCommand};
use super::variables::NewValue;
use crate::script::effect::{FileEffect, effects};
use crate::script::environment::InheritedVariables;
use crate::script::wrapper::{WrappedCommand, wrapped_command};
use crate::script::{Command, ShellWord, folder_copies};
use kraftlint_reading::source::{Span, path};
use kraftlint_reading::text::Text;

impl ShellState<'_> {
    /// Like [`Self::add_command`], for a command whose effects on the shell apply whenever it runs.
    pub(super) fn add_certain_command(&mut self, simple: SimpleCommand, depth: u32) {
        self.add_command(simple, false, depth);
    }

    /// Adds a simple command, followed by the commands that it starts. With `is_uncertain`, its effects on the shell may not apply.
    pub(super) fn add_command(&mut self, simple: SimpleCommand, is_uncertain: bool, depth: u32) {
        let Some(mut command) = self.evaluate(simple, is_uncertain) else { return };
        if self.is_unreachable() {
            return;
        }

        let index = self.script.commands.len();
        // Most containers have one command, which is kept for the whole run.
        if index == 0 {
            self.script.commands.reserve_exact(1);
        }
        if depth >= MAX_DEPTH {
            return self.script.commands.push(command);
        }
        match self.find_script(&command) {
            Some(Ok(called)) => return self.follow_script(command, called, is_uncertain, depth),
            Some(Err(why)) => command.unread = Some(why),
            None => {}
        }
        self.forget_after_unread_code(&command);

        self.add_wrapped_commands(&mut command, is_uncertain, depth);
        if self.files.is_some() {
            self.record_file_effects(&mut command);
        }
        self.read_appended_commands(&command, depth);
        // The command goes before those that it has started.
        self.script.commands.insert(index.min(self.script.commands.len()), command);
    }

    /// Adds the commands that a wrapper such as `sudo` or `bash -c` starts, and records in `command` which words they are.
    /// For any other command, records what it prints.
    fn add_wrapped_commands(&mut self, command: &mut Command, is_uncertain: bool, depth: u32) {
        let inner = wrapped_command(&command.words);
        command.only_starts_commands = !matches!(inner, WrappedCommand::Nothing);
        command.started_words = inner.range_in(&command.words);
        match inner {
            WrappedCommand::Nothing => command.printed = self.output_of(command).map(Box::new),
            WrappedCommand::Script { text, host } => self.read_inline_script(command, &text, host, depth),
            WrappedCommand::Words { words, host } => {
                let host_count = self.hosts.len();
                // In `sudo echo … > FILE`, the redirection applies to the inner command.
                let writes = if host.is_none() { std::mem::take(&mut command.writes) } else { Vec::new() };
                let Command { appends, output, loop_test, .. } = *command;
                self.hosts.extend(host);
                self.add_command(
                    SimpleCommand { words, writes, appends, output, loop_test, ..SimpleCommand::default() },
                    is_uncertain,
                    depth + 1,
                );
                self.hosts.truncate(host_count);
            }
        }
    }

    /// Applies what a command does to its own shell, and returns it with its context. Returns `None` if it is empty or does not run.
    fn evaluate(&mut self, simple: SimpleCommand, is_uncertain: bool) -> Option<Command> {
        let SimpleCommand { words, assignments, writes, appends, output, input, reads, loop_test } = simple;
        let mut assignments = self.evaluate_assignments(assignments, words.is_empty(), is_uncertain);
        if self.is_unreachable() {
            self.skip_builtin(&words);
            return None;
        }

        let program = words.first().map_or("", |word| word.text.as_str());
        self.calls.record_command(program, self.function_depth > 0);
        self.run_builtin(&words, is_uncertain, &mut assignments);

        let is_export = self.changes_environment(&words, &assignments);
        let assignment_spans = assignments.iter().map(|(name, value)| name.place().cover(value.place()));
        let span = words.iter().map(|word| word.span).chain(assignment_spans).reduce(Span::cover)?;
        match program {
            "cd" | "pushd" | "popd" => {
                self.begin_directory_change(span);
                if self.files.is_some() {
                    self.enter_folder(&words, is_uncertain);
                }
            }
            "set" => self.apply_set_options(&words),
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
            substitutions: self.substitution_depth,
            subshells: self.subshells.iter().take(MAX_DEPTH as usize).copied().collect(),
            branches: self.branches(),
            shell_syntax: None,
            only_starts_commands: false,
            stops_on_failure: self.ends_on_failure,
            is_conditional: is_uncertain || self.is_conditional(),
            is_skipped: false,
            is_message: false,
            started_words: 0..0,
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

    /// Returns `true` if a command with these `words` is treated as exporting its `assignments`.
    fn changes_environment(&self, words: &[ShellWord], assignments: &[(Text, Text)]) -> bool {
        let declares = words.first().is_some_and(|word| is_declaration(word.text.as_str()));
        let only_assigns = declares || words.is_empty();
        if self.files.is_none() || !only_assigns {
            return declares;
        }
        // `NAME=value` also changes the environment if `NAME` is already exported, whereas `local NAME=value` may not.
        assignments
            .iter()
            .all(|(name, _)| self.variables.get(name.as_str()).map_or(declares, |variable| variable.exported))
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
                match &value {
                    Some(text) if !is_uncertain => self.assign(
                        name.as_str(),
                        NewValue { text, is_random: word.has_random_uuid, exported: false },
                    ),
                    _ => self.set_unknown(name.as_str()),
                }
            }
            evaluated.push((name, value.unwrap_or_else(|| Text::hole(word.span))));
        }
        evaluated
    }

    /// Records which files a command changes, and the variables that `envsubst` fills into them.
    fn record_file_effects(&mut self, command: &mut Command) {
        let copies = folder_copies(command, &|name| self.path_of(name));
        self.folder_copies.extend(copies);
        let file_effects = effects(command);
        self.changed_files.extend(
            file_effects
                .iter()
                .filter_map(FileEffect::file)
                .map(|file| path::file_name(file.as_str()).to_owned()),
        );
        if command.program() == "envsubst" && self.charge_budget(0) {
            let value = |name: &str| Some(self.variable(name).filter(|found| found.exported)?.text.clone());
            let values = self
                .variables
                .keys()
                .chain(&self.names_ever_set)
                .map(|name| (name.clone(), value(name)))
                .collect();
            let is_complete =
                self.knows_all_names && self.files.as_ref().is_some_and(|files| files.shows_all_variables());
            command.environment = Some(Box::new(InheritedVariables { values, is_complete }));
        }
    }

    /// Forgets the variables after `eval`, or after `source` with a file that is not followed. Either may set any variable.
    fn forget_after_unread_code(&mut self, command: &Command) {
        if !matches!(command.texts().next(), Some("." | "source" | "eval")) {
            return;
        }
        self.knows_all_names = false;
        // A profile such as `~/.bashrc` may add variables, but is assumed to leave those of the script alone.
        if !command.texts().nth(1).is_some_and(|file| file.ends_with("profile") || file.ends_with("bashrc")) {
            self.variables.retain(|name, _| matches!(name.as_str(), "0" | "PWD"));
            self.arrays.clear();
        }
    }
}
