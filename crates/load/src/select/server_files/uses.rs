//! The files with which scripts and units start or format a node.

use std::ops::Range;

use super::servers::ServerFiles;
use crate::select::discover::FoundFiles;
use crate::shared::prelude::*;
use crate::shared::properties::same_node::shared_end;
use kraftlint_reading::text::HOLE;

/// The positions of the server files with each name, in order.
type ByName = HashMap<String, Vec<usize>>;

/// Gives each server file its users.
pub(super) fn mark(reader: &mut Reader<'_>, found: &FoundFiles, servers: &mut ServerFiles) {
    if servers.all.is_empty() {
        return;
    }

    let mut by_name = ByName::default();
    for (at, server) in servers.all.iter().enumerate() {
        by_name.entry(path::file_name(&server.path).to_owned()).or_default().push(at);
    }

    // The scripts of all hosts may name the same path.
    let mut meant: HashMap<(Range<usize>, String), Vec<usize>> = HashMap::default();
    for (candidate, file) in found.files.iter().filter(|(candidate, _)| candidate.role == Role::Script) {
        if !reader.mentions(*file, &["kafka-server-start", "kafka-storage"]) {
            continue;
        }
        let script = reader.script(*file);
        let started = script.server_starts().into_iter().filter_map(|start| start.config);
        let formatted = script.formats().into_iter().filter_map(|format| format.config);

        let mut ranges = path::folders_above(&candidate.path).map(|folder| servers.range(folder));
        let near = ranges.find(|range| !range.is_empty()).unwrap_or_default();

        for config in started.chain(formatted) {
            let key = (near.clone(), config.as_str().to_owned());
            let possible = match meant.get(&key) {
                Some(known) => known.clone(),
                None => possible_files(&by_name, near.clone(), config.as_str()),
            };
            if !reader.log.affords(*file, possible.len()) {
                break;
            }
            for &at in &*meant.entry(key).or_insert_with(|| meant_by(servers, possible, config.as_str())) {
                if let Some(server) =
                    servers.all.get_mut(at).filter(|server| server.users.last() != Some(file))
                {
                    server.users.push(*file);
                }
            }
        }
    }
}

/// The files `near` a script that are worth comparing with `config`.
fn possible_files(by_name: &ByName, near: Range<usize>, config: &str) -> Vec<usize> {
    let name = path::file_name(config);
    // `$1.properties` may be any file.
    if name.starts_with(HOLE) {
        return Vec::new();
    }
    // It may be a pattern.
    let Some(namesakes) = by_name.get(name) else { return near.collect() };

    let before = namesakes.partition_point(|at| *at < near.start);
    namesakes.iter().skip(before).copied().take_while(|at| *at < near.end).collect()
}

/// Those whose paths end most like `config`. There are several if all hosts share the script.
fn meant_by(servers: &ServerFiles, mut possible: Vec<usize>, config: &str) -> Vec<usize> {
    let likeness = |at: &usize| servers.all.get(*at).map_or(0, |server| shared_end(config, &server.path));
    let best = possible.iter().map(likeness).max().unwrap_or(0);
    possible.retain(|at| best > 0 && likeness(at) == best);
    possible
}
