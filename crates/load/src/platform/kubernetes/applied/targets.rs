//! Who applies each workload and each resource of an operator, and to which namespace.

use std::sync::Arc;

use super::super::objects::{Installer, Made, Object, Objects};
use super::super::operators::kinds;
use super::super::substitution::is_plain;
use super::ways::{Way, Ways};
use crate::shared::prelude::*;
use kraftlint_model::kubernetes::applied::{Applied, Applier, Placed, Target};

pub(crate) fn add(sources: &Sources, objects: &Objects, ways: &Ways, applied: &mut Applied) {
    let mut add = |folder: &str, object: &Object, ways: &[Way]| {
        if object.pod().is_some() || kinds::is_resource(object) {
            let file = sources.name(sources.template_of(object.file())).to_owned();
            let targets = ways.iter().map(|way| target(object, way)).collect();
            applied.objects.insert((folder.to_owned(), object.title().span()), Placed { file, targets });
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
fn of_set(sources: &Sources, made: &Made, ways: &Ways, makers: &HashMap<FileId, FileId>) -> Vec<Way> {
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
            let by =
                Applier { deployer: installer.deployer.or(outer.by.deployer), ..Applier::clone(&outer.by) };
            let default = [&outer.forced, &own.default, &outer.default].into_iter().find_map(Option::clone);
            all.push(Way { by: Arc::new(by), forced: outer.forced.clone(), default });
        }
    }
    all
}

fn of_installer(installer: &Installer, file: &str) -> Way {
    let by = Applier { title: file.to_owned(), deployer: installer.deployer, ..Applier::default() };
    let default = installer.namespace.as_ref().map(|name| Text::decoded(name, installer.place));
    Way { by: Arc::new(by), forced: None, default }
}

fn target(object: &Object, way: &Way) -> Target {
    let namespace = match &way.forced {
        Some(forced) => Some(forced.clone()),
        None if object.root.has("metadata.namespace") => object.root.text("metadata.namespace"),
        None => way.default.clone(),
    };
    let is_known = |name: &Text| !name.as_str().is_empty() && is_plain(name.as_str());
    Target { by: Arc::clone(&way.by), namespace: namespace.filter(is_known) }
}
