//! Finds the unused templates and examples among the property files next to containers.

use super::projects::NearbyProjects;
use super::references::find_referenced;
use super::servers::{FileVerdict, ServerFile};
use crate::shared::prelude::*;
use crate::shared::properties::same_node;
use kraftlint_knowledge::kafka::placeholder;

/// The words in a file or folder name that mark a file as an example.
const EXAMPLE_WORDS: [&str; 11] = [
    "deprecated",
    "doc",
    "docs",
    "example",
    "examples",
    "legacy",
    "reference",
    "sample",
    "samples",
    "template",
    "templates",
];

/// Returns the `files` that are templates or examples and that nothing refers to, each with its description for `--show-files`.
pub(super) fn find_templates<'s>(
    reader: &Reader<'_>,
    model: &Model,
    projects: &NearbyProjects<'_>,
    files: &'s [ServerFile],
) -> Vec<(&'s ServerFile, &'static str)> {
    let mut templates = Vec::new();
    for file in files {
        if matches!(file.verdict, FileVerdict::Excerpt)
            || projects.may_read(file)
            || file.is_declared_or_used(reader)
        {
            continue;
        }
        if let Some(description) = describe_template(projects, file) {
            templates.push((file, description));
        }
    }

    if !templates.is_empty() {
        let referenced = find_referenced(reader, model, templates.iter().map(|(file, _)| *file));
        templates.retain(|(file, _)| !referenced.contains(&file.file));
    }
    templates
}

/// Returns the description of a file that is a template or an example for the containers with which it shares a voter.
fn describe_template(projects: &NearbyProjects<'_>, file: &ServerFile) -> Option<&'static str> {
    let containers = projects.containers_with_voter_of(file);
    let container_folder = &containers.first()?.folder;
    // A container whose id is unknown may run with this file.
    if containers.iter().any(|container| container.id().is_none()) {
        return None;
    }

    if has_placeholders(&file.node) {
        return Some("a template that nothing uses");
    }
    let is_example = is_named_like_example(file, container_folder) && !file.node.is_needed_by(&containers);
    is_example.then_some("an example that nothing uses")
}

/// Returns `true` if the node's id or address is still to be filled in, as in `your.host.name`.
fn has_placeholders(node: &Node) -> bool {
    let mut settings =
        ["node.id", "advertised.listeners", "listeners"].into_iter().filter_map(|key| node.settings.get(key));
    settings.any(|setting| setting.value.known_str().is_none_or(placeholder::has_placeholder))
        || same_node::listener_hosts(node).any(|host| host.starts_with("your."))
}

/// Returns `true` if the file's path has a word such as `example`, not counting the part that it shares with `container_folder`.
pub(super) fn is_named_like_example(file: &ServerFile, container_folder: &str) -> bool {
    let relative_path =
        file.path.strip_prefix(path::common_folder(file.folder(), container_folder)).unwrap_or(&file.path);
    let is_example_word = |word: &str| EXAMPLE_WORDS.iter().any(|listed| word.eq_ignore_ascii_case(listed));

    // Only the last word of a folder's name counts: `docs-search` holds no documentation.
    let mut folder_words =
        path::parent(relative_path).split('/').filter_map(|name| name.rsplit(['-', '_']).next());
    // `kafka1.example.com.properties` is named after a host.
    let name = path::file_name(relative_path).replace("example.com", "");
    folder_words.any(is_example_word) || name.split(|c: char| !c.is_alphabetic()).any(is_example_word)
}
