//! Scripts that set up nodes on a machine: they write or change a property file, and then format and start Kafka with it.

use super::installed_sample;
use crate::shared::prelude::*;
use crate::shared::properties::{edited, owner, standalone};
use crate::shared::shell::{command_kinds, server_starts};
use kraftlint_knowledge::kafka::placeholder;
use kraftlint_knowledge::script::{
    FormatCall, PossibleEdits, ScriptEdit, ServerStart, ShellOptions, SimulatedDisk, SimulatedFile,
};
use kraftlint_reading::compose::ComposeProblem;
use kraftlint_reading::text::HOLE;

/// A property file as Kafka gets it.
struct Config {
    path: String,
    file: SimulatedFile,
    start: Option<ServerStart>,
    formats: Vec<FormatCall>,
    formatted_dirs: Option<Box<Text>>,
}

/// Adds the nodes of a script. False if any of their files is unknown, or if all are just as they are written somewhere.
pub(crate) fn find(reader: &mut Reader<'_>, model: &mut Model, text: &Text) -> bool {
    let script =
        ShellOptions { repeats: true, ..ShellOptions::default() }.words(text.slice()).without_messages();
    let (file, formats) = (text.file(), script.formats());
    let first = script.server_starts().into_iter().filter_map(|start| start.config);
    let Some(sample) = first.chain(formats.iter().filter_map(|f| f.config.clone())).next().map(|c| c.place())
    else {
        return false;
    };

    let name = reader.sources.name(file).to_owned();
    let (folder, shown) = (path::parent(&name), reader.names.of_file(&name));
    let code = reader.code(file);
    let versions = edited::unpacked(code.as_str().lines())
        .map(|unpacked| reader.options_in(file).kafka_version.unwrap_or(unpacked));
    let installed =
        if versions.is_none() { installed_sample::release(reader, model, &script, file) } else { None };

    let mut original = |path: &str| {
        // `$(dirname "$0")/server.properties`
        let beside = path.strip_prefix(HOLE).map_or(Some(path), |rest| rest.strip_prefix('/'));
        let beside = beside.filter(|path| !path.starts_with('/') && edited::may_be_read(path));
        beside
            .and_then(|path| reader.text(&path::join(folder, path)))
            .or_else(|| edited::sample(path, versions.or(installed)?, sample))
    };
    let mut disk = SimulatedDisk::new(&[]);
    let Some(configs) = configs(&script, formats, &mut disk, &mut original) else {
        reader.log.left_out.extend(script::overgrown(&disk));
        reader.log.problems.extend(
            versions.and_then(|versions| lost_sample(&script, versions)).map(ComposeProblem::NotSeen),
        );
        return false;
    };

    let origins: HashSet<Span> = configs.iter().map(|config| config.file.text.place()).collect();
    // `embedded` finds the here-documents of the script itself, but not those in `bash -c '…'`.
    let is_hidden = |config: &Config| {
        config.file.text.file() == file && script::here_documents_in(text.slice()).is_empty()
    };
    let is_new =
        |config: &Config| config.file.is_edited || config.file.text.place() == sample || is_hidden(config);
    let parsed: Option<Vec<Properties>> = configs.iter().map(|config| server(&config.file.text)).collect();
    let Some(parsed) = parsed else { return false };
    let share_origin = origins.len() < configs.len();
    if !share_origin && !configs.iter().any(is_new) {
        return false;
    }

    // The files that the script writes may already be in the repository.
    let is_here = |config: &Config| {
        let result = reader.sources.find(&path::join(folder, &config.path));
        result.is_some_and(|result| result != config.file.text.file() && node_of(model, result).is_some())
    };
    if configs.iter().any(is_here) {
        return false;
    }

    let mut taken = HashSet::default();
    for (i, (config, parsed)) in configs.into_iter().zip(parsed).enumerate() {
        let shown = by_name::without_sh(&shown);
        let shown = if i == 0 { shown.to_owned() } else { format!("{shown}-{}", i + 1) };
        let all = reader.options_in(file).versions();
        let mut node = standalone::node(file, &shown, folder, &parsed, all, false);
        edited::apply(&mut node, &parsed, sample, placeholder::unknown);
        if installed.is_some() {
            installed_sample::forget(&mut node);
        }
        server_starts::change(&mut node, &Vec::from_iter(&config.start));
        node.is_written_by_script = true;
        node.cluster_ids.extend(config.formats.iter().filter_map(command_kinds::cluster_id));
        // Another command may move the formatted folder, or make a link to it.
        let is_named = |dirs: &Text| {
            script
                .commands
                .iter()
                .flat_map(|command| &command.words)
                .any(|word| word.text.as_str().starts_with(dirs.as_str()))
        };
        node.formatted_dirs =
            config.formatted_dirs.filter(|dirs| config.formats.len() == 1 && !is_named(dirs));
        node.formats = config.formats;
        let mut parts: Vec<FileId> = config.file.text.slice().spans().iter().map(|span| span.file).collect();
        // After many edits, no byte may be left of the original.
        parts.push(config.file.text.file());
        parts.retain(|part| *part != file && taken.insert(*part));
        replace(model, node, &parts);
    }
    true
}

/// Why there is no node, although the script starts Kafka with its sample file.
fn lost_sample(script: &Script, versions: VersionSet) -> Option<InputGap> {
    let config = script.server_starts().into_iter().find_map(|start| start.config)?;
    edited::sample(config.as_str(), versions, config.span())?;
    let edits = script.possible_edits();
    let replaces_it = |edit: &ScriptEdit| {
        (edit.content().is_some()
            || !edit.changes && edit.source.iter().any(|source| source.as_str().ends_with(".properties")))
            && script::may_be_same(edit.file.as_str(), config.as_str())
    };
    if PossibleEdits::about_path(config.as_str(), &edits).reason().is_none() || edits.iter().any(replaces_it)
    {
        return None;
    }

    Some(InputGap::new(
        config.place(),
        GapCause::StartScript,
        "the commands that may change this file before Kafka starts could not all be analysed",
    ))
}

/// The node of a property file.
fn node_of(model: &Model, file: FileId) -> Option<NodeRef> {
    model
        .nodes
        .iter()
        .find(|node| node.process.is_none() && node.anchor.file == file && node.files == [file])
        .map(|node| node.at)
}

/// Adds a node that is made from `parts`. These files are no nodes as they are, so it takes the place of the first one.
fn replace(model: &mut Model, node: Node, parts: &[FileId]) {
    let parts: Vec<NodeRef> = parts.iter().filter_map(|part| node_of(model, *part)).collect();
    for other in model.nodes.iter_mut().filter(|other| parts.iter().skip(1).any(|part| *part == other.at)) {
        other.incomplete =
            Some(InputGap::new(other.anchor, GapCause::PartialFile, "its lines are added to another file"));
        other.replace_settings(KafkaSettings::default());
    }
    match parts.first().and_then(|first| model.nodes.get_mut(*first)) {
        Some(old) => {
            let (name, files, folder) = (old.name.clone(), old.files.clone(), old.folder.clone());
            *old = Node {
                at: old.at,
                anchor: old.anchor,
                name,
                files,
                folder,
                numbering: old.numbering.take(),
                ..node
            };
        }
        None => _ = model.add(node),
    }
}

/// The files with which the script starts Kafka. If it leaves that to others, those that it formats, as they are in the end.
fn configs(
    script: &Script,
    formats: Vec<FormatCall>,
    disk: &mut SimulatedDisk,
    original: &mut script::OriginalFiles<'_>,
) -> Option<Vec<Config>> {
    let mut configs: Vec<Config> = Vec::new();
    let mut formatted: Vec<(String, FormatCall, Option<Box<Text>>)> = Vec::new();
    let mut formats = formats.into_iter().peekable();
    for end in 1..=script.commands.len() {
        let commands = script.commands.get(..end)?;
        let command = commands.last()?;
        disk.run(commands, original);
        if let Some(format) = formats.next_if(|format| format.span == command.span) {
            if format.host.is_some() {
                return None;
            }
            let name = format.config.as_ref()?;
            let dirs = disk.read(name.as_str(), original).as_ref().and_then(edited::log_dirs);
            formatted.push((disk.path(name.as_str()), format, dirs));
        } else if let Some(start) = script::server_start(command) {
            if start.host.is_some() {
                return None;
            }
            let name = start.config.as_ref()?.as_str();

            // The node is in the file that was edited and formatted. KL620 reports the start.
            let is_other = |path: &str| disk.has(path) && !script::may_be_same(path, name);
            if name.ends_with("config/server.properties")
                && !disk.has(name)
                && matches!(formatted.as_slice(), [(only, ..)] if is_other(only))
            {
                continue;
            }
            let (path, file) = (disk.path(name), disk.read(name, original)?);
            // A second start with the same file may be another node, or a restart.
            if configs.iter().any(|other| other.path == path) {
                return None;
            }
            configs.push(Config {
                path,
                file,
                start: Some(start),
                formats: Vec::new(),
                formatted_dirs: None,
            });
        }
    }

    // The parts of a script may run in any order: `case $1 in start) … configure) …`.
    if script.commands.iter().any(|command| command.is_conditional && script::starts_server(command)) {
        for config in &configs {
            let last = disk.read(config.start.as_ref()?.config.as_ref()?.as_str(), original)?;
            if last.text.as_str() != config.file.text.as_str() {
                return None;
            }
        }
    }

    let starts_any = !configs.is_empty();
    for (path, format, formatted_dirs) in formatted {
        match configs.iter_mut().find(|config| config.path == path) {
            Some(config) => {
                config.formats.push(format);
                config.formatted_dirs = formatted_dirs;
            }
            None if starts_any => return None,
            None => {
                let file = disk.read(format.config.as_ref()?.as_str(), original)?;
                configs.push(Config { path, file, start: None, formats: vec![format], formatted_dirs });
            }
        }
    }
    Some(configs)
}

fn server(text: &Text) -> Option<Properties> {
    edited::parse(text).filter(owner::is_server)
}
