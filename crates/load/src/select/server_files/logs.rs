//! Recognises the settings that Kafka or a client logs at startup, when someone has saved them as a property file.

use super::servers::{FileVerdict, ServerFile, ServerFiles};
use crate::select::discover::FoundFiles;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;

/// How `--show-files` describes a saved log.
const DESCRIPTION: &str = "a saved log of settings, which nothing uses";

/// Removes the unused logs from `servers`, so that no other file is compared with them, and returns them as set aside.
pub(super) fn take_server_logs(reader: &Reader<'_>, servers: &mut ServerFiles) -> Vec<ServerFile> {
    let is_unused_log = |server: &mut ServerFile| {
        !server.is_compose && !server.is_known_to_run() && is_saved_log(reader, server.file)
    };
    let mut logs = Vec::from_iter(servers.all.extract_if(.., is_unused_log));
    for log in &mut logs {
        log.verdict = FileVerdict::SetAside { description: DESCRIPTION.to_owned(), is_guess: true };
    }
    logs
}

/// Returns the saved logs of clients whose names no file mentions, and notes them as skipped.
pub(super) fn skip_client_logs(reader: &mut Reader<'_>, found: &FoundFiles) -> Vec<FileId> {
    let mut is_mentioned_by_name = HashMap::default();
    let mut logs = Vec::new();
    for (Candidate { path, role, .. }, file) in &found.files {
        let is_for_client = *role == Role::Properties
            && reader.mentions(*file, &["bootstrap.servers = ["])
            && !reader.mentions(*file, &["process.roles"]);
        if !is_for_client || !is_saved_log(reader, *file) || found.is_declared(reader, path, *file) {
            continue;
        }

        let name = path::file_name(path);
        let is_mentioned = *is_mentioned_by_name
            .entry(name)
            .or_insert_with(|| found.files.iter().any(|(_, other)| reader.code_contains(*other, &[name])));
        if !is_mentioned {
            reader.log.note(path, false, DESCRIPTION);
            logs.push(*file);
        }
    }
    logs
}

/// Returns `true` if the file has the format of Kafka's log: `key = value` lines, with values such as `null` and `[a, b]`.
///
/// One such value is not enough, because people also copy single values from a log into a real file.
fn is_saved_log(reader: &Reader<'_>, file: FileId) -> bool {
    if !reader.mentions(file, &[" = null", " = ["]) {
        return false;
    }
    let lines = kafka_signs::lines(reader.sources.file(file).bytes()).map(|line| line.text);
    // Other log lines start with a timestamp in brackets.
    let pairs =
        Vec::from_iter(lines.filter(|line| !line.starts_with('[')).filter_map(|line| line.split_once('=')));
    // The log always has a space before `=`.
    if !pairs.iter().all(|(key, _)| key.ends_with(' ')) {
        return false;
    }

    let values = || pairs.iter().map(|(_, value)| value.trim());
    let nulls = values().filter(|value| *value == "null").count();
    let lists = values().filter(|value| value.starts_with('[') && value.ends_with(']')).count();
    let is_sorted = pairs.is_sorted_by_key(|(key, _)| key.trim());

    // Kafka prints the keys in alphabetical order, below a heading such as `KafkaConfig values:`.
    let has_both_kinds = nulls > 0 && lists > 0;
    let has_several_in_order = is_sorted && nulls + lists > 1;
    has_both_kinds || has_several_in_order || reader.code_contains(file, &["Config values:"])
}
