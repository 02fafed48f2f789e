//! Reads the configuration files that are mounted into the container of a known program, such as Kafdrop or Logstash, and checks
//! the syntax of its YAML file.

use super::view::ContainerView;
use crate::shared::prelude::*;
use crate::shared::programs::settings_files;
use kraftlint_knowledge::neighbour::{KnownProgram, packed};
use kraftlint_reading::yaml::YamlProblem;

/// Adds the settings in the program's mounted files. Returns `false` if a mount that may have such a file could not be read.
pub(super) fn add_mounted_settings(
    reader: &mut Reader<'_>,
    container: &ContainerView<'_>,
    program: &KnownProgram,
    settings: &mut KafkaSettings,
) -> bool {
    let mut has_read_all = true;
    for mount in container.mounts() {
        let target = mount.target.as_str().trim_end_matches('/');
        let is_config_file = program.file_extensions.iter().any(|extension| target.ends_with(extension));
        let files_below: Vec<&str> = program
            .config_paths
            .iter()
            .copied()
            .filter(|file| path::is_below(file, target) && *file != target)
            .collect();
        if !is_config_file && files_below.is_empty() {
            continue;
        }

        match &mount.source {
            MountSource::Bind(_, Some(source)) => {
                let files = if is_config_file {
                    vec![source.clone()]
                } else {
                    host_paths(reader, source, target, &files_below)
                };
                has_read_all &= add_host_files(reader, &files, settings);
            }
            // Inline YAML is only parsed if its whole text is known.
            MountSource::Content(text)
                if !settings_files::is_read_as_yaml(target) || text.known_str().is_some() =>
            {
                settings.extend(settings_files::parse_embedded_file(target, text));
            }
            _ => has_read_all = false,
        }
    }
    has_read_all
}

/// Returns the host paths of the container's `files`, if the host folder `source` is mounted at `target`.
fn host_paths(reader: &Reader<'_>, source: &str, target: &str, files: &[&str]) -> Vec<String> {
    let mut paths = Vec::new();
    for relative in files.iter().filter_map(|file| file.strip_prefix(target)) {
        paths.extend(expand_wildcard(reader, path::join(source, relative.trim_start_matches('/'))));
    }
    paths
}

/// Returns the files that match a pattern such as `pipeline/*.conf`, or the path itself if it has no wildcard.
fn expand_wildcard(reader: &Reader<'_>, pattern: String) -> Vec<String> {
    let Some((folder, suffix)) = pattern.split_once("/*") else { return vec![pattern] };
    let mut files = reader.files.listed(&|name| name.ends_with(suffix));
    files.retain(|file| path::parent(file) == folder);
    files
}

/// Adds the settings in `files`. Returns `true` if at least one of the files could be read.
fn add_host_files(reader: &mut Reader<'_>, files: &[String], settings: &mut KafkaSettings) -> bool {
    let mut has_read_any = false;
    for file in files {
        if let Some(file_settings) = settings_files::read(reader, file) {
            settings.extend(file_settings);
            has_read_any = true;
        }
    }
    has_read_any
}

/// Adds the settings in the file that Kafdrop's `kafka.properties.file` names. Returns `false` if it names a file that is not available.
pub(super) fn add_kafdrop_settings(
    reader: &mut Reader<'_>,
    container: &ContainerView<'_>,
    settings: &mut KafkaSettings,
) -> bool {
    let Some(path_setting) = settings.get("kafka.properties.file").cloned() else { return true };
    let Some(content) = container.read_file(reader, path_setting.value.as_str()) else { return false };

    let whole_file = Setting { mapped_key: Some("kafka.properties".into()), value: content, ..path_setting };
    let is_base64 = false;
    settings.extend(packed::settings(&whole_file, is_base64));
    true
}

/// Returns the location and message of the first syntax error in the YAML file that is mounted where the program looks for it.
pub(super) fn find_syntax_error(
    reader: &mut Reader<'_>,
    container: &ContainerView<'_>,
    program: &KnownProgram,
) -> Option<(Span, String)> {
    let is_yaml_config = |target: &str| program.config_paths.contains(&target) && by_name::is_yaml(target);
    let source =
        container.mounts().find(|mount| is_yaml_config(mount.target.as_str()))?.source_in_project()?;
    let file = reader.open(source).ok()?;
    let tree = reader.yaml(file);
    if let Some(invalid) = reader.sources.file(tree.file()).content().first_invalid_byte() {
        return Some((Span::new(tree.file(), invalid), "this is not UTF-8 text".to_owned()));
    }

    // Some programs fill in placeholders before they parse the file.
    if reader.code_contains(tree.file(), &["{{", "{%", "${"]) {
        return None;
    }
    tree.problems().iter().find_map(|problem| match problem {
        YamlProblem::Syntax { message, .. } => Some((tree.problem_span(problem), message.clone())),
        _ => None,
    })
}
