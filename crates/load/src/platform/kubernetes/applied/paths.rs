//! The files and folders that deployers and commands name.

use crate::shared::prelude::*;

/// The YAML files of a run.
pub(super) struct YamlPaths<'p> {
    sorted: Vec<String>,
    root: &'p str,
}

impl<'p> YamlPaths<'p> {
    pub(super) fn new(root: &'p str, candidates: &[(Candidate, FileId)]) -> YamlPaths<'p> {
        let yaml = candidates.iter().filter(|(candidate, _)| candidate.role == Role::Yaml);
        YamlPaths { sorted: distinct(yaml.map(|(candidate, _)| candidate.path.clone())), root }
    }

    pub(super) fn all(&self) -> &[String] {
        &self.sorted
    }

    pub(super) fn has(&self, file: &str) -> bool {
        self.sorted.binary_search_by(|own| own.as_str().cmp(file)).is_ok()
    }

    pub(super) fn below(&self, folder: &str) -> Vec<&String> {
        path::all_below(&self.sorted, folder).collect()
    }

    /// What `file` means by a path from the top of its repository, which may be any folder above it.
    pub(super) fn in_repository(&self, file: &str, named: &str) -> Option<String> {
        let named = named.trim_start_matches('/');
        self.existing(self.root, named).or_else(|| self.nearest(file, named))
    }

    /// The same for a script, which mostly runs in its own folder.
    pub(super) fn nearest(&self, file: &str, named: &str) -> Option<String> {
        path::folders_above(file).find_map(|top| self.existing(top, named))
    }

    fn existing(&self, top: &str, named: &str) -> Option<String> {
        Some(path::join(top, named)).filter(|found| path::all_below(&self.sorted, found).next().is_some())
    }
}
