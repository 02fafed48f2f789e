//! A chart that is not rendered may still get other values, another name or another namespace from those who install it.

use super::super::charts::ChartFolders;
use super::super::installs::ChartInstall;
use crate::shared::prelude::*;
use kraftlint_model::kubernetes::applied::ReleaseName;
use kraftlint_reading::source::role_of;

/// A plan compares commands and deployers by itself, but not a helmfile, a task or Terraform.
fn files_with_values(sources: &Sources, install: &ChartInstall) -> impl Iterator<Item = String> {
    let is_compared = |file: &&FileId| {
        let is_script = role_of(sources.name(**file)) == Some(Role::Script);
        **file == install.place.file
            && (install.deployer.is_some() || is_script || !install.has_inline_values)
    };
    let files = Vec::from_iter(install.files.iter().filter(|file| !is_compared(file)));
    files.into_iter().map(|file| sources.name(*file).to_owned())
}

/// Records its releases, and a doubt if one of the earlier ones is replaced.
pub(crate) fn add(
    reader: &Reader<'_>,
    charts: &ChartFolders,
    installs: Vec<ChartInstall>,
    model: &mut Model,
) {
    let of_bitnami: HashSet<&str> = model
        .bitnami_releases
        .iter()
        .map(|release| path::parent(reader.sources.name(release.place.file)))
        .collect();
    let now = &mut model.applied;
    for install in installs {
        let folder = install.chart_folders().into_iter().find(|folder| charts.is_for_kafka(folder));
        if let Some(folder) = folder.filter(|folder| !of_bitnami.contains(folder.as_str())) {
            let values =
                files_with_values(&reader.sources, &install).filter(|file| !path::is_below(file, &folder));
            now.unread_values.entry(path::child(&folder, "Chart.yaml")).or_default().extend(values);

            let name = ReleaseName { name: install.name, namespace: install.namespace };
            now.unread_releases.entry(path::child(&folder, "Chart.yaml")).or_default().push(name);
        }
    }

    let Some(earlier) = reader.options.earlier else { return };
    for (chart, was) in &earlier.model.applied.unread_releases {
        if now.unread_releases.get(chart).is_some_and(|is| was.iter().any(|name| !is.contains(name))) {
            now.doubts.insert(format!(
                "{chart}: this Helm chart was not rendered, and a release of it loses its name or namespace"
            ));
        }
    }
}
