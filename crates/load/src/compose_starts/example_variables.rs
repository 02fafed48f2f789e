//! Records which unknown Compose variables of a node are set in an example of the missing `.env`, such as `.env.example`.
//!
//! `--strict` and comparisons do not use the values of examples. Their summary names the file to copy.

use crate::shared::files::examples::{as_dotenv_example, find_example_file, lacks_env_file};
use crate::shared::prelude::*;
use crate::shared::search::variable_references::variable_at_start;
use kraftlint_reading::dotenv;
use kraftlint_reading::text::HOLE;

/// The example for a missing `.env`.
struct Example {
    path: String,
    /// The variables that have a non-empty value.
    variable_names: HashSet<String>,
}

/// Sets [`Node::variables_set_in_examples`] for all nodes.
pub(crate) fn add_example_variables(reader: &Reader<'_>, model: &mut Model) {
    let mut examples_by_folder = HashMap::default();
    let mut updates = Vec::new();
    for node in model.nodes.iter() {
        // The project was read with its example, but some of the example's values were left unknown.
        let host_specific_uses = uses_of_host_specific_values(reader, model, node);
        if !host_specific_uses.is_empty() {
            updates.push((node.node_ref, host_specific_uses));
        }

        // The project was read without any env file.
        let Some(project) = model.deployment_of(node.process).filter(|project| lacks_env_file(project))
        else {
            continue;
        };
        let holes = hole_spans(model, node);
        if holes.is_empty() {
            continue;
        }
        let example = examples_by_folder
            .entry(&project.folder)
            .or_insert_with(|| read_example(reader, &project.folder));
        let Some(Example { path, variable_names }) = example else { continue };

        let is_set_in_example =
            |hole: &Span| variable_names.contains(variable_at_start(&reader.sources.text(*hole)));
        updates.push((
            node.node_ref,
            holes.into_iter().filter(is_set_in_example).map(|hole| (hole, path.clone())).collect(),
        ));
    }
    model.update_nodes(updates, |node, places| node.variables_set_in_examples = places);
}

/// Returns the places where `node` uses a value that its example leaves to each host, each with the path of that example.
fn uses_of_host_specific_values(reader: &Reader<'_>, model: &Model, node: &Node) -> Vec<(Span, String)> {
    let Some(&env_file) = model.deployment_of(node.process).and_then(|project| project.env_files.last())
    else {
        return Vec::new();
    };
    let (Some(example), Some(process)) = (as_dotenv_example(reader, env_file), model.process_of(node)) else {
        return Vec::new();
    };

    let references = process.variable_values().flat_map(|value| value.slice().variable_references());
    let unknown_references = references.filter(|reference| example.unknown.contains(&*reference.name));
    let holes_in_example = hole_spans(model, node).into_iter().filter(|hole| hole.file == env_file);
    let places = unknown_references.map(|reference| reference.span).chain(holes_in_example);
    places.map(|place| (place, example.path.clone())).collect()
}

/// Returns the spans of the unknown parts of a node's image and environment.
fn hole_spans(model: &Model, node: &Node) -> Vec<Span> {
    let mut places = Vec::new();
    let Some(process) = model.process_of(node) else { return places };
    for value in process.variable_values().chain(&process.image) {
        for (offset, hole) in value.as_str().match_indices(HOLE) {
            places.push(value.slice().range(offset..offset + hole.len()).span());
        }
    }
    places
}

/// Reads the example for the `.env` in `folder`. Returns `None` if there is no example, or if the real file exists.
fn read_example(reader: &Reader<'_>, folder: &str) -> Option<Example> {
    let real_path = path::child(folder, ".env");
    let path = find_example_file(reader.files, &real_path)?;
    if reader.files.kind(&real_path) != Kind::Missing {
        return None;
    }

    // The example stays out of the run's sources, so that no rule can see it.
    let mut sources = Sources::default();
    let file = sources.add(&path, reader.files.read(&path).ok()?);
    let mut entries = dotenv::parse(file, sources.file(file).content()).entries;
    entries.retain(|entry| entry.value.as_ref().is_some_and(|value| !value.text.as_str().is_empty()));
    Some(Example {
        path,
        variable_names: entries.iter().map(|entry| entry.key.as_str().to_owned()).collect(),
    })
}
