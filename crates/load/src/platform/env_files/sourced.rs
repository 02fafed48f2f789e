//! What a script hands to `envsubst`: templates of compose files, and variables in shell files.

use super::targets::TargetEnvFile;
use crate::platform::compose::StartedProject;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;
use kraftlint_reading::compose::{self, ComposeProject};
use kraftlint_reading::dotenv;

/// The scripts that run `envsubst`.
pub(super) fn fillers(reader: &Reader<'_>, candidates: &[(Candidate, FileId)]) -> Vec<FileId> {
    let scripts = candidates.iter().filter(|(candidate, _)| candidate.role == Role::Script);
    scripts.map(|(_, file)| *file).filter(|file| reader.script_mentions(*file, &["envsubst"])).collect()
}

/// The shell files near the `fillers` that only set variables.
pub(super) fn env_files(
    reader: &Reader<'_>,
    candidates: &[(Candidate, FileId)],
    fillers: &[FileId],
) -> Vec<TargetEnvFile> {
    let homes: HashSet<&str> = fillers.iter().map(|file| home(reader.sources.name(*file))).collect();

    let mut found = Vec::new();
    for (Candidate { path, .. }, file) in candidates {
        let is_near = by_name::is_sh(path) && path::folders_above(path).any(|folder| homes.contains(folder));
        if !is_near || by_name::is_sample(path) {
            continue;
        }
        let lines = kafka_signs::lines(reader.sources.file(*file).bytes());
        let lines = lines
            .filter(|line| !dotenv::changes_no_variable(line.text.as_bytes()) || line.text.contains('>'));
        let names: Option<Vec<String>> = lines.map(assigned).collect();
        found.extend(names.map(|names| TargetEnvFile { path: path.clone(), names }));
    }
    found
}

/// The variable that a line sets, if it means the same in an env file.
fn assigned(line: kafka_signs::BareLine<'_>) -> Option<String> {
    let (name, value) = line.text.trim_start_matches("export ").split_once('=')?;
    let is_name = name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_');
    let is_one_word = !value.contains(' ') || value.starts_with(['"', '\'']);
    (is_name && is_one_word && !value.contains(['(', '`', ';', '\\'])).then(|| name.to_owned())
}

/// The files such as `compose.yml.tpl` that the `fillers` name, unless they are among the `known` projects.
pub(super) fn compose_templates(
    reader: &mut Reader<'_>,
    known: &[StartedProject],
    fillers: &[FileId],
) -> Vec<ComposeProject> {
    if fillers.is_empty() {
        return Vec::new();
    }
    let known: HashSet<FileId> = known.iter().flat_map(|one| one.project.files.iter().copied()).collect();
    let mut by_home: HashMap<String, Vec<FileId>> = HashMap::default();
    for file in fillers {
        by_home.entry(home(reader.sources.name(*file)).to_owned()).or_default().push(*file);
    }

    let mut found = Vec::new();
    for name in reader.files.listed(&is_template) {
        let mut near = path::folders_above(&name).filter_map(|folder| by_home.get(folder)).flatten();
        if !near.any(|script| reader.says(*script, &[path::file_name(&name)]))
            || reader.files.is_ignored(&name)
        {
            continue;
        }

        let Ok(file) = reader.open(&name) else { continue };
        let is_compose =
            kafka_signs::lines(reader.sources.file(file).bytes()).any(|line| line.text == "services:");
        if is_compose && !known.contains(&file) {
            let (options, folder) = (reader.options.compose, path::parent(&name));
            found.push(compose::project(reader.files, &mut reader.sources, options, folder, &[file], &[]));
        }
    }
    found
}

fn is_template(name: &str) -> bool {
    ends_with_any(name, &[".tpl", ".tmpl", ".template", ".in", ".envsubst"])
}

/// The folder whose files a script works with.
fn home(script: &str) -> &str {
    kraftlint_model::files::folders::setup(script, |_| true)
}
