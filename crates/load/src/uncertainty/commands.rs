//! Builds the [list of commands](kraftlint_model::scripts::commands) in scripts, pipelines and containers.
//!
//! Earlier phases get the same parsed commands from `reader.routines` and `reader.scripts_with`.

use std::sync::Arc;

use crate::shared::compose::known_starts;
use crate::shared::prelude::*;
use kraftlint_model::Platform;
use kraftlint_model::scripts::commands::CommandOrigin;
use kraftlint_reading::source::role_of;

/// A step in YAML is only parsed if it has a word of a command that somebody asks for.
const SIGNS: [&[&str]; 5] = [
    &[".properties", "perl ", "sed ", "yq "],
    &["chgrp", "chmod", "chown", "install -d", "install -o", "mkdir -m", "setfacl"],
    &["/etc/hosts", "cloudflared", "port-forward", "socat", "ssh "],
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
    &["add-controller", "kafka-configs", "kafka-topics", "keytool", "source ", "xargs"],
];
const SIGNS_FOR_PODS: [&str; 4] = ["helm ", "kubectl", "kustomize ", "oc "];

pub(crate) fn add(reader: &Reader<'_>, model: &mut Model) {
    let all = list(reader, model);
    let in_jobs = known_starts::find(reader, model)
        .into_iter()
        .filter(|(_, call, _)| call.origin == CommandOrigin::Job);
    let starts = in_jobs.map(|(.., start)| start).collect();

    (model.commands, model.compose.starts_in_jobs) = (all, starts);
}

fn list(reader: &Reader<'_>, model: &Model) -> Vec<(CommandOrigin, Arc<Script>)> {
    let mut all = Vec::new();
    for script in model.scripts.iter() {
        let is_inside = reader.in_containers.contains(&script.file);
        let origin = if is_inside {
            CommandOrigin::Container
        } else {
            CommandOrigin::of_file(reader.sources.name(script.file))
        };
        all.push((origin, Arc::clone(&script.actions)));
    }

    let mut words = SIGNS.concat();
    if model.deployments.iter().any(Deployment::is_kubernetes) {
        words.extend(SIGNS_FOR_PODS);
    }
    let projects = model.deployments.iter().filter(|one| matches!(one.platform, Platform::Compose));
    let of_compose: HashSet<&FileId> = projects.flat_map(|project| &project.files).collect();

    for file in reader.sources.ids() {
        if of_compose.contains(&file) || role_of(reader.sources.name(file)) != Some(Role::Yaml) {
            continue;
        }
        // What a manifest runs stays in its pod, unless it calls the API.
        let words = if reader.mentions(file, &["\nkind:"]) && reader.mentions(file, &["\nmetadata:"]) {
            &["kubectl"]
        } else {
            words.as_slice()
        };
        let words = Vec::from_iter(words.iter().copied().filter(|word| starts_word(reader, file, word)));
        all.extend(reader.steps_with(file, &words, &|_| true));
    }
    all
}

/// `sed ` is also the end of `Licensed `.
fn starts_word(reader: &Reader<'_>, file: FileId, sign: &str) -> bool {
    if !reader.mentions(file, &[sign]) {
        return false;
    }
    let text = reader.sources.file(file).bytes();
    let is_end_of_word = |at: usize| match text.get(..at).unwrap_or_default() {
        [.., b'\\', b'n'] => false,
        [.., last] => last.is_ascii_alphabetic(),
        [] => false,
    };
    !matches!(sign, "oc " | "sed " | "source ") || !memchr::memmem::find_iter(text, sign).all(is_end_of_word)
}
