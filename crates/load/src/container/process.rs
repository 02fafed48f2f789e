//! Turns a container into a node, a client, or neither.
//!
//! What the container runs decides: a tool is not a node, whatever its image; a start command with a file reads
//! that file, not the environment; and only the image's own entrypoint maps variables to settings.

use super::container::Container;
use super::files::{self, certificate, jaas_file};
use super::node::node;
use super::run::Program;
use super::{client, neighbour, program, tools};
use crate::shared::commands::{Commands, ScriptFile};
use crate::shared::reader::Reader;
use knowledge::image::dockerfile::Built;
use knowledge::image::{self, Family};
use knowledge::script::{Request, ScramUser};
use model::{Client, Deployment, Neighbour, Node, ProcessRef, Tool, Topic};
use reading::compose::Problem;
use reading::container::Variable;
use reading::source::FileId;
use reading::text::Text;

/// The result of reading a container.
#[derive(Default)]
pub(super) struct Read {
    pub(super) node: Option<Node>,
    pub(super) client: Option<Client>,
    pub(super) neighbour: Option<Neighbour>,
    /// The env file that is the only sign of this client.
    pub(super) only_env_file: Option<FileId>,
    /// The variables from its Dockerfile, unless it is a node, which has them in its settings.
    pub(super) of_image: Vec<Variable>,
    /// Its Dockerfile, if it is no node, but a tool or a known program.
    pub(super) built: Option<Built>,
    pub(super) topics: Vec<Topic>,
    /// It creates topics, and then it ends.
    pub(super) is_job: bool,
    pub(super) tools: Vec<Tool>,
    pub(super) requests: Vec<Request>,
    pub(super) scram_users: Vec<ScramUser>,
    /// Its format commands, if it is not a node.
    pub(super) formats: Option<ScriptFile>,
}

/// Reads service `at`. Its `environment` has no invisible characters.
pub(super) fn read(
    reader: &mut Reader<'_>,
    deployment: &Deployment,
    at: ProcessRef,
    name: &str,
    environment: &[Variable],
) -> Read {
    let Some(process) = deployment.processes.get(at.process).filter(|s| !s.workload().is_template) else {
        return Read::default();
    };
    let container = Container::new(reader, process);
    let run = program::run(reader, &container);
    let mut out = Read { topics: topics(&run.script, deployment, at), ..Read::default() };
    out.is_job = run.ends_with_tool && !out.topics.is_empty();
    let mut image = container.image(reader.options.images);
    let (known, is_kafka) = (image.family != Family::Unknown, image.family.is_kafka());
    if let Some(versions) = reader.options.kafka_version {
        image.versions = versions;
    }
    let environment = container.environment(environment, &run);
    if !known {
        let mounts = container.mounts().map(|m| m.target.as_str());
        let names = environment.iter().filter(|_| process.build.is_none()).map(|v| v.name.as_str());
        image.family = image::guess(mounts, names).unwrap_or(Family::Unknown);
    }
    let could_be_node =
        !matches!(image.family, Family::NotKafka | Family::Tool) && run.program >= Program::Unknown;
    if could_be_node {
        out.node = node(reader, deployment, at, &container, &environment, image, &run, name);
        if let (Some(node), false) = (&mut out.node, known) {
            node.unknown_image = container
                .reference()
                .filter(|_| run.program != Program::Server && !container.is_foreign(&run))
                .map(Text::span);
            node.image_known = false;
        }
        if let Some(node) = &mut out.node {
            reader.log.problems.extend(container.built.as_ref().and_then(Built::gap).map(Problem::NotSeen));
            node.jaas = jaas_file(reader, &container, &environment).map(Box::new);
            files::use_bitnamis_jaas_file(reader, &container, node);
            node.certificate = certificate(reader, &container, node).map(Box::new);
        }
    }
    out.tools = tools::of(reader, &container, at, out.node.as_ref(), &out.topics, run.script.calls);
    (out.requests, out.scram_users) = (run.script.requests, run.script.scram_users);
    if out.node.is_none() && !run.script.formats.is_empty() {
        let script = Commands { formats: run.script.formats, ..Commands::default() };
        out.formats = Some(ScriptFile { folder: deployment.folder.clone(), script });
    }
    if out.node.is_none() {
        out.of_image = container.of_image(&process.environment).collect();
        out.neighbour =
            neighbour::neighbour(reader, &container, run.program, &environment, at, name, &deployment.folder);
    }
    if out.node.is_none() && run.program != Program::Idle {
        out.client = client::client(deployment, at, process, &environment, name, out.neighbour.as_ref());
        if out.client.is_some() && run.program != Program::Client {
            out.only_env_file = client::only_env_file(&container, &environment);
        }
    }
    match &mut out.node {
        Some(node) => node.built = container.built.map(Box::new),
        None => out.built = container.built.filter(|_| is_kafka || out.neighbour.is_some()),
    }
    out
}

fn topics(script: &Commands, deployment: &Deployment, at: ProcessRef) -> Vec<Topic> {
    script.topics.iter().filter_map(|topic| Topic::of(topic, &deployment.folder, Some(at))).collect()
}
