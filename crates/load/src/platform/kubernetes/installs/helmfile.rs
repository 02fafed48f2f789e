//! Finds the charts that a Helmfile installs.

use super::install::ChartInstall;
use super::installed_chart::InstalledChart;
use super::tree;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;

/// Returns the installations for the `releases` in `file`, or none if the file is not valid YAML.
pub(super) fn find(reader: &mut Reader<'_>, file: FileId) -> Vec<ChartInstall> {
    let folder = path::parent(reader.sources.name(file)).to_owned();
    let yaml = reader.yaml(file);
    if tree::read_values(&yaml).is_none() {
        return Vec::new();
    }

    let documents = YamlValue::documents(&yaml);
    let releases = documents.iter().flat_map(|document| document.items("releases"));
    releases.filter_map(|release| read_release(reader, &folder, &documents, release)).collect()
}

/// Reads an entry of `releases`. Returns `None` if it has `installed: false`, or names a remote chart other than Bitnami's for Kafka.
fn read_release(
    reader: &mut Reader<'_>,
    folder: &str,
    documents: &[YamlValue],
    release: &YamlValue,
) -> Option<ChartInstall> {
    if release.str("installed") == "false" {
        return None;
    }

    let reference = release.text("chart")?;
    let chart = resolve_chart(documents, reference.as_str())?;
    let mut install = ChartInstall::new(chart, reference.span(), folder)
        .with_release_name(release.str("name"), release.str("namespace"));
    install.version = release.text("version");

    for values in release.items("values").iter().chain(release.items("secrets")) {
        match values.scalar() {
            // Helmfile renders such a file as a Go template first.
            Some(file) if file.as_str().ends_with(".gotmpl") => install.unreadable_values = Some(file.span()),
            Some(file) => install.add_file_by_path(reader, folder, file),
            None => install.add_values(values),
        }
    }
    install.set_entries(release.items("set"));
    Some(install)
}

/// Resolves a `reference` such as `bitnami/kafka`, whose first part may be the name of one of the `repositories`.
fn resolve_chart(documents: &[YamlValue], reference: &str) -> Option<InstalledChart> {
    let (alias, name) = reference.split_once('/').unwrap_or_default();
    let mut repositories = documents.iter().flat_map(|document| document.items("repositories"));
    match repositories.find(|repository| repository.str("name") == alias) {
        Some(repository) => InstalledChart::from_repository(repository.str("url"), name),
        None => InstalledChart::resolve("", reference),
    }
}
