//! Works out what a container runs, from its entrypoint and command, and from the available scripts that they call.

use super::guards::depends_on_unseen_file;
use super::purpose::purpose_of_script;
use super::run::{ContainerPurpose, ContainerRun, is_assignment};
use super::start_input;
use super::view::ContainerView;
use crate::shared::image::script_walk::ScriptWalk;
use crate::shared::prelude::*;
use crate::shared::shell::command_kinds::ClusterCommands;
use kraftlint_knowledge::image::scripts::{mentions_entrypoint, only_leads_to_entrypoint, uses_entrypoint};

/// The prefixes of the scripts that belong to a vendor's image or to the shell, and not to the user.
const BUILT_IN_SCRIPTS: [&str; 4] =
    ["/etc/confluent/docker/", "/etc/kafka/docker/", "/opt/bitnami/scripts/", "/etc/profile"];

/// Reads the container's entrypoint and command.
pub(super) fn read(reader: &mut Reader<'_>, container: &ContainerView<'_>) -> ContainerRun {
    let words = &container.words;
    if words.is_empty() && container.built.is_none() {
        return ContainerRun { purpose: ContainerPurpose::Entrypoint, ..ContainerRun::default() };
    }
    let start = start_input::for_container(container);
    let mut walk = ScriptWalk::new(reader, &start);
    let started = walk.find_start_commands();
    let build_commands = walk.build_commands;
    let script = &started.script;

    // Without an entrypoint or a command, the base image's CMD runs, which is treated as the image's own entrypoint.
    let mut purpose =
        if words.is_empty() { ContainerPurpose::Entrypoint } else { purpose_of_script(container, script) };
    let entrypoint_index = if purpose != ContainerPurpose::Server && uses_entrypoint(script) {
        words.iter().position(|word| container.names_entrypoint(word.as_str()))
    } else {
        None
    };
    if entrypoint_index.is_some() {
        purpose = ContainerPurpose::Entrypoint;
    }

    let mut cluster_commands = ClusterCommands::from_script(script);
    cluster_commands.exports.extend(assignments_before_entrypoint(script));
    ContainerRun {
        purpose,
        cluster_commands,
        only_leads_to_entrypoint: purpose == ContainerPurpose::Entrypoint
            && only_leads_to_entrypoint(script)
            && !depends_on_unseen_file(container, script),
        may_add_files: !build_commands.is_empty() || may_add_files_before_entrypoint(script, purpose),
        ends_with_topics_tool: purpose == ContainerPurpose::Client && ends_with_topics_tool(script),
        assignments: entrypoint_index.map(|index| assignments_after(words, index)).unwrap_or_default(),
        words_changing_variables: if purpose == ContainerPurpose::Server {
            words_changing_variables(script)
        } else {
            Vec::new()
        },
        variables_gap: variables_gap(script),
        overrides: overrides(words, entrypoint_index),
        started,
        build_commands,
    }
}

/// Returns the `NAME=value` words after the word at `index`.
fn assignments_after(words: &[Text], index: usize) -> Vec<Text> {
    words.iter().skip(index + 1).filter(|word| is_assignment(word.as_str())).cloned().collect()
}

/// Returns each `--override key=value` after the entrypoint or the property file, whichever comes first in `words`.
fn overrides(words: &[Text], entrypoint_index: Option<usize>) -> Vec<(Text, Text)> {
    let file_index = words.iter().position(|word| word.as_str().ends_with(".properties"));
    let Some(index) = entrypoint_index.into_iter().chain(file_index).min() else { return Vec::new() };

    let mut overrides = Vec::new();
    for pair in words.get(index + 1..).unwrap_or_default().windows(2) {
        if let [option, argument] = pair
            && option.as_str() == "--override"
            && let Some((key, value)) = argument.slice().split_once(b'=')
        {
            overrides.push((key.to_text(), value.to_text()));
        }
    }
    overrides
}

/// Returns a gap if `script` may export unknown variables, because it sources a file or computes the name of a variable.
fn variables_gap(script: &Script) -> Option<InputGap> {
    if let Some(file) = script.commands.iter().rev().find_map(sourced_user_file) {
        let why = "its start command sources a file, which may set more variables";
        return Some(InputGap::new(file.span(), GapCause::StartScript, why));
    }
    let name = script::computed_exports(script).next()?;
    Some(InputGap::new(name.span(), GapCause::StartScript, "this may export any variable"))
}

/// Returns the file in `source FILE`, unless it belongs to the image's scripts or to the shell.
fn sourced_user_file(command: &Command) -> Option<&Text> {
    if !matches!(command.words.first()?.text.as_str(), "." | "source") {
        return None;
    }
    script::called_script(command).filter(|file| !starts_with_any(file.as_str(), &BUILT_IN_SCRIPTS))
}

/// Returns `true` if a command before the entrypoint, or any command if there is none, may add a file such as a jar or a key store.
fn may_add_files_before_entrypoint(script: &Script, purpose: ContainerPurpose) -> bool {
    let runs_entrypoint =
        |command: &Command| command.texts().any(mentions_entrypoint) && !command.only_starts_commands;
    script
        .commands
        .iter()
        .take_while(|command| !runs_entrypoint(command))
        .any(|command| may_add_files(command, purpose))
}

fn may_add_files(command: &Command, purpose: ContainerPurpose) -> bool {
    // A command that starts Kafka itself often prepares the property file first.
    let is_server_file =
        |file: &Text| purpose == ContainerPurpose::Server && file.as_str().ends_with(".properties");
    match command.program() {
        "keytool" | "update-ca-certificates" => true,
        "rm" => false,
        _ => script::files_written_by(command).is_none_or(|files| !files.iter().all(is_server_file)),
    }
}

/// Returns the variables in `A=b /etc/kafka/docker/run` and `env A=b /etc/kafka/docker/run`.
fn assignments_before_entrypoint(script: &Script) -> Vec<(Text, Text)> {
    let mut assignments = Vec::new();
    for command in &script.commands {
        let Some(index) = command.words.iter().position(|word| mentions_entrypoint(word.text.as_str()))
        else {
            continue;
        };
        assignments.extend(command.assignments.iter().cloned());
        for word in command.words.iter().take(index) {
            if is_assignment(word.text.as_str())
                && let Some((name, value)) = word.text.slice().split_once(b'=')
            {
                assignments.push((name.to_text(), value.to_text()));
            }
        }
    }
    assignments
}

/// Returns all words of the `unset`, `env` and `sed` commands in `script`, followed by the names of the variables that it assigns.
fn words_changing_variables(script: &Script) -> Vec<Text> {
    let mut names = Vec::new();
    for command in &script.commands {
        if command.words.first().is_some_and(|word| matches!(word.text.as_str(), "unset" | "env" | "sed")) {
            names.extend(command.words.iter().map(|word| word.text.clone()));
        }
    }
    for command in &script.commands {
        // `KAFKA_OPTS= kafka-storage.sh format …` changes the variable for that tool alone.
        let is_other_tool = script::is_kafka_tool(command.program()) && !script::starts_server(command);
        if !is_other_tool {
            names.extend(command.assignments.iter().map(|(name, _)| name.clone()));
        }
    }
    names
}

/// Returns `true` if the last command of `script`, apart from `echo` and the like, is `kafka-topics`.
fn ends_with_topics_tool(script: &Script) -> bool {
    let commands = script.commands.iter().filter(|command| !command.only_starts_commands);
    let mut programs =
        commands.filter_map(|command| Some(path::file_name(command.words.first()?.text.as_str())));
    let last = programs.rfind(|program| !matches!(*program, "echo" | "printf" | "true" | "exit"));
    last.is_some_and(|program| program.starts_with("kafka-topics"))
}
