//! The charts that a chart includes.

use super::installs::{InstalledChart, tree};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;

/// The entries of `dependencies` for the chart in `folder`. Old charts have them in a file of their own.
pub(super) fn of(reader: &Reader<'_>, folder: &str) -> Vec<YamlValue> {
    let names = ["Chart.yaml", "requirements.yaml"].map(|name| path::child(folder, name));
    let files = names.iter().filter_map(|name| reader.sources.find(name));
    let documents = files.filter_map(|file| tree::document(&reader.yaml(file)));
    documents.flat_map(|chart| chart.items("dependencies").to_vec()).collect()
}

/// Its folder, if the chart in `folder` takes it from the same repository.
pub(super) fn local(dependency: &YamlValue, folder: &str) -> Option<String> {
    Some(path::join(folder, dependency.str("repository").strip_prefix("file://")?))
}

pub(super) fn is_bitnami_kafka(dependency: &YamlValue) -> bool {
    InstalledChart::remote(dependency.str("repository"), dependency.str("name")).is_some()
}

/// The key of a dependency's values.
pub(super) fn key(dependency: &YamlValue) -> &str {
    Some(dependency.str("alias")).filter(|alias| !alias.is_empty()).unwrap_or(dependency.str("name"))
}

/// The first path of `condition` that has a value decides, or else one tag that is on.
pub(super) fn is_enabled(dependency: &YamlValue, values: &YamlValue) -> bool {
    let is_off =
        |value: &YamlValue| ["false", "no", "off"].contains(&value.as_str().to_ascii_lowercase().as_str());
    let condition = dependency
        .str("condition")
        .split(',')
        .map(|path| values.at(path.trim()))
        .find(|value| value.scalar().is_some());
    let tags = dependency.items("tags").iter().map(|tag| values.get("tags").get(tag.as_str()));
    let tags: Vec<&YamlValue> = tags.filter(|value| value.scalar().is_some()).collect();
    condition.map_or_else(|| tags.is_empty() || !tags.into_iter().all(is_off), |value| !is_off(value))
}
