//! Resolves the paths that GitOps resources and commands name against the YAML files being checked.

use crate::shared::prelude::*;

/// The paths of all YAML files being checked.
pub(super) struct YamlPaths<'p> {
    sorted: Vec<String>,
    /// The repository root.
    root: &'p str,
}

impl<'p> YamlPaths<'p> {
    pub(super) fn new(root: &'p str, candidates: &[(Candidate, FileId)]) -> YamlPaths<'p> {
        let yaml = candidates.iter().filter(|(candidate, _)| candidate.role == Role::Yaml);
        YamlPaths { sorted: distinct(yaml.map(|(candidate, _)| candidate.path.clone())), root }
    }

    pub(super) fn all_files(&self) -> &[String] {
        &self.sorted
    }

    pub(super) fn contains(&self, file: &str) -> bool {
        self.sorted.binary_search_by(|path| path.as_str().cmp(file)).is_ok()
    }

    /// Returns the YAML files in `folder` and its subfolders.
    pub(super) fn files_below(&self, folder: &str) -> Vec<&String> {
        path::all_below(&self.sorted, folder).collect()
    }

    /// Resolves a path that `file` gives relative to the root of its repository.
    ///
    /// The checked folder may hold several repositories, so the folders above `file` are tried if the path does not exist at `root`.
    pub(super) fn resolve_from_root(&self, file: &str, written_path: &str) -> Option<String> {
        let relative = written_path.trim_start_matches('/');
        self.resolve_in(self.root, relative).or_else(|| self.resolve_upwards(file, relative))
    }

    /// Resolves `relative` against the folder of `file`, where a script usually runs, or else against the nearest parent that has it.
    pub(super) fn resolve_upwards(&self, file: &str, relative: &str) -> Option<String> {
        path::folders_above(file).find_map(|folder| self.resolve_in(folder, relative))
    }

    /// Joins `folder` and `relative`, if the result is a YAML file or a folder that contains one.
    fn resolve_in(&self, folder: &str, relative: &str) -> Option<String> {
        let joined = path::join(folder, relative);
        let exists = path::all_below(&self.sorted, &joined).next().is_some();
        if exists { Some(joined) } else { None }
    }
}
