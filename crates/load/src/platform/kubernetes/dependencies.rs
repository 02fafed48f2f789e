//! Reads the dependencies of a Helm chart.

use super::installs::{InstalledChart, tree};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;

/// Returns the entries of `dependencies` for the chart in `folder`. Charts for Helm 2 list them in `requirements.yaml`.
pub(super) fn read(reader: &Reader<'_>, folder: &str) -> Vec<YamlValue> {
    let paths = ["Chart.yaml", "requirements.yaml"].map(|name| path::child(folder, name));
    let files = paths.iter().filter_map(|path| reader.sources.find(path));
    let documents = files.filter_map(|file| tree::read_values(&reader.yaml(file)));
    documents.flat_map(|chart| chart.items("dependencies").to_vec()).collect()
}

/// Returns the folder of a dependency with a repository such as `file://../kafka`, which is relative to `chart_folder`.
pub(super) fn local_folder(dependency: &YamlValue, chart_folder: &str) -> Option<String> {
    Some(path::join(chart_folder, dependency.str("repository").strip_prefix("file://")?))
}

pub(super) fn is_bitnami_kafka(dependency: &YamlValue) -> bool {
    InstalledChart::from_repository(dependency.str("repository"), dependency.str("name")).is_some()
}

/// Returns the key under which the parent chart has the values for a dependency: the alias, or else the name.
pub(super) fn values_key(dependency: &YamlValue) -> &str {
    match dependency.str("alias") {
        "" => dependency.str("name"),
        alias => alias,
    }
}

/// Returns `true` if Helm installs the dependency, given the `values` of the parent chart.
///
/// The first path in `condition` that has a value decides. Without one, the dependency is only disabled if some of its
/// tags have a value and all of these are false.
pub(super) fn is_enabled(dependency: &YamlValue, values: &YamlValue) -> bool {
    for path in dependency.str("condition").split(',') {
        let condition = values.lookup(path.trim());
        if condition.scalar().is_some() {
            return !is_false(condition);
        }
    }

    let tags = dependency.items("tags").iter().map(|tag| values.get("tags").get(tag.as_str()));
    let set_tags: Vec<&YamlValue> = tags.filter(|value| value.scalar().is_some()).collect();
    set_tags.is_empty() || !set_tags.into_iter().all(is_false)
}

fn is_false(value: &YamlValue) -> bool {
    ["false", "no", "off"].contains(&value.as_str().to_ascii_lowercase().as_str())
}
