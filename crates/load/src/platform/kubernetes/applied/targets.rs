//! Records what applies each workload and each operator resource, and to which namespace.

use std::sync::Arc;

use super::super::objects::{ChartInstaller, GeneratedObjects, KubernetesObject, KubernetesObjects};
use super::super::operators::kinds;
use super::super::substitution::is_literal;
use super::routes::{ApplyRoute, ApplyRoutes};
use crate::shared::prelude::*;
use kraftlint_model::kubernetes::applied::{AppliedManifests, ApplyTarget, ManifestApplier, Placement};

/// Adds a [`Placement`] to `applied` for each workload and operator resource among the written and generated `objects`.
pub(crate) fn record_placements(
    sources: &Sources,
    objects: &KubernetesObjects,
    routes: &ApplyRoutes,
    applied: &mut AppliedManifests,
) {
    for object in objects.applied_as_written() {
        let file = sources.name(object.file());
        record_placement(sources, path::parent(file), object, routes.for_file(file), applied);
    }

    let mut variant_files = HashMap::default();
    for generated in &objects.generated {
        variant_files
            .extend(generated.variant.outputs.iter().map(|output| (*output, generated.variant.file)));
        let generated_routes = routes_of_generated(sources, generated, routes, &variant_files);
        for object in &generated.objects {
            record_placement(sources, &generated.folder, object, &generated_routes, applied);
        }
    }
}

/// Records the file of `object` and where each of the `routes` applies it, if it is a workload or an operator resource.
fn record_placement(
    sources: &Sources,
    folder: &str,
    object: &KubernetesObject,
    routes: &[ApplyRoute],
    applied: &mut AppliedManifests,
) {
    if object.pod_template().is_some() || kinds::is_operator_resource(object) {
        let file = sources.name(sources.template_of(object.file())).to_owned();
        let targets = routes.iter().map(|route| apply_target(object, route)).collect();
        applied.objects.insert((folder.to_owned(), object.name_text().span()), Placement { file, targets });
    }
}

/// Returns the routes by which the objects of an overlay or a Helm release are applied.
///
/// `variant_files` maps each rendered file to the file that it was rendered for, because an overlay may generate the installer of a chart.
fn routes_of_generated(
    sources: &Sources,
    generated: &GeneratedObjects,
    routes: &ApplyRoutes,
    variant_files: &HashMap<FileId, FileId>,
) -> Vec<ApplyRoute> {
    if generated.installers.is_empty() {
        return routes.for_file(sources.name(generated.variant.file)).to_vec();
    }

    let mut generated_routes = Vec::new();
    for installer in &generated.installers {
        let file = sources.name(*variant_files.get(&installer.place.file).unwrap_or(&installer.place.file));
        let direct_route = installer_route(installer, file);
        if !installer.inherits_namespace || routes.for_file(file).is_empty() {
            generated_routes.push(direct_route);
            continue;
        }

        // The release goes to the namespace that its installer, such as a HelmRelease, is itself applied to.
        for outer in routes.for_file(file) {
            let applier = ManifestApplier {
                deployer: installer.deployer.or(outer.applier.deployer),
                ..ManifestApplier::clone(&outer.applier)
            };
            let namespace = outer
                .forced_namespace
                .as_ref()
                .or(direct_route.default_namespace.as_ref())
                .or(outer.default_namespace.as_ref());
            generated_routes.push(ApplyRoute {
                applier: Arc::new(applier),
                forced_namespace: outer.forced_namespace.clone(),
                default_namespace: namespace.cloned(),
            });
        }
    }
    generated_routes
}

/// Returns the route for a chart that the `installer` in `file` installs directly.
fn installer_route(installer: &ChartInstaller, file: &str) -> ApplyRoute {
    let applier = ManifestApplier {
        title: file.to_owned(),
        deployer: installer.deployer,
        ..ManifestApplier::default()
    };
    let default_namespace = installer.namespace.as_ref().map(|name| Text::decoded(name, installer.place));
    ApplyRoute { applier: Arc::new(applier), forced_namespace: None, default_namespace }
}

/// Returns where `route` applies `object`. A namespace that is empty, or contains a variable or a template tag, is unknown.
fn apply_target(object: &KubernetesObject, route: &ApplyRoute) -> ApplyTarget {
    let namespace = match &route.forced_namespace {
        Some(forced) => Some(forced.clone()),
        None if object.root.has("metadata.namespace") => object.root.text("metadata.namespace"),
        None => route.default_namespace.clone(),
    };
    let is_known = |name: &Text| !name.as_str().is_empty() && is_literal(name.as_str());
    ApplyTarget { applier: Arc::clone(&route.applier), namespace: namespace.filter(is_known) }
}
