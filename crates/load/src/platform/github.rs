//! Reads the jobs of a GitHub Actions workflow as Compose projects, with a service for each service container and one for the steps.

use super::docker_run::apply_options;
use super::job::{WorkflowFile, job_network};
use crate::shared::prelude::*;
use crate::shared::search::variable_references::replace_references_with_holes;
use crate::shared::yaml::yaml_fields::{node_at_path, sequence_items};
use kraftlint_knowledge::neighbour::variables::may_hold_servers;
use kraftlint_knowledge::script::DockerRun;
use kraftlint_model::CI_STEPS_SERVICE;
use kraftlint_reading::compose::{self, ComposeProject, ComposeService};
use kraftlint_reading::yaml::NodeId;

/// Returns a project for each job that has Kafka among its `services`. `root` is the workflow's top-level mapping.
pub(super) fn projects(workflow: &WorkflowFile<'_, '_>, root: NodeId) -> Vec<ComposeProject> {
    let tree = workflow.tree;
    let Some(jobs) = node_at_path(tree, root, &["jobs"]) else { return Vec::new() };
    tree.entries(jobs)
        .iter()
        .filter_map(|job| read_job(workflow, root, &tree.text(job.key)?, job.value))
        .collect()
}

/// Returns the project of the job `name`, or `None` if none of its `services` runs Kafka.
fn read_job(
    workflow: &WorkflowFile<'_, '_>,
    root: NodeId,
    name: &Text,
    job: NodeId,
) -> Option<ComposeProject> {
    let tree = workflow.tree;
    let entries = tree.entries(node_at_path(tree, job, &["services"])?);
    let mut services: Vec<ComposeService> = entries
        .iter()
        .filter_map(|entry| read_service(workflow, tree.text(entry.key)?, entry.value))
        .collect();

    let container = node_at_path(tree, job, &["container"]);
    let mut steps = service_for_steps(workflow, name, container);
    let step_nodes = sequence_items(tree, node_at_path(tree, job, &["steps"]));
    add_new_variables(tree, &mut steps, step_nodes.into_iter().chain(container).chain([job, root]));

    // With `docker run --network ${{ job.container.network }}`, a step does not need the published port.
    let joins_job_network = steps_contain_any(tree, job, &[".network }}", ".network}}"]);
    let connects_from_host = container.is_none() && !joins_job_network;
    if connects_from_host
        && !steps.environment.iter().any(|variable| may_hold_servers(variable.name.as_str()))
    {
        steps.environment.extend(workflow.find_kafka(&services).and_then(assumed_bootstrap_variable));
    }

    // Steps that edit `/etc/hosts` may resolve the names of the services, so their connections cannot be checked.
    if !steps_contain_any(tree, job, &["/etc/hosts"]) {
        services.push(steps);
    }
    workflow.job_project(name.as_str(), services)
}

/// Adds the variables in the `env` of each of the `scopes` that `service` does not have yet.
///
/// Steps may set the same variable to different values. The first one is kept.
fn add_new_variables(tree: &YamlTree, service: &mut ComposeService, scopes: impl Iterator<Item = NodeId>) {
    for variable in scopes.flat_map(|scope| env_variables(tree, scope)) {
        if !service.environment.iter().any(|existing| existing.name.as_str() == variable.name.as_str()) {
            service.environment.push(variable);
        }
    }
}

/// Reads one entry of a job's `services`. Returns `None` if it has no image.
fn read_service(workflow: &WorkflowFile<'_, '_>, name: Text, node: NodeId) -> Option<ComposeService> {
    let tree = workflow.tree;
    let mut service = ComposeService::with_name(name, workflow.file);
    service.image = Some(text_at(tree, node, &["image"])?);
    service.environment = env_variables(tree, node);

    let ports = node_at_path(tree, node, &["ports"]);
    service.ports_key = ports.map(|ports| tree.span(ports));
    for entry in sequence_items(tree, ports) {
        match text_at(tree, entry, &[]).and_then(|entry| compose::parse_short_ports(&entry)) {
            Some(ports) => service.ports.extend(ports),
            None => service.ports_incomplete = true,
        }
    }

    let volumes = sequence_items(tree, node_at_path(tree, node, &["volumes"]));
    service.mounts = volumes
        .into_iter()
        .filter_map(|entry| compose::parse_short_mount(&text_at(tree, entry, &[])?, ""))
        .collect();

    let mut aliases = Vec::new();
    if let Some(options) = docker_options(tree, node) {
        apply_options(&mut service, &options);
        aliases = options.aliases;
    }
    service.networks = vec![job_network(aliases)];
    Some(service)
}

/// Returns the service that represents the steps of a job. They run in the job's `container`, or else on the host.
fn service_for_steps(
    workflow: &WorkflowFile<'_, '_>,
    job_name: &Text,
    container: Option<NodeId>,
) -> ComposeService {
    let tree = workflow.tree;
    let mut steps =
        ComposeService::with_name(Text::decoded(CI_STEPS_SERVICE, job_name.span()), workflow.file);
    let Some(container) = container else {
        steps.network_mode = Some(Text::decoded("host", job_name.span()));
        return steps;
    };

    // `container: IMAGE` is short for `container: { image: IMAGE }`.
    steps.image = text_at(tree, container, &["image"]).or_else(|| text_at(tree, container, &[]));
    steps.networks = vec![job_network(Vec::new())];
    if let Some(options) = docker_options(tree, container) {
        apply_options(&mut steps, &options);
    }
    steps
}

/// Returns `true` if the `run`, `with` or `env` of one of the job's steps contains one of `words`, outside of comment lines.
fn steps_contain_any(tree: &YamlTree, job: NodeId, words: &[&str]) -> bool {
    for step in sequence_items(tree, node_at_path(tree, job, &["steps"])) {
        let mappings = ["with", "env"].into_iter().filter_map(|key| node_at_path(tree, step, &[key]));
        let inputs = mappings.flat_map(|mapping| tree.entries(mapping)).map(|entry| entry.value);
        let texts = inputs.chain(node_at_path(tree, step, &["run"])).filter_map(|value| tree.str(value));
        for line in texts.flat_map(str::lines) {
            if !line.trim_start().starts_with('#') && words.iter().any(|word| line.contains(word)) {
                return true;
            }
        }
    }
    false
}

/// Returns `KAFKA_BOOTSTRAP_SERVERS=localhost:PORT` for the first port of `kafka`, if that is published as a single port.
///
/// A job only publishes a port for its steps, so they are assumed to connect to it.
fn assumed_bootstrap_variable(kafka: &ComposeService) -> Option<Variable> {
    let port = kafka.ports.first()?;
    let number = port.published.filter(|range| range.start == range.end)?.start;
    let name = Text::decoded("KAFKA_BOOTSTRAP_SERVERS", kafka.ports_key?);
    let address = Text::decoded(format!("localhost:{number}"), port.text.span());
    Some(Variable::new(name, Some(address)))
}

/// Returns the variables in the `env` of a workflow, job, step or container.
fn env_variables(tree: &YamlTree, scope: NodeId) -> Vec<Variable> {
    let Some(env) = node_at_path(tree, scope, &["env"]) else { return Vec::new() };
    let mut variables = Vec::new();
    for entry in tree.entries(env) {
        if let Some(name) = tree.text(entry.key)
            && let Some(value) = text_at(tree, entry.value, &[])
        {
            variables.push(Variable::new(name, Some(value)));
        }
    }
    variables
}

/// Parses the `options` of a container, which are those of `docker create`.
fn docker_options(tree: &YamlTree, container: NodeId) -> Option<DockerRun> {
    script::docker_options(&text_at(tree, container, &["options"])?)
}

/// Returns the scalar at a path of keys below `node`, with a hole for each `${{ … }}` expression.
fn text_at(tree: &YamlTree, node: NodeId, keys: &[&str]) -> Option<Text> {
    Some(replace_references_with_holes(&tree.text(node_at_path(tree, node, keys)?)?, "${{", "}}"))
}
