//! The files that count for a plan. A `.env` that only has the password of a database is not one of them.

use std::collections::BTreeSet;
use std::sync::Arc;

use kraftlint_knowledge::kafka::cluster_id::{IdSource, IdValue};
use kraftlint_model::diff::node_inputs::{InputContent, InputParts};
use kraftlint_model::{Model, Node, Process};
use kraftlint_reading::compose::sets_project_name;
use kraftlint_reading::container::MountSource;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::sort::distinct;
use kraftlint_reading::source::{FileId, Sources};
use kraftlint_reading::text::Text;

/// The names of the files from which nodes and topics get something. Those behind a mount may not exist.
pub(super) fn of(model: &Model, sources: &Sources) -> BTreeSet<String> {
    of_nodes(&Vec::from_iter(&model.nodes), model, sources)
}

/// Like [`of`], without the files that only other nodes than these use.
pub(crate) fn of_nodes(nodes: &[&Node], model: &Model, sources: &Sources) -> BTreeSet<String> {
    let mut read: BTreeSet<FileId> = model.topics.iter().map(|topic| topic.span.file).collect();
    let mut names = BTreeSet::new();
    for node in nodes {
        let process = model.process_of(node);
        read.insert(node.anchor.file);
        read.extend(&node.files);

        for value in values(node).chain(process.into_iter().flat_map(container_values)) {
            read.extend(files_of(value));
            if let Some(process) = process {
                names.extend(paths_in(value).filter_map(|path| process.host_path_of(path)));
            }
        }
    }

    for content in inputs(nodes) {
        match content {
            InputContent::Values(values) => read.extend(values.iter().flat_map(files_of)),
            InputContent::Text(text) => read.extend(files_of(text)),
            InputContent::File(file) => _ = names.insert(file.name.clone()),
            _ => {}
        }
    }

    for file in read {
        let origins = sources.file(file).rendering().into_iter().flat_map(|rendering| &rendering.origins);
        let files = distinct(origins.map(|origin| origin.source.file).chain([file]));
        names.extend(files.into_iter().map(|file| sources.name(file).to_owned()));
    }
    names
}

/// The env files that name the Compose project of a node, and so its volumes.
pub(super) fn naming_projects(model: &Model, sources: &Sources) -> BTreeSet<String> {
    let projects = model.nodes.iter().filter_map(|node| model.deployment_of(node.process));
    let files =
        distinct(projects.flat_map(|project| &project.env_files)).into_iter().map(|file| sources.file(*file));
    files.filter(|file| sets_project_name(file.content())).map(|file| file.name().to_owned()).collect()
}

fn files_of(value: &Text) -> impl Iterator<Item = FileId> {
    value.slice().spans().into_iter().map(|span| span.file)
}

/// All else that a plan compares. What nodes share comes once.
fn inputs<'m>(nodes: &[&'m Node]) -> Vec<&'m InputContent> {
    let mut open: Vec<&InputParts> = nodes.iter().map(|node| &node.inputs).collect();
    let (mut all, mut seen) = (Vec::new(), HashSet::default());
    while let Some(parts) = open.pop() {
        for part in parts.values() {
            if let InputContent::Object(inner, _) | InputContent::Shared(inner) = &part.content
                && seen.insert(Arc::as_ptr(inner))
            {
                open.push(inner);
            }
            all.push(&part.content);
        }
    }
    all
}

fn values(node: &Node) -> impl Iterator<Item = &Text> {
    let ids = node.cluster_ids.iter().filter_map(|id| match &id.value {
        // What a disk has stored is not part of a change.
        IdValue::Known(text) if id.source != IdSource::Meta => Some(text),
        _ => None,
    });
    node.settings.iter().map(|setting| &setting.value).chain(ids)
}

fn container_values(process: &Process) -> impl Iterator<Item = &Text> {
    let variables = process.environment.iter().filter_map(|variable| variable.value.as_ref());
    let targets = process.mounts.iter().map(|mount| &mount.target);
    let disks = process.mounts.iter().filter_map(|mount| match &mount.source {
        MountSource::Bind(name, _) | MountSource::Volume(name) => Some(name),
        _ => None,
    });
    variables.chain(targets).chain(disks).chain(&process.image)
}

/// The absolute paths in a value, also in options such as `-Dname=/path`.
fn paths_in(value: &Text) -> impl Iterator<Item = &str> {
    value.as_str().split([' ', '=', '"']).filter(|word| word.starts_with('/'))
}
