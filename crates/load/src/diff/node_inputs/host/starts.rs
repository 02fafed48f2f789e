//! The parts of a unit or a script that starts a node.

use super::{add_marks, add_value};
use crate::shared::files::ansible_delivery::SecretDigest;
use crate::shared::prelude::*;
use kraftlint_knowledge::script::ServerStart;
use kraftlint_model::diff::node_inputs::{InputParts, TakesEffect};
use kraftlint_model::diff::subject::InputSubject;

/// The starts of the keys that say when systemd starts and stops a service, and not what it runs with.
const WITHOUT_RESTART: [&str; 12] = [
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

/// `texts`: a unit, then its drop-in files.
pub(super) fn add_unit(parts: &mut InputParts, texts: &[Text]) {
    for (name, value) in script::unit_script(texts).exports() {
        add_value(parts, InputSubject::Variable(name.as_str().to_owned()), value, TakesEffect::Restart);
    }
    for (key, value) in texts.iter().flat_map(|text| script::unit_lines(text.slice())) {
        if matches!(key.as_str(), "Description" | "Documentation" | "Environment") {
            continue;
        }
        let is_for_systemd = starts_with_any(&key, &WITHOUT_RESTART);
        let takes = if is_for_systemd { TakesEffect::NoRestart } else { TakesEffect::Restart };
        let subject = InputSubject::UnitKey(key.to_string());
        // A command may have a password in any of its words.
        if key.starts_with("Exec") || key.contains("Credential") {
            add_marks(
                parts,
                subject,
                &[SecretDigest::new(Vec::from_iter(value.as_str().split_whitespace()), value.span())],
                takes,
            );
        } else {
            add_value(parts, subject, &value, takes);
        }
    }
}

/// The commands of a script that lead to `start`, without those for other nodes and for the running cluster.
pub(super) fn commands_for<'s>(script: &'s Script, start: &ServerStart) -> Vec<&'s Command> {
    let own = start.config.as_ref().map_or("", Text::as_str);
    let configs = script.server_starts().into_iter().filter_map(|other| other.config);
    let others: HashSet<String> =
        configs.map(|config| config.as_str().to_owned()).filter(|config| config != own).collect();

    let counts = |command: &&Command| {
        let program = command.program();
        let is_later = command.span.start > start.span.end && script.functions.is_empty();
        let is_tool = program == "sleep" || command.value("--bootstrap-server").is_some();
        let is_for_other =
            script::starts_server(command) || command.texts().any(|word| others.contains(word));
        command.span == start.span || !(is_later || is_tool || is_for_other)
    };
    script.commands.iter().filter(counts).collect()
}

pub(super) fn add_command(parts: &mut InputParts, sources: &Sources, command: &Command) {
    if command.is_export && !command.assignments.is_empty() {
        for (name, value) in &command.assignments {
            add_value(parts, InputSubject::Variable(name.as_str().to_owned()), value, TakesEffect::Restart);
        }
        return;
    }

    let written = sources.text(command.span);
    let words = written.split_whitespace().filter(|word| *word != "\\");
    let words = Vec::from_iter(words.chain(command.operands().map(Text::as_str)));
    add_marks(
        parts,
        InputSubject::StartScript,
        &[SecretDigest::new(words, command.span)],
        TakesEffect::Restart,
    );
}
