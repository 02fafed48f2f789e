//! Finds files that change or format a node, but that no reader has applied to it: Compose overlays and scripts for Windows.
//! Such a script also gets a note that it is unused.

use crate::shared::prelude::*;
use kraftlint_model::Platform;
use kraftlint_model::files::note::FileNote;
use kraftlint_model::files::selection::{OverlookedReason, OverlookedSettings};

const STORAGE_TOOL: &str = "kafka-storage";

/// Returns, for each compose file that was read without its base file, the first service that has the same name as a node's service.
pub(super) fn overlays_without_base(model: &Model) -> Vec<OverlookedSettings> {
    let overrides = Vec::from_iter(
        model
            .processes()
            .filter(|(process_ref, process)| overrides_unknown_service(model, *process_ref, process)),
    );
    if overrides.is_empty() {
        return Vec::new();
    }

    let node_services: HashSet<&str> =
        model.nodes.iter().filter_map(|node| Some(model.process_of(node)?.name.as_str())).collect();
    let mut reported_files = HashSet::default();
    let mut overlays = Vec::new();
    for (process_ref, process) in overrides {
        let place = process.name.span();
        if node_services.contains(process.name.as_str()) && reported_files.insert(place.file) {
            overlays.push(OverlookedSettings {
                place,
                reason: OverlookedReason::UnknownBase,
                process: Some(process_ref),
                voters: Vec::new(),
            });
        }
    }
    overlays
}

/// Returns `true` for a service in a Compose fragment that has neither `image` nor `build`, and has not become a node.
fn overrides_unknown_service(model: &Model, process_ref: ProcessRef, process: &Process) -> bool {
    let Some(project) = model.deployment_of(process_ref) else { return false };
    let needs_base = project.is_fragment && process.image.is_none() && process.build.is_none();
    needs_base && matches!(project.platform, Platform::Compose) && model.node_of(process_ref).is_none()
}

/// Returns the first `kafka-storage format` command of each batch file or PowerShell script that is near a node.
pub(super) fn windows_format_commands(reader: &mut Reader<'_>, model: &Model) -> Vec<OverlookedSettings> {
    let mut commands = Vec::new();
    for name in reader.files.listed(&by_name::is_windows_script) {
        let Ok(file) = reader.open(&name) else { continue };
        if !reader.mentions(file, &[STORAGE_TOOL]) || model.nodes_near(&name).next().is_none() {
            continue;
        }

        let code = reader.code(file);
        if let Some(line) = code.slice().split(b'\n').find(|line| formats_storage(line.as_str())) {
            commands.push(OverlookedSettings {
                place: line.trim().span(),
                reason: OverlookedReason::WindowsScript,
                process: None,
                voters: Vec::new(),
            });
        }
    }
    commands
}

/// Returns `true` if this line of a batch file or PowerShell script runs `kafka-storage format`.
fn formats_storage(line: &str) -> bool {
    const COMMENTS_AND_MESSAGES: [&str; 5] = ["#", "::", "echo ", "rem ", "write-"];

    let line = line.trim_start_matches([' ', '\t', '@']).to_ascii_lowercase();
    !starts_with_any(&line, &COMMENTS_AND_MESSAGES)
        && line.split_once(STORAGE_TOOL).is_some_and(|(_, rest)| rest.contains(" format"))
}

/// Adds a note for each overlooked Windows script that has none yet. `notes` is sorted by path, and stays sorted.
pub(crate) fn note_windows_scripts(sources: &Sources, model: &Model, notes: &mut Vec<FileNote>) {
    for overlooked in &model.selection.overlooked {
        if !matches!(overlooked.reason, OverlookedReason::WindowsScript) {
            continue;
        }

        let path = sources.name(overlooked.place.file).to_owned();
        if let Err(position) = notes.binary_search_by(|note| note.path.cmp(&path)) {
            notes.insert(
                position,
                FileNote { path, is_used: false, description: "a script for Windows".to_owned() },
            );
        }
    }
}
