//! The scripts below the roots: their Kafka commands, and what they prove about hosts.

use std::collections::BTreeSet;

use super::{installs, script_files};
use crate::platform::ansible;
use crate::shared::compose::known_starts;
use crate::shared::prelude::*;
use crate::shared::shell::command_kinds::{ClusterCommands, LocatedScript};
use crate::shared::shell::{cloud_init, pipelines};
use kraftlint_knowledge::script::ShellOptions;
use kraftlint_model::{NetworkStack, Topic};

/// Reads every script and adds the topics that it creates to the model.
pub(crate) fn scripts(
    reader: &mut Reader<'_>,
    model: &mut Model,
    candidates: &[(Candidate, FileId)],
    formats: Vec<LocatedScript>,
) -> Vec<LocatedScript> {
    let mut out = formats;
    let mut starts: HashMap<FileId, Vec<kraftlint_model::ComposeUpCall>> = HashMap::default();
    for (file, _, start) in known_starts::find(reader, model) {
        starts.entry(file).or_default().push(start);
    }
    // A script that fills in one of these has its nodes already.
    let templates =
        model.nodes.iter().filter(|node| node.host.is_some()).filter_map(|node| node.files.first());
    let templates =
        BTreeSet::from_iter(templates.map(|file| path::file_name(reader.sources.name(*file)).to_owned()));
    let templates =
        Vec::from_iter(templates.iter().map(String::as_str).filter(|name| !name.ends_with(".j2")));
    for (candidate, file) in candidates.iter().filter(|(c, _)| c.role == Role::Script) {
        let content = reader.sources.file(*file).content().clone();
        let parsed = reader.script(*file);
        let mut script = ClusterCommands::of(&parsed);
        let folder = path::parent(&candidate.path).to_owned();
        model.scripts.created.add(&folder, &parsed);

        let speaks = !script.formats.is_empty()
            || !script.topics.is_empty()
            || !script.starts.is_empty()
            || !script.docker_runs.is_empty()
            || !script.requests.is_empty()
            || !script.edits.is_empty()
            || has_cut_command(&parsed);
        let possible = match script::is_shell_script(&candidate.path) {
            _ if script.edits.is_empty() && !parsed.mentions(".properties") => Vec::new(),
            true => ShellOptions::default()
                .unrolled(script::text_of(*file, content.as_str()).slice())
                .possible_edits(),
            false => parsed.possible_edits(),
        };
        script.possible_edits = possible;
        let what = if speaks { "commands for Kafka" } else { "no commands for Kafka" };
        reader.log.note(&candidate.path, speaks, what);
        model.scripts.push(script_files::read(
            reader,
            *file,
            starts.remove(file).unwrap_or_default(),
            speaks,
        ));
        if !speaks {
            let matters = !script.possible_edits.is_empty() || !script.scram_users.is_empty();
            out.extend(matters.then_some(LocatedScript { folder, script }));
            continue;
        }
        model.topics.extend(script.topics.iter().filter_map(|topic| Topic::of(topic, &folder, None)));
        reader.log.comments.extend(parsed.comments.iter().copied());
        if script::is_shell_script(&candidate.path)
            && !reader.in_containers.contains(file)
            && !parsed.mentions_any(&templates)
        {
            follow(reader, model, &script::text_of(*file, content.as_str()), &mut script);
        }
        out.push(LocatedScript { folder, script });
    }
    for unit in &reader.rendered_units {
        model.scripts.push(script_files::read(reader, *unit, Vec::new(), true));
    }
    let is_outside =
        |file: &FileId| by_name::is_shell(reader.sources.file(*file)) && model.scripts.get(*file).is_none();
    for file in distinct(reader.in_containers.iter().copied().filter(is_outside)) {
        model.scripts.push(script_files::read(reader, file, Vec::new(), false));
    }
    for (candidate, file) in candidates.iter().filter(|(c, _)| c.role == Role::Yaml) {
        out.extend(of_pipeline(reader, model, &candidate.path, *file));

        let lines = cloud_init::commands(reader, *file, "kafka-");
        let mut script = lines.as_ref().map(|lines| {
            let parsed = script::parse_words(lines.slice()).without_messages();
            ClusterCommands { possible_edits: parsed.possible_edits(), ..ClusterCommands::of(&parsed) }
        });
        if let Some((lines, script)) = lines.zip(script.as_mut())
            && !cloud_init::writes_files(&reader.yaml(*file))
            && follow(reader, model, &lines, script)
        {
            reader.log.note(&candidate.path, true, "commands for Kafka");
        }
        let edits = ansible::containers::edits(reader, *file);
        if !edits.is_empty() {
            script = Some(ClusterCommands { possible_edits: edits, ..ClusterCommands::default() });
        }
        out.extend(
            script.map(|script| LocatedScript { folder: path::parent(&candidate.path).to_owned(), script }),
        );
    }
    out
}

/// The format commands that jobs send to other machines. They say nothing about a cluster in containers.
fn of_pipeline(reader: &mut Reader<'_>, model: &Model, name: &str, file: FileId) -> Option<LocatedScript> {
    let formats = pipelines::remote_formats(reader, file, script::parse_words).formats();
    let folder = pipelines::top(name)?.to_owned();
    let is_on_host = |node: &Node| node.process.is_none() && path::is_below(&node.folder, &folder);
    if formats.is_empty() || !model.nodes.iter().any(is_on_host) {
        return None;
    }

    reader.log.note(name, true, "commands for Kafka");
    reader.log.comments.extend(reader.yaml(file).comments());
    Some(LocatedScript { folder, script: ClusterCommands { formats, ..ClusterCommands::default() } })
}

/// A `docker run` for Kafka that ends before its image leaves lines that start with an option.
fn has_cut_command(script: &Script) -> bool {
    let is_option = |command: &Command| command.texts().next().is_some_and(|word| word.starts_with('-'));
    let mut pairs = script.commands.iter().zip(script.commands.iter().skip(1));
    pairs.any(|(first, next)| first.has_word("run") && is_option(next))
        && script.mentions_any(&["kafka", "KAFKA"])
}

/// If the script in `text` sets up nodes of its own, its commands are not meant for any others.
fn follow(reader: &mut Reader<'_>, model: &mut Model, text: &Text, script: &mut ClusterCommands) -> bool {
    let may_install = (!script.starts.is_empty() || !script.formats.is_empty())
        && (script.possible_edits.iter().any(|edit| edit.file.as_str().ends_with(".properties"))
            || reader.says(text.file(), &[".tgz"]));
    let installs = may_install && installs::find(reader, model, text);
    if installs {
        (script.starts, script.formats, script.possible_edits) = Default::default();
    }
    installs
}

/// If one script has `docker run --network host -v …/node1:…` for several folders, the nodes in them share a
/// host.
pub(crate) fn prove_hosts(model: &mut Model, scripts: &[LocatedScript]) {
    for file in scripts {
        let runs = file.script.docker_runs.iter();
        let runs: Vec<_> =
            runs.filter(|run| run.network.as_ref().and_then(|n| n.known()) == Some("host")).collect();
        let starts_inside = file.script.starts.iter().any(|start| start.host.is_some());
        for node in
            model.nodes.iter_mut().filter(|node| !runs.is_empty() && node.stack == NetworkStack::SomeHost)
        {
            if !path::is_below(&node.folder, &file.folder) {
                continue;
            }

            let is_its_folder = |volume: &Text| {
                let source = volume.as_str().split(':').next().unwrap_or("");
                let last = path::file_name(source.trim_end_matches('/'));
                // A loop may mount one folder after the other.
                let is_it = |part: &str| part == last || starts_inside && script::fits(last, part);
                !last.is_empty() && node.folder.split('/').any(is_it)
            };
            let mut own = runs.iter().filter(|run| run.volumes.iter().any(is_its_folder));
            let Some(run) = own.next() else { continue };
            if own.next().is_none() {
                node.run_volumes = run.volumes.clone();
            }
            node.stack = NetworkStack::Host(file.folder.clone());
        }
    }
}
