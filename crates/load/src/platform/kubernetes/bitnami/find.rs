//! Finds where Bitnami's chart for Kafka is installed, and with which values.

use super::super::installs::{self, ChartInstall, InstalledChart};
use super::super::kustomize::KustomizeOverlays;
use super::super::objects::KubernetesObjects;
use super::by_hand;
use super::umbrella::UmbrellaChart;
use crate::shared::prelude::*;

/// A chart whose `Chart.yaml` is among the files.
enum LocalChart {
    /// The chart depends on Bitnami's chart for Kafka.
    Umbrella(UmbrellaChart),
    Unrelated,
}

/// Returns the installations that commands and resources describe, followed by those of charts and values that no file installs.
pub(super) fn find_installs(
    reader: &mut Reader<'_>,
    candidates: &[(Candidate, FileId)],
    overlays: &KustomizeOverlays,
    objects: &KubernetesObjects,
) -> Vec<ChartInstall> {
    let explicit_installs = installs::find(reader, candidates, overlays, objects);
    let charts = local_charts_by_folder(reader, candidates);
    let mut used_files: HashSet<FileId> =
        explicit_installs.iter().flat_map(|install| install.files.iter().copied()).collect();

    let mut installs = Vec::new();
    for install in explicit_installs {
        if install.chart == InstalledChart::Bitnami {
            installs.push(install);
            continue;
        }
        let folders = install.chart_folders();
        match folders.iter().find_map(|folder| charts.get(folder.as_str())) {
            Some(LocalChart::Umbrella(umbrella)) => {
                used_files.insert(umbrella.file);
                installs.extend(umbrella.kafka_installs(reader, &install));
            }
            None if by_hand::has_bitnami_values(&install) => installs.push(install),
            Some(LocalChart::Unrelated) | None => {}
        }
    }

    installs.extend(manual_installs(reader, candidates, objects, &charts, &used_files));
    disambiguate_folders(reader, &mut installs);
    installs
}

/// Returns the installations of the umbrella charts and values files that are not among the `used_files`.
///
/// No file installs these, so they are assumed to be installed by hand.
fn manual_installs(
    reader: &Reader<'_>,
    candidates: &[(Candidate, FileId)],
    objects: &KubernetesObjects,
    charts: &HashMap<&str, LocalChart>,
    used_files: &HashSet<FileId>,
) -> Vec<ChartInstall> {
    let mut installs = Vec::new();
    for (name, file) in yaml_files(candidates) {
        if used_files.contains(&file) || !objects.written_in(file).is_empty() {
            continue;
        }
        match path::folders_above(name).find_map(|folder| charts.get(folder)) {
            Some(LocalChart::Umbrella(umbrella)) => {
                installs.extend(implied_installs(reader, umbrella, name, file))
            }
            None if !objects.is_excluded(file) => {
                installs.extend(by_hand::install_from_values(reader, name, file))
            }
            Some(LocalChart::Unrelated) | None => {}
        }
    }
    installs
}

/// Returns the path and the id of each YAML file.
fn yaml_files(candidates: &[(Candidate, FileId)]) -> impl Iterator<Item = (&str, FileId)> {
    candidates
        .iter()
        .filter(|(candidate, _)| candidate.role == Role::Yaml)
        .map(|(candidate, file)| (candidate.path.as_str(), *file))
}

fn local_charts_by_folder<'c>(
    reader: &mut Reader<'_>,
    candidates: &'c [(Candidate, FileId)],
) -> HashMap<&'c str, LocalChart> {
    let mut charts = HashMap::default();
    for (name, file) in yaml_files(candidates) {
        if path::file_name(name) == "Chart.yaml" {
            let umbrella =
                if reader.mentions(file, &["bitnami"]) { UmbrellaChart::read(reader, file) } else { None };
            charts.insert(path::parent(name), umbrella.map_or(LocalChart::Unrelated, LocalChart::Umbrella));
        }
    }
    charts
}

/// Returns the installations that a file in the folder of an umbrella chart implies.
///
/// `Chart.yaml` implies the chart with its default values. A file such as `values-prod.yaml` implies the chart with that file,
/// provided that the file has values for Kafka.
fn implied_installs(
    reader: &Reader<'_>,
    umbrella: &UmbrellaChart,
    name: &str,
    file: FileId,
) -> Vec<ChartInstall> {
    let mut install =
        ChartInstall::new(InstalledChart::Bitnami, Span::new(umbrella.file, 0..0), &umbrella.folder);
    if file == umbrella.file {
        return umbrella.kafka_installs(reader, &install);
    }
    if Some(file) == umbrella.default_values || !path::relative(name, &umbrella.folder).contains("values") {
        return Vec::new();
    }

    install.add_file(reader, file);
    install.folder = without_extension(name).to_owned();
    if umbrella.has_kafka_values(&install.values) {
        umbrella.kafka_installs(reader, &install)
    } else {
        Vec::new()
    }
}

/// Moves installations that share a folder into subfolders, named after their last values file or else the file that installs them.
///
/// The folder names the deployment, and need not exist.
fn disambiguate_folders(reader: &Reader<'_>, installs: &mut [ChartInstall]) {
    let mut counts: HashMap<String, usize> = HashMap::default();
    for install in installs.iter() {
        *counts.entry(install.folder.clone()).or_default() += 1;
    }

    for install in installs {
        if counts.get(&install.folder).is_some_and(|count| *count > 1) {
            let file = reader.sources.name(install.value_files.last().copied().unwrap_or(install.place.file));
            install.folder = path::child(&install.folder, without_extension(path::file_name(file)));
        }
    }
}

fn without_extension(name: &str) -> &str {
    name.rsplit_once('.').map_or(name, |(stem, _)| stem)
}
