//! Compares a config path in a script, such as `/etc/kafka/broker.properties`, with the paths of the nodes' property files.

use crate::shared::files::path_suffix::count_matching_path_suffix;
use crate::shared::prelude::*;
use kraftlint_reading::text::HOLE;

/// Returns how many trailing components of `config_path` match the path of the file of `node`.
pub(super) fn matching_components(sources: &Sources, config_path: &str, node: &Node) -> usize {
    let Some(file) = node.files.first() else { return 0 };
    count_matching_path_suffix(config_path, sources.name(*file))
}

/// Keeps the nodes whose files match `config_path` best. If not even a file name matches, keeps all nodes and returns `false`.
pub(super) fn retain_best_path_matches(sources: &Sources, nodes: &mut Vec<&Node>, config_path: &str) -> bool {
    let best = nodes.iter().map(|node| matching_components(sources, config_path, node)).max().unwrap_or(0);
    nodes.retain(|node| matching_components(sources, config_path, node) == best);
    best > 0
}

/// Returns `true` if `path` is a permanent location on a machine, rather than in the repository or in `/tmp`.
pub(super) fn is_installed_path(path: &str) -> bool {
    path.starts_with(['/', '~', HOLE]) && !path.starts_with("/tmp/")
}
