//! Collects the files of a chart and of its dependencies.

use std::collections::BTreeMap;

use super::copy::{self, Size};
use super::{random, values};
use crate::shared::prelude::*;
use crate::shared::value::Value;
use reading::source::Kind;

/// The folder of the chart in the copy.
pub(super) const FOLDER: &str = "chart";

/// Dependencies that are nested deeper are left to Helm.
const MAX_DEPTH: usize = 4;

/// Helm knows these drafts of JSON Schema without a download.
const DRAFTS: [&str; 6] = ["", "draft-04/", "draft-06/", "draft-07/", "draft/2019-09/", "draft/2020-12/"];

/// A chart with its dependencies.
#[derive(Default)]
pub(super) struct Package {
    /// By their paths in the copy.
    pub(super) files: BTreeMap<String, FileId>,
    /// The folder in the copy for the chart itself and each unpacked dependency, by the keys that lead to its values.
    pub(super) charts: BTreeMap<Vec<String>, String>,
    pub(super) has_archives: bool,
    /// How often each release is rendered: twice if it may have random values.
    pub(super) draws: usize,
    /// The folders of the charts that are being added.
    open: Vec<String>,
    size: Size,
}

impl Package {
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
            return Err(format!(
                "the dependencies of the chart in {} lead back to it in a circle",
                copy::shown(folder)
            ));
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
        for dependency in self.document(reader, place, "Chart.yaml").items("dependencies") {
            let name = path::file_name(dependency.str("name"));
            let inner = format!("{place}/charts/{name}");
            // `helm dependency build` would only pack a local one.
            let source = match dependency.str("repository").strip_prefix("file://") {
                Some(local) if !self.has_files_at(&inner) => path::join(folder, local),
                _ => path::join(folder, &format!("charts/{name}")),
            };
            if matches!(name, "" | "." | "..")
                || reader.files.kind(&path::child(&source, "Chart.yaml")) != Kind::File
            {
                continue;
            }

            let key = Some(dependency.str("alias")).filter(|alias| !alias.is_empty()).unwrap_or(name);
            self.add(reader, listed, &source, &inner, &[keys, &[key.to_owned()]].concat())?;
        }
        self.open.pop();
        Ok(())
    }

    /// Is there a folder or an archive whose path in the copy starts like this?
    fn has_files_at(&self, start: &str) -> bool {
        self.files.range(start.to_owned()..).next().is_some_and(|(first, _)| first.starts_with(start))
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

    pub(super) fn document(&self, reader: &Reader<'_>, folder: &str, name: &str) -> Value {
        self.files.get(&path::child(folder, name)).map_or(Value::Missing, |file| values::read(reader, *file))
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
