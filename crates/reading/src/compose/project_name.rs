//! The name of a project: from `-p`, `COMPOSE_PROJECT_NAME`, the top-level `name` or the project's folder, in that order.

use std::rc::Rc;

use super::file_cache::ComposeFileCache;
use super::options::{ProjectSpec, ProjectView};
use super::parsed::ParsedComposeFile;
use super::problem::ComposeProblems;
use super::values::{InterpolatedFile, InterpolationScope};
use super::variables::ComposeVariables;
use crate::interpolate::VariableValue;
use crate::source::{FileContent, Span, path};
use crate::text::Text;
use crate::yaml::{NodeId, ScalarType};

pub(super) const PROJECT_NAME_VARIABLE: &str = "COMPOSE_PROJECT_NAME";

/// Sets `COMPOSE_PROJECT_NAME` in `variables`, as Compose does for every project, and reports an invalid name.
///
/// `folder` is the project's folder, joined to the working directory.
pub(super) fn set_project_name(
    file_cache: &mut ComposeFileCache<'_>,
    view: ProjectView,
    spec: &ProjectSpec,
    folder: &str,
    variables: &mut ComposeVariables,
    problems: &mut ComposeProblems,
) {
    // A name that is not written in any file points to the start of the first compose file.
    let file_start = spec.files.first().map(|file| Span::new(*file, 0..0));
    if let (Some(name), Some(file_start)) = (&spec.name, file_start) {
        variables.set(PROJECT_NAME_VARIABLE, Text::decoded(name.clone(), file_start));
        return;
    }

    match variables.lookup(PROJECT_NAME_VARIABLE) {
        VariableValue::Set(name) if !name.as_str().is_empty() => {
            return check_name_in_variable(name, problems);
        }
        VariableValue::Unknown => return,
        VariableValue::Set(_) | VariableValue::Unset => {}
    }

    let Some(file_start) = file_start else { return };
    let name = match read_top_level_name(file_cache, view, spec, variables) {
        Some(written) => normalise_top_level_name(&written, problems),
        None => default_name(folder, file_start, view, problems),
    };
    variables.set(PROJECT_NAME_VARIABLE, name);
}

/// Returns `name` in lower case, without the characters that a project name cannot have: `_My.App` becomes `myapp`
/// (compose-go `loader/loader.go`, `NormalizeProjectName`).
pub fn normalise_project_name(name: &str) -> String {
    let is_allowed = |c: &char| matches!(c, 'a'..='z' | '0'..='9' | '_' | '-');
    let allowed: String = name.to_lowercase().chars().filter(is_allowed).collect();
    allowed.trim_start_matches(['_', '-']).to_owned()
}

/// Returns `true` if `env_file` sets `COMPOSE_PROJECT_NAME` to a value that is not empty.
pub fn sets_project_name(env_file: &FileContent) -> bool {
    let mut assignments = env_file.body().lines().filter_map(|line| line.split_once(['=', ':']));
    assignments.any(|(name, value)| {
        name.trim().trim_start_matches("export ") == PROJECT_NAME_VARIABLE
            && !value.trim_matches([' ', '"', '\'']).is_empty()
    })
}

/// Reports a `COMPOSE_PROJECT_NAME` such as `My.App`. Compose normalises the top-level `name`, but not this variable.
fn check_name_in_variable(name: &Text, problems: &mut ComposeProblems) {
    if let Some(known) = name.known_str()
        && normalise_project_name(known) != known
    {
        problems.refuse(name.span(), None, format!("`{known}` is not a valid project name"));
    }
}

/// Returns the last top-level `name` in the project's files that is not empty, with its variables replaced.
fn read_top_level_name(
    file_cache: &mut ComposeFileCache<'_>,
    view: ProjectView,
    spec: &ProjectSpec,
    variables: &mut ComposeVariables,
) -> Option<Text> {
    let mut name = None;
    let mut any_first_document_has_name = false;
    for file in &spec.files {
        let parsed = file_cache.yaml(*file);
        for (index, root) in parsed.tree.documents().iter().enumerate() {
            let Some(node) = find_name_node(&parsed, *root) else { continue };
            any_first_document_has_name |= index == 0;
            name = parsed.tree.text(node);
            if name.as_ref().is_some_and(|name| name.as_str().contains('$')) {
                name = interpolate_name(&parsed, node, view, spec, variables);
            }
        }
    }

    // Compose ignores a name such as `...`, unless the first document of a file has a `name` (`cli/options.go`, `prepare`).
    name.filter(|name| any_first_document_has_name || !normalise_project_name(name.as_str()).is_empty())
}

/// Returns the value of `name` in the document at `root`, unless it is missing or empty.
fn find_name_node(parsed: &ParsedComposeFile, root: NodeId) -> Option<NodeId> {
    let tree = &parsed.tree;
    let node = match tree.get(root, "name") {
        Some(entry) if tree.scalar_type(entry.value) != Some(ScalarType::Null) => entry.value,
        // Compose reads the name before it applies tags, so `name: !reset app` still names the project.
        _ => parsed
            .reset_entries_of(root)
            .find(|(key, _)| tree.str(*key) == Some("name"))
            .map(|(_, value)| value)?,
    };
    if tree.str(node)?.is_empty() { None } else { Some(node) }
}

/// Returns the string at `node` with its variables replaced. Leaves `variables` as they were.
fn interpolate_name(
    parsed: &Rc<ParsedComposeFile>,
    node: NodeId,
    view: ProjectView,
    spec: &ProjectSpec,
    variables: &mut ComposeVariables,
) -> Option<Text> {
    // A scope owns its variables, so they are moved into it and back out.
    let scope =
        InterpolationScope { folder: spec.folder.clone(), variables: Rc::new(std::mem::take(variables)) };
    let values = InterpolatedFile { file: Rc::clone(parsed), scope: Rc::new(scope), view };
    let name = values.string(node);
    if let Ok(scope) = Rc::try_unwrap(values.scope)
        && let Ok(returned_variables) = Rc::try_unwrap(scope.variables)
    {
        *variables = returned_variables;
    }
    name
}

/// Returns the project name for a top-level `name`, and reports if nothing is left of it.
fn normalise_top_level_name(written: &Text, problems: &mut ComposeProblems) -> Text {
    if written.slice().has_hole() {
        return Text::hole(written.place());
    }

    let normalised = normalise_project_name(written.as_str());
    if normalised.is_empty() {
        problems.refuse(written.place(), None, "`name` has no character that is allowed in a project name");
    }
    if normalised == written.as_str() { written.clone() } else { Text::decoded(normalised, written.place()) }
}

/// Returns the project name that Compose derives from `folder`, with the location `span`.
fn default_name(folder: &str, span: Span, view: ProjectView, problems: &mut ComposeProblems) -> Text {
    let folder_name = path::file_name(folder);
    // The folder's name is unknown if the path of the working directory was not given.
    if matches!(folder_name, "" | "." | "..") {
        return Text::hole(span);
    }

    let name = normalise_project_name(folder_name);
    // The rules accept this, because the user may start the project with `-p` or `COMPOSE_PROJECT_NAME`.
    if name.is_empty() && view == ProjectView::Compose {
        let message =
            "there is no `name`, and the folder's name has no character that is allowed in a project name";
        problems.refuse(span, None, message);
    }
    Text::decoded(name, span)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn normalises_names() {
        assert_eq!(normalise_project_name("_My.App"), "myapp");
        assert_eq!(normalise_project_name("kafka-1"), "kafka-1");
        assert_eq!(normalise_project_name("..."), "");
    }
}
