//! Reads everything below the roots and builds the [`Model`], in this order: discovery, Compose projects,
//! services, property files and scripts; then it groups the nodes into clusters and assigns the rest to them.

use std::sync::Arc;

use crate::application::{
    code, connectors, defaults, exec, inline_programs, libraries, login, mentions, misread, on_host,
    own_container, program_files, property_sources, reporters, script_tools, spring_code, spring_topics,
};
use crate::container::{self, invisible};
use crate::group::{assign, evidence, grouping};
use crate::host::property_files::{find_unformatted, property_files};
use crate::host::scripts::{open_drop_ins, prove_hosts, scripts};
use crate::host::{
    absent, embedded, line_ends, lookalikes, other_commands, script_programs, starts, templates,
};
use crate::options::Options;
use crate::platform::kubernetes::{
    manifests, network_policies, pods, service_links, strimzi, strimzi_clients,
};
use crate::platform::{ansible, docker, docker_run, lone_dockerfiles, workflows};
use crate::shared::reader::{Names, Notes, Reader, unreadable};
use crate::shared::{dockerfiles, leftovers};
use crate::unread;
use knowledge::image::scripts::mentions_entrypoint;
use knowledge::kafka::provider;
use knowledge::kafka::setting::Setting;
use model::{
    Client, Deployment, Document, DocumentKind, Form, Loaded, Model, Node, NodeRef, Places, Platform,
    Process, ProcessRef, Unread,
};
use reading::compose::{self, Problem};
use reading::container::Variable;
use reading::hash::{HashMap, HashSet};
use reading::properties::Properties;
use reading::source::{
    Candidate, FileId, Files, Role, Span, is_cloud_config, is_user_data, path, role_of_named,
};

/// Reads everything below `roots` and builds the model.
#[must_use]
pub fn load(files: &dyn Files, roots: &[String], options: &Options<'_>) -> Loaded {
    let mut reader = Reader::new(files, options);
    let mut model = Model::default();
    let mut notes = Notes::default();
    let mut candidates: Vec<(Candidate, FileId)> = Vec::new();
    let (mut seen, mut named): (HashSet<FileId>, HashSet<FileId>) = Default::default();
    for root in roots {
        let (found, failed) = files.discover(root);
        for mut candidate in found {
            let opened = reader.open(&candidate.path);
            if let Ok(text) = opened.as_ref().map(|file| reader.sources.file(*file).bytes())
                && (candidate.named || is_user_data(&candidate.path) || is_cloud_config(text))
            {
                candidate.role = role_of_named(&candidate.path, text);
            }
            match opened {
                // Roots may overlap; a file that is also named explicitly is read, whatever its name.
                Ok(file) if !seen.insert(file) => {
                    if candidate.named {
                        named.insert(file);
                        let mut known = candidates.iter_mut().filter(|(c, _)| c.role == Role::Lookalike);
                        known.find(|(_, f)| *f == file).into_iter().for_each(|k| k.0 = candidate.clone());
                    }
                }
                Ok(file) => candidates.push((candidate, file)),
                Err(reason) => unreadable(&mut reader, &mut notes, candidate.path, reason),
            }
        }
        for (name, reason) in failed {
            unreadable(&mut reader, &mut notes, name, reason);
        }
    }
    for file in &options.compose.files {
        let name = path::normalise(file);
        if let Ok(file) = reader.open(&name)
            && seen.insert(file)
        {
            candidates.push((Candidate { path: name, role: Role::Yaml, named: true }, file));
        }
    }
    candidates.sort_by(|a, b| a.0.path.cmp(&b.0.path));
    let is_dockerfile = |(candidate, _): &mut (Candidate, FileId)| {
        lone_dockerfiles::is_dockerfile(path::file_name(&candidate.path))
    };
    let dockerfiles: Vec<String> =
        candidates.extract_if(.., is_dockerfile).map(|(candidate, _)| candidate.path).collect();
    let names = Names::new(roots);
    leftovers::set_aside(&mut candidates, &named, &names, &mut notes);

    let yaml: Vec<(FileId, bool)> =
        candidates.iter().filter(|(c, _)| c.role == Role::Yaml).map(|(c, f)| (*f, c.named)).collect();
    let found = compose::projects(files, &mut reader.sources, &yaml, options.compose);
    for (file, why) in found.skipped {
        notes.add(reader.sources.name(file), false, why);
    }
    for (file, what) in found.used {
        notes.add(reader.sources.name(file), true, what);
    }
    model.deployments =
        found.projects.into_iter().map(|project| docker::deployment(Platform::Compose, project)).collect();
    model.comments = found.comments;

    let of_compose = model.files_of_deployments();
    let rest: Vec<_> = candidates.iter().filter(|(_, file)| !of_compose.contains(file)).cloned().collect();
    open_drop_ins(&mut reader, &rest, &mut notes);
    let of_workflows = workflows::deployments(&mut reader, &candidates, &mut notes);
    let of_ansible = ansible::deployments(&mut reader, &rest, &mut notes);
    for deployment in docker_run::deployments(&mut reader, &rest, &mut notes)
        .into_iter()
        .chain(of_workflows)
        .chain(of_ansible)
    {
        model.deployments.push(deployment);
    }
    let pods = manifests::find(&mut reader, &mut model, &rest, &mut notes);

    let others = processes(&mut reader, &mut model, &names, 0);
    pods::place(&mut reader, &mut model, pods, &mut notes);
    property_files(&mut reader, &mut model, &candidates, &names, &mut notes);
    lookalikes::look(&mut reader, &candidates, &mut notes);
    templates::find(&mut reader, &mut model, &candidates, &names, &mut notes);
    find_unformatted(files, &mut model);
    let (scripts, created) = scripts(&mut reader, &mut model, &rest, &names, &mut notes);
    other_commands::find(&mut reader, &mut model, &candidates);
    embedded::find(&mut reader, &mut model, &candidates, &names, &mut notes);
    strimzi::find(&mut reader, &mut model, &rest, &names, &mut notes);
    let known = model.deployments.len();
    for deployment in lone_dockerfiles::deployments(&mut reader, &model, &dockerfiles, &mut notes) {
        model.deployments.push(deployment);
    }
    processes(&mut reader, &mut model, &names, known);
    strimzi_clients::find(&reader, &mut model, &rest);
    service_links::find(&reader, &mut model, &candidates);
    prove_hosts(&mut model, &scripts);
    dockerfiles::find_copied(&mut reader, &mut model.nodes);
    starts::apply(&mut reader, &mut model, &scripts, &names);
    for node in model.nodes.iter_mut() {
        if let Some(settings) = provider::with_holes(&node.settings) {
            let is_changed = |own: &&Setting| {
                settings.get(own.key()).is_some_and(|new| new.value.as_str() != own.value.as_str())
            };
            node.provided = node.settings.iter().filter(is_changed).cloned().collect();
            node.replace_settings(settings);
        }
    }
    evidence::weigh(&reader, &mut model, &candidates);
    inline_programs::find(&mut model, &others);
    model.places = Places::new(&model);
    network_policies::find(&reader, &mut model, &rest);
    mentions::find(&mut reader, &mut model, others);
    program_files::find(&mut reader, &mut model, &names, &mut notes);
    program_files::open_for_checks(&mut reader);
    own_container::find(&mut reader, &mut model);
    exec::find(&reader, &mut model);
    defaults::apply(&reader, &mut model);
    on_host::find(&mut reader, &mut model, &names);
    script_tools::find(&mut reader, &mut model, &names);
    script_programs::find(&reader, &mut model, &names);
    code::on_host(&mut reader, &mut model, &names);
    connectors::find(&mut reader, &mut model, &names);
    libraries::find(&mut reader, &mut model);
    property_sources::find(&mut reader, &mut model);
    login::find(&mut reader, &mut model, &names);
    misread::find(&mut reader, &mut model, &names);
    spring_topics::find(&mut reader, &mut model);
    spring_code::find(&mut reader, &mut model);
    reporters::find(&mut model);

    model.windows_scripts = line_ends::scripts(files, &reader.sources, &candidates);
    model.absent = absent::find(files, &model, &created);
    model.absent_folders = absent::folders(files, &model);
    absent::open_readmes(&mut reader, &model);
    model.mounted_files = absent::mounted(files, &model);
    let notes = notes.finish();
    model.unread = unread::find(&mut reader, &model, &rest, &notes, options);
    model.drop_ins = reader.drop_ins;
    model.problems = reader.problems;
    model.comments.append(&mut reader.comments);
    let root_name = path::file_name(&names.root);
    let root_name = if matches!(root_name, "" | "." | "..") { "cluster" } else { root_name };
    let mut clusters = grouping::group(&model, &reader.sources, options, root_name);
    assign::assign(&mut model, &mut clusters, files, &reader.sources, &scripts);
    evidence::share(&mut model.nodes, &clusters);
    Loaded { sources: reader.sources, notes, model, clusters }
}

/// Reads the services of the projects from number `first` on. Returns those that are neither a node nor a known client, with their names.
fn processes(
    reader: &mut Reader<'_>,
    model: &mut Model,
    names: &Names,
    first: usize,
) -> Vec<(ProcessRef, String)> {
    let mut others = Vec::new();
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
        let place = names.below_root(&file);
        let folder = path::parent(place);
        for (s, process) in deployment.processes.iter().enumerate() {
            let at = ProcessRef { deployment: p, process: s };
            if deployment.is_kubernetes() && process.template {
                continue;
            }
            let plain = path::join(folder, process.name.as_str());
            let count = taken.entry(plain.clone()).or_insert(0);
            *count += 1;
            // A second service with this name in the folder comes from another file, so the name must say which
            // one.
            let name = if *count == 1 { plain } else { format!("{place}:{}", process.name.as_str()) };
            let (environment, unseen) = invisible::take_out(&process.environment, model.nodes.next());
            let mut read = container::read(reader, deployment, at, &name, &environment);
            let inline = reader.inline.take();
            // A pod whose settings come from elsewhere shows nothing of a node, nor does one with an unknown start script.
            let is_blank = |n: &Node| {
                let is_known =
                    n.image_known || process.words().any(|word| mentions_entrypoint(word.as_str()));
                !is_known || n.incomplete.is_some() && n.settings.get("process.roles").is_none()
            };
            if deployment.is_kubernetes() && read.node.as_ref().is_some_and(is_blank) {
                reader.unread.push(Unread { span: process.name.span(), form: Form::Pod });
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
            if read.node.is_none() && read.client.is_none() && !process.template {
                others.push((at, name));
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
    others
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
        || own.links.iter().any(|(name, _)| nodes.contains(&name.as_str()))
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
