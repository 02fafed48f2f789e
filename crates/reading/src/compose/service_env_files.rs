//! The files that a service names in `env_file` and `label_file`.

use super::field::Field;
use super::layers::{has_own, refuse_null, stays_short};
use super::merged_files::RawService;
use super::options::ProjectView;
use super::problem::ComposeProblem;
use super::project_loader::ProjectLoader;
use super::values::InterpolatedFile;
use super::variable_table::VariableTable;
use super::variables::ComposeVariables;
use super::{canonical, scalar, windows_paths};
use crate::container::{OtherOption, Variable, env_file_option};
use crate::dotenv;
use crate::gap::{GapCause, InputGap};
use crate::hash::HashMap;
use crate::interpolate::VariableValue;
use crate::source::{FileId, ReadError, Span, path};
use crate::text::Text;
use crate::yaml::{NodeId, ScalarType};

/// Checks the files of `label_file`: they must exist and be valid (`types/project.go`, `resolveLabels`). Their
/// contents are not used.
pub(super) fn look_at_labels(state: &mut ProjectLoader<'_, '_>, service: &RawService) {
    let mut known = ComposeVariables::default();
    for layer in service.named("label_file") {
        let values = state.values(layer.at.file, layer.at.scope);
        label_files(state, &values, layer.at.node, &mut known);
    }
}

/// Checks the env and label files of containers that run before the service's own: like those of the service,
/// they must exist and be valid (`types/project.go`). Their contents are not used.
pub(super) fn look_at_hooks(state: &mut ProjectLoader<'_, '_>, service: &RawService) {
    for layer in service.named("pre_start") {
        let values = state.values(layer.at.file, layer.at.scope);
        for hook in values.tree().items(layer.at.node) {
            let get = |key: &str| values.tree().get(*hook, key).map(|e| e.value);
            let mut all = VariableTable::default();
            for item in get("env_file").iter().flat_map(|node| values.tree().listed(node)) {
                if let Some(file) = env_file(&values, *item) {
                    one_file(state, file, &VariableTable::default(), &mut all, &mut None);
                }
            }
            if let Some(node) = get("label_file") {
                label_files(state, &values, node, &mut ComposeVariables::default());
            }
        }
    }
}

/// Checks the label files at `node`; `known` has the labels of earlier files.
fn label_files(
    state: &mut ProjectLoader<'_, '_>,
    values: &InterpolatedFile,
    node: NodeId,
    known: &mut ComposeVariables,
) {
    for item in values.tree().listed(&node) {
        let Some(text) = values.string(*item) else { continue };
        if text.known().is_none() {
            continue;
        }
        let (path, found) = open(state, &values.scope.folder, &text);
        let id = match found {
            Ok(id) => id,
            Err(reason) => {
                not_read(state, text.span(), path, "label_file", "label file", &reason);
                continue;
            }
        };
        state.store.note(id, "label file");
        let dotenv = state.store.dotenv(id, false);
        state.problems.add_dotenv(&dotenv);
        let resolved = dotenv::resolve(
            &dotenv,
            &|name| known.lookup(name),
            &|_| VariableValue::Unset,
            state.view.unset(),
        );
        let has_env = state.scope(0).variables.has_file;
        state.problems.add_interpolation(&resolved.problems, &path, None, has_env);
        for (name, value) in resolved.variables {
            if let Some(value) = value {
                known.set(name.as_str(), value);
            }
        }
    }
}

/// The path that `written` means in `folder`, and its file.
fn open(state: &mut ProjectLoader<'_, '_>, folder: &str, text: &Text) -> (String, Result<FileId, ReadError>) {
    let written = text.as_str();
    // Compose puts the user's home in the place of `~` (`paths/home.go`).
    if written.starts_with('~') {
        return (written.to_owned(), Err(ReadError::Outside));
    }
    let path =
        windows_paths::follow(state, text, path::join(folder, written), windows_paths::PathUse::Reference);
    // An empty path stays empty and matches no file.
    let found = if written.is_empty() { Err(ReadError::Missing) } else { state.store.open(&path) };
    (path, found)
}

/// Reports why a file that the key `what` names could not be read, and returns the gap. People call it `name`.
fn not_read(
    state: &mut ProjectLoader<'_, '_>,
    span: Span,
    path: String,
    what: &'static str,
    name: &str,
    reason: &ReadError,
) -> InputGap {
    let cause = match (what, reason) {
        ("env_file", ReadError::Missing) => GapCause::MissingEnvFile(path.clone()),
        ("env_file", ReadError::Outside) if !path::is_absolute(&path) => GapCause::OutsideEnvFile,
        ("env_file", _) => GapCause::UnreadEnvFile,
        _ => GapCause::of_unreadable(reason),
    };
    let gap = InputGap::new(span, cause, format!("{name} {path} could not be read: {reason}"));
    let problem = match reason {
        ReadError::Missing => ComposeProblem::MissingReference { span, path, what },
        ReadError::Directory => ComposeProblem::Invalid {
            span,
            message: format!("the {name} {path} is a directory"),
            service: None,
        },
        _ => ComposeProblem::NotSeen(gap.clone()),
    };
    state.problems.add(span, problem);
    gap
}

/// An entry of `env_file`.
pub(super) struct ServiceEnvFile {
    path: Text,
    folder: String,
    required: bool,
    /// Its format, if it is given.
    format: Option<Text>,
}

impl ServiceEnvFile {
    pub(super) fn as_option(&self) -> OtherOption {
        env_file_option(&self.path, &self.folder)
    }
}

/// An entry of `env_file`; `None` if it has no path.
fn env_file(values: &InterpolatedFile, item: NodeId) -> Option<ServiceEnvFile> {
    let folder = values.scope.folder.clone();
    if !values.tree().is_mapping(item) {
        return Some(ServiceEnvFile { path: values.string(item)?, folder, required: true, format: None });
    }
    let get = |key: &str| values.tree().get(item, key).map(|e| e.value);
    let text = |key: &str| get(key).and_then(|n| values.text(n));
    let required = text("required").is_none_or(|t| scalar::boolean(t.as_str()) != Some(false));
    let format = text("format").filter(|f| !f.as_str().is_empty());
    Some(ServiceEnvFile { path: values.string(get("path")?)?, folder, required, format })
}

pub(super) fn files(
    state: &mut ProjectLoader<'_, '_>,
    name: &str,
    service: &RawService,
) -> Vec<ServiceEnvFile> {
    let mut found: Vec<ServiceEnvFile> = Vec::new();
    let mut index: HashMap<String, usize> = HashMap::default();
    let mut layers = 0;
    for layer in service.of(Field::EnvFile).filter(|l| l.drops.is_none()) {
        let values = state.values(layer.at.file, layer.at.scope);
        let node = layer.at.node;
        if values.is_null(node) {
            if layers == 0 {
                refuse_null(&values, service, layer, name, &mut state.problems);
            }
            continue;
        }
        layers += 1;
        // A mapping merged with another layer becomes a list of strings (`override/merge.go`,
        // `convertIntoSequence`).
        if (layers > 1 || has_own(service, layer)) && values.tree().is_mapping(node) {
            for entry in values.tree().entries(node) {
                let pair =
                    format!("{}={}", values.tree().str(entry.key).unwrap_or(""), values.deep(entry.value));
                let path = Text::decoded(pair, values.span(entry.value));
                let folder = values.scope.folder.clone();
                found.push(ServiceEnvFile { path, folder, required: true, format: None });
            }
            continue;
        }
        // Any other value has no effect then.
        let is_alone = layers == 1 && !has_own(service, layer);
        if !is_alone && !values.tree().is_sequence(node) && values.string(node).is_none() {
            continue;
        }
        // Its paths have already been joined to its folder (`paths/resolve.go`).
        let is_joined = layer.at.scope != 0 || layer.is_base && !stays_short(service, layer);
        for item in values.tree().listed(&node) {
            // The decoder ignores dates.
            if values.plain(*item) == Some(ScalarType::Timestamp) {
                continue;
            }
            let Some(mut new) = env_file(&values, *item) else {
                state.problems.refuse(values.span(*item), Some(name), "an entry of `env_file` has no `path`");
                continue;
            };
            let here = values.below_working_directory(&new.path).filter(|path| state.store.is_there(path));
            if let Some(path) = here {
                (new.path, new.folder) = (Text::decoded(path, new.path.span()), String::new());
            }
            let key = match is_joined {
                true => path::join(&new.folder, new.path.as_str()),
                false => canonical::env_file_key(new.path.as_str(), &new.folder),
            };
            match index.get(&key).and_then(|i| found.get_mut(*i)) {
                Some(old) => *old = new,
                None => {
                    index.insert(key, found.len());
                    found.push(new);
                }
            }
        }
    }
    found
}

/// The host's own env file, if `file` stands for it: by a variable in its name, or as the copy that each host makes.
fn of_host<'s>(state: &'s ProjectLoader<'_, '_>, file: &ServiceEnvFile) -> Option<&'s String> {
    let own = state.of_host.last()?;
    let Some(name) = file.path.known() else { return Some(own) };

    let is_copy = matches!(path::file_name(name), ".env" | "node.env" | "host.env")
        && !state.of_host.contains(&path::join(&file.folder, name));
    if is_copy { Some(own) } else { None }
}

/// Reads one env file and applies it on top of the earlier ones.
pub(super) fn one_file(
    state: &mut ProjectLoader<'_, '_>,
    file: ServiceEnvFile,
    inline: &VariableTable,
    all: &mut VariableTable,
    incomplete: &mut Option<InputGap>,
) {
    let span = file.path.span();
    let file = match of_host(state, &file) {
        Some(own) => ServiceEnvFile { path: Text::decoded(own, span), folder: String::new(), ..file },
        None => file,
    };
    let Some(known) = file.path.known() else {
        let gap = InputGap::new(span, GapCause::UnreadEnvFile, "the name of an env file is unknown");
        state.problems.add(span, ComposeProblem::NotSeen(gap.clone()));
        *incomplete = Some(gap);
        return;
    };
    if known == "/dev/null" {
        return;
    }
    let (path, found) = open(state, &file.folder, &file.path);
    let id = match found {
        Ok(id) => id,
        Err(ReadError::Missing) if !file.required => return,
        Err(reason) => {
            *incomplete = Some(not_read(state, span, path, "env_file", "env file", &reason));
            return;
        }
    };
    state.store.note(id, "env file");
    let is_raw = match file.format.as_ref().map(|f| (f, f.known())) {
        None => state.has_raw_env_files,
        Some((_, Some("raw"))) => true,
        Some((format, Some(other))) => {
            state.problems.refuse(
                format.span(),
                None,
                format!("`{other}` is not a valid format for an env file"),
            );
            return;
        }
        Some((format, None)) => {
            let why = "the format of an env file is unknown";
            *incomplete = Some(InputGap::new(format.span(), GapCause::UnreadEnvFile, why));
            return;
        }
    };
    let dotenv = state.store.dotenv(id, is_raw);
    state.problems.add_dotenv(&dotenv);
    if dotenv.is_refused() && state.view == ProjectView::Rules {
        let why = format!("env file {path} could only be read in part");
        *incomplete = Some(InputGap::new(span, GapCause::UnreadEnvFile, why));
    }
    let scope = state.scope(0);
    let before = |name: &str| match scope.variables.lookup(name) {
        VariableValue::Unset => {
            inline.get(name).and_then(|v| v.value.as_ref()).map_or(VariableValue::Unset, VariableValue::Set)
        }
        known => known,
    };
    let after = |name: &str| {
        all.get(name).and_then(|v| v.value.as_ref()).map_or(VariableValue::Unset, VariableValue::Set)
    };
    let (resolved, gap) = dotenv::resolve_within_limit(&dotenv, &before, &after, state.view.unset());
    state.problems.add_gap(gap);
    state.problems.add_interpolation(&resolved.problems, &path, None, scope.variables.has_file);
    for (name, value) in resolved.variables {
        if let Some(value) = value {
            all.set(Variable {
                name,
                value: Some(value),
                from_file: true,
                listed: false,
                overrides: Vec::new(),
            });
        }
    }
}
