//! Finds the Compose projects whose files a command or a line of a script names.

use crate::shared::prelude::*;
use kraftlint_model::{DeploymentRef, Platform};

/// The Compose projects all of whose files are among `paths`.
pub(super) fn projects_with_files(
    reader: &Reader<'_>,
    model: &Model,
    paths: &HashSet<String>,
) -> Vec<DeploymentRef> {
    let is_named = |file: &FileId| paths.contains(reader.sources.name(*file));
    let mut found = Vec::new();
    for (at, project) in model.deployments.entries() {
        let is_compose = matches!(project.platform, Platform::Compose) && !project.files.is_empty();
        if is_compose && project.files.iter().all(is_named) {
            found.push(at);
        }
    }
    found
}

pub(super) fn words_in(text: &str) -> Vec<&str> {
    text.split(|c: char| c.is_whitespace() || "\"'<()".contains(c)).collect()
}

/// The files that the `written` paths lead to, from the first of the `folders` in which any of them exists.
pub(super) fn existing_paths<'f>(
    reader: &Reader<'_>,
    folders: impl Iterator<Item = &'f str>,
    written: &[&str],
) -> HashSet<String> {
    for folder in folders {
        let mut paths = HashSet::from_iter(written.iter().map(|file| path::join(folder, file)));
        paths.retain(|path| reader.sources.find(path).is_some());
        if !paths.is_empty() {
            return paths;
        }
    }
    HashSet::default()
}
