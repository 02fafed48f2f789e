//! The Compose variables that have no value because `.env` is missing, although an example file next to it sets them.
//!
//! The values are not used. The summary only names the example file.

use crate::shared::examples::example_of;
use crate::shared::prelude::*;
use model::Platform;
use reading::compose::Problem;
use reading::dotenv;
use reading::text::HOLE;

pub(crate) fn add(reader: &Reader<'_>, model: &mut Model) {
    let mut examples = HashMap::default();
    let mut found = HashMap::default();
    for node in model.nodes.iter() {
        let Some(project) = model.deployment_of(node.process).filter(|one| lacks_env_file(one)) else {
            continue;
        };
        let unknown = unknown_values(model, node);
        if unknown.is_empty() {
            continue;
        }

        let example =
            examples.entry(&project.folder).or_insert_with(|| read_example(reader, &project.folder));
        let Some((file, names)) = example else { continue };
        let places =
            unknown.into_iter().filter(|place| names.contains(variable(&reader.sources.text(*place))));
        found.insert(node.at, Vec::from_iter(places.map(|place| (place, file.clone()))));
    }
    Inferred::of_mut(model).set_in_examples = found;
}

/// Whether Compose got no env file for the project. If a command names a missing one, a new `.env` would not help.
fn lacks_env_file(project: &Deployment) -> bool {
    matches!(project.platform, Platform::Compose)
        && project.env_files.is_empty()
        && !project.problems.iter().any(|problem| matches!(problem, Problem::NotSeen(_)))
}

/// The places of the unknown parts of a node's image and environment.
fn unknown_values(model: &Model, node: &Node) -> Vec<Span> {
    let mut places = Vec::new();
    let Some(process) = model.process_of(node) else { return places };
    for value in process.values().chain(&process.image) {
        for (at, hole) in value.as_str().match_indices(HOLE) {
            places.push(value.slice().range(at..at + hole.len()).span());
        }
    }
    places
}

/// The path of the example for a missing `.env` in `folder`, and the variables that have a value in it.
fn read_example(reader: &Reader<'_>, folder: &str) -> Option<(String, HashSet<String>)> {
    let real = path::child(folder, ".env");
    let name = example_of(reader.files, &real).filter(|_| reader.files.kind(&real) == Kind::Missing)?;

    // The example stays out of the run's sources, so that no rule can see it.
    let mut sources = Sources::default();
    let file = sources.add(&name, reader.files.read(&name).ok()?);
    let mut entries = dotenv::parse(file, sources.file(file).content()).entries;
    entries.retain(|entry| entry.value.as_ref().is_some_and(|value| !value.text.as_str().is_empty()));
    Some((name, entries.iter().map(|entry| entry.key.as_str().to_owned()).collect()))
}

/// The name in `${NAME}`, `${NAME:?error}` or `$NAME`.
fn variable(written: &str) -> &str {
    let rest = written.strip_prefix('$').unwrap_or_default().trim_start_matches('{');
    rest.split(|c: char| !c.is_ascii_alphanumeric() && c != '_').next().unwrap_or_default()
}
