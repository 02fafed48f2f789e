//! Loads Kubernetes manifests, Helm charts and Kustomize overlays into the model.
//!
//! 1. `objects` decodes the manifests into one list of objects. `render` and `bitnami` add the objects that charts and overlays generate.
//! 2. `grouping` divides the objects into groups that are applied together.
//! 3. `deployment` turns each group into a deployment, and `operators` adds the nodes that operators create.

mod applied;
mod argo;
mod bad_values;
mod bitnami;
mod broken_manifests;
mod canonical;
pub(crate) mod charts;
pub(crate) mod commands;
mod context;
mod dependencies;
mod deployment;
mod duplicate_objects;
mod field_paths;
mod fixed;
mod grouping;
mod groups;
mod identity;
mod installs;
pub(crate) mod kustomization_slips;
pub(crate) mod kustomize;
mod labels;
mod nearby_services;
mod network_policies;
mod node_dependencies;
pub(crate) mod objects;
pub(crate) mod operators;
mod ordinals;
mod pod_volumes;
mod pods;
mod processes;
mod render;
mod schema_violations;
mod script_actions;
mod service_links;
mod service_manifest;
mod services;
mod substitution;
mod updates;
mod used_files;
mod validation;
mod variables;
mod volumes;
mod workload;

use super::builds::{ImageBuilds, InferFromFolderName, custom_image_names};
use crate::shared::prelude::*;
use applied::releases::ReleaseNameResolver;
use applied::routes::ApplyRoutes;
use applied::without_kustomize::NonKustomizeAppliers;
use charts::ChartFolders;
use context::ManifestContext;
use kraftlint_model::uncertainty::doubts::{DoubtCause, DoubtTarget};
use kraftlint_model::{DoubtAspect, Platform};
use kraftlint_reading::budget::Budget;
use kustomize::KustomizeOverlays;
use objects::KubernetesObjects;
use operators::release::{InstalledOperators, STRIMZI};
use render::RenderResults;
use script_actions::ScriptActions;
pub(crate) use used_files::log_used_files;

/// The decoded manifests, overlays and charts, which later phases of loading look up.
pub(crate) struct Manifests {
    pub(crate) objects: KubernetesObjects,
    pub(crate) overlays: KustomizeOverlays,
    pub(crate) charts: ChartFolders,
    pub(crate) rendered: RenderResults,
}

/// Adds to `model` the deployments that the manifests among `candidates` define, and the nodes that operators create.
///
/// Also records the Bitnami releases, the notes about charts, how files are applied, the values that overlays replace, and the
/// manifests that do not parse. Rendered files are added to `reader`.
pub(crate) fn read(
    reader: &mut Reader<'_>,
    model: &mut Model,
    candidates: &[(Candidate, FileId)],
) -> Manifests {
    let mut objects = KubernetesObjects::decode(reader, candidates);
    let mut routes = applied::routes::find_routes(reader, candidates, &objects, &mut model.applied);

    // A file that was applied in the earlier revision, but no longer is, is treated as deleted.
    let dropped = applied::dropped::find_dropped_files(reader, &mut model.applied);
    objects.exclude_files(&dropped);
    routes.remove_appliers_in(&reader.sources, &dropped);
    let written_files =
        Vec::from_iter(candidates.iter().filter(|(_, file)| !dropped.contains(file)).cloned());

    let charts = ChartFolders::find(reader, &written_files);
    installs::slips::record_for_files(reader, &charts.values_files(&reader.sources));
    model.unparsable_manifests = broken_manifests::without_nodes(&reader.sources, &objects);

    // From here on, the output of Helm and Kustomize takes the place of their input.
    let mut release_names = ReleaseNameResolver { routes: &routes, applied: &mut model.applied };
    let mut rendered =
        render::render_charts_and_overlays(reader, &mut objects, &charts, &written_files, &mut release_names);
    rendered.inputs.extend(dropped);
    release_names.applied.not_rendered = rendered.failed_files(&reader.sources);
    let candidates = &rendered.replace_inputs_with_outputs(&reader.sources, &written_files);

    let overlays = KustomizeOverlays::find(reader, &objects);
    let scripts = ScriptActions::find(reader, candidates, &objects);
    objects.exclude_files(&overlays.patches_without_settings(&objects));
    model.replaced_values = overlays.replaced_values(&objects);

    let budget = Budget::default();
    let rendered_charts = &rendered.charts_not_missing_bitnami;
    model.bitnami_releases = bitnami::read_releases(
        reader,
        &written_files,
        rendered_charts,
        &overlays,
        &mut objects,
        &budget,
        &mut release_names,
    );
    model.chart_notes = std::mem::take(&mut rendered.notes);

    let manifests = Manifests { objects, overlays, charts, rendered };
    add_variants(model, &manifests.objects);
    applied::targets::record_placements(&reader.sources, &manifests.objects, &routes, &mut model.applied);
    if reader.options.is_compared {
        add_facts_for_comparison(reader, model, candidates, &manifests);
    }
    add_deployments(reader, model, candidates, &manifests, &routes, &scripts, &budget);
    add_strimzi_clients(reader, model, candidates, &manifests.objects);
    manifests
}

/// Records the overlay or values file behind each set of generated objects.
fn add_variants(model: &mut Model, objects: &KubernetesObjects) {
    for generated in &objects.generated {
        let mut variant = generated.variant.clone();
        variant.name.clone_from(&generated.folder);
        model.variants.generated.insert(generated.folder.clone(), variant);
    }
}

/// Records what only a comparison of two revisions needs: Secrets, and the releases of charts that are not rendered.
fn add_facts_for_comparison(
    reader: &mut Reader<'_>,
    model: &mut Model,
    candidates: &[(Candidate, FileId)],
    manifests: &Manifests,
) {
    let Manifests { objects, overlays, charts, .. } = manifests;
    applied::secrets::record_secrets(&reader.sources, objects, &mut model.applied);

    if reader.options.renderer.is_none() && charts.kafka_charts().next().is_some() {
        let installs = installs::find(reader, candidates, overlays, objects);
        applied::unread_charts::record_releases(reader, charts, installs, model);
    }
}

/// Adds a deployment for each group of objects, and then the nodes that operators create in these deployments.
///
/// Also records their doubts and the guessed release names in `model`, and what was too large to read in the log of `reader`.
fn add_deployments(
    reader: &mut Reader<'_>,
    model: &mut Model,
    candidates: &[(Candidate, FileId)],
    manifests: &Manifests,
    routes: &ApplyRoutes,
    scripts: &ScriptActions,
    budget: &Budget,
) {
    let Manifests { objects, overlays, rendered, .. } = manifests;
    let strimzi = InstalledOperators::find(&STRIMZI, reader, candidates, objects);
    let containers = objects.applied(&reader.sources).flat_map(|(_, object)| object.containers());
    let custom_images = custom_image_names(containers.map(|container| container.str("image")));
    let builds = ImageBuilds::find(reader, model, candidates, &custom_images, InferFromFolderName::Yes);
    let context = ManifestContext::new(reader, objects, overlays, scripts, &builds, &strimzi, budget);
    let groups = grouping::group_objects(&context, objects);

    let (mut unread, mut gaps) = (Vec::new(), Vec::new());
    let mut deployed_groups = Vec::new();
    for group in &groups {
        let (deployment, mut doubts) = deployment::read(group, &mut unread, &mut gaps);
        // A pod name in a chart's values may suggest that the release has another name than the one it was rendered with.
        if let Some(pod_name) =
            deployment.generator_name().and_then(|folder| rendered.mismatched_pod_names.get(folder))
        {
            doubts.push(DoubtCause::Code.may_change(DoubtAspect::Names, *pod_name));
        }

        let deployment_ref = model.deployments.push(deployment);
        model.doubts.add_all(doubts, [DoubtTarget::Deployment(deployment_ref)]);
        deployed_groups.push((deployment_ref, group));
    }
    model.chart_notes.guessed_releases.clone_from(&rendered.guessed_names);

    let has_unknown_paths = !model.applied.deployers_with_unknown_paths.is_empty();
    let other_appliers = NonKustomizeAppliers::new(reader, routes, has_unknown_paths);
    operators::add_resources(&deployed_groups, &other_appliers, model, &mut gaps);
    reader.log.unread.append(&mut unread);
    reader.log.left_out.append(&mut gaps);
}

/// Gives each Strimzi cluster the addresses under which clients in the YAML files refer to it.
fn add_strimzi_clients(
    reader: &mut Reader<'_>,
    model: &mut Model,
    candidates: &[(Candidate, FileId)],
    objects: &KubernetesObjects,
) {
    let clusters = model.deployments.iter_mut().flat_map(|deployment| match &mut deployment.platform {
        Platform::Kubernetes(resources) => resources.strimzi.clusters.as_mut_slice(),
        _ => &mut [],
    });
    operators::strimzi_clients::assign_to_clusters(reader, objects, candidates, clusters.collect());
}
