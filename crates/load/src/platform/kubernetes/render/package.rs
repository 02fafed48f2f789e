//! Collects the files of a chart and of its dependencies.

use std::collections::BTreeMap;

use super::super::dependencies;
use super::copy::{self, RenderSize};
use super::{random, values};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;

/// The folder of the chart in the copy.
pub(super) const FOLDER: &str = "chart";

/// Dependencies that are nested deeper are left to Helm.
const MAX_DEPTH: usize = 4;

/// Helm knows these drafts of JSON Schema without a download.
const DRAFTS: [&str; 6] = ["", "draft-04/", "draft-06/", "draft-07/", "draft/2019-09/", "draft/2020-12/"];

/// A dependency that would have to be downloaded.
pub(super) struct MissingDependency {
    /// Its entry in `dependencies`.
    pub(super) entry: YamlValue,
    /// The folder that it would have in the copy.
    pub(super) place: String,
    /// They lead to its values.
    pub(super) keys: Vec<String>,
}

/// A chart with its dependencies.
#[derive(Default)]
pub(super) struct ChartPackage {
    /// By their paths in the copy.
    pub(super) files: BTreeMap<String, FileId>,
    /// The folder in the copy for the chart itself and each unpacked dependency, by the keys that lead to its values.
    pub(super) charts: BTreeMap<Vec<String>, String>,
    pub(super) missing: Vec<MissingDependency>,
    /// The templates that do not render without those. Helm gets empty files in their place.
    pub(super) skipped: Vec<FileId>,
    pub(super) has_archives: bool,
    /// How often each release is rendered: twice if it may have random values.
    pub(super) draws: usize,
    /// The folders of the charts that are being added.
    open: Vec<String>,
    size: RenderSize,
}

impl ChartPackage {
    /// Adds the chart in `folder`. `listed` has the files that discovery has seen so far.
    pub(super) fn collect(
        &mut self,
        reader: &mut Reader<'_>,
        listed: &mut Vec<String>,
        folder: &str,
    ) -> Result<(), String> {
        self.add(reader, listed, folder, FOLDER, &[])
    }

    /// `place` is its folder in the copy, and `keys` lead to its values.
    fn add(
        &mut self,
        reader: &mut Reader<'_>,
        listed: &mut Vec<String>,
        folder: &str,
        place: &str,
        keys: &[String],
    ) -> Result<(), String> {
        if self.open.iter().any(|open| open == folder) {
            return Err(format!("the dependencies of the chart in {} are circular", copy::shown(folder)));
        }

        list(reader, listed, folder);
        for name in path::all_below(listed, folder) {
            let below = name.get(folder.len()..).unwrap_or(name).trim_start_matches('/');
            match open(reader, name) {
                Ok(file) => self.take(reader, path::child(place, below), file)?,
                Err(why) if below.starts_with("templates/") || below == "values.yaml" => return Err(why),
                Err(_) => {}
            }
        }
        self.charts.insert(keys.to_vec(), place.to_owned());
        if keys.len() >= MAX_DEPTH {
            return Ok(());
        }

        self.open.push(folder.to_owned());
        let mut unpacked = self.unpacked(reader, folder, place);
        let declared = dependencies::of(reader, folder);
        for entry in &declared {
            let name = path::file_name(entry.str("name"));
            let keys = [keys, &[dependencies::key(entry).to_owned()]].concat();
            let inner = format!("{place}/charts/{name}");
            // `helm dependency build` would only pack a local one.
            let local = dependencies::local(entry, folder)
                .filter(|local| reader.files.kind(&path::child(local, "Chart.yaml")) == Kind::File);

            match (unpacked.get(name), local) {
                _ if matches!(name, "" | "." | "..") => {}
                (Some(below), _) => {
                    self.add(reader, listed, &path::child(folder, below), &path::child(place, below), &keys)?;
                }
                _ if self.has_archive(&inner) => {}
                (None, Some(local)) => self.add(reader, listed, &local, &inner, &keys)?,
                (None, None) => {
                    self.missing.push(MissingDependency { entry: entry.clone(), place: inner, keys })
                }
            }
        }

        // Helm also installs those that are not declared.
        for entry in &declared {
            unpacked.remove(entry.str("name"));
        }
        for (name, below) in unpacked {
            let keys = [keys, &[name]].concat();
            self.add(reader, listed, &path::child(folder, &below), &path::child(place, &below), &keys)?;
        }
        self.open.pop();
        Ok(())
    }

    /// The files whose path in the copy starts like this, each with the rest of its path.
    pub(super) fn files_at(&self, start: String) -> impl Iterator<Item = (&str, FileId)> {
        self.files
            .range(start.clone()..)
            .map_while(move |(place, file)| Some((place.strip_prefix(&start)?, *file)))
    }

    /// The folders in `charts`, by the names of their charts.
    fn unpacked(&self, reader: &Reader<'_>, folder: &str, place: &str) -> BTreeMap<String, String> {
        let mut found = BTreeMap::new();
        for (rest, file) in self.files_at(format!("{place}/charts/")) {
            let Some((name, "Chart.yaml")) = rest.split_once('/') else { continue };
            let below = format!("charts/{name}");
            if path::parent(reader.sources.name(file)) == path::child(folder, &below) {
                found.insert(values::read(reader, file).str("name").to_owned(), below);
            }
        }
        found
    }

    /// `charts/kafka-1.0.0.tgz` is the one for `charts/kafka`, and `charts/kafka-ui-1.0.0.tgz` is not.
    fn has_archive(&self, place: &str) -> bool {
        let mut versions = self.files_at(place.to_owned()).filter_map(|(rest, _)| rest.strip_suffix(".tgz"));
        versions.any(|version| {
            version.is_empty() || version.trim_start_matches(['-', 'v']).starts_with(char::is_numeric)
        })
    }

    fn take(&mut self, reader: &Reader<'_>, place: String, file: FileId) -> Result<(), String> {
        let bytes = reader.sources.file(file).bytes();
        self.size.add(bytes)?;
        if path::file_name(&place).eq_ignore_ascii_case("values.schema.json") && !is_self_contained(bytes) {
            let name = reader.sources.name(file);
            return Err(format!("{name} may refer to another schema, which Helm would download"));
        }

        self.has_archives |= place.ends_with(".tgz");
        let is_random =
            self.has_archives || (!place.ends_with(".md") && reader.mentions(file, &random::FUNCTIONS));
        self.draws = self.draws.max(1 + usize::from(is_random));
        self.files.insert(place, file);
        Ok(())
    }

    /// The template in the line `# Source: a/charts/b/templates/c.yaml`, with the keys of its chart.
    /// `None` if it is in an archive.
    pub(super) fn template(&self, source: &str) -> Option<(FileId, &[String])> {
        let (chart, name) = source.split_once("/templates/")?;
        let keys: Vec<String> = chart.split("/charts/").skip(1).map(str::to_owned).collect();
        let (keys, folder) = self.charts.get_key_value(&keys)?;
        Some((*self.files.get(&format!("{folder}/templates/{name}"))?, keys))
    }

    pub(super) fn all_files(&self) -> Vec<FileId> {
        self.files.values().copied().collect()
    }

    pub(super) fn templates(&self) -> impl Iterator<Item = FileId> {
        self.files.iter().filter(|(place, _)| place.contains("/templates/")).map(|(_, file)| *file)
    }

    /// The default values of the chart and of its dependencies.
    pub(super) fn defaults(&self, reader: &Reader<'_>) -> YamlValue {
        let mut all = YamlValue::Missing;
        for (keys, place) in self.charts.iter().rev() {
            let mut own = self.document(reader, place, "values.yaml");
            let Some(span) = own.place() else { continue };
            for key in keys.iter().rev() {
                own = YamlValue::Map(vec![(Text::decoded(key, span), own)], span);
            }
            all = values::merge(all, own);
        }
        all
    }

    pub(super) fn document(&self, reader: &Reader<'_>, folder: &str, name: &str) -> YamlValue {
        self.files
            .get(&path::child(folder, name))
            .map_or(YamlValue::Missing, |file| values::read(reader, *file))
    }
}

pub(super) fn open(reader: &mut Reader<'_>, name: &str) -> Result<FileId, String> {
    reader.open(name).map_err(|why| format!("{name} cannot be read: {why}"))
}

/// Adds the files of a chart to `listed`. Git often ignores the dependencies, and a chart may be outside of the roots.
fn list(reader: &Reader<'_>, listed: &mut Vec<String>, chart: &str) {
    if listed.is_empty() {
        *listed = reader.files.listed(&|_| true);
    }
    for folder in [chart, &path::child(chart, "charts")] {
        if path::all_below(listed, folder).next().is_none() && reader.files.kind(folder) == Kind::Directory {
            reader.files.discover(folder);
            *listed = reader.files.listed(&|_| true);
        }
    }
}

/// Does a schema only refer to its own parts, and to a known draft?
fn is_self_contained(schema: &[u8]) -> bool {
    use serde_json::Value as Json;
    let Ok(root) = serde_json::from_slice::<Json>(schema) else { return false };
    let mut open = vec![("", &root)];
    while let Some((key, value)) = open.pop() {
        match (key, value) {
            (_, Json::Object(all)) => open.extend(all.iter().map(|(key, value)| (key.as_str(), value))),
            (_, Json::Array(all)) => open.extend(all.iter().map(|value| ("", value))),
            ("$ref" | "$dynamicRef" | "$recursiveRef", Json::String(target)) if !target.starts_with('#') => {
                return false;
            }
            ("$schema", Json::String(address)) => {
                let path = address
                    .strip_prefix("http://")
                    .or(address.strip_prefix("https://"))
                    .and_then(|rest| rest.strip_prefix("json-schema.org/"));
                if !path
                    .and_then(|path| path.trim_end_matches('#').strip_suffix("schema"))
                    .is_some_and(|draft| DRAFTS.contains(&draft))
                {
                    return false;
                }
            }
            _ => {}
        }
    }
    true
}
