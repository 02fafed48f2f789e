//! Programs such as Connect and MirrorMaker whose property file is not a file of its own: it is in a ConfigMap, or under `configs`.

use std::cell::LazyCell;

use crate::shared::prelude::*;
use crate::shared::programs::program;
use kraftlint_knowledge::neighbour::{PropertiesParser, of_keys};
use kraftlint_reading::properties;

/// Those that the command of a container starts with that file.
pub(crate) fn find(model: &Model, unknown: &[(ProcessRef, String)]) -> Vec<Neighbour> {
    let known = LazyCell::new(|| model.neighbours.iter().map(|n| n.process).collect::<HashSet<_>>());
    let found = unknown.iter().filter_map(|(at, name)| read(model, *at, name));
    found.filter(|neighbour| !known.contains(&neighbour.process)).collect()
}

/// Does the command give this file to one of Kafka's programs as it is?
fn is_named(process: &Process, mount: &Mount) -> bool {
    let target = mount.target.as_str();
    let is_program = |word: &str| word.contains("connect-") && !word.contains(' ');
    matches!(mount.source, MountSource::Content(_))
        && target.ends_with(".properties")
        && process.words().next().is_some_and(|word| is_program(word.as_str()))
        && process.words().nth(1).is_some_and(|word| word.as_str() == target)
}

fn read(model: &Model, at: ProcessRef, name: &str) -> Option<Neighbour> {
    let (deployment, process) = model.deployment_of(at).zip(model.process(at))?;
    let MountSource::Content(text) = &process.mounts.iter().find(|mount| is_named(process, mount))?.source
    else {
        return None;
    };
    let entries = program::entries(&properties::parse_text(text.slice()));
    let keys: Vec<&str> = entries.iter().map(|entry| entry.key.known()).collect::<Option<_>>()?;
    let program = of_keys(&keys)
        .filter(|program| program.parser == PropertiesParser::Java && !program.connections.is_empty())?;
    Some(Neighbour {
        process: Some(at),
        ..program::of_file(program, text.file(), name, &deployment.folder, entries)
    })
}
