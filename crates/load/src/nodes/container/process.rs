//! Adds one container to the model, as a node, a client, a known program or none of these.
//!
//! The command matters more than the image: a Kafka image that only runs `kafka-topics` is not a node. The tools that a container runs
//! and the topics that it creates are added too.

use std::borrow::Cow;

use super::client::{self, ClientCandidate};
use super::run::ContainerRun;
use super::view::{ContainerView, InspectedContainer, VariableClaim};
use super::{environment, invisible, neighbour, node, preparation, program, stray_template, tools, unread};
use crate::shared::prelude::*;
use crate::shared::shell::command_kinds::{ClusterCommands, LocatedScript};
use kraftlint_knowledge::image::ContainerEnvironment;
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
    ///
    /// Adds nothing for a template, or for a pod that shows too little to be checked, which is reported as unread instead.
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
        let mut container = self.analyse(process, process_ref);
        let tool_calls = std::mem::take(&mut container.run.cluster_commands.calls);
        let environment = container.environment();
        let inspected = container.inspect(deployment, process_ref, &environment);

        let node = node::read(self.reader, inspected, &name);
        if unread::is_unreadable_pod(inspected, node.as_ref()) {
            unread::report_container(self.reader, process);
            return;
        }
        unread::report_gaps(self.reader, inspected, node.as_ref());
        if node.as_ref().is_some_and(|node| stray_template::is_stray_template(self.reader, process, node)) {
            if let Some(process) = deployment.processes.get_mut(process_ref.process) {
                process.is_stray_template = true;
            }
            return;
        }

        let topics = created_topics(inspected);
        let is_job = container.run.ends_with_topics_tool && !topics.is_empty();
        self.model.tools.extend(tools::read(self.reader, inspected, node.as_ref(), &topics, tool_calls));
        self.model.topics.extend(topics);

        let variables_gap = container.view.variables_gap(&container.run).cloned();
        let image_parts = if let Some(node) = node {
            self.add_node(node, container.view, &container.run, container.invisible);
            ImageParts::default()
        } else {
            let neighbour = self.read_neighbour(inspected, &name);
            self.classify_non_node(inspected, name, neighbour.as_ref());
            self.add_formats(deployment, container.run.cluster_commands.formats);
            let image_parts = self.take_image_parts(container.view, neighbour.as_ref());
            self.model.neighbours.extend(neighbour);
            image_parts
        };

        let ClusterCommands { scram_users, requests, .. } = container.run.cluster_commands;
        let started = StartCommands { init_containers: container.init_starts, ..container.run.started };
        let Some(process) = deployment.processes.get_mut(process_ref.process) else { return };
        process.environment.splice(0..0, image_parts.variables);
        process.built = image_parts.built;
        process.is_job = is_job;
        process.scram_users = scram_users;
        process.outgoing.connector_requests = requests;
        process.environment_gap = variables_gap;
        process.set_started(started);
    }

    /// Reads a pod after the first of its workload. This only adds a node, because everything else is the same in each pod.
    pub(super) fn read_further_pod(
        &mut self,
        deployment: &mut Deployment,
        process_ref: ProcessRef,
        name: &str,
    ) {
        let Some(process) = deployment.processes.get(process_ref.process) else { return };
        let container = self.analyse(process, process_ref);
        let environment = container.environment();
        let inspected = container.inspect(deployment, process_ref, &environment);

        if let Some(mut node) = node::read(self.reader, inspected, name)
            && !unread::shows_too_little(deployment, process, &node)
        {
            node::record_completeness(
                &mut node,
                &container.view,
                &container.run,
                self.is_deployment_complete,
            );
            node.invisible_characters = container.invisible;
            self.model.add_node(node);
        }

        let started = StartCommands { init_containers: container.init_starts, ..container.run.started };
        if let Some(process) = deployment.processes.get_mut(process_ref.process) {
            process.set_started(started);
        }
    }

    /// Simulates the init containers of `process`, and works out what its own command does.
    fn analyse<'p>(&mut self, process: &'p Process, process_ref: ProcessRef) -> AnalysedContainer<'p>
    where
        'r: 'p,
    {
        let (variables, invisible) = invisible::remove(&process.environment);
        let (mut view, init_starts) = preparation::run_init_containers(self.reader, process);
        view.claim = self.claims.get(process_ref.process).copied().unwrap_or_default();
        let run = program::read(self.reader, &view);
        AnalysedContainer { view, run, variables, invisible, init_starts }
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

    /// Returns the known program, such as Kafka Connect, that a container runs.
    fn read_neighbour(&mut self, inspected: InspectedContainer<'_>, name: &str) -> Option<Neighbour> {
        let mut neighbour = neighbour::read(self.reader, inspected, name)?;
        // The unread part of the deployment may give the container further settings, mounts or a command.
        if !self.is_deployment_complete {
            neighbour.is_complete = false;
            neighbour.is_started_by_image = false;
            neighbour.has_unread_files = true;
        }
        Some(neighbour)
    }

    /// Records whether a container that is not a node is a client or unidentified, and whether its command rules out a server.
    fn classify_non_node(
        &mut self,
        inspected: InspectedContainer<'_>,
        name: String,
        neighbour: Option<&Neighbour>,
    ) {
        if !inspected.run.purpose.may_start_server() {
            self.results.without_server.insert(inspected.process_ref);
        }
        match client::read(inspected, &name, neighbour) {
            Some(candidate) => self.clients.push(candidate),
            None => self.results.unidentified.push((inspected.process_ref, name)),
        }
    }

    /// Returns the variables of the container's Dockerfile. The built image is only kept for a known program or a Kafka image.
    fn take_image_parts(&self, container: ContainerView<'_>, neighbour: Option<&Neighbour>) -> ImageParts {
        let process = container.process;
        let variables = container.image_variables(&process.environment).collect();
        let is_kafka_image = || {
            let described_images = self.reader.options_of_process(process).images;
            container.recognise_image(described_images).facts.is_kafka()
        };
        let keeps_image = container.built.is_some() && (neighbour.is_some() || is_kafka_image());
        ImageParts { variables, built: if keeps_image { container.built.map(Box::new) } else { None } }
    }
}

/// A container whose init containers and command have been analysed. It owns the data that an [`InspectedContainer`] borrows.
struct AnalysedContainer<'p> {
    view: ContainerView<'p>,
    run: ContainerRun,
    /// The service's variables, without invisible characters.
    variables: Cow<'p, [Variable]>,
    /// The characters that were removed from `variables`.
    invisible: Vec<InvisibleCharacter>,
    /// The commands of each init container.
    init_starts: Vec<UnfilteredStart>,
}

impl AnalysedContainer<'_> {
    /// Returns the variables that the entrypoint receives.
    fn environment(&self) -> ContainerEnvironment<'_> {
        environment::for_entrypoint(&self.view, &self.variables, &self.run)
    }

    fn inspect<'c>(
        &'c self,
        deployment: &'c Deployment,
        process_ref: ProcessRef,
        environment: &'c ContainerEnvironment<'c>,
    ) -> InspectedContainer<'c> {
        InspectedContainer { deployment, process_ref, container: &self.view, environment, run: &self.run }
    }
}

/// What a process that is not a node takes from its Dockerfile. A node stores these itself.
#[derive(Default)]
struct ImageParts {
    variables: Vec<Variable>,
    built: Option<Box<BuiltImage>>,
}

/// Returns the topics that the container's command creates.
fn created_topics(inspected: InspectedContainer<'_>) -> Vec<Topic> {
    let InspectedContainer { deployment, process_ref, run, .. } = inspected;
    let commands = run.cluster_commands.topics.iter();
    commands
        .filter_map(|command| Topic::from_command(command, &deployment.folder, Some(process_ref)))
        .collect()
}
