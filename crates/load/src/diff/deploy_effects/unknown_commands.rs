//! Computes digests of the start commands whose effect is unknown.
//!
//! If the digests are the same in two revisions, an edit of the start script has added no unknown effect.

use std::collections::BTreeSet;

use super::data_dirs::VisibleDataDir;
use crate::shared::files::ansible_delivery::digest;
use crate::shared::prelude::*;
use crate::shared::search::variable_references::is_variable_name_char;
use kraftlint_knowledge::image::scripts::mentions_entrypoint;
use kraftlint_knowledge::script::{CommandInput, called_script, harm};
use kraftlint_reading::text::Holes as _;

/// The prefixes of the variables that decide which code runs, or with which credentials. No rule checks their values.
pub(super) const RUNTIME_VARIABLE_PREFIXES: [&str; 11] =
    ["AWS_", "BASH_", "CLASSPATH", "EXTRA_ARGS", "JAVA", "JDK_", "KRB5", "LD_", "PATH", "SCALA_", "_JAVA"];

/// Returns a digest for each command whose effect is unknown, and one of the whole code if any edit could make it destroy data.
///
/// `code` is the [effective code](script::effective_code) of the `script`.
pub(super) fn unknown_command_digests(
    sources: &Sources,
    script: &Script,
    code: &[String],
    dirs: &[VisibleDataDir<'_>],
) -> BTreeSet<u64> {
    let mut digests = BTreeSet::new();
    let mut shell = ShellDigests::default();
    for command in &script.commands {
        let command_digest = shell.record_command(command, &sources.text(command.span));
        if !is_recognised(script, command) || has_side_effect(command, dirs) {
            digests.insert(command_digest);
        }
    }

    if !dirs.is_empty() && may_conditionally_destroy_data(script, code, dirs) {
        digests.insert(digest(code));
    }
    digests
}

/// Returns `true` if a command runs a program that may do anything, and may read any variable of its environment.
pub(super) fn runs_opaque_program(script: &Script, command: &Command) -> bool {
    !is_recognised(script, command) && !script::is_utility(command.program())
}

/// Returns `true` for a call of an image's entrypoint or of a function in the script, and for a command whose effect the model includes.
fn is_recognised(script: &Script, command: &Command) -> bool {
    called_script(command).map(Text::as_str).is_some_and(mentions_entrypoint)
        || script.functions.contains(command.program())
        || harm::is_understood(command)
}

/// Returns `true` if a recognised command also has an effect that the model does not include.
fn has_side_effect(command: &Command, dirs: &[VisibleDataDir<'_>]) -> bool {
    // Even `> server.log` counts in a data directory, because Kafka's segments end in `.log` too.
    let writes_to_data =
        command.writes.iter().any(|file| dirs.iter().any(|dir| dir.may_overlap(file.as_str())));
    if writes_to_data {
        return true;
    }
    // An assignment such as `CLASSPATH=/opt/libs` changes which code runs.
    if command.assignments.iter().any(|(name, _)| starts_with_any(name.as_str(), &RUNTIME_VARIABLE_PREFIXES))
    {
        return true;
    }
    // A container ends if Kafka leaves the foreground.
    script::starts_server(command) && command.has_word("-daemon")
}

/// Returns `true` if code that only runs sometimes, in a branch, a function or a trap, could destroy data.
///
/// An edit of any line may then cause that code to run.
fn may_conditionally_destroy_data(script: &Script, code: &[String], dirs: &[VisibleDataDir<'_>]) -> bool {
    let may_run_anything = |command: &Command| {
        (command.is_conditional && runs_opaque_program(script, command)) || command.program() == "eval"
    };
    if script.commands.iter().any(may_run_anything) {
        return true;
    }

    let mut destructive_spans = Vec::new();
    for command in script.commands.iter().filter(|command| harm::can_destroy(command.program())) {
        if !has_predictable_effect(command, dirs) {
            return true;
        }
        destructive_spans.push(command.span);
    }

    // The parser lists no commands for code that it skips, so the text may name more destructive programs than the list does.
    let words = code.iter().flat_map(|text| text.split(|c: char| c.is_whitespace() || "'`&|()".contains(c)));
    let destructive_word_count = words.filter(|word| harm::can_destroy(path::file_name(word))).count();
    destructive_word_count > distinct(destructive_spans).len()
}

/// Returns `true` if the model includes the effect of a destructive command, or if all of its files are known.
///
/// A command that only runs sometimes must also name absolute paths outside the data directories.
fn has_predictable_effect(command: &Command, dirs: &[VisibleDataDir<'_>]) -> bool {
    if harm::is_understood(command) {
        return true;
    }
    let is_outside_data = |file: &str| file.starts_with('/') && !dirs.iter().any(|dir| dir.may_overlap(file));
    let mut files = command.texts().skip(1).filter(|word| !word.starts_with('-'));
    files.all(|file| !file.has_hole() && (!command.is_conditional || is_outside_data(file)))
}

/// Digests of the shell state that earlier commands leave for the next one.
#[derive(Default)]
struct ShellDigests<'s> {
    working_directory: u64,
    last_command: u64,
    variables: HashMap<&'s str, u64>,
}

impl<'s> ShellDigests<'s> {
    /// Updates the state for a command, and returns a digest of the command and of the state that it depends on.
    fn record_command(&mut self, command: &'s Command, source_text: &str) -> u64 {
        let operands = Vec::from_iter(command.operands().map(normalise_operand));
        let piped_input = matches!(command.input, Some(CommandInput::Pipe)).then_some(self.last_command);
        let has_unknown_value = operands.iter().any(|operand| operand.as_str().has_hole());
        let unknown_values = has_unknown_value.then(|| self.digest_with_variables(source_text));
        self.last_command =
            digest((operands, unknown_values, piped_input, self.working_directory, command.is_conditional));

        if matches!(command.program(), "cd" | "popd" | "pushd") {
            self.working_directory = self.last_command;
        }
        // Assignments accumulate, because each branch may give a variable another value.
        for (name, _) in &command.assignments {
            let value = self.variables.entry(name.as_str()).or_default();
            *value = digest((*value, self.last_command));
        }
        self.last_command
    }

    /// Returns a digest of a command's source text, and of the earlier assignments to the variables that it names.
    fn digest_with_variables(&self, source_text: &str) -> u64 {
        let names = source_text.split(|c| !is_variable_name_char(c));
        let assignments = Vec::from_iter(names.filter_map(|name| self.variables.get(name)));
        digest((source_text.replace(['"', '{', '}', ' '], ""), assignments))
    }
}

/// Removes the quotes and braces from an operand with a variable, so that `"${DIR}"` and `$DIR` are equal.
fn normalise_operand(operand: &Text) -> String {
    let text = operand.as_str();
    if text.contains('$') { text.replace(['"', '{', '}'], "") } else { text.to_owned() }
}
