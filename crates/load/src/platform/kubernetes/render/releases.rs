//! Works out the releases of a Helm chart, with their names and values.
//!
//! Releases come from kraftlint's settings, or else from the files that install the chart and from the chart's unused values files.

use super::super::applied::releases::{ReleaseInFiles, ReleaseNameResolver};
use super::super::charts::{ChartFolder, ChartFolders};
use super::super::installs::{ChartInstall, tree};
use super::super::objects::ChartInstaller;
use super::package::{ChartPackage, open_file};
use super::values;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::schema::KubernetesType;
use kraftlint_model::kubernetes::applied::ReleaseName;

/// The folders of a chart whose YAML files are never values files.
const FOLDERS_WITHOUT_VALUES: [&str; 4] = ["templates", "charts", "crds", "tests"];

/// A release of a chart, with the files that give it values.
#[derive(Clone)]
pub(super) struct ReleaseWithFiles {
    /// The name of the release, or the name of the chart as a guess.
    pub(super) name: String,
    is_name_known: bool,
    pub(super) namespace: Option<String>,
    /// The virtual folder that names the deployment. Usually the path of the last values file, without its extension.
    pub(super) folder: String,
    pub(super) values_files: Vec<FileId>,
    /// The installation, if it has inline values such as `--set`. Its values override the `values_files`.
    pub(super) inline_install: Option<ChartInstall>,
    /// The commands and resources that install the chart with these values.
    pub(super) installers: Vec<ChartInstaller>,
}

impl ReleaseWithFiles {
    fn new(
        reader: &Reader<'_>,
        chart: &ChartFolder,
        name: Option<String>,
        values_files: Vec<FileId>,
    ) -> ReleaseWithFiles {
        let folder = match values_files.last().map(|file| reader.sources.name(*file)) {
            Some(last) => path::child(path::parent(last), file_stem(last)),
            None => path::child(&chart.folder, "values"),
        };
        ReleaseWithFiles {
            is_name_known: name.is_some(),
            name: name.unwrap_or_else(|| guess_release_name(reader, chart)),
            namespace: None,
            folder,
            values_files,
            inline_install: None,
            installers: Vec::new(),
        }
    }

    /// Returns the release that `install` creates. The chart's own `values.yaml` is left out of its files, as it holds the defaults.
    fn from_install(reader: &Reader<'_>, chart: &ChartFolder, install: &ChartInstall) -> ReleaseWithFiles {
        let defaults_file = default_values_file(reader, chart);
        let files = install.value_files.iter().copied().filter(|file| Some(*file) != defaults_file).collect();
        let mut release = ReleaseWithFiles::new(reader, chart, install.name.clone(), files);
        release.namespace.clone_from(&install.namespace);

        if install.has_inline_values {
            release.inline_install = Some(install.clone());
            if release.values_files.is_empty() {
                release.folder =
                    path::child(&install.folder, file_stem(reader.sources.name(install.place.file)));
            }
        }
        release
    }

    /// Records the release in `release_names`, and takes the name and namespace to render it with.
    ///
    /// When two revisions are compared, these may be the earlier ones, so that a guessed name does not look like a rename.
    pub(super) fn resolve_name(
        &mut self,
        reader: &Reader<'_>,
        chart: &ChartFolder,
        release_names: &mut ReleaseNameResolver<'_>,
    ) {
        let written = ReleaseInFiles {
            chart: Some(chart.chart_yaml),
            values: &self.values_files,
            umbrella_key: None,
            installer: self.installers.first(),
            explicit_name: ReleaseName {
                name: self.is_name_known.then(|| self.name.clone()),
                namespace: self.namespace.clone(),
            },
        };
        let Some(ReleaseName { name, namespace }) = release_names.resolve(reader, &written) else { return };

        self.is_name_known = name.is_some();
        self.name = name.unwrap_or_else(|| guess_release_name(reader, chart));
        self.namespace = namespace;
    }

    /// Returns the last values file, or else the file with the inline values. Returns `None` if the release only uses the defaults.
    pub(super) fn last_file_with_values(&self, sources: &Sources) -> Option<FileId> {
        let install_file = self.inline_install.as_ref().map(|install| sources.origin(install.anchor).file);
        self.values_files.last().copied().or(install_file)
    }

    /// Returns the files that the `inline_install` was read from.
    pub(super) fn inline_install_files(&self) -> &[FileId] {
        self.inline_install.as_ref().map_or(&[], |install| &install.files)
    }

    /// Returns `true` if an inline value is at least partly unknown, as in `--set image.tag=$TAG`.
    pub(super) fn has_holes(&self) -> bool {
        self.inline_install
            .as_ref()
            .is_some_and(|install| install.raw_values.walk().any(|(_, value)| has_hole(value)))
    }

    /// Returns the values that the chart at `chart_keys` sees: its defaults, overridden by each parent chart and then by the release.
    pub(super) fn merged_values(
        &self,
        reader: &Reader<'_>,
        package: &ChartPackage,
        chart_keys: &[String],
    ) -> YamlValue {
        let mut merged = YamlValue::Missing;
        for depth in (0..=chart_keys.len()).rev() {
            if let Some((ancestor_keys, remaining_keys)) = chart_keys.split_at_checked(depth)
                && let Some(folder) = package.chart_folders.get(ancestor_keys)
            {
                merged = merge_layer(merged, &package.read_values_file(reader, folder), remaining_keys);
            }
        }
        for file in &self.values_files {
            merged = merge_layer(merged, &values::read(reader, *file), chart_keys);
        }
        if let Some(install) = &self.inline_install {
            merged = merge_layer(merged, &install.raw_values, chart_keys);
        }
        merged
    }

    /// Returns `true` if the name of the release is a guess, and a template uses it.
    pub(super) fn uses_guessed_name(&self, reader: &Reader<'_>, package: &ChartPackage) -> bool {
        !self.is_name_known && package.templates().any(|file| reader.mentions(file, &[".Release.Name"]))
    }

    /// Returns a value with the host name of a first pod, such as `prod-kafka-0.headless`, that does not start with the release name.
    pub(super) fn find_mismatched_pod_name(
        &self,
        reader: &Reader<'_>,
        package: &ChartPackage,
    ) -> Option<Span> {
        let is_mismatched_pod = |host: &str| {
            host.contains("-0.") && host.starts_with(char::is_alphabetic) && !host.starts_with(&self.name)
        };
        let is_separator = |c: char| !c.is_alphanumeric() && !matches!(c, '-' | '.');

        let values = self.merged_values(reader, package, &[]);
        values
            .scalars_containing("-0.")
            .find(|text| text.as_str().split(is_separator).any(is_mismatched_pod))
            .map(Text::span)
    }
}

/// Merges into `base` the section of `layer` at `keys`, and the `global` section of `layer`, which Helm passes to every subchart.
fn merge_layer(base: YamlValue, layer: &YamlValue, keys: &[String]) -> YamlValue {
    let merged = values::merge(base, values::nested(layer, keys).clone());
    let Some(span) = layer.place() else { return merged };
    let global = layer.entries().iter().filter(|(key, _)| key.as_str() == "global").cloned().collect();
    values::merge(merged, YamlValue::Map(global, span))
}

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
        releases.push(ReleaseWithFiles {
            namespace: declared.namespace.clone(),
            ..ReleaseWithFiles::new(reader, chart, declared.name.clone(), files)
        });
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
fn distinct_releases(
    reader: &Reader<'_>,
    chart: &ChartFolder,
    installs: &[ChartInstall],
) -> Vec<ReleaseWithFiles> {
    let mut releases = Vec::new();
    let mut index_by_values = HashMap::default();
    for install in installs {
        let release = ReleaseWithFiles::from_install(reader, chart, install);
        let inline_values =
            release.inline_install.as_ref().map(|install| values::serialize(&install.raw_values, 0));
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
    if is_string && defaults.as_str().parse::<i64>().is_err() { None } else { values.place() }
}

fn has_hole(value: &YamlValue) -> bool {
    value.scalar().is_some_and(|text| text.known_str().is_none())
}

/// Returns the name of the chart, in lower case and with `-` for `_`, as a release name requires.
fn guess_release_name(reader: &Reader<'_>, chart: &ChartFolder) -> String {
    values::read(reader, chart.chart_yaml).str("name").to_ascii_lowercase().replace('_', "-")
}

fn default_values_file(reader: &Reader<'_>, chart: &ChartFolder) -> Option<FileId> {
    reader.sources.find(&path::child(&chart.folder, "values.yaml"))
}

fn file_stem(file: &str) -> &str {
    let name = path::file_name(file);
    name.rsplit_once('.').map_or(name, |(stem, _)| stem)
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
    let Some(values) = tree::read_values(&reader.yaml(file)) else { return has_values_in_path };
    // `apiVersion` marks a manifest, and `sops` a file whose values are encrypted.
    if values.entries().is_empty() || values.has("apiVersion") || values.has("sops") {
        return false;
    }
    has_values_in_path || values.entries().iter().all(|(key, _)| defaults.get(key.as_str()).place().is_some())
}
