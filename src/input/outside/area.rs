//! Lists the files around the checked paths that may start another cluster, and loads the ones that may use a file
//! which a fix or a help text edits.

use super::mentions::{ReferringFile, related_files};
use super::scope::{SurveyExtent, SurveyScope};
use crate::paths::{canonical_folder, working_directory};
use kraftlint_checks::settings::{EditedFiles, Settings, Survey};
use kraftlint_reading::by_name;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::{
    FileId, Files as _, FilteredFiles, OverlayFiles, Role, Sources, fs, native, path, role_of,
};

/// How many folders above an overlay are searched for its base file, as for `overlays/prod/compose.yml`.
const OVERLAY_DEPTH: usize = 3;

/// The files around the checked paths. They are named as in [`SurveyArea::name_in_area`].
#[derive(Debug)]
pub(super) struct SurveyArea {
    extent: SurveyExtent,
    /// An absolute path.
    working_directory: String,
    /// The files that the run has read.
    read_files: Vec<String>,
    /// The files that may start or configure a cluster, but that the run could not see.
    unread_files: Vec<ReferringFile>,
}

impl SurveyArea {
    /// Lists the files in `scope`, and scans the ones that are not among the `sources` of the run for paths.
    pub(super) fn search(scope: &SurveyScope, sources: &Sources) -> SurveyArea {
        let working_directory = native::from_system(&working_directory().unwrap_or_default());
        let extent = scope.extent(&working_directory);
        let mut area =
            SurveyArea { extent, working_directory, read_files: Vec::new(), unread_files: Vec::new() };
        area.read_files = sources.ids().filter_map(|file| area.name_in_area(sources.name(file))).collect();
        let unread_names = area.list_unread_files(scope);
        area.unread_files =
            unread_names.into_iter().map(|name| ReferringFile::read(&area.extent.disk, name)).collect();
        area
    }

    /// Returns the `edited` files whose other users are unknown: if a folder was too large to search, those outside
    /// the folders of the checked paths.
    pub(super) fn files_with_unknown_users(
        &self,
        sources: &Sources,
        edited: &EditedFiles,
    ) -> HashSet<FileId> {
        if !self.extent.is_cut_short {
            return HashSet::default();
        }
        let is_covered = |file: &FileId| {
            let Some(folder) = canonical_folder(path::parent(sources.name(*file))) else { return false };
            self.extent.covered_root_folders.iter().any(|root| folder.starts_with(root))
        };
        edited.files.iter().copied().filter(|file| !is_covered(file)).collect()
    }

    /// Loads the clusters that may use the `edited` files. Returns `None` if the run has already seen all of them.
    pub(super) fn survey(
        &self,
        scope: &SurveyScope,
        sources: &Sources,
        edited: &EditedFiles,
    ) -> Option<Survey> {
        let targets =
            Vec::from_iter(edited.files.iter().filter_map(|file| self.name_in_area(sources.name(*file))));
        let mut related = related_files(&self.working_directory, &targets, &self.unread_files);
        related.extend(self.possible_overlays(scope, &targets));
        related.extend(self.links_to(&targets));

        // An Ansible inventory does not name the files that it is used with. And with `-f` or a profile, the files
        // that the run has read can be started in other ways too.
        let may_have_other_users =
            !related.is_empty() || edited.has_ansible || scope.settings.compose.picks_one_start();
        if self.extent.top_folders.is_empty() || !may_have_other_users {
            return None;
        }

        let relevant_files = self.read_files.iter().map(String::as_str).chain(related);
        let folders = HashSet::from_iter(relevant_files.flat_map(path::folders_above));
        let all_files = OverlayFiles::new(&self.extent.disk, self.current_contents(sources));
        let files =
            FilteredFiles::new(&all_files, |name| edited.has_ansible || folders.contains(path::parent(name)));
        Some(kraftlint_engine::survey(
            &files,
            &self.extent.top_folders,
            &settings_for_all_clusters(&scope.settings),
        ))
    }

    /// Returns the contents of the files as the run has them, which may include fixes or unsaved edits.
    fn current_contents(&self, sources: &Sources) -> HashMap<String, Vec<u8>> {
        let mut contents = HashMap::default();
        for file in sources.ids().map(|file| sources.file(file)).filter(|file| file.rendering().is_none()) {
            if let Some(name) = self.name_in_area(file.name()).filter(|name| fs::is_file(name)) {
                contents.insert(name, file.content().to_disk_bytes());
            }
        }
        contents
    }

    /// Returns the name that the file `name` of the run gets in a walk of the searched folders, with the links among
    /// its parent folders resolved. Returns `None` if it is outside the searched folders.
    fn name_in_area(&self, name: &str) -> Option<String> {
        let folder = native::from_system(&canonical_folder(path::parent(name))?);
        let absolute_name = path::child(&folder, path::file_name(name));
        for top in &self.extent.top_folders {
            let absolute_top = path::join(&self.working_directory, top);
            if path::is_below(&absolute_name, &absolute_top) {
                return Some(path::join(top, &path::relative(&absolute_name, &absolute_top)));
            }
        }
        None
    }

    /// Returns the name in the area of the folder `name`, or of the folder that contains the file `name`.
    fn folder_in_area(&self, name: &str) -> Option<String> {
        self.name_in_area(&native::from_system(&canonical_folder(name)?))
    }

    /// Returns the files that may start a cluster, except those that the run has read or has chosen not to read.
    fn list_unread_files(&self, scope: &SurveyScope) -> Vec<String> {
        let SurveyExtent { disk, top_folders, .. } = &self.extent;
        for folder in top_folders {
            disk.discover(folder);
        }
        let read_files = HashSet::from_iter(&self.read_files);
        let walked_roots = scope.roots.iter().filter(|root| fs::is_dir(root) && !scope.has_excludes);
        let walked_folders = Vec::from_iter(walked_roots.filter_map(|root| self.folder_in_area(root)));

        let mut files = disk.listed(&may_start_cluster);
        files.retain(|file| {
            !read_files.contains(file) && !walked_folders.iter().any(|folder| path::is_below(file, folder))
        });
        files
    }

    fn unread_names(&self) -> impl Iterator<Item = &str> {
        self.unread_files.iter().map(|file| file.name.as_str())
    }

    /// Returns the unread files that may be combined with the `targets` without naming them, as an overlay or an env
    /// file is: the files next to a target, and the YAML files in or up to two levels below the folder of a YAML file
    /// that the user has named.
    fn possible_overlays(&self, scope: &SurveyScope, targets: &[String]) -> Vec<&str> {
        let target_folders = HashSet::from_iter(targets.iter().map(|file| path::parent(file)));
        let yaml_roots = scope.roots.iter().filter(|root| by_name::is_read_as_yaml(root));
        let base_files = yaml_roots.chain(&scope.settings.compose.files);
        let base_folders = HashSet::from_iter(base_files.filter_map(|file| self.folder_in_area(file)));

        let is_near_base = |file: &str| {
            path::folders_above(file).take(OVERLAY_DEPTH).any(|folder| base_folders.contains(folder))
        };
        self.unread_names()
            .filter(|file| {
                target_folders.contains(path::parent(file))
                    || (is_near_base(file) && by_name::is_read_as_yaml(file))
            })
            .collect()
    }

    /// Returns the unread files that are links to one of the `targets`.
    fn links_to(&self, targets: &[String]) -> Vec<&str> {
        let target_identities = HashSet::from_iter(targets.iter().filter_map(|name| fs::file_identity(name)));
        self.unread_names()
            .filter(|name| {
                fs::file_identity(name).is_some_and(|identity| target_identities.contains(&identity))
            })
            .collect()
    }
}

/// Returns `settings` without the options that only fit the clusters that the run checks.
fn settings_for_all_clusters(settings: &Settings) -> Settings {
    let mut settings = Settings { one_cluster: false, ..settings.clone() };
    settings.run.states.clear();
    settings.run.is_for_plan = false;
    settings.run.needs_restarts = false;
    settings.compose.files.clear();
    settings.compose.profiles.clear();
    settings.compose.env_files.clear();
    settings
}

/// Returns `true` if a file with this name may start or configure a cluster, as a README may with `docker compose`.
fn may_start_cluster(name: &str) -> bool {
    matches!(role_of(name), Some(Role::Yaml | Role::Script | Role::Dotenv))
        || by_name::has_commands(name)
        || by_name::is_env_file(name)
        || name.ends_with(".md")
}
