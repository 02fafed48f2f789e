//! Adds one container to the model, as a node, a client, a known program or none of these.
//!
//! What the container runs decides: a tool is not a node, whatever its image; a start command with a file reads
//! that file, not the environment; and only the image's own entrypoint maps variables to settings.

use super::client::{self, ClientCandidate};
use super::run::ContainerRun;
use super::view::{ContainerView, InspectedContainer, VariableClaim};
use super::{environment, invisible, neighbour, node, preparation, program, tools, unread};
use crate::shared::prelude::*;
use crate::shared::shell::command_kinds::{ClusterCommands, LocatedScript};
use kraftlint_knowledge::image::dockerfile::BuiltImage;
use kraftlint_knowledge::script::FormatCall;
use kraftlint_model::deployments::start_commands::{StartCommands, UnfilteredStart};
use kraftlint_model::{InvisibleCharacter, Topic};

/// What later phases need to know about the containers.
#[derive(Default)]
pub(crate) struct ContainerResults {
    /// The containers that are neither a node nor a client with bootstrap addresses, with their names.
    pub(crate) unidentified: Vec<(ProcessRef, String)>,
    /// The containers whose command starts no server.
    pub(crate) without_server: HashSet<ProcessRef>,
    /// The `kafka-storage format` commands of the containers that are not nodes.
    pub(crate) formats: Vec<LocatedScript>,
    /// The nodes whose disk an init container formats, each with the spans in which that container may have settings.
    pub(crate) formatted_by_init_containers: Vec<(NodeRef, Vec<Span>)>,
}

/// Reads one container after the other into the model.
pub(super) struct ContainerReader<'s, 'r> {
    pub(super) reader: &'s mut Reader<'r>,
    pub(super) model: &'s mut Model,
    pub(super) results: ContainerResults,
    /// The clients of the current deployment, which are not in the model yet.
    pub(super) clients: Vec<ClientCandidate>,
    /// The claim of each process of the current deployment. A process without an entry is undecided.
    pub(super) claims: Vec<VariableClaim>,
    /// Whether the files of the current deployment were read completely, apart from variables.
    pub(super) is_deployment_complete: bool,
}

/// What a process that is not a node takes from its Dockerfile. A node stores these itself.
#[derive(Default)]
struct ImageParts {
    variables: Vec<Variable>,
    built: Option<Box<BuiltImage>>,
}

impl<'s, 'r> ContainerReader<'s, 'r> {
    pub(super) fn new(reader: &'s mut Reader<'r>, model: &'s mut Model) -> Self {
        ContainerReader {
            reader,
            model,
            results: ContainerResults::default(),
            clients: Vec::new(),
            claims: Vec::new(),
            is_deployment_complete: true,
        }
    }

    /// Adds what the container `process_ref` runs to the model, and stores what was learnt about it in its process.
    pub(super) fn read_container(
        &mut self,
        deployment: &mut Deployment,
        process_ref: ProcessRef,
        name: String,
    ) {
        let Some(process) = deployment.processes.get(process_ref.process) else { return };
        if process.workload().is_template {
            return;
        }
        let (variables, invisible) = invisible::remove(&process.environment);
        let (container, preparations) = self.prepare(process, process_ref);
        let mut run = program::read(self.reader, &container);
        let environment = environment::for_entrypoint(&container, &variables, &run);
        let inspected = InspectedContainer {
            deployment,
            process_ref,
            container: &container,
            environment: &environment,
            run: &run,
        };

        let node = node::read(self.reader, inspected, &name);
        if unread::is_unreadable_pod(inspected, node.as_ref()) {
            unread::report_container(self.reader, process);
            return;
        }
        unread::report_gaps(self.reader, inspected, node.as_ref());
        if node.as_ref().is_some_and(|node| is_stray_template(self.reader, process, node)) {
            if let Some(process) = deployment.processes.get_mut(process_ref.process) {
                process.is_stray_template = true;
            }
            return;
        }

        let commands = std::mem::take(&mut run.cluster_commands);
        let topics: Vec<Topic> = commands
            .topics
            .iter()
            .filter_map(|topic| Topic::from_command(topic, &deployment.folder, Some(process_ref)))
            .collect();
        let is_job = run.ends_with_topics_tool && !topics.is_empty();
        self.model.tools.extend(tools::read(
            self.reader,
            &container,
            process_ref,
            node.as_ref(),
            &topics,
            commands.calls,
        ));
        self.model.topics.extend(topics);

        let variables_gap = container.variables_gap(&run).cloned();
        let image_parts = if let Some(node) = node {
            self.add_node(node, container, &run, invisible);
            ImageParts::default()
        } else {
            let inspected = InspectedContainer {
                deployment,
                process_ref,
                container: &container,
                environment: &environment,
                run: &run,
            };
            self.add_formats(deployment, commands.formats);
            let neighbour = self.add_client(inspected, name);
            let image_parts = self.take_image_parts(container, neighbour.as_ref());
            self.model.neighbours.extend(neighbour);
            image_parts
        };

        let Some(process) = deployment.processes.get_mut(process_ref.process) else { return };
        process.environment.splice(0..0, image_parts.variables);
        process.built = image_parts.built;
        process.is_job = is_job;
        process.scram_users = commands.scram_users;
        process.outgoing.connector_requests = commands.requests;
        process.environment_gap = variables_gap;
        process.set_started(StartCommands { init_containers: preparations, ..run.started });
    }

    /// Reads a pod after the first of its workload. This only adds a node, because everything else is the same in each pod.
    pub(super) fn read_further_pod(
        &mut self,
        deployment: &mut Deployment,
        process_ref: ProcessRef,
        name: &str,
    ) {
        let Some(process) = deployment.processes.get(process_ref.process) else { return };
        let (variables, invisible) = invisible::remove(&process.environment);
        let (container, preparations) = self.prepare(process, process_ref);
        let run = program::read(self.reader, &container);
        let environment = environment::for_entrypoint(&container, &variables, &run);
        let inspected = InspectedContainer {
            deployment,
            process_ref,
            container: &container,
            environment: &environment,
            run: &run,
        };

        if let Some(mut node) = node::read(self.reader, inspected, name)
            && !unread::shows_too_little(deployment, process, &node)
        {
            node::record_completeness(&mut node, &container, &run, self.is_deployment_complete);
            node.invisible_characters = invisible;
            self.model.add_node(node);
        }
        if let Some(process) = deployment.processes.get_mut(process_ref.process) {
            process.set_started(StartCommands { init_containers: preparations, ..run.started });
        }
    }

    /// Returns the container of `process` with its claim, and the commands of its init containers.
    fn prepare<'p>(
        &mut self,
        process: &'p Process,
        process_ref: ProcessRef,
    ) -> (ContainerView<'p>, Vec<UnfilteredStart>)
    where
        'r: 'p,
    {
        let (mut container, preparations) = preparation::run_init_containers(self.reader, process);
        container.claim = self.claims.get(process_ref.process).copied().unwrap_or_default();
        (container, preparations)
    }

    fn add_node(
        &mut self,
        mut node: Node,
        container: ContainerView<'_>,
        run: &ContainerRun,
        invisible: Vec<InvisibleCharacter>,
    ) {
        node::record_completeness(&mut node, &container, run, self.is_deployment_complete);
        node.invisible_characters = invisible;
        node.built_image = container.built.map(Box::new);

        let node_ref = self.model.add_node(node);
        if !container.formatter_spans.is_empty() {
            self.results.formatted_by_init_containers.push((node_ref, container.formatter_spans));
        }
    }

    /// Keeps the format commands of a container that is not a node, so that a later phase can match them with nodes.
    fn add_formats(&mut self, deployment: &Deployment, mut formats: Vec<FormatCall>) {
        if formats.is_empty() {
            return;
        }
        // No node waits for a container that is started on its own, as with `docker run`.
        if deployment.platform.starts_one_by_one() {
            for format in &mut formats {
                format.must_succeed = false;
            }
        }
        let script = ClusterCommands { formats, ..ClusterCommands::default() };
        self.results.formats.push(LocatedScript { folder: deployment.folder.clone(), script });
    }

    /// Records a container that is not a node as a client, or else as unidentified. Returns the known program that it runs, if any.
    fn add_client(&mut self, inspected: InspectedContainer<'_>, name: String) -> Option<Neighbour> {
        if !inspected.run.purpose.may_start_server() {
            self.results.without_server.insert(inspected.process_ref);
        }

        let mut neighbour = neighbour::read(self.reader, inspected, &name);
        match client::read(inspected, &name, neighbour.as_ref()) {
            Some(candidate) => self.clients.push(candidate),
            None => self.results.unidentified.push((inspected.process_ref, name)),
        }

        if !self.is_deployment_complete
            && let Some(neighbour) = &mut neighbour
        {
            neighbour.is_complete = false;
            neighbour.is_started_by_image = false;
            neighbour.has_unread_files = true;
        }
        neighbour
    }

    /// Returns the variables of the container's Dockerfile. The built image is only kept for a known program or a Kafka image.
    fn take_image_parts(&self, container: ContainerView<'_>, neighbour: Option<&Neighbour>) -> ImageParts {
        let process = container.process;
        let variables = container.image_variables(&process.environment).collect();
        let keeps_image = container.built.is_some()
            && (neighbour.is_some()
                || container
                    .recognise_image(self.reader.options_of_process(process).images)
                    .facts
                    .is_kafka());
        ImageParts { variables, built: if keeps_image { container.built.map(Box::new) } else { None } }
    }
}

/// Returns `true` if a service is only a template for other services, such as `x-kafka: &kafka`: it has no node id, a name that
/// suggests a template, and a YAML anchor.
fn is_stray_template(reader: &Reader<'_>, process: &Process, node: &Node) -> bool {
    let mut name_parts = process.name.as_str().split(['-', '_']);
    node.id_setting().is_none()
        && name_parts.any(|part| matches!(part, "x" | "base" | "common" | "defaults" | "template"))
        && is_followed_by_anchor(reader, &process.name)
}

fn is_followed_by_anchor(reader: &Reader<'_>, key: &Text) -> bool {
    let after_key =
        reader.sources.file(key.file()).bytes().get(key.span().end as usize..).unwrap_or_default();
    after_key.iter().find(|byte| !b": \r\n".contains(byte)) == Some(&b'&')
}
