//! Finds the Helm charts among the input files, and decides which of them deploy Kafka.

use std::collections::BTreeMap;

use super::dependencies;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::{self, names_server};
use kraftlint_reading::source::render::Release;

/// A folder with a `Chart.yaml`.
pub(crate) struct ChartFolder {
    pub(crate) folder: String,
    /// The chart's `Chart.yaml`.
    // RENAME chart_yaml
    pub(crate) file: FileId,
    /// The chart's YAML files, without those of its subcharts.
    // RENAME yaml_files
    pub(crate) parts: Vec<FileId>,
    /// The location of the name of the chart or of a dependency, if the chart deploys Kafka. Findings about the chart point there.
    // RENAME kafka_anchor
    pub(crate) sign: Option<Span>,
}

/// All charts, by folder.
pub(crate) struct ChartFolders(BTreeMap<String, ChartFolder>);

/// A chart that has another local chart among its dependencies.
struct DependentChart {
    folder: String,
    /// The location of the dependency's `name`.
    dependency_name: Option<Span>,
}

impl ChartFolders {
    pub(super) fn find(reader: &Reader<'_>, candidates: &[(Candidate, FileId)]) -> ChartFolders {
        let mut by_folder = BTreeMap::new();
        for (candidate, file) in candidates {
            if path::file_name(&candidate.path) == "Chart.yaml" {
                let folder = path::parent(&candidate.path).to_owned();
                by_folder.insert(
                    folder.clone(),
                    ChartFolder { folder, file: *file, parts: Vec::new(), sign: None },
                );
            }
        }

        for (candidate, file) in candidates.iter().filter(|(candidate, _)| candidate.role == Role::Yaml) {
            let innermost =
                path::folders_above(&candidate.path).find(|folder| by_folder.contains_key(*folder));
            if let Some(chart) = innermost.and_then(|folder| by_folder.get_mut(folder)) {
                chart.parts.push(*file);
            }
        }

        for chart in by_folder.values_mut() {
            chart.sign =
                find_kafka_anchor(reader, chart).or_else(|| find_inline_kafka_dependency(reader, chart));
        }
        let mut charts = ChartFolders(by_folder);
        charts.mark_umbrella_charts(reader);
        charts
    }

    /// Marks each chart that depends on a local Kafka chart, directly or indirectly, as deploying Kafka itself.
    fn mark_umbrella_charts(&mut self, reader: &Reader<'_>) {
        let mut pending = Vec::from_iter(self.for_kafka().map(|chart| chart.folder.clone()));
        if pending.is_empty() {
            return;
        }

        let mut dependents: HashMap<String, Vec<DependentChart>> = HashMap::default();
        for chart in self.iter().filter(|chart| chart.sign.is_none()) {
            for dependency in dependencies::of(reader, &chart.folder) {
                let Some(folder) = dependencies::local(&dependency, &chart.folder) else { continue };
                let dependent =
                    DependentChart { folder: chart.folder.clone(), dependency_name: dependency.span("name") };
                dependents.entry(folder).or_default().push(dependent);
            }
        }

        while let Some(folder) = pending.pop() {
            for dependent in dependents.remove(&folder).unwrap_or_default() {
                if let Some(chart) = self.0.get_mut(&dependent.folder) {
                    chart.sign = chart.sign.or(dependent.dependency_name);
                }
                pending.push(dependent.folder);
            }
        }
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = &ChartFolder> {
        self.0.values()
    }

    /// Returns the charts that deploy Kafka.
    // RENAME kafka_charts
    pub(super) fn for_kafka(&self) -> impl Iterator<Item = &ChartFolder> {
        self.iter().filter(|chart| chart.sign.is_some())
    }

    /// Returns the values files of the Kafka charts: the YAML files whose path within the chart starts with `values`.
    pub(super) fn values_files(&self, sources: &Sources) -> Vec<FileId> {
        let mut files = Vec::new();
        for chart in self.for_kafka() {
            let prefix = path::child(&chart.folder, "values");
            files.extend(chart.parts.iter().filter(|file| sources.name(**file).starts_with(&prefix)));
        }
        files
    }

    // RENAME has_chart_at
    pub(super) fn is_at(&self, folder: &str) -> bool {
        self.0.contains_key(folder)
    }

    // RENAME has_kafka_chart_at
    pub(crate) fn is_for_kafka(&self, folder: &str) -> bool {
        self.0.get(folder).is_some_and(|chart| chart.sign.is_some())
    }

    /// Returns `true` if `file` is anywhere below the folder of a chart.
    // RENAME contains_file
    pub(crate) fn have(&self, file: &str) -> bool {
        path::folders_above(file).any(|folder| self.0.contains_key(folder))
    }

    /// Returns the charts that are unpacked below the `charts/` folder of `chart`, at any depth.
    // RENAME subcharts
    pub(super) fn inside(&self, chart: &ChartFolder) -> impl Iterator<Item = &ChartFolder> {
        let prefix = path::child(&chart.folder, "charts/");
        self.0
            .range(prefix.clone()..)
            .map(|(_, subchart)| subchart)
            .take_while(move |subchart| subchart.folder.starts_with(&prefix))
    }

    /// Returns the charts to render, each with the location that findings about it point to.
    ///
    /// These are the outermost chart around each Kafka chart, and the charts of the releases that the user has `declared`.
    // RENAME charts_to_render
    pub(super) fn to_install(&self, declared: &[Release]) -> impl Iterator<Item = (&ChartFolder, Span)> {
        let mut by_folder = BTreeMap::new();
        for chart in self.for_kafka() {
            let mut outermost = chart;
            while let Some(parent) = self.parent_chart(outermost) {
                outermost = parent;
            }
            by_folder.insert(&outermost.folder, outermost);
        }
        by_folder.extend(
            declared.iter().filter_map(|release| self.0.get_key_value(&path::normalise(&release.chart))),
        );

        by_folder.into_values().map(|chart| (chart, chart.sign.unwrap_or(Span::new(chart.file, 0..0))))
    }

    /// Returns the chart that has `chart` in its `charts/` folder.
    fn parent_chart(&self, chart: &ChartFolder) -> Option<&ChartFolder> {
        let parent_folder = path::parent(&chart.folder);
        if path::file_name(parent_folder) != "charts" {
            return None;
        }
        self.0.get(path::parent(parent_folder))
    }
}

/// Returns the location of a name in `Chart.yaml` if the chart deploys Kafka.
///
/// This is the first `name` or `alias` that denotes Kafka. If only the chart's files show Kafka, it is the first of any kind.
fn find_kafka_anchor(reader: &Reader<'_>, chart: &ChartFolder) -> Option<Span> {
    let names = || {
        kafka_signs::lines(reader.sources.file(chart.file).bytes()).filter_map(|line| match line.pair()? {
            ("name" | "alias", name) => Some((line, name)),
            _ => None,
        })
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

/// Returns the location of the name in a dependency such as `- {name: kafka}`, which a search by lines misses.
fn find_inline_kafka_dependency(reader: &Reader<'_>, chart: &ChartFolder) -> Option<Span> {
    if !reader.mentions(chart.file, &["{"]) {
        return None;
    }
    let dependencies = dependencies::of(reader, &chart.folder);
    dependencies.iter().find(|dependency| names_server(dependency.str("name")))?.span("name")
}

/// Returns `true` if these templates or manifests define a Kafka server, or a resource from which an operator creates servers.
// RENAME files_deploy_kafka
pub(crate) fn deploy_kafka(reader: &Reader<'_>, files: &[FileId]) -> bool {
    // The image alone proves nothing, because Jobs use it to run Kafka's command-line tools.
    let has_stateful_set = files.iter().any(|file| reader.says(*file, &["StatefulSet"]));

    files.iter().any(|file| {
        let shows_server = |(key, value): (&str, &str)| match key {
            "kind" => kafka_signs::OPERATOR_KINDS.contains(&value),
            "image" | "repository" => has_stateful_set && names_server(value),
            "name" => reader.sources.name(*file).ends_with("requirements.yaml") && names_server(value),
            _ => false,
        };
        let text = reader.sources.file(*file).bytes();
        kafka_signs::server_settings(text).is_some()
            || (kafka_signs::may_name_server(text)
                && kafka_signs::lines(text).filter_map(|line| line.pair()).any(shows_server))
    })
}
