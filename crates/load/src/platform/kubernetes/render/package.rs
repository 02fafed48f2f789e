//! Collects the files of a Helm chart and of its dependencies, for the temporary copy that Helm runs in.

use std::collections::BTreeMap;

use super::super::dependencies;
use super::copy::{self, RenderSize};
use super::missing_dependency::MissingDependency;
use super::{random, values, values_schema};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;

/// The folder of the top-level chart in the copy.
pub(super) const CHART_FOLDER: &str = "chart";

/// Dependencies that are nested deeper than this are left for Helm to resolve.
const MAX_DEPENDENCY_DEPTH: usize = 4;

/// A chart with its dependencies.
///
/// Each chart in the package is identified by its *chart keys*, which lead from the top-level values to its own values. They are empty
/// for the top-level chart, and `["kafka"]` for a dependency whose name or alias is `kafka`.
#[derive(Default)]
pub(super) struct ChartPackage {
    /// The files, by their paths in the copy.
    pub(super) files: BTreeMap<String, FileId>,
    /// The folders in the copy of the chart and of each unpacked dependency, by their chart keys.
    pub(super) chart_folders: BTreeMap<Vec<String>, String>,
    pub(super) missing: Vec<MissingDependency>,
    /// The templates that fail without the `missing` dependencies. Helm gets blank files in their place.
    pub(super) skipped_templates: Vec<FileId>,
    /// Whether the package contains a `.tgz` archive, whose contents are not inspected.
    pub(super) has_archives: bool,
    /// Whether two runs of Helm may print different values.
    pub(super) may_have_random_values: bool,
    /// The folders of the charts whose dependencies are being added, to detect cycles.
    folders_in_progress: Vec<String>,
    size: RenderSize,
}

/// A template, with the chart that it belongs to.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct TemplateInChart<'p> {
    pub(super) file: FileId,
    pub(super) chart_keys: &'p [String],
}

/// Where a chart is in the user's files, in the copy and in the values.
struct ChartLocation {
    folder: String,
    copy_folder: String,
    chart_keys: Vec<String>,
}

impl ChartLocation {
    /// Returns the location of a dependency that is unpacked in `subfolder`, such as `charts/kafka`.
    fn unpacked_dependency(&self, subfolder: &str, chart_keys: Vec<String>) -> ChartLocation {
        ChartLocation {
            folder: path::child(&self.folder, subfolder),
            copy_folder: path::child(&self.copy_folder, subfolder),
            chart_keys,
        }
    }

    /// Returns the chart keys of a dependency whose values are below `key`.
    fn dependency_keys(&self, key: String) -> Vec<String> {
        [self.chart_keys.as_slice(), &[key]].concat()
    }
}

impl ChartPackage {
    /// Adds the chart in `folder` with its dependencies. `discovered_paths` caches the sorted paths of all files between calls.
    pub(super) fn collect(
        &mut self,
        reader: &mut Reader<'_>,
        discovered_paths: &mut Vec<String>,
        folder: &str,
    ) -> Result<(), String> {
        let chart = ChartLocation {
            folder: folder.to_owned(),
            copy_folder: CHART_FOLDER.to_owned(),
            chart_keys: Vec::new(),
        };
        self.add_chart(reader, discovered_paths, &chart)
    }

    /// Adds the files and the folder of `chart`, and its dependencies down to [`MAX_DEPENDENCY_DEPTH`].
    ///
    /// Fails on a dependency cycle, on an unreadable template or `values.yaml`, and if [`Self::add_file`] refuses a file.
    fn add_chart(
        &mut self,
        reader: &mut Reader<'_>,
        discovered_paths: &mut Vec<String>,
        chart: &ChartLocation,
    ) -> Result<(), String> {
        let folder = &chart.folder;
        if self.folders_in_progress.contains(folder) {
            return Err(format!(
                "the dependencies of the chart in {} are circular",
                copy::folder_label(folder)
            ));
        }

        discover_chart_files(reader, discovered_paths, folder);
        for name in path::all_below(discovered_paths, folder) {
            let relative = name.get(folder.len()..).unwrap_or(name).trim_start_matches('/');
            let is_required = relative.starts_with("templates/") || relative == "values.yaml";
            match open_file(reader, name) {
                Ok(file) => self.add_file(reader, path::child(&chart.copy_folder, relative), file)?,
                Err(reason) if is_required => return Err(reason),
                Err(_) => {}
            }
        }
        self.chart_folders.insert(chart.chart_keys.clone(), chart.copy_folder.clone());
        if chart.chart_keys.len() >= MAX_DEPENDENCY_DEPTH {
            return Ok(());
        }

        self.folders_in_progress.push(folder.clone());
        self.add_dependencies(reader, discovered_paths, chart)?;
        self.folders_in_progress.pop();
        Ok(())
    }

    /// Adds the dependencies of `parent` that are unpacked or local. Those that no archive provides either are recorded in `missing`.
    fn add_dependencies(
        &mut self,
        reader: &mut Reader<'_>,
        discovered_paths: &mut Vec<String>,
        parent: &ChartLocation,
    ) -> Result<(), String> {
        let mut unpacked = self.unpacked_subfolders(reader, parent);
        let declared = dependencies::read(reader, &parent.folder);
        for entry in &declared {
            let name = path::file_name(entry.str("name"));
            let chart_keys = parent.dependency_keys(dependencies::values_key(entry).to_owned());
            let copy_folder = format!("{}/charts/{name}", parent.copy_folder);
            // A `file://` dependency needs no download, so it is copied from its own folder.
            let local_folder = dependencies::local_folder(entry, &parent.folder)
                .filter(|folder| reader.files.kind(&path::child(folder, "Chart.yaml")) == Kind::File);
            // Such a name would lead to a folder other than a subfolder of `charts/` in the copy.
            if matches!(name, "" | "." | "..") {
                continue;
            }

            if let Some(subfolder) = unpacked.get(name) {
                self.add_chart(reader, discovered_paths, &parent.unpacked_dependency(subfolder, chart_keys))?;
            } else if self.has_archive_for(&copy_folder) {
                // Helm unpacks the archive itself.
            } else if let Some(folder) = local_folder {
                self.add_chart(reader, discovered_paths, &ChartLocation { folder, copy_folder, chart_keys })?;
            } else {
                self.missing.push(MissingDependency { entry: entry.clone(), copy_folder, chart_keys });
            }
        }

        // Helm also installs the charts in `charts/` that are not declared.
        for entry in &declared {
            unpacked.remove(entry.str("name"));
        }
        for (name, subfolder) in unpacked {
            let undeclared = parent.unpacked_dependency(&subfolder, parent.dependency_keys(name));
            self.add_chart(reader, discovered_paths, &undeclared)?;
        }
        Ok(())
    }

    /// Returns the subfolders of `parent` that hold an unpacked chart, such as `charts/kafka`, by the `name` in their `Chart.yaml`.
    fn unpacked_subfolders(&self, reader: &Reader<'_>, parent: &ChartLocation) -> BTreeMap<String, String> {
        let mut subfolders = BTreeMap::new();
        for (relative, file) in self.files_with_prefix(format!("{}/charts/", parent.copy_folder)) {
            let Some((folder_name, "Chart.yaml")) = relative.split_once('/') else { continue };
            let subfolder = format!("charts/{folder_name}");
            // A `file://` dependency is in `charts/` only in the copy.
            if path::parent(reader.sources.name(file)) == path::child(&parent.folder, &subfolder) {
                subfolders.insert(values::read(reader, file).str("name").to_owned(), subfolder);
            }
        }
        subfolders
    }

    /// Returns `true` if an archive provides the chart at `copy_folder`.
    ///
    /// For `charts/kafka`, `charts/kafka-1.0.0.tgz` does, but `charts/kafka-ui-1.0.0.tgz` does not.
    fn has_archive_for(&self, copy_folder: &str) -> bool {
        let mut suffixes =
            self.files_with_prefix(copy_folder.to_owned()).filter_map(|(rest, _)| rest.strip_suffix(".tgz"));
        suffixes.any(|suffix| {
            suffix.is_empty() || suffix.trim_start_matches(['-', 'v']).starts_with(char::is_numeric)
        })
    }

    /// Adds a file, and updates `size`, `has_archives` and `may_have_random_values`.
    ///
    /// Fails if the package gets too large, or if the file is a schema that Helm may need a download for.
    fn add_file(&mut self, reader: &Reader<'_>, copy_path: String, file: FileId) -> Result<(), String> {
        let bytes = reader.sources.file(file).bytes();
        self.size.add(bytes)?;
        let is_schema = path::file_name(&copy_path).eq_ignore_ascii_case("values.schema.json");
        if is_schema && !values_schema::is_self_contained(bytes) {
            let name = reader.sources.name(file);
            return Err(format!("{name} may refer to another schema, which Helm would download"));
        }

        self.has_archives |= copy_path.ends_with(".tgz");
        // An archive may contain any template, whereas a README only talks about functions such as `now`.
        self.may_have_random_values |= self.has_archives
            || (!copy_path.ends_with(".md") && reader.mentions(file, &random::NONDETERMINISTIC_FUNCTIONS));
        self.files.insert(copy_path, file);
        Ok(())
    }

    /// Returns the files whose path in the copy starts with `prefix`, each with the rest of its path.
    pub(super) fn files_with_prefix(&self, prefix: String) -> impl Iterator<Item = (&str, FileId)> {
        self.files
            .range(prefix.clone()..)
            .map_while(move |(copy_path, file)| Some((copy_path.strip_prefix(&prefix)?, *file)))
    }

    /// Returns the template for a path that Helm prints, such as `a/charts/b/templates/c.yaml`, or `None` if it is in an archive.
    pub(super) fn find_template(&self, helm_path: &str) -> Option<TemplateInChart<'_>> {
        let (chart_path, name) = helm_path.split_once("/templates/")?;
        let chart_keys: Vec<String> = chart_path.split("/charts/").skip(1).map(str::to_owned).collect();
        let (chart_keys, folder) = self.chart_folders.get_key_value(&chart_keys)?;
        let file = *self.files.get(&format!("{folder}/templates/{name}"))?;
        Some(TemplateInChart { file, chart_keys })
    }

    pub(super) fn all_files(&self) -> Vec<FileId> {
        self.files.values().copied().collect()
    }

    pub(super) fn templates(&self) -> impl Iterator<Item = FileId> {
        self.files.iter().filter(|(copy_path, _)| copy_path.contains("/templates/")).map(|(_, file)| *file)
    }

    /// Returns the merged default values of the chart and of its dependencies. A chart overrides the defaults of its dependencies.
    pub(super) fn default_values(&self, reader: &Reader<'_>) -> YamlValue {
        let mut merged = YamlValue::Missing;
        for (chart_keys, folder) in self.chart_folders.iter().rev() {
            let mut defaults = self.read_values_file(reader, folder);
            let Some(span) = defaults.place() else { continue };
            for key in chart_keys.iter().rev() {
                defaults = YamlValue::Map(vec![(Text::decoded(key, span), defaults)], span);
            }
            merged = values::merge(merged, defaults);
        }
        merged
    }

    /// Returns the `values.yaml` of the chart at `copy_folder`.
    pub(super) fn read_values_file(&self, reader: &Reader<'_>, copy_folder: &str) -> YamlValue {
        match self.files.get(&path::child(copy_folder, "values.yaml")) {
            Some(file) => values::read(reader, *file),
            None => YamlValue::Missing,
        }
    }
}

/// Opens a file, or returns a message that says why it cannot be read.
pub(super) fn open_file(reader: &mut Reader<'_>, name: &str) -> Result<FileId, String> {
    reader.open(name).map_err(|why| format!("{name} cannot be read: {why}"))
}

/// Makes sure that `discovered_paths` has the files of a chart. Git often ignores `charts/`, and a chart may be outside the checked paths.
fn discover_chart_files(reader: &Reader<'_>, discovered_paths: &mut Vec<String>, chart_folder: &str) {
    if discovered_paths.is_empty() {
        *discovered_paths = reader.files.listed(&|_| true);
    }
    for folder in [chart_folder, &path::child(chart_folder, "charts")] {
        if path::all_below(discovered_paths, folder).next().is_none()
            && reader.files.kind(folder) == Kind::Directory
        {
            reader.files.discover(folder);
            *discovered_paths = reader.files.listed(&|_| true);
        }
    }
}
