//! Reads the files that a service or its `pre_start` hooks name in `env_file` and `label_file`.

mod entries;

use std::rc::Rc;

use super::file_cache::EnvFileFormat;
use super::merged_files::RawService;
use super::options::ProjectView;
use super::problem::ComposeProblem;
use super::project_loader::{MAIN_SCOPE, ProjectLoader};
use super::values::InterpolatedFile;
use super::variable_table::VariableTable;
use super::variables::ComposeVariables;
use super::windows_paths::{self, PathUse};
use crate::container::Variable;
use crate::dotenv::{self, Dotenv};
use crate::gap::{GapCause, InputGap};
use crate::interpolate::VariableValue;
use crate::source::{FileId, ReadError, Span, path};
use crate::text::Text;
use crate::yaml::NodeId;

pub(super) use entries::{ServiceEnvFile, merged_env_files};

/// The keys with which a service names files of variables.
#[derive(Clone, Copy)]
enum FileKey {
    EnvFile,
    LabelFile,
}

impl FileKey {
    fn as_str(self) -> &'static str {
        match self {
            FileKey::EnvFile => "env_file",
            FileKey::LabelFile => "label_file",
        }
    }

    /// Returns what messages call such a file.
    fn noun(self) -> &'static str {
        match self {
            FileKey::EnvFile => "env file",
            FileKey::LabelFile => "label file",
        }
    }
}

/// Reads one env file, and sets its variables in `from_files`, on top of those of earlier env files.
///
/// `inline` has the variables of the service's `environment`, to which the file may refer. If the file cannot be read
/// completely, `gap` is set to the reason.
pub(super) fn apply_env_file(
    loader: &mut ProjectLoader<'_, '_>,
    mut entry: ServiceEnvFile,
    inline: &VariableTable,
    from_files: &mut VariableTable,
    gap: &mut Option<InputGap>,
) {
    let span = entry.path.span();
    if let Some(host_file) = host_env_file_for(loader, &entry) {
        entry.path = Text::decoded(host_file, span);
        entry.folder = String::new();
    }
    let Some(file) = read_env_file(loader, &entry, span, gap) else { return };

    // A variable is looked up in the project, then in `environment`, then in this file, and last in earlier env files.
    let scope = loader.scope(MAIN_SCOPE);
    let before_file = |name: &str| match scope.variables.lookup(name) {
        VariableValue::Unset => value_in(inline, name),
        value => value,
    };
    let after_file = |name: &str| value_in(from_files, name);
    let (resolved, limit_gap) = dotenv::resolve_within_limit(
        &file.dotenv,
        &before_file,
        &after_file,
        loader.view.unset_replacement(),
    );
    loader.problems.add_gap(limit_gap);
    if !file.is_example {
        loader.problems.add_interpolation(&resolved.problems, &file.path, None, scope.variables.has_env_file);
    }

    for (name, value) in resolved.variables {
        if value.is_some() {
            from_files.set(Variable {
                name,
                value,
                is_from_env_file: true,
                is_list_entry: false,
                overrides: Vec::new(),
            });
        }
    }
}

fn value_in<'t>(table: &'t VariableTable, name: &str) -> VariableValue<'t> {
    table
        .get(name)
        .and_then(|variable| variable.value.as_ref())
        .map_or(VariableValue::Unset, VariableValue::Set)
}

/// Returns the env file of the host for which the project is read, if `entry` stands for that file.
///
/// That is assumed for an unknown path such as `${HOST}.env`, and for a generic name such as `node.env`, to which each host
/// copies its own file.
fn host_env_file_for<'l>(loader: &'l ProjectLoader<'_, '_>, entry: &ServiceEnvFile) -> Option<&'l String> {
    let host_file = loader.host_env_files.last()?;
    let Some(written) = entry.path.known_str() else { return Some(host_file) };

    let is_copy = matches!(path::file_name(written), ".env" | "node.env" | "host.env")
        && !loader.host_env_files.contains(&path::join(&entry.folder, written));
    if is_copy { Some(host_file) } else { None }
}

struct ParsedEnvFile {
    path: String,
    dotenv: Rc<Dotenv>,
    /// Whether the file is missing, and `dotenv` is its example.
    is_example: bool,
}

/// Parses the file of an `env_file` entry, or the example of a required one that is missing. Returns `None` if there is nothing to read. Sets
/// `gap` if the variables may be incomplete.
fn read_env_file(
    loader: &mut ProjectLoader<'_, '_>,
    entry: &ServiceEnvFile,
    span: Span,
    gap: &mut Option<InputGap>,
) -> Option<ParsedEnvFile> {
    let Some(written) = entry.path.known_str() else {
        let unknown_name = InputGap::new(span, GapCause::UnreadEnvFile, "the name of an env file is unknown");
        loader.problems.add(span, ComposeProblem::UnreadInput(unknown_name.clone()));
        *gap = Some(unknown_name);
        return None;
    };
    // `/dev/null` is always empty, and so sets no variables.
    if written == "/dev/null" {
        return None;
    }

    let (path, opened) = resolve_and_open(loader, &entry.folder, &entry.path);
    let file = match opened {
        Ok(file) => file,
        Err(ReadError::Missing) if !entry.is_required => return None,
        Err(reason) => {
            let unread = report_unreadable(loader, span, path.clone(), FileKey::EnvFile, &reason);
            let example = loader.file_cache.example_for(&path);
            if example.as_ref().is_none_or(|example| example.usage.is_partial) {
                *gap = Some(unread);
            }
            return Some(ParsedEnvFile { path, dotenv: Rc::new(example?.dotenv), is_example: true });
        }
    };

    loader.file_cache.record_use(file, FileKey::EnvFile.noun());
    let format = read_format(loader, entry, gap)?;
    let dotenv = loader.file_cache.dotenv(file, format);
    loader.problems.add_dotenv(&dotenv);
    if dotenv.is_refused() && loader.view == ProjectView::Rules {
        let why = format!("env file {path} could only be read in part");
        *gap = Some(InputGap::new(span, GapCause::UnreadEnvFile, why));
    }
    Some(ParsedEnvFile { path, dotenv, is_example: false })
}

/// Returns the format in which the file of `entry` is parsed.
///
/// Returns `None` if the `format` is invalid, which is reported, or unknown, which sets `gap`.
fn read_format(
    loader: &mut ProjectLoader<'_, '_>,
    entry: &ServiceEnvFile,
    gap: &mut Option<InputGap>,
) -> Option<EnvFileFormat> {
    let Some(format) = &entry.format else {
        return Some(if loader.has_raw_env_files { EnvFileFormat::Raw } else { EnvFileFormat::Dotenv });
    };
    match format.known_str() {
        Some("raw") => Some(EnvFileFormat::Raw),
        Some(invalid) => {
            loader.problems.refuse(
                format.span(),
                None,
                format!("`{invalid}` is not a valid format for an env file"),
            );
            None
        }
        None => {
            let why = "the format of an env file is unknown";
            *gap = Some(InputGap::new(format.span(), GapCause::UnreadEnvFile, why));
            None
        }
    }
}

/// Checks that the files in `label_file` exist and are valid (`types/project.go`, `resolveLabels`). The labels are not used.
pub(super) fn check_label_files(loader: &mut ProjectLoader<'_, '_>, service: &RawService) {
    let mut labels = ComposeVariables::default();
    for layer in service.value_layers_by_name("label_file") {
        let values = loader.interpolated_file(layer.value.file, layer.value.scope);
        read_label_files(loader, &values, layer.value.node, &mut labels);
    }
}

/// Checks that the env files and label files of `pre_start` hooks exist and are valid (`types/project.go`). Their values are not used.
pub(super) fn check_hook_files(loader: &mut ProjectLoader<'_, '_>, service: &RawService) {
    for layer in service.value_layers_by_name("pre_start") {
        let values = loader.interpolated_file(layer.value.file, layer.value.scope);
        for hook in values.tree().items(layer.value.node) {
            let get = |key: &str| values.tree().get(*hook, key).map(|entry| entry.value);
            let mut variables = VariableTable::default();
            for item in get("env_file").iter().flat_map(|node| values.tree().items_or_self(node)) {
                if let Some(entry) = ServiceEnvFile::parse(&values, *item) {
                    apply_env_file(loader, entry, &VariableTable::default(), &mut variables, &mut None);
                }
            }
            if let Some(node) = get("label_file") {
                read_label_files(loader, &values, node, &mut ComposeVariables::default());
            }
        }
    }
}

/// Reads the label files that `node` lists into `labels`, so that later files can refer to the labels of earlier ones.
fn read_label_files(
    loader: &mut ProjectLoader<'_, '_>,
    values: &InterpolatedFile,
    node: NodeId,
    labels: &mut ComposeVariables,
) {
    for item in values.tree().items_or_self(&node) {
        let Some(written) = values.string(*item) else { continue };
        if written.known_str().is_none() {
            continue;
        }
        let (path, opened) = resolve_and_open(loader, &values.scope.folder, &written);
        let id = match opened {
            Ok(id) => id,
            Err(reason) => {
                report_unreadable(loader, written.span(), path, FileKey::LabelFile, &reason);
                continue;
            }
        };

        loader.file_cache.record_use(id, FileKey::LabelFile.noun());
        let dotenv = loader.file_cache.dotenv(id, EnvFileFormat::Dotenv);
        loader.problems.add_dotenv(&dotenv);
        let resolved = dotenv::resolve(
            &dotenv,
            &|name| labels.lookup(name),
            &|_| VariableValue::Unset,
            loader.view.unset_replacement(),
        );
        let has_env_file = loader.scope(MAIN_SCOPE).variables.has_env_file;
        loader.problems.add_interpolation(&resolved.problems, &path, None, has_env_file);

        for (name, value) in resolved.variables {
            if let Some(value) = value {
                labels.set(name.as_str(), value);
            }
        }
    }
}

/// Resolves the path in `text` against `folder`, and returns it with the result of opening the file.
fn resolve_and_open(
    loader: &mut ProjectLoader<'_, '_>,
    folder: &str,
    text: &Text,
) -> (String, Result<FileId, ReadError>) {
    let written = text.as_str();
    // Compose expands `~` to the user's home directory (`paths/home.go`).
    if written.starts_with('~') {
        return (written.to_owned(), Err(ReadError::Outside));
    }
    let path =
        windows_paths::resolve_backslashes(loader, text, path::join(folder, written), PathUse::Reference);
    // An empty path stays empty in Compose, and matches no file.
    let opened = if written.is_empty() { Err(ReadError::Missing) } else { loader.file_cache.open(&path) };
    (path, opened)
}

/// Reports why the file at `path` could not be read, and returns the resulting gap.
fn report_unreadable(
    loader: &mut ProjectLoader<'_, '_>,
    span: Span,
    path: String,
    key: FileKey,
    reason: &ReadError,
) -> InputGap {
    let cause = match (key, reason) {
        (FileKey::EnvFile, ReadError::Missing) => GapCause::MissingEnvFile(path.clone()),
        (FileKey::EnvFile, ReadError::Outside) if !path::is_absolute(&path) => GapCause::OutsideEnvFile,
        (FileKey::EnvFile, _) => GapCause::UnreadEnvFile,
        (FileKey::LabelFile, _) => GapCause::from_read_error(reason),
    };
    let noun = key.noun();
    let gap = InputGap::new(span, cause, format!("{noun} {path} could not be read: {reason}"));

    let problem = match reason {
        ReadError::Missing => ComposeProblem::MissingReference { span, path, referring_key: key.as_str() },
        ReadError::Directory => ComposeProblem::Invalid {
            span,
            message: format!("the {noun} {path} is a directory"),
            service: None,
        },
        _ => ComposeProblem::UnreadInput(gap.clone()),
    };
    loader.problems.add(span, problem);
    gap
}
