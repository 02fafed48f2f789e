//! An `env_file` that only exists as an example, such as `.env.example`. Everybody starts from a copy, so a node is checked with it.

use super::example_values::without_placeholders;
use super::nodes;
use crate::shared::files::assumed::ProvisionalSettings;
use crate::shared::files::examples::example_of;
use crate::shared::prelude::*;
use kraftlint_knowledge::image::variable::is_for_image;
use kraftlint_model::DeploymentRef;
use kraftlint_reading::compose::{ComposeProblem, ComposeProject, ComposeService};
use kraftlint_reading::container::{OtherOption, VARIABLES_FROM};
use kraftlint_reading::dotenv::{self, Dotenv};
use kraftlint_reading::interpolate::{UnsetReplacement, VariableValue};

/// The examples of the missing env files of all nodes.
#[derive(Default)]
pub(super) struct EnvExamples {
    /// By the path of the missing file.
    by_real_file: HashMap<String, Example>,
}

struct Example {
    file: FileId,
    parsed: Dotenv,
    /// Other hosts or nodes have the same text, so each of them is to fill in its own id and address.
    is_copied: bool,
}

impl EnvExamples {
    pub(super) fn for_projects<'p>(
        reader: &mut Reader<'_>,
        projects: impl Iterator<Item = &'p ComposeProject>,
    ) -> EnvExamples {
        let mut examples = EnvExamples::default();
        // Editing an example changes nothing that runs.
        if reader.options.is_for_plan {
            return examples;
        }

        let mut users = Vec::new();
        for project in projects {
            for real in missing_for_nodes(project) {
                users.extend(examples.open(reader, &real).map(|file| (file, project.folder.as_str())));
            }
        }
        let mut copies: HashMap<&[u8], usize> = HashMap::default();
        for (file, _) in distinct(users) {
            *copies.entry(reader.sources.file(file).bytes()).or_default() += 1;
        }
        for example in examples.by_real_file.values_mut() {
            example.is_copied = copies.get(reader.sources.file(example.file).bytes()) > Some(&1);
        }
        examples
    }

    fn open(&mut self, reader: &mut Reader<'_>, real: &str) -> Option<FileId> {
        if let Some(known) = self.by_real_file.get(real) {
            return Some(known.file);
        }
        let name = example_of(reader.files, real)?;
        let file = reader.open(&name).ok()?;
        let parsed = dotenv::parse(file, reader.sources.file(file).content());
        if !parsed.entries.iter().any(|entry| is_for_image(entry.key.as_str())) {
            return None;
        }

        reader.log.note(&name, true, "example of a missing env file");
        reader.log.comments.extend(&parsed.comments);
        self.by_real_file.insert(real.to_owned(), Example { file, parsed, is_copied: false });
        Some(file)
    }

    /// Gives the nodes of a project the variables of their examples. They may still have others, as the real file stays unread.
    pub(super) fn add_to_project(
        &self,
        reader: &mut Reader<'_>,
        project: &mut ComposeProject,
        at: DeploymentRef,
    ) {
        if self.by_real_file.is_empty() {
            return;
        }
        // Compose also fills in the compose file from a copy of this one.
        if let Some(example) = self.by_real_file.get(&path::child(&project.folder, ".env")) {
            project.problems.retain(
                |problem| !matches!(problem, ComposeProblem::Unset { name, .. } if example.has(name)),
            );
        }

        for (process, service) in
            project.services.iter_mut().enumerate().filter(|(_, one)| nodes::is_node(one))
        {
            // A later file wins, and a variable is only added once.
            for (real, place) in env_files(service).into_iter().rev() {
                let Some(example) = self.by_real_file.get(&real) else { continue };
                example.add_variables(service);
                let provisional = example.provisional(&reader.sources, &real, place);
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

impl Example {
    fn has(&self, name: &str) -> bool {
        self.parsed.entries.iter().any(|entry| entry.key.as_str() == name)
    }

    /// Adds the variables for Kafka that the service does not have yet.
    fn add_variables(&self, service: &mut ComposeService) {
        let resolved = dotenv::resolve(
            &self.parsed,
            &|_| VariableValue::Unset,
            &|_| VariableValue::Unset,
            UnsetReplacement::Hole,
        );
        let mut taken: HashSet<String> = service.environment.iter().map(|own| own.name.to_string()).collect();
        let mut added = Vec::new();
        for (name, value) in resolved.variables.into_iter().rev() {
            if is_for_image(name.as_str()) && taken.insert(name.to_string()) {
                let value = self.value(&name, value);
                added.push(Variable { from_file: true, ..Variable::new(name, Some(value)) });
            }
        }
        service.environment.extend(added.into_iter().rev());
    }

    fn value(&self, name: &Text, written: Option<Text>) -> Text {
        let Some(written) = written else { return Text::hole(name.span()) };
        let is_of_one_node =
            ends_with_any(name.as_str(), &nodes::IDS) || ends_with_any(name.as_str(), &nodes::ADVERTISED);
        if self.is_copied && is_of_one_node {
            return Text::hole(written.place());
        }
        without_placeholders(name.as_str(), &written)
    }

    fn provisional(&self, sources: &Sources, real: &str, place: Span) -> ProvisionalSettings {
        let [real, name] = [real, sources.name(self.file)].map(path::file_name);
        let assumption =
            format!("kraftlint assumes that {real}, which is missing, has the same values as {name}.");
        ProvisionalSettings { file: Some(self.file), place, assumption }
    }
}

/// The env files of a project's nodes that do not exist.
fn missing_for_nodes(project: &ComposeProject) -> Vec<String> {
    let missing: HashSet<&str> = project.problems.iter().filter_map(missing_file).collect();
    if missing.is_empty() {
        return Vec::new();
    }
    let named = nodes::of(project).flat_map(env_files).map(|(file, _)| file);
    distinct(named.filter(|file| missing.contains(file.as_str())))
}

fn missing_file(problem: &ComposeProblem) -> Option<&str> {
    match problem {
        ComposeProblem::MissingReference { path, what: "env_file", .. } => Some(path),
        _ => None,
    }
}

/// The path of each `env_file`, and the place that names it.
fn env_files(service: &ComposeService) -> Vec<(String, Span)> {
    let is_env_file = |option: &&OtherOption| option.name == VARIABLES_FROM;
    let options = service.other_options.iter().filter(is_env_file);
    options.filter_map(|option| Some((option.file.clone()?, option.value.span()))).collect()
}
