//! Who applies each workload and each resource of an operator, and to which namespace.

use std::sync::Arc;

use super::super::objects::{ChartInstaller, GeneratedObjects, KubernetesObject, KubernetesObjects};
use super::super::operators::kinds;
use super::super::substitution::is_plain;
use super::routes::{ApplyRoute, ApplyRoutes};
use crate::shared::prelude::*;
use kraftlint_model::kubernetes::applied::{AppliedManifests, ApplyTarget, ManifestApplier, Placement};

pub(crate) fn add(
    sources: &Sources,
    objects: &KubernetesObjects,
    ways: &ApplyRoutes,
    applied: &mut AppliedManifests,
) {
    let mut add = |folder: &str, object: &KubernetesObject, ways: &[ApplyRoute]| {
        if object.pod().is_some() || kinds::is_resource(object) {
            let file = sources.name(sources.template_of(object.file())).to_owned();
            let targets = ways.iter().map(|way| target(object, way)).collect();
            applied.objects.insert((folder.to_owned(), object.title().span()), Placement { file, targets });
        }
    };

    for object in objects.plain() {
        let file = sources.name(object.file());
        add(path::parent(file), object, ways.of(file));
    }

    let mut makers = HashMap::default();
    for made in &objects.made {
        makers.extend(made.variant.outputs.iter().map(|output| (*output, made.variant.file)));
        let ways = of_set(sources, made, ways, &makers);
        for object in &made.objects {
            add(&made.folder, object, &ways);
        }
    }
}

/// `makers` has the kustomization for each file that Kustomize has printed.
fn of_set(
    sources: &Sources,
    made: &GeneratedObjects,
    ways: &ApplyRoutes,
    makers: &HashMap<FileId, FileId>,
) -> Vec<ApplyRoute> {
    if made.installers.is_empty() {
        return ways.of(sources.name(made.variant.file)).to_vec();
    }

    let mut all = Vec::new();
    for installer in &made.installers {
        let file = sources.name(*makers.get(&installer.place.file).unwrap_or(&installer.place.file));
        let own = of_installer(installer, file);
        if !installer.follows_its_file || ways.of(file).is_empty() {
            all.push(own);
            continue;
        }

        for outer in ways.of(file) {
            let by = ManifestApplier {
                deployer: installer.deployer.or(outer.by.deployer),
                ..ManifestApplier::clone(&outer.by)
            };
            let default = [&outer.forced, &own.default, &outer.default].into_iter().find_map(Option::clone);
            all.push(ApplyRoute { by: Arc::new(by), forced: outer.forced.clone(), default });
        }
    }
    all
}

fn of_installer(installer: &ChartInstaller, file: &str) -> ApplyRoute {
    let by = ManifestApplier {
        title: file.to_owned(),
        deployer: installer.deployer,
        ..ManifestApplier::default()
    };
    let default = installer.namespace.as_ref().map(|name| Text::decoded(name, installer.place));
    ApplyRoute { by: Arc::new(by), forced: None, default }
}

fn target(object: &KubernetesObject, way: &ApplyRoute) -> ApplyTarget {
    let namespace = match &way.forced {
        Some(forced) => Some(forced.clone()),
        None if object.root.has("metadata.namespace") => object.root.text("metadata.namespace"),
        None => way.default.clone(),
    };
    let is_known = |name: &Text| !name.as_str().is_empty() && is_plain(name.as_str());
    ApplyTarget { by: Arc::clone(&way.by), namespace: namespace.filter(is_known) }
}
