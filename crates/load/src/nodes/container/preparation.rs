//! Simulates the init containers of a process, to find the files that they leave in the volumes that they share with it.

use std::collections::BTreeMap;

use super::start_input;
use super::view::ContainerView;
use crate::shared::image::script_walk::ScriptWalk;
use crate::shared::prelude::*;
use kraftlint_knowledge::script::CommandInput;
use kraftlint_model::deployments::start_commands::{StartCommands, UnfilteredStart};
use kraftlint_reading::container::MountKind;

/// The known contents of the files in shared volumes. A key is the name of the volume, followed by the path in it.
type VolumeFiles = BTreeMap<String, Text>;

/// Returns the container of `process` after its init containers have run, and their commands for [`StartCommands::init_containers`].
pub(super) fn run_init_containers<'p, 'r: 'p>(
    reader: &mut Reader<'r>,
    process: &'p Process,
) -> (ContainerView<'p>, Vec<UnfilteredStart>) {
    let mut files = VolumeFiles::new();
    let mut init_script = Script::default();
    let mut formatter_spans = Vec::new();
    let mut starts = Vec::new();
    for init_process in &process.init_containers {
        let container = ContainerView {
            init_files: as_mounts(init_process, &files),
            ..ContainerView::new(reader, init_process)
        };
        let started = simulate(reader, &container, &mut files);
        if !started.script.format_calls().is_empty() {
            formatter_spans.extend(spans_with_settings(init_process, &started.script));
        }
        init_script.commands.extend(started.script.commands);
        starts.push(started.unfiltered);
    }

    let init_files = as_mounts(process, &files);
    (
        ContainerView { init_files, init_script, formatter_spans, ..ContainerView::new(reader, process) },
        starts,
    )
}

/// Simulates one init container and returns its commands. Updates `files`, and removes those whose contents have become uncertain.
fn simulate(
    reader: &mut Reader<'_>,
    container: &ContainerView<'_>,
    files: &mut VolumeFiles,
) -> StartCommands {
    let start = start_input::for_container(container);
    let mut walk = ScriptWalk::new(reader, &start);
    // Without a command, the image's own entrypoint runs, which may change any file.
    if container.words.is_empty() {
        walk.disk.forget_all();
    }
    let started = walk.find_start_commands();
    walk.run(&started.script.commands, |_, _| {});

    let earlier_paths = container.init_files.iter().map(|mount| mount.target.to_string());
    for path in earlier_paths.chain(walk.disk.written_paths()) {
        let Some(key) = volume_path(container.process, &path) else { continue };
        match walk.last_known_file(&path) {
            (Some(file), uncertainty) if uncertainty.is_empty() => files.insert(key, file.text),
            _ => files.remove(&key),
        };
    }
    started
}

/// Converts a `path` in the container to a key of [`VolumeFiles`], using the innermost shared volume that contains it.
fn volume_path(process: &Process, path: &str) -> Option<String> {
    let candidates = process
        .shared_volumes
        .iter()
        .filter_map(|(target, volume)| Some((target.len(), replace_folder(path, target, volume)?)));
    candidates.max().map(|(_, key)| key)
}

/// Returns the spans in which an init container may have settings: its variables, its commands, their here-documents, and the
/// inline files that it passes to `kafka-storage format`.
fn spans_with_settings(init_process: &Process, script: &Script) -> Vec<Span> {
    let mut spans = Vec::from_iter(init_process.environment.iter().map(|variable| variable.name.span()));
    for command in &script.commands {
        spans.push(command.span);
        if let Some(CommandInput::Text(text)) = &command.input {
            spans.extend(text.slice().spans());
        }
    }
    for config in script.format_calls().into_iter().filter_map(|format| format.config) {
        if let Some(Mount { source: MountSource::Content(text), .. }) = init_process.mount_at(config.as_str())
        {
            spans.extend(text.slice().spans());
        }
    }
    spans
}

/// Returns a mount for each of the `files` in a volume of `process`, at the path where the process sees it.
fn as_mounts(process: &Process, files: &VolumeFiles) -> Vec<Mount> {
    let mut mounts = Vec::new();
    for (key, text) in files {
        if let Some(path) =
            process.shared_volumes.iter().find_map(|(target, volume)| replace_folder(key, volume, target))
        {
            mounts.push(Mount {
                target: Text::decoded(path, text.span()),
                source: MountSource::Content(text.clone()),
                kind: MountKind::Config,
                read_only: false,
            });
        }
    }
    mounts
}

/// Replaces the leading folder `from` in `path` with `to`. Returns `None` if `path` is outside `from`.
fn replace_folder(path: &str, from: &str, to: &str) -> Option<String> {
    let rest = path.strip_prefix(from).filter(|rest| rest.is_empty() || rest.starts_with('/'))?;
    Some(format!("{to}{rest}"))
}
