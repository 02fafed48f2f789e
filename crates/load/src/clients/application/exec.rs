//! Finds the Kafka tools that scripts run inside a container, as in `docker exec kafka kafka-topics …`.
//! Such a tool connects from that container.

use std::cell::OnceCell;

use super::expected_failures::expects_tool_failure;
use crate::shared::prelude::*;
use crate::shared::search::addresses::has_only_loopback_addresses;
use kraftlint_knowledge::script::BrokerToolCall;
use kraftlint_model::{ScriptFile, ToolInvocation, ToolRunner};

/// Returns the tools that scripts run in containers of the model.
pub(super) fn find(reader: &Reader<'_>, model: &Model) -> Vec<ToolInvocation> {
    let containers = ContainerLookup::new(model);

    let mut tools = Vec::new();
    for script in model.scripts.iter().filter(|script| may_run_tools_in_containers(reader, script)) {
        let folder = path::parent(reader.sources.name(script.file));
        let expects_failure = expects_tool_failure(reader.code(script.file).as_str());
        let docker_exec_targets = docker_exec_targets(&script.actions);

        for (target, mut call) in script.actions.calls_in_containers() {
            let process_ref = if docker_exec_targets.contains(&target.span()) {
                containers.resolve_for_docker(folder, target.as_str())
            } else {
                containers.resolve_for_compose(folder, target.as_str())
            };
            let Some(process_ref) = process_ref else { continue };

            // A negative test leaves out the credentials on purpose.
            if expects_failure {
                call.has_no_settings = false;
            }
            tools.push(describe_invocation(model, process_ref, &target, call));
        }
    }
    tools
}

fn may_run_tools_in_containers(reader: &Reader<'_>, script: &ScriptFile) -> bool {
    // A script that is rendered from a template is not meant for the Compose file next to the template.
    reader.sources.file(script.file).rendering().is_none()
        && reader.mentions(script.file, &["docker"])
        && reader.mentions(script.file, &["--bootstrap"])
}

/// Returns the spans of the names after `docker exec`. These are container names, whereas `docker compose exec` takes a service name.
fn docker_exec_targets(script: &Script) -> HashSet<Span> {
    let calls = script.docker_calls().filter(|(_, _, docker)| !docker.has_word_with("compose"));
    calls.map(|(_, target, _)| target.span()).collect()
}

/// Describes a `call` that runs in the container `process_ref`, which the script calls `target`.
fn describe_invocation(
    model: &Model,
    process_ref: ProcessRef,
    target: &Text,
    mut call: BrokerToolCall,
) -> ToolInvocation {
    let is_in_node = model.node_of(process_ref).is_some();
    let connects_to_own_node = is_in_node && has_only_loopback_addresses(&call.servers);
    // A call to the container's own node is checked separately, like a health check.
    if connects_to_own_node {
        call.follows_advertised_addresses = false;
    }

    ToolInvocation {
        runner: ToolRunner::Container(process_ref),
        name: is_in_node.then(|| format!("a tool in {target}")),
        call,
        settings: None,
        connects_to_own_node,
    }
}

/// Maps the folder of a deployment and a service or container name to the container, or to `None` if several containers match.
type ContainersByFolderAndName<'m> = HashMap<(&'m str, &'m str), Option<ProcessRef>>;

/// Resolves the names that scripts use for containers. Each index is built on first use.
struct ContainerLookup<'m> {
    model: &'m Model,
    by_folder_and_name: OnceCell<ContainersByFolderAndName<'m>>,
    by_container_name: OnceCell<HashMap<&'m str, Vec<ProcessRef>>>,
}

impl<'m> ContainerLookup<'m> {
    fn new(model: &'m Model) -> Self {
        Self { model, by_folder_and_name: OnceCell::new(), by_container_name: OnceCell::new() }
    }

    /// Returns the container with this service or container name, in a deployment in `script_folder` or else in its parent.
    fn resolve_for_compose(&self, script_folder: &str, name: &str) -> Option<ProcessRef> {
        let containers = self.by_folder_and_name.get_or_init(|| index_by_folder_and_name(self.model));
        let mut folder_and_parent = path::upwards(script_folder).take(2);
        // An ambiguous name in the script's folder is not looked up in the parent.
        *folder_and_parent.find_map(|folder| containers.get(&(folder, name)))?
    }

    /// Like [`Self::resolve_for_compose`], but a container name takes precedence over a service name. If only other containers have `name`
    /// as their container name, returns the only one of them that is deployed in or below `script_folder`.
    fn resolve_for_docker(&self, script_folder: &str, name: &str) -> Option<ProcessRef> {
        let service = self.resolve_for_compose(script_folder, name)?;
        let containers = self.by_container_name.get_or_init(|| index_by_container_name(self.model));
        let Some(namesakes) = containers.get(name).filter(|namesakes| !namesakes.contains(&service)) else {
            return Some(service);
        };

        let mut below_script = namesakes.iter().filter(|container| {
            let deployment = self.model.deployment_of(**container);
            deployment.is_some_and(|deployment| path::is_below(&deployment.folder, script_folder))
        });
        let (Some(only), None) = (below_script.next(), below_script.next()) else { return None };
        Some(*only)
    }
}

fn index_by_folder_and_name(model: &Model) -> ContainersByFolderAndName<'_> {
    let mut containers = ContainersByFolderAndName::default();
    for (deployment_ref, deployment) in
        model.deployments.entries().filter(|(_, deployment)| !deployment.is_fragment)
    {
        for (index, process) in deployment.processes.iter().enumerate() {
            let process_ref = ProcessRef { deployment: deployment_ref, process: index };
            for name in std::iter::once(&process.name).chain(process.instance.container_name()) {
                let container =
                    containers.entry((&deployment.folder, name.as_str())).or_insert(Some(process_ref));
                if *container != Some(process_ref) {
                    *container = None;
                }
            }
        }
    }
    containers
}

fn index_by_container_name(model: &Model) -> HashMap<&str, Vec<ProcessRef>> {
    let mut containers: HashMap<_, Vec<_>> = HashMap::default();
    for (process_ref, process) in model.processes() {
        if let Some(name) = process.instance.container_name() {
            containers.entry(name.as_str()).or_default().push(process_ref);
        }
    }
    containers
}
