//! Kubernetes. Manifests are decoded into one list of objects (`objects`), also those of charts and overlays (`render`).
//! Those that are applied together (`groups`) become a
//! deployment with typed resources (`deployment`), with one file for each kind of them.
//!
//! A Service may be in the folder next to its pods, unless that is for another stage. A `ConfigMap` may be in any folder if only one
//! has its name.

mod applied;
mod argo;
mod bad_values;
mod bitnami;
pub(crate) mod charts;
pub(crate) mod commands;
mod dependencies;
mod deployment;
mod fixed;
mod groups;
mod installs;
pub(crate) mod kustomization_slips;
pub(crate) mod kustomize;
mod labels;
mod namesakes;
mod nearby_services;
mod network_policies;
pub(crate) mod objects;
pub(crate) mod operators;
mod ordinals;
mod patch_reach;
mod pods;
mod processes;
mod render;
mod replaced;
mod service_links;
mod services;
mod substitution;
mod updates;
mod uses;
mod validation;
mod variables;
mod volumes;
mod workload;

use std::cell::LazyCell;

use super::builds::{ByFolder, ImageBuilds, own_images};
use crate::shared::prelude::*;
use applied::releases::ReleasesInFiles;
use applied::without_kustomize::OtherAppliers;
use charts::ChartFolders;
use commands::DeployToolCalls;
use groups::SharedObjects;
use kraftlint_model::uncertainty::doubts::{DoubtCause, DoubtTarget};
use kraftlint_model::{DoubtAspect, Operator, Platform};
use kraftlint_reading::budget::Budget;
use kustomize::KustomizeOverlays;
use objects::KubernetesObjects;
use operators::release::{InstalledOperators, STRIMZI};
use operators::strimzi_clients;
use render::RenderResults;

/// What later phases need of the manifests.
pub(crate) struct Manifests {
    pub(crate) objects: KubernetesObjects,
    pub(crate) overlays: KustomizeOverlays,
    pub(crate) charts: ChartFolders,
    pub(crate) rendered: RenderResults,
}

/// Adds the deployments in the manifests among the `candidates`, and the nodes that operators make.
pub(crate) fn read(
    reader: &mut Reader<'_>,
    model: &mut Model,
    candidates: &[(Candidate, FileId)],
) -> Manifests {
    let mut objects = KubernetesObjects::decode(reader, candidates);
    let mut ways = applied::routes::find(reader, candidates, &objects, &mut model.applied);
    let dropped = applied::dropped::find(reader, &mut model.applied);
    objects.leave_out(&dropped);
    ways.leave_out(&reader.sources, &dropped);
    let candidates = &Vec::from_iter(candidates.iter().filter(|(_, file)| !dropped.contains(file)).cloned());

    let charts = ChartFolders::find(reader, candidates);
    installs::slips::of_files(reader, &charts.values_files(&reader.sources));
    model.broken_beside_nodes = objects.errors.iter().map(|error| error.span.file).collect();
    model.broken_beside_nodes.retain(|file| !uses::may_be_for_nodes(reader.sources.file(*file).bytes()));

    let mut releases = ReleasesInFiles { ways: &ways, applied: &mut model.applied };
    let mut rendered = render::all(reader, &mut objects, &charts, candidates, &mut releases);
    rendered.inputs.extend(dropped);
    releases.applied.not_rendered = rendered.failed_files(&reader.sources);
    let (written, candidates) = (candidates, &rendered.instead_of_inputs(&reader.sources, candidates));
    let (overlays, commands) =
        (KustomizeOverlays::find(reader, &objects), DeployToolCalls::find(reader, candidates, &objects));
    objects.leave_out(&overlays.patches_without_settings(&objects));
    let replaced_values = overlays.replaced_values(&objects);
    let budget = Budget::default();
    model.bitnami_releases = bitnami::read(
        reader,
        written,
        &rendered.with_bitnami,
        &overlays,
        &mut objects,
        &budget,
        &mut releases,
    );
    model.chart_notes = std::mem::take(&mut rendered.notes);
    model.replaced_values = replaced_values;
    for made in &objects.made {
        let mut variant = made.variant.clone();
        variant.name.clone_from(&made.folder);
        model.variants.made.insert(made.folder.clone(), variant);
    }
    applied::targets::add(&reader.sources, &objects, &ways, &mut model.applied);
    if reader.options.is_compared {
        applied::secrets::add(&reader.sources, &objects, &mut model.applied);
        if reader.options.renderer.is_none() && charts.for_kafka().next().is_some() {
            let installs = installs::find(reader, candidates, &overlays, &objects);
            applied::unread_charts::add(reader, &charts, installs, model);
        }
    }

    let strimzi = InstalledOperators::find(&STRIMZI, reader, candidates, &objects);
    let pods = objects.applied(&reader.sources).filter_map(|(_, object)| object.pod());
    let wanted = own_images(pods.flat_map(|pod| pod.items("spec.containers")).map(|one| one.str("image")));
    let builds = ImageBuilds::find(reader, model, candidates, &wanted, ByFolder::Yes);
    let all = SharedObjects::new(reader, &objects, &overlays, &commands, &builds, &strimzi, &budget);
    let groups = groups::of(&all, &objects);
    let (mut unread, mut left_out) = (Vec::new(), Vec::new());
    let mut deployed = Vec::new();
    for group in &groups {
        let (deployment, admission, mut doubts) = deployment::read(group, &mut unread, &mut left_out);
        let other_name = deployment.maker().and_then(|maker| rendered.other_names.get(maker));
        doubts.extend(other_name.map(|place| DoubtCause::Code.may_change(DoubtAspect::Names, *place)));
        let at = model.deployments.push(Deployment { admission: Some(Box::new(admission)), ..deployment });
        model.doubts.add_all(doubts, [DoubtTarget::Deployment(at)]);
        deployed.push((at, group));
    }
    model.chart_notes.guessed_releases.clone_from(&rendered.guessed_names);
    let others = OtherAppliers::new(reader, &ways, !model.applied.open_deployers.is_empty());
    operators::add(&deployed, &others, model, &mut left_out);
    reader.log.unread.append(&mut unread);
    reader.log.left_out.append(&mut left_out);
    let clusters = model.deployments.iter_mut().flat_map(|deployment| match &mut deployment.platform {
        Platform::Kubernetes(resources) => resources.strimzi.clusters.as_mut_slice(),
        _ => &mut [],
    });
    strimzi_clients::add(reader, &objects, candidates, clusters.collect());
    Manifests { objects, overlays, charts, rendered }
}

/// The files with the settings and Services of nodes, and those with clients.
fn contributing_files(model: &Model) -> HashSet<FileId> {
    let mut files: HashSet<FileId> = model.clients.iter().map(|client| client.anchor.file).collect();
    for (node, pod) in model.pods() {
        files.extend(node.settings.iter().map(|setting| setting.value.file()));
        files.extend(pod.services.iter().map(|service| service.name.file()));
    }
    let clusters = model.nodes.iter().filter_map(|node| model.strimzi_cluster(node));
    files.extend(clusters.filter_map(|cluster| Some(cluster.operator.as_ref()?.file())));
    files
}

/// Notes the files that gave something to a node, a client or a known program.
pub(crate) fn note_used(reader: &mut Reader<'_>, model: &Model, objects: &KubernetesObjects) {
    let contributing = LazyCell::new(|| contributing_files(model));
    let has_operator = model.nodes.iter().any(|node| node.member.is_some());
    for object in objects.plain() {
        let file = reader.sources.name(object.file());
        if has_operator && operators::kinds::belongs_to_cluster(object) {
            reader.log.note(file, true, "resources for an operator");
        } else if contributing.contains(&object.file()) {
            reader.log.note(file, true, "Kubernetes manifests");
        }
    }

    let nodes = model.nodes.iter().map(|node| (node.process, node.anchor));
    for (process, anchor) in
        nodes.chain(model.neighbours.iter().map(|program| (program.process, program.anchor)))
    {
        if process.is_some_and(|at| model.pod_of(at).is_some()) {
            reader.log.note(reader.sources.name(anchor.file), true, "Kubernetes manifests");
        }
    }
    for node in &model.nodes {
        let what = match node.member.as_ref().map(|member| member.operator) {
            Some(Operator::Strimzi) => "a Strimzi cluster",
            Some(Operator::Confluent) => "a Confluent for Kubernetes cluster",
            None => continue,
        };
        reader.log.note(reader.sources.name(node.anchor.file), true, what);
    }
}
