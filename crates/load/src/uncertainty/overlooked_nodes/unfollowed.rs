//! Files that change or format a node, but that no reader has applied to it.

use crate::shared::prelude::*;
use kraftlint_model::Platform;
use kraftlint_model::files::note::FileNote;
use kraftlint_model::files::selection::{OverlookedReason, OverlookedSettings};

const TOOL: &str = "kafka-storage";

/// The first service of each compose file that was read without a base, and changes a service with the name of a node.
pub(super) fn overlays(model: &Model) -> Vec<OverlookedSettings> {
    let mut changes = Vec::new();
    for (at, process) in model.processes() {
        let Some(project) = model.deployment_of(at) else { continue };
        let is_without_base = project.fragment && process.image.is_none() && process.build.is_none();
        if is_without_base && matches!(project.platform, Platform::Compose) && model.node_of(at).is_none() {
            changes.push((at, process));
        }
    }
    if changes.is_empty() {
        return Vec::new();
    }

    let services: HashSet<&str> =
        model.nodes.iter().filter_map(|node| Some(model.process_of(node)?.name.as_str())).collect();
    let (mut files, mut found) = (HashSet::default(), Vec::new());
    for (at, process) in changes {
        let place = process.name.span();
        if services.contains(process.name.as_str()) && files.insert(place.file) {
            found.push(OverlookedSettings {
                place,
                obstacle: OverlookedReason::UnknownBase,
                process: Some(at),
                voters: Vec::new(),
            });
        }
    }
    found
}

/// The first format command of each batch file or PowerShell script that has one.
pub(super) fn formats_for_windows(reader: &mut Reader<'_>, model: &Model) -> Vec<OverlookedSettings> {
    let mut found = Vec::new();
    for name in reader.files.listed(&by_name::is_for_windows) {
        let Ok(file) = reader.open(&name) else { continue };
        if !reader.mentions(file, &[TOOL]) || model.nodes_near(&name).next().is_none() {
            continue;
        }

        let code = reader.code(file);
        if let Some(line) = code.slice().split(b'\n').find(|line| formats_storage(line.as_str())) {
            let place = line.trim().span();
            found.push(OverlookedSettings {
                place,
                obstacle: OverlookedReason::WindowsScript,
                process: None,
                voters: Vec::new(),
            });
        }
    }
    found
}

fn formats_storage(line: &str) -> bool {
    const COMMENTS_AND_MESSAGES: [&str; 5] = ["#", "::", "echo ", "rem ", "write-"];
    let line = line.trim_start_matches([' ', '\t', '@']).to_ascii_lowercase();
    !starts_with_any(&line, &COMMENTS_AND_MESSAGES)
        && line.split_once(TOOL).is_some_and(|(_, rest)| rest.contains(" format"))
}

/// Lists those scripts among the `notes`, which are sorted by path.
pub(crate) fn note_windows_scripts(sources: &Sources, model: &Model, notes: &mut Vec<FileNote>) {
    for script in model
        .selection
        .overlooked
        .iter()
        .filter(|one| matches!(one.obstacle, OverlookedReason::WindowsScript))
    {
        let path = sources.name(script.place.file).to_owned();
        if let Err(position) = notes.binary_search_by(|note| note.path.cmp(&path)) {
            notes.insert(position, FileNote { path, used: false, what: "a script for Windows".to_owned() });
        }
    }
}
