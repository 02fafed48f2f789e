//! Reads the nodes of property files and Compose files, in just enough detail to compare the files with each other.

use super::servers::{FileVerdict, ServerFile, ServerFiles};
use super::suspicion::PathSuspicion;
use crate::select::discover::FoundFiles;
use crate::shared::files::reader::contains_any_word;
use crate::shared::prelude::*;
use crate::shared::properties::{owner, standalone};
use crate::shared::search::kafka_signs;
use kraftlint_knowledge::image::variable::without_prefix;
use kraftlint_reading::compose::{self, ComposeService};

/// Returns the property files that configure a server, and the Compose files with nodes that are near a possible copy or variant.
pub(super) fn read_server_files(reader: &mut Reader<'_>, found: &FoundFiles) -> ServerFiles {
    let compose_folders = folders_near_compose_copies(reader, found);

    let mut servers = Vec::new();
    for (Candidate { path, role, .. }, file) in &found.files {
        let mut nodes = match role {
            Role::Properties => Vec::from_iter(read_property_node(reader, path, *file)),
            Role::Yaml if path::folders_above(path).any(|folder| compose_folders.contains(folder)) => {
                read_compose_nodes(reader, path, *file)
            }
            _ => continue,
        };
        if nodes.is_empty() {
            continue;
        }

        let main_index = nodes.iter().position(Node::is_meant_as_controller).unwrap_or(0);
        servers.push(ServerFile {
            file: *file,
            path: path.clone(),
            node: nodes.remove(main_index),
            other_nodes: nodes,
            is_compose: *role == Role::Yaml,
            suspicion: PathSuspicion::from_path(reader, found, path),
            is_declared: found.is_declared(reader, path, *file),
            used_by: Vec::new(),
            verdict: FileVerdict::Runs,
        });
    }
    ServerFiles::new(servers)
}

/// Returns the folders around each Compose file that may be a copy or a variant.
///
/// Later phases parse every Compose file again, which is slow, so only the files below these folders are parsed for the comparison.
fn folders_near_compose_copies(reader: &Reader<'_>, found: &FoundFiles) -> HashSet<String> {
    let yaml_files = found.files.iter().filter(|(candidate, _)| candidate.role == Role::Yaml);

    let mut folders = HashSet::default();
    for (Candidate { path, .. }, file) in yaml_files {
        let text = reader.sources.file(*file).bytes();
        let folder = match &PathSuspicion::from_path(reader, found, path) {
            Some(PathSuspicion::Folder(folder)) => path::parent(folder).to_owned(),
            // A copy in `host1/` is also compared with the files in `host2/`.
            Some(_) => path::parent(path::parent(path)).to_owned(),
            None if may_be_variant_for_one_host(path::file_name(path), text) => path::parent(path).to_owned(),
            None => continue,
        };
        if kafka_signs::may_be_compose_with_node(text) {
            folders.insert(folder);
        }
    }
    folders
}

/// Returns `true` for a Compose file such as `compose.ssl.yml` that lists more voters than it defines node ids.
///
/// A variant that has a whole cluster needs no comparison, because it is checked separately anyway.
fn may_be_variant_for_one_host(name: &str, text: &[u8]) -> bool {
    // `compose-2.yml` is for a second host, and is no variant.
    let is_for_numbered_host =
        || by_name::number_in_file_name(name).is_some() && by_name::variant_words(name).is_empty();
    if compose::is_default_file(name)
        || !contains_any_word(text, &["_QUORUM_VOTERS"])
        || is_for_numbered_host()
    {
        return false;
    }

    let id_count = kafka_signs::lines(text).filter(|line| line.text.contains("_NODE_ID")).count();
    // Each voter has one `@`, as in `1@kafka1:9093`.
    kafka_signs::lines(text).any(|line| line.text.matches('@').count() > id_count)
}

/// Returns the node that a property file defines, or `None` if the file does not configure a server.
fn read_property_node(reader: &mut Reader<'_>, path: &str, file: FileId) -> Option<Node> {
    if !reader.mentions(file, &["node.id", "broker.id", "log.dirs", "controller."]) {
        return None;
    }
    let parsed = reader.parse_properties(file);
    let is_server = matches!(owner::detect_owner(path, &parsed), Some(owner::PropertyFileOwner::Server));
    is_server
        .then(|| standalone::build_node(file, path, path::parent(path), &parsed, VersionSet::all(), false))
}

/// Returns a node for each service that has a node id. Services from included files are skipped.
fn read_compose_nodes(reader: &mut Reader<'_>, path: &str, file: FileId) -> Vec<Node> {
    if !kafka_signs::may_be_compose_with_node(reader.sources.file(file).bytes()) {
        return Vec::new();
    }
    let (folder, options) = (path::parent(path), reader.options.compose);
    let project =
        compose::read_host_project(reader.files, &mut reader.sources, options, folder, &[file], &[]);

    let services = project.services.iter().filter(|service| service.file == file);
    services.map(|service| node_from_service(service, folder)).filter(|node| node.id().is_some()).collect()
}

/// Makes a node from the environment of a service: `KAFKA_NODE_ID` becomes `node.id`.
///
/// The image is ignored, because all images name the variables for the compared keys alike, apart from the prefix.
fn node_from_service(service: &ComposeService, folder: &str) -> Node {
    let mut node = Node::new(service.name.as_str(), service.name.span(), folder, VersionSet::all());
    for Variable { name, value, .. } in service.environment.iter() {
        let Some((bare_name, value)) = without_prefix(name.as_str()).zip(value.clone()) else { continue };
        let key = bare_name.to_ascii_lowercase().replace('_', ".");
        node.settings.set(Setting::new(name.clone(), value, SettingOrigin::Environment).for_key(key));
    }
    node
}
