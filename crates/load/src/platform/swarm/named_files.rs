//! Finds the Compose projects whose files a command or a line of a script names.

use crate::shared::prelude::*;
use kraftlint_model::{DeploymentRef, Platform};

/// Returns the Compose projects whose files are all among `paths`.
pub(super) fn projects_with_files(
    reader: &Reader<'_>,
    model: &Model,
    paths: &HashSet<String>,
) -> Vec<DeploymentRef> {
    let is_named = |file: &FileId| paths.contains(reader.sources.name(*file));
    let mut projects = Vec::new();
    for (deployment, project) in model.deployments.entries() {
        let is_compose = matches!(project.platform, Platform::Compose) && !project.files.is_empty();
        if is_compose && project.files.iter().all(is_named) {
            projects.push(deployment);
        }
    }
    projects
}

/// Splits shell text into words that may be paths, at white space, quotes, `<` and parentheses.
pub(super) fn words_in(text: &str) -> Vec<&str> {
    text.split(|c: char| c.is_whitespace() || "\"'<()".contains(c)).collect()
}

/// Resolves the `written` paths against the first of the `folders` in which any of them is a loaded file, and returns those files.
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
