//! Reads one `kraftlint-nodes` folder.

use std::collections::BTreeMap;

use crate::shared::prelude::*;
use crate::shared::properties::owner::{self, PropertyFileOwner};
use crate::shared::properties::standalone;
use kraftlint_knowledge::secret::is_secret_key;
use kraftlint_model::MetaProperties;
use kraftlint_reading::compose::ComposeProblem;

pub(super) const NO_NODE: &str =
    "no node has the name of this folder, or this node.id; save its server.properties, too";
const SECOND_SERVER: &str =
    "this folder already has the settings of a node; keep only the file that it starts with";

/// The files of one node.
pub(super) struct SavedNode {
    /// Its folder, below `kraftlint-nodes`.
    pub(super) name: String,
    pub(super) server: Option<Node>,
    pub(super) metas: Vec<MetaProperties>,
}

impl SavedNode {
    pub(super) fn id(&self) -> Option<i32> {
        match &self.server {
            Some(server) => server.id(),
            None => self.metas.first()?.node_id.as_ref()?.number(),
        }
    }
}

/// The nodes in `top`, which has these `files`.
pub(super) fn read(reader: &mut Reader<'_>, top: &str, files: &[FileId]) -> Vec<SavedNode> {
    let mut files = files.to_vec();
    files.order_by_key(|file| path::file_name(reader.sources.name(*file)) != "server.properties");

    let (mut by_folder, mut metas) = (BTreeMap::new(), Vec::new());
    for file in files {
        let name = reader.sources.name(file).to_owned();
        let (folder, parsed) = (path::parent(&name), reader.parse(file));
        match owner::of(&name, &parsed) {
            Some(PropertyFileOwner::Directory) => metas.push(standalone::meta(file, folder, &parsed)),
            _ if !owner::is_server(&parsed) => reader.log.note(&name, false, "no settings of a Kafka server"),
            _ if by_folder.contains_key(folder) => leave_out(reader, file, SECOND_SERVER),
            _ => {
                reader.log.note(&name, true, "server properties, saved from a running node");
                let server = Some(server(reader, file, folder, &parsed));
                by_folder.insert(folder.to_owned(), SavedNode { server, ..without_files(top, folder) });
            }
        }
    }

    for meta in metas {
        reader.log.note(reader.sources.name(meta.file), true, "meta.properties, saved from a running node");
        // A node with several disks has a folder for each.
        let with_server = path::upwards(&meta.folder).find(|folder| by_folder.contains_key(*folder));
        let folder = with_server.unwrap_or(&meta.folder).to_owned();
        by_folder.entry(folder).or_insert_with_key(|folder| without_files(top, folder)).metas.push(meta);
    }
    by_folder.into_values().collect()
}

/// Reports a saved file that is not used.
pub(super) fn leave_out(reader: &mut Reader<'_>, file: FileId, why: &str) {
    reader.log.note(reader.sources.name(file), false, why);
    reader.log.problems.push(ComposeProblem::NotSeen(InputGap::new(
        Span { file, start: 0, end: 0 },
        GapCause::Elsewhere,
        why,
    )));
}

fn without_files(top: &str, folder: &str) -> SavedNode {
    let name = folder.strip_prefix(top).unwrap_or(folder).trim_start_matches('/');
    SavedNode { name: name.to_lowercase(), server: None, metas: Vec::new() }
}

/// Its secrets are unknown, so the user may mask them in any way.
fn server(reader: &Reader<'_>, file: FileId, folder: &str, parsed: &Properties) -> Node {
    let name = reader.names.of_file(reader.sources.name(file));
    let name = Some(path::parent(&name)).filter(|folder| !folder.is_empty()).unwrap_or(&name);
    let node = standalone::node(file, name, folder, parsed, reader.options_in(file).versions(), true);

    let settings = parsed.properties.iter().map(|line| {
        let is_secret = is_secret_key(line.key.as_str());
        let value = if is_secret { Text::hole(line.value.span()) } else { line.value.clone() };
        Setting::new(line.key.clone(), value, SettingOrigin::File)
    });
    let mut node = Node { settings: settings.collect(), incomplete: None, ..node };
    node.forget_answers();
    node
}
