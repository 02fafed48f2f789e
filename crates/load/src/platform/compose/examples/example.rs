//! One example of an env file, and the places where a project uses that env file.

use std::collections::BTreeMap;

use super::placeholders::{is_left_to_fill_in, without_placeholders};
use crate::shared::files::examples::{find_example_file, lacks_env_file};
use crate::shared::prelude::*;
use kraftlint_knowledge::image::variable::is_for_image;
use kraftlint_model::Platform;
use kraftlint_reading::compose::{ComposeProblem, EnvExample};
use kraftlint_reading::dotenv::{self, Dotenv};
use kraftlint_reading::interpolate::{UnsetReplacement, VariableValue};

/// One host runs at most a controller and a broker. A project with more nodes is a whole cluster.
const MAX_NODES_PER_HOST: usize = 2;

/// The values in an env file, by name.
pub(super) type EnvValues = BTreeMap<String, String>;

/// A parsed example.
pub(super) struct Example {
    /// The example's path, and the variables that are not used.
    pub(super) usage: EnvExample,
    /// The values of the other variables.
    pub(super) values: EnvValues,
    /// All variables whose value is not empty, including placeholders.
    pub(super) names: HashSet<String>,
}

impl Example {
    /// Reads the example for the env file at `real_path`, if there is one.
    pub(super) fn read(files: &dyn Files, real_path: &str) -> Option<Example> {
        let path = find_example_file(files, real_path)?;
        let mut sources = Sources::default();
        let file = sources.add(&path, files.read(&path).ok()?);
        let mut parsed = dotenv::parse(file, sources.file(file).content());

        let (mut names, mut unset) = (HashSet::default(), HashSet::default());
        for entry in &parsed.entries {
            let (name, value) = (entry.key.as_str(), entry.value.as_ref().map(|value| &value.text));
            if value.is_some_and(|value| !value.as_str().is_empty()) {
                names.insert(name.to_owned());
            }
            // The variables for Compose itself would change the project's name and files.
            if value.is_none_or(|value| is_left_to_fill_in(name, value)) || name.starts_with("COMPOSE_") {
                unset.insert(name.to_owned());
            } else {
                // The last line for a name wins.
                unset.remove(name);
            }
        }
        parsed.entries.retain(|entry| !unset.contains(entry.key.as_str()));
        let usage =
            EnvExample { path, unset, without_placeholders, unknown: HashSet::default(), is_partial: false };
        Some(Example { usage, values: resolved_values(&parsed), names })
    }
}

/// Returns the values in an env file. A reference to a variable from outside the file becomes a hole.
pub(super) fn resolved_values(parsed: &Dotenv) -> EnvValues {
    let resolved =
        dotenv::resolve(parsed, &|_| VariableValue::Unset, &|_| VariableValue::Unset, UnsetReplacement::Hole);
    let values = resolved.variables.into_iter().filter_map(|(name, value)| Some((name, value?)));
    values.map(|(name, value)| (name.to_string(), value.as_str().to_owned())).collect()
}

/// An env file that a Compose project reads, or would read if it existed.
pub(super) struct EnvFileUse<'m> {
    pub(super) path: String,
    pub(super) project: &'m Deployment,
    /// The services that get the file's variables and may be nodes.
    pub(super) services: Vec<&'m Process>,
    /// Whether the file is in the `env_file` of the only one of `services`. Otherwise it is the project's `.env`.
    pub(super) is_service_file: bool,
    /// Whether the project has too many nodes to be one host of a larger cluster.
    pub(super) is_whole_cluster: bool,
}

impl<'m> EnvFileUse<'m> {
    /// Returns the `.env` of each Compose project, and the `env_file` entries of its nodes.
    pub(super) fn list(model: &'m Model) -> Vec<EnvFileUse<'m>> {
        let mut uses = Vec::new();
        for (project_ref, project) in model.deployments.entries() {
            if !matches!(project.platform, Platform::Compose) {
                continue;
            }
            let is_whole_cluster = model.nodes_of(project_ref).count() > MAX_NODES_PER_HOST;
            // `docker stack deploy` does not read `.env`.
            if project.stack_deploy.is_none() {
                let services =
                    model.nodes_of(project_ref).filter_map(|node| model.process_of(node)).collect();
                let path = path::child(&project.folder, ".env");
                uses.push(EnvFileUse { path, project, services, is_service_file: false, is_whole_cluster });
            }

            let likely_nodes =
                model.compose.likely_nodes_with_env_file.get(&project_ref).into_iter().flatten();
            let services = Vec::from_iter(likely_nodes.filter_map(|index| project.processes.get(*index)));
            let is_whole_cluster = is_whole_cluster || services.len() > MAX_NODES_PER_HOST;
            for service in services {
                for path in service.env_file_options().filter_map(|option| option.file.clone()) {
                    uses.push(EnvFileUse {
                        path,
                        project,
                        services: vec![service],
                        is_service_file: true,
                        is_whole_cluster,
                    });
                }
            }
        }
        uses
    }

    /// Returns `true` if the file does not exist, although the project needs it or has no other env file in its place.
    pub(super) fn is_missing(&self, files: &dyn Files) -> bool {
        if self.is_service_file {
            let is_reported = |problem: &ComposeProblem| matches!(problem, ComposeProblem::MissingReference { path, .. } if *path == self.path);
            return self.project.problems.iter().any(is_reported);
        }
        lacks_env_file(self.project) && files.kind(&self.path) == Kind::Missing
    }

    /// Returns the file that was read. For a `.env`, that may be the `--env-file` that replaces it.
    pub(super) fn real_file(&self, sources: &Sources) -> Option<FileId> {
        if self.is_service_file { sources.find(&self.path) } else { self.project.env_files.last().copied() }
    }

    /// Returns `true` if the file is for one host of a larger cluster, or is the `env_file` of a node.
    pub(super) fn may_be_for_one_host(&self) -> bool {
        self.is_service_file || (!self.services.is_empty() && !self.is_whole_cluster)
    }

    /// Returns a key that differs between the hosts that run `service`, and between nodes with env files of their own.
    pub(super) fn host_key(&self, sources: &Sources, service: &Process) -> (&str, &str, Option<u32>) {
        // The number in a name such as `compose.node2.yml` tells the hosts in one folder apart.
        let host_number = by_name::host_number(path::file_name(sources.name(service.file)));
        (&self.project.folder, &self.path, host_number)
    }
}

/// A missing env file and its example.
pub(super) struct ExampleUse<'u> {
    pub(super) env_file: &'u EnvFileUse<'u>,
    pub(super) example: &'u Example,
}

impl<'u> ExampleUse<'u> {
    /// Returns the `env_files` that have one of the `examples`, which are given by the path of the env file.
    pub(super) fn list(
        env_files: &[&'u EnvFileUse<'u>],
        examples: &'u HashMap<String, Example>,
    ) -> Vec<ExampleUse<'u>> {
        let with_example = |env_file: &&'u EnvFileUse<'u>| {
            Some(ExampleUse { env_file, example: examples.get(&env_file.path)? })
        };
        env_files.iter().filter_map(with_example).collect()
    }

    /// Returns `true` if the example gives a node one of Kafka's variables, or has a value that a compose file names.
    pub(super) fn has_effect(&self, sources: &Sources) -> bool {
        let values = &self.example.values;
        if self.env_file.is_service_file {
            return values.keys().any(|name| is_for_image(name));
        }
        self.env_file.project.files.iter().any(|file| {
            // A name without `$` counts too, since `environment: [NAME]` passes the variable on.
            let mut words =
                sources.file(*file).as_str().split(|c: char| !c.is_ascii_alphanumeric() && c != '_');
            words.any(|word| values.contains_key(word))
        })
    }
}
