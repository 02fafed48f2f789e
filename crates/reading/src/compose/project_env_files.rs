//! Reads the variables with which a project is interpolated: those of `--env`, and those of `.env` or the env files that replace it.

use std::rc::Rc;

use super::file_cache::{ComposeFileCache, EnvFileFormat, ParsedExample};
use super::options::{Options, ProjectSpec, ProjectView};
use super::problem::{ComposeProblem, ComposeProblems};
use super::variables::ComposeVariables;
use crate::source::{FileId, ReadError, Span, path};
use crate::text::{Text, ValueEncoding};
use crate::{by_name, dotenv};

const DISABLE_ENV_FILE_VARIABLE: &str = "COMPOSE_DISABLE_ENV_FILE";

/// The variables of a project, before its compose files are read.
#[derive(Debug)]
pub(super) struct ProjectVariables {
    pub(super) variables: Rc<ComposeVariables>,
    /// The env files that were read.
    pub(super) files: Vec<FileId>,
    /// The problems in the env files.
    pub(super) problems: ComposeProblems,
}

/// Reads the variables of the project that `spec` describes. The result does not depend on its compose files.
pub(super) fn read_project_variables(
    file_cache: &mut ComposeFileCache<'_>,
    options: &Options,
    view: ProjectView,
    spec: &ProjectSpec,
) -> ProjectVariables {
    let mut shell_variables = variables_from_env_option(file_cache, options);
    for (name, value) in &spec.shell_variables {
        shell_variables.set(name.as_str(), value.clone());
    }
    let selection = select_env_files(options, spec, &shell_variables);

    let mut reader = ProjectEnvReader {
        file_cache,
        view,
        variables: ComposeVariables::inside(Rc::new(shell_variables)),
        files: Vec::new(),
        problems: ComposeProblems::default(),
    };

    // The `.env` of the folder in which Compose runs takes precedence over that of the project.
    if matches!(selection, EnvFileSelection::Default | EnvFileSelection::SkipProjectDotenv)
        && let Some(start_folder) = &spec.start_folder
        && *start_folder != spec.folder
    {
        // A missing or unreadable file is ignored here.
        let _ = reader.read_file(&path::join(start_folder, ".env"));
        if reader.discard_if_disabled() {
            return reader.finish();
        }
        reader.variables = ComposeVariables::inside(Rc::new(reader.variables));
    }

    let is_explicit = matches!(selection, EnvFileSelection::Explicit(_));
    match selection {
        EnvFileSelection::Explicit(paths) => reader.read_explicit_files(paths),
        EnvFileSelection::Default => reader.read_default_file(&spec.folder),
        EnvFileSelection::Disabled | EnvFileSelection::SkipProjectDotenv => {}
    }
    reader.variables.names_with_unknown_value.extend(spec.unknown_variables.iter().cloned());
    if !is_explicit {
        reader.discard_if_disabled();
    }
    reader.finish()
}

/// Which env files Compose reads for a project.
enum EnvFileSelection {
    /// No files, because the shell sets `COMPOSE_DISABLE_ENV_FILE`.
    Disabled,
    /// The files of `--env-file` or `COMPOSE_ENV_FILES`, which must exist.
    Explicit(Vec<String>),
    /// The project's `.env` is not read, as with `docker stack deploy`.
    SkipProjectDotenv,
    /// The project's `.env`, which may be missing.
    Default,
}

fn select_env_files(
    options: &Options,
    spec: &ProjectSpec,
    shell_variables: &ComposeVariables,
) -> EnvFileSelection {
    if matches!(shell_variables.known_value(DISABLE_ENV_FILE_VARIABLE), Some("1" | "true" | "TRUE")) {
        return EnvFileSelection::Disabled;
    }
    if let Some(paths) = [&spec.env_files, &options.env_files].into_iter().find(|paths| !paths.is_empty()) {
        return EnvFileSelection::Explicit(paths.iter().map(|file| path::normalise(file)).collect());
    }
    if spec.skips_dotenv {
        return EnvFileSelection::SkipProjectDotenv;
    }
    match shell_variables.known_value("COMPOSE_ENV_FILES") {
        None | Some("") => EnvFileSelection::Default,
        Some(paths) => EnvFileSelection::Explicit(paths.split(',').map(path::normalise).collect()),
    }
}

/// Collects the variables of a project, one env file at a time.
struct ProjectEnvReader<'r, 'a> {
    file_cache: &'r mut ComposeFileCache<'a>,
    view: ProjectView,
    variables: ComposeVariables,
    files: Vec<FileId>,
    problems: ComposeProblems,
}

impl ProjectEnvReader<'_, '_> {
    fn read_file(&mut self, path: &str) -> Result<(), ReadError> {
        let file =
            read_project_env_file(self.file_cache, &mut self.problems, self.view, path, &mut self.variables)?;
        self.files.push(file);
        Ok(())
    }

    fn read_explicit_files(&mut self, paths: Vec<String>) {
        for path in paths {
            if let Err(reason) = self.read_file(&path) {
                self.report_unreadable(path, reason);
            }
        }
    }

    /// Reads the `.env` of `folder` or, if there is none, its example.
    fn read_default_file(&mut self, folder: &str) {
        let path = path::child(folder, ".env");
        match self.read_file(&path) {
            Ok(()) => {}
            // Compose also ignores a directory called `.env`.
            Err(ReadError::Missing | ReadError::Directory) => {
                if let Some(example) =
                    self.file_cache.example_for(&path).filter(|example| !example.usage.is_partial)
                {
                    self.read_example(example);
                }
            }
            Err(reason) => self.report_unreadable(path, reason),
        }
    }

    fn read_example(&mut self, ParsedExample { file, dotenv: mut parsed, usage }: ParsedExample<'_>) {
        self.files.push(file);
        parsed.entries.retain(|entry| !usage.unset.contains(entry.key.as_str()));

        let variables = &mut self.variables;
        let outer = variables.outer();
        let resolved = dotenv::resolve(
            &parsed,
            &|name| outer.lookup(name),
            &|name| variables.lookup(name),
            self.view.unset_replacement(),
        );
        for (name, value) in resolved.variables {
            if let Some(value) = value {
                variables.set(name.as_str(), value);
            }
        }
    }

    fn report_unreadable(&mut self, path: String, reason: ReadError) {
        self.variables.set_incomplete();
        self.problems.list.push(ComposeProblem::Unreadable { referenced_at: None, path, reason });
    }

    /// If `COMPOSE_DISABLE_ENV_FILE` is true, discards the variables that were just read, except for `COMPOSE_*`, and returns `true`.
    ///
    /// A `.env` can disable itself, because Compose applies its `COMPOSE_*` variables before anything else
    /// (docker compose `cmd/compose/compose.go`, `setEnvWithDotEnv`).
    fn discard_if_disabled(&mut self) -> bool {
        let is_disabled = self.variables.known_value(DISABLE_ENV_FILE_VARIABLE).is_some_and(is_true_for_go);
        if is_disabled {
            self.variables.retain(|name| name.starts_with("COMPOSE_"));
        }
        is_disabled
    }

    fn finish(self) -> ProjectVariables {
        ProjectVariables { variables: Rc::new(self.variables), files: self.files, problems: self.problems }
    }
}

/// Returns `true` if Go's `strconv.ParseBool` parses `text` as true.
fn is_true_for_go(text: &str) -> bool {
    matches!(text, "1" | "t" | "T" | "true" | "TRUE" | "True")
}

/// Returns the variables of `--env K=V`. They are added to the sources as a file called `--env`, so that a label can point to them.
fn variables_from_env_option(file_cache: &mut ComposeFileCache<'_>, options: &Options) -> ComposeVariables {
    let mut variables = ComposeVariables::default();
    if options.env.is_empty() {
        return variables;
    }

    let mut content = String::new();
    let mut value_ranges = Vec::new();
    for (name, value) in &options.env {
        let value_start = content.len() + name.len() + "=".len();
        content.push_str(&format!("{name}={value}\n"));
        value_ranges.push(value_start..value_start + value.len());
    }

    let sources = &mut *file_cache.sources;
    let file = sources.find("--env").unwrap_or_else(|| sources.add("--env", content.into_bytes()));
    for ((name, value), range) in options.env.iter().zip(value_ranges) {
        variables.set(name, Text::literal(value.clone(), Span::new(file, range), ValueEncoding::default()));
    }
    variables
}

/// Reads the env file at `path` into `variables`, where it overrides the files read before it (compose-go `dotenv/env.go`).
pub(super) fn read_project_env_file(
    file_cache: &mut ComposeFileCache<'_>,
    problems: &mut ComposeProblems,
    view: ProjectView,
    path: &str,
    variables: &mut ComposeVariables,
) -> Result<FileId, ReadError> {
    let file = file_cache.open(path)?;
    file_cache.record_use(file, ".env");
    variables.has_env_file = true;

    // A file such as `env.sh` is sourced by a shell, so it may have commands between its assignments.
    let parsed = if by_name::has_sh_extension(path) {
        dotenv::parse_sourced(file, file_cache.sources.file(file).content()).into()
    } else {
        file_cache.dotenv(file, EnvFileFormat::Dotenv)
    };
    problems.add_dotenv(&parsed);

    let outer = variables.outer();
    let (resolved, gap) = dotenv::resolve_within_limit(
        &parsed,
        &|name| outer.lookup(name),
        &|name| variables.lookup(name),
        view.unset_replacement(),
    );
    problems.add_gap(gap);
    let has_env_file = true;
    problems.add_interpolation(&resolved.problems, ".env", None, has_env_file);

    for (name, value) in resolved.variables {
        if let Some(value) = value {
            variables.set(name.as_str(), value);
        }
    }
    Ok(file)
}
