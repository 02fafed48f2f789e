//! Property files beside containers that only show what a node might look like: templates and examples that nothing uses.

use super::drafts::is_claimed;
use super::projects::NearbyProjects;
use super::references;
use super::servers::{FileVerdict, ServerFile};
use crate::shared::prelude::*;
use crate::shared::properties::same_node;
use kraftlint_knowledge::kafka::placeholder;
use kraftlint_reading::words::is_listed;

/// The words with which a name says that its file does not run.
const FOR_EXAMPLES: &str =
    "deprecated doc docs example examples legacy reference sample samples template templates";

/// Each of the `files` that is no node, with what it is instead.
pub(super) fn find_templates<'s>(
    reader: &Reader<'_>,
    model: &Model,
    projects: &NearbyProjects<'_>,
    files: &'s [ServerFile],
) -> Vec<(&'s ServerFile, &'static str)> {
    let whole_files = files.iter().filter(|file| !matches!(file.verdict, FileVerdict::Excerpt));
    let unclaimed = whole_files.filter(|file| !projects.may_read(file) && !is_claimed(reader, file));
    let mut found = Vec::from_iter(unclaimed.filter_map(|file| Some((file, what_it_is(projects, file)?))));
    if !found.is_empty() {
        let used = references::find(reader, model, found.iter().map(|(file, _)| *file));
        found.retain(|(file, _)| !used.contains(&file.file));
    }
    found
}

fn what_it_is(projects: &NearbyProjects<'_>, file: &ServerFile) -> Option<&'static str> {
    let containers = projects.containers_with_voter_of(file);
    let folder = &containers.first().filter(|_| containers.iter().all(|one| one.id().is_some()))?.folder;
    if has_placeholders(&file.node) {
        return Some("a template that nothing uses");
    }
    (is_named_like_example(file, folder) && !file.node.is_needed_by(&containers))
        .then_some("an example that nothing uses")
}

/// Whether its id or its address is left to fill in.
fn has_placeholders(node: &Node) -> bool {
    let mut written =
        ["node.id", "advertised.listeners", "listeners"].into_iter().filter_map(|key| node.settings.get(key));
    written.any(|setting| setting.value.known().is_none_or(placeholder::is_in))
        || same_node::hosts(node).any(|host| host.starts_with("your."))
}

/// Whether its name says so, or a folder that the compose file in `folder` is not in.
pub(super) fn is_named_like_example(file: &ServerFile, folder: &str) -> bool {
    let own_part = file.path.strip_prefix(path::common(file.folder(), folder)).unwrap_or(&file.path);
    let is_telling = |word: &str| is_listed(&word.to_ascii_lowercase(), FOR_EXAMPLES);
    // `docs-search` is no folder with docs, and `example.com` is a domain.
    let mut folders = path::parent(own_part).split('/').filter_map(|name| name.rsplit(['-', '_']).next());
    let name = path::file_name(own_part).replace("example.com", "");
    folders.any(is_telling) || name.split(|c: char| !c.is_alphabetic()).any(is_telling)
}
