//! Digests of the commands whose effect is not known. While they stay the same, an edit of a start adds no such effect.

use std::collections::BTreeSet;

use super::dirs::VisibleDataDir;
use crate::shared::files::ansible_delivery::digest;
use crate::shared::prelude::*;
use crate::shared::search::variable_references::is_in_name;
use kraftlint_knowledge::image::scripts::mentions_entrypoint;
use kraftlint_knowledge::script::{CommandInput, called_script, harm};
use kraftlint_reading::text::Holes as _;

/// The starts of the variables that decide which code runs, or as whom. No rule judges them.
pub(super) const FOR_RUNTIME: [&str; 11] =
    ["AWS_", "BASH_", "CLASSPATH", "EXTRA_ARGS", "JAVA", "JDK_", "KRB5", "LD_", "PATH", "SCALA_", "_JAVA"];

/// `code` is the [effective code](script::effective_code) that the `script` was made from.
pub(super) fn digests(
    sources: &Sources,
    script: &Script,
    code: &[String],
    dirs: &[VisibleDataDir<'_>],
) -> BTreeSet<u64> {
    let (mut found, mut shell) = (BTreeSet::new(), Shell::default());
    for command in &script.commands {
        let digest = shell.run(command, &sources.text(command.span));
        if !is_known(script, command) || has_side_effect(command, dirs) {
            found.insert(digest);
        }
    }

    if !dirs.is_empty() && has_dormant_harm(script, code, dirs) {
        found.insert(digest(code));
    }
    found
}

fn is_known(script: &Script, command: &Command) -> bool {
    called_script(command).map(Text::as_str).is_some_and(mentions_entrypoint)
        || script.functions.contains(command.program())
        || harm::is_understood(command)
}

/// For a command that is known otherwise. Kafka's segments end in `.log`, too, and a container ends if Kafka leaves the foreground.
fn has_side_effect(command: &Command, dirs: &[VisibleDataDir<'_>]) -> bool {
    command.writes.iter().any(|file| dirs.iter().any(|dir| dir.may_be_meant_by(file.as_str())))
        || command.assignments.iter().any(|(name, _)| starts_with_any(name.as_str(), &FOR_RUNTIME))
        || (script::starts_server(command) && command.has_word("-daemon"))
}

/// Does it run a program that may do anything, also with variables that it is not given as arguments?
pub(super) fn is_unread(script: &Script, command: &Command) -> bool {
    !is_known(script, command) && !script::is_utility(command.program())
}

/// What earlier commands leave for the next one, as digests.
#[derive(Default)]
struct Shell<'s> {
    folder: u64,
    output: u64,
    variables: HashMap<&'s str, u64>,
}

impl<'s> Shell<'s> {
    /// The digest of a command, with all that it gets from the earlier ones.
    fn run(&mut self, command: &'s Command, written: &str) -> u64 {
        let operands = Vec::from_iter(command.operands().map(plain));
        let input = matches!(command.input, Some(CommandInput::Pipe)).then_some(self.output);
        let unknown_values =
            operands.iter().any(|text| text.as_str().has_hole()).then(|| self.origins(written));
        self.output = digest((operands, unknown_values, input, self.folder, command.is_conditional));

        if matches!(command.program(), "cd" | "popd" | "pushd") {
            self.folder = self.output;
        }
        // Each branch may give a variable another value.
        for (name, _) in &command.assignments {
            let value = self.variables.entry(name.as_str()).or_default();
            *value = digest((*value, self.output));
        }
        self.output
    }

    /// Where the unknown values in a command come from.
    fn origins(&self, written: &str) -> u64 {
        let variables =
            Vec::from_iter(written.split(|c| !is_in_name(c)).filter_map(|name| self.variables.get(name)));
        digest((written.replace(['"', '{', '}', ' '], ""), variables))
    }
}

/// `"${DIR}"` and `$DIR` are the same.
fn plain(operand: &Text) -> String {
    let text = operand.as_str();
    if text.contains('$') { text.replace(['"', '{', '}'], "") } else { text.to_owned() }
}

/// Can something destroy the data that may or may not run: in a branch, in a function or in a trap? Then any line may wake it up.
fn has_dormant_harm(script: &Script, code: &[String], dirs: &[VisibleDataDir<'_>]) -> bool {
    let is_open = |command: &Command| {
        command.is_conditional && is_unread(script, command) || command.program() == "eval"
    };
    if script.commands.iter().any(is_open) {
        return true;
    }

    let (clear, unclear): (Vec<_>, Vec<_>) = (script.commands.iter())
        .filter(|command| harm::can_destroy(command.program()))
        .partition(|command| has_clear_effect(command, dirs));
    // The script has no commands for the code that is skipped.
    let words = code.iter().flat_map(|text| text.split(|c: char| c.is_whitespace() || "'`&|()".contains(c)));
    let written = words.filter(|word| harm::can_destroy(path::file_name(word))).count();
    !unclear.is_empty() || written > distinct(clear.iter().map(|command| command.span)).len()
}

/// It always does the same, or it leaves the data alone.
fn has_clear_effect(command: &Command, dirs: &[VisibleDataDir<'_>]) -> bool {
    let is_elsewhere =
        |file: &str| file.starts_with('/') && !dirs.iter().any(|dir| dir.may_be_meant_by(file));
    let mut files = command.texts().skip(1).filter(|word| !word.starts_with('-'));
    harm::is_understood(command)
        || files.all(|file| !file.has_hole() && (!command.is_conditional || is_elsewhere(file)))
}
