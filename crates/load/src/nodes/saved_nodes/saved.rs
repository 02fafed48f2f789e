//! Reads one `kraftlint-nodes` folder, which has a subfolder with the files of each running node.

use std::collections::BTreeMap;

use crate::shared::prelude::*;
use crate::shared::properties::owner::{self, PropertyFileOwner};
use crate::shared::properties::standalone;
use kraftlint_knowledge::secret::is_secret_key;
use kraftlint_model::MetaProperties;
use kraftlint_reading::compose::ComposeProblem;

/// The message for a `meta.properties` that belongs to no node.
pub(super) const NO_MATCHING_NODE: &str =
    "no node has the name of this folder, or this node.id; save its server.properties, too";

/// The message for a second file with server settings in the same folder.
const SECOND_SERVER_FILE: &str =
    "this folder already has the settings of a node; keep only the file that it starts with";

/// The files that were saved from one running node.
pub(super) struct SavedNode {
    /// The path of the node's folder below `kraftlint-nodes`, in lower case.
    pub(super) name: String,
    /// The node that the saved `server.properties` defines.
    pub(super) server: Option<Node>,
    pub(super) meta_files: Vec<MetaProperties>,
}

impl SavedNode {
    /// Creates a saved node without files for `folder`, which is below the `kraftlint-nodes` folder `root`.
    fn empty(root: &str, folder: &str) -> SavedNode {
        let name = folder.strip_prefix(root).unwrap_or(folder).trim_start_matches('/');
        SavedNode { name: name.to_lowercase(), server: None, meta_files: Vec::new() }
    }

    /// Returns the node id in the `server.properties` or, without that file, in the first `meta.properties`.
    pub(super) fn id(&self) -> Option<i32> {
        match &self.server {
            Some(server) => server.id(),
            None => self.meta_files.first()?.node_id.as_ref()?.number(),
        }
    }
}

/// Reads the `files` in the `kraftlint-nodes` folder `root`, and groups them by node.
pub(super) fn read(reader: &mut Reader<'_>, root: &str, files: &[FileId]) -> Vec<SavedNode> {
    // If a folder has several files with server settings, the first is used, so `server.properties` goes first.
    let mut files = files.to_vec();
    files.order_by_key(|file| path::file_name(reader.sources.name(*file)) != "server.properties");

    let mut nodes_by_folder = BTreeMap::new();
    let mut meta_files = Vec::new();
    for file in files {
        let file_path = reader.sources.name(file).to_owned();
        let folder = path::parent(&file_path);
        let parsed = reader.parse_properties(file);
        if matches!(owner::detect_owner(&file_path, &parsed), Some(PropertyFileOwner::Directory)) {
            meta_files.push(standalone::read_meta_properties(file, folder, &parsed));
        } else if !owner::is_server(&parsed) {
            reader.log.note(&file_path, false, "no settings of a Kafka server");
        } else if nodes_by_folder.contains_key(folder) {
            report_unused(reader, file, SECOND_SERVER_FILE);
        } else {
            reader.log.note(&file_path, true, "server properties, saved from a running node");
            let server = Some(read_server(reader, file, folder, &parsed));
            nodes_by_folder.insert(folder.to_owned(), SavedNode { server, ..SavedNode::empty(root, folder) });
        }
    }

    for meta in meta_files {
        reader.log.note(reader.sources.name(meta.file), true, "meta.properties, saved from a running node");
        // A node with several disks has a subfolder for each.
        let node_folder = path::upwards(&meta.folder).find(|folder| nodes_by_folder.contains_key(*folder));
        let folder = node_folder.unwrap_or(&meta.folder).to_owned();
        let node = nodes_by_folder.entry(folder).or_insert_with_key(|folder| SavedNode::empty(root, folder));
        node.meta_files.push(meta);
    }
    nodes_by_folder.into_values().collect()
}

/// Reports a saved file that is not used.
pub(super) fn report_unused(reader: &mut Reader<'_>, file: FileId, reason: &str) {
    reader.log.note(reader.sources.name(file), false, reason);
    let gap = InputGap::new(Span { file, start: 0, end: 0 }, GapCause::Elsewhere, reason);
    reader.log.problems.push(ComposeProblem::UnreadInput(gap));
}

/// Builds the node for a saved `server.properties`, named after its folder. Secrets are treated as unknown, so the user may mask them
/// in any way.
fn read_server(reader: &Reader<'_>, file: FileId, folder: &str, parsed: &Properties) -> Node {
    let file_name = reader.names.name_for_file(reader.sources.name(file));
    let name = match path::parent(&file_name) {
        "" => &file_name,
        folder_name => folder_name,
    };
    let is_used_verbatim = true;
    let node = standalone::build_node(
        file,
        name,
        folder,
        parsed,
        reader.options_of_file(file).default_versions(),
        is_used_verbatim,
    );

    let settings = parsed.properties.iter().map(|line| {
        let is_secret = is_secret_key(line.key.as_str());
        let value = if is_secret { Text::hole(line.value.span()) } else { line.value.clone() };
        Setting::new(line.key.clone(), value, SettingOrigin::File)
    });
    let mut node = Node { settings: settings.collect(), settings_gap: None, ..node };
    node.clear_cache();
    node
}
