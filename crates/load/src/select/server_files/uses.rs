//! Finds the server files with which scripts and systemd units start or format a node.

use std::ops::Range;

use super::servers::ServerFiles;
use crate::select::discover::FoundFiles;
use crate::shared::files::path_suffix::count_matching_path_suffix;
use crate::shared::prelude::*;
use kraftlint_reading::text::HOLE;

/// The indices in [`ServerFiles::all`] of the files with each file name, in ascending order.
type IndicesByName = HashMap<String, Vec<usize>>;

/// Adds each script and systemd unit to `used_by` of the files that it passes to `kafka-server-start` or `kafka-storage format`.
pub(super) fn record_script_uses(reader: &mut Reader<'_>, found: &FoundFiles, servers: &mut ServerFiles) {
    if servers.all.is_empty() {
        return;
    }
    let indices_by_name = index_by_name(servers);

    // The scripts of all hosts may name the same path, so the matches are cached.
    let mut cache: HashMap<(Range<usize>, String), Vec<usize>> = HashMap::default();
    for (candidate, script_file) in found.files.iter().filter(|(candidate, _)| candidate.role == Role::Script)
    {
        if !reader.mentions(*script_file, &["kafka-server-start", "kafka-storage"]) {
            continue;
        }
        let script = reader.script(*script_file);
        let started = script.server_starts().into_iter().filter_map(|start| start.config);
        let formatted = script.format_calls().into_iter().filter_map(|format| format.config);
        let nearby = nearest_server_files(servers, &candidate.path);

        for config in started.chain(formatted) {
            let key = (nearby.clone(), config.as_str().to_owned());
            let candidates = match cache.get(&key) {
                Some(cached) => cached.clone(),
                None => candidate_files(&indices_by_name, nearby.clone(), config.as_str()),
            };
            if !reader.log.try_charge_comparison(*script_file, candidates.len()) {
                break;
            }

            let matches =
                cache.entry(key).or_insert_with(|| best_matches(servers, candidates, config.as_str()));
            add_script(servers, matches, *script_file);
        }
    }
}

fn index_by_name(servers: &ServerFiles) -> IndicesByName {
    let mut indices = IndicesByName::default();
    for (index, server) in servers.all.iter().enumerate() {
        indices.entry(path::file_name(&server.path).to_owned()).or_default().push(index);
    }
    indices
}

/// Returns the indices of the server files below the nearest folder above the script that has any.
fn nearest_server_files(servers: &ServerFiles, script_path: &str) -> Range<usize> {
    let mut ranges = path::folders_above(script_path).map(|folder| servers.indices_below(folder));
    ranges.find(|range| !range.is_empty()).unwrap_or_default()
}

/// Returns the indices among `nearby` of the files that may be meant by `config`, a path in a script.
fn candidate_files(indices_by_name: &IndicesByName, nearby: Range<usize>, config: &str) -> Vec<usize> {
    let name = path::file_name(config);
    // `$1.properties` may be any file, so it is no evidence for a particular one.
    if name.starts_with(HOLE) {
        return Vec::new();
    }
    // A name that no file has may be a pattern, such as `server-$ID.properties`.
    let Some(namesakes) = indices_by_name.get(name) else { return nearby.collect() };

    let first_nearby = namesakes.partition_point(|index| *index < nearby.start);
    namesakes.iter().skip(first_nearby).copied().take_while(|index| *index < nearby.end).collect()
}

/// Returns the `candidates` whose paths share the most trailing components with `config`. There are several if hosts share a script.
fn best_matches(servers: &ServerFiles, mut candidates: Vec<usize>, config: &str) -> Vec<usize> {
    let score = |index: &usize| {
        servers.all.get(*index).map_or(0, |server| count_matching_path_suffix(config, &server.path))
    };
    let best_score = candidates.iter().map(score).max().unwrap_or(0);
    candidates.retain(|index| best_score > 0 && score(index) == best_score);
    candidates
}

/// Records that `script` uses the files at `indices`. A script that both formats and starts a node is only recorded once.
fn add_script(servers: &mut ServerFiles, indices: &[usize], script: FileId) {
    for &index in indices {
        if let Some(server) = servers.all.get_mut(index)
            && server.used_by.last() != Some(&script)
        {
            server.used_by.push(script);
        }
    }
}
