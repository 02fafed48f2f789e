//! Works out what each container runs: a Kafka node, a client, a known program or one of Kafka's tools.

mod arguments;
mod claims;
mod client;
mod config_folder;
mod files;
mod guards;
mod invisible;
mod neighbour;
mod node;
mod own_cluster_ids;
mod own_start;
mod preparation;
mod process;
mod program;
mod run;
mod tools;
mod vendor_scripts;
mod view;

use std::sync::Arc;

use crate::shared::prelude::*;
use kraftlint_model::compose::stage::Stages;
use kraftlint_model::{DeploymentRef, Instance, ProcessPhase, PropertyFile};
use kraftlint_reading::compose::ComposeProblem;
use process::ContainerReader;
pub(crate) use process::ContainerResults;

/// Adds what the containers run, in the deployments from number `first` on.
pub(crate) fn read(reader: &mut Reader<'_>, model: &mut Model, first: usize) -> ContainerResults {
    let mut deployments = std::mem::take(&mut model.deployments);
    let first_node = model.nodes.next();
    let mut taken: HashMap<String, usize> = HashMap::default();
    // Most projects have one of each, or more.
    model.nodes.reserve(deployments.len() - first);
    model.clients.reserve(deployments.len() - first);
    taken.reserve(deployments.iter().skip(first).map(|deployment| deployment.processes.len()).sum());
    let mut stage = ContainerReader {
        reader,
        model,
        found: ContainerResults::default(),
        clients: Vec::new(),
        claims: Vec::new(),
    };
    for at in deployments.refs().skip(first) {
        let Some(deployment) = deployments.get_mut(at) else { continue };
        let first_own = stage.model.nodes.next();
        let places = Places::of(stage.reader, stage.model, at, deployment);
        let is_complete = !deployment.problems.iter().any(hides_something);
        stage.claims = claims::weigh(stage.reader, deployment);
        // The first pod of the last workload that has numbered ones, with the name of that workload.
        let mut last: Option<(Arc<Instance>, String)> = None;
        for index in 0..deployment.processes.len() {
            let Some(process) = deployment.processes.get(index) else { continue };
            let (instance, own) =
                (Arc::clone(&process.instance), ProcessRef { deployment: at, process: index });
            if process.is_operated {
                continue;
            }
            let is_main = process.phase == ProcessPhase::Main;
            if is_main
                && let Some((_, name)) = last.as_ref().filter(|(first, _)| first.is_sibling_of(&instance))
            {
                stage.read_further(deployment, own, name, is_complete);
                continue;
            }
            let place = places.own.get(&process.file).unwrap_or(&places.first);
            let plain = path::join(path::parent(place), process.name.as_str());
            let count = taken.entry(plain.clone()).or_insert(0);
            *count += 1;
            // A second service with this name in the folder comes from another file, so the name must say which one.
            let name = if *count == 1 { plain } else { format!("{place}:{}", process.name) };
            if is_main && instance.ordinal.is_some() {
                last = Some((instance, name.clone()));
            }
            stage.read(deployment, own, name, is_complete);
        }
        client::drop_guesses(&mut stage.clients, deployment, stage.model.nodes.since(first_own));
        stage.model.clients.extend(stage.clients.drain(..).map(|(client, _)| client));
    }
    let found = stage.found;
    model.deployments = deployments;
    own_start::forget_shared_ids(reader, &mut model.nodes);
    model.documents.extend(inline_files(model.nodes.since(first_node)));
    found
}

/// The files after which the containers of a deployment are named.
struct Places {
    first: String,
    /// The files that keep their names if a command puts them on top of others.
    own: HashMap<FileId, String>,
}

impl Places {
    fn of(reader: &Reader<'_>, model: &mut Model, at: DeploymentRef, deployment: &Deployment) -> Places {
        let Stages { all, starts, plain_folders, .. } = &mut model.compose.stages;
        let mut in_stage = |file: Option<&FileId>| {
            let plain = place(reader, deployment, file.map_or("", |file| reader.sources.name(*file)));
            let Some(stage) = all.get(&at) else { return plain };
            let folder = path::child(path::parent(&plain), &stage.name).trim_end_matches('/').to_owned();
            plain_folders.insert(folder.clone(), path::parent(&plain).to_owned());
            path::child(&folder, path::file_name(&plain))
        };
        let independent = starts.get(&at).into_iter().flat_map(|starts| &starts.independent);
        Places {
            first: in_stage(deployment.files.first()),
            own: independent.map(|file| (*file, in_stage(Some(file)))).collect(),
        }
    }
}

/// A file of a deployment, below the root. Several hosts may start the same files, so it counts as being in the folder of its host.
fn place(reader: &Reader<'_>, deployment: &Deployment, file: &str) -> String {
    let at_home = deployment
        .home
        .as_deref()
        .or(deployment.maker())
        .map(|home| path::child(home, path::file_name(file)));
    reader.names.below_root(at_home.as_deref().unwrap_or(file)).to_owned()
}

/// The property files inside other files, each of them once: several nodes may mount the same.
fn inline_files(nodes: &[Node]) -> impl Iterator<Item = PropertyFile> {
    let mut seen = HashSet::default();
    nodes.iter().filter_map(move |node| {
        let properties = node.inline_file.as_ref()?;
        let first = properties.properties.first()?.key.span();
        seen.insert(first).then(|| PropertyFile::of_node(first.file, Arc::clone(properties), node.at))
    })
}

/// A problem because of which a service may have more than what was read.
fn hides_something(problem: &ComposeProblem) -> bool {
    match problem {
        ComposeProblem::MissingReference { what, .. } => *what != "env_file",
        ComposeProblem::Syntax { .. }
        | ComposeProblem::NotUtf8 { .. }
        | ComposeProblem::DuplicateKey { .. }
        | ComposeProblem::Unreadable { .. } => true,
        ComposeProblem::NotSeen(gap) => !gap.only_hides_variables(),
        _ => false,
    }
}
