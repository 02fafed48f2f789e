//! An `env_file` that only exists as an example, such as `.env.example`. Everybody starts from a copy, so a node is checked with it.

use super::nodes;
use crate::shared::assumed::Provisional;
use crate::shared::examples::example_of;
use crate::shared::prelude::*;
use knowledge::image::variable::is_for_image;
use knowledge::kafka::{cluster_id, placeholder};
use knowledge::secret::is_secret_key;
use model::DeploymentRef;
use reading::compose::{Problem, Project, Service};
use reading::container::{OtherOption, VARIABLES_FROM};
use reading::dotenv;
use reading::interpolate::{Unset, Value};
use reading::words::ends_with_any;

/// Gives the nodes of a project the variables of such examples. They may still have others, as the real file stays unread.
pub(super) fn add_env_examples(reader: &mut Reader<'_>, project: &mut Project, at: DeploymentRef) {
    // Editing an example changes nothing that runs.
    if reader.options.is_for_plan {
        return;
    }
    let missing: HashSet<&str> = project.problems.iter().filter_map(missing_file).collect();
    if missing.is_empty() {
        return;
    }

    for (process, service) in project.services.iter_mut().enumerate() {
        if !nodes::is_node(service) {
            continue;
        }
        // A later file wins, and a variable is only added once.
        for (real, place) in env_files(service).into_iter().rev() {
            if missing.contains(real.as_str())
                && let Some(example) = add_example(reader, service, &real)
            {
                let provisional = provisional(reader, example, &real, place);
                reader
                    .assumed
                    .provisional
                    .entry(ProcessRef { deployment: at, process })
                    .or_default()
                    .push(provisional);
            }
        }
    }
}

fn missing_file(problem: &Problem) -> Option<&str> {
    match problem {
        Problem::MissingReference { path, what: "env_file", .. } => Some(path),
        _ => None,
    }
}

/// The path of each `env_file`, and the place that names it.
fn env_files(service: &Service) -> Vec<(String, Span)> {
    let is_env_file = |option: &&OtherOption| option.name == VARIABLES_FROM;
    let options = service.other_options.iter().filter(is_env_file);
    options.filter_map(|option| Some((option.file.clone()?, option.value.span()))).collect()
}

/// Adds the variables for Kafka that the service does not have yet. Returns the example, if it has any.
fn add_example(reader: &mut Reader<'_>, service: &mut Service, real: &str) -> Option<FileId> {
    let name = example_of(reader.files, real)?;
    let file = reader.open(&name).ok()?;
    let parsed = dotenv::parse(file, reader.sources.file(file).content());
    let resolved = dotenv::resolve(&parsed, &|_| Value::Unset, &|_| Value::Unset, Unset::Hole);

    let mut taken: HashSet<String> = service.environment.iter().map(|own| own.name.to_string()).collect();
    let mut added = Vec::new();
    for (name, value) in resolved.variables.into_iter().rev() {
        if is_for_image(name.as_str()) && taken.insert(name.to_string()) {
            let value = value
                .map_or_else(|| Text::hole(name.span()), |own| without_placeholders(name.as_str(), &own));
            added.push(Variable { from_file: true, ..Variable::new(name, Some(value)) });
        }
    }
    if added.is_empty() {
        return None;
    }

    service.environment.extend(added.into_iter().rev());
    reader.log.note(&name, true, "example of a missing env file");
    if !reader.assumed.provisional.values().flatten().any(|one| one.file == Some(file)) {
        reader.log.comments.extend(&parsed.comments);
    }
    Some(file)
}

/// A value of an example, with a hole for what each user is to fill in.
fn without_placeholders(name: &str, value: &Text) -> Text {
    let written = value.as_str().trim();
    let is_word_for_id = ends_with_any(name, &nodes::IDS) && written.parse::<i32>().is_err()
        || name.ends_with("CLUSTER_ID") && cluster_id::canonical(written).is_err();
    let is_blanked = placeholder::is_blanked(written) && written.parse::<i64>().is_err();
    if written.is_empty() || is_word_for_id || is_blanked || is_secret_key(name) {
        return Text::hole(value.place());
    }
    placeholder::unknown(value)
}

fn provisional(reader: &Reader<'_>, example: FileId, real: &str, place: Span) -> Provisional {
    let [real, name] = [real, reader.sources.name(example)].map(path::file_name);
    let assumption = format!("This assumes that {real}, which is missing, has the values of {name}.");
    Provisional { file: Some(example), place, assumption }
}
