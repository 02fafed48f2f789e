//! Umbrella charts: the user's own charts that have Bitnami's chart for Kafka as a dependency.

use super::super::dependencies::{self, is_bitnami_kafka, is_enabled};
use super::super::installs::{ChartInstall, InstalledChart, tree};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::bitnami_chart::is_path_as_key;

/// A chart that depends on Bitnami's chart for Kafka, possibly several times under different aliases.
pub(super) struct UmbrellaChart {
    pub(super) folder: String,
    /// The chart's `Chart.yaml`.
    pub(super) file: FileId,
    /// The entries of `dependencies` that name Bitnami's chart.
    kafka_dependencies: Vec<YamlValue>,
    /// The version of Bitnami's chart in `Chart.lock`, if there is only one such dependency.
    locked_version: Option<Text>,
    /// The chart's `values.yaml`.
    pub(super) default_values: Option<FileId>,
}

impl UmbrellaChart {
    /// Reads a `Chart.yaml`. Returns `None` if the chart does not depend on Bitnami's.
    pub(super) fn read(reader: &mut Reader<'_>, file: FileId) -> Option<UmbrellaChart> {
        let kafka_dependencies = read_kafka_dependencies(reader, file);
        if kafka_dependencies.is_empty() {
            return None;
        }

        let folder = path::parent(reader.sources.name(file)).to_owned();
        let locked_version = match reader.open(&path::child(&folder, "Chart.lock")) {
            Ok(lock) if kafka_dependencies.len() == 1 => {
                read_kafka_dependencies(reader, lock).first().and_then(|entry| entry.text("version"))
            }
            _ => None,
        };
        let default_values = reader.open(&path::child(&folder, "values.yaml")).ok();
        Some(UmbrellaChart { folder, file, kafka_dependencies, locked_version, default_values })
    }

    /// Returns `true` if `values`, which are for the umbrella chart, have a key for one of its Kafka dependencies.
    pub(super) fn has_kafka_values(&self, values: &YamlValue) -> bool {
        self.kafka_dependencies.iter().any(|dependency| {
            let key = dependencies::values_key(dependency);
            values.get(key).place().is_some() || !dotted_entries(values, key).is_empty()
        })
    }

    /// Returns an installation of Bitnami's chart for each Kafka dependency that is enabled in `umbrella_install`.
    pub(super) fn kafka_installs(
        &self,
        reader: &Reader<'_>,
        umbrella_install: &ChartInstall,
    ) -> Vec<ChartInstall> {
        let mut with_defaults = ChartInstall { values: YamlValue::Missing, ..umbrella_install.clone() };
        if let Some(file) = self.default_values {
            with_defaults.add_file(reader, file);
        }
        tree::merge(&mut with_defaults.values, umbrella_install.values.clone());
        with_defaults.files.push(self.file);

        self.kafka_dependencies
            .iter()
            .filter(|dependency| is_enabled(dependency, &with_defaults.values))
            .filter_map(|dependency| self.dependency_install(dependency, &with_defaults))
            .collect()
    }

    /// Returns the installation of one dependency, which gets the values below its key in `parent` and those below `global`.
    fn dependency_install(&self, dependency: &YamlValue, parent: &ChartInstall) -> Option<ChartInstall> {
        let key = dependencies::values_key(dependency);
        let place = dependency.span("name")?;

        let section = parent.values.entries().iter().find(|(name, _)| name.as_str() == key);
        let mut values = section.map_or(YamlValue::Missing, |(_, values)| values.clone());
        tree::merge(&mut values, tree::map(place, [("global", parent.values.get("global").clone())]));
        tree::merge(&mut values, YamlValue::Map(dotted_entries(&parent.values, key), place));

        Some(ChartInstall {
            chart: InstalledChart::Bitnami,
            place,
            version: self.version_of(dependency),
            parent_key: Some(key.to_owned()),
            values,
            anchor: section.map_or(place, |(name, _)| name.span()),
            ..parent.clone()
        })
    }

    /// Returns the version of a dependency. For a range such as `31.x.x`, the version in `Chart.lock` takes precedence.
    fn version_of(&self, dependency: &YamlValue) -> Option<Text> {
        match dependency.text("version") {
            Some(version) if is_exact_version(version.as_str()) => Some(version),
            range => self.locked_version.clone().or(range),
        }
    }
}

/// Returns the entries for Bitnami's chart in the `dependencies` of a `Chart.yaml` or `Chart.lock`.
fn read_kafka_dependencies(reader: &Reader<'_>, file: FileId) -> Vec<YamlValue> {
    let chart = tree::read_values(&reader.yaml(file)).unwrap_or(YamlValue::Missing);
    chart.items("dependencies").iter().filter(|entry| is_bitnami_kafka(entry)).cloned().collect()
}

/// Returns `true` for a version with three numbers, such as `31.1.0`, unlike a range such as `31.x.x` or `^31.1.0`.
fn is_exact_version(version: &str) -> bool {
    version.split('.').filter(|part| part.parse::<u16>().is_ok()).count() == 3
}

/// Returns the entries whose key is mistakenly written as a path into the dependency, such as `kafka.replicaCount: 3`.
///
/// Helm does not pass these on. The returned keys keep the dot (`.replicaCount`), so that none is taken for a key of the chart.
fn dotted_entries(values: &YamlValue, dependency_key: &str) -> Vec<(Text, YamlValue)> {
    let mut entries = Vec::new();
    for (key, value) in values.entries() {
        if let Some(rest) = key.as_str().strip_prefix(dependency_key)
            && rest.starts_with('.')
            && is_path_as_key("", rest)
        {
            entries.push((Text::decoded(rest, key.span()), value.clone()));
        }
    }
    entries
}
