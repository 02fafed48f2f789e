//! Builds each overlay that deploys Kafka with Kustomize, and reads the objects that Kustomize prints.

use super::super::charts::{ChartFolders, files_deploy_kafka};
use super::super::kustomize::{HARMLESS_KEYS, referenced_paths};
use super::super::objects::{self, GeneratedObjects, KubernetesObjects, is_kustomization};
use super::jobs::RenderTools;
use super::overlay_copy::OverlayCopy;
use super::overlay_patches::OverlayPatches;
use super::{RenderResults, empty_object_set, split_documents, trace_overlay};
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;
use crate::shared::yaml::value::YamlValue;
use kraftlint_model::{Variant, VariantKind};
use kraftlint_reading::source::native;

/// The annotation in which Kustomize names the file that an object came from.
const ORIGIN_ANNOTATION: &str = "config.kubernetes.io/origin";

/// Returns the objects of each overlay that could be built, and adds the failures to `results`.
pub(super) fn render(
    reader: &mut Reader<'_>,
    tools: &mut RenderTools<'_>,
    objects: &KubernetesObjects,
    charts: &ChartFolders,
    results: &mut RenderResults,
) -> Vec<GeneratedObjects> {
    let kafka_chart_names = charts.kafka_charts().map(|chart| path::file_name(&chart.folder)).collect();
    let mut overlays = Vec::new();
    for (folder, root) in outermost_kustomizations(&reader.sources, objects) {
        let Some(anchor) = find_anchor(root) else { continue };
        let mut overlay = OverlayCopy::collect(reader, &folder);
        if only_lists_manifests(&overlay, root) || !deploys_kafka(reader, &overlay, &kafka_chart_names) {
            continue;
        }
        match overlay.refusal.take() {
            Some(reason) => results.add_failure(anchor, "overlay", reason, &overlay.files),
            None => overlays.push((overlay, anchor)),
        }
    }

    let outcomes = tools.run(&overlays, |(overlay, _)| overlay.job(&reader.sources));
    let mut object_sets = Vec::new();
    for ((overlay, anchor), outcome) in overlays.iter().zip(outcomes) {
        match outcome {
            Ok(output) => object_sets.push(read_output(reader, overlay, anchor.file, &output)),
            Err(reason) => results.add_failure(*anchor, "overlay", reason, &overlay.files),
        }
    }
    object_sets
}

/// Returns the folder and contents of each kustomization that is neither included by another one nor a Component.
fn outermost_kustomizations<'o>(
    sources: &Sources,
    objects: &'o KubernetesObjects,
) -> Vec<(String, &'o YamlValue)> {
    let mut kustomizations = Vec::new();
    let mut folders = HashSet::default();
    for object in objects.applied_as_written() {
        let name = sources.name(object.file());
        if is_kustomization(name) && folders.insert(path::parent(name)) {
            kustomizations.push((path::parent(name).to_owned(), &object.root));
        }
    }

    let mut included = HashSet::default();
    for (folder, root) in &kustomizations {
        included.extend(referenced_paths(folder, root).into_iter().filter(|entry| entry != folder));
    }
    kustomizations.retain(|(folder, root)| !included.contains(folder) && root.str("kind") != "Component");
    kustomizations
}

/// Returns the location for findings about a whole overlay: its first key other than `apiVersion` and `kind`.
fn find_anchor(root: &YamlValue) -> Option<Span> {
    let (key, _) = root.entries().iter().find(|(key, _)| !matches!(key.as_str(), "apiVersion" | "kind"))?;
    Some(key.span())
}

/// Returns `true` if the overlay includes no other kustomization and changes no container, so that it can be read without Kustomize.
fn only_lists_manifests(overlay: &OverlayCopy, root: &YamlValue) -> bool {
    overlay.kustomizations.len() == 1
        && root.entries().iter().all(|(key, _)| HARMLESS_KEYS.contains(&key.as_str()))
}

/// Returns `true` if the overlay defines Kafka nodes, or installs a chart that does.
fn deploys_kafka(reader: &Reader<'_>, overlay: &OverlayCopy, kafka_chart_names: &HashSet<&str>) -> bool {
    files_deploy_kafka(reader, &overlay.files)
        || overlay.files.iter().any(|file| installs_kafka_chart(reader, *file, kafka_chart_names))
}

/// Returns `true` if `file` has a line such as `chart: kafka`, or a `chart` or `path` that ends in one of the `kafka_chart_names`.
fn installs_kafka_chart(reader: &Reader<'_>, file: FileId, kafka_chart_names: &HashSet<&str>) -> bool {
    let mut pairs =
        kafka_signs::lines(reader.sources.file(file).bytes()).filter_map(|line| line.key_and_value());
    pairs.any(|(key, value)| match key {
        "chart" if kafka_signs::is_server_chart_or_image(value) => true,
        "chart" | "path" => !value.is_empty() && kafka_chart_names.contains(path::file_name(value)),
        _ => false,
    })
}

/// Returns the objects in Kustomize's `output`. `overlay_file` is the kustomization that was built.
fn read_output(
    reader: &mut Reader<'_>,
    overlay: &OverlayCopy,
    overlay_file: FileId,
    output: &str,
) -> GeneratedObjects {
    let layout = overlay.layout(&reader.sources);
    let files_by_copy_path: HashMap<String, FileId> =
        overlay.files.iter().map(|file| (layout.path_in_copy(reader.sources.name(*file)), *file)).collect();
    let patches = OverlayPatches::collect(reader, &overlay.kustomizations, &overlay.resources);

    let variant = Variant::new(VariantKind::Overlay, &overlay.folder, overlay_file, overlay.files.clone());
    let mut generated = empty_object_set(variant);
    for document in split_documents(output) {
        let base_file = annotated_origin(document, &files_by_copy_path);
        let file = reader.sources.add_rendered(base_file.unwrap_or(overlay_file), document);
        let objects = objects::read_rendered_objects(&reader.sources, file);
        let origins = objects
            .iter()
            .flat_map(|object| trace_overlay::origins(&patches, object, base_file, overlay_file))
            .collect();
        reader.sources.set_origins(file, Some(overlay_file), origins);
        generated.objects.extend(objects);
    }
    generated
}

/// Returns the file that the [`ORIGIN_ANNOTATION`] of `document` names.
fn annotated_origin(document: &str, files_by_copy_path: &HashMap<String, FileId>) -> Option<FileId> {
    let (_, annotation) = document.rsplit_once(ORIGIN_ANNOTATION)?;
    // The file is in the first two lines of the value: under `path` for a manifest, and under `configuredIn` for a generator.
    let mut fields = annotation.lines().skip(1).take(2).filter_map(|line| line.split_once(": "));
    fields.find_map(|(_, value)| {
        files_by_copy_path.get(&native::with_slashes(value.trim_matches(['"', '\'']))).copied()
    })
}
