//! Charts of the user's own that have Bitnami's as a dependency.

use super::super::dependencies::{is_bitnami_kafka, is_enabled, key};
use super::super::installs::{ChartInstall, InstalledChart, tree};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::bitnami_chart::is_path_as_key;

pub(super) struct UmbrellaChart {
    pub(super) folder: String,
    pub(super) file: FileId,
    /// The entries of `dependencies` for Bitnami's chart.
    dependencies: Vec<YamlValue>,
    /// The version in `Chart.lock`.
    locked: Option<Text>,
    /// `values.yaml`
    pub(super) defaults: Option<FileId>,
}

impl UmbrellaChart {
    /// `None` if the chart in this `Chart.yaml` does not depend on Bitnami's.
    pub(super) fn read(reader: &mut Reader<'_>, file: FileId) -> Option<UmbrellaChart> {
        let of_bitnami = |reader: &Reader<'_>, file: FileId| {
            let chart = tree::document(&reader.yaml(file)).unwrap_or(YamlValue::Missing);
            Vec::from_iter(
                chart.items("dependencies").iter().filter(|entry| is_bitnami_kafka(entry)).cloned(),
            )
        };
        let dependencies = of_bitnami(reader, file);
        if dependencies.is_empty() {
            return None;
        }

        let folder = path::parent(reader.sources.name(file)).to_owned();
        let locked = match reader.open(&path::child(&folder, "Chart.lock")) {
            Ok(lock) if dependencies.len() == 1 => {
                of_bitnami(reader, lock).first().and_then(|entry| entry.text("version"))
            }
            _ => None,
        };
        let defaults = reader.open(&path::child(&folder, "values.yaml")).ok();
        Some(UmbrellaChart { folder, file, dependencies, locked, defaults })
    }

    /// Do these values say something about Kafka?
    pub(super) fn is_changed_by(&self, values: &YamlValue) -> bool {
        self.dependencies.iter().any(|dependency| {
            values.get(key(dependency)).place().is_some() || !dotted_below(values, key(dependency)).is_empty()
        })
    }

    /// What an installation of this chart installs of Bitnami's.
    pub(super) fn parts(&self, reader: &Reader<'_>, whole: &ChartInstall) -> Vec<ChartInstall> {
        let mut all = ChartInstall { values: YamlValue::Missing, ..whole.clone() };
        self.defaults.iter().for_each(|file| all.add_file(reader, *file));
        tree::merge(&mut all.values, whole.values.clone());
        all.files.push(self.file);
        let part = |dependency: &YamlValue| {
            let (key, place) = (key(dependency), dependency.span("name")?);
            let written = dependency.text("version");
            let is_exact = |version: &Text| {
                version.as_str().split('.').filter(|part| part.parse::<u16>().is_ok()).count() == 3
            };
            let own = all.values.entries().iter().find(|(own, _)| own.as_str() == key);
            let mut values = own.map_or(YamlValue::Missing, |(_, values)| values.clone());
            tree::merge(&mut values, tree::map(place, [("global", all.values.get("global").clone())]));
            tree::merge(&mut values, YamlValue::Map(dotted_below(&all.values, key), place));
            Some(ChartInstall {
                chart: InstalledChart::Bitnami,
                place,
                version: written.clone().filter(is_exact).or_else(|| self.locked.clone()).or(written),
                parent_key: Some(key.to_owned()),
                values,
                anchor: own.map_or(place, |(key, _)| key.span()),
                ..all.clone()
            })
        };
        self.dependencies
            .iter()
            .filter(|dependency| is_enabled(dependency, &all.values))
            .filter_map(part)
            .collect()
    }
}

/// The entries such as `kafka.replicaCount` that were meant for the `dependency`. Their keys keep the first dot, so the chart reads none.
fn dotted_below(values: &YamlValue, dependency: &str) -> Vec<(Text, YamlValue)> {
    let entry = |(key, value): &(Text, YamlValue)| {
        let rest = key.as_str().strip_prefix(dependency)?;
        (rest.starts_with('.') && is_path_as_key("", rest))
            .then(|| (Text::decoded(rest, key.span()), value.clone()))
    };
    values.entries().iter().filter_map(entry).collect()
}
