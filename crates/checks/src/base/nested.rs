//! Which settings count where, if folders further down have a `kraftlint.toml` of their own.

use crate::base::diagnostic::{Diagnostic, Fingerprints, order};
use crate::base::settings::{Settings, SettingsFile, SettingsFolder};
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_model::files::config_scope;
use kraftlint_model::{Model, Node};
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::{FileId, Sources, path};

#[doc(hidden)]
impl Settings {
    /// These settings, then those of each folder that has its own.
    pub fn with_nested(&self) -> impl Iterator<Item = &Settings> {
        [self].into_iter().chain(self.run.folders.values().iter().map(|folder| &folder.settings))
    }

    /// The settings for something with these [`config_scope`].
    pub fn at<'p>(&self, places: impl IntoIterator<Item = &'p str>) -> &Settings {
        self.run.folders.for_paths(places).map_or(self, |folder| &folder.settings)
    }

    /// These settings with this `kafka-version` in all folders.
    pub fn with_release(&self, release: Option<VersionSet>) -> Settings {
        let mut settings = Settings { kafka_version: release, ..self.clone() };
        for folder in settings.run.folders_mut().values_mut() {
            folder.settings.kafka_version = release;
        }
        settings
    }

    /// The settings files that have entries for no rule, each once.
    pub(crate) fn files_with_unknown_rules(&self) -> Vec<&SettingsFile> {
        let mut files = Vec::new();
        for settings in self.with_nested() {
            files.extend(&settings.file);
            files.extend(settings.run.surroundings.extended.iter().map(|extended| &extended.file));
        }

        let mut seen = HashSet::default();
        files.retain(|file: &&SettingsFile| {
            !file.unknown_rules.is_empty()
                && seen.insert(path::join(&self.path_base.working_directory, &file.name))
        });
        files
    }
}

/// The folder of a finding in `file`. If a file above a folder only harms the nodes of that folder, the finding is theirs.
pub(crate) fn of_finding<'s, 'n>(
    top: &'s Settings,
    sources: &Sources,
    file: FileId,
    mut nodes: impl Iterator<Item = &'n Node>,
) -> Option<&'s SettingsFolder> {
    let folders = &top.run.folders;
    if folders.values().is_empty() {
        return None;
    }

    let places = config_scope::of_file(sources, file);
    let of_node = |node| top.at(config_scope::of_node(sources, node));
    let Some(first) = nodes.next() else { return folders.for_paths(places) };
    let of_first = of_node(first);
    if nodes.any(|other| !std::ptr::eq(of_node(other), of_first)) {
        return folders.for_paths(places);
    }
    folders.for_paths(places.chain(config_scope::of_node(sources, first)))
}

impl SettingsFolder {
    /// The name that a node has if the folder is checked by itself.
    pub(crate) fn own_name<'n>(&self, name: &'n str) -> &'n str {
        if name == self.name_start {
            return path::file_name(name);
        }
        name.strip_prefix(&self.name_start).and_then(|rest| rest.strip_prefix('/')).unwrap_or(name)
    }
}

/// Finds the settings of printed findings, which only have the names of their nodes.
pub struct SettingsByNode<'r> {
    top: &'r Settings,
    sources: &'r Sources,
    nodes: HashMap<&'r str, &'r Node>,
}

impl<'r> SettingsByNode<'r> {
    /// For the findings about `model` that point into `sources`.
    pub fn new(top: &'r Settings, model: &'r Model, sources: &'r Sources) -> SettingsByNode<'r> {
        let mut nodes = HashMap::default();
        if !top.run.folders.values().is_empty() {
            nodes.extend(model.nodes.iter().map(|node| (node.name.as_str(), node)));
        }
        SettingsByNode { top, sources, nodes }
    }

    /// The settings that count for a finding.
    pub fn settings(&self, finding: &Diagnostic) -> &'r Settings {
        self.folder(finding).map_or(self.top, |folder| &folder.settings)
    }

    pub(crate) fn folder(&self, finding: &Diagnostic) -> Option<&'r SettingsFolder> {
        let nodes = finding.nodes.iter().filter_map(|name| self.nodes.get(name.as_str()).copied());
        of_finding(self.top, self.sources, finding.found_at().file, nodes)
    }

    /// The fingerprints of the `findings` that the baseline of their own folder knows, or that of one above it. Each has paths relative
    /// to its folder, while the fingerprints of a run are relative to its top, so that two folders never have the same one.
    pub fn in_baselines(&self, findings: &[Diagnostic]) -> Vec<u64> {
        let mut by_folder: HashMap<&str, Vec<_>> = HashMap::default();
        for folder in self.top.run.folders.values() {
            let Some(baseline) = &folder.baseline else { continue };
            let base = &folder.settings.path_base;
            by_folder.entry(&base.folder).or_default().push((baseline, base, Fingerprints::default()));
        }

        let mut known = Vec::new();
        if by_folder.is_empty() {
            return known;
        }
        let mut findings = Vec::from_iter(findings);
        findings.order_by(|a, b| order(a, b, Diagnostic::found_at, self.sources));
        for finding in findings {
            for folder in path::upwards(&self.settings(finding).path_base.folder) {
                for (baseline, base, fingerprints) in by_folder.get_mut(folder).into_iter().flatten() {
                    for mut one in finding.with_notes().cloned() {
                        fingerprints.number(&mut one, self.sources, base);
                        if one.severity >= finding.severity && baseline.has(&one) {
                            known.push(finding.fingerprint);
                        }
                    }
                }
            }
        }
        known
    }
}
