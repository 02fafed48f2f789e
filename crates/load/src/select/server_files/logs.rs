//! The settings that Kafka prints at its start, saved under the name of a property file.

use super::servers::{FileVerdict, ServerFile, ServerFiles, is_declared};
use crate::select::discover::FoundFiles;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;

const WHAT: &str = "a saved log of settings, which nothing uses";

/// Takes the unused logs out of the `servers`, so that no other file is compared with them.
pub(super) fn take(reader: &Reader<'_>, servers: &mut ServerFiles) -> Vec<ServerFile> {
    let is_unused_log =
        |one: &mut ServerFile| !one.is_compose && !one.is_known_to_run() && is_log(reader, one.file);
    let mut logs = Vec::from_iter(servers.all.extract_if(.., is_unused_log));
    for log in &mut logs {
        log.verdict = FileVerdict::SetAside { what: WHAT.to_owned(), is_guess: true };
    }
    logs
}

/// The logs of clients that no other file names.
pub(super) fn of_clients(reader: &mut Reader<'_>, found: &FoundFiles) -> Vec<FileId> {
    let mut named = HashMap::default();
    let mut logs = Vec::new();
    for (Candidate { path, role, .. }, file) in &found.files {
        let is_of_client = *role == Role::Properties
            && reader.mentions(*file, &["bootstrap.servers = ["])
            && !reader.mentions(*file, &["process.roles"]);
        if !is_of_client || !is_log(reader, *file) || is_declared(reader, found, path, *file) {
            continue;
        }

        let name = path::file_name(path);
        let is_named = || found.files.iter().any(|(_, other)| reader.says(*other, &[name]));
        if !*named.entry(name).or_insert_with(is_named) {
            reader.log.note(path, false, WHAT);
            logs.push(*file);
        }
    }
    logs
}

/// The log has `key = value`, with `null` and `[a, b]`. People also copy single values from there, so one is not enough.
fn is_log(reader: &Reader<'_>, file: FileId) -> bool {
    if !reader.mentions(file, &[" = null", " = ["]) {
        return false;
    }
    let lines = kafka_signs::lines(reader.sources.file(file).bytes()).map(|line| line.text);
    // Other lines of the log start with their time.
    let pairs =
        Vec::from_iter(lines.filter(|line| !line.starts_with('[')).filter_map(|line| line.split_once('=')));
    if !pairs.iter().all(|(key, _)| key.ends_with(' ')) {
        return false;
    }

    let values = || pairs.iter().map(|(_, value)| value.trim());
    let nulls = values().filter(|value| *value == "null").count();
    let lists = values().filter(|value| value.starts_with('[') && value.ends_with(']')).count();
    let is_sorted = pairs.is_sorted_by_key(|(key, _)| key.trim());
    (nulls > 0 && lists > 0) || (is_sorted && nulls + lists > 1) || reader.says(file, &["Config values:"])
}
