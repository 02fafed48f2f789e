//! Resolves a path in a script, such as `/etc/kafka/server.properties`, to the node that this property file defines.

use std::collections::BTreeMap;

use crate::shared::prelude::*;
use kraftlint_model::Table;
use kraftlint_reading::text::{HOLE, Holes as _};

type NodesByPath = BTreeMap<String, NodeRef>;

/// The nodes that belong to neither a container nor a known host, by the path of their first file.
#[derive(Default)]
pub(super) struct NodeFileIndex {
    by_path: NodesByPath,
    /// The entries of `by_path`, grouped by file name.
    by_file_name: HashMap<String, NodesByPath>,
}

impl NodeFileIndex {
    pub(super) fn new(nodes: &Table<NodeRef, Node>, sources: &Sources) -> NodeFileIndex {
        let mut index = NodeFileIndex::default();
        for node in nodes.iter().filter(|node| node.process.is_none() && node.host.is_none()) {
            let Some(file) = node.files.first().map(|file| sources.name(*file)) else { continue };
            index.by_path.insert(file.to_owned(), node.node_ref);
            let with_same_name = index.by_file_name.entry(path::file_name(file).to_owned()).or_default();
            with_same_name.insert(file.to_owned(), node.node_ref);
        }
        index
    }

    /// Returns the node whose file a script in `folder` refers to as `path`.
    ///
    /// It is unknown where the script runs and where the file is deployed. So if no file is at `path`, the only nearby match is used.
    pub(super) fn find(&self, folder: &str, path: &Text) -> Option<NodeRef> {
        // An unknown prefix, as in `$KAFKA_HOME/config/server.properties`, may be any folder.
        let known_path = path.as_str().trim_start_matches(HOLE);
        if known_path.has_hole() {
            return None;
        }
        if let Some(node) = self.by_path.get(&path::join(folder, known_path)) {
            return Some(*node);
        }

        // The files may mirror a host's folders, with `host1/etc/systemd/system` next to `host1/etc/kafka`.
        let find_in_mirror = |root: &str| self.by_path.get(&path::join(root, known_path.strip_prefix('/')?));
        if let Some(node) = path::upwards(folder).find_map(find_in_mirror) {
            return Some(*node);
        }

        let has_unknown_prefix = known_path.len() < path.as_str().len();
        let may_be_in_any_folder = has_unknown_prefix || known_path.starts_with('/');
        let with_same_name = self.by_file_name.get(path::file_name(known_path))?;
        for root in [folder, path::parent(folder)] {
            let mut matches = nodes_below(with_same_name, root)
                .filter(|(file, _)| may_be_in_any_folder || ends_with_path(file, known_path));
            if let Some((_, node)) = matches.next()
                && matches.next().is_none()
            {
                return Some(node);
            }
        }
        None
    }

    /// Like [`NodeFileIndex::find`], but a path with unknown parts, such as `node$1.properties`, may match several files below `folder`.
    pub(super) fn find_all(&self, folder: &str, path: &Text) -> Vec<NodeRef> {
        if let Some(node) = self.find(folder, path) {
            return vec![node];
        }
        if !path.as_str().has_hole() {
            return Vec::new();
        }

        let pattern = path::file_name(path.as_str());
        nodes_below(&self.by_path, folder)
            .filter(|(file, _)| script::may_expand_to(pattern, path::file_name(file)))
            .map(|(_, node)| node)
            .collect()
    }
}

/// Returns the paths in `nodes` that are below `folder`, each with its node.
fn nodes_below<'n>(nodes: &'n NodesByPath, folder: &'n str) -> impl Iterator<Item = (&'n str, NodeRef)> {
    nodes
        .range(folder.to_owned()..)
        .map(|(file, node)| (file.as_str(), *node))
        .take_while(move |(file, _)| file.starts_with(folder))
        .filter(move |(file, _)| path::is_below(file, folder))
}

/// Returns `true` if the last components of `file` are `relative_path`.
fn ends_with_path(file: &str, relative_path: &str) -> bool {
    file.strip_suffix(relative_path.trim_start_matches("./"))
        .is_some_and(|prefix| prefix.is_empty() || prefix.ends_with('/'))
}

#[cfg(test)]
mod tests {
    use super::ends_with_path;

    #[test]
    fn only_whole_components_match() {
        assert!(ends_with_path("a/config/server.properties", "./config/server.properties"));
        assert!(!ends_with_path("a/old-config/server.properties", "config/server.properties"));
    }
}
