//! The files with which scripts and units start or format a node.

use std::ops::Range;

use super::servers::Servers;
use crate::discover::Found;
use crate::shared::likeness::shared_end;
use crate::shared::prelude::*;
use reading::text::HOLE;

/// Gives each server file its users.
pub(super) fn mark(reader: &mut Reader<'_>, found: &Found, servers: &mut Servers) {
    if servers.all.is_empty() {
        return;
    }

    for (candidate, file) in found.files.iter().filter(|(candidate, _)| candidate.role == Role::Script) {
        if !reader.mentions(*file, &["kafka-server-start", "kafka-storage"]) {
            continue;
        }
        let script = reader.script(*file);
        let started = script.server_starts().into_iter().filter_map(|start| start.config);
        let formatted = script.formats().into_iter().filter_map(|format| format.config);

        let mut ranges = path::folders_above(&candidate.path).map(|folder| servers.range(folder));
        let near = ranges.find(|range| !range.is_empty()).unwrap_or_default();

        for config in started.chain(formatted).take_while(|_| reader.log.affords(*file, near.len())) {
            for at in meant_by(servers, near.clone(), config.as_str()) {
                if let Some(server) =
                    servers.all.get_mut(at).filter(|server| server.users.last() != Some(file))
                {
                    server.users.push(*file);
                }
            }
        }
    }
}

/// The files `near` a script whose paths end most like `config`. There are several if all hosts share the script.
fn meant_by(servers: &Servers, near: Range<usize>, config: &str) -> Vec<usize> {
    // `$1.properties` may be any file.
    if path::file_name(config).starts_with(HOLE) {
        return Vec::new();
    }

    let likeness = |at: &usize| servers.all.get(*at).map_or(0, |server| shared_end(config, &server.path));
    let best = near.clone().map(|at| likeness(&at)).max().unwrap_or(0);
    near.filter(|at| best > 0 && likeness(at) == best).collect()
}
