//! Finds the inputs of scripts that run `envsubst`: templates of compose files, and shell files that set variables.

use super::targets::TargetEnvFile;
use crate::platform::compose::StartedProject;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;
use kraftlint_reading::compose::{self, ComposeProject};
use kraftlint_reading::dotenv;

/// Returns the scripts that mention `envsubst`.
pub(super) fn envsubst_scripts(reader: &Reader<'_>, candidates: &[(Candidate, FileId)]) -> Vec<FileId> {
    let scripts = candidates.iter().filter(|(candidate, _)| candidate.role == Role::Script);
    scripts.map(|(_, file)| *file).filter(|file| reader.script_mentions(*file, &["envsubst"])).collect()
}

/// Returns the shell files that only set variables, and are in or below the working folder of one of the `scripts`.
pub(super) fn env_files(
    reader: &Reader<'_>,
    candidates: &[(Candidate, FileId)],
    scripts: &[FileId],
) -> Vec<TargetEnvFile> {
    let script_folders: HashSet<&str> =
        scripts.iter().map(|file| working_folder(reader.sources.name(*file))).collect();

    let mut env_files = Vec::new();
    for (Candidate { path, .. }, file) in candidates {
        let is_near = by_name::has_sh_extension(path)
            && path::folders_above(path).any(|folder| script_folders.contains(folder));
        if !is_near || by_name::is_sample(path) {
            continue;
        }
        if let Some(variables) = assigned_variables(reader.sources.file(*file).bytes()) {
            env_files.push(TargetEnvFile { path: path.clone(), variables });
        }
    }
    env_files
}

/// Returns the variables that a shell file sets, or `None` if it does more than to set variables and shell options and print messages.
fn assigned_variables(shell_file: &[u8]) -> Option<Vec<String>> {
    let mut names = Vec::new();
    for line in kafka_signs::lines(shell_file) {
        // `echo done` is a message, but `echo A=1 > .env` writes a file.
        if dotenv::changes_no_variable(line.text.as_bytes()) && !line.text.contains('>') {
            continue;
        }
        names.push(assigned_variable(line)?);
    }
    Some(names)
}

/// Returns the variable that a line of shell sets, if the line would mean the same in an env file.
fn assigned_variable(line: kafka_signs::StrippedLine<'_>) -> Option<String> {
    let (name, value) = line.text.trim_start_matches("export ").split_once('=')?;
    let is_name = name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_');
    let is_one_word = !value.contains(' ') || value.starts_with(['"', '\'']);
    let has_shell_syntax = value.contains(['(', '`', ';', '\\']);
    (is_name && is_one_word && !has_shell_syntax).then(|| name.to_owned())
}

/// Reads the compose templates, such as `compose.yml.tpl`, that the `scripts` name and that are not part of the `projects` yet.
pub(super) fn compose_templates(
    reader: &mut Reader<'_>,
    projects: &[StartedProject],
    scripts: &[FileId],
) -> Vec<ComposeProject> {
    if scripts.is_empty() {
        return Vec::new();
    }
    let project_files: HashSet<FileId> =
        projects.iter().flat_map(|started| started.project.files.iter().copied()).collect();
    let mut scripts_by_folder: HashMap<String, Vec<FileId>> = HashMap::default();
    for file in scripts {
        scripts_by_folder
            .entry(working_folder(reader.sources.name(*file)).to_owned())
            .or_default()
            .push(*file);
    }

    let mut templates = Vec::new();
    for name in reader.files.listed(&has_template_extension) {
        let mut nearby_scripts =
            path::folders_above(&name).filter_map(|folder| scripts_by_folder.get(folder)).flatten();
        let is_named = nearby_scripts.any(|script| reader.code_contains(*script, &[path::file_name(&name)]));
        if !is_named || reader.files.is_ignored(&name) {
            continue;
        }

        let Ok(file) = reader.open(&name) else { continue };
        let is_compose =
            kafka_signs::lines(reader.sources.file(file).bytes()).any(|line| line.text == "services:");
        if is_compose && !project_files.contains(&file) {
            let (options, folder) = (reader.options.compose, path::parent(&name));
            templates.push(compose::read_host_project(
                reader.files,
                &mut reader.sources,
                options,
                folder,
                &[file],
                &[],
            ));
        }
    }
    templates
}

fn has_template_extension(name: &str) -> bool {
    ends_with_any(name, &[".tpl", ".tmpl", ".template", ".in", ".envsubst"])
}

/// Returns the folder whose files `script` works with: its own, or the parent of a folder such as `scripts/`.
fn working_folder(script: &str) -> &str {
    kraftlint_model::files::folders::setup(script, |_| true)
}
