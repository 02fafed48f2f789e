//! The env files from which a project's variables come: `.env`, or those that the user names instead.

use crate::by_name;
use std::rc::Rc;

use super::file_cache::ComposeFileCache;
use super::options::{DotenvExample, Options, ProjectSpec, ProjectView};
use super::problem::{ComposeProblem, ComposeProblems};
use super::variables::ComposeVariables;
use crate::dotenv;
use crate::source::{FileId, ReadError, Span, path};
use crate::text::{Text, ValueEncoding};

/// The variables of a project, before its files are read.
#[derive(Debug)]
pub(super) struct ProjectVariables {
    pub(super) variables: Rc<ComposeVariables>,
    /// The env files that were read.
    pub(super) files: Vec<FileId>,
    /// Problems in these files.
    pub(super) problems: ComposeProblems,
}

/// Reads the variables of a project. The compose files of `spec` do not matter.
pub(super) fn of_project(
    store: &mut ComposeFileCache<'_>,
    options: &Options,
    view: ProjectView,
    spec: &ProjectSpec,
) -> ProjectVariables {
    let mut problems = ComposeProblems::default();
    let mut given = given(store, options);
    for (name, value) in &spec.variables {
        given.set(name.as_str(), value.clone());
    }
    let given = Rc::new(given);
    let mut variables = ComposeVariables::inside(Rc::clone(&given));
    let named = [&spec.env_files, &options.env_files].into_iter().find(|f| !f.is_empty());
    let listed = given.known("COMPOSE_ENV_FILES").filter(|s| !s.is_empty());
    let disabled =
        given.known("COMPOSE_DISABLE_ENV_FILE").is_some_and(|v| matches!(v, "1" | "true" | "TRUE"));
    let (asked, files): (bool, Vec<String>) = match (named, listed) {
        _ if disabled => (false, Vec::new()),
        (Some(named), _) => (true, named.iter().map(|f| path::normalise(f)).collect()),
        _ if spec.skips_dotenv => (false, Vec::new()),
        (None, Some(listed)) => (true, listed.split(',').map(path::normalise).collect()),
        (None, None) => (false, vec![path::child(&spec.folder, ".env")]),
    };
    let mut read = Vec::new();
    if let Some(home) = spec.home.as_ref().filter(|home| !asked && !disabled && **home != spec.folder) {
        let file = path::join(home, ".env");
        read.extend(read_one(store, &mut problems, view, &file, &mut variables).ok());
        if variables.known("COMPOSE_DISABLE_ENV_FILE").is_some_and(is_true) {
            variables.keep(|name| name.starts_with("COMPOSE_"));
            return ProjectVariables { variables: Rc::new(variables), files: read, problems };
        }
        variables = ComposeVariables::inside(Rc::new(variables));
    }
    for file in files {
        match read_one(store, &mut problems, view, &file, &mut variables) {
            Ok(id) => read.push(id),
            // Without `--env-file`, the file may be missing, and a directory of that name is ignored.
            Err(ReadError::Missing | ReadError::Directory) if !asked => {
                let example = options.run.dotenv_examples.get(&spec.folder);
                read.extend(example.and_then(|example| read_example(store, view, example, &mut variables)));
            }
            Err(reason) => {
                variables.set_incomplete();
                problems.list.push(ComposeProblem::Unreadable { asked: None, path: file, reason });
            }
        }
    }
    variables.unknown.extend(spec.unknown_variables.iter().cloned());
    // docker compose applies what a `.env` sets for Compose itself before anything else
    // (cmd/compose/compose.go, `setEnvWithDotEnv`), so a `.env` can disable itself.
    if !asked && variables.known("COMPOSE_DISABLE_ENV_FILE").is_some_and(is_true) {
        variables.keep(|name| name.starts_with("COMPOSE_"));
    }
    ProjectVariables { variables: Rc::new(variables), files: read, problems }
}

/// Reads an example into `variables`. Its problems are not reported, because Compose never reads it.
fn read_example(
    store: &mut ComposeFileCache<'_>,
    view: ProjectView,
    example: &DotenvExample,
    variables: &mut ComposeVariables,
) -> Option<FileId> {
    let file = store.open(&example.path).ok()?;
    store.note(file, "example of a missing .env");

    let mut parsed = Rc::unwrap_or_clone(store.dotenv(file, false));
    parsed.entries.retain(|entry| !example.unset.contains(entry.key.as_str()));
    for entry in parsed.entries.iter_mut().filter(|entry| example.unknown.contains(entry.key.as_str())) {
        if let Some(value) = &mut entry.value {
            value.text = Text::hole(value.text.place());
        }
    }

    let outer = variables.outer();
    let resolved = dotenv::resolve(&parsed, &|n| outer.lookup(n), &|n| variables.lookup(n), view.unset());
    for (name, value) in resolved.variables {
        if let Some(value) = value {
            variables.set(name.as_str(), value);
        }
    }
    Some(file)
}

/// Go's `strconv.ParseBool`.
fn is_true(text: &str) -> bool {
    matches!(text, "1" | "t" | "T" | "true" | "TRUE" | "True")
}

/// `--env K=V`. These variables get a file of their own, so that a label can point to them.
fn given(store: &mut ComposeFileCache<'_>, options: &Options) -> ComposeVariables {
    let mut variables = ComposeVariables::default();
    if options.env.is_empty() {
        return variables;
    }
    let mut text = String::new();
    let mut places = Vec::new();
    for (name, value) in &options.env {
        let start = text.len() + name.len() + 1;
        text.push_str(&format!("{name}={value}\n"));
        places.push(start..start + value.len());
    }
    let file = store.sources.find("--env").unwrap_or_else(|| store.sources.add("--env", text.into_bytes()));
    for ((name, value), place) in options.env.iter().zip(places) {
        variables.set(name, Text::literal(value.clone(), Span::new(file, place), ValueEncoding::default()));
    }
    variables
}

/// Reads a `.env` into `variables`. A later file overrides an earlier one (compose-go `dotenv/env.go`).
pub(super) fn read_one(
    store: &mut ComposeFileCache<'_>,
    problems: &mut ComposeProblems,
    view: ProjectView,
    path: &str,
    variables: &mut ComposeVariables,
) -> Result<FileId, ReadError> {
    let file = store.open(path)?;
    store.note(file, ".env");
    variables.has_file = true;
    let dotenv = if by_name::is_sh(path) {
        dotenv::parse_sourced(file, store.sources.file(file).content()).into()
    } else {
        store.dotenv(file, false)
    };
    problems.add_dotenv(&dotenv);
    let outer = variables.outer();
    let (resolved, gap) =
        dotenv::resolve_within_limit(&dotenv, &|n| outer.lookup(n), &|n| variables.lookup(n), view.unset());
    problems.add_gap(gap);
    problems.add_interpolation(&resolved.problems, ".env", None, true);
    for (name, value) in resolved.variables {
        if let Some(value) = value {
            variables.set(name.as_str(), value);
        }
    }
    Ok(file)
}
