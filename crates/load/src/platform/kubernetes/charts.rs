//! The Helm charts among the files, and which of them deploy Kafka.

use std::collections::BTreeMap;

use super::dependencies;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::{self, names_server};
use kraftlint_reading::source::render::Release;

/// A folder with a `Chart.yaml`.
pub(crate) struct ChartFolder {
    pub(crate) folder: String,
    /// That file.
    pub(crate) file: FileId,
    /// Its YAML files, without those of the charts in it.
    pub(crate) parts: Vec<FileId>,
    /// A name in `Chart.yaml`, if it deploys Kafka.
    pub(crate) sign: Option<Span>,
}

/// All charts, by their folders.
pub(crate) struct ChartFolders(BTreeMap<String, ChartFolder>);

impl ChartFolders {
    pub(super) fn find(reader: &Reader<'_>, candidates: &[(Candidate, FileId)]) -> ChartFolders {
        let mut all = BTreeMap::new();
        for (candidate, file) in candidates.iter().filter(|(c, _)| path::file_name(&c.path) == "Chart.yaml") {
            let folder = path::parent(&candidate.path).to_owned();
            all.insert(folder.clone(), ChartFolder { folder, file: *file, parts: Vec::new(), sign: None });
        }
        for (candidate, file) in candidates.iter().filter(|(c, _)| c.role == Role::Yaml) {
            let folder = path::folders_above(&candidate.path).find(|folder| all.contains_key(*folder));
            folder
                .and_then(|folder| all.get_mut(folder))
                .into_iter()
                .for_each(|chart| chart.parts.push(*file));
        }
        all.values_mut()
            .for_each(|chart| chart.sign = sign(reader, chart).or_else(|| in_braces(reader, chart)));
        let mut charts = ChartFolders(all);
        charts.mark_umbrellas(reader);
        charts
    }

    /// A chart also deploys Kafka if a dependency does, whatever that is called.
    fn mark_umbrellas(&mut self, reader: &Reader<'_>) {
        let mut open = Vec::from_iter(self.for_kafka().map(|chart| chart.folder.clone()));
        if open.is_empty() {
            return;
        }

        let mut users: HashMap<String, Vec<(String, Option<Span>)>> = HashMap::default();
        for chart in self.iter().filter(|chart| chart.sign.is_none()) {
            for dependency in dependencies::of(reader, &chart.folder) {
                let Some(folder) = dependencies::local(&dependency, &chart.folder) else { continue };
                users.entry(folder).or_default().push((chart.folder.clone(), dependency.span("name")));
            }
        }
        while let Some(folder) = open.pop() {
            for (user, name) in users.remove(&folder).unwrap_or_default() {
                self.0.entry(user.clone()).and_modify(|chart| chart.sign = chart.sign.or(name));
                open.push(user);
            }
        }
    }

    pub(super) fn for_kafka(&self) -> impl Iterator<Item = &ChartFolder> {
        self.iter().filter(|chart| chart.sign.is_some())
    }

    /// The values files right in the folders of the charts for Kafka.
    pub(super) fn values_files(&self, sources: &Sources) -> Vec<FileId> {
        let mut found = Vec::new();
        for chart in self.for_kafka() {
            let start = path::child(&chart.folder, "values");
            found.extend(chart.parts.iter().filter(|file| sources.name(**file).starts_with(&start)));
        }
        found
    }

    pub(super) fn is_at(&self, folder: &str) -> bool {
        self.0.contains_key(folder)
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = &ChartFolder> {
        self.0.values()
    }

    /// Is the file a part of a chart?
    pub(crate) fn have(&self, file: &str) -> bool {
        path::folders_above(file).any(|folder| self.0.contains_key(folder))
    }

    pub(crate) fn is_for_kafka(&self, folder: &str) -> bool {
        self.0.get(folder).is_some_and(|chart| chart.sign.is_some())
    }

    /// The dependencies that a chart has unpacked.
    pub(super) fn inside(&self, chart: &ChartFolder) -> impl Iterator<Item = &ChartFolder> {
        let start = path::child(&chart.folder, "charts/");
        self.0
            .range(start.clone()..)
            .map(|(_, inner)| inner)
            .take_while(move |inner| inner.folder.starts_with(&start))
    }

    /// The chart that has this one among its dependencies in `charts`.
    fn parent(&self, chart: &ChartFolder) -> Option<&ChartFolder> {
        let above = path::parent(&chart.folder);
        if path::file_name(above) != "charts" {
            return None;
        }
        self.0.get(path::parent(above))
    }

    /// The outermost charts around those for Kafka, and those that the user has `declared`. Each has the place that stands for it.
    pub(super) fn to_install(&self, declared: &[Release]) -> impl Iterator<Item = (&ChartFolder, Span)> {
        let mut found = BTreeMap::new();
        for chart in self.for_kafka() {
            found.extend(
                std::iter::successors(Some(chart), |inner| self.parent(inner))
                    .last()
                    .map(|top| (&top.folder, top)),
            );
        }
        found.extend(declared.iter().filter_map(|one| self.0.get_key_value(&path::normalise(&one.chart))));
        found.into_values().map(|chart| (chart, chart.sign.unwrap_or(Span::new(chart.file, 0..0))))
    }
}

/// A chart deploys Kafka if its name, that of a dependency, or one of its parts says so.
fn sign(reader: &Reader<'_>, chart: &ChartFolder) -> Option<Span> {
    let lines = || kafka_signs::lines(reader.sources.file(chart.file).bytes());
    let names = || {
        lines()
            .filter_map(|line| Some((line, line.pair().filter(|pair| matches!(pair.0, "name" | "alias"))?.1)))
    };
    if let Some((line, name)) = names().find(|(_, name)| names_server(name)) {
        return Some(Span::new(chart.file, line.place(name)));
    }

    let (line, name) = names().next()?;
    if !deploy_kafka(reader, &chart.parts) {
        return None;
    }
    Some(Span::new(chart.file, line.place(name)))
}

/// A dependency such as `- {name: kafka}`, which has no line for its name.
fn in_braces(reader: &Reader<'_>, chart: &ChartFolder) -> Option<Span> {
    if !reader.mentions(chart.file, &["{"]) {
        return None;
    }
    dependencies::of(reader, &chart.folder).iter().find(|one| names_server(one.str("name")))?.span("name")
}

/// Do these templates or manifests have a server of Kafka, or a resource from which an operator makes some?
pub(crate) fn deploy_kafka(reader: &Reader<'_>, files: &[FileId]) -> bool {
    // Jobs use the same image for its tools.
    let has_set = files.iter().any(|file| reader.says(*file, &["StatefulSet"]));
    files.iter().any(|file| {
        let is_server = |(key, value): (&str, &str)| match key {
            "kind" => kafka_signs::OPERATOR_KINDS.contains(&value),
            "image" | "repository" => has_set && names_server(value),
            "name" => reader.sources.name(*file).ends_with("requirements.yaml") && names_server(value),
            _ => false,
        };
        let text = reader.sources.file(*file).bytes();
        kafka_signs::server_settings(text).is_some()
            || (kafka_signs::may_name_server(text)
                && kafka_signs::lines(text).filter_map(|line| line.pair()).any(is_server))
    })
}
