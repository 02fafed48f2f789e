//! Turns a Compose service into a node, a client, or neither.
//!
//! What the container runs decides: a tool is not a node, whatever its image; a start command with a file reads
//! that file, not the environment; and only the image's own entrypoint maps variables to settings.

mod arguments;
mod client;
mod container;
mod edits;
mod files;
pub(crate) mod invisible;
mod neighbour;
mod program;
mod run;
mod tools;

use crate::shared::commands::{self, Commands, ScriptFile};
use crate::shared::reader::Reader;
use container::Container;
pub(crate) use edits::build;
use files::{certificate, config_file, config_mount, jaas_file, server_mount, stays_empty};
use knowledge::image::dockerfile::Built;
use knowledge::image::{self, Environment, Family, Image, MissingId, variable};
use knowledge::kafka::cluster_id::{ClusterId, IdValue};
use knowledge::kafka::setting::{KafkaSettings, Origin, Setting};
use knowledge::script::{Doubt, Request, ScramUser};
use model::{
    Client, Deployment, Entry, Known, Neighbour, Node, Process, ProcessRef, Stack, Tool, Topic, gap,
};
pub(crate) use neighbour::options;
use reading::compose::Problem;
use reading::container::Variable;
use reading::source::FileId;
use reading::text::Text;
use run::{Program, Run};

/// The result of reading a service.
#[derive(Debug, Default)]
pub(crate) struct Read {
    pub(crate) node: Option<Node>,
    pub(crate) client: Option<Client>,
    pub(crate) neighbour: Option<Neighbour>,
    /// The env file that is the only sign of this client.
    pub(crate) only_env_file: Option<FileId>,
    /// The variables from its Dockerfile, unless it is a node, which has them in its settings.
    pub(crate) of_image: Vec<Variable>,
    /// Its Dockerfile, if it is no node, but a tool or a known program.
    pub(crate) built: Option<Built>,
    pub(crate) topics: Vec<Topic>,
    /// It creates topics, and then it ends.
    pub(crate) is_job: bool,
    pub(crate) tools: Vec<Tool>,
    pub(crate) requests: Vec<Request>,
    pub(crate) scram_users: Vec<ScramUser>,
}

/// Reads service `at`. Its `environment` has no invisible characters.
pub(crate) fn read(
    reader: &mut Reader<'_>,
    deployment: &Deployment,
    at: ProcessRef,
    name: &str,
    environment: &[Variable],
) -> Read {
    let Some(process) = deployment.processes.get(at.process).filter(|s| !s.template) else {
        return Read::default();
    };
    let container = Container::new(reader, process);
    let run = program::run(reader, &container);
    let mut out = Read { topics: topics(&run.script, deployment, at), ..Read::default() };
    out.is_job = run.ends_with_tool && !out.topics.is_empty();
    let mut image = container.image(reader.images);
    let (known, is_kafka) = (image.family != Family::Unknown, image.family.is_kafka());
    if let Some(versions) = reader.kafka_version {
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
            reader.problems.extend(container.built.as_ref().and_then(Built::gap).map(Problem::NotSeen));
            node.jaas = jaas_file(reader, &container, &environment).map(Box::new);
            files::use_bitnamis_jaas_file(reader, &container, node);
            node.certificate = certificate(reader, &container, node).map(Box::new);
        }
    }
    out.tools = tools::of(reader, &container, at, &out, run.script.calls);
    (out.requests, out.scram_users) = (run.script.requests, run.script.scram_users);
    if out.node.is_none() && !run.script.formats.is_empty() {
        let script = Commands { formats: run.script.formats, ..Commands::default() };
        reader.formats.push(ScriptFile { folder: deployment.folder.clone(), script });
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

fn stack(process: &Process, at: ProcessRef, deployment: &Deployment) -> Stack {
    let Some(mode) = &process.network_mode else { return Stack::Container };
    match mode.known().map(str::trim) {
        Some("host") => Stack::HostOfProject(at.deployment),
        Some("none" | "bridge") => Stack::Container,
        Some(other) => match other.strip_prefix("service:") {
            Some(name) => match deployment.processes.iter().position(|s| s.name.as_str() == name) {
                Some(process) => Stack::Of(ProcessRef { deployment: at.deployment, process }),
                None => Stack::Unknown,
            },
            None => Stack::Unknown,
        },
        None => Stack::Unknown,
    }
}

#[expect(clippy::too_many_arguments, reason = "one call, each part of the service read once")]
fn node(
    reader: &mut Reader<'_>,
    deployment: &Deployment,
    at: ProcessRef,
    container: &Container<'_>,
    environment: &Environment<'_>,
    image: Image,
    run: &Run,
    name: &str,
) -> Option<Node> {
    let process = container.process;
    let mut node = Node {
        at: Default::default(),
        name: name.to_owned(),
        anchor: process.name.span(),
        files: files_of(deployment, container),
        folder: deployment.folder.clone(),
        image,
        unknown_image: None,
        image_known: true,
        versions: image.versions,
        evidence: Vec::new(),
        process: Some(at),
        settings: KafkaSettings::default(),
        incomplete: None,
        // Few nodes have more.
        cluster_ids: Vec::with_capacity(1),
        provided: Vec::new(),
        formats: Vec::new(),
        starts: Vec::new(),
        sample: None,
        formatted_dirs: None,
        is_written_by_script: false,
        missing_id: MissingId::Unknown,
        metas: Vec::new(),
        unformatted: Vec::new(),
        entry: None,
        for_scripts: Vec::new(),
        jaas: None,
        certificate: None,
        built: None,
        stack: stack(process, at, deployment),
        known: Known::default(),
    };
    let found = if run.program == Program::Server {
        by_hand(reader, &mut node, container, run)
    } else if container.is_foreign(run) {
        foreign(reader, &mut node, container, environment)
    } else {
        by_entrypoint(reader, deployment, &mut node, container, environment, run)
    };
    if !found {
        return None;
    }
    if process.image.is_none() && process.build.is_none() {
        node.incomplete.get_or_insert_with(|| {
            gap(process.name.span(), "it has no image, so it only adds to a service in another file")
        });
    }
    // Pods are meant to differ, and their ids are worked out for each of them.
    node.is_written_by_script =
        run.program == Program::Server && !run.script.edits.is_empty() && !deployment.is_kubernetes();
    node.settings.shrink();
    for format in &run.script.formats {
        node.cluster_ids.extend(commands::cluster_id(format));
        node.formats.push(format.clone());
    }
    Some(node)
}

/// The command starts the server directly, so it only reads the file and the overrides.
fn by_hand(reader: &mut Reader<'_>, node: &mut Node, container: &Container<'_>, run: &Run) -> bool {
    node.for_scripts = container.for_scripts(run);
    let followed = edits::follow(reader, node, container);
    let Some(start) = followed.as_ref().or(run.script.starts.last()) else { return false };
    match &start.config {
        _ if followed.is_some() => {}
        Some(path) => edits::approximate(reader, node, container, path),
        None => {
            node.incomplete =
                Some(gap(start.span, "the start command does not say which configuration file it uses"))
        }
    }
    for (key, value) in &start.overrides {
        node.settings.set(setting(key.clone(), value.clone(), Origin::Override));
    }
    true
}

/// A custom image with an unknown start script, so it is unclear what it does with the variables.
fn foreign(
    reader: &mut Reader<'_>,
    node: &mut Node,
    container: &Container<'_>,
    environment: &Environment<'_>,
) -> bool {
    let mount = server_mount(reader, container);
    let found = mount.is_some() || environment.iter().any(|v| variable::names_server(v.name.as_str()));
    if let Some((mount, path)) = mount {
        let file = config_file(reader, node, mount, &path);
        (node.settings, node.incomplete) = (file.settings, file.incomplete);
    }
    let place = container.words.first().map_or(node.anchor, Text::span);
    node.incomplete
        .get_or_insert_with(|| gap(place, "its own start script may change what the variables do"));
    found
}

/// The image's entrypoint creates the settings.
fn by_entrypoint(
    reader: &mut Reader<'_>,
    deployment: &Deployment,
    node: &mut Node,
    container: &Container<'_>,
    environment: &Environment<'_>,
    run: &Run,
) -> bool {
    let process = container.process;
    let family = node.image.family;
    let first = process.command.as_ref().and_then(|c| c.words.first());
    let serves = first.and_then(|word| family.serves(word.as_str()));
    if serves == Some(false) {
        return false;
    }
    let is_standard = run.program == Program::Standard || serves == Some(true);
    let speaks = || environment.iter().any(|v| variable::names_server(v.name.as_str()));
    // An unknown script in an image with all of Kafka's tools: there must be more evidence for a server.
    if !is_standard && !speaks() && server_mount(reader, container).is_none() {
        return false;
    }
    let mut mount = config_mount(container, family, environment)
        .filter(|(mount, _)| !stays_empty(deployment, container, mount));
    let place = mount.as_ref().map(|(mount, _)| mount.target.span());
    let names = environment.iter().filter(|v| v.value.is_some()).map(|v| v.name.as_str());
    if mount.is_none() && variable::style(family, names).is_none() {
        mount = server_mount(reader, container);
        if mount.is_none() {
            return false;
        }
    }
    let doubt = mount.as_ref().map(|(_, path)| Doubt::about_path(path, &run.script.edits));
    let file = mount.map(|(mount, path)| config_file(reader, node, mount, &path));
    let started = image::start(image::Container {
        family,
        versions: node.versions,
        anchor: node.anchor,
        environment,
        more_variables: process.environment_incomplete.as_ref().or(run.more_variables.as_ref()),
        file,
        overrides: &run.overrides,
    });
    if !started.is_server {
        return false;
    }
    node.settings = started.settings;
    node.incomplete = started.incomplete;
    doubt.iter().for_each(|doubt| node.blur(doubt));
    node.cluster_ids.extend(started.cluster_id.map(|id| match (&id.value, run.script.random_id) {
        (IdValue::Unknown, Some(span)) => ClusterId { value: IdValue::Random, span, ..id },
        _ => id,
    }));
    node.missing_id = started.missing_id;
    if !is_standard {
        let span = process.command.as_ref().or(process.entrypoint.as_ref()).map_or(node.anchor, |w| w.span);
        node.incomplete.get_or_insert_with(|| gap(span, "its command may override the environment"));
    }
    if container.is_undisturbed() || run.is_harmless {
        node.entry = Some(Box::new(Entry {
            rest: started.unused,
            file: place,
            complete: run.assigned.is_empty() && process.environment_incomplete.is_none(),
            pristine: container.is_pristine(),
        }));
    }
    true
}

fn files_of(deployment: &Deployment, container: &Container<'_>) -> Vec<FileId> {
    let process = container.process;
    let mut files = vec![process.file];
    files.extend(container.dockerfile);
    files.extend(
        deployment.files.iter().copied().filter(|f| *f != process.file && !deployment.is_kubernetes()),
    );
    files.truncate(4);
    files
}

fn setting(key: Text, value: Text, origin: Origin) -> Setting {
    Setting { name: key, mapped: None, value, origin, overrides: Vec::new() }
}
