//! The Compose variables that have no value because `.env` is missing, although an example file next to it sets them.
//!
//! `--strict` and comparisons report on the model without the values of examples. Their summary names the file to copy.

use crate::shared::files::examples::{as_dotenv_example, example_of, lacks_env_file, variable_at_start};
use crate::shared::prelude::*;
use kraftlint_reading::dotenv;
use kraftlint_reading::text::HOLE;

pub(crate) fn add(reader: &Reader<'_>, model: &mut Model) {
    let mut examples = HashMap::default();
    let mut found = Vec::new();
    for node in model.nodes.iter() {
        let left_unknown = uses_of_unknown_values(reader, model, node);
        if !left_unknown.is_empty() {
            found.push((node.at, left_unknown));
        }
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
        let places = unknown
            .into_iter()
            .filter(|place| names.contains(variable_at_start(&reader.sources.text(*place))));
        found.push((node.at, Vec::from_iter(places.map(|place| (place, file.clone())))));
    }
    model.update_nodes(found, |node, places| node.set_in_examples = places);
}

/// The values that a node's example leaves to each host, and the places that use them, each with the path of that example.
fn uses_of_unknown_values(reader: &Reader<'_>, model: &Model, node: &Node) -> Vec<(Span, String)> {
    let own = model.deployment_of(node.process).and_then(|project| project.env_files.last());
    let Some((example, process)) =
        own.and_then(|file| as_dotenv_example(reader, *file)).zip(model.process_of(node))
    else {
        return Vec::new();
    };
    let uses = process.values().flat_map(|value| value.slice().uses());
    let mut places =
        Vec::from_iter(uses.filter(|one| example.unknown.contains(&*one.name)).map(|one| one.span));
    places.extend(unknown_values(model, node).into_iter().filter(|place| Some(&place.file) == own));
    places.into_iter().map(|place| (place, example.path.clone())).collect()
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
