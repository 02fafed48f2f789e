//! Finds programs such as Connect and MirrorMaker whose property file is embedded in another file: in a Kubernetes ConfigMap, or under
//! Compose's `configs`.

use std::cell::LazyCell;

use crate::shared::prelude::*;
use crate::shared::programs::program;
use kraftlint_knowledge::neighbour::{PropertiesParser, of_keys};
use kraftlint_reading::properties;

/// Returns a neighbour for each of the `unknown` containers that starts a known program with an embedded property file, unless the
/// container already is a neighbour.
pub(crate) fn find_inline_programs(model: &Model, unknown: &[(ProcessRef, String)]) -> Vec<Neighbour> {
    let neighbour_processes =
        LazyCell::new(|| model.neighbours.iter().map(|neighbour| neighbour.process).collect::<HashSet<_>>());
    unknown
        .iter()
        .filter_map(|(process_ref, name)| read_program(model, *process_ref, name))
        .filter(|neighbour| !neighbour_processes.contains(&neighbour.process))
        .collect()
}

/// Returns the known program that the container starts with an embedded property file.
fn read_program(model: &Model, process_ref: ProcessRef, name: &str) -> Option<Neighbour> {
    let (deployment, process) = (model.deployment_of(process_ref)?, model.process(process_ref)?);
    let content = embedded_properties(process)?;
    let entries = program::property_entries(&properties::parse_text(content.slice()));

    // The program is recognised by its keys, so all of them must be known.
    let mut keys = Vec::new();
    for entry in &entries {
        keys.push(entry.key.known_str()?);
    }
    let program = of_keys(&keys)?;
    // Only a program that reads a Java property file and connects to brokers can be started this way.
    if program.parser != PropertiesParser::Java || program.connections.is_empty() {
        return None;
    }

    let neighbour = program::neighbour_from_file(program, content.file(), name, &deployment.folder, entries);
    Some(Neighbour { process: Some(process_ref), ..neighbour })
}

/// Returns the content of the embedded property file that the process is started with.
fn embedded_properties(process: &Process) -> Option<&Text> {
    process.mounts.iter().find_map(|mount| match &mount.source {
        MountSource::Content(content) if starts_connect_with(process, mount.target.as_str()) => Some(content),
        _ => None,
    })
}

/// Returns `true` if the command passes the property `file` directly to a Connect script, as in `connect-mirror-maker mm2.properties`.
fn starts_connect_with(process: &Process, file: &str) -> bool {
    // A word with a space is a shell script, which may change the file first.
    let is_connect_script = |word: &str| word.contains("connect-") && !word.contains(' ');
    file.ends_with(".properties")
        && process.words().next().is_some_and(|word| is_connect_script(word.as_str()))
        && process.words().nth(1).is_some_and(|word| word.as_str() == file)
}
