//! Collects whatever deploys Kafka, without the parts that are harmless or compared elsewhere.
//!
//! Nothing here imitates these tools. If anything differs between two revisions, the plan is uncertain.

mod commands;
mod objects;
mod variables;
mod words;

use std::collections::BTreeMap;

use super::files::InputOpener;
use crate::platform::kubernetes::objects::KubernetesObjects;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::OPERATOR_KINDS;
use kraftlint_model::Platform;
use kraftlint_model::diff::node_inputs::{InputPart, InputParts, TakesEffect};

pub(super) fn find(
    opener: &InputOpener<'_>,
    model: &Model,
    all: &KubernetesObjects,
    candidates: &[(Candidate, FileId)],
) -> InputParts {
    let mut deployed = files_of_kafka(&opener.reader.sources, model, all);

    let mut by_path: BTreeMap<String, InputParts> = BTreeMap::new();
    objects::add(opener, model, all, &mut deployed, &mut by_path);
    commands::add(opener, model, candidates, &deployed, &mut by_path);
    add_services_without_image(model, &mut by_path);
    by_path.into_iter().map(|(path, parts)| (path, InputPart::shared(parts))).collect()
}

/// Compose refuses a project if any service lacks an image. No rule says so if another file may give it one.
fn add_services_without_image(model: &Model, found: &mut BTreeMap<String, InputParts>) {
    for (at, project) in model.deployments.entries() {
        if !matches!(project.platform, Platform::Compose) || model.nodes_of(at).next().is_none() {
            continue;
        }
        for service in project.processes.iter().filter(|one| one.image.is_none() && one.build.is_none()) {
            let part = InputPart::value(service.name.clone(), TakesEffect::NoRestart);
            found
                .entry(project.folder.clone())
                .or_default()
                .insert(format!("the service {}", service.name), part);
        }
    }
}

/// The files that define a node, a topic or a user, whether they were read or not.
fn files_of_kafka(sources: &Sources, model: &Model, objects: &KubernetesObjects) -> HashSet<FileId> {
    let mut files = Vec::from_iter(model.unread.iter().map(|unread| unread.span.file));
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
    for object in &objects.all {
        if OPERATOR_KINDS.contains(&object.kind.as_str()) || object.is("KafkaTopic") || object.is("KafkaUser")
        {
            files.push(object.file());
        }
    }

    let mut files: HashSet<FileId> = files.into_iter().map(|file| sources.template_of(file)).collect();
    // Deployers and commands name the folder of a chart, and not its templates.
    for file in files.clone() {
        let mut folders = path::folders_above(sources.name(file));
        files.extend(folders.find_map(|folder| sources.find(&path::child(folder, "Chart.yaml"))));
    }
    files
}
