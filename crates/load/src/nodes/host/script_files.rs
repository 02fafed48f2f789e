//! Builds the model's [`ScriptFile`] for a shell script, a systemd unit or a makefile.

use super::line_ends;
use crate::shared::prelude::*;
use kraftlint_knowledge::java;
use kraftlint_model::{ComposeUpCall, ScriptFile};

/// Whether a script is checked as a script for Kafka.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ScriptSubject {
    Kafka,
    Other,
}

/// Collects the facts about the script `file`. `compose_starts` are its commands that start a known Compose project.
pub(super) fn read(
    reader: &Reader<'_>,
    file: FileId,
    compose_starts: Vec<ComposeUpCall>,
    subject: ScriptSubject,
) -> ScriptFile {
    let (source, actions) = (reader.sources.file(file), reader.script(file));
    let is_for_kafka = subject == ScriptSubject::Kafka;
    ScriptFile {
        file,
        settings: unit_settings(reader, file),
        is_for_kafka,
        is_executable: reader.files.is_executable(source.name()),
        encoding_problem: line_ends::encoding_problem(reader.files, source),
        requests: if reader.scripts_in_containers.contains(&file) {
            Vec::new()
        } else {
            actions.connect_requests()
        },
        certificates: actions.certificates(),
        deploys_stack: actions.commands.iter().any(deploys_swarm_stack),
        starts: compose_starts,
        releases: reader.mentioned_releases(file),
        java_releases: if is_for_kafka { java_releases(&reader.code(file)) } else { Vec::new() },
        parsed: reader.script_with_messages(file),
        actions,
    }
}

/// Returns the settings of the systemd unit `file`, followed by those of its drop-in files. Returns nothing for any other file.
fn unit_settings(reader: &Reader<'_>, file: FileId) -> Vec<(String, Text)> {
    let drop_ins = reader.drop_ins.get(&file);
    if drop_ins.is_none() && !reader.sources.file(file).name().ends_with(".service") {
        return Vec::new();
    }
    let parts = std::iter::once(&file).chain(drop_ins.into_iter().flatten());
    parts.flat_map(|part| script::unit_settings(*part, reader.sources.file(*part).as_str())).collect()
}

/// Returns `true` for `docker stack deploy` and its alias `docker stack up`.
fn deploys_swarm_stack(command: &Command) -> bool {
    let mut pairs = command.texts().zip(command.texts().skip(1));
    pairs.any(|pair| pair == ("stack", "deploy") || (pair == ("stack", "up") && command.has_word("docker")))
}

/// Returns the Java releases that `code` names, except in commands such as `apt-get remove openjdk-8-jre`.
///
/// The whole text is searched, not only the commands, because a here-document may also select a Java release.
fn java_releases(code: &Text) -> Vec<(Span, u32)> {
    let is_being_removed = |offset: usize| {
        let command = code.as_str().get(..offset).and_then(|before| before.rsplit(['\n', '&', ';']).next());
        command.is_some_and(|command| command.split(' ').any(|word| matches!(word, "purge" | "remove")))
    };
    let releases = java::mentioned_releases(code.as_str())
        .into_iter()
        .filter(|(_, range)| !is_being_removed(range.start));
    releases.map(|(release, range)| (Span::new(code.file(), range), release)).collect()
}
