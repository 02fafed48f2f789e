//! Finds the settings files further down, and lets each count for its folder. There is still one run, because a cluster may be spread
//! over such folders.

use std::collections::BTreeSet;
use std::path::PathBuf;

use super::overrides::{self, CliOverrides, OverriddenSettings};
use super::{RunInput, outer};
use crate::config::{self, NAMES, SettingsToml, find, notes};
use crate::failure::CommandError;
use crate::paths;
use kraftlint_checks::join_names;
use kraftlint_checks::settings::{ClusterGroup, SettingsFolder};
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::{DiskFiles, FileContent, Files as _, add_nested_excludes, path};

/// Adds them to the `input`. Those in the `copy` that the run compares with are left out.
pub(crate) fn add(
    input: &mut RunInput,
    overrides: &CliOverrides,
    copy: Option<&str>,
) -> Result<(), CommandError> {
    if overrides.isolated {
        return Ok(());
    }
    if overrides.config.is_some() {
        return outer::add(input, overrides);
    }

    let roots = Vec::from_iter(input.roots.iter().map(|root| path::normalise(root)));
    let seen = BTreeSet::from_iter(input.settings.file.as_ref().and_then(|file| real_folder(&file.name)));
    let copy = copy.and_then(paths::folder_of);
    let mut search = Search { input, overrides, roots, seen, copy, test_data: Vec::new() };
    search.above_roots()?;
    search.below_roots()?;

    let Search { input, roots, test_data, .. } = search;
    if !test_data.is_empty() {
        let names = join_names(&test_data);
        input
            .notes
            .push(format!("{names}: not used in test data; to use such a file, pass its folder as PATH"));
    }
    input.notes.extend(notes::idle_patterns(&input.settings));
    if !overrides.one_cluster {
        leave_nodes_to_nearer_clusters(input, roots);
    }
    outer::add(input, overrides)
}

struct Search<'s> {
    input: &'s mut RunInput,
    overrides: &'s CliOverrides,
    /// Normalised.
    roots: Vec<String>,
    /// The real folders of the files that were found so far.
    seen: BTreeSet<PathBuf>,
    copy: Option<PathBuf>,
    /// The files that are not used, because they may be wrong on purpose.
    test_data: Vec<String>,
}

impl Search<'_> {
    /// The nearest file of each root, unless it is that of the top.
    fn above_roots(&mut self) -> Result<(), CommandError> {
        if self.roots.len() == 1 {
            return Ok(());
        }

        let untracked = self.input.untracked.as_deref();
        let nearest =
            Vec::from_iter(self.roots.iter().map(|root| (root.clone(), find::nearest_to(root, untracked))));
        for name in nearest.iter().filter_map(|(_, name)| name.as_ref()) {
            if !real_folder(name).is_some_and(|folder| self.seen.insert(folder)) {
                continue;
            }
            // A root may lead there through a link.
            let its_roots = nearest.iter().filter(|(_, other)| other.as_ref() == Some(name));
            let mut folders = vec![path::parent(name).to_owned()];
            folders.extend(its_roots.map(|(root, _)| root.clone()));
            self.add_folder(config::read(name)?, &folders)?;
        }
        Ok(())
    }

    /// Goes down level by level, because each file says what is excluded below it.
    fn below_roots(&mut self) -> Result<(), CommandError> {
        loop {
            let disk = self.input.walk();
            let names = self.next_level(&disk);
            if names.is_empty() {
                self.input.keep_walked(disk);
                return Ok(());
            }

            for name in names {
                // The user has not named this file, so it gets the same care as those that are checked.
                let bytes = disk.read(&name).map_err(|why| CommandError(format!("{name}: {why}")))?;
                self.add_folder(
                    config::of_text(&name, FileContent::decode(&bytes).body())?,
                    &[path::parent(&name).to_owned()],
                )?;
            }
        }
    }

    /// The new files that have no other new one above them.
    fn next_level(&mut self, disk: &DiskFiles) -> Vec<String> {
        let mut listed = disk.listed(&|name| NAMES.contains(&name));
        // This puts outer folders first, and `kraftlint.toml` before `.kraftlint.toml`.
        listed.order_by_key(String::len);

        let (mut level, mut taken) = (Vec::new(), HashSet::default());
        for name in &listed {
            if path::folders_above(name).any(|folder| taken.contains(folder)) || !self.is_new(name) {
                continue;
            }
            if kraftlint_load::is_in_data_folder(name, &self.roots) {
                self.test_data.push(name.clone());
            } else if kraftlint_reading::by_name::foreign_file_reason(self.below_root(name)).is_none() {
                taken.insert(path::parent(name));
                level.push(name.clone());
            }
        }
        level
    }

    fn is_new(&mut self, name: &str) -> bool {
        let Some(folder) = real_folder(name) else { return false };
        let is_in_copy = self.copy.as_ref().is_some_and(|copy| folder.starts_with(copy));
        !is_in_copy && self.seen.insert(folder)
    }

    fn common_root(&self) -> &str {
        self.roots.iter().map(String::as_str).reduce(path::common_folder).unwrap_or("")
    }

    fn below_root<'n>(&self, name: &'n str) -> &'n str {
        name.strip_prefix(self.common_root()).unwrap_or(name)
    }

    /// The first of the `folders` has the file.
    fn add_folder(&mut self, mut config: SettingsToml, folders: &[String]) -> Result<(), CommandError> {
        if std::mem::take(&mut config.one_cluster) {
            config.clusters = vec![ClusterGroup { name: None, paths: folders.to_vec() }];
        }
        let OverriddenSettings { settings, excluded, baseline_file } =
            overrides::apply(config, self.overrides, &self.input.roots)?;

        let whole = |name: &str| path::join(&settings.path_base.working_directory, name);
        let own = folders.first().map_or("", String::as_str);
        let name_start = path::relative(&whole(own), &whole(self.common_root()));

        self.input.allowed.extend(overrides::named_paths(&settings));
        add_nested_excludes(&mut self.input.excluded, folders, excluded);
        let folder = SettingsFolder { settings, name_start, is_outer: false, baseline_file, baseline: None };
        self.input.settings.run.folders_mut().add(folders, folder);
        Ok(())
    }
}

fn real_folder(file: &str) -> Option<PathBuf> {
    paths::folder_of(path::parent(file))
}

/// `one-cluster` at the top takes the nodes of all folders, apart from those that a nearer file gives a cluster.
fn leave_nodes_to_nearer_clusters(input: &mut RunInput, roots: Vec<String>) {
    let top = &mut input.settings;
    let has_clusters = |folder: &SettingsFolder| !folder.settings.clusters.is_empty();
    if top.one_cluster && top.run.folders.values().iter().any(has_clusters) {
        top.one_cluster = false;
        top.clusters = vec![ClusterGroup { name: None, paths: roots }];
    }
}
