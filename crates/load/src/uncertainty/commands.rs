//! Builds the [list of commands](kraftlint_model::scripts::commands) in scripts, pipelines and containers.
//!
//! Earlier phases get the same parsed commands from `reader.routines` and `reader.scripts_mentioning`.

use std::sync::Arc;

use crate::shared::compose::known_starts;
use crate::shared::prelude::*;
use kraftlint_model::Platform;
use kraftlint_model::scripts::commands::CommandOrigin;
use kraftlint_reading::source::role_of;

/// The keywords of the commands that rules and doubts search for. A step in a YAML file is only parsed if it contains one.
const COMMAND_KEYWORDS: [&[&str]; 5] = [
    // Edits to configuration files.
    &[".properties", "perl ", "sed ", "yq "],
    // Owners and permissions.
    &["chgrp", "chmod", "chown", "install -d", "install -o", "mkdir -m", "setfacl"],
    // Host names and tunnels.
    &["/etc/hosts", "cloudflared", "port-forward", "socat", "ssh "],
    // Containers.
    &[
        "compose ",
        "docker cp",
        "docker run",
        "docker service",
        "network connect",
        "podman",
        "stack deploy",
        "docker stack up",
    ],
    // Administration tools, and commands that load variables.
    &["add-controller", "kafka-configs", "kafka-topics", "keytool", "source ", "xargs"],
];

/// The keywords that are searched for in addition to [`COMMAND_KEYWORDS`] if there is a Kubernetes deployment.
const KUBERNETES_KEYWORDS: [&str; 4] = ["helm ", "kubectl", "kustomize ", "oc "];

/// Stores the list of commands in `model`, along with the commands in CI jobs that start a Compose project.
pub(crate) fn add_to_model(reader: &Reader<'_>, model: &mut Model) {
    let mut commands = script_commands(reader, model);
    add_yaml_steps(reader, model, &mut commands);

    let starts_in_jobs = known_starts::find(reader, model)
        .into_iter()
        .filter(|(_, call, _)| call.origin == CommandOrigin::Job)
        .map(|(.., start)| start)
        .collect();

    model.commands = commands;
    model.compose.starts_in_jobs = starts_in_jobs;
}

/// Returns the commands of the scripts that have already been parsed.
fn script_commands(reader: &Reader<'_>, model: &Model) -> Vec<(CommandOrigin, Arc<Script>)> {
    let mut commands = Vec::new();
    for script in model.scripts.iter() {
        let origin = if reader.scripts_in_containers.contains(&script.file) {
            CommandOrigin::Container
        } else {
            CommandOrigin::of_file(reader.sources.name(script.file))
        };
        commands.push((origin, Arc::clone(&script.actions)));
    }
    commands
}

/// Adds the steps that contain a keyword, from all YAML files that are not part of a Compose project.
fn add_yaml_steps(reader: &Reader<'_>, model: &Model, commands: &mut Vec<(CommandOrigin, Arc<Script>)>) {
    let mut all_keywords = COMMAND_KEYWORDS.concat();
    if model.deployments.iter().any(Deployment::is_kubernetes) {
        all_keywords.extend(KUBERNETES_KEYWORDS);
    }

    let projects =
        model.deployments.iter().filter(|deployment| matches!(deployment.platform, Platform::Compose));
    let compose_files: HashSet<&FileId> = projects.flat_map(|project| &project.files).collect();

    for file in reader.sources.ids() {
        if compose_files.contains(&file) || role_of(reader.sources.name(file)) != Some(Role::Yaml) {
            continue;
        }

        // A command in a Kubernetes manifest only affects its own pod, unless it calls the API with kubectl.
        let is_manifest = reader.mentions(file, &["\nkind:"]) && reader.mentions(file, &["\nmetadata:"]);
        let keywords = if is_manifest { &["kubectl"] } else { all_keywords.as_slice() };
        let keywords_in_file = Vec::from_iter(
            keywords.iter().copied().filter(|keyword| contains_keyword(reader, file, keyword)),
        );
        commands.extend(reader.steps_mentioning(file, &keywords_in_file, &|_| true));
    }
}

/// Returns `true` if `file` contains `keyword`. A keyword that often ends other words, as `sed ` ends `Licensed `, must start a word.
fn contains_keyword(reader: &Reader<'_>, file: FileId, keyword: &str) -> bool {
    if !reader.mentions(file, &[keyword]) {
        return false;
    }
    if !matches!(keyword, "oc " | "sed " | "source ") {
        return true;
    }

    let text = reader.sources.file(file).bytes();
    memchr::memmem::find_iter(text, keyword).any(|offset| is_word_start(text, offset))
}

/// Returns `true` if no letter precedes `offset` in `text`.
fn is_word_start(text: &[u8], offset: usize) -> bool {
    match text.get(..offset).unwrap_or_default() {
        // The `n` of an escaped line break, as in `"cd conf\nsed -i …"`, is not a letter.
        [] | [.., b'\\', b'n'] => true,
        [.., previous] => !previous.is_ascii_alphabetic(),
    }
}
