//! Runs one command: applies its effects to the files, the working directory and the environment.

use super::uncertainty::{AffectedFiles, FileChange, FileUncertainty, SuspectCommand};
use super::write::FileWrite;
use super::{OriginalFiles, SimulatedDisk};
use crate::script::Command;
use crate::script::effect::{FileEffect, creates_archive, effects};
use crate::script::lines::gap_for_change;
use kraftlint_reading::by_name;
use kraftlint_reading::source::path;
use kraftlint_reading::text::{HOLE, Text};

/// Stands for an unknown working directory. The `*` makes each path in it a pattern, so its files are unknown, too.
const UNKNOWN_FOLDER: &str = "\u{fdd0}*";

/// What each written file adds to the cost of a command.
const COST_PER_FILE: usize = 10;
/// How many suspect commands cost as much as one written file.
const SUSPECTS_PER_FILE: usize = 10;

impl SimulatedDisk {
    /// Runs the last of `commands`. The commands before it may be part of its pipeline.
    pub fn run(&mut self, commands: &[Command], original: &mut OriginalFiles<'_>) {
        let Some(command) = commands.last() else { return };
        // Each command may search the written files and the suspects.
        self.budget = self
            .budget
            .saturating_sub(COST_PER_FILE * (self.files.len() + self.suspects.len() / SUSPECTS_PER_FILE));
        if self.budget == 0 {
            return self.forget_all();
        }

        // No earlier program can have changed the files that are only unpacked now.
        if unpacks_kafka(command) {
            self.are_originals_unknown = false;
            self.first_suspect_after_unpacking = self.suspects.len();
        }
        // In `grep -q … || echo …`, the `echo` does not run after a match.
        if command.guard.zip(self.last_grep_matched).is_some_and(|(wanted, matched)| wanted != matched) {
            return;
        }
        if command.program() == "grep" {
            self.last_grep_matched = if command.is_conditional { None } else { self.grep(command, original) };
        }

        self.apply_effects(command, commands, original);
        if command.hosts.is_empty() {
            self.update_environment(command);
            self.update_folder(command);
        }
    }

    /// Applies the effects of `command`, which is the last of `commands`, to the files.
    fn apply_effects(&mut self, command: &Command, commands: &[Command], original: &mut OriginalFiles<'_>) {
        let is_local = command.hosts.is_empty();
        let mut effects = effects(command);
        if !is_local {
            // Of `ssh host cmd > FILE`, only the redirection affects this disk.
            effects.retain(|effect| matches!(effect, FileEffect::Print { .. }));
        }
        for effect in &effects {
            if let FileEffect::Print { file, appends: false } = effect {
                self.truncated.push(file.clone());
            }
        }

        // `tee a b` writes one output to several files, so the output and its uncertainty are only computed once.
        let mut printed = None;
        for effect in effects {
            if printed.is_none() {
                self.input_uncertainty = FileUncertainty::default();
            }
            match effect {
                FileEffect::Print { file, appends } => {
                    let output = printed.get_or_insert_with(|| self.output(commands, original));
                    let output = if is_local { output.clone() } else { None };
                    let write = if appends { FileWrite::Append(output) } else { FileWrite::Replace(output) };
                    self.write(command, &file, write, original);
                }
                FileEffect::Sed(name) => self.write(command, name, FileWrite::Sed, original),
                FileEffect::Copy { source, file } => self.copy(command, source, &file, original),
                FileEffect::Spoil(name) => {
                    if self.is_relevant(name.as_str()) || downloads_script(command, &name) {
                        self.write(command, &name, FileWrite::Unknown, original);
                    }
                }
                FileEffect::UnnamedFiles => self.add_unread_program(command),
            }
        }
        self.truncated.clear();
    }

    /// Applies a command such as `cp`, `mv` or `ln`. With any other program, such as `scp`, the target becomes unknown.
    fn copy(&mut self, command: &Command, source: &Text, target: &Text, original: &mut OriginalFiles<'_>) {
        if !self.is_relevant(source.as_str()) && !self.is_relevant(target.as_str()) {
            return;
        }
        let content = match command.program() {
            "cp" | "mv" | "install" | "ln" => self.open(source.as_str(), original),
            _ => None,
        };
        if command.program() == "mv" {
            self.write(command, source, FileWrite::Replace(None), original);
        }
        self.write(command, target, FileWrite::Replace(content), original);
        // From now on, one file has two names.
        if command.program() == "ln" {
            self.add_unread_program(command);
            self.links.push([self.resolve_path(source.as_str()), self.resolve_path(target.as_str())]);
        }
    }

    /// Records that `command` may change any file without naming it.
    fn add_unread_program(&mut self, command: &Command) {
        let program_span = command.words.first().map_or(command.span, |word| word.span);
        self.add_suspect(SuspectCommand {
            affected: AffectedFiles::All,
            written: None,
            change: FileChange::Unread,
            gap: gap_for_change(&Text::hole(program_span), false),
        });
    }

    /// Applies assignments and commands such as `unset` to the variables that `envsubst` sees.
    fn update_environment(&mut self, command: &Command) {
        let program = command.program();
        if command.is_export || command.words.is_empty() {
            // Only a certain `export` is known to reach the environment. Any other assignment makes the value unknown.
            let is_certain = program == "export" && !command.is_conditional;
            for (name, value) in &command.assignments {
                self.variables.insert(name.as_str().to_owned(), is_certain.then(|| value.clone()));
            }
        }
        match program {
            "unset" | "read" => {
                for name in command.texts().skip(1) {
                    self.variables.remove(name);
                }
            }
            "eval" => self.variables.clear(),
            // A sourced file that was followed has its own commands in the list.
            "." | "source" | "let" if !command.only_starts_commands => self.variables.clear(),
            _ => {}
        }
    }

    /// Applies `cd`, `pushd`, `popd` and the parentheses of a subshell to the working directory.
    fn update_folder(&mut self, command: &Command) {
        let program = command.program();
        if matches!(program, "(" | "pushd") {
            self.folder_stack.push(self.folder.clone());
        }
        match (program, command.arguments().as_slice()) {
            ("cd" | "pushd", [folder])
                if !command.is_conditional && !folder.as_str().starts_with(['-', '+']) =>
            {
                // `cd kafka_*` leads to one folder.
                self.change_folder(&folder.as_str().replace('*', HOLE.encode_utf8(&mut [0; 4])));
            }
            ("cd", []) if !command.is_conditional => self.change_folder("~"),
            // The end of a subshell restores the directory even if the subshell is conditional.
            (")" | "popd", []) if program == ")" || !command.is_conditional => {
                self.folder = self.folder_stack.pop().unwrap_or_else(|| UNKNOWN_FOLDER.to_owned());
            }
            ("cd" | "pushd" | "popd", _) => UNKNOWN_FOLDER.clone_into(&mut self.folder),
            _ => {}
        }
    }
}

/// Returns `true` for a command such as `tar xzf kafka_2.13-3.9.0.tgz`.
fn unpacks_kafka(command: &Command) -> bool {
    let is_kafka_archive = |word: &str| path::file_name(word).starts_with("kafka") && word.ends_with(".tgz");
    command.program() == "tar" && !creates_archive(command) && command.texts().skip(1).any(is_kafka_archive)
}

/// Returns `true` if `command` is `curl` or `wget`, and `file` is a local shell script rather than its URL.
fn downloads_script(command: &Command, file: &Text) -> bool {
    matches!(command.program(), "curl" | "wget")
        && by_name::has_sh_extension(file.as_str())
        && !file.as_str().contains("://")
}
