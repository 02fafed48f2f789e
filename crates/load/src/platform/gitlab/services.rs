//! Converts the `services` of a GitLab job into Compose services.

use super::jobs::Job;
use super::pipeline::Pipeline;
use super::variables::DeclaredVariables;
use crate::platform::job::job_network;
use crate::shared::prelude::*;
use crate::shared::search::variable_references::expand_dollar_references;
use crate::shared::yaml::yaml_fields::{command_words_at, node_at_path};
use kraftlint_reading::compose::ComposeService;
use kraftlint_reading::yaml::NodeId;

/// Returns the service containers of `job`. A host name that several of them would have goes to the first.
pub(super) fn read(pipeline: &Pipeline<'_>, job: &Job<'_>) -> Vec<ComposeService> {
    let mut taken_names = HashSet::default();
    job.services.iter().filter_map(|entry| read_service(pipeline, job, *entry, &mut taken_names)).collect()
}

/// Reads one entry of `services`. Returns `None` if it has no image, or if all of its host names are taken.
fn read_service(
    pipeline: &Pipeline<'_>,
    job: &Job<'_>,
    entry: NodeId,
    taken_names: &mut HashSet<String>,
) -> Option<ComposeService> {
    let tree = pipeline.tree;
    let job_value =
        |name: &str| job.variables.iter().find(|variable| variable.name.as_str() == name)?.value.as_ref();
    let expanded_text = |node: NodeId| Some(expand_dollar_references(&pipeline.text(node)?, job_value));
    // An entry is either `IMAGE` or `{ name: IMAGE, … }`.
    let image = expanded_text(node_at_path(tree, entry, &["name"]).unwrap_or(entry))?;

    let alias_list = node_at_path(tree, entry, &["alias"]).and_then(expanded_text);
    let aliases =
        alias_list.iter().flat_map(|list| list.slice().split(b',')).flat_map(|part| part.split(b' '));
    let names = aliases.map(|alias| alias.to_text()).chain(default_host_names(&image));
    let mut free_names =
        names.filter(|name| !name.as_str().is_empty() && taken_names.insert(name.as_str().to_owned()));
    let mut service = ComposeService::with_name(free_names.next()?, tree.file());
    service.networks = vec![job_network(free_names.collect())];

    let service_variables = DeclaredVariables::read(pipeline, node_at_path(tree, entry, &["variables"]));
    service.environment = environment(&service_variables, job);
    service.environment_gap = match service_variables.unread {
        Some(node) => Some(pipeline.unread_variables_gap(node)),
        None => job.variables_gap.clone(),
    };

    service.command = command_words_at(tree, entry, &["command"]);
    service.entrypoint = command_words_at(tree, entry, &["entrypoint"]);
    service.image = Some(image);
    Some(service)
}

/// Returns the variables of a service, followed by those of its job that it does not override.
fn environment(service_variables: &DeclaredVariables, job: &Job<'_>) -> Vec<Variable> {
    let mut environment = Vec::new();
    let mut overridden = HashSet::default();
    for variable in &service_variables.entries {
        // GitLab does not promise to expand references in the variables of a service, so they stay unknown.
        environment.push(Variable::new(variable.name.clone(), Some(variable.expanded_value(|_| None))));
        overridden.insert(variable.name.as_str());
    }
    environment.extend(
        job.variables.iter().filter(|variable| !overridden.contains(variable.name.as_str())).cloned(),
    );
    environment
}

/// Returns the host names that GitLab derives from an image: `apache-kafka` and `apache__kafka` for `apache/kafka:4.1.0`.
fn default_host_names(image: &Text) -> [Text; 2] {
    let parts: Vec<&str> =
        image.as_str().split('/').filter_map(|part| part.split([':', '@']).next()).collect();
    ["-", "__"].map(|separator| Text::decoded(parts.join(separator), image.span()))
}
