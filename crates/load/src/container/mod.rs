//! What containers run: nodes, clients, known programs and tools.

mod arguments;
mod client;
mod container;
mod edits;
mod files;
mod invisible;
mod neighbour;
mod node;
mod process;
mod program;
mod run;
mod tools;

use std::sync::Arc;

use crate::shared::commands::ScriptFile;
use crate::shared::reader::Reader;
use knowledge::image::scripts::mentions_entrypoint;
use model::{
    Client, Deployment, Document, DocumentKind, Form, Model, Node, NodeRef, Process, ProcessRef, Unread,
};
use reading::compose::Problem;
use reading::container::Variable;
use reading::hash::{HashMap, HashSet};
use reading::properties::Properties;
use reading::source::{FileId, Span, path};

/// What containers leave for later stages.
#[derive(Default)]
pub(crate) struct Containers {
    /// Those that are neither a node nor a known client, with their names.
    pub(crate) unknown: Vec<(ProcessRef, String)>,
    /// The format commands of those that do not run a server themselves.
    pub(crate) formats: Vec<ScriptFile>,
}

/// Adds what the containers run, in the deployments from number `first` on.
pub(crate) fn read(reader: &mut Reader<'_>, model: &mut Model, first: usize) -> Containers {
    let mut found = Containers::default();
    let mut deployments = std::mem::take(&mut model.deployments);
    let mut of_images: Vec<(ProcessRef, Vec<Variable>)> = Vec::new();
    let mut inlined: HashSet<Span> = HashSet::default();
    let mut taken: HashMap<String, usize> = HashMap::default();
    // Most projects have one of each, or more.
    model.nodes.reserve(deployments.len() - first);
    model.clients.reserve(deployments.len() - first);
    taken.reserve(deployments.iter().skip(first).map(|deployment| deployment.processes.len()).sum());
    for (p, deployment) in deployments.entries().skip(first) {
        let (first_node, first_client) = (model.nodes.next(), model.clients.len());
        // Clients by position, with the env file that is their only sign.
        let mut doubtful: Vec<(usize, FileId)> = Vec::new();
        // If part of a file could not be parsed, a service may lack something.
        let complete = !deployment.problems.iter().any(hides_something);
        let file = deployment.files.first().map(|f| reader.sources.name(*f).to_owned()).unwrap_or_default();
        // Several hosts may start the same files.
        let file =
            deployment.home.as_ref().map_or(file.clone(), |home| path::child(home, path::file_name(&file)));
        let place = reader.names.below_root(&file);
        let folder = path::parent(place);
        for (s, process) in deployment.processes.iter().enumerate() {
            let at = ProcessRef { deployment: p, process: s };
            let plain = path::join(folder, process.name.as_str());
            let count = taken.entry(plain.clone()).or_insert(0);
            *count += 1;
            // A second service with this name in the folder comes from another file, so the name must say which
            // one.
            let name = if *count == 1 { plain } else { format!("{place}:{}", process.name.as_str()) };
            let (environment, unseen) = invisible::take_out(&process.environment, model.nodes.next());
            let mut read = process::read(reader, deployment, at, &name, &environment);
            let inline = reader.inline.take();
            // A pod whose settings come from elsewhere shows nothing of a node, nor does one with an unknown start script.
            let is_blank = |n: &Node| {
                let is_known =
                    n.image_known || process.words().any(|word| mentions_entrypoint(word.as_str()));
                !is_known || n.incomplete.is_some() && n.settings.get("process.roles").is_none()
            };
            if deployment.is_kubernetes() && read.node.as_ref().is_some_and(is_blank) {
                reader.log.unread.push(Unread { span: process.name.span(), form: Form::Pod });
                continue;
            }
            if read.node.as_ref().is_some_and(|node| is_template(reader, process, node)) {
                model.stray_templates.push(at);
                continue;
            }
            if let Some(entry) = read.node.as_mut().and_then(|n| n.entry.as_mut()) {
                entry.complete &= complete;
            }
            if let Some(neighbour) = read.neighbour.as_mut() {
                neighbour.is_complete &= complete;
                neighbour.is_started_by_image &= complete;
                neighbour.has_other_files |= !complete;
            }
            model.unseen.extend(unseen.into_iter().filter(|_| read.node.is_some()));
            if read.node.is_none() && read.client.is_none() && !process.workload().is_template {
                found.unknown.push((at, name));
            }
            let node = read.node.map(|node| model.add(node));
            model
                .documents
                .extend(inline.zip(node).and_then(|(inline, node)| document(inline, node, &mut inlined)));
            doubtful.extend(read.only_env_file.map(|file| (model.clients.len(), file)));
            model.clients.extend(read.client);
            model.neighbours.extend(read.neighbour);
            model.topics.extend(read.topics);
            model.jobs.extend(read.is_job.then_some(at));
            of_images.extend(Some((at, read.of_image)).filter(|(_, variables)| !variables.is_empty()));
            found.formats.extend(read.formats);
            model.tools.extend(read.tools);
            model.requests.extend(read.requests.into_iter().map(|request| (Some(at), request)));
            model.scram_users.extend(read.scram_users);
            model.builds.extend(read.built.map(|built| (at, built)));
        }
        if !doubtful.is_empty() {
            let nodes = model.nodes.since(first_node);
            let env_files: Vec<HashSet<FileId>> =
                deployment.processes.iter().map(|s| env_files(&s.environment)).collect();
            doubtful.retain(|(client, file)| {
                // Compose itself reads `.env`, for all services.
                let shares = deployment.env_files.contains(file)
                    || env_files.iter().filter(|files| files.contains(file)).count() > 1;
                shares && !model.clients.get(*client).is_some_and(|c| waits_for(deployment, c, nodes))
            });
            leave_out(deployment, &mut model.clients, first_client, &doubtful);
        }
    }
    for (at, variables) in of_images {
        if let Some(process) =
            deployments.get_mut(at.deployment).and_then(|p| p.processes.get_mut(at.process))
        {
            process.environment.splice(0..0, variables);
        }
    }
    model.deployments = deployments;
    found
}

/// A property file inside another file, unless it is among the `known` ones: several nodes may mount the same.
fn document(properties: Properties, node: NodeRef, known: &mut HashSet<Span>) -> Option<Document> {
    let first = properties.properties.first()?.key.span();
    let (properties, kind) = (Arc::new(properties), DocumentKind::Server);
    known.insert(first).then_some(Document {
        file: first.file,
        properties,
        kind,
        node: Some(node),
        client: None,
    })
}

/// A service with an anchor and without a node id, whose name says that it is there for others: `x-kafka: &kafka`.
fn is_template(reader: &Reader<'_>, process: &Process, node: &Node) -> bool {
    let name = &process.name;
    let has_anchor = || {
        let rest =
            reader.sources.file(name.file()).bytes().get(name.span().end as usize..).unwrap_or_default();
        rest.iter().find(|byte| !b": \r\n".contains(byte)) == Some(&b'&')
    };
    node.id_setting().is_none()
        && name
            .as_str()
            .split(['-', '_'])
            .any(|word| matches!(word, "x" | "base" | "common" | "defaults" | "template"))
        && has_anchor()
}

/// The env files that variables come from.
fn env_files(environment: &[Variable]) -> HashSet<FileId> {
    environment.iter().filter(|v| v.from_file).map(|v| v.name.span().file).collect()
}

/// Does the client depend on a Kafka node of its project?
fn waits_for(deployment: &Deployment, client: &Client, nodes: &[Node]) -> bool {
    let process = |at: ProcessRef| deployment.processes.get(at.process);
    let nodes: Vec<&str> =
        nodes.iter().filter_map(|n| process(n.process?)).map(|s| s.name.as_str()).collect();
    let Some(own) = client.process.and_then(process) else { return false };
    own.depends_on.iter().any(|d| nodes.contains(&d.service.as_str()))
        || own.instance.links.iter().any(|(name, _)| nodes.contains(&name.as_str()))
}

/// Removes clients whose only sign is an address in an env file that they share. An image of the user's own may still need it, unless
/// another service certainly does.
fn leave_out(deployment: &Deployment, clients: &mut Vec<Client>, first: usize, doubtful: &[(usize, FileId)]) {
    let is_doubtful = |i: usize| doubtful.iter().any(|(client, _)| *client == i);
    let has_certain = (first..clients.len()).any(|i| !is_doubtful(i));
    let mut at = 0..;
    clients.retain(|client| {
        let Some(i) = at.next().filter(|i| is_doubtful(*i)) else { return true };
        debug_assert!(i >= first, "only clients of this project are doubtful");
        let process = client.process.and_then(|at| deployment.processes.get(at.process));
        !has_certain && process.is_some_and(|s| s.build.is_some())
    });
}

/// A problem because of which a service may have more than what was read.
fn hides_something(problem: &Problem) -> bool {
    match problem {
        Problem::MissingReference { what, .. } => *what != "env_file",
        Problem::Syntax { .. }
        | Problem::NotUtf8 { .. }
        | Problem::DuplicateKey { .. }
        | Problem::Unreadable { .. }
        | Problem::NotSeen(_) => true,
        _ => false,
    }
}
