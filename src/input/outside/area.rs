//! The folders around the roots of a run, and those files in them that may start another cluster.

use super::mentions::{ReferringFile, files_tied_to};
use super::scope::{SurveyExtent, SurveyScope};
use crate::paths::{folder_of, working_directory};
use kraftlint_checks::settings::{EditedFiles, Settings, Survey};
use kraftlint_reading::by_name;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::{
    FileId, Files as _, FilteredFiles, OverlayFiles, Role, Sources, fs, native, path, role_of,
};

/// An overlay that no command names is at most as far below its base as `overlays/prod/compose.yml`.
const OVERLAY_DEPTH: usize = 3;

/// See the module's documentation.
#[derive(Debug)]
pub(super) struct SurveyArea {
    extent: SurveyExtent,
    /// The working directory, absolute.
    here: String,
    /// The files that the run has read.
    read: Vec<String>,
    /// The files that may start or configure a cluster, and that the run has had no chance to read.
    unread: Vec<ReferringFile>,
}

impl SurveyArea {
    /// `sources` are the files of the run.
    pub(super) fn search(scope: &SurveyScope, sources: &Sources) -> SurveyArea {
        let here = native::from_system(&working_directory().unwrap_or_default());
        let mut area = SurveyArea { extent: scope.extent(&here), here, read: Vec::new(), unread: Vec::new() };
        area.read = sources.ids().filter_map(|file| area.name_of(sources.name(file))).collect();
        area.unread = area
            .unread_files(scope)
            .into_iter()
            .map(|name| ReferringFile::read(&area.extent.disk, name))
            .collect();
        area
    }

    /// Those of the `edited` files that are outside PATH, if the search was cut short.
    pub(super) fn unsearched(&self, sources: &Sources, edited: &EditedFiles) -> HashSet<FileId> {
        let is_inside = |file: &FileId| {
            let folder = folder_of(path::parent(sources.name(*file)));
            folder.is_some_and(|folder| self.extent.seen.iter().any(|root| folder.starts_with(root)))
        };
        edited.files.iter().copied().filter(|file| self.extent.is_cut_short && !is_inside(file)).collect()
    }

    /// Surveys the clusters that may use the `edited` files. `None` if no other file has to do with them.
    pub(super) fn survey(
        &self,
        scope: &SurveyScope,
        sources: &Sources,
        edited: &EditedFiles,
    ) -> Option<Survey> {
        let targets =
            Vec::from_iter(edited.files.iter().filter_map(|file| self.name_of(sources.name(*file))));
        let mut others = files_tied_to(&self.here, &targets, &self.unread);
        others.extend(self.files_beside(scope, &targets));
        others.extend(self.links_to(&targets));
        if self.extent.tops.is_empty()
            || others.is_empty() && !edited.has_ansible && !scope.settings.compose.picks_one_start()
        {
            return None;
        }

        let files = self.read.iter().map(String::as_str).chain(others);
        let folders = HashSet::from_iter(files.flat_map(path::folders_above));
        let all = OverlayFiles::new(&self.extent.disk, self.texts(sources));
        let files =
            FilteredFiles::new(&all, |name| edited.has_ansible || folders.contains(path::parent(name)));
        Some(kraftlint_engine::survey(&files, &self.extent.tops, &for_all_clusters(&scope.settings)))
    }

    /// The texts that the run has, which may have fixes or be unsaved.
    fn texts(&self, sources: &Sources) -> HashMap<String, Vec<u8>> {
        let mut texts = HashMap::default();
        for file in sources.ids().map(|file| sources.file(file)).filter(|file| file.rendering().is_none()) {
            if let Some(name) = self.name_of(file.name()).filter(|name| fs::is_file(name)) {
                texts.insert(name, file.content().to_disk_bytes());
            }
        }
        texts
    }

    /// What a file of the run is called when it is found from one of the `tops`.
    fn name_of(&self, name: &str) -> Option<String> {
        let folder = native::from_system(&folder_of(path::parent(name))?);
        let whole = path::child(&folder, path::file_name(name));
        self.extent.tops.iter().find_map(|top| {
            let real = path::join(&self.here, top);
            path::is_below(&whole, &real).then(|| path::join(top, &path::relative(&whole, &real)))
        })
    }

    fn unread_files(&self, scope: &SurveyScope) -> Vec<String> {
        let SurveyExtent { disk, tops, .. } = &self.extent;
        tops.iter().for_each(|top| _ = disk.discover(top));
        let read = HashSet::from_iter(&self.read);
        let folders = scope.roots.iter().filter(|root| fs::is_dir(root) && !scope.has_excludes);
        let searched = Vec::from_iter(folders.filter_map(|root| self.folder_of_root(root)));

        let mut files = disk.listed(&may_start_cluster);
        files.retain(|file| {
            !read.contains(file) && !searched.iter().any(|folder| path::is_below(file, folder))
        });
        files
    }

    fn unread_names(&self) -> impl Iterator<Item = &str> {
        self.unread.iter().map(|file| file.name.as_str())
    }

    /// The files that may go on top of the `targets` without naming them, as an overlay or an env file does.
    fn files_beside(&self, scope: &SurveyScope, targets: &[String]) -> Vec<&str> {
        let folders = HashSet::from_iter(targets.iter().map(|file| path::parent(file)));
        let named = scope
            .roots
            .iter()
            .filter(|root| by_name::is_read_as_yaml(root))
            .chain(&scope.settings.compose.files);
        let of_named = HashSet::from_iter(named.filter_map(|file| self.folder_of_root(file)));

        let is_beside = |file: &&str| {
            let is_below_named =
                path::folders_above(file).take(OVERLAY_DEPTH).any(|folder| of_named.contains(folder));
            folders.contains(path::parent(file)) || is_below_named && by_name::is_read_as_yaml(file)
        };
        self.unread_names().filter(is_beside).collect()
    }

    /// The unread names that lead to one of the `targets`.
    fn links_to(&self, targets: &[String]) -> Vec<&str> {
        let known = HashSet::from_iter(targets.iter().filter_map(|name| fs::file_identity(name)));
        self.unread_names()
            .filter(|name| fs::file_identity(name).is_some_and(|one| known.contains(&one)))
            .collect()
    }

    fn folder_of_root(&self, root: &str) -> Option<String> {
        self.name_of(&native::from_system(&folder_of(root)?))
    }
}

/// `settings` without the options that only fit the clusters of the run.
fn for_all_clusters(settings: &Settings) -> Settings {
    let mut all = Settings { one_cluster: false, ..settings.clone() };
    all.run.states.clear();
    all.run.is_for_plan = false;
    all.compose.files.clear();
    all.compose.profiles.clear();
    all.compose.env_files.clear();
    all
}

fn may_start_cluster(name: &str) -> bool {
    matches!(role_of(name), Some(Role::Yaml | Role::Script | Role::Dotenv))
        || by_name::has_commands(name)
        || by_name::is_env_file(name)
        || name.ends_with(".md")
}
