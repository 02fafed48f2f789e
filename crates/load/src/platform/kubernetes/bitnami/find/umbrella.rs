//! Charts of the user's own that have Bitnami's as a dependency.

use super::super::tree;
use super::install::{Chart, Install};
use crate::shared::prelude::*;
use crate::shared::value::Value;

pub(super) struct Umbrella {
    pub(super) folder: String,
    pub(super) file: FileId,
    /// The entries of `dependencies` for Bitnami's chart.
    dependencies: Vec<Value>,
    /// The version in `Chart.lock`.
    locked: Option<Text>,
    /// `values.yaml`
    pub(super) defaults: Option<FileId>,
}

impl Umbrella {
    /// `None` if the chart in this `Chart.yaml` does not depend on Bitnami's.
    pub(super) fn read(reader: &mut Reader<'_>, file: FileId) -> Option<Umbrella> {
        let of_bitnami = |reader: &Reader<'_>, file: FileId| {
            let chart = tree::document(&reader.yaml(file)).unwrap_or(Value::Missing);
            let is_it = |entry: &&Value| Chart::remote(entry.str("repository"), entry.str("name")).is_some();
            Vec::from_iter(chart.items("dependencies").iter().filter(is_it).cloned())
        };
        let dependencies = Some(of_bitnami(reader, file)).filter(|all| !all.is_empty())?;
        let folder = path::parent(reader.sources.name(file)).to_owned();
        let lock = reader.open(&path::child(&folder, "Chart.lock")).ok().filter(|_| dependencies.len() == 1);
        let locked = lock.and_then(|lock| of_bitnami(reader, lock).first()?.text("version"));
        let defaults = reader.open(&path::child(&folder, "values.yaml")).ok();
        Some(Umbrella { folder, file, dependencies, locked, defaults })
    }

    /// Do these values say something about Kafka?
    pub(super) fn is_changed_by(&self, values: &Value) -> bool {
        self.dependencies.iter().any(|dependency| values.get(key(dependency)).place().is_some())
    }

    /// What an installation of this chart installs of Bitnami's.
    pub(super) fn parts(&self, reader: &Reader<'_>, whole: &Install) -> Vec<Install> {
        let mut all = Install { values: Value::Missing, ..whole.clone() };
        self.defaults.iter().for_each(|file| all.add_file(reader, *file));
        tree::merge(&mut all.values, whole.values.clone());
        all.files.push(self.file);
        let part = |dependency: &Value| {
            let (key, place) = (key(dependency), dependency.span("name")?);
            let written = dependency.text("version");
            let is_exact = |version: &Text| {
                version.as_str().split('.').filter(|part| part.parse::<u16>().is_ok()).count() == 3
            };
            let own = all.values.entries().iter().find(|(own, _)| own.as_str() == key);
            let mut values = own.map_or(Value::Missing, |(_, values)| values.clone());
            tree::merge(&mut values, tree::map(place, [("global", all.values.get("global").clone())]));
            Some(Install {
                chart: Chart::Bitnami,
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

/// The key of a dependency's values.
fn key(dependency: &Value) -> &str {
    Some(dependency.str("alias")).filter(|alias| !alias.is_empty()).unwrap_or(dependency.str("name"))
}

/// The first path of `condition` that has a value decides, or else one tag that is on.
fn is_enabled(dependency: &Value, values: &Value) -> bool {
    let is_off =
        |value: &Value| ["false", "no", "off"].contains(&value.as_str().to_ascii_lowercase().as_str());
    let condition = dependency
        .str("condition")
        .split(',')
        .map(|path| values.at(path.trim()))
        .find(|value| value.scalar().is_some());
    let tags = dependency.items("tags").iter().map(|tag| values.get("tags").get(tag.as_str()));
    let tags: Vec<&Value> = tags.filter(|value| value.scalar().is_some()).collect();
    condition.map_or_else(|| tags.is_empty() || !tags.into_iter().all(is_off), |value| !is_off(value))
}
