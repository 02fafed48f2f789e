//! Searches files of any format for lines that run Compose for a node, set its variables, call an admin tool, name its data, or call a task that
//! removes it.
//!
//! kraftlint does not work out what such a line does. If the line differs between two revisions, the plan is uncertain.

mod assignments;
mod compose;
mod concerned_nodes;
mod data;
mod digests;
mod followed;
mod prefix_filter;
mod projects;
mod reviews;
mod search;
mod statements;
mod task_names;
mod tasks;
mod variables;
mod wrappers;

use crate::platform::kubernetes::objects::KubernetesObjects;
use crate::shared::files::ansible_delivery::digest;
use crate::shared::prelude::*;
use crate::shared::search::source_code;
use kraftlint_model::diff::unfollowed_lines::{SearchedFile, UnfollowedFiles};
use kraftlint_model::snapshots;
use kraftlint_reading::budget::Budget;
use search::UnfollowedSearch;
use tasks::TaskIndex;

/// The extensions of files that contain no commands: prose, data, media, archives, web pages and Kafka's own files.
const SKIPPED_EXTENSIONS: [&str; 51] = [
    "adoc",
    "avro",
    "class",
    "css",
    "csv",
    "dockerignore",
    "drawio",
    "gif",
    "gitattributes",
    "gitignore",
    "gz",
    "html",
    "ico",
    "index",
    "ipynb",
    "jar",
    "jks",
    "jpeg",
    "jpg",
    "jsonl",
    "jsx",
    "lock",
    "log",
    "map",
    "md",
    "mdx",
    "mp4",
    "out",
    "p12",
    "parquet",
    "pdf",
    "png",
    "properties",
    "rst",
    "scss",
    "snap",
    "snapshot",
    "so",
    "sum",
    "svg",
    "tar",
    "tgz",
    "timeindex",
    "tsv",
    "tsx",
    "ttf",
    "vue",
    "webp",
    "woff",
    "woff2",
    "zip",
];

/// The folder in which kraftlint saves the state of a cluster.
const SAVED_STATE_FOLDER: &str = "kafka-state";

/// The result of [`search_files`].
#[derive(Default)]
pub(super) struct UnfollowedOutcome {
    pub(super) files: UnfollowedFiles,
    /// A message for the plan if the search stopped at a limit.
    pub(super) doubt: Option<String>,
}

/// Searches all files that may contain commands for the lines that concern a node, and for review comments.
pub(super) fn search_files(
    reader: &Reader<'_>,
    model: &Model,
    objects: &KubernetesObjects,
) -> UnfollowedOutcome {
    if model.nodes.is_empty() {
        return UnfollowedOutcome::default();
    }

    // Most files of a large repository are source code that has nothing to do with Kafka. Only a changed line in them can matter.
    let (mut unrelated_code, names): (Vec<_>, Vec<_>) =
        searchable_files(reader).into_iter().partition(|name| is_unrelated_source_code(reader, name));
    unrelated_code.retain(|name| !reader.options.unchanged.contains(name));

    let search = UnfollowedSearch::new(reader, model, objects, &names);
    let mut tasks = TaskIndex::default();
    let budget = Budget::default();
    let exceeded_limit = budget.run_part(|| search.find_erasing_tasks(&names, &budget, &mut tasks)).err();
    let doubt = exceeded_limit
        .map(|limit| format!("the search for tasks that delete data was not finished: {limit}"));

    let mut files = UnfollowedFiles::new();
    for name in names.into_iter().chain(unrelated_code) {
        // The file source records each file that cannot be read, and the comparison is then refused.
        let Ok(content) = reader.content(&name) else { continue };
        let lines = search.relevant_lines(&name, content.as_str(), &tasks);
        let reviews = reviews::find(content.as_str());
        let digest = digest(&content);
        let content = if lines.is_empty() { None } else { Some(content) };
        files.insert(name, SearchedFile { digest, lines, content, reviews });
    }
    UnfollowedOutcome { files, doubt }
}

/// Returns the paths of all files that may contain commands.
fn searchable_files(reader: &Reader<'_>) -> Vec<String> {
    let mut names = reader.files.listed(&|_| true);
    // A file that the user has named directly is in no folder listing. Rendered files are skipped in favour of their templates.
    let written_sources = reader.sources.ids().filter(|file| reader.sources.template_of(*file) == *file);
    names.extend(written_sources.map(|file| reader.sources.name(file).to_owned()));

    let mut names = distinct(names);
    names.retain(|name| may_have_commands(name));
    names
}

/// Returns `false` for documentation, samples, kraftlint's own files, and the [`SKIPPED_EXTENSIONS`].
fn may_have_commands(file: &str) -> bool {
    let name = path::file_name(file);
    let is_documentation = starts_with_any(name, &["CHANGELOG", "LICENSE", "NOTES", "README"]);
    let is_unused_sample =
        by_name::is_sample(name) && !by_name::is_template(name) && !by_name::has_commands(name);
    let belongs_to_kraftlint = name.trim_start_matches('.').starts_with("kraftlint")
        || file
            .split('/')
            .any(|folder| matches!(folder, snapshots::nodes::SNAPSHOT_FOLDER | SAVED_STATE_FOLDER));

    !is_documentation
        && !is_unused_sample
        && !belongs_to_kraftlint
        && !SKIPPED_EXTENSIONS.contains(&by_name::extension(file))
}

fn is_unrelated_source_code(reader: &Reader<'_>, file: &str) -> bool {
    by_name::is_source_code(file) && source_code::content_if_relevant(reader, file).is_none()
}
