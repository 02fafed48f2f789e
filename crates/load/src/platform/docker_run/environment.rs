//! Completes the variables of a `docker run` from its `--env-file` options and from the exports of its script.

use crate::shared::prelude::*;
use crate::shared::shell::resolved::stays_in_folder;
use kraftlint_knowledge::script::DockerRun;
use kraftlint_reading::container::env_file_option;
use kraftlint_reading::source::without_byte_order_mark;

/// Returns `true` if `script` stays in its folder, never writes `env_file`, and only names it in commands that have `--env-file`.
pub(super) fn is_used_unchanged(script: &Script, env_file: &Text) -> bool {
    let is_env_file = |word: &str| path::file_name(word) == path::file_name(env_file.as_str());
    let may_change_file = |command: &Command| {
        let has_env_file_option = command.texts().any(|word| word.starts_with("--env-file"));
        let writes_file = command.writes.iter().map(Text::as_str).any(is_env_file);
        writes_file || (!has_env_file_option && command.texts().any(is_env_file))
    };
    stays_in_folder(script) && !script.commands.iter().any(may_change_file)
}

/// Replaces the `--env-file` options of `run` with the variables in those files, if all of them can be read.
///
/// Docker takes each line literally, and `--env` overrides it. The files are logged as used, and their names move to `run.other_options`.
pub(super) fn inline_env_files(reader: &mut Reader<'_>, folder: &str, run: &mut DockerRun) {
    if run.env_files.is_empty() {
        return;
    }
    let mut contents = Vec::new();
    for name in &run.env_files {
        let Some(content) = name.known_str().and_then(|name| reader.read_text(&path::join(folder, name)))
        else {
            return;
        };
        contents.push(content);
    }

    let mut entries = Vec::new();
    for content in &contents {
        for line in content.slice().split(b'\n').map(trim_line) {
            if line.as_str().starts_with('#') {
                reader.log.comments.push(line.span());
            } else if !line.is_empty() {
                entries.push(line.to_text());
            }
        }
        reader.log.note(reader.sources.name(content.file()), true, "variables for docker run");
    }
    entries.append(&mut run.env);
    keep_last_of_each_name(&mut entries);

    run.env = entries;
    run.other_options.extend(run.env_files.iter().map(|name| env_file_option(name, folder)));
    run.env_files = Vec::new();
}

/// Removes a byte order mark, the indentation and the trailing `\r` from a line of an env file.
fn trim_line(line: Slice<'_>) -> Slice<'_> {
    let text = line.as_str();
    let start = text.len() - without_byte_order_mark(text).trim_start_matches([' ', '\t']).len();
    line.range(start..text.trim_end_matches('\r').len())
}

/// Removes each `NAME=value` that a later entry overrides.
fn keep_last_of_each_name(entries: &mut Vec<Text>) {
    let mut seen_names = HashSet::default();
    entries.reverse();
    entries.retain(|entry| seen_names.insert(entry.as_str().split('=').next().map(str::to_owned)));
    entries.reverse();
}

/// Turns each `-e NAME` into `-e NAME=value`, if the script's only assignment to `NAME` is an unconditional `export`.
pub(super) fn fill_in_exported_values(script: &Script, run: &mut DockerRun) {
    for entry in run.env.iter_mut().filter(|entry| !entry.as_str().contains('=')) {
        if let Some(value) = exported_value(script, entry.as_str()) {
            entry.push_decoded("=", entry.span());
            entry.push_with_encoding(value.slice(), |encoding| encoding);
        }
    }
}

/// Returns the value of `variable`, if `script` assigns it exactly once, in an unconditional `export`.
fn exported_value<'s>(script: &'s Script, variable: &str) -> Option<&'s Text> {
    let mut exported = None;
    for command in &script.commands {
        for (_, value) in command.assignments.iter().filter(|(name, _)| name.as_str() == variable) {
            if exported.is_some() || !command.is_export || command.is_conditional {
                return None;
            }
            exported = Some(value);
        }
    }
    exported
}
