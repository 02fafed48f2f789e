//! Gives each overlay to Kustomize, and reads what it prints.

use super::super::charts::{ChartFolders, deploy_kafka};
use super::super::kustomize::{HARMLESS, entries};
use super::super::objects::{self, GeneratedObjects, KubernetesObjects, is_kustomization};
use super::jobs::RenderTools;
use super::overlay_copy::OverlayCopy;
use super::trace_overlay::OverlayPatches;
use super::{RenderResults, documents};
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;
use crate::shared::yaml::value::YamlValue;
use kraftlint_model::{Variant, VariantKind};
use kraftlint_reading::source::native;

/// The annotation in which Kustomize names the file of an object.
const ORIGIN: &str = "config.kubernetes.io/origin";

/// A set for each overlay that could be built.
pub(super) fn render(
    reader: &mut Reader<'_>,
    tools: &mut RenderTools<'_>,
    objects: &KubernetesObjects,
    charts: &ChartFolders,
    rendered: &mut RenderResults,
) -> Vec<GeneratedObjects> {
    let charts = charts.for_kafka().map(|chart| path::file_name(&chart.folder)).collect();
    let mut overlays = Vec::new();
    for (folder, root) in tops(&reader.sources, objects) {
        let Some(sign) = first_key(root) else { continue };
        let mut overlay = OverlayCopy::collect(reader, &folder);
        if is_mere_list(&overlay, root) || !deploys_kafka(reader, &overlay, &charts) {
            continue;
        }
        match overlay.refusal.take() {
            Some(reason) => rendered.fail(sign, "overlay", reason, &overlay.files),
            None => overlays.push((overlay, sign)),
        }
    }

    let outcomes = tools.run(&overlays, |(overlay, _)| overlay.job(&reader.sources));
    let mut sets = Vec::new();
    for ((overlay, sign), outcome) in overlays.iter().zip(outcomes) {
        match outcome {
            Ok(output) => sets.push(read(reader, overlay, sign.file, &output)),
            Err(reason) => rendered.fail(*sign, "overlay", reason, &overlay.files),
        }
    }
    sets
}

/// The kustomizations that no other one includes, each with its folder.
fn tops<'o>(sources: &Sources, objects: &'o KubernetesObjects) -> Vec<(String, &'o YamlValue)> {
    let mut all = Vec::new();
    let mut folders = HashSet::default();
    for object in objects.plain() {
        let name = sources.name(object.file());
        if is_kustomization(name) && folders.insert(path::parent(name)) {
            all.push((path::parent(name).to_owned(), &object.root));
        }
    }

    let mut included = HashSet::default();
    for (folder, root) in &all {
        included.extend(entries(folder, root).into_iter().filter(|entry| entry != folder));
    }
    all.retain(|(folder, root)| !included.contains(folder) && root.str("kind") != "Component");
    all
}

/// Where a finding about the whole overlay points.
fn first_key(root: &YamlValue) -> Option<Span> {
    let (key, _) = root.entries().iter().find(|(key, _)| !matches!(key.as_str(), "apiVersion" | "kind"))?;
    Some(key.span())
}

/// A mere list of manifests is read as well without a tool.
fn is_mere_list(overlay: &OverlayCopy, root: &YamlValue) -> bool {
    overlay.kustomizations.len() == 1
        && root.entries().iter().all(|(key, _)| HARMLESS.contains(&key.as_str()))
}

/// `charts` has the names of the folders with a chart for Kafka.
fn deploys_kafka(reader: &Reader<'_>, overlay: &OverlayCopy, charts: &HashSet<&str>) -> bool {
    let installs_chart = |file: &FileId| {
        let mut pairs = kafka_signs::lines(reader.sources.file(*file).bytes()).filter_map(|line| line.pair());
        pairs.any(|(key, name)| match key {
            "chart" if kafka_signs::names_server(name) => true,
            "chart" | "path" => !name.is_empty() && charts.contains(path::file_name(name)),
            _ => false,
        })
    };
    deploy_kafka(reader, &overlay.files) || overlay.files.iter().any(installs_chart)
}

/// The objects in the `output`. `own` is the kustomization of the overlay itself.
fn read(reader: &mut Reader<'_>, overlay: &OverlayCopy, own: FileId, output: &str) -> GeneratedObjects {
    let layout = overlay.layout(&reader.sources);
    let files: HashMap<String, FileId> =
        overlay.files.iter().map(|file| (layout.place(reader.sources.name(*file)), *file)).collect();
    let patches = OverlayPatches::new(reader, &overlay.kustomizations, &overlay.resources);

    let mut made =
        super::set(Variant::new(VariantKind::Overlay, &overlay.folder, own, overlay.files.clone()));
    for text in documents(output) {
        let base = origin(text, &files);
        let file = reader.sources.add_rendered(base.unwrap_or(own), text);
        let objects = objects::in_file(&reader.sources, file);
        let origins = objects.iter().flat_map(|object| patches.origins(object, base, own)).collect();
        reader.sources.set_origins(file, Some(own), origins);
        made.objects.extend(objects);
    }
    made
}

/// The file that the annotation of an object names: under `path` for a manifest, and `configuredIn` for a generator.
fn origin(object: &str, files: &HashMap<String, FileId>) -> Option<FileId> {
    let (_, annotation) = object.rsplit_once(ORIGIN)?;
    let mut values = annotation.lines().skip(1).take(2).filter_map(|line| line.split_once(": "));
    values.find_map(|(_, place)| files.get(&native::with_slashes(place.trim_matches(['"', '\'']))).copied())
}
