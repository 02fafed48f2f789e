//! Finds the charts that Kubernetes resources install: those of Flux, Argo CD, K3s and Kustomize.

use super::super::argo;
use super::super::kustomize::KustomizeOverlays;
use super::super::objects::{KubernetesObject, KubernetesObjects};
use super::flux::{self, FluxReferences};
use super::install::ChartInstall;
use super::installed_chart::InstalledChart;
use super::tree::key_span;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;

/// The kinds of resources that may install a chart.
const INSTALLER_KINDS: [&str; 5] =
    ["HelmRelease", "HelmChart", "ApplicationSet", "Application", "Kustomization"];

/// The kinds of resources from which a Flux `HelmRelease` may get its chart or its values.
const REFERENCED_KINDS: [&str; 5] =
    ["HelmRepository", "OCIRepository", "GitRepository", "ConfigMap", "Secret"];

/// Returns the chart installations that `objects` declare.
pub(super) fn find(
    reader: &mut Reader<'_>,
    overlays: &KustomizeOverlays,
    objects: &KubernetesObjects,
) -> Vec<ChartInstall> {
    // The folder names are copied, because `reader` is borrowed mutably below to open values files.
    let handwritten: Vec<(String, &KubernetesObject)> = objects
        .applied_as_written()
        .filter(|object| INSTALLER_KINDS.iter().chain(&REFERENCED_KINDS).any(|kind| object.is_kind(kind)))
        .map(|object| (path::parent(reader.sources.name(object.file())).to_owned(), object))
        .collect();
    let mut with_folders =
        Vec::from_iter(handwritten.iter().map(|(folder, object)| (folder.as_str(), *object)));
    for generated in &objects.generated {
        with_folders.extend(generated.objects.iter().map(|object| (generated.folder.as_str(), object)));
    }
    let references = FluxReferences::new(&with_folders);

    let mut installs = Vec::new();
    for (folder, object) in with_folders {
        for mut install in installs_of_object(reader, &references, folder, object) {
            add_installer_details(&mut install, object, overlays);
            installs.push(install);
        }
    }
    installs
}

fn installs_of_object<'o>(
    reader: &mut Reader<'_>,
    references: &FluxReferences<'o>,
    folder: &str,
    object: &'o KubernetesObject,
) -> Vec<ChartInstall> {
    let root = &object.root;
    match object.kind.as_str() {
        "HelmRelease" => Vec::from_iter(flux::read_release(reader, references, folder, object)),
        "Application" => read_argo_application(reader, folder, root),
        "ApplicationSet" => read_argo_application(reader, folder, root.lookup("spec.template")),
        "HelmChart" => Vec::from_iter(read_k3s_chart(folder, object)),
        "Kustomization" => {
            let charts = root.items("helmCharts").iter();
            charts.filter_map(|entry| read_kustomize_chart(reader, folder, root, entry)).collect()
        }
        _ => Vec::new(),
    }
}

/// Records how `object` deploys the chart, and whether a patch or a syntax error may hide some of its values.
fn add_installer_details(
    install: &mut ChartInstall,
    object: &KubernetesObject,
    overlays: &KustomizeOverlays,
) {
    let is_kustomization = object.is_kind("Kustomization");
    // Without `targetNamespace`, Flux installs the chart into the namespace of the HelmRelease.
    let is_release_without_target = object.is_kind("HelmRelease") && !object.root.has("spec.targetNamespace");
    install.deployer = object.deployer();
    install.inherits_namespace = is_kustomization || is_release_without_target;

    // For a kustomization, `read_kustomize_chart` has already looked for patches.
    if is_kustomization || install.unreadable_values.is_some() {
        return;
    }

    let overlay =
        overlays.including_files([object.file()]).into_iter().find(|overlay| overlay.may_edit(object));
    let patches = overlay.and_then(|overlay| overlay.first_change);
    install.unreadable_values = patches.or(object.has_syntax_error.then(|| object.kind.span()));
}

fn read_argo_application(
    reader: &mut Reader<'_>,
    folder: &str,
    application: &YamlValue,
) -> Vec<ChartInstall> {
    let sources = argo::sources(application);
    sources.iter().filter_map(|source| read_argo_source(reader, folder, application, source)).collect()
}

/// Reads one source of an Argo CD application, if it is Bitnami's chart or has a `path`.
fn read_argo_source(
    reader: &mut Reader<'_>,
    folder: &str,
    application: &YamlValue,
    source: &YamlValue,
) -> Option<ChartInstall> {
    let repository = source.text("repoURL")?;
    let chart = match InstalledChart::from_repository(repository.as_str(), source.str("chart")) {
        Some(chart) => chart,
        None => InstalledChart::Local(source.text("path")?.as_str().to_owned()),
    };
    let helm = source.lookup("helm");
    let name = match helm.str("releaseName") {
        "" => application.str("metadata.name"),
        name => name,
    };
    let span = source.span("chart").unwrap_or(repository.span());
    let mut install = ChartInstall::new(chart, span, folder)
        .with_release_name(name, application.str("spec.destination.namespace"));
    install.version = source.text("targetRevision");
    install.is_synced_by_argo = true;

    for file in helm.texts("valueFiles") {
        install.add_file_by_path(reader, folder, &argo_values_path(source, &file));
    }
    // Argo CD ignores `values` if there is a `valuesObject`.
    let values_key = if helm.has("valuesObject") { "valuesObject" } else { "values" };
    install.add_values(helm.lookup(values_key));
    install.set_entries(helm.items("parameters"));
    // These entries have a `path` instead of a `value`, so their values become unknown.
    install.set_entries(helm.items("fileParameters"));
    install.anchor = key_span(helm, values_key).unwrap_or(install.anchor);
    Some(install)
}

/// Returns the path of an entry in `valueFiles`.
///
/// The entry is relative to the `path` of a local chart, unless it refers to another source, as `$values/kafka.yaml` does.
fn argo_values_path(source: &YamlValue, file: &Text) -> Text {
    let is_in_local_chart = !file.as_str().starts_with('$') && !source.has("chart");
    let prefix = if is_in_local_chart { format!("{}/", source.str("path")) } else { String::new() };
    let mut path = Text::decoded(prefix, file.span());
    path.push(file.slice());
    path
}

/// Reads a `HelmChart` of K3s, if it installs Bitnami's chart.
fn read_k3s_chart(folder: &str, object: &KubernetesObject) -> Option<ChartInstall> {
    let spec = object.root.lookup("spec");
    let chart = InstalledChart::resolve(spec.str("repo"), spec.str("chart"))?;
    if chart != InstalledChart::Bitnami {
        return None;
    }

    let mut install = ChartInstall::new(chart, spec.span("chart")?, folder)
        .with_release_name(object.name(), spec.str("targetNamespace"));
    install.version = spec.text("version");
    // The Secrets that `valuesSecrets` names are not read, so they may set any value.
    install.unreadable_values = key_span(spec, "valuesSecrets");
    install.add_values(spec.lookup("valuesContent"));
    for (key, value) in spec.pairs("set") {
        install.set(key.slice(), value.slice());
    }
    Some(install)
}

/// Reads an `entry` in the `helmCharts` of a kustomization, if it installs Bitnami's chart.
fn read_kustomize_chart(
    reader: &mut Reader<'_>,
    folder: &str,
    kustomization: &YamlValue,
    entry: &YamlValue,
) -> Option<ChartInstall> {
    let chart = InstalledChart::from_repository(entry.str("repo"), entry.str("name"))?;
    let mut install = ChartInstall::new(chart, entry.span("name")?, folder)
        .with_release_name(entry.str("releaseName"), entry.str("namespace"));
    install.version = entry.text("version");

    if let Some(file) = entry.text("valuesFile") {
        install.add_file_by_path(reader, folder, &file);
    }
    install.add_values(entry.lookup("valuesInline"));
    for file in entry.texts("additionalValuesFiles") {
        install.add_file_by_path(reader, folder, &file);
    }
    // The patches of the kustomization may change any object that the chart renders.
    install.unreadable_values = install.unreadable_values.or_else(|| key_span(kustomization, "patches"));
    Some(install)
}
