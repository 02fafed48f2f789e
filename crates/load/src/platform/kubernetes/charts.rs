//! Finds the Helm charts among the input files, and decides which of them deploy Kafka and which are rendered.

use std::collections::BTreeMap;

use super::dependencies;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::{self, is_server_chart_or_image};
use kraftlint_reading::source::render::Release;

/// A folder with a `Chart.yaml`.
pub(crate) struct ChartFolder {
    pub(crate) folder: String,
    /// The chart's `Chart.yaml`.
    pub(crate) chart_yaml: FileId,
    /// The chart's YAML files, without those of its subcharts.
    pub(crate) yaml_files: Vec<FileId>,
    /// The location of the name of the chart or of a dependency, if the chart deploys Kafka. Findings about the chart point there.
    pub(crate) kafka_anchor: Option<Span>,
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
                    ChartFolder { folder, chart_yaml: *file, yaml_files: Vec::new(), kafka_anchor: None },
                );
            }
        }

        for (candidate, file) in candidates.iter().filter(|(candidate, _)| candidate.role == Role::Yaml) {
            let innermost =
                path::folders_above(&candidate.path).find(|folder| by_folder.contains_key(*folder));
            if let Some(chart) = innermost.and_then(|folder| by_folder.get_mut(folder)) {
                chart.yaml_files.push(*file);
            }
        }

        for chart in by_folder.values_mut() {
            chart.kafka_anchor =
                find_kafka_anchor(reader, chart).or_else(|| find_inline_kafka_dependency(reader, chart));
        }
        let mut charts = ChartFolders(by_folder);
        charts.mark_umbrella_charts(reader);
        charts
    }

    /// Marks each chart that depends on a local Kafka chart, directly or indirectly, as deploying Kafka itself.
    fn mark_umbrella_charts(&mut self, reader: &Reader<'_>) {
        let mut pending = Vec::from_iter(self.kafka_charts().map(|chart| chart.folder.clone()));
        if pending.is_empty() {
            return;
        }

        let mut dependents: HashMap<String, Vec<DependentChart>> = HashMap::default();
        for chart in self.iter().filter(|chart| chart.kafka_anchor.is_none()) {
            for dependency in dependencies::read(reader, &chart.folder) {
                let Some(folder) = dependencies::local_folder(&dependency, &chart.folder) else { continue };
                let dependent =
                    DependentChart { folder: chart.folder.clone(), dependency_name: dependency.span("name") };
                dependents.entry(folder).or_default().push(dependent);
            }
        }

        while let Some(folder) = pending.pop() {
            for dependent in dependents.remove(&folder).unwrap_or_default() {
                if let Some(chart) = self.0.get_mut(&dependent.folder) {
                    chart.kafka_anchor = chart.kafka_anchor.or(dependent.dependency_name);
                }
                pending.push(dependent.folder);
            }
        }
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = &ChartFolder> {
        self.0.values()
    }

    /// Returns the charts that deploy Kafka.
    pub(super) fn kafka_charts(&self) -> impl Iterator<Item = &ChartFolder> {
        self.iter().filter(|chart| chart.kafka_anchor.is_some())
    }

    /// Returns the values files of the Kafka charts: the YAML files whose path within the chart starts with `values`.
    pub(super) fn values_files(&self, sources: &Sources) -> Vec<FileId> {
        let mut files = Vec::new();
        for chart in self.kafka_charts() {
            let prefix = path::child(&chart.folder, "values");
            files.extend(chart.yaml_files.iter().filter(|file| sources.name(**file).starts_with(&prefix)));
        }
        files
    }

    pub(super) fn has_chart_at(&self, folder: &str) -> bool {
        self.0.contains_key(folder)
    }

    pub(crate) fn has_kafka_chart_at(&self, folder: &str) -> bool {
        self.0.get(folder).is_some_and(|chart| chart.kafka_anchor.is_some())
    }

    /// Returns `true` if `file` is anywhere below the folder of a chart.
    pub(crate) fn contains_file(&self, file: &str) -> bool {
        path::folders_above(file).any(|folder| self.0.contains_key(folder))
    }

    /// Returns the charts that are unpacked below the `charts/` folder of `chart`, at any depth.
    pub(super) fn subcharts(&self, chart: &ChartFolder) -> impl Iterator<Item = &ChartFolder> {
        let prefix = path::child(&chart.folder, "charts/");
        self.0
            .range(prefix.clone()..)
            .map(|(_, subchart)| subchart)
            .take_while(move |subchart| subchart.folder.starts_with(&prefix))
    }

    /// Returns the charts to render, each with the location that findings about it point to.
    ///
    /// These are the outermost chart around each Kafka chart, and the charts of the releases that the user has `declared`.
    pub(super) fn charts_to_render(
        &self,
        declared: &[Release],
    ) -> impl Iterator<Item = (&ChartFolder, Span)> {
        let mut by_folder = BTreeMap::new();
        for chart in self.kafka_charts() {
            let mut outermost = chart;
            while let Some(parent) = self.parent_chart(outermost) {
                outermost = parent;
            }
            by_folder.insert(&outermost.folder, outermost);
        }
        by_folder.extend(
            declared.iter().filter_map(|release| self.0.get_key_value(&path::normalise(&release.chart))),
        );

        by_folder
            .into_values()
            .map(|chart| (chart, chart.kafka_anchor.unwrap_or(Span::new(chart.chart_yaml, 0..0))))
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
        kafka_signs::lines(reader.sources.file(chart.chart_yaml).bytes()).filter_map(|line| {
            match line.key_and_value()? {
                ("name" | "alias", name) => Some((line, name)),
                _ => None,
            }
        })
    };
    if let Some((line, name)) = names().find(|(_, name)| is_server_chart_or_image(name)) {
        return Some(Span::new(chart.chart_yaml, line.range_of(name)));
    }

    let (line, name) = names().next()?;
    if !files_deploy_kafka(reader, &chart.yaml_files) {
        return None;
    }
    Some(Span::new(chart.chart_yaml, line.range_of(name)))
}

/// Returns the location of the name in a dependency such as `- {name: kafka}`, which a search by lines misses.
fn find_inline_kafka_dependency(reader: &Reader<'_>, chart: &ChartFolder) -> Option<Span> {
    if !reader.mentions(chart.chart_yaml, &["{"]) {
        return None;
    }
    let dependencies = dependencies::read(reader, &chart.folder);
    dependencies.iter().find(|dependency| is_server_chart_or_image(dependency.str("name")))?.span("name")
}

/// Returns `true` if these templates or manifests define a Kafka server, or a resource from which an operator creates servers.
pub(crate) fn files_deploy_kafka(reader: &Reader<'_>, files: &[FileId]) -> bool {
    // The image alone proves nothing, because Jobs use it to run Kafka's command-line tools.
    let has_stateful_set = files.iter().any(|file| reader.code_contains(*file, &["StatefulSet"]));

    files.iter().any(|file| {
        let shows_server = |(key, value): (&str, &str)| match key {
            "kind" => kafka_signs::OPERATOR_KINDS.contains(&value),
            "image" | "repository" => has_stateful_set && is_server_chart_or_image(value),
            // Charts for Helm 2 list their dependencies in `requirements.yaml`.
            "name" => {
                reader.sources.name(*file).ends_with("requirements.yaml") && is_server_chart_or_image(value)
            }
            _ => false,
        };
        let text = reader.sources.file(*file).bytes();
        kafka_signs::first_server_setting(text).is_some()
            || (kafka_signs::may_name_server(text)
                && kafka_signs::lines(text).filter_map(|line| line.key_and_value()).any(shows_server))
    })
}
