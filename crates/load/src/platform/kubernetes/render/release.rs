//! One release of a Helm chart: its name, its namespace, and the values that it is rendered with.

use super::super::applied::releases::{ReleaseInFiles, ReleaseNameResolver};
use super::super::charts::ChartFolder;
use super::super::installs::ChartInstall;
use super::super::objects::ChartInstaller;
use super::package::ChartPackage;
use super::values;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_model::kubernetes::applied::ReleaseName;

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
    /// Returns a release without a namespace or inline values. Without a `name`, the name is guessed from the chart.
    pub(super) fn new(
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
    pub(super) fn from_install(
        reader: &Reader<'_>,
        chart: &ChartFolder,
        install: &ChartInstall,
    ) -> ReleaseWithFiles {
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

/// Returns `true` if `value` is a scalar that is at least partly unknown.
pub(super) fn has_hole(value: &YamlValue) -> bool {
    value.scalar().is_some_and(|text| text.known_str().is_none())
}

/// Returns the name of the chart, in lower case and with `-` for `_`, as a release name requires.
fn guess_release_name(reader: &Reader<'_>, chart: &ChartFolder) -> String {
    values::read(reader, chart.chart_yaml).str("name").to_ascii_lowercase().replace('_', "-")
}

/// Returns the chart's own `values.yaml`.
pub(super) fn default_values_file(reader: &Reader<'_>, chart: &ChartFolder) -> Option<FileId> {
    reader.sources.find(&path::child(&chart.folder, "values.yaml"))
}

fn file_stem(file: &str) -> &str {
    let name = path::file_name(file);
    name.rsplit_once('.').map_or(name, |(stem, _)| stem)
}
