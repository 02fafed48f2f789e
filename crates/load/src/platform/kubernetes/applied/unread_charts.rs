//! Records how the Kafka charts that are not rendered get installed, so that a plan can notice changed values, names and namespaces.

use super::super::charts::ChartFolders;
use super::super::installs::ChartInstall;
use crate::shared::prelude::*;
use kraftlint_model::kubernetes::applied::{AppliedManifests, ReleaseName};
use kraftlint_reading::source::role_of;

/// Records the release and the values files of each of the `installs`, and an assumption if a release of the earlier revision is gone.
///
/// Only installations of a Kafka chart in the repository are recorded, and only the values files outside the folder of that chart.
pub(crate) fn record_releases(
    reader: &Reader<'_>,
    charts: &ChartFolders,
    installs: Vec<ChartInstall>,
    model: &mut Model,
) {
    // A wrapper around Bitnami's chart is read from its values, even without Helm.
    let bitnami_folders: HashSet<&str> = model
        .bitnami_releases
        .iter()
        .map(|release| path::parent(reader.sources.name(release.place.file)))
        .collect();

    let applied = &mut model.applied;
    for install in installs {
        let Some(folder) =
            install.chart_folders().into_iter().find(|folder| charts.has_kafka_chart_at(folder))
        else {
            continue;
        };
        if bitnami_folders.contains(folder.as_str()) {
            continue;
        }

        let chart_file = path::child(&folder, "Chart.yaml");
        let external_files =
            files_with_values(&reader.sources, &install).filter(|file| !path::is_below(file, &folder));
        applied
            .unread_values
            .entry(chart_file.clone())
            .or_default()
            .extend(external_files.map(str::to_owned));

        let name = ReleaseName { name: install.name, namespace: install.namespace };
        applied.unread_releases.entry(chart_file).or_default().push(name);
    }

    if let Some(earlier) = reader.options.earlier {
        add_assumptions_for_lost_releases(&earlier.model.applied, applied);
    }
}

/// Returns the paths of the files that give `install` its values, except for the installing file if a plan compares that anyway.
///
/// A plan compares scripts and GitOps resources, but not the inline values in a helmfile, an Ansible task or Terraform.
fn files_with_values<'s>(sources: &'s Sources, install: &ChartInstall) -> impl Iterator<Item = &'s str> {
    let installing_file = install.place.file;
    let is_script = role_of(sources.name(installing_file)) == Some(Role::Script);
    let has_uncompared_values = install.has_inline_values && install.deployer.is_none() && !is_script;

    let files = install.files.iter().filter(move |file| **file != installing_file || has_uncompared_values);
    files.map(|file| sources.name(*file))
}

/// Records an assumption for each chart that is still installed, but no longer under one of its earlier names and namespaces.
fn add_assumptions_for_lost_releases(before: &AppliedManifests, after: &mut AppliedManifests) {
    for (chart, old_names) in &before.unread_releases {
        let Some(new_names) = after.unread_releases.get(chart) else { continue };
        if old_names.iter().any(|name| !new_names.contains(name)) {
            after.assumptions.insert(format!(
                "{chart}: this Helm chart was not rendered, and a release of it loses its name or namespace"
            ));
        }
    }
}
