//! Reads releases of Bitnami's Helm chart for Kafka from their values alone, since few repositories contain the chart itself.
//!
//! `find` returns each installation with its merged values, and `generate` builds the objects that Helm would render, with texts
//! that point into the values. These objects are then loaded like rendered manifests. For both, `init` and `setup` simulate the
//! scripts that complete the settings of each pod.

mod by_hand;
mod chart;
mod find;
mod generate;
mod init;
mod intersection;
mod layered_properties;
mod listener_security;
mod listener_settings;
mod listeners;
mod release;
mod role;
mod settings;
mod setup;
mod texts;
mod umbrella;
mod values;

use super::applied::releases::{ReleaseInFiles, ReleaseNameResolver};
use super::installs::{ChartInstall, slips};
use super::kustomize::KustomizeOverlays;
use super::objects::{ChartInput, KubernetesObjects};
use super::workload::WorkloadObject;
use crate::shared::prelude::*;
use kraftlint_model::BitnamiRelease;
use kraftlint_model::kubernetes::applied::ReleaseName;
use kraftlint_reading::budget::Budget;

/// Returns the releases of the chart, and adds their objects and their [`ChartInput`]s to `objects`.
///
/// Records each release in `names`, and logs its files, their comments and the mistakes in its values. If the change uninstalls a
/// release, its files are excluded from `objects` instead.
///
/// `rendered_charts` has each `Chart.yaml` that Helm itself has rendered. The objects of those charts exist already.
pub(super) fn read_releases(
    reader: &mut Reader<'_>,
    candidates: &[(Candidate, FileId)],
    rendered_charts: &HashSet<FileId>,
    overlays: &KustomizeOverlays,
    objects: &mut KubernetesObjects,
    budget: &Budget,
    names: &mut ReleaseNameResolver<'_>,
) -> Vec<BitnamiRelease> {
    let installs = find::find_installs(reader, candidates, overlays, objects);
    let earlier_inputs: HashSet<FileId> =
        objects.generated.iter().flat_map(|set| set.inputs.clone()).collect();
    let mut logged_files = HashSet::default();
    let mut releases = Vec::new();
    for mut install in installs {
        let Some(ReleaseName { name, namespace }) = resolve_name(reader, &install, names) else {
            // The change uninstalls the release, so the values that it leaves behind are not applied.
            objects.exclude_files(&install.files.iter().copied().collect());
            continue;
        };
        (install.name, install.namespace) = (name, namespace);
        install.is_rendered = rendered_charts.contains(&install.place.file);
        install.uses_passwords = reader.options.is_compared;
        slips::record_for_install(reader, &install);

        let mut release = release::describe(&install);
        if install.is_rendered {
            // Helm has already produced the objects, so none are missing.
            release.missing_input = None;
        } else if release.has_all_values() {
            generate::add_objects(reader, &install, &mut release, objects, budget);
        }

        for &file in install.files.iter().filter(|file| logged_files.insert(**file)) {
            reader.log.note(reader.sources.name(file), true, "a release of Bitnami's chart, or its values");
            // The comments of manifests and of the inputs of earlier generated objects are collected elsewhere.
            let has_only_values = objects.written_in(file).is_empty() && install.value_files.contains(&file);
            if has_only_values && !earlier_inputs.contains(&file) {
                reader.log.comments.extend(reader.yaml(file).comments().to_vec());
            }
        }

        if let (Some(folder), Some(&newest)) = (&release.folder, release.versions.last()) {
            let input =
                ChartInput { version: install.version, newest_version: newest, values: install.values };
            objects.chart_inputs.insert(folder.clone(), input);
        }
        releases.push(release);
    }
    releases
}

/// Returns the name and namespace to generate the objects with, or `None` if the change removes the release but leaves its values.
fn resolve_name(
    reader: &Reader<'_>,
    install: &ChartInstall,
    names: &mut ReleaseNameResolver<'_>,
) -> Option<ReleaseName> {
    let installer = install.installer();
    let installing_file = [install.place.file];
    let release = ReleaseInFiles {
        // For a dependency, `place` is in the `Chart.yaml` of the umbrella chart.
        chart: install.parent_key.is_some().then_some(install.place.file),
        values: if install.value_files.is_empty() { &installing_file } else { &install.value_files },
        umbrella_key: install.parent_key.clone(),
        installer: installer.as_ref(),
        explicit_name: ReleaseName { name: install.name.clone(), namespace: install.namespace.clone() },
    };
    names.resolve(reader, &release)
}

/// Applies the effects of the chart's start scripts to the main process of a pod, if the workload comes from the chart.
pub(super) fn apply_start_scripts<'m>(workload: &'m WorkloadObject<'m>, process: &mut Process) {
    let ordinal = process.instance.ordinal.and_then(|ordinal| ordinal.try_into().ok());
    init::mount_server_properties(workload, ordinal, process);
    setup::export_variables(ordinal, process);
}
