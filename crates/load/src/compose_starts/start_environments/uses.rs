//! Which of the shell's variables Compose uses for a project, and where.

use std::sync::Arc;

use crate::shared::prelude::*;
use crate::shared::search::variable_references::variables_in;
use crate::shared::shell::resolved::exports::is_name;
use kraftlint_model::compose::start_environment::VariableUse;

/// With these, Compose finds the Docker that runs the project.
const OF_DOCKER: [&str; 4] = ["DOCKER_CERT_PATH", "DOCKER_CONTEXT", "DOCKER_HOST", "DOCKER_TLS_VERIFY"];

/// The variables that the files of a project fill in or pass on to a container.
pub(super) struct UsedVariables(HashMap<String, Arc<[VariableUse]>>);

impl UsedVariables {
    pub(super) fn find(sources: &Sources, project: &Deployment) -> UsedVariables {
        let mut found: HashMap<String, Vec<VariableUse>> = HashMap::default();
        for file in files_of(project) {
            add_references(sources, file, &mut found);
        }
        for name in project.processes.iter().flat_map(variable_names) {
            if has_no_value(sources, name) {
                found.entry(name.to_string()).or_default();
            }
        }
        UsedVariables(found.into_iter().map(|(name, uses)| (name, uses.into())).collect())
    }

    /// Where the files fill in a variable; `None` if Compose has no use for it.
    pub(super) fn places(&self, name: &str) -> Option<Arc<[VariableUse]>> {
        let is_for_compose = name.starts_with("COMPOSE_") || OF_DOCKER.contains(&name);
        self.0.get(name).cloned().or_else(|| is_for_compose.then(Arc::default))
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

/// The files in which Compose fills in variables, also those behind `include`, `extends` and `env_file`.
fn files_of(project: &Deployment) -> Vec<FileId> {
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

/// The names in `environment`, in its env files, and in the `args` of its build.
fn variable_names(process: &Process) -> impl Iterator<Item = &Text> {
    let arguments = process.build.iter().flat_map(|build| &build.args).map(|(name, _)| name);
    process.environment.iter().map(|variable| &variable.name).chain(arguments)
}

/// Is it written as in `environment: [NAME]`? Then it gets its value from the shell.
fn has_no_value(sources: &Sources, name: &Text) -> bool {
    let span = name.span();
    let rest = sources.file(span.file).bytes().get(span.range().end..).unwrap_or_default();
    let start = rest.iter().position(|byte| !b"\"': \t".contains(byte)).unwrap_or(rest.len());
    match rest.get(start..).unwrap_or_default() {
        [] | [b'\r' | b'\n' | b',' | b']' | b'}' | b'#' | b'~', ..] => true,
        value => value.starts_with(b"null"),
    }
}

fn add_references(sources: &Sources, file: FileId, found: &mut HashMap<String, Vec<VariableUse>>) {
    let text = sources.file(file).as_str();
    let (mut seen, mut previous) = (HashSet::default(), "");
    for line in text.lines().filter(|line| !line.trim_start().starts_with('#')) {
        let above = std::mem::replace(&mut previous, line);
        // A secret or a config may come from a variable.
        if let Some(name) = line.trim().strip_prefix("environment: ").filter(|name| is_name(name)) {
            found.entry(name.to_owned()).or_default();
        }

        let Some((lead, _)) = line.split_once('$') else { continue };
        let context: Arc<str> =
            if lead.contains([':', '=']) { line.into() } else { format!("{above}\n{line}").into() };
        // The nodes of a project repeat most lines.
        if !seen.insert(Arc::clone(&context)) {
            continue;
        }
        let start = context.len() - line.len();
        for (name, range) in variables_in(line) {
            let usage = VariableUse {
                context: Arc::clone(&context),
                reference: start + range.start..start + range.end,
            };
            found.entry(name.to_owned()).or_default().push(usage);
        }
    }
}
