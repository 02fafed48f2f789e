//! Builds the model's [`ScriptFile`] for a shell script, a systemd unit or a makefile.

use super::line_ends;
use crate::shared::prelude::*;
use crate::shared::shell::sourced_paths::{self, MAX_SOURCED_FILES};
use kraftlint_knowledge::java;
use kraftlint_knowledge::kafka::mention;
use kraftlint_knowledge::kafka::version::NamedReleases;
use kraftlint_model::{ComposeUpCall, ScriptFile};

/// Whether a script is checked as a script for Kafka.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ScriptSubject {
    Kafka,
    Other,
}

/// Collects the facts about the script `file`. `compose_starts` are its commands that start a known Compose project.
pub(super) fn read(
    reader: &mut Reader<'_>,
    file: FileId,
    compose_starts: Vec<ComposeUpCall>,
    subject: ScriptSubject,
) -> ScriptFile {
    let mut releases = reader.mentioned_releases(file);
    let may_use_release = reader.mentions(file, &["kafka", "KAFKA"])
        && reader.mentions(file, &["kafka-server-start", "kafka-storage", "VERSION", "kafka_2"]);
    // A container has its release from its image, and its own files to source.
    if may_use_release && !reader.scripts_in_containers.contains(&file) {
        releases.extend(sourced_releases(reader, file));
    }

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
        releases,
        java_releases: if is_for_kafka { java_releases(&reader.code(file)) } else { Vec::new() },
        parsed: reader.script_with_messages(file),
        actions,
    }
}

/// Returns the Kafka releases in the files that the script `file` sources, directly or through other files.
fn sourced_releases(reader: &mut Reader<'_>, file: FileId) -> Vec<(Span, NamedReleases)> {
    let folder = path::parent(reader.sources.name(file)).to_owned();
    let mut releases = Vec::new();
    let (mut pending, mut followed) = (vec![file], 0);
    while let Some(file) = pending.pop() {
        let script = reader.script(file);
        let sources = script
            .commands
            .iter()
            .enumerate()
            .filter(|(_, command)| sourced_paths::written_path(command).is_some());
        for (index, command) in sources.take(MAX_SOURCED_FILES - followed) {
            followed += 1;
            let earlier = script.commands.get(..index).unwrap_or_default();
            let Some(path) = sourced_paths::find_sourced_file(reader, command, earlier, &folder) else {
                continue;
            };
            let names_release =
                || reader.content(&path).is_ok_and(|text| !mention::find_releases(text.as_str()).is_empty());
            if (reader.is_script(&path) || names_release())
                && let Ok(sourced) = reader.open(&path)
            {
                releases.extend(reader.mentioned_releases(sourced));
                pending.push(sourced);
            }
        }
    }
    releases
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
