//! Turns the systemd unit or the script that starts a node into input parts.

use super::parts::{add_digests, add_value};
use crate::shared::files::ansible_delivery::SecretDigest;
use crate::shared::prelude::*;
use kraftlint_knowledge::script::ServerStart;
use kraftlint_model::diff::node_inputs::{InputParts, TakesEffect};
use kraftlint_model::diff::subject::InputSubject;

/// The prefixes of the unit keys that control when and how systemd starts and stops a service. Changing them needs no restart.
const LIFECYCLE_KEY_PREFIXES: [&str; 12] = [
    "After",
    "Alias",
    "Before",
    "ExecReload",
    "ExecStop",
    "Kill",
    "Require",
    "Restart",
    "StartLimit",
    "SuccessExitStatus",
    "Timeout",
    "Want",
];

/// Adds the variables and keys of a systemd unit. `unit_files` has the text of the unit, followed by its drop-in files.
pub(super) fn add_unit(parts: &mut InputParts, unit_files: &[Text]) {
    for (name, value) in script::unit_script(unit_files).exports() {
        add_variable(parts, name.as_str(), value);
    }

    for (key, value) in unit_files.iter().flat_map(|text| script::unit_lines(text.slice())) {
        // The first two keys have no effect, and the variables of `Environment` were added above.
        if matches!(key.as_str(), "Description" | "Documentation" | "Environment") {
            continue;
        }
        let is_lifecycle_key = starts_with_any(&key, &LIFECYCLE_KEY_PREFIXES);
        let effect = if is_lifecycle_key { TakesEffect::NoRestart } else { TakesEffect::Restart };
        let subject = InputSubject::UnitKey(key.to_string());

        let may_contain_secret = key.starts_with("Exec") || key.contains("Credential");
        if may_contain_secret {
            let words = Vec::from_iter(value.as_str().split_whitespace());
            add_digests(parts, subject, &[SecretDigest::new(words, value.span())], effect);
        } else {
            add_value(parts, subject, &value, effect);
        }
    }
}

/// Returns the command of `start` and the commands of `script` that lead up to it.
///
/// Commands for other nodes are skipped, as are those that wait or connect to a running cluster.
pub(super) fn commands_leading_to<'s>(script: &'s Script, start: &ServerStart) -> Vec<&'s Command> {
    let node_config = start.config.as_ref().map_or("", Text::as_str);
    let configs = script.server_starts().into_iter().filter_map(|start| start.config);
    let other_configs: HashSet<String> =
        configs.map(|config| config.as_str().to_owned()).filter(|config| config != node_config).collect();

    let mut commands = Vec::new();
    for command in &script.commands {
        // In a script with functions, a command that is written later may still run earlier.
        let runs_later = command.span.start > start.span.end && script.functions.is_empty();
        let waits_or_connects = command.program() == "sleep" || command.value("--bootstrap-server").is_some();
        let is_for_other_node =
            script::starts_server(command) || command.texts().any(|word| other_configs.contains(word));

        let is_skipped = runs_later || waits_or_connects || is_for_other_node;
        if command.span == start.span || !is_skipped {
            commands.push(command);
        }
    }
    commands
}

/// Adds a `command` of a start script: an `export` as its variables, and anything else as a digest, since it may contain a secret.
pub(super) fn add_command(parts: &mut InputParts, sources: &Sources, command: &Command) {
    if command.is_export && !command.assignments.is_empty() {
        for (name, value) in &command.assignments {
            add_variable(parts, name.as_str(), value);
        }
        return;
    }

    // The digest covers the text as it is written, and the operands with their variables expanded.
    let source_text = sources.text(command.span);
    let written_words = source_text.split_whitespace().filter(|word| *word != "\\");
    let words = Vec::from_iter(written_words.chain(command.operands().map(Text::as_str)));
    add_digests(
        parts,
        InputSubject::StartScript,
        &[SecretDigest::new(words, command.span)],
        TakesEffect::Restart,
    );
}

fn add_variable(parts: &mut InputParts, name: &str, value: &Text) {
    add_value(parts, InputSubject::Variable(name.to_owned()), value, TakesEffect::Restart);
}
