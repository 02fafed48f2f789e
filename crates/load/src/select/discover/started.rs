//! Finds the files with which a command starts Kafka or Compose, if their names do not show their format: `server.prod`.

use crate::shared::prelude::*;
use crate::shared::properties::owner;
use crate::shared::search::kafka_signs::contains_outside_comments;
use kraftlint_reading::compose::{CommandLine, parse_stack_deploy};
use kraftlint_reading::properties;
use kraftlint_reading::source::role_of;
use kraftlint_reading::text::{HOLE, Holes as _, matches_with_holes};

/// A step of a pipeline that contains none of these starts neither Kafka nor Compose with a named file.
const START_KEYWORDS: [&str; 6] =
    ["kafka-server-start", "kafka-storage", "compose -", "compose \\", "COMPOSE_FILE", "stack deploy"];

/// Returns the path and the role of each such file that a command in the `candidates` names.
///
/// Only file names are compared, because a command often has the path on its host. The content must fit the command, too.
pub(super) fn find(reader: &Reader<'_>, candidates: &[(Candidate, FileId)]) -> Vec<(String, Role)> {
    let mut names = Vec::new();
    for (candidate, file) in candidates {
        let scripts = match candidate.role {
            Role::Script => vec![reader.script(*file)],
            role => reader.scripts_mentioning(role, *file, &START_KEYWORDS),
        };
        names.extend(scripts.iter().flat_map(|script| started_file_names(script)));
    }
    // `-f "$FILE"` would match every file.
    names.retain(|name| needs_role(name) && !name.starts_with(HOLE));
    if names.is_empty() {
        return Vec::new();
    }

    let (patterns, names): (HashSet<String>, HashSet<String>) =
        names.into_iter().partition(|name| name.has_hole());
    let matches_pattern = |name: &str| {
        patterns.iter().any(|pattern| matches_with_holes(pattern, name))
            && !by_name::is_sample_backup_or_note(name)
            && !by_name::is_template(name)
            && !by_name::is_prose_code_or_asset(name)
    };
    let paths =
        reader.files.listed(&|name| names.contains(name) || (matches_pattern(name) && needs_role(name)));
    paths.into_iter().filter_map(|path| role_by_content(reader, &path).map(|role| (path, role))).collect()
}

fn needs_role(name: &str) -> bool {
    matches!(role_of(name), None | Some(Role::Lookalike))
}

/// Returns the names of the files that `script` passes to `kafka-server-start`, `kafka-storage format` or Compose. They may have holes.
fn started_file_names(script: &Script) -> Vec<String> {
    let mut configs = Vec::from_iter(script.server_starts().into_iter().filter_map(|start| start.config));
    configs.extend(script.format_calls().into_iter().filter_map(|format| format.config));

    let mut paths = Vec::from_iter(configs.iter().map(Text::as_str));
    for command in &script.commands {
        let words = Vec::from_iter(command.texts());
        // Options may precede `compose`, as in `docker --context prod compose`.
        let compose = (0..words.len()).find_map(|first| CommandLine::parse(words.get(first..)?));
        if let Some(line) = compose.or_else(|| parse_stack_deploy(&words)) {
            paths.extend(line.files());
        }
        let file_lists = command.assignments.iter().filter(|(name, _)| name.as_str() == "COMPOSE_FILE");
        paths.extend(file_lists.flat_map(|(_, list)| list.as_str().split(':')));
    }
    paths.into_iter().map(|path| path::file_name(path).to_owned()).collect()
}

/// Returns the role of a file with a server's settings or with Compose services, and `None` for any other file.
fn role_by_content(reader: &Reader<'_>, path: &str) -> Option<Role> {
    let content = reader.content(path).ok()?;
    if ["services:", "\"services\""].iter().any(|key| contains_outside_comments(content.bytes(), key)) {
        return Some(Role::Yaml);
    }
    owner::is_server(&properties::parse_file(FileId(0), &content)).then_some(Role::Properties)
}
