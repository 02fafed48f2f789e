//! That compose files are started as they were read: these together and in this order, and the others each alone.

use super::settings::{no_others, text_of_client};
use crate::shared::prelude::*;
use crate::shared::search::Search;
use model::doubts::{About, Doubt, Doubts, Program, Target};
use model::{Clusters, DeploymentRef, Platform, is_finished};
use reading::compose;

const SETTLE: &str = "Name the files with -f, or in a [[project]] in kraftlint.toml.";

/// The projects that a command puts on top of other files, each with those files.
type Parts = HashMap<DeploymentRef, Vec<FileId>>;

pub(super) fn find(search: &Search<'_>, clusters: &Clusters, doubts: &mut Doubts) {
    let Search { reader, model, .. } = search;
    let is_project = |(_, one): &(DeploymentRef, &Deployment)| matches!(one.platform, Platform::Compose);
    let projects = Vec::from_iter(model.deployments.entries().filter(is_project));
    let has_choice = projects.len() > 1 || reader.amending.len() > 1;
    if !has_choice || !reader.options.compose.files.is_empty() {
        return;
    }

    let commands = compose::started_together(reader.files, &reader.sources);
    let mut companions: HashMap<FileId, Vec<FileId>> = HashMap::default();
    for files in &commands {
        for on_top in files.iter().skip(1) {
            companions.entry(*on_top).or_default().extend(files);
        }
    }

    let mut parts = Parts::default();
    for (at, project) in &projects {
        if let Some(files) = project.files.first().and_then(|file| companions.get(file)) {
            parts.insert(*at, distinct(files.iter().copied().filter(|file| !project.files.contains(file))));
        }
    }
    started_alone(search, clusters, &parts, doubts);

    let commands: HashSet<&[FileId]> = commands.iter().map(Vec::as_slice).collect();
    for (_, project) in projects.iter().filter(|(_, one)| !commands.contains(one.files.as_slice())) {
        merged(reader, project, doubts);
    }
}

/// Two files that each amend the first one may be alternatives, such as those for development and production.
fn merged(reader: &Reader<'_>, project: &Deployment, doubts: &mut Doubts) {
    let later = Vec::from_iter(project.files.iter().copied().filter(|file| reader.amending.contains(file)));
    if later.len() < 2 {
        return;
    }
    let names = Vec::from_iter(project.files.iter().map(|file| path::file_name(reader.sources.name(*file))));
    let text =
        format!("This assumes that Compose gets these files, in this order: {}. {SETTLE}", names.join(", "));
    doubts.add(Doubt::assumed(About::Merged(later.clone()), text), later.into_iter().map(Target::File));
}

/// The `parts` were each read as a project. That is only a guess where the other files have something to add.
fn started_alone(search: &Search<'_>, clusters: &Clusters, parts: &Parts, doubts: &mut Doubts) {
    const WHY: &str = "a command starts its compose file together with others";
    if parts.is_empty() {
        return;
    }
    let Search { reader, model, .. } = search;
    let others =
        |process: Option<ProcessRef>| process.and_then(|at| parts.get(&at.deployment)).into_iter().flatten();
    let may_be_amended = |process: Option<ProcessRef>| {
        let service = process.and_then(|at| model.process(at));
        service.is_some_and(|service| {
            others(process).any(|file| may_define(reader, *file, service.name.as_str()))
        })
    };
    let of_nodes = model.nodes.iter().flat_map(|node| &node.files).copied();
    let with_nodes: HashSet<FileId> = of_nodes.chain(model.unread.iter().map(|one| one.span.file)).collect();
    let may_get_peers = |node: &&Node| {
        may_be_amended(node.process)
            || others(node.process).any(|file| with_nodes.contains(file) || reader.says(*file, &["extends:"]))
    };

    let is_in_part =
        |process: Option<ProcessRef>| process.is_some_and(|at| parts.contains_key(&at.deployment));
    let alone = |name: &str| {
        format!("This assumes that the file of {name} is a project of its own, but {WHY}. {SETTLE}")
    };

    for (at, cluster) in clusters.entries() {
        let nodes = || cluster.nodes.iter().filter_map(|at| model.node(*at));
        if let Some(node) = nodes().find(may_get_peers) {
            doubts.add(
                Doubt::assumed(About::AllNodes { is_likely: false }, alone(&node.name)),
                [Target::Cluster(at)],
            );
        }

        let homes: HashSet<DeploymentRef> =
            nodes().filter_map(|node| Some(node.process?.deployment)).collect();
        for client in cluster.clients.iter().filter_map(|at| model.clients.get(*at)) {
            if is_in_part(client.process.filter(|at| !homes.contains(&at.deployment))) {
                doubts.add(Doubt::assumed(About::Together, alone(&client.name)), text_of_client(client));
            }
        }
    }

    for node in model.nodes.iter().filter(|node| may_be_amended(node.process) && !is_finished(model, node)) {
        doubts.add(no_others(Program::Node(node.at), &node.name, WHY), [Target::Node(node.at)]);
    }
    for (at, neighbour) in model.neighbours.iter().enumerate().filter(|(_, one)| may_be_amended(one.process))
    {
        doubts.add(no_others(Program::Neighbour(at), &neighbour.name, WHY), [Target::Text(neighbour.anchor)]);
    }
}

/// May this compose file have a part of the service?
fn may_define(reader: &Reader<'_>, file: FileId, service: &str) -> bool {
    let tree = reader.yaml(file);
    let has_it = |root: &_| {
        let services = tree.get(*root, "services");
        tree.get(*root, "include").is_some()
            || services.is_some_and(|all| tree.get(all.value, service).is_some())
    };
    !tree.problems().is_empty() || tree.documents().iter().any(has_it)
}
