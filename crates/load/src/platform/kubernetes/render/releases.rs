//! Works out the releases of a Helm chart, with their names and values.
//!
//! Releases come from kraftlint's settings, or else from the files that install the chart and from the chart's unused values files.

use super::super::charts::{ChartFolder, ChartFolders};
use super::super::installs::{ChartInstall, tree};
use super::package::open_file;
use super::release::{ReleaseWithFiles, default_values_file, has_hole};
use super::values::{self, RenderPass};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::schema::KubernetesType;

/// The folders of a chart whose YAML files are never values files.
const FOLDERS_WITHOUT_VALUES: [&str; 4] = ["templates", "charts", "crds", "tests"];

/// Groups `installs` by the folder of their chart. Installations of other charts than `charts` are dropped.
pub(super) fn group_by_chart(
    charts: &ChartFolders,
    installs: Vec<ChartInstall>,
) -> HashMap<String, Vec<ChartInstall>> {
    let mut by_folder: HashMap<String, Vec<ChartInstall>> = HashMap::default();
    for install in installs {
        if let Some(folder) = install.chart_folders().into_iter().find(|folder| charts.has_chart_at(folder)) {
            by_folder.entry(folder).or_default().push(install);
        }
    }
    by_folder
}

/// Returns the releases of `chart` that kraftlint's settings declare. Fails if one of their values files cannot be read.
pub(super) fn declared_in_settings(
    reader: &mut Reader<'_>,
    chart: &ChartFolder,
) -> Result<Vec<ReleaseWithFiles>, String> {
    let mut releases = Vec::new();
    for declared in
        reader.options.releases.iter().filter(|release| path::normalise(&release.chart) == chart.folder)
    {
        let files = declared.values.iter().map(|name| open_file(reader, name)).collect::<Result<_, _>>()?;
        let mut release = ReleaseWithFiles::new(reader, chart, declared.name.clone(), files);
        release.namespace.clone_from(&declared.namespace);
        releases.push(release);
    }
    Ok(releases)
}

/// Returns the releases of `installs`, or else one with the chart's defaults, followed by one for each values file that none of them uses.
pub(super) fn infer_from_files(
    reader: &Reader<'_>,
    chart: &ChartFolder,
    installs: &[ChartInstall],
) -> Vec<ReleaseWithFiles> {
    let mut releases = distinct_releases(reader, chart, installs);
    if releases.is_empty() {
        releases.push(ReleaseWithFiles::new(reader, chart, None, Vec::new()));
    }

    // A values file that no installation uses is rendered under the name of the first installation.
    let name = installs.first().and_then(|install| install.name.clone());
    let defaults_file = default_values_file(reader, chart);
    let defaults = defaults_file.map_or(YamlValue::Missing, |file| values::read(reader, file));
    let used_files: HashSet<FileId> = releases
        .iter()
        .flat_map(|release| release.values_files.iter().copied())
        .chain(defaults_file)
        .collect();
    for &file in &chart.yaml_files {
        if !used_files.contains(&file) && is_values_file(reader, chart, &defaults, file) {
            releases.push(ReleaseWithFiles::new(reader, chart, name.clone(), vec![file]));
        }
    }
    releases
}

/// Returns one release for each distinct combination of values files and inline values among `installs`.
///
/// Installations with equal values share the release of the first of them, which lists all their installers.
fn distinct_releases(
    reader: &Reader<'_>,
    chart: &ChartFolder,
    installs: &[ChartInstall],
) -> Vec<ReleaseWithFiles> {
    let mut releases = Vec::new();
    let mut index_by_values = HashMap::default();
    for install in installs {
        let release = ReleaseWithFiles::from_install(reader, chart, install);
        let inline_values = release
            .inline_install
            .as_ref()
            .map(|install| values::serialize(&install.raw_values, RenderPass::First));
        let index: usize =
            *index_by_values.entry((release.values_files.clone(), inline_values)).or_insert(releases.len());
        if index == releases.len() {
            releases.push(release);
        }
        if let Some(release) = releases.get_mut(index) {
            release.installers.extend(install.installer());
        }
    }
    releases
}

/// Returns the first unknown value whose default is not a string, or is an integer in quotes.
///
/// A placeholder can replace an unknown string, but templates may count or branch on other values.
pub(super) fn find_non_string_hole(values: &YamlValue, defaults: &YamlValue) -> Option<Span> {
    if !has_hole(values) {
        let mut entries = values.entries().iter();
        return entries.find_map(|(key, value)| find_non_string_hole(value, defaults.get(key.as_str())));
    }
    let is_string = matches!(defaults.kind(), None | Some(KubernetesType::Text));
    let accepts_placeholder = is_string && defaults.as_str().parse::<i64>().is_err();
    if accepts_placeholder { None } else { values.place() }
}

/// Returns `true` if `file` looks like a values file: its path contains "values", or all its top-level keys are in the chart's `defaults`.
fn is_values_file(reader: &Reader<'_>, chart: &ChartFolder, defaults: &YamlValue, file: FileId) -> bool {
    let relative = reader.sources.name(file).get(chart.folder.len()..).unwrap_or("").trim_start_matches('/');
    let is_in_excluded_folder =
        relative.split('/').next().is_some_and(|folder| FOLDERS_WITHOUT_VALUES.contains(&folder));
    if file == chart.chart_yaml || is_in_excluded_folder {
        return false;
    }

    let has_values_in_path = relative.contains("values");
    // After a syntax error the keys are unknown, so the path alone decides.
    let Some(values) = tree::read_values(&reader.yaml(file)) else { return has_values_in_path };
    // `apiVersion` marks a manifest, and `sops` a file whose values are encrypted.
    if values.entries().is_empty() || values.has("apiVersion") || values.has("sops") {
        return false;
    }
    has_values_in_path || values.entries().iter().all(|(key, _)| defaults.get(key.as_str()).place().is_some())
}
