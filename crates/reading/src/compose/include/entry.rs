//! Loads the files of one entry of `include` (compose-go `loader/include.go`).
//!
//! By default, an included file resolves its relative paths and its `.env` in its own folder. The variables of the including
//! project take precedence over those of that `.env`.

use std::rc::Rc;

use super::validation::validate_included_files;
use crate::compose::file_reference::FileReference;
use crate::compose::merged_files::MergedFiles;
use crate::compose::problem::ComposeProblem;
use crate::compose::project_loader::ProjectLoader;
use crate::compose::values::{InterpolatedFile, InterpolationScope};
use crate::compose::variables::ComposeVariables;
use crate::compose::{project_env_files, schema};
use crate::gap::{GapCause, InputGap};
use crate::source::{FileId, ReadError, Span, path};
use crate::text::Text;
use crate::yaml::NodeId;

/// The maximum depth of nested includes, which limits the recursion.
const MAX_INCLUDE_DEPTH: usize = 32;
const NESTED_TOO_DEEP: &str = "includes are nested more than 32 deep";

/// Returns the merged files of one `entry` of `include`, or `None` if it names no files or cannot be loaded.
pub(super) fn load_include_entry(
    loader: &mut ProjectLoader<'_, '_>,
    values: &InterpolatedFile,
    entry: NodeId,
    including_scope: u32,
) -> Option<MergedFiles> {
    if let Some((node, message)) = schema::check_include(values, entry) {
        loader.problems.refuse(values.span(node), None, message);
        return None;
    }

    let outer = loader.scope(including_scope);
    let files = open_included_files(loader, values, entry, &outer.folder)?;
    let first_file = files.first().copied();

    let span = values.span(entry);
    if first_file.is_some_and(|file| loader.include_stack.contains(&file)) {
        loader.problems.refuse(span, None, "this file includes itself");
        return None;
    }
    if loader.include_stack.len() >= MAX_INCLUDE_DEPTH {
        loader.problems.add_gap(Some(InputGap::new(span, GapCause::TooManyFiles, NESTED_TOO_DEEP)));
        return None;
    }

    let folders = IncludeFolders::resolve(loader, values, entry, &outer.folder, first_file)?;
    let variables = read_variables(loader, values, entry, &outer, &folders.project_directory);

    // Compose ignores an entry without files, but only after it has read the entry's env files.
    let first_file = first_file?;
    let scope = loader.add_scope(folders.base_of_relative_paths, Rc::new(variables));
    loader.include_stack.push(first_file);
    let included = loader.merge_files(&files, scope);
    loader.include_stack.pop();

    validate_included_files(loader, &included, scope);
    Some(included)
}

/// Opens the files of an entry, which is a path or a mapping with `path`. Returns `None` if one of them cannot be opened.
fn open_included_files(
    loader: &mut ProjectLoader<'_, '_>,
    values: &InterpolatedFile,
    entry: NodeId,
    folder: &str,
) -> Option<Vec<FileId>> {
    let is_mapping = values.tree().is_mapping(entry);
    let paths = if is_mapping { strings_below(values, entry, "path") } else { strings(values, entry) };

    // Compose ignores null and a mapping without `path`, but rejects a value such as a number.
    if paths.is_empty() && !is_mapping && !values.is_null(entry) && !values.is_template(entry) {
        loader.problems.refuse(values.span(entry), None, "an entry of `include` has no `path`");
    }

    let mut files = Vec::new();
    for file_path in &paths {
        files.push(loader.open_referenced_file(file_path, folder, FileReference::Include)?);
    }
    Some(files)
}

/// The folders that apply to the files of an entry.
struct IncludeFolders {
    /// The folder with the default `.env`.
    project_directory: String,
    base_of_relative_paths: String,
}

impl IncludeFolders {
    /// Uses the entry's `project_directory`, or else the folder of its first file. Returns `None` if `project_directory` is unknown.
    fn resolve(
        loader: &mut ProjectLoader<'_, '_>,
        values: &InterpolatedFile,
        entry: NodeId,
        including_folder: &str,
        first_file: Option<FileId>,
    ) -> Option<IncludeFolders> {
        let setting = values.tree().get(entry, "project_directory");
        let written =
            setting.and_then(|setting| values.text(setting.value)).filter(|text| !text.as_str().is_empty());
        let project_directory = match (&written, first_file) {
            (Some(written), _) => loader.resolve_referenced_path(including_folder, written)?,
            (None, Some(file)) => path::parent(loader.file_cache.sources.name(file)).to_owned(),
            (None, None) => String::new(),
        };

        // Compose takes a relative `project_directory` that is not a folder for a file, and starts paths at its parent
        // (`localResourceLoader.Dir`).
        let is_relative = written.is_some_and(|written| !path::is_absolute(written.as_str()));
        let base_of_relative_paths = if is_relative && !loader.file_cache.is_folder(&project_directory) {
            path::parent(&project_directory).to_owned()
        } else {
            project_directory.clone()
        };
        Some(IncludeFolders { project_directory, base_of_relative_paths })
    }
}

/// Returns the variables of the included files: those of `outer`, and those in the entry's `env_file` or else in its `.env`.
fn read_variables(
    loader: &mut ProjectLoader<'_, '_>,
    values: &InterpolatedFile,
    entry: NodeId,
    outer: &InterpolationScope,
    project_directory: &str,
) -> ComposeVariables {
    let mut variables = ComposeVariables::inside(Rc::clone(&outer.variables));
    let written_paths = strings_below(values, entry, "env_file");
    if written_paths.is_empty() {
        read_env_file(loader, path::join(project_directory, ".env"), None, &mut variables);
        return variables;
    }

    // `env_file: /dev/null` only turns off the default `.env`.
    let mut env_files = Vec::new();
    for written in written_paths.iter().filter(|written| written.as_str() != "/dev/null") {
        if let Some(path) = loader.resolve_referenced_path(&outer.folder, written) {
            env_files.push((path, written.span()));
        }
    }
    for (path, span) in env_files {
        read_env_file(loader, path, Some(span), &mut variables);
    }
    variables
}

/// Adds an env file to `variables`. `named_at` is `None` for the default `.env`, which need not exist.
fn read_env_file(
    loader: &mut ProjectLoader<'_, '_>,
    path: String,
    named_at: Option<Span>,
    variables: &mut ComposeVariables,
) {
    let result = project_env_files::read_project_env_file(
        loader.file_cache,
        &mut loader.problems,
        loader.view,
        &path,
        variables,
    );
    let Err(reason) = result else { return };

    match (reason, named_at) {
        (ReadError::Missing | ReadError::Directory, None) => return,
        (ReadError::Missing, Some(span)) => {
            loader
                .problems
                .add(span, ComposeProblem::MissingReference { span, path, referring_key: "include" });
        }
        (reason, _) => {
            loader.problems.list.push(ComposeProblem::Unreadable { referenced_at: named_at, path, reason })
        }
    }
    variables.set_incomplete();
}

/// Returns the strings in a value that is either one string or a list of them.
fn strings(values: &InterpolatedFile, node: NodeId) -> Vec<Text> {
    values.tree().items_or_self(&node).iter().filter_map(|item| values.string(*item)).collect()
}

fn strings_below(values: &InterpolatedFile, mapping: NodeId, key: &str) -> Vec<Text> {
    values.tree().get(mapping, key).map(|entry| strings(values, entry.value)).unwrap_or_default()
}
