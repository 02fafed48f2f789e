//! Finds the nodes that share a host because one script runs them with `docker run --network host`.

use crate::shared::prelude::*;
use crate::shared::shell::command_kinds::LocatedScript;
use kraftlint_knowledge::script::DockerRun;
use kraftlint_model::NetworkStack;

/// Puts each node whose folder a script mounts, as in `docker run --network host -v ./node1:/config`, on the host of that script.
///
/// If exactly one command mounts the folder, the node also gets the volumes of that command.
pub(super) fn mark_shared_hosts(model: &mut Model, scripts: &[LocatedScript]) {
    for LocatedScript { folder, script } in scripts {
        let runs: Vec<_> = script.docker_runs.iter().filter(|run| uses_host_network(run)).collect();
        if runs.is_empty() {
            continue;
        }

        // A script that starts Kafka inside its containers may mount the folders in a loop, as in `-v ./node$i:/config`.
        let allows_patterns = script.starts.iter().any(|start| start.host.is_some());
        for node in model.nodes.iter_mut() {
            if node.stack != NetworkStack::UnknownHost || !path::is_below(&node.folder, folder) {
                continue;
            }

            let mounts_node_folder = |volume: &Text| {
                let Some(name) = source_name(volume.as_str()) else { return false };
                node.folder
                    .split('/')
                    .any(|part| part == name || (allows_patterns && script::may_expand_to(name, part)))
            };
            let mut node_runs = runs.iter().filter(|run| run.volumes.iter().any(mounts_node_folder));
            let Some(run) = node_runs.next() else { continue };
            if node_runs.next().is_none() {
                node.run_volumes = run.volumes.clone();
            }
            node.stack = NetworkStack::Host(folder.clone());
        }
    }
}

fn uses_host_network(run: &DockerRun) -> bool {
    run.network.as_ref().and_then(|network| network.known_str()) == Some("host")
}

/// Returns the last component of the source of `volume`: `node1` for `./kafka/node1/:/config`.
fn source_name(volume: &str) -> Option<&str> {
    let source = volume.split(':').next()?;
    let name = path::file_name(source.trim_end_matches('/'));
    (!name.is_empty()).then_some(name)
}
