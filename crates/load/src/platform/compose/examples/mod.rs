//! Reads the examples that stand in for missing env files, such as `.env.example` for a project's `.env`, or
//! `kafka.env.example` for a node's `env_file`, and decides which of their values are real.
//!
//! - A value that is empty, starts with `#` or contains a [placeholder](placeholders) is not used.
//! - A value that each host is expected to fill in is unknown. That applies to [ids and addresses](host_identities) that
//!   all hosts share, to [stand-ins for voters](stand_in_voters), and to whatever another host's real file has changed.

mod example;
mod host_identities;
mod placeholders;
mod stand_in_voters;

use crate::shared::files::examples::lacks_env_file;
use crate::shared::prelude::*;
use crate::shared::search::variable_references::variable_at_start;
use example::{EnvFileUse, Example, ExampleUse};
use kraftlint_model::LoadedModel;
use kraftlint_model::compose::projects::MissingEnvFile;
use kraftlint_reading::compose::EnvExample;
use kraftlint_reading::dotenv;
use kraftlint_reading::text::HOLE;

/// The examples of a run's missing env files.
pub(crate) struct EnvExamples {
    /// The examples that have a value for their project or node, by the path of the missing file.
    pub(crate) used: HashMap<String, EnvExample>,
    /// The paths of the missing files in the `env_file` of nodes, among those of `used`.
    service_files: HashSet<String>,
    /// All examples, by the path of the missing file.
    all: HashMap<String, Example>,
}

impl EnvExamples {
    /// Finds the examples for a model that was `loaded` without them.
    pub(crate) fn find(files: &dyn Files, loaded: &LoadedModel) -> EnvExamples {
        let env_files = EnvFileUse::list(&loaded.model);
        let (missing, existing): (Vec<_>, Vec<_>) = env_files.iter().partition(|file| file.is_missing(files));
        let all = read_examples(files, &missing);

        let mut uses = ExampleUse::list(&missing, &all);
        uses.retain(|example_use| example_use.has_effect(&loaded.sources));
        let mut used = HashMap::default();
        for ExampleUse { env_file, example } in &uses {
            used.entry(env_file.path.clone()).or_insert_with(|| example.usage.clone());
        }
        let of_services = uses.iter().filter(|example_use| example_use.env_file.is_service_file);
        let service_files = of_services.map(|example_use| example_use.env_file.path.clone()).collect();
        if used.is_empty() {
            return EnvExamples { used, service_files, all };
        }

        let mut unknown = host_specific_variables(files, loaded, &uses, &existing);
        unknown.extend(stand_in_voters::find_variables(loaded, &uses));
        for (path, name) in unknown {
            if let Some(usage) = used.get_mut(path)
                && all.get(path).is_some_and(|example| example.values.contains_key(&name))
            {
                usage.unknown.insert(name);
            }
        }
        EnvExamples { used, service_files, all }
    }

    /// Returns the examples for the `env_file` of nodes, as [partial](EnvExample::is_partial) ones.
    pub(crate) fn for_services(&self) -> HashMap<String, EnvExample> {
        let examples = self.used.iter().filter(|(path, _)| self.service_files.contains(*path));
        examples
            .map(|(path, example)| (path.clone(), EnvExample { is_partial: true, ..example.clone() }))
            .collect()
    }

    /// Records in a model, whether or not it was `loaded` with the examples, the values that only the real files can supply.
    pub(crate) fn mark_missing_values(&self, loaded: &mut LoadedModel) {
        if self.all.is_empty() {
            return;
        }
        let nodes = loaded.model.nodes.iter();
        let updates = Vec::from_iter(nodes.map(|node| (node.node_ref, self.missing_values(loaded, node))));
        loaded.model.update_nodes(updates, |node, values| node.values_in_missing_env_files = values);
    }

    /// Returns the places where `node` uses a value that is unknown until an example has been copied and filled in.
    fn missing_values(&self, loaded: &LoadedModel, node: &Node) -> Vec<(Span, MissingEnvFile)> {
        let LoadedModel { model, sources, .. } = loaded;
        let (Some(project), Some(process)) = (model.deployment_of(node.process), model.process_of(node))
        else {
            return Vec::new();
        };
        let dotenv_path = path::child(&project.folder, ".env");
        let read_examples = &model.compose.env_examples;

        let mut places = Vec::new();
        for hole in hole_spans(process) {
            let is_set_in =
                |example: &Example| example.names.contains(variable_at_start(&sources.text(hole)));
            if let Some(real_path) = read_examples.get(&hole.file) {
                places.push((hole, real_path));
            } else if lacks_env_file(project) && self.all.get(&dotenv_path).is_some_and(is_set_in) {
                places.push((hole, &dotenv_path));
            }
        }
        if project.env_files.last().is_some_and(|file| read_examples.contains_key(file))
            && let Some(example) = self.used.get(&dotenv_path)
        {
            let references = process.variable_values().flat_map(|value| value.slice().variable_references());
            let unknown = references.filter(|reference| example.unknown.contains(&*reference.name));
            places.extend(unknown.map(|reference| (reference.span, &dotenv_path)));
        }

        let with_file = |(place, path): (Span, &String)| {
            let example = self.all.get(path)?.usage.path.clone();
            Some((place, MissingEnvFile { path: path.clone(), example }))
        };
        places.into_iter().filter_map(with_file).collect()
    }
}

/// Records the lines of the deployments' files that contain a `$`. The example of a `.env` can only affect those lines.
pub(crate) fn mark_lines_with_variables(loaded: &mut LoadedModel) {
    let LoadedModel { model, sources, .. } = loaded;
    let mut lines = HashSet::default();
    for file in distinct(model.deployments.iter().flat_map(|project| &project.files).copied()) {
        for offset in memchr::memchr_iter(b'$', sources.file(file).bytes()) {
            lines.insert(sources.line(Span::new(file, offset..offset)));
        }
    }
    model.compose.lines_with_variables = lines;
}

/// Returns the examples of the `env_files`, by the path of the env file.
fn read_examples(files: &dyn Files, env_files: &[&EnvFileUse<'_>]) -> HashMap<String, Example> {
    let paths = distinct(env_files.iter().map(|env_file| &env_file.path));
    paths.into_iter().filter_map(|path| Some((path.clone(), Example::read(files, path)?))).collect()
}

/// Returns the variables that probably have other values in the missing files than in their examples, each with the path of
/// the missing file. `existing` are the env files that are not missing.
fn host_specific_variables<'u>(
    files: &dyn Files,
    loaded: &LoadedModel,
    uses: &[ExampleUse<'u>],
    existing: &[&'u EnvFileUse<'u>],
) -> Vec<(&'u str, String)> {
    let is_for_host = |env_file: &EnvFileUse<'_>| env_file.may_be_for_one_host();
    let hosts = Vec::from_iter(uses.iter().filter(|host| is_for_host(host.env_file)));
    let existing = Vec::from_iter(existing.iter().copied().filter(|env_file| is_for_host(env_file)));
    let examples = read_examples(files, &existing);

    let deployed = existing.iter().filter_map(|env_file| Some((*env_file, examples.get(&env_file.path)?)));
    let not_deployed = hosts.iter().map(|host| (host.env_file, host.example));
    let mut variables =
        host_identities::shared_variables(&loaded.sources, not_deployed.chain(deployed.clone()));

    // If one host has changed a variable of its example, the other hosts have probably changed it too.
    for (env_file, example) in deployed {
        let Some(file) = env_file.real_file(&loaded.sources) else { continue };
        let real_values = example::resolved_values(&dotenv::parse(file, loaded.sources.file(file).content()));
        for (name, _) in example.values.iter().filter(|(name, value)| real_values.get(*name) != Some(value)) {
            variables.extend(hosts.iter().map(|host| (host.env_file.path.as_str(), name.clone())));
        }
    }
    variables
}

/// Returns the spans of the unknown parts of a container's image and environment.
fn hole_spans(process: &Process) -> Vec<Span> {
    let mut places = Vec::new();
    for value in process.variable_values().chain(&process.image) {
        for (offset, hole) in value.as_str().match_indices(HOLE) {
            places.push(value.slice().range(offset..offset + hole.len()).span());
        }
    }
    places
}
