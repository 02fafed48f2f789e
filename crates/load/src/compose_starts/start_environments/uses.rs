//! Finds the shell variables that Compose uses for a project, and the lines that refer to them.

use std::sync::Arc;

use crate::shared::prelude::*;
use crate::shared::search::variable_references::find_compose_references;
use crate::shared::shell::resolved::exports::is_shell_variable_name;
use kraftlint_model::compose::start_environment::VariableUse;

/// The variables that tell Compose which Docker daemon to use.
const DOCKER_VARIABLES: [&str; 4] =
    ["DOCKER_CERT_PATH", "DOCKER_CONTEXT", "DOCKER_HOST", "DOCKER_TLS_VERIFY"];

/// The variables that the files of a project interpolate or pass on to a container, each with its references.
pub(super) struct UsedVariables(HashMap<String, Arc<[VariableUse]>>);

impl UsedVariables {
    pub(super) fn find(sources: &Sources, project: &Deployment) -> UsedVariables {
        let mut uses_by_name: HashMap<String, Vec<VariableUse>> = HashMap::default();
        for file in interpolated_files(project) {
            add_references(sources, file, &mut uses_by_name);
        }
        for name in project.processes.iter().flat_map(variable_names) {
            if is_written_without_value(sources, name) {
                uses_by_name.entry(name.to_string()).or_default();
            }
        }
        UsedVariables(uses_by_name.into_iter().map(|(name, uses)| (name, uses.into())).collect())
    }

    /// Returns the references to the variable `name`, or `None` if Compose does not use it.
    ///
    /// The list is empty for a variable that is only passed on, or that configures Compose itself.
    pub(super) fn uses_of(&self, name: &str) -> Option<Arc<[VariableUse]>> {
        if let Some(uses) = self.0.get(name) {
            return Some(Arc::clone(uses));
        }
        let configures_compose = name.starts_with("COMPOSE_") || DOCKER_VARIABLES.contains(&name);
        configures_compose.then(Arc::default)
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

/// Returns the files in which Compose interpolates variables, including those behind `include`, `extends` and `env_file`.
fn interpolated_files(project: &Deployment) -> Vec<FileId> {
    let mut files = [project.files.as_slice(), project.env_files.as_slice()].concat();
    for process in &project.processes {
        let targets = process.mounts.iter().map(|mount| &mount.target);
        files.push(process.file);
        files.extend(
            variable_names(process).chain(targets).chain(&process.image).map(|text| text.place().file),
        );
    }
    distinct(files)
}

/// Returns the variable names in a container's `environment`, in its env files, and in the `args` of its build.
fn variable_names(process: &Process) -> impl Iterator<Item = &Text> {
    let arguments = process.build.iter().flat_map(|build| &build.args).map(|(name, _)| name);
    process.environment.iter().map(|variable| &variable.name).chain(arguments)
}

/// Returns `true` if no value follows `name`, as in `environment: [NAME]` or `NAME: null`. The value then comes from the shell.
fn is_written_without_value(sources: &Sources, name: &Text) -> bool {
    let span = name.span();
    let rest = sources.file(span.file).bytes().get(span.range().end..).unwrap_or_default();
    let start = rest.iter().position(|byte| !b"\"': \t".contains(byte)).unwrap_or(rest.len());
    match rest.get(start..).unwrap_or_default() {
        // The file, line or flow entry ends here, or a comment or YAML's null `~` follows.
        [] | [b'\r' | b'\n' | b',' | b']' | b'}' | b'#' | b'~', ..] => true,
        value => value.starts_with(b"null"),
    }
}

/// Adds each `$NAME` and `${NAME}` in `file` to `uses_by_name`. Comment lines and repeated lines are skipped.
///
/// The variable in a line `environment: NAME` is added too, but without a reference.
fn add_references(sources: &Sources, file: FileId, uses_by_name: &mut HashMap<String, Vec<VariableUse>>) {
    let mut seen_contexts = HashSet::default();
    let mut previous_line = "";
    for line in sources.file(file).as_str().lines().filter(|line| !line.trim_start().starts_with('#')) {
        let line_above = std::mem::replace(&mut previous_line, line);
        // In a top-level secret or config, `environment: NAME` takes the content from a variable.
        if let Some(name) =
            line.trim().strip_prefix("environment: ").filter(|name| is_shell_variable_name(name))
        {
            uses_by_name.entry(name.to_owned()).or_default();
        }

        let Some((before_reference, _)) = line.split_once('$') else { continue };
        // A list item such as `- ${PORT}:9092` has no key, so the line above is included.
        let has_key = before_reference.contains([':', '=']);
        let context: Arc<str> = if has_key { line.into() } else { format!("{line_above}\n{line}").into() };
        // The nodes of a project repeat most lines.
        if !seen_contexts.insert(Arc::clone(&context)) {
            continue;
        }

        let line_start = context.len() - line.len();
        for (name, range) in find_compose_references(line) {
            let reference = line_start + range.start..line_start + range.end;
            uses_by_name
                .entry(name.to_owned())
                .or_default()
                .push(VariableUse { context: Arc::clone(&context), reference });
        }
    }
}
