//! Collects the commands and Kubernetes objects that deploy Kafka, without the parts that are harmless or compared elsewhere.
//!
//! kraftlint does not model what these tools do. If any remaining part differs between two revisions, the plan is uncertain.

mod call_graph;
mod classify;
mod commands;
mod env_files;
mod object_fields;
mod objects;
mod paths;
mod variables;
mod words;

use std::collections::BTreeMap;

use super::files::InputOpener;
use crate::platform::kubernetes::objects::KubernetesObjects;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::OPERATOR_KINDS;
use kraftlint_model::Platform;
use kraftlint_model::diff::node_inputs::{InputPart, InputParts, TakesEffect};

/// Returns a part for each file or folder that takes part in deploying Kafka, by its path.
pub(super) fn collect(
    opener: &InputOpener<'_>,
    model: &Model,
    objects: &KubernetesObjects,
    candidates: &[(Candidate, FileId)],
) -> InputParts {
    let mut kafka_files = files_defining_kafka(&opener.reader.sources, model, objects);

    let mut parts_by_path: BTreeMap<String, InputParts> = BTreeMap::new();
    objects::add_deploying_objects(opener, model, objects, &mut kafka_files, &mut parts_by_path);
    commands::add_deploying_commands(opener, model, candidates, &kafka_files, &mut parts_by_path);
    add_services_without_image(model, &mut parts_by_path);
    parts_by_path.into_iter().map(|(path, parts)| (path, InputPart::shared(parts))).collect()
}

/// Adds the services that have neither an image nor a build, in the Compose projects with nodes.
///
/// Compose refuses to start such a project, but no rule reports that if another file may provide the image.
fn add_services_without_image(model: &Model, parts_by_path: &mut BTreeMap<String, InputParts>) {
    for (project_ref, project) in model.deployments.entries() {
        if !matches!(project.platform, Platform::Compose) || model.nodes_of(project_ref).next().is_none() {
            continue;
        }
        for service in
            project.processes.iter().filter(|service| service.image.is_none() && service.build.is_none())
        {
            let part = InputPart::value(service.name.clone(), TakesEffect::NoRestart);
            let parts = parts_by_path.entry(project.folder.clone()).or_default();
            parts.insert(format!("the service {}", service.name), part);
        }
    }
}

/// Returns the files that define a node, its settings or Services, a topic or a user, including those that could not be read.
///
/// A rendered file is replaced by its template. The nearest `Chart.yaml` above each file is included.
fn files_defining_kafka(sources: &Sources, model: &Model, objects: &KubernetesObjects) -> HashSet<FileId> {
    let mut files = Vec::from_iter(model.unread_deployments.iter().map(|unread| unread.span.file));
    for node in &model.nodes {
        files.push(node.anchor.file);
        files.extend(&node.files);
        files.extend(node.settings.iter().map(|setting| setting.value.file()));
        files.extend(model.variant_of(node).map(|variant| variant.file));
    }
    for (_, pod) in model.pods() {
        files.extend(pod.services.iter().map(|service| service.name.file()));
    }
    for release in &model.bitnami_releases {
        files.push(release.place.file);
    }
    for object in &objects.written {
        if OPERATOR_KINDS.contains(&object.kind.as_str())
            || object.is_kind("KafkaTopic")
            || object.is_kind("KafkaUser")
        {
            files.push(object.file());
        }
    }

    let mut files: HashSet<FileId> = files.into_iter().map(|file| sources.template_of(file)).collect();
    // Deployment tools refer to the folder of a chart, not to its templates, so `Chart.yaml` is added for those.
    for file in files.clone() {
        let mut folders = path::folders_above(sources.name(file));
        files.extend(folders.find_map(|folder| sources.find(&path::child(folder, "Chart.yaml"))));
    }
    files
}
