//! Turns a container into a node, a client, or neither.
//!
//! What the container runs decides: a tool is not a node, whatever its image; a start command with a file reads
//! that file, not the environment; and only the image's own entrypoint maps variables to settings.

use super::run::ContainerPurpose;
use super::view::VariableClaim;
use super::{client, invisible, neighbour, node, own_start, preparation, program, tools};
use crate::shared::prelude::*;
use crate::shared::shell::command_kinds::{ClusterCommands, LocatedScript};
use kraftlint_model::deployments::start_commands::StartCommands;
use kraftlint_model::{ProcessPhase, Topic, UnreadDeployment, UnreadKind};

/// What containers leave for later phases.
#[derive(Default)]
pub(crate) struct ContainerResults {
    /// Those that are neither a node nor a known client, with their names.
    pub(crate) unknown: Vec<(ProcessRef, String)>,
    /// Those whose command starts no server.
    pub(crate) without_server: HashSet<ProcessRef>,
    /// The format commands of those that do not run a server themselves.
    pub(crate) formats: Vec<LocatedScript>,
    /// The nodes whose disk an init container formats, each with the places of what that container is given and writes.
    pub(crate) formatted: Vec<(NodeRef, Vec<Span>)>,
}

/// Reads one container after the other into the model.
pub(super) struct ContainerReader<'s, 'r> {
    pub(super) reader: &'s mut Reader<'r>,
    pub(super) model: &'s mut Model,
    pub(super) found: ContainerResults,
    /// The clients of the current deployment, each with the env file that is its only sign.
    pub(super) clients: Vec<(Client, Option<FileId>)>,
    /// Those of its processes.
    pub(super) claims: Vec<VariableClaim>,
}

impl ContainerReader<'_, '_> {
    /// Reads a pod after the first of its workload. It only adds a node: all else is the same in each pod.
    pub(super) fn read_further(
        &mut self,
        deployment: &mut Deployment,
        at: ProcessRef,
        name: &str,
        is_complete: bool,
    ) {
        let Some(process) = deployment.processes.get(at.process) else { return };
        let (variables, invisible) = invisible::take_out(&process.environment);
        let (mut container, preparations) = preparation::prepared(self.reader, process);
        container.claim = self.claims.get(at.process).copied().unwrap_or_default();
        let run = program::run(self.reader, &container);
        let environment = container.environment(&variables, &run);
        let node = node::read(self.reader, deployment, at, &container, &environment, &run, name);
        if let Some(mut node) = node.filter(|node| !node::is_blank(deployment, process, node)) {
            node::note_what_is_shown(&mut node, &container, &run, is_complete);
            node.invisible = invisible;
            self.model.add(node);
        }
        if let Some(process) = deployment.processes.get_mut(at.process) {
            process.set_started(StartCommands { preparations, ..run.started });
        }
    }

    /// Adds what process `at` runs. `is_complete`: all files of its deployment could be parsed, so it lacks nothing.
    pub(super) fn read(
        &mut self,
        deployment: &mut Deployment,
        at: ProcessRef,
        name: String,
        is_complete: bool,
    ) {
        let ContainerReader { reader, model, found, clients, claims } = self;
        let Some(process) = deployment.processes.get(at.process).filter(|one| !one.workload().is_template)
        else {
            return;
        };
        let (variables, invisible) = invisible::take_out(&process.environment);
        let (mut container, preparations) = preparation::prepared(reader, process);
        container.claim = claims.get(at.process).copied().unwrap_or_default();
        let mut run = program::run(reader, &container);
        let environment = container.environment(&variables, &run);
        let node = node::read(reader, deployment, at, &container, &environment, &run, &name);
        // An image of the user's own that is called `kafka` may have all settings inside.
        let is_called_kafka = || {
            let name = process
                .image
                .as_ref()
                .and_then(|image| path::file_name(image.as_str()).split([':', '@']).next());
            let has_kafka = name == Some("kafka") || (deployment.is_kubernetes() && process.build.is_some());
            has_kafka
                && run.program >= ContainerPurpose::Unknown
                && process.phase == ProcessPhase::Main
                && !process.has_command()
        };
        if deployment.is_kubernetes()
            && node.as_ref().map_or_else(is_called_kafka, |node| node::is_blank(deployment, process, node))
        {
            return reader
                .log
                .unread
                .push(UnreadDeployment { span: process.name.span(), form: UnreadKind::Pod });
        }
        if node.is_none()
            && is_called_kafka()
            && container.image(reader.options_of_process(container.process).images).facts.is_unknown()
        {
            reader.log.unread.push(UnreadDeployment { span: process.name.span(), form: UnreadKind::Pod });
        }
        let is_started_unseen = node.is_none() && own_start::is_started_unseen(reader, &container, &run);
        if is_started_unseen && !is_called_kafka() {
            reader.log.unread.push(UnreadDeployment { span: process.name.span(), form: UnreadKind::Pod });
        }
        if node.is_some() || is_started_unseen {
            reader.log.left_out.extend(script::left_out_script(&run.build));
            reader.log.left_out.extend(script::left_out_script(&run.started.script.commands));
        }
        if node.as_ref().is_some_and(|node| node::is_template(reader, process, node)) {
            return deployment
                .processes
                .get_mut(at.process)
                .into_iter()
                .for_each(|one| one.is_stray_template = true);
        }

        let unseen = container.unseen_variables(&run).cloned();
        let (script, folder) = (std::mem::take(&mut run.script), &deployment.folder);
        let topics: Vec<Topic> =
            script.topics.iter().filter_map(|topic| Topic::of(topic, folder, Some(at))).collect();
        let is_job = run.ends_with_tool && !topics.is_empty();
        model.tools.extend(tools::of(reader, &container, at, node.as_ref(), &topics, script.calls));
        model.topics.extend(topics);

        let (mut of_image, mut built) = (Vec::new(), None);
        if let Some(mut node) = node {
            node::note_what_is_shown(&mut node, &container, &run, is_complete);
            (node.invisible, node.built) = (invisible, container.built.map(Box::new));
            let added = model.add(node);
            if !container.for_formatting.is_empty() {
                found.formatted.push((added, container.for_formatting));
            }
        } else {
            if run.program < ContainerPurpose::Unknown {
                found.without_server.insert(at);
            }
            if !script.formats.is_empty() {
                let mut script = ClusterCommands { formats: script.formats, ..ClusterCommands::default() };
                // No node waits for a container that a command runs by itself.
                if deployment.platform.starts_one_by_one() {
                    script.formats.iter_mut().for_each(|format| format.is_final = false);
                }
                found.formats.push(LocatedScript { folder: folder.clone(), script });
            }
            let mut neighbour =
                neighbour::neighbour(reader, &container, &run, &environment, at, &name, folder);
            let client = if run.program == ContainerPurpose::Idle {
                None
            } else {
                client::client(deployment, at, process, &environment, &name, neighbour.as_ref())
            };
            match client {
                Some(client) if run.program == ContainerPurpose::Client => clients.push((client, None)),
                Some(client) => clients.push((client, client::only_env_file(&container, &environment))),
                None => found.unknown.push((at, name)),
            }
            if !is_complete && let Some(neighbour) = &mut neighbour {
                neighbour.is_complete = false;
                neighbour.is_started_by_image = false;
                neighbour.has_other_files = true;
            }
            let is_known = || {
                neighbour.is_some()
                    || container.image(reader.options_of_process(container.process).images).facts.is_kafka()
            };
            of_image.extend(container.of_image(&process.environment));
            if container.built.is_some() && is_known() {
                built = container.built.map(Box::new);
            }
            model.neighbours.extend(neighbour);
        }
        if let Some(process) = deployment.processes.get_mut(at.process) {
            // A node has the variables of its image in its settings.
            process.environment.splice(0..0, of_image);
            (process.built, process.is_job, process.scram_users) = (built, is_job, script.scram_users);
            process.outgoing.requests = script.requests;
            process.environment_incomplete = unseen;
            process.set_started(StartCommands { preparations, ..run.started });
        }
    }
}
