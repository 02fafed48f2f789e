//! The folders around the roots of a run, and those files in them that may start another cluster.

use std::path::{Path, PathBuf};

use super::FixUse;
use super::mentions::files_tied_to;
use crate::input::Input;
use crate::paths::{folder_of, work_tree, working_directory};
use engine::settings::{Settings, Survey};
use reading::by_name;
use reading::hash::{HashMap, HashSet};
use reading::sort::distinct;
use reading::source::{
    DiskFiles, Excluded, Files as _, Filtered, Glob, Overlay, Role, Sources, excludes_something, fs,
    has_more_entries, native, path, role_of, with_named_paths, without_untracked,
};

/// A folder with more files and folders than this is not searched for the sake of a help.
const MOST_ENTRIES: usize = 5_000;

/// The same before fixes are applied.
const MOST_ENTRIES_FOR_FIXES: usize = 200_000;

/// An overlay that no command names is at most as far below its base as `overlays/prod/compose.yml`.
const OVERLAY_DEPTH: usize = 3;

/// See the module's documentation.
#[derive(Debug)]
pub(super) struct Area {
    disk: DiskFiles,
    /// The working directory, absolute.
    here: String,
    /// The highest folders that were searched.
    tops: Vec<String>,
    /// The folders whose own files are surveyed.
    folders: HashSet<String>,
}

impl Area {
    /// `None` if no other file has to do with the `sources` of the run.
    pub(super) fn search(input: &Input, sources: &Sources) -> Option<Area> {
        let mut area = Area::around(input)?;
        let read = Vec::from_iter(sources.ids().filter_map(|file| area.name_of(sources.name(file))));
        let unread = area.unread_files(input, &read);

        let mut others = files_tied_to(&area.disk, &area.here, &read, &unread);
        others.extend(area.files_beside(input, &read, &unread));
        others.extend(links_to(&read, &unread));
        if others.is_empty() && !picks_one_start(&input.settings) {
            return None;
        }
        let files = read.iter().map(String::as_str).chain(others);
        area.folders = files.flat_map(path::folders_above).map(str::to_owned).collect();
        Some(area)
    }

    /// `None` if the run sees all that may be read.
    fn around(input: &Input) -> Option<Area> {
        let here = native::from_system(&working_directory()?);
        let is_partial = picks_one_start(&input.settings) || excludes_something(&input.excluded);
        // The search is for the other clusters of the work tree, so it leaves out all that git ignores.
        let disk = with_named_paths(DiskFiles::below(&input.allowed), &[]);
        let disk = without_untracked(disk, input.untracked.clone());
        let limit = if input.fix_use == FixUse::Applied { MOST_ENTRIES_FOR_FIXES } else { MOST_ENTRIES };

        let (mut tops, mut shallow) = (Vec::new(), Excluded::new(&here));
        let mut seen = HashSet::default();
        for root in &input.roots {
            let Some(folder) = folder_of(root) else { continue };
            let is_whole = fs::is_dir(root) && !is_partial;
            let highest = highest_readable(&disk, root, &folder);
            if is_whole && highest == folder || !seen.insert((folder.clone(), is_whole)) {
                continue;
            }

            let upwards = folder.ancestors().take_while(|above| above.starts_with(&highest));
            let unseen = upwards.skip(usize::from(is_whole)).map(|above| relative(above, &here));
            match unseen.take_while(|name| !has_more_entries(&disk, name, limit)).last() {
                Some(top) => tops.push(top),
                None if is_whole => {}
                // Even this folder is too large, but an overlay is usually right beside its base.
                None => {
                    shallow.add(&native::from_system(&folder), Glob::new("/*/").ok());
                    tops.push(relative(&folder, &here));
                }
            }
        }

        let tops = outermost(tops, &here);
        (!tops.is_empty()).then(|| Area {
            disk: disk.excluding(&shallow),
            here,
            tops,
            folders: HashSet::default(),
        })
    }

    /// What a file of the run is called when it is found from one of the `tops`.
    fn name_of(&self, name: &str) -> Option<String> {
        let folder = native::from_system(&folder_of(path::parent(name))?);
        let whole = path::child(&folder, path::file_name(name));
        self.tops.iter().find_map(|top| {
            let real = path::join(&self.here, top);
            path::is_below(&whole, &real).then(|| path::join(top, &path::relative(&whole, &real)))
        })
    }

    /// The files that may start or configure a cluster, and that the run has had no chance to read.
    fn unread_files(&self, input: &Input, read: &[String]) -> Vec<String> {
        self.tops.iter().for_each(|top| _ = self.disk.discover(top));
        let read = HashSet::from_iter(read);
        let folders =
            input.roots.iter().filter(|root| fs::is_dir(root) && !excludes_something(&input.excluded));
        let searched = Vec::from_iter(folders.filter_map(|root| self.folder_of_root(root)));

        let mut files = self.disk.listed(&may_start_cluster);
        files.retain(|file| {
            !read.contains(file) && !searched.iter().any(|folder| path::is_below(file, folder))
        });
        files
    }

    /// The files that may go on top of those that were `read` without naming them, as an overlay or an env file does.
    fn files_beside<'u>(&self, input: &Input, read: &[String], unread: &'u [String]) -> Vec<&'u str> {
        let folders = HashSet::from_iter(read.iter().map(|file| path::parent(file)));
        let named = input.roots.iter().filter(|root| is_yaml(root)).chain(&input.settings.compose.files);
        let of_named = HashSet::from_iter(named.filter_map(|file| self.folder_of_root(file)));

        let is_beside = |file: &&str| {
            let is_below_named =
                path::folders_above(file).take(OVERLAY_DEPTH).any(|folder| of_named.contains(folder));
            folders.contains(path::parent(file)) || is_below_named && is_yaml(file)
        };
        unread.iter().map(String::as_str).filter(is_beside).collect()
    }

    fn folder_of_root(&self, root: &str) -> Option<String> {
        self.name_of(&native::from_system(&folder_of(root)?))
    }

    /// Surveys the clusters of the area, with the texts that the run has, which may have fixes or be unsaved.
    pub(super) fn survey(&self, settings: &Settings, sources: &Sources) -> Survey {
        let mut texts = HashMap::default();
        for file in sources.ids().map(|file| sources.file(file)).filter(|file| file.rendering().is_none()) {
            if let Some(name) = self.name_of(file.name()).filter(|name| fs::is_file(name)) {
                texts.insert(name, file.content().on_disk(file.bytes().to_owned()));
            }
        }
        let all = Overlay::new(&self.disk, texts);
        let files = Filtered::new(&all, |name| self.folders.contains(path::parent(name)));

        engine::survey(&files, &self.tops, &for_all_clusters(settings))
    }
}

/// `settings` without the options that only fit the clusters of the run.
fn for_all_clusters(settings: &Settings) -> Settings {
    let mut all = Settings {
        one_cluster: false,
        renderer: None,
        states: Vec::new(),
        is_for_plan: false,
        ..settings.clone()
    };
    all.compose.files.clear();
    all.compose.profiles.clear();
    all.compose.env_files.clear();
    all
}

/// Those of the `unread` names that lead to a file which was `read`.
fn links_to<'u>(read: &[String], unread: &'u [String]) -> Vec<&'u str> {
    let known = HashSet::from_iter(read.iter().filter_map(|name| fs::identity(name)));
    let is_link = |name: &&str| fs::identity(name).is_some_and(|identity| known.contains(&identity));
    unread.iter().map(String::as_str).filter(is_link).collect()
}

/// Do the options leave out other ways to start the compose files?
fn picks_one_start(settings: &Settings) -> bool {
    let compose = &settings.compose;
    !compose.files.is_empty() || !compose.profiles.is_empty() || !compose.env_files.is_empty()
}

/// The top of the git work tree. Without one, nothing above the `folder` of `root` may be read. What git ignores is no part of the tree.
fn highest_readable(disk: &DiskFiles, root: &str, folder: &Path) -> PathBuf {
    let is_ignored = || disk.is_ignored(&path::child(&native::from_system(folder), "compose.yml"));
    work_tree(root).filter(|top| top == folder || !is_ignored()).unwrap_or_else(|| folder.to_owned())
}

fn relative(folder: &Path, here: &str) -> String {
    path::normalise(&path::relative(&native::from_system(folder), here))
}

/// The `folders` that are not below another one.
fn outermost(folders: Vec<String>, here: &str) -> Vec<String> {
    let mut folders = distinct(folders);
    let all = HashSet::from_iter(folders.iter().map(|folder| path::join(here, folder)));
    folders
        .retain(|folder| !path::upwards(&path::join(here, folder)).skip(1).any(|above| all.contains(above)));
    folders
}

fn is_yaml(name: &str) -> bool {
    role_of(name) == Some(Role::Yaml)
}

fn may_start_cluster(name: &str) -> bool {
    matches!(role_of(name), Some(Role::Yaml | Role::Script | Role::Dotenv))
        || by_name::has_commands(name)
        || by_name::is_env_file(name)
        || name.ends_with(".md")
}
