//! What init containers leave for the container that starts after them: files in the volumes that they share.

use std::collections::BTreeMap;

use super::view::ContainerView;
use crate::shared::image::script_walk::ScriptWalk;
use crate::shared::prelude::*;
use kraftlint_knowledge::script::CommandInput;
use kraftlint_model::deployments::start_commands::{StartCommands, WholeStart};
use kraftlint_reading::container::MountKind;

/// The known files, by the name of their volume and their path in it.
type Files = BTreeMap<String, Text>;

/// The container of a process, after its preparations have run. See [`StartCommands::preparations`] for the list.
pub(super) fn prepared<'p, 'r: 'p>(
    reader: &mut Reader<'r>,
    process: &'p Process,
) -> (ContainerView<'p>, Vec<WholeStart>) {
    let (mut files, mut earlier, mut starts) = (Files::new(), Script::default(), Vec::new());
    let mut for_formatting = Vec::new();
    for step in &process.preparations {
        let container = ContainerView { prepared: mounts(step, &files), ..ContainerView::new(reader, step) };
        let started = run(reader, &container, &mut files);
        if !started.script.formats().is_empty() {
            for_formatting.extend(places_of(step, &started.script));
        }
        earlier.commands.extend(started.script.commands);
        starts.push(started.whole);
    }
    (
        ContainerView {
            prepared: mounts(process, &files),
            earlier,
            for_formatting,
            ..ContainerView::new(reader, process)
        },
        starts,
    )
}

fn run(reader: &mut Reader<'_>, container: &ContainerView<'_>, files: &mut Files) -> StartCommands {
    let (volumes, start) = (&container.process.shared_volumes, container.start());
    let mut walk = ScriptWalk::new(reader, &start);
    if container.words.is_empty() {
        walk.disk.lose();
    }
    let started = walk.started();
    walk.run(&started.script.commands, |_, _| {});
    let earlier = container.prepared.iter().map(|mount| mount.target.to_string());
    for path in earlier.chain(walk.disk.written()) {
        let around =
            volumes.iter().filter_map(|(target, name)| Some((target.len(), moved(&path, target, name)?)));
        let Some((_, name)) = around.max() else { continue };
        match walk.file(&path) {
            (Some(file), doubt) if doubt.is_empty() => files.insert(name, file.text),
            _ => files.remove(&name),
        };
    }
    started
}

/// Where an init container may have settings: in its variables, its commands, their here-documents, and the files that it formats with.
fn places_of(step: &Process, script: &Script) -> Vec<Span> {
    let mut places = Vec::from_iter(step.environment.iter().map(|variable| variable.name.span()));
    for command in &script.commands {
        places.push(command.span);
        if let Some(CommandInput::Text(text)) = &command.input {
            places.extend(text.slice().spans());
        }
    }
    for config in script.formats().into_iter().filter_map(|format| format.config) {
        if let Some(Mount { source: MountSource::Content(text), .. }) = step.mount_at(config.as_str()) {
            places.extend(text.slice().spans());
        }
    }
    places
}

/// The files as a process sees them.
fn mounts(process: &Process, files: &Files) -> Vec<Mount> {
    let mount = |(file, text): (&String, &Text)| {
        let path = process.shared_volumes.iter().find_map(|(target, name)| moved(file, name, target))?;
        let (target, source) = (Text::decoded(path, text.span()), MountSource::Content(text.clone()));
        Some(Mount { target, source, kind: MountKind::Config, read_only: false })
    };
    files.iter().filter_map(mount).collect()
}

/// `path` with `to` in place of the folder `from`, if it is in there.
fn moved(path: &str, from: &str, to: &str) -> Option<String> {
    let rest = path.strip_prefix(from).filter(|rest| rest.is_empty() || rest.starts_with('/'))?;
    Some(format!("{to}{rest}"))
}
