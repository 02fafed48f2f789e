//! With which values a chart is installed: as the settings say, as other files do, and with each values file
//! that is left.

use super::super::applied::releases::{ReleaseInFiles, ReleasesInFiles};
use super::super::charts::{ChartFolder, ChartFolders};
use super::super::installs::{ChartInstall, tree};
use super::super::objects::ChartInstaller;
use super::package::open;
use super::values;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::schema::KubernetesType;
use kraftlint_model::kubernetes::applied::ReleaseName;

/// The folders of a chart whose YAML files are not values.
const NOT_VALUES: [&str; 4] = ["templates", "charts", "crds", "tests"];

/// A release, with its files.
#[derive(Clone)]
pub(super) struct ReleaseWithFiles {
    /// Its name, or else that of the chart.
    pub(super) name: String,
    pub(super) is_named: bool,
    pub(super) namespace: Option<String>,
    /// It names the deployment: mostly its last values file, without the extension.
    pub(super) folder: String,
    pub(super) values: Vec<FileId>,
    /// Its installation, if that has values of its own. They go on top of the files.
    pub(super) inline: Option<ChartInstall>,
    /// All that install the chart with these values.
    pub(super) installed_by: Vec<ChartInstaller>,
}

impl ReleaseWithFiles {
    fn new(
        reader: &Reader<'_>,
        chart: &ChartFolder,
        name: Option<String>,
        values: Vec<FileId>,
    ) -> ReleaseWithFiles {
        let own = || values::read(reader, chart.file).str("name").to_ascii_lowercase().replace('_', "-");
        let folder = match values.last().map(|file| reader.sources.name(*file)) {
            Some(last) => path::child(path::parent(last), stem(last)),
            None => path::child(&chart.folder, "values"),
        };
        let is_named = name.is_some();
        ReleaseWithFiles {
            name: name.unwrap_or_else(own),
            is_named,
            namespace: None,
            folder,
            values,
            inline: None,
            installed_by: Vec::new(),
        }
    }

    fn of_install(reader: &Reader<'_>, chart: &ChartFolder, install: &ChartInstall) -> ReleaseWithFiles {
        let own = own_values(reader, chart);
        let files = install.value_files.iter().copied().filter(|file| Some(*file) != own).collect();
        let mut run = ReleaseWithFiles::new(reader, chart, install.name.clone(), files);
        run.namespace.clone_from(&install.namespace);
        run.inline = install.has_inline_values.then(|| install.clone());
        if run.inline.is_some() && run.values.is_empty() {
            run.folder = path::child(&install.folder, stem(reader.sources.name(install.place.file)));
        }
        run
    }

    pub(super) fn settle_name(
        &mut self,
        reader: &Reader<'_>,
        chart: &ChartFolder,
        releases: &mut ReleasesInFiles<'_>,
    ) {
        let written = ReleaseInFiles {
            chart: Some(chart.file),
            values: &self.values,
            part: None,
            installer: self.installed_by.first(),
            own: ReleaseName {
                name: self.is_named.then(|| self.name.clone()),
                namespace: self.namespace.clone(),
            },
        };
        let Some(ReleaseName { name, namespace }) = releases.name(reader, &written) else { return };

        let named = ReleaseWithFiles::new(reader, chart, name, Vec::new());
        (self.name, self.is_named, self.namespace) = (named.name, named.is_named, namespace);
    }

    /// The file with its last values; `None` if it only has those of the chart.
    pub(super) fn file(&self, sources: &Sources) -> Option<FileId> {
        let installer = self.inline.as_ref().map(|install| sources.origin(install.anchor).file);
        self.values.last().copied().or(installer)
    }

    /// The files with the values of its installation.
    pub(super) fn installers(&self) -> &[FileId] {
        self.inline.as_ref().map_or(&[], |install| &install.files)
    }

    /// Is a text among its values unknown, such as the tag of an image?
    pub(super) fn has_holes(&self) -> bool {
        self.inline.as_ref().is_some_and(|install| install.written.walk().any(|(_, value)| has_hole(value)))
    }
}

/// The installations of each chart, by its folder.
pub(super) fn by_chart(
    charts: &ChartFolders,
    installs: Vec<ChartInstall>,
) -> HashMap<String, Vec<ChartInstall>> {
    let mut found: HashMap<String, Vec<ChartInstall>> = HashMap::default();
    for install in installs {
        if let Some(folder) = install.chart_folders().into_iter().find(|folder| charts.is_at(folder)) {
            found.entry(folder).or_default().push(install);
        }
    }
    found
}

/// The releases of a chart that the settings name.
pub(super) fn declared(
    reader: &mut Reader<'_>,
    chart: &ChartFolder,
) -> Result<Vec<ReleaseWithFiles>, String> {
    let mut found = Vec::new();
    for one in reader.options.releases.iter().filter(|one| path::normalise(&one.chart) == chart.folder) {
        let files = one.values.iter().map(|name| open(reader, name)).collect::<Result<_, _>>()?;
        found.push(ReleaseWithFiles {
            namespace: one.namespace.clone(),
            ..ReleaseWithFiles::new(reader, chart, one.name.clone(), files)
        });
    }
    Ok(found)
}

/// Its releases if they name none.
pub(super) fn found(
    reader: &Reader<'_>,
    chart: &ChartFolder,
    installs: &[ChartInstall],
) -> Vec<ReleaseWithFiles> {
    let (mut found, mut places) = (Vec::new(), HashMap::default());
    for install in installs {
        let run = ReleaseWithFiles::of_install(reader, chart, install);
        let inline = run.inline.as_ref().map(|install| values::as_file(&install.written, 0));
        let at: usize = *places.entry((run.values.clone(), inline)).or_insert(found.len());
        if at == found.len() {
            found.push(run);
        }
        if let Some(first) = found.get_mut(at) {
            first.installed_by.extend(install.installer());
        }
    }

    let name = installs.first().and_then(|install| install.name.clone());
    let own = own_values(reader, chart);
    let used: HashSet<FileId> = found.iter().flat_map(|run| run.values.clone()).chain(own).collect();
    if found.is_empty() {
        found.push(ReleaseWithFiles::new(reader, chart, None, Vec::new()));
    }

    let defaults = own.map_or(YamlValue::Missing, |file| values::read(reader, file));
    let left = chart.parts.iter().filter(|file| !used.contains(file));
    for file in left.filter(|file| is_values(reader, chart, &defaults, **file)) {
        found.push(ReleaseWithFiles::new(reader, chart, name.clone(), vec![*file]));
    }
    found
}

/// An unknown value with which a template may count or decide. Any word can stand in for an unknown text.
pub(super) fn deciding_hole(values: &YamlValue, defaults: &YamlValue) -> Option<Span> {
    if !has_hole(values) {
        let mut entries = values.entries().iter();
        return entries.find_map(|(key, value)| deciding_hole(value, defaults.get(key.as_str())));
    }
    let is_text = matches!(defaults.kind(), None | Some(KubernetesType::Text));
    if is_text && defaults.as_str().parse::<i64>().is_err() { None } else { values.place() }
}

fn has_hole(value: &YamlValue) -> bool {
    value.scalar().is_some_and(|text| text.known().is_none())
}

fn own_values(reader: &Reader<'_>, chart: &ChartFolder) -> Option<FileId> {
    reader.sources.find(&path::child(&chart.folder, "values.yaml"))
}

fn stem(file: &str) -> &str {
    let name = path::file_name(file);
    name.rsplit_once('.').map_or(name, |(stem, _)| stem)
}

/// Its path says so, or all of its keys are those of the chart's own values.
fn is_values(reader: &Reader<'_>, chart: &ChartFolder, defaults: &YamlValue, file: FileId) -> bool {
    let name = reader.sources.name(file).get(chart.folder.len()..).unwrap_or("").trim_start_matches('/');
    if file == chart.file || name.split('/').next().is_some_and(|top| NOT_VALUES.contains(&top)) {
        return false;
    }
    let Some(values) = tree::document(&reader.yaml(file)) else { return name.contains("values") };
    let is_known = |(key, _): &(Text, YamlValue)| defaults.get(key.as_str()).place().is_some();
    // SOPS has encrypted the values of a file with this key.
    !values.entries().is_empty()
        && !["apiVersion", "sops"].iter().any(|key| values.has(key))
        && (name.contains("values") || values.entries().iter().all(is_known))
}
